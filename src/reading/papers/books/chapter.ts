// Recognises a reading that is a chapter of a book, by its title. The chapters of one book share its PDF, whereas each
// has its own notes and progress.
import { foldedWords } from "#base/text";
import type { Reading } from "../../model/session";
import {
  chapterWordPattern,
  formatRanges,
  isSection,
  isWithin,
  mergeRanges,
  numberPattern,
  rangeEnds,
  readRanges,
  readRangesAfter,
  type SectionRange,
  sectionWordPattern,
} from "./section-ranges";

/** Both ends are inclusive. */
export interface NumberRange {
  readonly first: number;
  readonly last: number;
}

/** The part of a book that one reading covers. */
export interface Chapter {
  /** Empty if neither the title nor the season names a book. */
  readonly book: string;
  /** In order. Empty if the title gives only pages. */
  readonly ranges: readonly SectionRange[];
  /** The chapter's own title; empty if it is not given. */
  readonly name: string;
  /** The session's `pages`, which take precedence over the PDF's outline. */
  readonly pages?: NumberRange | undefined;
  /** The printed pages that the title gives. */
  readonly listedPages?: NumberRange | undefined;
}

const chapterWord = String.raw`(?<![\p{L}\d])${chapterWordPattern}(?:\s*[#:-]\s*(?=\d))?\s*(?=${numberPattern})`;
/** Sections alone count only at the start, because "Raft, sections 5.1-5.4" is advice on reading a paper. */
const firstMention = new RegExp(
  String.raw`${chapterWord}|^${sectionWordPattern}\s*(?=\d+\.\d)(?![^:(]*\d (?:of|from|in) )`,
  "iu",
);
const laterMention = new RegExp(String.raw`(?:[,&+;/·]|\band)\s*${chapterWord}`, "giu");
const narrowing = new RegExp(String.raw`(?:^[\s,:–—-]*|[(,]\s*)(?:${sectionWordPattern}\s*(?=\d)|(?=\d+\.\d))`, "iu");
const pagesPattern = /\(?\b(?:pages?|pp?|pgs?)\.?\s*(\d{1,4})\s*(?:[-–—~]+|to)\s*(?:p\.? ?)?(\d{1,4})\b\)?/i;
/** Words before a chapter that are not a book's title. */
const leadIn =
  /\s(?:and|on|of|for|to|from|with|presents|leads|covers|[&+])\s+$|^(?:\P{L}|(?<=\d ?)[ap]m\b|(?:(?:text)?book|topics?|what|content|material|agenda):|(?:we(?:['’]ll)?|will|be|please|to|cover(?:ed|ing)?|discussed|readings|recap|begin|(?:re)?read(?:ing)?|discuss(?:ion|ing)?|finish|start|continue|review|rest|of|the|and|week|session|meeting|part [\divx]+|preface|foreword|prologue|intro(?:ductions?)?|kick-?off)\b)*$/iu;

const trimSeparators = (text: string): string =>
  text
    .replace(/^([^(]*)\)$/, "$1")
    .replace(/^\s*\(([^()]*)\)\s*$/, "$1")
    .replaceAll(/^[\s,.:;)–—-]+|[\s,:;(–—-]+$/g, "");

const startsInBrackets = (text: string): boolean =>
  text.includes(")") && !text.slice(0, text.indexOf(")")).includes("(");

type Titled = Pick<Reading, "title"> & { readonly [Field in "kind" | "pages" | "book"]?: Reading[Field] | undefined };

/** Reads "Book, chapter 5: Replication", "Book (ch. 2 and 5)", "Chapter 5 of Book", "§5.1–5.4" and "Pages 1–40". */
export function chapterOf({ title, kind = "paper", pages, book: seasonBook }: Titled): Chapter | undefined {
  const listed = pagesPattern.exec(title);
  const first = Number(listed?.[1]);
  const last = Number(listed?.[2]);
  const listedPages = first >= 1 && last >= first ? { first, last } : undefined;
  // A citation has pages too, but after its venue or year.
  const isByPages = listedPages && /^(?:p\w*|[^.,\d]+, pages)\.? ?\d/i.test(title);
  const mention = firstMention.exec(title) ?? (isByPages ? listed : null);
  if (kind !== "paper" || !mention) return undefined;
  const before = title.slice(0, mention.index);
  const { ranges, rest } = withSections(readRanges(title.slice(mention.index + mention[0].length)));
  const later = [...rest.matchAll(laterMention)].filter(
    (match) => !startsInBrackets(rest.slice(match.index + match[0].length)),
  );
  const after = listedPages ? rest.replace(pagesPattern, "") : rest;
  const [, source] = (leadIn.test(before) && /^ (?:of|from|in) (.+)/.exec(after)) || [];
  return {
    book: trimSeparators(source ?? (leadIn.test(before) ? "" : before)) || (seasonBook?.title ?? ""),
    ranges: mergeRanges([...ranges, ...readRangesAfter(rest, later)]),
    name: source === undefined ? trimSeparators(after) : "",
    ...(pages && { pages }),
    ...(listedPages && { listedPages }),
  };
}

/** Narrows a single chapter to the sections that follow it, as in "3 (3.1-3.4)" and "3, sections 1-4". */
function withSections(list: ReturnType<typeof readRanges>): ReturnType<typeof readRanges> {
  const [chapter, another] = rangeEnds(list.ranges);
  const match = narrowing.exec(list.rest);
  if (chapter === undefined || another !== undefined || !match) return list;
  const { ranges, rest } = readRanges(list.rest.slice(match.index + match[0].length));
  const inChapter = (number: string): string => (isSection(number) ? number : `${chapter}.${number}`);
  const sections = ranges.map(({ first, last }) => ({ first: inChapter(first), last: inChapter(last) }));
  // "3.4 onwards" and "3.4 is optional" say something else.
  const isWhole = isWithin(sections[0]?.first ?? "", chapter) && !/^[\s–-]*[\p{Ll}+]/u.test(rest);
  return isWhole ? { ranges: sections, rest: list.rest.slice(0, match.index) + rest.replace(/^\)/, "") } : list;
}

/** Whether both titles name chapters, but not the same ones. */
export function areDifferentChapters(one: Pick<Reading, "title">, other: Pick<Reading, "title">): boolean {
  const own = chapterOf({ title: one.title });
  const others = own && chapterOf({ title: other.title });
  if (!own || !others) return false;
  return own.ranges.length > 0
    ? formatRanges(own.ranges) !== formatRanges(others.ranges)
    : chapterLabel(own) !== chapterLabel(others);
}

/** Returns "Chapter 5", "Chapters 2 and 5", "Sections 5.1–5.4" or "Chapter 3, pages 41–66". */
export function chapterLabel({ ranges, listedPages, pages = listedPages }: Omit<Chapter, "book" | "name">): string {
  const numbers = rangeEnds(ranges);
  const span = pages && `${pages.first}–${pages.last}`;
  if (numbers.length === 0) return `Pages ${span}`;
  const noun = numbers.every(isSection) ? "Section" : "Chapter";
  return `${noun}${numbers.length > 1 ? "s" : ""} ${formatRanges(ranges)}${span ? `, pages ${span}` : ""}`;
}

/** Turns "A Long Book, chapter 4" into "Ch. 4 · A Long Book", for lists that cut titles off. */
export function withChapterFirst(title: string): string {
  const chapter = chapterOf({ title });
  if (!chapter?.book || chapter.ranges.length === 0) return title;
  return [`Ch. ${formatRanges(chapter.ranges)}`, chapter.name, chapter.book].filter(Boolean).join(" · ");
}

export const bookKey = (title: string): string => foldedWords(title).join();

export const isSameBookTitle = (one: string, other: string): boolean => bookKey(one) === bookKey(other);

type Linked = Titled & Pick<Reading, "link" | "pdf">;

/**
 * Whether two readings are chapters in one PDF. Some books have a file for each chapter, so their links must not
 * differ. Chapters that name no book can belong together only within a season.
 */
export function areInSameBook(one: Linked, other: Linked, isSameSeason: boolean): boolean {
  const book = chapterOf(one)?.book;
  const otherBook = chapterOf(other)?.book;
  if (book === undefined || otherBook === undefined) return false;
  const links = [one, other].flatMap(({ link, pdf = link }) => pdf?.replace(/#.*/s, "") ?? []);
  // A chapter without a link must not open its neighbour's web page or file.
  if (links.length === 1 && /\.html?$|\bch(?:apter)?\W?\d/i.test(links[0] ?? "")) return false;
  return isSameBookTitle(book, otherBook) && (book !== "" || isSameSeason) && new Set(links).size <= 1;
}
