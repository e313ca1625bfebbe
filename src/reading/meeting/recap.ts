// What a meeting concluded, for its last screen, the group's chat and the start of the next meeting.
import type { MinutedQuestion } from "./minutes";

export interface RecapTopic extends MinutedQuestion {
  /** Set only for a member's question. Empty if the member is unknown. */
  readonly by?: string | undefined;
  /** The quotation that a member's question is about. */
  readonly passage?: string | undefined;
}

export interface Recap {
  readonly concluded: readonly (RecapTopic & { readonly lines: readonly string[] })[];
  /** The lines that begin with "To do:" or "Action:", without that label. They are not in `concluded`. */
  readonly actions: readonly string[];
  /** Members' questions that have no minutes, and any stop whose minutes leave it open. */
  readonly open: readonly RecapTopic[];
}

export const withAsker = ({ text, by }: RecapTopic): string => (by ? `${text} (${by})` : text);

export type LeftOver = Pick<Recap, "actions" | "open">;

export const leftOverLists = ({ actions, open }: LeftOver) =>
  [
    { title: "To do", lines: actions },
    { title: "Still open", lines: open.map(withAsker) },
  ].filter(({ lines }) => lines.length > 0);
