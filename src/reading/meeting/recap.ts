// What a meeting concluded, for its last screen, the group's chat and the start of the next meeting.
import { ellipsise } from "#base/text";
import type { MinutedQuestion } from "../minutes/minutes";
import { fixedTopics } from "./stop-topics";
import { openPrefix } from "./typed-line";

export interface RecapTopic extends MinutedQuestion {
  /** Set only for a member's question. Empty if the member is unknown. */
  readonly by?: string | undefined;
  /** The quotation that a member's question is about. */
  readonly passage?: string | undefined;
  /** Whether the question was shared as a note, and so must not be filed with the session. */
  readonly isNote?: boolean | undefined;
}

export interface Recap {
  readonly concluded: readonly (RecapTopic & { readonly lines: readonly string[] })[];
  /** The lines that begin with "To do:" or "Action:", without that label. They are not in `concluded`. */
  readonly actions: readonly string[];
  /** Members' questions that were neither shown nor minuted, and any stop whose minutes leave it open. */
  readonly open: readonly RecapTopic[];
}

export const withAsker = ({ text, by }: RecapTopic): string => (by ? `${text} (${by})` : text);

const contextLengthMax = 80;

/** Returns the text after each "Open:" in a topic's minutes, followed by the topic, which that text may rely on. */
export function markedOpen({ text, lines }: { readonly text: string; readonly lines: readonly string[] }): string[] {
  const context = text === fixedTopics.general.text ? "" : ` (on “${ellipsise(text, contextLengthMax)}”)`;
  return lines
    .flatMap((line) => (openPrefix.test(line) && line.replace(openPrefix, "").trim()) || [])
    .map((marked) => marked + context);
}

const isBareOpen = (line: string): boolean => openPrefix.test(line) && line.replace(openPrefix, "").trim() === "";

/** Returns what the next meeting starts with. The points that were marked open take the place of their topic. */
export function carriedOver({ concluded, open }: Recap): readonly RecapTopic[] {
  const marked = concluded.flatMap((topic) => markedOpen(topic).map((text) => ({ id: topic.id, text })));
  const isWhollyOpen = (id: string): boolean =>
    concluded.some((topic) => topic.id === id && topic.lines.some(isBareOpen));
  return [...marked, ...open.filter(({ id }) => isWhollyOpen(id) || !marked.some((each) => each.id === id))];
}

export type LeftOver = Pick<Recap, "actions" | "open">;

export const leftOverLists = ({ actions, open }: LeftOver) =>
  [
    { title: "To do", lines: actions },
    { title: "Still open", lines: open.map(withAsker) },
  ].filter(({ lines }) => lines.length > 0);
