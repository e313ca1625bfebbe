// Finds a reading's chapters in a book's outline. Each runs from its heading to the next that is not part of it.
import { lettersAndDigits } from "#base/text";
import { type BookEntry, headingNumber, isDivider, namedNumber, nameKey } from "./book-outline";
import type { Chapter, NumberRange } from "./chapter";
import type { PaperLine } from "../text/lines";
import { isSection, isWithin, rangeEnds } from "./section-ranges";
import { areUnrelatedTitles } from "../identity/unrelated-titles";

export interface OutlineSpan {
  /** The headings of consecutive chapters and their sections. Never empty. */
  readonly own: readonly BookEntry[];
  /** The heading that follows them; undefined at the end of the book. */
  readonly next: BookEntry | undefined;
}

/** By the number of a chapter or a section, the index of its entry in an outline. */
export type EntryIndexes = Readonly<Record<string, number>>;

/**
 * Returns the entries at which the chapter's ranges start and end, omitting any that is missing or ambiguous. Unless
 * the file `isBook`, a bare number may be a section's, and counts only with the chapter's name.
 */
export function matchEntries(outline: readonly BookEntry[], { ranges, name }: Chapter, isBook: boolean): EntryIndexes {
  const numbers = rangeEnds(ranges);
  const key = numbers.length === 1 ? lettersAndDigits(name.replace(/(?<=.)\(.*/, "")) : "";
  const named = outline.filter(({ title }) => key !== "" && nameKey(title) === key);
  const hasNumbers = outline.some(({ number }) => number !== undefined && !isSection(number));
  const candidatesFor = (number: string): readonly BookEntry[] => {
    const numbered = outline.filter((entry) => entry.number === number);
    const confirmed = numbered.filter((entry) => named.includes(entry));
    if (confirmed.length > 0) return confirmed;
    if (isSection(number)) return numbered;
    if (!hasNumbers) return named.filter(({ depth }) => depth <= chapterDepth(outline));
    // Another edition may have the named chapter under another number.
    const isMoved = ({ title }: BookEntry): boolean =>
      named.some((each) => each.number && !isSection(each.number)) && areUnrelatedTitles(title, name);
    return numbered.filter((entry) => (isBook || namedNumber(entry.title)) && !isMoved(entry));
  };
  return Object.fromEntries(
    numbers.flatMap((number) => {
      const [entry, rival] = candidatesFor(number);
      return entry && !rival ? [[number, outline.indexOf(entry)]] : [];
    }),
  );
}

/** Returns how deep an unnumbered chapter may lie: below the parts or the book's title, if the outline has those. */
function chapterDepth(outline: readonly BookEntry[]): number {
  const top = outline.filter(({ depth }) => depth === 0);
  return Number(top.length === 1 || top.some(({ title }) => /^(?:part\s|II\b)/i.test(title)));
}

/** Returns a span for each of the chapter's ranges, or undefined unless all of their ends are known and in order. */
export function spansBetween(
  outline: readonly BookEntry[],
  { ranges }: Chapter,
  indexes: EntryIndexes,
): readonly OutlineSpan[] | undefined {
  const spans = ranges.flatMap(({ first, last }) => {
    const [start = -1, final = -1] = [indexes[first], indexes[last]];
    const entry = outline[final];
    if (!entry || start < 0 || start > final) return [];
    const next = entryAfter(entry, outline.slice(final + 1));
    return { own: outline.slice(start, next && outline.indexOf(next)), next };
  });
  return spans.length === ranges.length ? spans : undefined;
}

function entryAfter({ number, depth }: BookEntry, following: readonly BookEntry[]): BookEntry | undefined {
  if (number === undefined) return following.find((each) => each.depth <= depth);
  const successor = following.find((each) => each.number !== undefined && !isWithin(each.number, number));
  // Some outlines list a chapter's sections beside it, and not below it.
  const isFlat = following[0]?.depth === depth && successor?.number === String(Number(number) + 1);
  return following.find(
    (each) =>
      each === successor ||
      each.depth < depth ||
      (each.depth === depth && each.number === undefined && (!isFlat || isDivider(each.title))),
  );
}

/** Whether the heading after a span went unrecognised, so that the span would run on through the next chapter. */
export function skipsHeading({ own, next }: OutlineSpan): boolean {
  const last = own.findLast(({ number }) => number !== undefined)?.number;
  if (last === undefined || next?.number === undefined) return false;
  const parts = last.split(".").map(Number);
  return !parts.some((part, level) => [...parts.slice(0, level), part + 1].join(".") === next.number);
}

/** Converts printed page numbers to positions in the file. Without `labels`, the two are the same. */
export function findLabelledPages(
  { first, last }: NumberRange,
  labels: readonly string[] | undefined,
  pageCount: number,
): NumberRange | undefined {
  const start = (labels?.indexOf(String(first)) ?? -1) + 1 || first;
  const end = (labels?.indexOf(String(last), start - 1) ?? -1) + 1 || start + last - first;
  return start > pageCount ? undefined : { first: start, last: Math.min(end, pageCount) };
}

/** A chapter's heading is among this many lines at the start of its page. */
const openingLines = 3;

/** Whether a file opens with the chapter's number or name, as a file of just that chapter does. */
export function opensWithChapter(lines: readonly PaperLine[], { ranges: [range], name }: Chapter): boolean {
  const key = lettersAndDigits(name);
  return lines
    .slice(0, openingLines)
    .some(
      ({ text }) =>
        (range && headingNumber(text) === range.first) || (key !== "" && lettersAndDigits(text).endsWith(key)),
    );
}
