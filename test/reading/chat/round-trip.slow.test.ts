// Our questions and recaps go through each chat's layout, among other people's messages, and come back whole.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { nextMeetingLines, questionMessage, recapMessage } from "#reading/chat/message-format";
import { parsePastedMessages } from "#reading/chat/pasted-messages";
import { floorQuestions } from "#reading/meeting/floor-questions";
import { minutesOfRecap, questionsOfRecap } from "#reading/chat/pasted-recap";
import type { Agenda, AgendaQuestion } from "#reading/meeting/agenda";
import { type Minutes, minutedQuestions, noMinutes, readMinutes } from "#reading/minutes/minutes";
import { meetingToAnnounce } from "#reading/meeting/next-meeting";
import { newQuestionFiles } from "#reading/meeting/question-files";
import { agendaOf } from "#reading/meeting/render-agenda";
import { runningOrder } from "#reading/meeting/running-order";
import { withMinute } from "#reading/meeting/typed-line";
import { writeMinutes } from "#reading/minutes/write-minutes";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { publicQuestion } from "#reading/publishing/public-question";
import { recapOf } from "#reading/meeting/public-recap";
import { readSeason } from "#reading/season/read-season";
import type { SessionFile } from "#reading/session/session-file";
import { layouts } from "./chat-layouts";

const urlOf = (id: string): string => `https://club.example/sessions/club/${id}.html`;
const sessionFile = (number: number, fields = ""): SessionFile => ({
  fileName: `${number}.md`,
  source: `---\nid: s${number}\nnumber: ${number}\ntitle: Why ${number}?\nmeeting: 2031-01-0${number}\n${fields}---\n`,
});
const seasonOf = (...files: readonly SessionFile[]) =>
  readSeason(undefined, "club", [...files, sessionFile(2, "presenter: Noor\nmovedFrom: 2031-01-03\n")], knownLabs)
    .season;
function agendaIn(season: ReturnType<typeof seasonOf>, at = 0): Agenda {
  return agendaOf(publicSeason(season), publicSession(season.sessions[at]!), knownLabs, false);
}
const stopsOf = (questions: readonly AgendaQuestion[]) =>
  runningOrder({ questions, reading: "p", paper: undefined, runs: [], askedAt: {} });

const words = [
  "lease",
  "2*f",
  "N_i",
  "9:12 AM",
  "“quoted”",
  "Raft:",
  "—",
  "§4.2",
  "a?",
  "(Mei)",
  "<b>",
  "3",
  "ünï",
  "To",
];
const sentence = fc.array(fc.constantFrom(...words), { maxLength: 5 }).map((some) => ["Is", ...some, "so"].join(" "));
const name = fc.constantFrom("Ana", "Dana Lee", "Okafor, Chidi", "mei_99", "José Ruiz");
const asked = fc.record({
  text: sentence,
  by: fc.oneof(name, fc.constant("")),
  passage: fc.option(sentence, { nil: undefined }),
  lines: fc.array(fc.tuple(fc.constantFrom("", "", "Open: ", "To do: "), sentence), { maxLength: 3 }),
});
const questions = fc
  .array(asked, { minLength: 1, maxLength: 4 })
  .map((all) => all.map((each, at) => ({ ...each, text: `${each.text} ${at}?` })));
const senders = fc.array(fc.tuple(name, fc.boolean()), { minLength: 12, maxLength: 12 });

function copied(layout: (typeof layouts)[number], posts: readonly (readonly [string, boolean, string])[]): string {
  const copy = ([sender, isDecorated, text]: (typeof posts)[number], minute: number): string =>
    layout.copy({ sender, text, minute, isDecorated, isFollowUp: posts[minute - 1]?.[0] === sender });
  return posts.map(copy).join("\n");
}

describe.each(layouts)("$name", (layout) => {
  it("returns each question with its passage, name and session", () =>
    fc.assert(
      fc.property(questions, senders, (all, people) => {
        const texts = all.flatMap((each) => ["Back in five", questionMessage(publicQuestion(each), urlOf("s1"))]);
        const announcement = nextMeetingLines(agendaIn(seasonOf(sessionFile(1))).next!, urlOf).join("\n");
        const chat = copied(
          layout,
          [...texts, announcement].map((text, at) => [...people[at]!, text]),
        );
        expect(parsePastedMessages(chat).filter(({ page }) => page !== undefined)).toMatchObject(
          all.map(({ text, by, passage }, at) => ({
            text,
            by: by || people[2 * at + 1]![0],
            passage,
            page: "club/s1",
          })),
        );
        expect(parsePastedMessages(chat)).toHaveLength(texts.length);
      }),
      { seed: 1, numRuns: 12 },
    ));

  it("returns a recap, even in two messages, as minutes that yield the same recap", () =>
    fc.assert(
      fc.property(questions, senders, fc.nat(), (all, [[presenter, isDecorated] = ["", false]], cut) => {
        const figure = { id: "paper.p.figure-1", text: "Figure 1: The ring" };
        const entries = all.map(({ lines }) => lines.map((line) => line.join("")).reduce(withMinute, ""));
        const typed: Minutes = Object.fromEntries(
          [...entries.entries(), [figure.id, "- Unfair"] as const].map(([id, text]) => [
            id === figure.id ? id : `draft-${id}`,
            { text, answered: false },
          ]),
        );
        const drafted = all.map((each, at) => ({ ...each, id: `draft-${at}`, by: each.by || undefined }));
        const write = (agenda: Agenda, asking: readonly AgendaQuestion[], minutes: Minutes): string =>
          recapMessage(
            agenda,
            recapOf(stopsOf(asking), [figure], (id) => minutes[id] ?? noMinutes),
            urlOf,
          );
        const empty = seasonOf(sessionFile(1));
        const message = write(agendaIn(empty), drafted, typed);
        const blocks = message.split("\n\n");
        const at = 1 + (cut % blocks.length);
        const parts = [blocks.slice(0, at), blocks.slice(at)].map((part) => part.join("\n\n")).filter(Boolean);
        const [pasted, ...others] = parsePastedMessages(
          copied(
            layout,
            parts.map((text) => [presenter, isDecorated, text]),
          ),
        );
        expect([pasted?.kind, pasted?.page, others]).toEqual(["recap", "club/s1", []]);
        if (pasted?.kind !== "recap") return;

        const files = newQuestionFiles(empty.sessions[0]!, questionsOfRecap(pasted.recap, []), 1.9e12);
        const topics = [...agendaIn(seasonOf(sessionFile(1), ...files)).questions];
        const file = (source: string): string => {
          const minutes = readMinutes(source, minutedQuestions(source));
          const session = { topics, reading: "p", entryOf: (id: string) => minutes[id] ?? noMinutes };
          return minutesOfRecap(pasted.recap, session).reduce(writeMinutes, source);
        };
        const source = file(sessionFile(1).source);
        expect(file(source)).toBe(source);
        const filed = agendaIn(seasonOf({ ...sessionFile(1), source }, ...files));
        const lines = (text: string): readonly string[] => text.split("\n").toSorted();
        expect(lines(write(filed, [...filed.questions, ...floorQuestions(filed.minuted)], filed.minutes))).toEqual(
          lines(message),
        );
      }),
      { seed: 1, numRuns: 6 },
    ));
});

it("the next meeting opens with the tasks and open questions, and announces its move", () => {
  const points = newQuestionFiles(seasonOf(sessionFile(1)).sessions[0]!, [{ text: "Why?", by: "Mei" }], 1.9e12);
  const minutes = "## Minutes\n\n<!-- point: meeting.idea -->\n### Idea\n\n- To do: measure it\n";
  const minuted = { ...sessionFile(1), source: sessionFile(1).source + minutes };
  const { leftOver, questions: own } = agendaIn(seasonOf(minuted, ...points), 1);
  expect(leftOver).toMatchObject({ actions: ["measure it"], open: [{ text: "Why?", by: "Mei" }] });
  expect(
    runningOrder({ questions: own, leftOver, reading: "", paper: undefined, runs: [], askedAt: {} })[0]?.label,
  ).toBe("From last time");
  expect(agendaIn(seasonOf(sessionFile(1), ...points), 1).leftOver).toBeUndefined();
  expect(nextMeetingLines(agendaIn(seasonOf(minuted)).next!, urlOf).join("\n")).toMatch(
    /^Moved: “Why 2\?”, from .* 3 January to .* 2 January\.\nNext, on .* 2 January: Why 2\?, led by Noor\n.*\/s2\.html$/,
  );
});

it.each([
  ["2031-01-01T20:00Z", "s1"],
  ["2031-01-02T13:00Z", "s2"],
])("at %s, the meeting to announce is %s", (now, id) =>
  expect(meetingToAnnounce(publicSeason(seasonOf(sessionFile(1))), Date.parse(now), "en-GB")?.id).toBe(id),
);

it.each([
  ["2031-01-01T09:00Z", ["1 January"]],
  ["2031-01-02T09:00Z", []],
])("at %s, the announcement says that there is no meeting on %j", (now, skipped) => {
  const seasons = [{ ...seasonOf(), daysOff: ["2031-01-01"] }, seasonOf(sessionFile(1, "cancelled: true\n"))];
  for (const season of seasons)
    expect(meetingToAnnounce(publicSeason(season), Date.parse(now), "en-GB")?.skipped).toEqual(skipped);
});
