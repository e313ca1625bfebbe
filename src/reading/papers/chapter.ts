// Recognises a reading that is a chapter of a book, by its title. The chapters of one book share its PDF, whereas each
// has its own notes and progress.
import { foldedWords } from "../../base/text";
import type { Reading } from "../session/session";

/** Both ends are inclusive. */
export interface NumberRange {
  readonly first: number;
  readonly last: number;
}

export const isInNumberRange = (number: number, { first, last }: NumberRange): boolean =>
  number >= first && number <= last;

/** One chapter, or a run of them. */
export interface Chapter extends NumberRange {
  /** Empty if the title names no book, as in a season that reads only one. */
  readonly book: string;
  /** The chapter's own title; empty if it is not given. */
  readonly name: string;
  /** The pages that the session gives, which take precedence over the PDF's bookmarks. */
  readonly pages?: NumberRange | undefined;
}

/** The source of a pattern for the word before a chapter's number. */
export const chapterWordPattern = String.raw`(?:chapters?|chap\.?|chs?\.?|kapitel|chapitres?|cap[ií]tulos?)`;

const numberList = String.raw`\d{1,3}(?:(?:\s*[,&+]\s*|[–-]|,? (?:and|to) )\d{1,3})*`;
/** A number that goes on, as "5.2" and "3D" do, is not a whole chapter's. */
const chapterPattern = new RegExp(
  String.raw`^(?<before>.*?)(?<![\p{L}\d])${chapterWordPattern}\s*(?<numbers>${numberList})(?![\p{L}\d]|\.\d)(?<after>.*)$`,
  "iu",
);

const trimSeparators = (text: string): string => text.replaceAll(/^[\s,.:;)–—-]+|[\s,:;(–—-]+$/g, "");

type Titled = Pick<Reading, "title"> & { readonly [Field in "kind" | "pages"]?: Reading[Field] | undefined };

/** Reads "Book, chapter 5: Replication", "Book (ch. 3–4)", "Chapter 5 of Book" and "Chapter 5: Replication". */
export function chapterOf({ title, kind = "paper", pages }: Titled): Chapter | undefined {
  const { before = "", numbers, after = "" } = (kind === "paper" && chapterPattern.exec(title)?.groups) || {};
  if (numbers === undefined) return undefined;
  const listed = numbers.split(/\D+/).map(Number);
  const [, book] = (before === "" && /^ (?:of|from|in) (.+)/.exec(after)) || [];
  return {
    book: trimSeparators(book ?? before),
    first: Math.min(...listed),
    last: Math.max(...listed),
    name: book === undefined ? trimSeparators(after.replace(/^([^(]*)\)$/, "$1")) : "",
    ...(pages && { pages }),
  };
}

/** Whether both titles name chapters, but not the same ones. */
export function areDifferentChapters(one: Pick<Reading, "title">, other: Pick<Reading, "title">): boolean {
  const own = chapterOf({ title: one.title });
  const others = chapterOf({ title: other.title });
  return own !== undefined && others !== undefined && (own.first !== others.first || own.last !== others.last);
}

/** Returns "Chapter 5" or "Chapters 3–4". */
export const chapterLabel = ({ first, last }: NumberRange): string =>
  first === last ? `Chapter ${first}` : `Chapters ${first}–${last}`;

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
  const isSameName = foldedWords(book).join() === foldedWords(otherBook).join();
  return isSameName && (book !== "" || isSameSeason) && new Set(links).size <= 1;
}
