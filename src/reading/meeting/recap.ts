// What a meeting concluded, for its last screen and for the group's chat.
import type { Public } from "../publishing/privacy";
import type { Agenda } from "./agenda";
import type { MinutedQuestion } from "./minutes";

export interface Recap {
  readonly concluded: readonly (MinutedQuestion & { readonly lines: readonly string[] })[];
  /** The lines that begin with "To do:" or "Action:", without that label. They are not in `concluded`. */
  readonly actions: readonly string[];
  /** Members' questions that have no minutes, and any stop whose minutes leave it open. */
  readonly open: readonly MinutedQuestion[];
}

/** Plain text, because chat programs disagree about markup. */
export function recapText({ title, group, day, next }: Agenda, { concluded, actions, open }: Public<Recap>): string {
  const list = (heading: string, lines: readonly string[]): string =>
    [heading, ...lines.map((line) => `• ${line}`)].join("\n");
  const meeting = [group, day].filter(Boolean).join(", ");
  return [
    meeting === "" ? title : `${title} (${meeting})`,
    ...concluded.map(({ text, lines }) => list(text, lines)),
    actions.length > 0 && list("To do", actions),
    open.length > 0 &&
      list(
        "Still open",
        open.map(({ text }) => text),
      ),
    next && `Next, on ${next.day}: ${next.title}${next.presenter ? `, led by ${next.presenter}` : ""}`,
  ]
    .filter(Boolean)
    .join("\n\n");
}
