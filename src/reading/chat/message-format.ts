// The messages that we write for a group's chat. They are plain text, because chat programs disagree about markup, and
// each line has a label or a bullet, because a chat may add lines around a message or drop its blank ones.
//
// A group's website is static, so this is how its questions and minutes reach the organiser.
import { collapseWhitespace } from "#base/text";
import type { Agenda, NextMeeting } from "../meeting/agenda";
import type { NewQuestion } from "../meeting/question-files";
import { carriedOver, type Recap, type RecapTopic } from "../meeting/recap";
import type { Public } from "../publishing/privacy";
import { fenceCode, unfenceCode } from "../markdown/code-quotation";

/** `pasted-messages.ts` reads what this module writes. */
export const labels = {
  question: "Question: ",
  passage: "About: ",
  asks: " asks: ",
  asksInNote: " asks in a note: ",
  anonymous: "A member",
  recap: "Recap: ",
  actions: "To do",
  open: "Still open",
  recapEnd: "End of the recap.",
  next: "Next, on ",
  moved: "Moved: ",
  skipped: "No meeting on ",
  prepare: "Read it and ask a question: ",
  paper: "The paper: ",
} as const;

/** A passage takes one line, in which a comment in code would otherwise seem to swallow the rest. */
const lineEnd = " ↵ ";

function quoted(passage: string | undefined): readonly string[] {
  if (!passage?.trim()) return [];
  const words = unfenceCode(passage)?.trim().split(/\n\s*/).join(lineEnd) ?? passage;
  return [`${labels.passage}“${collapseWhitespace(words)}”`];
}

/** Restores the lines of quoted code, but not their indentation. */
export const passageFrom = (words: string): string =>
  words.includes(lineEnd) ? fenceCode(words.replaceAll(lineEnd, "\n")) : words;

export function questionMessage({ text, by, passage }: Public<NewQuestion>, sessionUrl: string): string {
  const signature = `— ${[collapseWhitespace(by), sessionUrl].filter(Boolean).join(", ")}`;
  return [labels.question + collapseWhitespace(text), ...quoted(passage), signature].join("\n");
}

/** Marks a member's question with its asker. */
export function topicHeading({ text, by, isNote }: Pick<RecapTopic, "text" | "by" | "isNote">): string {
  const asks = isNote ? labels.asksInNote : labels.asks;
  return collapseWhitespace(by === undefined ? text : (by || labels.anonymous) + asks + text);
}

/** Returns the URL of a session's page on the group's website, if that is known. */
export type PageUrl = (session: string) => string | undefined;

export function recapMessage(agenda: Agenda, recap: Public<Recap>, urlOf: PageUrl): string {
  const { concluded, actions } = recap;
  const open = carriedOver(recap);
  const { id, title, group, day, next } = agenda;
  const bullet = (line: string): string => `• ${line}`;
  const meeting = [group, day].filter(Boolean).join(", ");
  const openLines = open.flatMap((topic) => [
    bullet(topicHeading(topic)),
    ...(concluded.some((each) => each.id === topic.id) ? [] : quoted(topic.passage)),
  ]);
  const url = urlOf(id);
  // The address also tells the organiser's editor which session a pasted recap belongs to.
  const pageLabel = agenda.publishesMinutes ? "The minutes will be at" : "The session's page is";
  const blocks = [
    [labels.recap + (meeting === "" ? title : `${title} (${meeting})`)],
    ...concluded.map((topic) => [topicHeading(topic), ...quoted(topic.passage), ...topic.lines.map(bullet)]),
    actions.length > 0 ? [labels.actions, ...actions.map(bullet)] : [],
    open.length > 0 ? [labels.open, ...openLines] : [],
    [url === undefined ? labels.recapEnd : `${labels.recapEnd} ${pageLabel} ${url}`],
    next ? nextMeetingLines(next, urlOf) : [],
  ];
  return blocks.flatMap((lines) => (lines.length > 0 ? lines.join("\n") : [])).join("\n\n");
}

export function nextMeetingLines(next: NextMeeting, urlOf: PageUrl): readonly string[] {
  const { id, title, when, presenter, moves, skipped, paperUrl } = next;
  const url = urlOf(id);
  return [
    ...skipped.map((day) => `${labels.skipped}${day}.`),
    ...moves.map((move) => `${labels.moved}“${move.title}”, from ${move.from} to ${move.to}.`),
    `${labels.next}${when}: ${title}${presenter ? `, led by ${presenter}` : ""}`,
    url === undefined ? paperUrl && labels.paper + paperUrl : labels.prepare + url,
  ].flatMap((line) => line || []);
}
