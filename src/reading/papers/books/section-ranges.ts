// Parses and formats lists of chapters and sections, such as "2 and 5", "4 - 5" and "5.1–5.4".
import { joinList } from "#base/text";
import { numeralValue, romanPattern } from "../structure/numerals";

/** Both ends are inclusive, and each is a chapter ("5") or a section ("5.1"). */
export interface SectionRange {
  readonly first: string;
  readonly last: string;
}

/** The source of a pattern for the word before a chapter's number. */
export const chapterWordPattern = String.raw`(?:(?:chapters?|chap(?:t|s)?|chpt?s?|chs?)\.?|chapter\(s\)|kapitel|глава|chapitres?|cap[ií]tulos?)`;
export const sectionWordPattern = String.raw`(?:sections?|sec[st]?\.?|§§?)`;

const numberWords = (
  "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen " +
  "eighteen nineteen twenty"
).split(" ");

/** Matches "5", "5.1", "V" and "Five", but not the start of "3D", "I/O" or "Twenty-One". */
export const numberPattern = String.raw`(?:\d{1,3}(?:\.\d{1,2})*|(?<!\p{L})(?:${romanPattern}(?![/'’])|(?!twenty[- ])(?:${numberWords.join("|")})))(?![\p{L}\d]|\.\d)`;

/** Converts a match of `numberPattern` to Arabic numerals without leading zeros. */
export const arabicNumber = (text: string): string =>
  text
    .split(".")
    .map((part) => numberWords.indexOf(part.toLowerCase()) + 1 || numeralValue(part.toUpperCase()))
    .join(".");

export const isSection = (number: string): boolean => number.includes(".");

/** Whether a number is `parent` or one of its sections. */
export const isWithin = (number: string, parent: string): boolean => `${number}.`.startsWith(`${parent}.`);

/** Created on first use. `localeCompare` with options would create one for every comparison. */
let collator: Intl.Collator | undefined;

export const compareNumbers = (one: string, other: string): number =>
  (collator ??= new Intl.Collator("en", { numeric: true })).compare(one, other);

/** Whether a range includes any part of a chapter or section. */
export const overlaps = ({ first, last }: SectionRange, number: string): boolean =>
  (compareNumbers(number, first) >= 0 || isWithin(first, number)) &&
  (compareNumbers(number, last) <= 0 || isWithin(number, last));

const firstNumber = new RegExp(`^${numberPattern}`, "iu");
/** A number may have its title in brackets, as in "2 (Logs) & 3 (Trees)". */
const nextNumber = new RegExp(
  String.raw`^(?:\s*\([^()]*\))?\s*(?:(?<to>[-–—~−]+|\.{2,3}|to|through|thru|bis)|,? ?(?:and|&|und|et)|[,+;ye]|/(?! ))\s*(?:(?:${chapterWordPattern}|${sectionWordPattern})\s*)?(?<number>${numberPattern})`,
  "iu",
);
/** Follows a number that starts a title or counts something, as in "2 - 3 kinds of clock" and "2, 30 pages". */
const countedNoun = /^(?:[ -](?!(?:and|to|through|thru|of|from|in|by|with|led|und|et|y|e|ch\w*|pp?)\b)\p{Ll}|:\d\d)/u;

const restOfDate =
  /^(?:\/\d|\.? (?:(?:jan|febr?)(?:uary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|oct(?:ober)?|(?:sept?|nov|dec)(?:ember)?)\b)/i;

/**
 * Reads the list at the start of a text, and returns it with the text that follows. `visit` receives the offset of each
 * number after the first.
 */
export function readRanges(
  text: string,
  visit?: (offset: number) => void,
): { readonly ranges: readonly SectionRange[]; readonly rest: string } {
  const [start] = firstNumber.exec(text) ?? [];
  if (!start) return { ranges: [], rest: text };
  const ranges: SectionRange[] = [];
  let range = { first: arabicNumber(start), last: arabicNumber(start) };
  let rest = text.slice(start.length);
  for (let match = nextNumber.exec(rest); match; match = nextNumber.exec(rest)) {
    const { to, number: written = "" } = match.groups ?? {};
    const after = rest.slice(match[0].length);
    const number = to ? rangeEnd(range.last, arabicNumber(written)) : arabicNumber(written);
    const isSetOff = /[-–—,] \d+$/.test(match[0]);
    const leapsToTitle = to !== undefined && Number(number) - Number(range.last) > 2 && /^ \p{Lu}/u.test(after);
    const startsTitle =
      /\d/.test(written) !== /\d/.test(start) ||
      (isSetOff && (countedNoun.test(after) || restOfDate.test(after) || leapsToTitle));
    // "Chapter 3, sections 1-4" and "Chapter 3 - 3.1" narrow the chapter.
    const narrows =
      !isSection(range.last) &&
      ((isWithin(number, range.last) && !to?.startsWith("t")) || /(?:sec\S*|§) ?\d+$/i.test(match[0]));
    if (startsTitle || narrows || (to && compareNumbers(number, range.last) <= 0)) break;
    if (!to) ranges.push(range);
    range = { first: to ? range.first : number, last: number };
    rest = after;
    visit?.(text.length - after.length - written.length);
  }
  return { ranges: [...ranges, range], rest };
}

/**
 * Reads the list that follows each of the `mentions`, which are matches in `text`. A mention that only continues a
 * list, as in "ch. 1, ch. 2", is skipped, because reading the rest of the list again would take quadratic time.
 */
export function readRangesAfter(text: string, mentions: readonly RegExpExecArray[]): readonly SectionRange[] {
  const visited = new Set<number>();
  return mentions.flatMap(({ index, 0: mention }) => {
    const start = index + mention.length;
    return visited.has(start) ? [] : readRanges(text.slice(start), (offset) => visited.add(start + offset)).ranges;
  });
}

/** "5.1-4" ends at 5.4, whereas "7.8-8" ends with chapter 8. */
function rangeEnd(first: string, last: string): string {
  const sibling = first.replace(/\d+$/, last);
  return !isSection(last) && compareNumbers(sibling, first) > 0 ? sibling : last;
}

/** Sorts the ranges, and joins those that overlap or are consecutive chapters. */
export function mergeRanges(ranges: readonly SectionRange[]): readonly SectionRange[] {
  const merged: SectionRange[] = [];
  for (const range of ranges.toSorted((one, other) => compareNumbers(one.first, other.first))) {
    const previous = merged.at(-1);
    const reach = previous && (isSection(previous.last) ? previous.last : String(Number(previous.last) + 1));
    if (!reach || compareNumbers(range.first, reach) > 0) merged.push(range);
    else if (compareNumbers(range.last, previous.last) > 0 && !isWithin(range.last, previous.last))
      merged.splice(-1, 1, { ...previous, last: range.last });
  }
  return merged;
}

/** Returns "3–4" or "2 and 5". */
export const formatRanges = (ranges: readonly SectionRange[]): string =>
  joinList(ranges.map(({ first, last }) => (first === last ? first : `${first}–${last}`)));

/** Returns the numbers at which the ranges start and end, each once. */
export const rangeEnds = (ranges: readonly SectionRange[]): readonly string[] => [
  ...new Set(ranges.flatMap(({ first, last }) => [first, last])),
];
