// A book's outline as a flat, numbered list, from its bookmarks or from its printed headings. A wrong number would open
// the wrong chapter without a word, so an entry is left unnumbered when in doubt.
import { uniqueBy } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import { findHeadings } from "../structure/headings";
import { dominantTextStyle, joinLines, linesByPage, type PaperLine } from "../text/lines";
import { arabicNumber, chapterWordPattern, isSection, numberPattern } from "./section-ranges";

export interface BookEntry {
  /** As the book has it. */
  readonly title: string;
  /** 0 at the top of the outline. */
  readonly depth: number;
  readonly number?: string | undefined;
  /** A PDF destination. */
  readonly target: string | readonly unknown[];
}

interface Bookmark extends Pick<BookEntry, "title" | "target"> {
  readonly children: readonly Bookmark[];
}

const namedPattern = new RegExp(String.raw`^(?:${chapterWordPattern}|c h a p t e r)\s*(${numberPattern})`, "iu");
const barePattern = /^§?\s*(\d{1,3}(?:\.\d{1,2})*)(?![\p{L}\d]|[.-]\d|-\p{Ll})/u;

function numberIn(title: string, pattern: RegExp): string | undefined {
  const [, number] = pattern.exec(title) ?? [];
  return number && arabicNumber(number);
}

/** Returns the number in "Chapter 5", "CHAPTER V" or "Chapter Five". */
export const namedNumber = (title: string): string | undefined => numberIn(title, namedPattern);
export const headingNumber = (title: string): string | undefined => namedNumber(title) ?? numberIn(title, barePattern);

export const headingName = (title: string): string =>
  title.replace(namedPattern.test(title) ? namedPattern : barePattern, "").replace(/^[\s.:|–—-]+/, "");

export const nameKey = (title: string): string => lettersAndDigits(headingName(title));

/** Whether a heading is of a kind that ends a chapter without being one. */
export const isDivider = (title: string): boolean =>
  /^(?:part\s+\S|appendi|interlude|epilogue|afterword|about the author|(?:bibliography|references|index|glossary|acknowledge?ments?)$)/i.test(
    title,
  );

export const opensBackMatter = (page: readonly PaperLine[]): boolean =>
  page
    .slice(0, 2)
    .some(
      ({ text, height }) =>
        /^(?:bibliography|references|(?:subject )?index|glossary)$/i.test(text) &&
        height > 1.12 * dominantTextStyle(page).height,
    );

const flatten = (nodes: readonly Bookmark[], depth = 0): readonly BookEntry[] =>
  nodes.flatMap(({ title, target, children }) => [{ title, target, depth }, ...flatten(children, depth + 1)]);

export function bookmarkedOutline(bookmarks: readonly Bookmark[]): readonly BookEntry[] {
  const entries = flatten(bookmarks).map((entry) => ({ ...entry, number: headingNumber(entry.title) }));
  const named = entries.filter(({ title }) => namedNumber(title));
  const chapters = new Set(named.length > 0 ? named : bareChapters(entries));
  if (chapters.size === 0 && hasLatexNumbers(entries))
    return entries.map((entry) => ({ ...entry, number: latexNumber(entry) }));
  return entries.map((entry) =>
    chapters.has(entry) || isSection(entry.number ?? "") ? entry : { ...entry, number: undefined },
  );
}

/** LaTeX leaves the numbers out of its bookmarks, but names their destinations "chapter.3" and "section.3.1". */
const latexNumber = ({ target }: BookEntry): string | undefined =>
  /^(?:chapter\.(?=\d+$)|(?:sub)*section\.(?=\d+\.))([\d.]+)$/.exec(typeof target === "string" ? target : "")?.[1];

/** With some options, those names are only serial numbers. */
function hasLatexNumbers(entries: readonly BookEntry[]): boolean {
  const numbers = entries.flatMap((entry) => latexNumber(entry) ?? []).filter((number) => !isSection(number));
  return numbers.length > 0 && numbers.every((number, at) => Number(number) === Number(numbers[0]) + at);
}

/** Parts, sections and the steps of a recipe have bare numbers too. Chapters fill a level, and count on through it. */
function bareChapters(entries: readonly BookEntry[]): readonly BookEntry[] {
  const numbered = entries.filter(({ number }) => number !== undefined && !isSection(number));
  const levels = [0, 1, 2].flatMap((level) => {
    const own = numbered.filter(({ depth }) => depth === level);
    const all = entries.filter(({ depth }) => depth === level);
    return own.length > 1 && (level === 0 || own.length * 3 > all.length) ? [own] : [];
  });
  const [outer = [], inner = []] = levels;
  const countsOn = inner.length > outer.length && uniqueBy(inner, ({ number }) => number).length === inner.length;
  const chapters = countsOn ? inner : outer;
  // An introduction may precede the first part.
  const others = numbered.filter(
    ({ depth, number }) => depth < (chapters[0]?.depth ?? 0) && !chapters.some((each) => each.number === number),
  );
  return [...chapters, ...others];
}

/** Gives each unnumbered bookmark the number of the printed chapter with its name, if only one has that name. */
export function withPrintedNumbers(
  bookmarks: readonly BookEntry[],
  printed: readonly BookEntry[],
): readonly BookEntry[] {
  const numbers = new Map<BookEntry, string>();
  const keys = bookmarks.map(({ title }) => nameKey(title));
  for (const { title, number } of printed.filter(({ depth }) => depth === 0)) {
    const key = nameKey(title);
    const [match, rival] = bookmarks.filter((_, at) => keys[at] === key);
    if (match && !rival && number !== undefined) numbers.set(match, number);
  }
  return bookmarks.map((entry) => ({ ...entry, number: entry.number ?? numbers.get(entry) }));
}

interface PrintedHeading {
  readonly line: PaperLine;
  readonly title: string;
  readonly number?: string | undefined;
  /** The size of the title's type, which may differ from that of its number. */
  readonly size: number;
}

/** Returns the heading that starts at the first of these lines. Its number may have a line of its own. */
function headingAt(line: PaperLine, following: readonly PaperLine[]): PrintedHeading {
  const { height: size } = (headingName(line.text) === "" && following[0]) || line;
  const end = following.findIndex(({ height, text }) => Math.abs(height - size) > 0.1 || headingNumber(text));
  return { line, size, title: joinLines([line, ...following.slice(0, end < 0 || end > 3 ? 1 : end)]) };
}

/** Returns each page's first heading in large type. Running heads name chapters too, but in small type. */
function pageOpenings(lines: readonly PaperLine[]): readonly PrintedHeading[] {
  const { height } = dominantTextStyle(lines);
  return [...linesByPage(lines).values()].flatMap((page) => {
    const isLarge = (at: number): boolean => (page[at]?.height ?? 0) > 1.12 * height;
    const isLabel = ({ text, isInMargin }: PaperLine, at: number): boolean =>
      namedNumber(text) !== undefined && (isLarge(at) || (!isInMargin && headingName(text) === "" && isLarge(at + 1)));
    const isContents =
      page.filter(isLabel).length > 1 || page.filter(({ text }) => /(?:\. ?){4}\s*\d+$/.test(text)).length > 2;
    const line = page.find(isLabel) ?? page.slice(0, 3).find((_, at) => isLarge(at));
    if (!line || isContents) return [];
    const at = page.indexOf(line);
    // The title may stand above the chapter's number.
    const isTitleAbove = headingName(line.text) === "" && !isLarge(at + 1) && isLarge(at - 1);
    return headingAt(line, isTitleAbove ? page.slice(at - 1, at) : page.slice(at + 1));
  });
}

/** Keeps the headings in the largest type that two of them share, which sets chapters apart from lists and contents. */
function inChapterType(headings: readonly PrintedHeading[]): readonly PrintedHeading[] {
  const groups = headings
    .toSorted((one, other) => other.size - one.size)
    .map(({ size }) => headings.filter((each) => Math.abs(each.size - size) < 0.06 * size));
  return groups.find(({ length }) => length > 1) ?? headings;
}

export function printedOutline(lines: readonly PaperLine[]): readonly BookEntry[] {
  const { height } = dominantTextStyle(lines);
  const openings = pageOpenings(lines);
  const headings = findHeadings(lines).map((heading) => {
    const at = lines.indexOf(heading.line);
    return { ...headingAt(heading.line, lines.slice(at + 1, at + 5)), ...heading };
  });
  const numberedBy = (numberOf: typeof namedNumber): readonly PrintedHeading[] =>
    openings.map((each) => ({ ...each, number: numberOf(each.title) }));
  const isChapter = ({ number, size, line }: PrintedHeading): boolean =>
    number !== undefined && !isSection(number) && Math.max(size, line.height) > 1.04 * height;
  const named = numberedBy(namedNumber).filter(isChapter);
  const bare = uniqueBy([...headings, ...numberedBy(headingNumber)].filter(isChapter), ({ line }) => line);
  const chapters = named.length > 0 ? named : inChapterType(bare);
  const sizeMin = 0.95 * (chapters[0]?.size ?? 1.4 * height);
  const sections = headings.filter(({ number = "" }) => isSection(number));
  const isTypeDistinct = sizeMin > 1.3 * height && sections.every(({ size }) => size < sizeMin);
  const others = openings.filter(
    ({ line, size, title }) =>
      size >= sizeMin &&
      (isDivider(title) || (isTypeDistinct && /\p{L}{3}/u.test(title))) &&
      !chapters.some((each) => each.line.page === line.page),
  );
  const byLine = new Map([...others, ...sections, ...chapters].map((each) => [each.line, each]));
  return lines
    .flatMap((line) => byLine.get(line) ?? [])
    .map(({ title, number, line: { page, left, top } }) => ({
      title,
      number,
      depth: (number ?? "").split(".").length - 1,
      target: [page - 1, { name: "XYZ" }, left, top],
    }));
}
