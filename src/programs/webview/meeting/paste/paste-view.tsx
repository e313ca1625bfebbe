// The paste box within a meeting. It adds to this meeting alone, and needs no files.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { minutesOfRecap, questionsOfRecap, refuseMarkedRecap } from "#reading/chat/pasted-recap";
import { floorQuestions } from "#reading/meeting/floor-questions";
import type { Additions, AgendaSession } from "#programs/wire/meeting";
import { Button } from "../../ui/button";
import { Heading } from "../heading";
import { useKeys } from "../use-keys";
import type { Meeting } from "../use-meeting";
import { PasteBox } from "./paste-box";
import type { Paste } from "./review";

function addTo(meeting: Meeting, { questions, recaps }: Additions): void {
  const { allStops, minuted, minutes, source } = meeting;
  const add = ({ text, by, passage }: Omit<Additions["questions"][number], "session">) => ({
    id: meeting.add({ text, by, passage }),
    text,
  });
  for (const recap of recaps) refuseMarkedRecap(recap);
  for (const question of questions) add(question);
  for (const recap of recaps) {
    const topics = [...questionsOfRecap(recap, allStops).map(add), ...allStops, ...minuted];
    const changes = minutesOfRecap(recap, { topics, reading: source.reading, entryOf: (id) => minutes.entry(id) });
    for (const { question, text } of changes) {
      for (const { by = "", ...asked } of floorQuestions([question])) meeting.ask({ text: asked.text, by }, undefined);
      meeting.edit(question, { text });
    }
  }
}

export function PasteView({ meeting, paste }: { readonly meeting: Meeting; readonly paste: Paste }): JSX.Element {
  const { agenda, season, questions, setPaste } = meeting;
  const [failure, setFailure] = useState<string>();
  const close = (): void => setPaste(undefined);
  useKeys(({ key }) => (key === "Escape" ? close : undefined));
  const session: AgendaSession = {
    uri: agenda.id,
    names: [`${season}/${agenda.id}`],
    guides: questions.flatMap(({ guide }) => guide?.name ?? []),
    season,
    number: 0,
    title: agenda.title,
    isNext: true,
    isOver: false,
    links: [],
    chapters: [],
    questions: questions.map(({ text }) => text),
    hasMinutes: meeting.recap().concluded.length > 0,
    members: meeting.members,
  };
  const buttons = (additions: Additions | undefined, label: string): JSX.Element => {
    const add = (): void => {
      if (!additions) return;
      try {
        addTo(meeting, additions);
        close();
      } catch (error) {
        setFailure(errorMessage(error));
      }
    };
    return (
      <>
        <Button onClick={close}>Cancel</Button>
        <Button variant="primary" aria-disabled={!additions} onClick={add}>
          {label}
        </Button>
      </>
    );
  };
  return (
    <>
      <Heading meeting={meeting} isSmall>
        Paste questions
      </Heading>
      <PasteBox
        {...{ paste, buttons, failure }}
        sessions={[session]}
        change={(change) => setPaste({ ...paste, ...change })}
      />
    </>
  );
}
