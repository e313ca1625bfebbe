// Where a reading's chapters lie in a book. A page on which one chapter ends and the next begins belongs to both, so
// that all of it can be annotated, and its lines are marked with the side that they are on.
import { type BookEntry, headingName, headingNumber, nameKey } from "./book-outline";
import type { NumberRange } from "./chapter";
import { linesByPage, type PaperLine } from "../text/lines";
import { isSection } from "./section-ranges";

export interface PlacedEntry extends Omit<BookEntry, "target"> {
  readonly page: number;
  /** In PDF units. `top` is undefined for a bookmark that leads to a whole page. */
  readonly top: number | undefined;
  readonly left: number;
}

/** `first` and `last` are the outermost of its pages. */
export interface ChapterExtent extends NumberRange {
  /** In order. A list of chapters leaves gaps. */
  readonly pages: readonly number[];
  /** Empty if only the pages are known. A chapter's depth is 1. */
  readonly headings: readonly PlacedEntry[];
  /** The headings at which the reading stops. */
  readonly stops: readonly PlacedEntry[];
}

export const pagesIn = ({ first, last }: NumberRange): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);

function titleLine({ title, top = Infinity }: PlacedEntry, page: readonly PaperLine[]): PaperLine | undefined {
  const key = nameKey(title);
  const isTitle = ({ text }: PaperLine): boolean => {
    // The chapter's number may follow its title, and a long title wraps.
    const own = nameKey(text.replace(/ \d+$/, ""));
    const endsSentence = /[.,;]$/.test(text) && headingNumber(text) === undefined && !title.endsWith(".");
    return own.length >= Math.min(key.length || 1, 6) && key.startsWith(own) && !endsSentence;
  };
  return page
    .filter((line) => line.top - 4 * line.height <= top && isTitle(line))
    .toSorted((one, other) => other.height - one.height)[0];
}

/** A bookmark may stay at the foot of a page when its heading moves to the next. Returns it on the right one. */
export function onHeadingPage(
  entry: PlacedEntry,
  page: readonly PaperLine[] = [],
  next: readonly PaperLine[] = [],
): PlacedEntry {
  const moved = { ...entry, page: entry.page + 1, top: undefined, left: 0 };
  const isAtFoot = page.filter(({ top }) => top < (entry.top ?? Infinity)).length * 4 < page.length;
  return isAtFoot && !titleLine(entry, page) && titleLine(moved, next) ? moved : entry;
}

/** Returns the line at which a heading starts, among those of its page. */
export function headingLine(entry: PlacedEntry, page: readonly PaperLine[]): PaperLine | undefined {
  const { top = Infinity, left } = entry;
  const isBelow = (line: PaperLine): boolean => line.top - line.height <= top + 1 && line.right > left;
  const named = titleLine(entry, page);
  if (!named) return page.find((line) => !line.isInMargin && isBelow(line));
  const above = page[page.indexOf(named) - 1];
  const isLabel = above && headingName(above.text) === "" && above.top > named.top && above.height > 0.6 * named.height;
  return isLabel && headingNumber(named.text) === undefined ? above : named;
}

/** Whether a heading has running text before it on its page, and not only a running head or its own epigraph. */
export function startsMidPage(entry: PlacedEntry, page: readonly PaperLine[]): boolean {
  const heading = headingLine(entry, page);
  if (!heading) return false;
  const before = page
    .slice(0, page.indexOf(heading))
    .filter(({ top, right }) => top > heading.top || right < heading.left);
  const isEpigraph = !isSection(entry.number ?? "") && before.slice(-3).some(({ text }) => /^[—–]/.test(text));
  const isProse = before.length > 4 || before.some(({ text }) => /\p{Ll}{2}\W?[.?!]\W?$/u.test(text));
  return isProse && !isEpigraph;
}

/** Marks the lines that hold the extent's headings, and those that belong to the chapters around it. */
export function withChapterMarked(
  lines: readonly PaperLine[],
  { headings, stops }: ChapterExtent,
): readonly PaperLine[] {
  const pages = linesByPage(lines);
  const lineOf = (entry: PlacedEntry): PaperLine | undefined => {
    const placed = onHeadingPage(entry, pages.get(entry.page), pages.get(entry.page + 1));
    return headingLine(placed, pages.get(placed.page) ?? []);
  };
  const starts = new Map(headings.toReversed().map((entry) => [lineOf(entry), entry]));
  const ends = new Set(stops.map(lineOf));
  let isOutside = headings[0] !== undefined && lineOf(headings[0]) !== undefined;
  return lines.map((line) => {
    const entry = starts.get(line);
    isOutside = !entry && (isOutside || ends.has(line));
    if (!entry) return isOutside ? { ...line, isOutsideChapter: true } : line;
    const number = entry.number ?? (line.isInMargin ? undefined : headingNumber(line.text));
    const title = number === undefined ? entry.title : `${number} ${headingName(entry.title) || entry.title}`;
    return { ...line, bookHeading: { title, depth: entry.depth, ...(number !== undefined && { number }) } };
  });
}
