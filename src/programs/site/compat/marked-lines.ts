// Finds the lines of a text that are marked as private, and the ranges whose extent is written out.
import { allBlocks, type Block, fencedLines, linesOfBlock, splitIntoLines } from "#reading/markdown/block-model";
import { linesWithoutCode } from "#reading/markdown/inline-model";
import { isInArticle } from "#reading/markdown/text-sections";
import type { DiscussionPoint } from "#reading/model/session";
import { textOf } from "./block-roles";
import { isMinutesTitle } from "#reading/publishing/minutes-title";
import { hasPrivateTag, newPrivateLineTest } from "#reading/publishing/privacy";
import { type LineRange, type MarkedText, nextHeadingLine, type Position, sectionFrom } from "./private-blocks";
import { hasRangeMark, linesInRanges, withoutRangeMarks } from "./private-ranges";
import { linesQuoting } from "./repeated-questions";

export interface MarkRules {
  readonly minutes?: boolean;
  /** Private points. Their minutes go too, as does any block that repeats them. */
  readonly points?: readonly Pick<DiscussionPoint, "id" | "text">[];
  /** The ids of private readings, whose sections go. */
  readonly readings?: readonly string[];
  /** Text whose tagged lines and comments are left alone. */
  readonly known?: string;
}

interface Marks {
  /** The lines that count as tagged. A tag in a range reaches no further than the range, so it is not among them. */
  readonly marked: readonly number[];
  readonly enclosed: ReadonlySet<number>;
}

/** In a sentence, a tag in backticks is only mentioned. In a listing, these are an identifier or a comment on a key. */
const mentionInProse = /(?<![\w`])`#private(?:\/\w+)?`(?=.*[\p{L}\p{N}])/giu;
const mentionInCode = /#private(?:[A-Z]|[ _-]?keys?\b)/g;

/** Such a tag may lie outside the range that its line opens or closes. */
const hasTagBesideMark = (line: string): boolean => hasRangeMark(line) && hasPrivateTag(withoutRangeMarks(line));

export function findMarks(lines: readonly string[], blocks: readonly Block[], rules: MarkRules): Marks {
  const { known = "", minutes = false, points = [], readings = [] } = rules;
  const isNewTag = newPrivateLineTest(known);
  const knownLines = new Set(splitIntoLines(known));
  const fenced = lines.some(hasPrivateTag) ? fencedLines(blocks) : undefined;
  const prose = lines.some(hasRangeMark) ? linesWithoutCode(lines.join("\n"), blocks) : [];
  const enclosed = linesInRanges(prose);
  const isTagged = (line: string, at: number): boolean =>
    (isNewTag(line) && hasPrivateTag(line.replace(fenced?.has(at) ? mentionInCode : mentionInProse, ""))) ||
    (hasRangeMark(prose[at] ?? "") && !knownLines.has(line));
  const questions = points.map(({ text }) => text);
  return {
    marked: [
      ...[
        ...lines.flatMap((line, at) => (isTagged(line, at) ? at : [])),
        ...linesQuoting(questions, lines, blocks),
      ].filter((at) => !enclosed.has(at) || hasTagBesideMark(prose[at] ?? "")),
      ...allBlocks(blocks).flatMap((block) =>
        minutes && block.kind === "heading" && isMinutesTitle(block.text) ? block.start : [],
      ),
      ...headingsOfReadings(readings, lines, blocks),
    ],
    enclosed: new Set([...enclosed].filter((at) => !knownLines.has(lines[at] ?? ""))),
  };
}

/** Returns the lines of the main headings that `<!-- reading: ID -->` assigns to one of `readings`. */
function headingsOfReadings(readings: readonly string[], lines: readonly string[], blocks: readonly Block[]): number[] {
  let reading = "";
  let named: string | undefined;
  return blocks.flatMap((block) => {
    if (block.kind === "comment") {
      named = /^\s*<!--\s*reading:(.*?)-->/.exec(lines[block.start] ?? "")?.[1]?.trim() ?? named;
      return [];
    }
    const isMain = block.kind === "heading" && block.level <= 2;
    if (isMain) reading = named ?? (isInArticle({ title: block.text }) ? reading : "");
    named = undefined;
    return isMain && readings.includes(reading) ? block.start : [];
  });
}

/** Returns the position of every block, at any depth. */
const positionsOf = (blocks: readonly Block[], end: number): readonly (Position & { readonly block: Block })[] =>
  blocks.flatMap((block, at) => [
    { block, blocks, at, end },
    ...positionsOf(block.children, block.kind === "container" && block.isClosed ? block.end - 1 : block.end),
  ]);

/**
 * Returns the rest of whatever starts in a range and outlasts it, such as a paragraph, a question or a heading's
 * section. Without its start, the rest would be published under another title.
 */
export function unfinishedParts(
  blocks: readonly Block[],
  lines: readonly string[],
  enclosed: ReadonlySet<number>,
): readonly LineRange[] {
  if (enclosed.size === 0) return [];
  return positionsOf(blocks, lines.length).flatMap(({ block, ...position }): readonly LineRange[] => {
    const start = linesOfBlock(block).find((line) => enclosed.has(line));
    if (start === undefined || block.kind === "list") return [];
    if (block.kind === "heading") return [sectionFrom(position, block.level)];
    if (block.kind === "container") {
      const hasLostTitle = start === block.start || (block.name === "point" && start === block.children[0]?.start);
      return hasLostTitle ? [block] : [];
    }
    if (block.kind === "table" && start > block.start) return [];
    // A mark that follows some words is about their paragraph too.
    const followsWords = block.children.length === 0 && /[\p{L}\p{N}].*(?:#private|<!--|%%)/iu.test(lines[start] ?? "");
    return [{ start: followsWords ? block.start : start, end: block.end }];
  });
}

/** Returns the minutes in a folded part, a callout or an HTML disclosure. They last until the next heading. */
export const minutesWithoutHeading = (blocks: readonly Block[], text: MarkedText): readonly LineRange[] =>
  positionsOf(blocks, text.lines.length).flatMap(({ block, ...position }) =>
    isMinutesTitle(foldedTitleOf(block, text.lines))
      ? { start: block.start, end: nextHeadingLine(position, text) }
      : [],
  );

function foldedTitleOf(block: Block, lines: readonly string[]): string {
  if (block.kind === "container") return block.rest;
  if (block.kind === "quote") {
    const [, type = "", title = ""] = /^[\s>]*\\?\[!([^\]]*)\][+-]?(.*)/.exec(lines[block.start] ?? "") ?? [];
    return title.trim() || type;
  }
  const title = block.kind === "paragraph" && /<(summary|h[1-6])\b[^>]*>([^]*?)<\/\1>/i.exec(textOf(block, lines))?.[2];
  return (title || "").replace(/<[^>]*>/g, "").trim();
}
