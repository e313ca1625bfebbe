// The last resort for a book club's page: whatever the markup, a date with a chapter beside it starts a meeting.
import { findDates, mayBeSectionNumber, withoutRangeEnd } from "#reading/dates/dated-text";
import { compareNumbers } from "#reading/papers/books/section-ranges";
import { mentionedRanges, mentionsChapter } from "../books/chapter-mentions";
import { lineLengthMax, startsWithChapter, textAroundDate } from "../books/chapter-text";
import { stripMarkup, withoutBullet } from "../text/plain";
import { lineLevel, parseHeading, type SessionHeading } from "./headings";

/** How many lines of text may follow a meeting's first before it has both a date and a chapter. */
const reach = 3;

/** Returns the short lines outside tables, or none if the page mentions no chapter. */
function shortLines(source: readonly string[]) {
  if (!source.some(mentionsChapter)) return [];
  return source.flatMap((line, at) => {
    const { level = lineLevel, text: markdown = withoutBullet(line) } = parseHeading(line) ?? {};
    const text = stripMarkup(markdown);
    if (text === "" || text.startsWith("|") || text.length > lineLengthMax) return [];
    const when = findDates(withoutRangeEnd(text)).find((date) => !mayBeSectionNumber(date));
    return { at, level, text, when, hasChapter: mentionsChapter(text) };
  });
}

/**
 * Returns the chapters and dates if they alternate, starting with a chapter and ending with a date, or else none.
 * If all the chapters or all the dates are headings, these already show where each meeting starts.
 */
function alternatingLines(source: readonly string[]): ReturnType<typeof shortLines> {
  const lines = shortLines(source).filter(({ text, when }) => when !== undefined || startsWithChapter(text));
  const alternates = lines.every(({ when, hasChapter }, index) =>
    index % 2 === 0 ? when === undefined : when !== undefined && !hasChapter,
  );
  const hasHeadings = [0, 1].some((parity) =>
    lines.every(({ level }, index) => index % 2 !== parity || level < lineLevel),
  );
  return alternates && !hasHeadings && lines.length > 2 && lines.length % 2 === 0 ? lines : [];
}

/** Whether each date belongs to the chapter above it. Unless the chapters ascend, the first is only an introduction. */
export function putsChaptersFirst(source: readonly string[]): boolean {
  const [first, , second] = alternatingLines(source).map(({ text }) => mentionedRanges(text)[0]?.first);
  return first !== undefined && second !== undefined && compareNumbers(first, second) < 0;
}

/** Returns a warning unless indentation shows which chapter each date belongs to. */
export function doubtAboutPairing(source: readonly string[]): string | undefined {
  const [, date, chapter] = alternatingLines(source).map(({ at }) => (source[at] ?? "").search(/\S/));
  if (date === undefined || chapter === undefined || date > chapter) return undefined;
  return "The dates stand between two chapters. Check that each meeting has the right one.";
}

export function findDatedChapterHeadings(source: readonly string[]): ReadonlyMap<number, SessionHeading> {
  const lines = shortLines(source);
  const heads = new Map<number, SessionHeading>();
  const isChapterFirst = putsChaptersFirst(source);
  let taken: number | undefined;
  for (const [index, { at, level, text, when, hasChapter }] of lines.entries()) {
    const next = lines
      .slice(index + 1, index + 1 + reach)
      .find((line) => line.when !== undefined || line.hasChapter || line.level <= Math.min(level, 6));
    const isBelow = next !== undefined && next.level > Math.min(level, 6);
    if (when && at !== taken && (hasChapter || (isBelow && !next.when)))
      heads.set(at, { level, when, title: textAroundDate(withoutRangeEnd(text), when) });
    else if (hasChapter && (level < lineLevel || isChapterFirst) && isBelow && next.when && !next.hasChapter) {
      heads.set(at, { level, when: next.when, title: text });
      taken = next.at;
    }
  }
  // A single date is more likely an announcement.
  return heads.size > 1 ? heads : new Map();
}
