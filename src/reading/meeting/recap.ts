// What a meeting concluded, for its last screen and for the group's chat.
import { uniqueBy } from "../../base/maps";
import { unescapeMarkdown } from "../export/text-as-markdown";
import { allBlocks, linesOfBlock, readBlocks, splitIntoLines } from "../markdown/block-model";
import { withoutComments } from "../publishing/comments";
import { hasPrivateTag } from "../publishing/privacy";
import { withoutPrivateText } from "../publishing/private-text";
import type { Agenda } from "./agenda";
import type { MinutedQuestion, MinutesEntry } from "./minutes";
import type { Stop } from "./running-order";
import { actionPrefix, openPrefix } from "./typed-line";

export interface Recap {
  readonly concluded: readonly (MinutedQuestion & { readonly lines: readonly string[] })[];
  /** The lines that begin with "To do:" or "Action:", without that label. They are not in `concluded`. */
  readonly actions: readonly string[];
  /** Members' questions that have no minutes, and any stop whose minutes leave it open. */
  readonly open: readonly MinutedQuestion[];
}

/** Returns minutes as lines of plain text, without pictures and without anything private. */
export function minuteLines(minutes: string): readonly string[] {
  const text = withoutComments(withoutPrivateText(minutes));
  const pictures = allBlocks(readBlocks(text)).filter((block) => block.kind === "fence" && block.info === "lab");
  const omitted = new Set(pictures.flatMap(linesOfBlock));
  return splitIntoLines(text)
    .filter((_, at) => !omitted.has(at))
    .map((line) => line.replace(/!\[[^\]]*\]\([^)]*\)/g, ""))
    .map((line) => unescapeMarkdown(line.trim().replace(/^(?:[-*+]|#{2,})(?: +|$)/, "")))
    .filter(Boolean);
}

export const isLeftOpen = (minutes: string): boolean => minuteLines(minutes).some((line) => openPrefix.test(line));

/** `others` are further headings that may have minutes, such as the figures of a PDF that is not open. */
export function recapOf(
  stops: readonly Stop[],
  others: readonly MinutedQuestion[],
  entryOf: (id: string) => MinutesEntry,
): Recap {
  const shared = uniqueBy([...stops, ...others], ({ id }) => id).filter(({ text }) => !hasPrivateTag(text));
  const minuted = shared.map(({ id, text }) => {
    const by = stops.find((stop) => stop.id === id && stop.kind === "member")?.question?.by;
    return { id, text: by ? `${text} (${by})` : text, lines: minuteLines(entryOf(id).text) };
  });
  const concluded = minuted
    .map((each) => ({ ...each, lines: each.lines.filter((line) => !actionPrefix.test(line)) }))
    .filter(({ lines }) => lines.length > 0);
  const actions = minuted.flatMap(({ lines }) => lines.filter((line) => actionPrefix.test(line)));
  const isOpen = ({ id }: MinutedQuestion): boolean => {
    const { text, answered } = entryOf(id);
    const kind = stops.find((stop) => stop.id === id)?.kind;
    if (isLeftOpen(text)) return kind !== "recap";
    return kind === "member" && !answered && !concluded.some((each) => each.id === id);
  };
  return {
    concluded,
    actions: actions.map((line) => line.replace(actionPrefix, "")),
    open: minuted.filter(isOpen),
  };
}

/** Plain text, because chat programs disagree about markup. */
export function recapText({ title, group, day, next }: Agenda, { concluded, actions, open }: Recap): string {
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
