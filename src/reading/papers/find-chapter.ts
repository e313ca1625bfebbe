// Finds a chapter in a book: among its bookmarks, by the pages that the session gives, or by its printed headings.
import { lettersAndDigits } from "../../base/text";
import { type Chapter, chapterWordPattern, type NumberRange } from "./chapter";
import { dominantTextStyle, linesByPage, type PaperLine } from "./lines";
import { numeralValue } from "./numerals";

interface Bookmark<Self> {
  readonly title: string;
  readonly children: readonly Self[];
}

const numberWords = (
  "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen " +
  "eighteen nineteen twenty"
).split(" ");
const namedNumber = new RegExp(String.raw`^${chapterWordPattern}\s*(\d{1,3}|\p{L}+)(?![\p{L}\d]|\.\d)`, "iu");

/** Returns the number in "Chapter 5", "CHAPTER V" or "Chapter Five". */
function namedChapterNumber(title: string): number | undefined {
  const [, numeral = ""] = namedNumber.exec(title) ?? [];
  return numberWords.indexOf(numeral.toLowerCase()) + 1 || numeralValue(numeral) || undefined;
}

const bareNumber = (title: string): number | undefined =>
  Number(/^\d{1,3}(?![\p{L}\d]|\.\d)/u.exec(title)?.[0]) || undefined;

interface Entry<Node> {
  readonly node: Node;
  readonly depth: number;
}

const flatten = <Node extends Bookmark<Node>>(nodes: readonly Node[], depth = 0): readonly Entry<Node>[] =>
  nodes.flatMap((node) => [{ node, depth }, ...flatten(node.children, depth + 1)]);

export interface ChapterBookmarks<Node> {
  /** A bookmark for each of the chapters. Never empty. */
  readonly own: readonly Node[];
  /** The bookmark that follows them; undefined at the end of the book. */
  readonly next: Node | undefined;
}

/**
 * Many books number no bookmark, and their chapters are found by name. Unless the file `isBook`, a bare number may be a
 * section's, and counts only with the chapter's name.
 */
export function findChapterBookmarks<Node extends Bookmark<Node>>(
  outline: readonly Node[],
  { first, last, name }: Chapter,
  isBook: boolean,
): ChapterBookmarks<Node> | undefined {
  const all = flatten(outline);
  const shallowest = (isWanted: (title: string) => boolean): Entry<Node> | undefined =>
    all.filter(({ node }) => isWanted(node.title)).toSorted((one, other) => one.depth - other.depth)[0];
  const numberOf = all.some(({ node }) => namedChapterNumber(node.title)) ? namedChapterNumber : bareNumber;
  const key = lettersAndDigits(name);
  const isChapter = (title: string): boolean =>
    isBook || numberOf === namedChapterNumber || (key !== "" && lettersAndDigits(title) === `${first}${key}`);
  const start =
    shallowest((title) => numberOf(title) === first && isChapter(title)) ??
    shallowest((title) => key !== "" && lettersAndDigits(title) === key);
  if (!start) return undefined;
  const following = all.slice(all.indexOf(start)).filter(({ depth }) => depth <= start.depth);
  const end = following.findIndex(({ node }) => last > first && numberOf(node.title) === last);
  const count = end < 0 ? last - first + 1 : end + 1;
  return {
    own: following.slice(0, count).flatMap(({ node, depth }) => (depth === start.depth ? [node] : [])),
    next: following[count]?.node,
  };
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

/** Running heads and the table of contents also name chapters, but not in large type at the top of a page. */
export function findPrintedChapter(
  lines: readonly PaperLine[],
  { first, last }: NumberRange,
  pageCount: number,
): NumberRange | undefined {
  const { height } = dominantTextStyle(lines);
  const openings = [...linesByPage(lines)].flatMap(([page, own]) =>
    own.slice(0, openingLines).flatMap((line) => {
      const number = line.height > 1.15 * height ? namedChapterNumber(line.text) : undefined;
      return number === undefined ? [] : { page, number };
    }),
  );
  const start = openings.find(({ number }) => number === first);
  const next = start && openings.find(({ page, number }) => page > start.page && number > last);
  return start && { first: start.page, last: next ? next.page - 1 : pageCount };
}

/** Whether a file opens with the chapter's number or name, as a file of just that chapter does. */
export function opensWithChapter(lines: readonly PaperLine[], { first, name }: Chapter): boolean {
  const key = lettersAndDigits(name);
  return lines
    .slice(0, openingLines)
    .some(
      ({ text }) =>
        (namedChapterNumber(text) ?? bareNumber(text)) === first ||
        (key !== "" && lettersAndDigits(text).endsWith(key)),
    );
}
