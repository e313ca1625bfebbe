// Finds every mention of a chapter in a text, whatever surrounds it. This is independent of the layouts, so it can
// both complete and check what they have read.
import { chapterWordPattern, numberPattern, readRangesAfter } from "#reading/papers/books/section-ranges";
import { mergeRanges, type SectionRange, sectionWordPattern } from "#reading/papers/books/section-ranges";
import { stripMarkup } from "../text/plain";

const mentionStart = new RegExp(
  String.raw`(?<![\p{L}\d/_-])(?:${chapterWordPattern}[\s#:]*(?!I )(?=${numberPattern})|(?:${sectionWordPattern}|read)[\s:]*(?=\d+\.\d))`,
  "giu",
);

/** Rewrites the Chinese, Japanese and Korean forms, such as "第3章" and "1~2장". */
export const withEnglishChapters = (text: string): string =>
  text
    .replaceAll(/[第제]?\b(\d) ?[部부](?=.{0,20}\d[章장])/g, "Part $1")
    .replaceAll(/(?:[第제] ?)?(?<![\d.])(\d{1,2}(?: ?[-–~,] ?\d{1,2}){0,9}) ?[章장]/g, "Chapter $1");

/** A chapter is left out if its sections are mentioned too. */
export function mentionedRanges(markdown: string): readonly SectionRange[] {
  const text = withEnglishChapters(stripMarkup(markdown).replaceAll(/https?:\S+/g, ""));
  const ranges = readRangesAfter(text, [...text.matchAll(mentionStart)]);
  const parents = new Set(
    ranges.flatMap(({ first }) => [...first.matchAll(/\./g)].map(({ index }) => first.slice(0, index))),
  );
  return mergeRanges(ranges.filter(({ first, last }) => first !== last || !parents.has(first)));
}

export const mentionsChapter = (markdown: string): boolean => mentionedRanges(markdown).length > 0;
