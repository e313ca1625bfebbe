// Recognises the ways in which schedules refer to chapters.
import { type DatedText, findDates, withoutRangeEnd } from "#reading/dates/dated-text";
import { chapterOf } from "#reading/papers/books/chapter";
import { isSection, rangeEnds, readRanges } from "#reading/papers/books/section-ranges";
import { stripMarkup } from "../text/plain";

export const namesChapter = (text: string): boolean => chapterOf({ title: stripMarkup(text) }) !== undefined;

/** Whether a text is a chapter with at most a word such as "Read" before it, and so neither a citation nor prose. */
export function startsWithChapter(text: string): boolean {
  const title = stripMarkup(text);
  return (
    chapterOf({ title })?.book === "" &&
    !/\s(?:on|for|to|from|with|and) ch/i.test(title.replace(/^(?:intro\w*|preface) and|\d.*/gi, ""))
  );
}

export const isNumberList = (text: string): boolean => /^\d/.test(text) && readRanges(text.trim()).rest === "";

/** Turns "3 & 4" into "Chapters 3 & 4", and "1.2 Logs" into "Section 1.2 Logs". */
export function withChapterWord(text: string): string {
  const [, lead = "", numbered] =
    /^((?:(?:preface|foreword|prologue|intro(?:duction)?)\s*(?:[,&+]|and)\s*)*)#?(\d.*|[IVX]+(?:$|[.:,–-].*))/is.exec(
      text,
    ) ?? [];
  const numbers = rangeEnds(readRanges(numbered ?? "").ranges);
  if (numbered === undefined || numbers.length === 0) return text;
  const noun = lead === "" && numbers.every(isSection) ? "Section" : "Chapter";
  // Each chapter may have its own title, as in "1. Disks, 2. Logs".
  const rest = numbered.replaceAll(
    /(?<=\p{L}\??(?:[,;]| [&+/]| and) )(?<!\d,? and )(?=\d{1,2}(?:[.:]| [-–]) \p{Lu})/gu,
    "Chapter ",
  );
  return `${lead}${noun}${numbers.length > 1 ? "s" : ""} ${rest}`;
}

/** Returns "41-66" for a cell that holds a range of pages, and not their count. */
export const pageRangeIn = (text: string): string | undefined =>
  /^(?:p\w*\.? ?)?(\d+ ?(?:[-–—~]|to) ?\d+)(?: \(\d+[ a-z]*\))?$/i.exec(stripMarkup(text))?.[1];

const meetingLabel =
  /^[\W_]*(?:x\] ?)?(?:\[?(?:week|session|meeting|meetup|day) ?#?\d+(?:\]\(\S+\))?|week of|meeting$|due|by)?[\s*_:.,|)–—-]*/i;
/** A longer line that mentions a chapter and a date is prose. */
export const lineLengthMax = 160;

/** Takes the date from anywhere in a line that otherwise starts with a chapter, as in "Ch. 2 (5 March) – Ada". */
export function splitChapterDate(line: string): DatedText | undefined {
  const text = withoutRangeEnd(line);
  const plain = stripMarkup(text);
  if (plain.length > lineLengthMax || !chapterOf({ title: plain })) return undefined;
  const [when, another] = findDates(plain).filter((date) => !/^\d+\.\d+\.\d{0,2}$/.test(date));
  const at = when === undefined ? -1 : text.indexOf(when);
  if (when === undefined || at < 0 || another !== undefined) return undefined;
  const rest = textAroundDate(text, when);
  const isSentence = /^[\s*_:.,|)\]–—-]*\p{Ll}+ (?!by\b)\p{Ll}/u.test(text.slice(at + when.length));
  return startsWithChapter(rest) && !isSentence ? { when, rest } : undefined;
}

/** Returns a line without its date, and without a label such as "Week 3". */
export function textAroundDate(text: string, when: string): string {
  const at = text.indexOf(when);
  const before = text.slice(0, at).replace(/(?:[\s*_:,|([@–—-]|\b(?:on|by|due|date)\b)+$/i, "");
  const after = text.slice(at + when.length).replace(/^[\s*_:.,|)\]–—-]+/, "");
  const start = /^\W*\[ch/i.test(before) ? before : before.replace(meetingLabel, "");
  return [start, after].filter(Boolean).join(" – ");
}
