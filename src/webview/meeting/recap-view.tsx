// The end of a meeting: its minutes, the questions that are still open, the next meeting, and the way to the website.
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { errorMessage } from "../../base/errors";
import { uniqueBy } from "../../base/maps";
import { type MinutedQuestion, type MinutesEntry, noMinutes } from "../../reading/meeting/minutes";
import { writeMinutes } from "../../reading/meeting/write-minutes";
import { useStore } from "../platform/store";
import { Alert } from "../ui/alert";
import { Button } from "../ui/button";
import { copyText } from "../ui/status";
import { useSize } from "../ui/use-size";
import { draftIdPrefix } from "./draft-questions";
import { Heading } from "./heading";
import { useKeys } from "./use-keys";
import type { Meeting } from "./use-meeting";

/** Returns the minutes as the section that the session's file would have, where a draft's id would mean nothing. */
export const minutesSection = (questions: readonly MinutedQuestion[], entryOf: (id: string) => MinutesEntry): string =>
  questions
    .reduce((text, question) => writeMinutes(text, { ...entryOf(question.id), question, base: noMinutes }), "")
    .replace(new RegExp(`^<!-- point: ${draftIdPrefix}.*\n`, "gm"), "");

const renderLine = (line: string): JSX.Element => <li>{line}</li>;

export function RecapView({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { agenda, stops, minuted, minutes } = meeting;
  const { concluded, actions, open } = meeting.recap();
  const { next } = agenda;
  const headings = uniqueBy([...stops, ...minuted], ({ id }) => id);
  const copySection = (): void => copyText(minutesSection(headings, (id) => minutes.entry(id)));
  const [list, { height }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const [hasMore, setMore] = useState(false);
  const measure = (): void => setMore((list.current?.scrollHeight ?? 0) > (list.current?.scrollTop ?? 0) + height + 4);
  useLayoutEffect(measure);
  const scroll = (): void => (hasMore ? list.current?.scrollBy(0, 0.8 * height) : list.current?.scrollTo(0, 0));
  useKeys(({ key }, isLineEmpty) => (isLineEmpty && key === "ArrowDown" ? scroll : undefined));
  const stillOpen = { label: "Still open", lines: open.map(({ text }) => text) };
  const sections = [{ label: "To do", lines: actions }, ...concluded, stillOpen].filter(({ lines }) => lines.length);
  const hasMinutes = concluded.length + actions.length > 0;
  return (
    <>
      <Heading meeting={meeting}>{meeting.stop.heading}</Heading>
      <div class="meeting-recap">
        <div ref={list} tabIndex={0} role="group" aria-label="Recap" onScroll={measure}>
          {!hasMinutes && <h2>There are no minutes yet. Type them in the line below.</h2>}
          {sections.map((section) => (
            <section>
              <h2 data-kind="guide">{"label" in section ? <b>{section.label}</b> : section.text}</h2>
              <ul>{section.lines.map(renderLine)}</ul>
            </section>
          ))}
        </div>
        <aside>
          {next && (
            <p class="card">
              Next, on {next.day} <b>{next.title}</b> {next.presenter && `${next.presenter} leads`}
            </p>
          )}
          {hasMore && <Button onClick={scroll}>More of the recap ↓</Button>}
          {agenda.file ? (
            <Publish meeting={meeting} />
          ) : (
            <p>These minutes are a draft on this device. Copy them to share them.</p>
          )}
          {hasMinutes && (!agenda.file || minutes.status.kind === "failed") && (
            <Button onClick={copySection}>Copy for the session’s file</Button>
          )}
        </aside>
      </div>
    </>
  );
}

export function Publish({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { typedLinks, minutes, agenda } = meeting;
  const edited = useStore(typedLinks);
  const [error, setError] = useState<string>();
  // The view stays open, because leaving would show the notes on a screen that may still be shared.
  const finish = async (publish: boolean): Promise<void> => {
    const links = typedLinks.state;
    await minutes.sync();
    if (publish && minutes.status.kind === "failed") throw new Error(minutes.status.reason);
    await meeting.finish({ ...links, publish });
    if (typedLinks.state === links) typedLinks.dispatch({});
    setError(undefined);
  };
  const save = (publish: boolean) => (): void =>
    void finish(publish).catch((why: unknown) => setError(errorMessage(why)));
  const field = (name: "slides" | "recording", label: string, placeholder: string): JSX.Element => (
    <label>
      {label}
      <input
        type="text"
        placeholder={placeholder}
        value={edited[name] ?? agenda.file?.[name]}
        onInput={({ currentTarget }) => typedLinks.dispatch({ ...edited, [name]: currentTarget.value })}
        onChange={save(false)}
      />
    </label>
  );
  return (
    <>
      <details>
        <summary>Slides and recording…</summary>
        {field("slides", "Slides", "A file beside the session, or a link")}
        {field("recording", "Recording", "https://")}
      </details>
      <Alert kind="problem" text={error} />
      <Button onClick={save(true)}>Publish the website…</Button>
    </>
  );
}
