// Parses a date, a time range and a zone from text such as "Friday, Nov 20, 2:00pm-3:00pm PST".
import { splitWords } from "../words";
import { zonePattern } from "./zones";

export interface PartialDate {
  readonly year: number | undefined;
  readonly month: number;
  readonly day: number;
}

export interface ParsedDateTime {
  readonly days: readonly PartialDate[];
  /** The day of the week, where 0 is Sunday. */
  readonly weekday: number | undefined;
  /** The start time in minutes after midnight. `to` is the end time. */
  readonly from: number | undefined;
  readonly to: number | undefined;
  readonly zone: string | undefined;
  /** Whether unparsed digits remain, in which case the text probably means something else. */
  readonly hasStrayDigits: boolean;
  /** Whether unparsed words remain, apart from fillers such as "at". */
  readonly hasOtherWords: boolean;
  /** The text with the recognised parts removed. */
  readonly rest: string;
}

export const englishMonths =
  "January February March April May June July August September October November December".split(" ");
export const englishWeekdays = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];

/** Maps the names of months or weekdays in these languages to their zero-based index. */
function calendarNames(languages: readonly string[], form: Intl.DateTimeFormatOptions): ReadonlyMap<string, number> {
  // The year 2023 began on a Sunday.
  const days = Array.from({ length: form.month ? 12 : 7 }, (_, n) =>
    Date.UTC(2023, form.month ? n : 0, form.month ? 1 : n + 1),
  );
  const formats = languages.map((language) => new Intl.DateTimeFormat(language, { ...form, timeZone: "UTC" }));
  return new Map(formats.flatMap(({ format }) => days.map((at, n) => [format(at).toLowerCase().replace(".", ""), n])));
}

const languages = ["en", "de", "fr", "es", "pt"];
const monthNames = new Map([
  ...calendarNames(languages, { month: "long" }),
  ...calendarNames(languages, { month: "short" }),
]);
monthNames.set("sept", 8);
/** Full names only, because "do" and "so" are ordinary words. */
const foreignWeekdays = calendarNames(["de", "fr", "es", "pt"], { weekday: "long" });

const anyOf = (names: ReadonlyMap<string, number>): string =>
  [...names.keys()].toSorted((a, b) => b.length - a.length).join("|");
export const monthPattern = `(?:${anyOf(monthNames)})`;
export const weekdayPattern = `(?:(?:mon|tues?|wed(?:s|nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?s?|(?:${anyOf(foreignWeekdays)})s?)`;
const yearPattern = "(?:,?\\s+(?:de\\s+|del\\s+)?|[-/,.])((?:19|20)\\d{2})(?!\\d|\\s*[ap]\\.?m)";
/** Matches the year in "9 Jan (2024)" and "9 Jan '24". */
export const markedYearPattern = String.raw`,? ?(?:\((?:19|20)\d\d\)|['’]\d\d(?![\p{L}\d'’]))`;
const dateWithMarkedYear = new RegExp(
  String.raw`(\d(?:st|nd|rd|th|\.)? ${monthPattern}\.?|${monthPattern}\.? \d\d?(?:st|nd|rd|th)?)(${markedYearPattern})`,
  "giu",
);

const isoDay = /(?<![\d-])(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})(?!\d)T?/gi;
/** Matches "2027年1月8日" and "1월 8일". */
export const eastAsianDatePattern = String.raw`(?:(\d{4})[年년] ?)?(\d\d?)[月월] ?(\d\d?)[日일]`;
const eastAsianDay = new RegExp(eastAsianDatePattern, "g");
/** Matches "20270108", as used in file names. */
const compactDay = /(?<![\d-])(20\d{2})(0[1-9]|1[0-2])([0-2]\d|3[01])(?!\d)/g;
/** Matches "8-Jan-27", as written by spreadsheets. */
const dayMonthShort = new RegExp(`(?<![\\d:.-])(\\d{1,2})-(${monthPattern})-(\\d{2})(?![\\d:-])`, "giu");
const dayMonth = new RegExp(
  `(?<![\\d:.])(\\d{1,2})(?:st|nd|rd|th|er|º|°)?\\.?(?:\\s+(?:of|de)\\s+|[\\s-]+|\\.(?=\\p{L}+\\.\\d{4}))(?!(?:out|set)(?:\\s+of)?\\s+\\p{L})(${monthPattern})(?!\\p{L})(?:\\.?${yearPattern}|\\.)?`,
  "giu",
);
const monthDay = new RegExp(
  `(?<!\\p{L})(?!(?:out|set)\\s)(${monthPattern})(?:\\.?[\\s-]+|\\.)(\\d{1,2})(?:st|nd|rd|th)?(?!:?\\d|\\s*[ap]\\.?m(?!\\p{L}))(?:${yearPattern})?`,
  "giu",
);
/** Matches "8.1." and "8. 1. 2027". A dot after the month implies that the day comes first. */
const dottedDatePattern = /(?<![\d/.:-])(\d{1,2})\.\s?(\d{1,2})\.(?:(\d{2})(?![\d:.h])|\s?(\d{4}))?(?!\d)/gi;
const numericDatePattern =
  /(?<![\d/.:-])(\d{1,2})([/.]|-(?=\d\d?-(?:\d{4}|\d\d(?![\d-]))))(\d{1,2})(?:\2(\d{4}|\d{2}))?(?![\d/]|:\d|\.\d\b|\s*[ap]\.?m)/gi;
/** Timetables abbreviate weekdays to one or two letters. "T" could be Tuesday or Thursday. */
export const weekdayInitialPattern = "(?:Mo?|Tu|We?|Th|R|Fr?|Di|Mi|Do|T)";
const initialWeekdays = ["", "M Mo", "Tu Di", "W We Mi", "Th R Do", "F Fr"].map((names) => names.split(" "));
const initialAtEdge = new RegExp(
  `^\\s*(${weekdayInitialPattern})[.,]?\\s+(?=[\\dA-Z])|(?<=\\d),?\\s+\\(?(${weekdayInitialPattern})\\)?\\s*$`,
);

const dayRangeBeforeMonth = new RegExp(
  `(?<![\\d:./-])(\\d{1,2})\\s?[/&–-]\\s?\\d{1,2}(?=\\s+(?:de\\s+)?${monthPattern}(?!\\p{L}))`,
  "giu",
);
const dayRangeAfterMonth = new RegExp(
  `(?<!\\p{L})(${monthPattern}\\.?\\s+\\d{1,2})\\s?[/&–-]\\s?\\d{1,2}(?![\\d:/.-]|\\s*[ap]\\.?m(?!\\p{L}))`,
  "giu",
);

/** `dayFirst` resolves dates such as 9/1. If it is undefined, those are not read. */
export function parseDateTime(text: string, dayFirst: boolean | undefined): ParsedDateTime {
  let rest = text
    .replace(/<[^>]*>|[*`]|(?<!\/[A-Z]\w+)_|&nbsp;/g, " ")
    // Drops the leading number in "1: 28 Aug" and "Class 1 (28 Aug)".
    .replace(/^\s*#?\d{1,2}:\s+(?=\S)/, "")
    .replace(
      /^\s*(?:class|week|session|lecture|meeting|woche|sitzung|s[ée]ance|semaine|semana|sesi[óo]n|clase|aula)\s+#?\d{1,3}(?=\s*[(:,–—-]\s*\S)/i,
      "",
    )
    .replace(
      dateWithMarkedYear,
      (_, day: string, year: string) => `${day} ${year.replace(/\D/g, "").padStart(4, "20")}`,
    )
    // Keeps the first day of "28/30 Aug" and "Aug 28-30".
    .replace(dayRangeBeforeMonth, "$1 ")
    .replace(dayRangeAfterMonth, "$1")
    // Normalizes "18 Uhr", "18h" and "18:30 Uhr".
    .replace(/(?<![\d:.])(\d{1,2})\s*(?:h|hs|hrs|uhr|heures?|horas?)(?![\p{L}\d])/giu, "$1:00")
    .replace(/(\d[:.]\d{2})\s*(?:h|hs|hrs|uhr)(?![\p{L}\d])/giu, "$1")
    // Expands "2p-3p", and reads "10am-12am" as ending at noon.
    .replace(/(?<![\p{L}\d])(\d{1,2}(?::\d{2})?[ap])-(\d{1,2}(?::\d{2})?[ap])(?![\p{L}\d.])/giu, "$1m-$2m")
    .replace(/(?<=\dam-12(?::\d{2})?)am/gi, "pm")
    .replace(/(?<!\p{L})noon(?!\p{L})/giu, "12:00pm")
    .replace(/(?<!\p{L})midnight(?!\p{L})/giu, "12:00am");
  const [, before, after] = initialAtEdge.exec(rest) ?? [];
  const initial = initialWeekdays.findIndex((names) => names.includes(before ?? after ?? "none"));
  rest = rest.replace(initialAtEdge, " ");
  const days: PartialDate[] = [];
  const take = (shape: RegExp, toDates: (groups: readonly (string | undefined)[]) => PartialDate | undefined): void => {
    rest = rest.replace(shape, (...groups: [string, ...string[]]) => {
      const day = toDates(groups);
      if (day !== undefined) days.push(day);
      return day === undefined ? groups[0] : " ";
    });
  };
  const year = (digits: string | undefined): number | undefined =>
    digits === undefined ? undefined : Number(digits.length === 2 ? `20${digits}` : digits);
  take(isoDay, ([, y, month, day]) => ({ year: Number(y), month: Number(month), day: Number(day) }));
  take(eastAsianDay, ([, y, month, day]) => ({ year: year(y), month: Number(month), day: Number(day) }));
  take(compactDay, ([, y, month, day]) => ({ year: Number(y), month: Number(month), day: Number(day) }));
  take(dayMonthShort, ([, day, month = "", y]) => ({ year: year(y), month: monthOf(month), day: Number(day) }));
  take(dayMonth, ([, day, month = "", y]) => ({ year: year(y), month: monthOf(month), day: Number(day) }));
  take(monthDay, ([, month = "", day, y]) => ({ year: year(y), month: monthOf(month), day: Number(day) }));
  take(dottedDatePattern, ([matched = "", one, two, short, long]) =>
    numericDate(one, two, year(long ?? short), /^[\d.]+\d$/.test(matched) ? (dayFirst ?? true) : true),
  );
  take(numericDatePattern, ([, one, separator, two, y]) => {
    const dottedOrder = y === undefined ? (days.length > 0 ? undefined : dayFirst) : (dayFirst ?? true);
    return numericDate(one, two, year(y), separator === "." ? dottedOrder : dayFirst);
  });
  const zone = new RegExp(`(?<!\\p{L})${zonePattern}`, "iu").exec(rest)?.[0];
  if (zone !== undefined) rest = rest.replace(zone, " zone ");
  const hours = parseHours(rest);
  const weekdayMatch = new RegExp(`(?<!\\p{L})${weekdayPattern}(?!\\p{L})`, "iu").exec(rest)?.[0] ?? "";
  const weekday = weekdayMatch.toLowerCase();
  const at =
    foreignWeekdays.get(weekday) ??
    foreignWeekdays.get(weekday.replace(/s$/, "")) ??
    englishWeekdays.findIndex((name) => weekday !== "" && name.toLowerCase().startsWith(weekday.slice(0, 3)));
  const others = hours.rest.replace(weekdayMatch, " ");
  const hasExtraWords = splitWords(others).some(
    (word) => !/^(?:at|on|from|the|zone|um|am|den|le|à|el|las?|às|as|em|a|de|del|do|da)$/.test(word),
  );
  return {
    days: distinctDates(days),
    weekday: at >= 0 ? at : initial >= 0 && days.length > 0 ? initial : undefined,
    from: hours.from,
    to: hours.to,
    zone,
    hasStrayDigits: splitWords(hours.rest).some((word) => /^\p{N}/u.test(word)),
    hasOtherWords: hasExtraWords,
    rest: others.replace(" zone ", " "),
  };
}

/** Drops a date that repeats an earlier one, with or without its year. */
function distinctDates(days: readonly PartialDate[]): readonly PartialDate[] {
  const repeats = (a: PartialDate, b: PartialDate): boolean =>
    a.month === b.month && a.day === b.day && (a.year ?? b.year) === b.year;
  return days.filter((each, at) => !days.slice(0, at).some((earlier) => repeats(each, earlier)));
}

function numericDate(left = "", right = "", year?: number, dayFirst?: boolean): PartialDate | undefined {
  const one = Number(left);
  const two = Number(right);
  const first = one > 12 ? true : two > 12 ? false : one === two ? true : dayFirst;
  if (first === undefined) return undefined;
  const [day, month] = first ? [one, two] : [two, one];
  return month < 1 || month > 12 || day < 1 || day > 31 ? undefined : { year, month, day };
}

/**
 * Returns the first all-numeric date in the text, such as 16/1, as a list of at most one item. The list is empty if the
 * order of day and month cannot matter. `dayFirst` is undefined if either order is possible.
 */
export function findNumericDates(
  text: string,
): readonly { readonly text: string; readonly dayFirst: boolean | undefined }[] {
  return [...text.matchAll(numericDatePattern)]
    .slice(0, 1)
    .flatMap(({ 0: matched, 1: one, 2: separator, 3: two, 4: year, index }) => {
      const first = Number(one);
      const second = Number(two);
      // "8.1." always has the day first, and "10.30" after a date is a time.
      const isBare = separator === "." && year === undefined;
      if (isBare && (text[index + matched.length] === "." || /\d/.test(text.slice(0, index)))) return [];
      if (first === second || Math.min(first, second) > 12) return [];
      return [{ text: matched, dayFirst: first > 12 ? true : second > 12 ? false : undefined }];
    });
}

/** Returns the order shown by the first unambiguous date, such as 16/1. */
export const inferDayFirst = (texts: readonly string[]): boolean | undefined =>
  texts.flatMap(findNumericDates).find(({ dayFirst }) => dayFirst !== undefined)?.dayFirst;

const monthOf = (word: string): number => (monthNames.get(word.toLowerCase()) ?? -1) + 1;

const hourPattern = "(\\d{1,2})(?:[:.h](\\d{2})(?::\\d{2})?)?\\s*([ap]\\.?m(?!\\p{L})\\.?)?";
const hourRange = new RegExp(`(?<![\\d:])${hourPattern}\\s*(?:-|–|—|to|until|till)\\s*${hourPattern}(?![\\d:])`, "iu");
const oneHour = new RegExp(`(?<![\\d:])${hourPattern}(\\s*\\(?zone)?(?![\\d:])`, "iu");

/** A number is a time only if it has minutes, am or pm, or a zone. */
function parseHours(text: string): Pick<ParsedDateTime, "from" | "to" | "rest"> {
  const range = hourRange.exec(text);
  if (range && (range[2] ?? range[3] ?? range[5] ?? range[6]) !== undefined) {
    const to = minutesOf(range[4], range[5], range[6]);
    // The start inherits the end's am or pm ("2-3pm"), unless that would put it after the end ("11-1pm").
    const same = minutesOf(range[1], range[2], range[3] ?? range[6]);
    const from =
      range[3] === undefined && same !== undefined && to !== undefined && same > to
        ? minutesOf(range[1], range[2], undefined)
        : same;
    if (from !== undefined && to !== undefined)
      return { from, to: to < from ? to + 24 * 60 : to, rest: text.replace(range[0], " ") };
  }
  const one = oneHour.exec(text);
  if (one === null || (one[2] ?? one[3] ?? one[4]) === undefined) return { from: undefined, to: undefined, rest: text };
  const from = minutesOf(one[1], one[2], one[3]);
  return { from, to: undefined, rest: from === undefined ? text : text.replace(one[0], " ") };
}

function minutesOf(hour = "", minute = "0", half: string | undefined): number | undefined {
  const hours = Number(hour);
  const minutes = Number(minute);
  if (minutes > 59) return undefined;
  if (half === undefined) return hours > 23 ? undefined : hours * 60 + minutes;
  return hours < 1 || hours > 12
    ? undefined
    : ((hours % 12) + (half.toLowerCase().startsWith("p") ? 12 : 0)) * 60 + minutes;
}
