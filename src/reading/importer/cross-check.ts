// Compares each session with the dates, chapters and labels in its own lines. Text that went into the wrong field
// counts as used, and so is not marked, which leaves this check to warn of it.
import { findDateRange, findDates, mayBeSectionNumber } from "#reading/dates/dated-text";
import { isDayOff } from "#reading/dates/no-meeting";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";
import {
  chapterWordPattern,
  isSection,
  numberPattern,
  overlaps,
  rangeEnds,
  sectionWordPattern,
} from "#reading/papers/books/section-ranges";
import { mentionedRanges } from "./books/chapter-mentions";
import type { SessionBuilder } from "./builders";
import { findYear } from "./likely-year";
import type { PageReading } from "./page";
import { isOptionalReadingLabel, parseKnownLabel } from "./text/labels";
import { findLinks } from "./text/links";
import { splitCellLines, stripMarkup, withoutBullet } from "./text/plain";

export function doubtAboutDate({ when, title, texts, readings }: SessionBuilder): string | undefined {
  const range = [when, ...texts.map(withoutBullet).map(stripMarkup)].map(findDateRange).find(Boolean);
  if (range && [range.first, range.text].some((date) => when.includes(date)))
    return `The first day of “${range.text}” was used. Change the date if you meet on another.`;
  if (!readings.some(chapterOf)) return undefined;
  const stray = (when === "" ? texts : [title])
    .flatMap((text) => findDates(stripMarkup(text)))
    .find((date) => !when.includes(date) && !mayBeSectionNumber(date));
  return stray && `“${stray}” was not taken for the meeting’s date. Check whether it is.`;
}

/** Warns of a year that stands right beside the date, if the meeting was given another. */
export function doubtAboutYear({ when, texts }: SessionBuilder, meeting: string | undefined): string | undefined {
  if (when === "" || meeting === undefined || findYear(when) !== undefined) return undefined;
  const line = texts.map(stripMarkup).find((text) => text.includes(when)) ?? "";
  const at = line.indexOf(when);
  const [, year] =
    /^[\s,./([]{0,3}((?:19|20)\d\d)(?!\d)/.exec(line.slice(at + when.length)) ??
    /(?<!\d)((?:19|20)\d\d)[\s,./:–-]{1,3}$/.exec(line.slice(0, at)) ??
    [];
  return year === undefined || meeting.startsWith(year)
    ? undefined
    : `“${year}” was not taken for the meeting’s year. Check the date.`;
}

/** Returns the doubts about those of the builder's readings that the user has not removed. */
export function doubtsAboutReadings(builder: SessionBuilder, readings: readonly PageReading[]): readonly string[] {
  const following = builder.texts.flatMap(linesAfterOptional);
  return readings.flatMap(({ title, link, role }) => {
    const isOn = (line: string): boolean =>
      link ? findLinks(line)[0]?.target === link : stripMarkup(line).includes(title);
    const onRole =
      role === "related" && following.some(isOn)
        ? `“${title}” follows an optional reading, and was taken for optional too. Check whether it is.`
        : [];
    return builder.doubtedReadings.get(link ?? title) ?? onRole;
  });
}

/** "Optional:" by itself heads a list. Before a title in a cell, it may apply to that line alone. */
function linesAfterOptional(cell: string): readonly string[] {
  let isAfter = false;
  return splitCellLines(cell).filter((line) => {
    const label = parseKnownLabel(withoutBullet(line));
    if (label) isAfter = isOptionalReadingLabel(label.name) && label.rest !== "";
    return isAfter && !label && !/optional|recommended/i.test(stripMarkup(line));
  });
}

const cancellation = /\b(?:cancell?ed|postponed(?! from)|called off|not held|no (?:meeting|session|book club))\b/i;

/** The word may be about another day, or part of a title, so the meeting stays. */
export function doubtAboutCancellation({ texts, isOff, title, readings }: SessionBuilder): string | undefined {
  if (isOff) return undefined;
  const word =
    cancellation.exec(texts.map(stripMarkup).join(" | "))?.[0] ??
    [title, ...readings.map((reading) => reading.title)].find(isDayOff);
  return word && `The source says “${word}” here, but the meeting was kept. Check whether it takes place.`;
}

const mention = String.raw`(?:${chapterWordPattern}|${sectionWordPattern}) ?${numberPattern}`;
/** Gives only one end of the reading. "Work through chapter 2" gives both. */
const openRange = new RegExp(
  String.raw`\b(?:up ?to|until|till|as far as|read to|to(?= (?:the )?end)|(?<!(?:work|go|walk|went)\w* )(?:through|thru)|before|after|(?:start\w*|continu\w*) (?:at|from))(?: and including| (?:the )?(?:end|middle|start) of)? ${mention}`,
  "iu",
);
/** In "Chapter 3 - 5 Whys", the second number may start the chapter's title. After "Chapters", it does not. */
const rangeOrTitle = /\b(?:chapter|chap|ch)\.? ?\d+(?: ?[-–—]+|,) (\d+)[ -](?!(?:and|of|from|in|by|with)\b)\p{L}+/giu;

export function doubtAboutChapters({ texts, readings }: SessionBuilder): string | undefined {
  const read = readings.flatMap((each) => chapterOf(each)?.ranges ?? []);
  const isRead = (number: string): boolean => read.some((range) => overlaps(range, number));
  // Beside a paper, a section is one of its own.
  const isOnPaper = read.length === 0 && readings.length > 0;
  const ranges = mentionedRanges(texts.join(" | ")).filter(
    (range) => !rangeEnds([range]).every(isRead) && !(isOnPaper && isSection(range.first)),
  );
  if (ranges.length > 0)
    return `The source mentions ${chapterLabel({ ranges }).toLowerCase()} here. Check the meeting’s reading.`;
  if (read.length === 0) return undefined;
  const text = [...texts.map(stripMarkup), ...readings.map(({ title }) => title)].join(" | ");
  const [unclear] =
    (rangeEnds(read).length === 1 ? openRange.exec(text) : null) ??
    [...text.matchAll(rangeOrTitle)].find(([, last = ""]) => isRead(last)) ??
    [];
  return (
    unclear && `“${unclear}” was read as ${chapterLabel({ ranges: read }).toLowerCase()}. Check the meeting’s reading.`
  );
}
