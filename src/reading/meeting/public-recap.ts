// The way out for minutes as they are typed: the meeting's screen and its recap take them from here.
import { readLinks } from "../markdown/inline-model";
import { replaceSpans } from "../markdown/spans";
import { isFromMember, isSharedQuestionId } from "../model/point-header";
import { uniqueBy } from "#base/maps";
import { unescapeMarkdown } from "../markdown/text-as-markdown";
import { allBlocks, linesOfBlock, readBlocks, splitIntoLines } from "../markdown/block-model";
import { mayBeMinutes, type MinutedQuestion, type MinutesEntry } from "../minutes/minutes";
import { questionKey } from "../model/question-key";
import type { Recap, RecapTopic } from "./recap";
import type { Stop } from "./running-order";
import { fixedTopics } from "./stop-topics";
import { actionPrefix, openPrefix } from "./typed-line";
import { hasPrivateMarks, hasPrivateTag, type Public } from "../publishing/privacy";

/** Returns Markdown as lines of plain text, without its pictures. */
export function plainLines(markdown: string): readonly string[] {
  const text = replaceSpans(markdown, readLinks(markdown), ({ kind }) => (kind === "picture" ? "" : undefined));
  const pictures = allBlocks(readBlocks(text)).filter((block) => block.kind === "fence" && block.info === "lab");
  const omitted = new Set(pictures.flatMap(linesOfBlock));
  return splitIntoLines(text)
    .filter((_, at) => !omitted.has(at))
    .map((line) => unescapeMarkdown(line.trim().replace(/^(?:[-*+]|#{2,})(?: +|$)/, "")))
    .filter(Boolean);
}

/** Returns the lines of a stop's minutes, or none at all if any of them may be private. */
export const minuteLines = (minutes: string): readonly string[] => (mayBeMinutes(minutes) ? plainLines(minutes) : []);

export const isLeftOpen = (minutes: string): boolean =>
  minuteLines(minutes).some((line) => openPrefix.test(line) || /(?:^|[;,.:(—–-]\s*)still open\W*$/i.test(line));

/** `others` are further headings that may have minutes, such as the figures of a PDF that is not open. */
export function recapOf(
  stops: readonly Pick<Stop, "id" | "text" | "question">[],
  others: readonly MinutedQuestion[],
  entryOf: (id: string) => MinutesEntry,
): Public<Recap> {
  const shared = uniqueBy([...stops, ...others], ({ id }) => id).filter(({ text }) => !hasPrivateTag(text));
  const minuted = shared.map(({ id, text }) => {
    const question = stops.find((stop) => stop.id === id)?.question;
    const passage = hasPrivateMarks(question?.passage ?? "") ? undefined : question?.passage;
    const asked = question && isFromMember(question) && { by: question.by ?? "", passage };
    return {
      id,
      text,
      ...asked,
      ...(asked && isSharedQuestionId(id) && { isNote: true }),
      lines: minuteLines(entryOf(id).text),
    };
  });
  // Once a website has a meeting's minutes, the presenter's browser still holds their drafts, under other ids.
  const distinct = uniqueBy(minuted, ({ text, lines }) => JSON.stringify([questionKey(text), lines]));
  const concluded = distinct
    .map((each) => ({ ...each, lines: each.lines.filter((line) => !actionPrefix.test(line)) }))
    .filter(({ lines }) => lines.length > 0);
  const actions = distinct.flatMap(({ lines }) => lines.filter((line) => actionPrefix.test(line)));
  const isOpen = ({ id, by }: RecapTopic): boolean => {
    const { text, answered } = entryOf(id);
    if (isLeftOpen(text)) return id !== fixedTopics.general.id;
    return by !== undefined && !answered && !concluded.some((each) => each.id === id);
  };
  const recap: Recap = {
    concluded,
    actions: [...new Set(actions.map((line) => line.replace(actionPrefix, "")))],
    open: distinct.filter(isOpen).map(({ lines: _lines, ...topic }) => topic),
  };
  return recap as Public<Recap>;
}
