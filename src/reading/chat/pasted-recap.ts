// Reads a recap that has been through the chat, and turns it into a session's questions and minutes.
import { collapseWhitespace, lettersAndDigits } from "#base/text";
import { escapeMarkdown } from "../markdown/text-as-markdown";
import { hashText } from "../hash";
import { mayBeMinutes, type MinutedQuestion, type MinutesChange, type MinutesEntry } from "../minutes/minutes";
import { askedFromFloor } from "../meeting/floor-questions";
import type { NewQuestion } from "../meeting/question-files";
import { isSharedQuestionId, sharedQuestionId } from "../model/point-header";
import { questionKey } from "../model/question-key";
import { markedOpen, type RecapTopic } from "../meeting/recap";
import { fixedTopics } from "../meeting/stop-topics";
import { paperStopId } from "../path/talk";
import { withMinute } from "../meeting/typed-line";
import { plainLines } from "../meeting/public-recap";
import { labels, passageFrom, topicHeading } from "./message-format";

/** A question that is still open may have no lines. */
export type PastedTopic = Omit<RecapTopic, "id"> & { readonly lines: readonly string[] };

export interface PastedRecap {
  /** The session's title, followed by the group and the day. */
  readonly title: string;
  readonly topics: readonly PastedTopic[];
  /** Whether its last line was pasted too. */
  readonly isComplete: boolean;
}

const bullet = /^(?:[•◦·]\s*|[-*]\s+)/;
export const isRecapItem = (line: string): boolean => bullet.test(line);

const passageLine = new RegExp(`^${labels.passage}[“"](.*)[”"]$`);
const askedLine = new RegExp(`^(.{1,80}?)(${labels.asks}|${labels.asksInNote})(.+)$`);

function topicOf(heading: string): Pick<PastedTopic, "text" | "by" | "isNote"> {
  const [, by, asks, text] = askedLine.exec(heading) ?? [];
  if (by === undefined || text === undefined) return { text: heading };
  return { text, by: by === labels.anonymous ? "" : by, ...(asks === labels.asksInNote && { isNote: true }) };
}

/** Whether an item under "Still open" repeats a topic, or a line of its minutes. */
const isRepeatedBy = (item: string, topic: PastedTopic): boolean =>
  [topicHeading(topic), ...markedOpen(topic).map(collapseWhitespace)].includes(item);

/** `lines` run from the recap's first line up to its last. Returns undefined if they only resemble a recap. */
export function readRecap([first = "", ...lines]: readonly string[], isComplete: boolean): PastedRecap | undefined {
  if (!isComplete && !lines.some(isRecapItem)) return undefined;
  const topics: (ReturnType<typeof topicOf> & { passage?: string; lines: string[] })[] = [];
  const general = new Array<string>();
  let section: string | undefined;
  for (const line of lines.filter(Boolean)) {
    const item = bullet.test(line) ? line.replace(bullet, "") : undefined;
    const passage = passageLine.exec(line)?.[1];
    const last = topics.at(-1);
    if (passage !== undefined && last) last.passage = passageFrom(passage);
    else if (item === undefined) {
      section = [labels.actions, labels.open].find((label) => label === line);
      if (section === undefined) topics.push({ ...topicOf(line), lines: [] });
    } else if (section === labels.actions) general.push(`${labels.actions}: ${item}`);
    else if (section !== labels.open) (last?.lines ?? general).push(item);
    else if (!topics.some((topic) => isRepeatedBy(item, topic))) topics.push({ ...topicOf(item), lines: [] });
  }
  // A line that somebody added in the chat looks like a heading without minutes.
  const remarks = topics.filter((topic) => topic.by === undefined && topic.lines.length === 0);
  general.unshift(...remarks.map(({ text }) => text));
  return {
    title: first.slice(labels.recap.length),
    topics: [
      ...topics.filter((topic) => !remarks.includes(topic)),
      ...(general.length > 0 ? [{ text: fixedTopics.general.text, lines: general }] : []),
    ],
    isComplete,
  };
}

/** A recap has nothing private unless somebody has edited it in the chat. It is then refused as a whole. */
export function refuseMarkedRecap({ topics }: Pick<PastedRecap, "topics">): void {
  const lines = topics.flatMap((topic) => [topicHeading(topic), ...topic.lines]);
  const marked = lines.find((line) => !mayBeMinutes(line) || !mayBeMinutes(`- ${escapeMarkdown(line)}`));
  if (marked !== undefined) throw new Error(`This line of the recap looks private. Delete it first: “${marked}”`);
}

const findByText = (topics: readonly MinutedQuestion[], text: string): MinutedQuestion | undefined =>
  topics.find((topic) => questionKey(topic.text) === questionKey(text));

/**
 * Returns the questions in a recap that members sent with a passage, apart from those shared as notes, which a website
 * may withhold. Any other question may have been typed during the meeting, and so belongs to the minutes.
 * `known` are the session's, one of which may itself contain "asks:".
 */
export const questionsOfRecap = (
  { topics }: Pick<PastedRecap, "topics">,
  known: readonly MinutedQuestion[],
): readonly NewQuestion[] =>
  topics.flatMap(({ text, by, passage, isNote }) =>
    by === undefined || !passage || isNote || findByText(known, topicHeading({ text, by }))
      ? []
      : { text, by, passage },
  );

interface MinutedSession {
  /** Its questions, with those of the recap, and the other headings that have minutes. */
  readonly topics: readonly MinutedQuestion[];
  /** The id of its main paper. */
  readonly reading: string;
  readonly entryOf: (id: string) => MinutesEntry;
}

/** Returns the changes that add a recap's lines to the minutes. Lines that are there already are skipped. */
export function minutesOfRecap(recap: Pick<PastedRecap, "topics">, session: MinutedSession): readonly MinutesChange[] {
  const { reading, entryOf } = session;
  const known = [...session.topics, ...Object.values(fixedTopics)];
  const linesIn = (id: string): readonly string[] => plainLines(entryOf(id).text).map(lettersAndDigits);
  // A recap gathers the tasks from all the stops.
  const anywhere = new Set(known.flatMap(({ id }) => linesIn(id)));
  // The minutes of questions from notes all have the same heading, so it cannot identify them.
  const onNotes = new Set(known.flatMap(({ id }) => (isSharedQuestionId(id) ? linesIn(id) : [])));
  const changes = new Map<string, MinutesChange>();
  for (const topic of recap.topics) {
    const { text, by, isNote } = topic;
    const label = /^(?:§[\w.]+|(?:Figure|Table|Algorithm|Listing|Page) [\w.]+)(?=: |$)/.exec(text)?.[0];
    const placeId = label && paperStopId(reading, label);
    // A session's second paper has a Figure 1 too.
    const isTaken = changes.has(placeId ?? "") || known.some((each) => each.id === placeId);
    const id = placeId && !isTaken ? placeId : `meeting.${hashText(text)}`;
    const found = findByText(known, topicHeading(topic)) ?? findByText(known, text);
    const asked = !found && !isNote && by !== undefined ? askedFromFloor({ text, by }).question : undefined;
    const question = found ?? asked ?? { id: isNote ? sharedQuestionId(hashText(text)) : id, text };
    const base = entryOf(question.id);
    const own = isSharedQuestionId(question.id) && !(found && isNote) ? onNotes : new Set(linesIn(question.id));
    const filed = question.id === fixedTopics.general.id ? anywhere : own;
    const added = topic.lines.filter((line) => !filed.has(lettersAndDigits(line))).map(escapeMarkdown);
    if (added.length === 0 && !asked) continue;
    const minutes = added.reduce(withMinute, (changes.get(question.id) ?? base).text);
    changes.set(question.id, { ...base, text: minutes, question: { id: question.id, text: question.text }, base });
  }
  return [...changes.values()];
}
