// Splits a date from the start or end of a text: "Jan 9, 4pm: Raft", "Old Logs – April 7th".
import {
  eastAsianDatePattern,
  markedYearPattern,
  monthPattern,
  parseDateTime,
  weekdayInitialPattern,
  weekdayPattern,
} from "./parse-date-time";
import { splitByZone, undecidedPattern } from "./meeting-text";
import { zonePattern } from "./zones";

const oneHour = "(?:\\d{1,2}(?:[:.h]\\d{2})?\\s*(?:[ap]\\.?m\\.?|h|uhr)?)";
const hoursPattern = `[\\d:]+[ap]-[\\d:]+[ap]|${oneHour}(?:\\s*[-–—]\\s*${oneHour})?`;
const writtenYear = `(?:,?\\s+(?:de\\s+)?\\d{4}|${markedYearPattern})`;
/** Any punctuation may follow a year. Otherwise the date would match without it, and its year would be guessed. */
const afterYear = String.raw`(?<=(?:19|20)\d\d\)?|['’]\d\d)(?![\p{L}\d'’])`;
/** A date with its weekday and time. Only an unmistakable time may follow a colon, or a comma without a space. */
const datePattern = [
  `(?:(?:${weekdayPattern}|${weekdayInitialPattern})[.,]?\\s+)?(?:\\d{4}[-/.]\\d{1,2}[-/.]\\d{1,2}|${eastAsianDatePattern}`,
  `|(?:${monthPattern}\\.\\d{1,2}|\\d{1,2}\\.${monthPattern})\\.\\d{4}`,
  `|${monthPattern}(?:\\.?(?:\\s+|-)|\\.)\\d{1,2}(?:st|nd|rd|th)?${writtenYear}?(?!\\d)|\\d{1,2}(?:st|nd|rd|th|er|º)?\\.?\\s+(?:(?:de|of)\\s+)?${monthPattern}\\.?${writtenYear}?(?!\\p{L})`,
  "|(?:\\d{1,2}[/.]\\d{1,2}(?:[/.]\\d{2,4}|\\.)?|\\d{1,2}-\\d{1,2}-\\d{2,4})(?!\\.?\\d))",
  `(?:,?\\s+\\(?${weekdayPattern}\\)?(?=\\s*(?:$|[:–—|,-]|\\d)))?`,
  `(?:(?:,?\\s+|[,:]\\s*(?=\\d+(?::\\d\\d|[ap]m)))(?!\\(\\d+ (?!hours|heures)\\p{L}{5})[(\\[]?(?:(?:at|um|à)\\s+)?(?:${hoursPattern}|noon)(?:\\s*${zonePattern})?[)\\]]?(?=\\s*[:–—|\\]).,;-]|\\s|$))?`,
].join("");
/** An aside that belongs to the date, as in "9 Jan (tentative)" and "9 Jan 2024?". */
const reservation = String.raw`\s*\((?:tentative|provisional|unconfirmed|tbc)\)|(?<=\d{4})(?:\?|[(（][^\d()（）]{1,30}[)）](?=\s*[:–—|-]))`;
const leadingDatePattern = new RegExp(
  `^(?<when>${datePattern}(?:${reservation})?)\\s*(?:[:–—|-]+\\s*|[.,;\\\\](?=\\s|$)\\s*|\\s|$|${afterYear})(?<rest>.*)$`,
  "iu",
);
const innerDatePattern = new RegExp(`(?<![\\p{L}\\d/.-]|\\d:)(?!\\d+\\.\\d+(?![.\\d]))${datePattern}`, "giu");

const sectionLeadIn = /(?:\b(?:chapters?|chs?|sections?|secs?)\.?|§) ?(?:\d+(?:\.\d+)+ ?(?:[-–—,&]|to|and) ?)*$/i;

/** "2.3.10" could be a date, but not in "Sections 2.3.1 - 2.3.10". */
const isSectionAt = (text: string, at: number): boolean =>
  /^[1-9]\d?\.[1-9]\d?\.1\d(?!\d)/.test(text.slice(at)) && sectionLeadIn.test(text.slice(0, at));

/** Returns the dates anywhere in a text, as they are written. */
export const findDates = (text: string): readonly string[] =>
  [...text.matchAll(innerDatePattern)].flatMap(({ 0: date, index }) =>
    containsOneDate(date) && !isSectionAt(text, index) ? date : [],
  );

/** Whether a date also reads as a section, as "3.4." and "3.4.1" do. */
export const mayBeSectionNumber = (date: string): boolean => /^\d\d?\.\d+\.\d?$/.test(date);

const dayNumber = String.raw`\d\d?(?:st|nd|rd|th)?`;
const namedDay = String.raw`${monthPattern}\.? ${dayNumber}`;
const wholeDay = String.raw`(?:(?:${namedDay}|${dayNumber} ${monthPattern})(?:,? \d{4})?|\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?/\d\d?(?:/\d{2,4})?)`;
const until = "(?: ?[-–—~] ?| to )";
/** The start of a range takes the month and year that only its end gives. */
const dateRanges = [
  String.raw`(?<start>${wholeDay})${until}(?:${weekdayPattern},? )?${wholeDay}(?![\p{L}\d])`,
  String.raw`(?<start>${namedDay})(?:[-–]${dayNumber}(?= (?![ap]m))(?: \d{4})?|${until}${dayNumber}(?:, \d{4})?(?=$|[)*\]]|[:,](?!\d)))`,
  String.raw`(?<=^|[(*]|[:#] )(?<start>${dayNumber})[-–]${dayNumber}(?<month> ${monthPattern})(?: \d{4})?(?!\p{L}| \d)`,
].map((pattern) => new RegExp(String.raw`(?<![\p{L}\d/.-])${pattern}`, "iu"));

/** Finds a range such as "March 2–8" or "3/2 - 3/8", and returns it with its first day. */
export function findDateRange(text: string): { readonly text: string; readonly first: string } | undefined {
  const match = dateRanges.map((pattern) => pattern.exec(text)).find(Boolean);
  if (!match) return undefined;
  const { start = "", month = "" } = match.groups ?? {};
  const year = /\d{4}/.test(start) ? undefined : / \d{4}$/.exec(match[0])?.[0];
  const crossesYear = /dec.*jan/i.test(match[0]);
  return { text: match[0], first: start + month + (year ? ` ${Number(year) - Number(crossesYear)}` : "") };
}

export function withoutRangeEnd(text: string): string {
  const range = findDateRange(text);
  return range ? text.replace(range.text, range.first) : text;
}

/** A bare month needs a separator after it, because "May I Interrupt?" is a title. */
const leadingMonth = new RegExp(
  `^(?<when>${monthPattern}\\.?(?:,?\\s+\\d{4})?)(?:\\s*[:–—|]|\\s+-)\\s*(?<rest>.*)$`,
  "iu",
);

/** Matches a leading "to be decided", as in "Date à définir : Ada Holm". */
const leadingUndecided = new RegExp(`^(?<when>${undecidedPattern})\\s*[:–—|-]\\s*(?<rest>.*)$`, "iu");

export interface DatedText {
  readonly when: string;
  readonly rest: string;
}

export function splitLeadingDate(text: string): DatedText | undefined {
  const range = findDateRange(text);
  const startsWithRange = range !== undefined && !/\d/.test(text.slice(0, text.indexOf(range.text)));
  const found = splitLeading(startsWithRange ? withoutRangeEnd(text) : text, leadingDatePattern);
  return found === undefined || !containsOneDate(found.when) ? undefined : found;
}

/** Like `splitLeadingDate`, but also accepts a bare month or "TBD". */
export function splitLeadingLooseDate(text: string): DatedText | undefined {
  return splitLeadingDate(text) ?? splitLeading(text, leadingMonth) ?? splitLeading(text, leadingUndecided);
}

const listedDay = `\\d\\d?(?: ${monthPattern})?`;
const dateList = new RegExp(`^((?:${listedDay}(?:,? and |, | & ))+${listedDay}(?<!\\d))( \\d{4})?: (.*)$`, "iu");

/** Splits "6 and 20 May 2027: Raft" into one text per date. Returns none unless the text starts with such a list. */
export function splitLeadingDateList(text: string): readonly DatedText[] {
  const [, list = "", year, rest = ""] = dateList.exec(text) ?? [];
  const dates = [...list.matchAll(/\d+(?=.*?(?!and)(?<= )(\p{L}+))/gu)].map(([day, month]) => `${day} ${month}`);
  const monthOf = (date = ""): number => parseDateTime(date, true).days[0]?.month ?? 0;
  const yearOf = (date: string): number => Number(year) - Number(monthOf(date) > monthOf(dates.at(-1)));
  return dates.map((date) => ({ when: year ? `${date} ${yearOf(date)}` : date, rest }));
}

/** Matches a leading date in emphasis or brackets. */
const enclosedDatePattern = /^([*_]{1,3}|\(|\[(?![^\]]*\]\())(.+?)(?:\1|\)|\])(?=\s|[:,;.]|$|[*_–—-])/;

function splitLeading(text: string, shape: RegExp): DatedText | undefined {
  const bare = text.replace(enclosedDatePattern, "$2 ").trimStart();
  const { when, rest = "" } = shape.exec(bare)?.groups ?? {};
  return when === undefined
    ? undefined
    : { when: when.trim(), rest: rest.replace(/^[\s*_:–—|-]+(?=[\p{L}\p{N}[("“*_])/u, "").trim() };
}

/** Splits at the first separator that is followed by nothing but a date. */
export function splitTrailingDate(text: string): DatedText | undefined {
  const end = text.replace(/(?<![).\s])[).\s]+$/, "").length;
  for (const { index, 0: separator } of text.matchAll(/\s+[-–—|]+\s+|[,:]\s+|\s*\(|\s+(?=[\d./-]{8,10}$)/g)) {
    const dateText = text.slice(index + separator.length, end);
    if (
      dateText.length <= 40 &&
      splitLeadingDate(dateText)?.rest === "" &&
      !isSectionAt(text, index + separator.length)
    )
      return { when: dateText, rest: text.slice(0, index) };
  }
  return undefined;
}

/** Whether the text contains exactly one date, as "The outage of 4 October" does. */
export function containsOneDate(text: string): boolean {
  // A bare "3.1" is more often a section or a room than a date.
  const [first = ""] = splitByZone(text);
  return parseDateTime(first, first.includes("/") || /\d-\d/.test(first) ? true : undefined).days.length === 1;
}

/** Whether the text is only a time or a range of hours, such as "6pm" or "18:00-19:30". */
export const isOnlyTime = (text = ""): boolean =>
  /^\d[\d\s:.hapm–-]*$/i.test(text) && /[:hm]/i.test(text) && !containsOneDate(text);

/** Whether the text is only a date, with or without a time. */
export function isOnlyDate(text: string): boolean {
  return containsOneDate(text) && splitByZone(text).every((part) => !parseDateTime(part, true).hasOtherWords);
}
