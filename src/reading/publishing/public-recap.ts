// The way out for minutes as they are typed: the meeting's screen and its recap take them from here.
import { uniqueBy } from "../../base/maps";
import { unescapeMarkdown } from "../export/text-as-markdown";
import { allBlocks, linesOfBlock, readBlocks, splitIntoLines } from "../markdown/block-model";
import type { MinutedQuestion, MinutesEntry } from "../meeting/minutes";
import type { Recap } from "../meeting/recap";
import type { Stop } from "../meeting/running-order";
import { actionPrefix, openPrefix } from "../meeting/typed-line";
import { hasPrivateTag, type Public } from "./privacy";
import { publicText } from "./private-text";

/** Returns minutes as lines of plain text, without pictures and without anything private. */
export function minuteLines(minutes: string): readonly string[] {
  const text = publicText(minutes);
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
): Public<Recap> {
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
  const recap: Recap = {
    concluded,
    actions: actions.map((line) => line.replace(actionPrefix, "")),
    open: minuted.filter(isOpen),
  };
  return recap as Public<Recap>;
}
