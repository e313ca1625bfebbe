// Converts between text such as "June 16 8:30PM EDT/June 17 8:30AM HKT" and an instant with its zones. Without a time
// or zone, the result is a date. Anything unusable is explained in a warning.
import { twoDigits } from "#base/text";
import { isoListedDate } from "../compat/wordings";
import { toLocalDateTime, parseDay, instantInZone } from "./instant";
import { parseInstant, isoInstant, offsetText, zoneOffsetMinutes, utcOffsetOf } from "./instant";
import type { NamedTimeZone } from "../model/session";
import { englishMonths, parseDateTime, englishWeekdays } from "./parse-date-time";
import type { ParsedDateTime, PartialDate } from "./parse-date-time";
import { regionPattern, toZonedTime, type ZonedTime, parseZone } from "./zones";

export interface ParsedMeeting {
  /** An ISO instant or date; undefined if none could be read. */
  readonly meeting: string | undefined;
  readonly zones: readonly NamedTimeZone[];
  readonly minutes?: number | undefined;
  /** Whether the time had no zone, so that `PageDates.place` was used. */
  readonly isLocal?: boolean;
  readonly warning?: string | undefined;
}

/** Context from the rest of the imported page. */
export interface DateContext {
  /** The year for dates without one. */
  readonly year?: number | undefined;
  /** Whether `year` is certain, so that a mismatched weekday is reported instead of shifting the year. */
  readonly isYearSure?: boolean;
  /** Whether 9/1 is in January. */
  readonly dayFirst?: boolean | undefined;
  /** The IANA zone for times without one. */
  readonly place?: string | undefined;
}

export const undecidedPattern =
  "(?:date\\s+|datum\\s+|fecha\\s+|data\\s+)?(?:tbd|tba|tbc|to be (?:determined|decided|announced|confirmed)|à (?:définir|confirmer|préciser)|offen|por (?:definir|confirmar)|a definir)";
export const undecidedRegex = new RegExp(`^\\(?${undecidedPattern}\\)?[.…]*$`, "iu");

/** Splits an exported date into the meeting and the original page's wording. */
export function splitListedDate(text: string): { readonly meeting: string; readonly listed: string } | undefined {
  const [, isoText, listed] = isoListedDate.exec(text) ?? /^(.+?) \(listed as “(.+)”\)$/.exec(text) ?? [];
  const meeting = isoText === undefined ? undefined : parseMeeting(isoText, {}).meeting;
  return meeting === undefined || listed === undefined ? undefined : { meeting, listed };
}

/** Writes a date or an instant for people to read, without losing its offset: "5 January 2027, 18:00 (UTC+01:00)". */
export function formatMeetingWithOffset(meeting: string): string {
  const [, year, month, date, time] = /^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d:\d\d)(?::00)?[Z+-].*)?$/.exec(meeting) ?? [];
  if (year === undefined) return meeting;
  const on = `${Number(date)} ${englishMonths[Number(month) - 1]} ${year}`;
  return time === undefined
    ? on
    : `${on}, ${time} (UTC${meeting.endsWith("Z") ? "" : offsetText(utcOffsetOf(meeting))})`;
}

const readableInstant = /^(\d+ \p{L}+ \d{4}), (\d\d:\d\d) \(UTC([+-]\d\d:\d\d)?\)$/u;

const separator = new RegExp(String.raw`\s*[|;]\s*|\s+/\s+|\s*(?<!${regionPattern})/\s*(?!\d)|(?<!\d\s*)/\s*(?=\d)`);
/** Splits a meeting given in several zones. A slash between digits belongs to a date. */
export const splitByZone = (text: string): readonly string[] => text.split(separator).filter((part) => part.trim());

/** Reads a single meeting. Use `parseMeetings` for a sequence, whose order determines the years. */
export function parseMeeting(text: string, context: DateContext): ParsedMeeting {
  const { year, isYearSure = false, dayFirst, place } = context;
  const at = parseInstant(text.trim());
  if (at !== undefined) return { meeting: text.trim(), zones: [] };
  if (text.trim() === "" || undecidedRegex.test(text.trim())) return unparsedMeeting();
  const [, date = "", time, offset = "Z"] = readableInstant.exec(text.trim()) ?? [];
  const exact = time === undefined ? "" : `${parseMeeting(date, {}).meeting}T${time}:00${offset}`;
  if (parseInstant(exact) !== undefined) return { meeting: exact, zones: [] };
  const { meeting: isoMeeting, listed: inWords } = splitListedDate(text.trim()) ?? {};
  if (isoMeeting !== undefined && inWords !== undefined) {
    const { zones, minutes } = parseMeeting(inWords, { ...context, year: Number(isoMeeting.slice(0, 4)) });
    return { meeting: isoMeeting, zones, minutes };
  }
  const [first, ...others] = splitByZone(text).map((part) => parseDateTime(part, dayFirst));
  const [parsed, more] = first?.days ?? [];
  if (first === undefined || parsed === undefined) return unparsedMeeting("No date found.");
  if (more !== undefined || first.hasStrayDigits) return unparsedMeeting("Ambiguous date.");
  const { on, problem } = dayOf(isYearSure ? { ...parsed, year: parsed.year ?? year } : parsed, first.weekday, year);
  if (on === undefined) return unparsedMeeting(problem);
  const dateOnly = (warning?: string): ParsedMeeting => ({ ...unparsedMeeting(warning), meeting: on });
  const { from, to, zone } = first;
  if (from === undefined) return dateOnly(others.length > 0 ? "Only the date was used." : undefined);
  const minutes = to === undefined || to <= from ? {} : { minutes: to - from };
  if (zone === undefined && place !== undefined && others.length === 0)
    return { meeting: instantIn(on, from, place), zones: [], isLocal: true, ...minutes };
  if (zone === undefined) return dateOnly("Only the date was used, because the time has no time zone.");
  const zoned = toZonedTime(localTime(on, from), zone);
  if (zoned === undefined) return dateOnly(`Only the date was used, because no clock shows ${zone} on that day.`);
  const otherZones = others.map((clock) => sameInstant(clock, zoned, year));
  if (otherZones.includes(undefined))
    return dateOnly("Only the date was used, because the times contradict each other.");
  const zones = new Map(
    [zoned.zone, ...otherZones.flatMap((each) => each ?? [])].map((each) => [each.name, each] as const),
  );
  return { meeting: isoInstant(zoned.at), zones: [...zones.values()], ...minutes };
}

const unparsedMeeting = (warning?: string): ParsedMeeting => ({ meeting: undefined, zones: [], warning });

/** Returns the ISO date or a problem. If the weekday does not fit the page's year, tries the years on either side. */
function dayOf(parsed: PartialDate, weekday?: number, pageYear?: number): { on?: string; problem?: string } {
  const { year, month, day: date } = parsed;
  if (year === undefined && pageYear === undefined)
    return { problem: "No date was read, because the page does not mention a year." };
  const years = year === undefined ? [pageYear ?? 0, (pageYear ?? 0) + 1, (pageYear ?? 0) - 1] : [year];
  const real = years.map((each) => isoDate(each, month, date)).filter((text) => parseDay(text) !== undefined);
  const fits = real.find((text) => weekday === undefined || weekdayOf(text) === weekday);
  if (fits !== undefined && (weekday !== undefined || fits === isoDate(years[0] ?? 0, month, date)))
    return { on: fits };
  if (real.length === 0 || weekday === undefined) return { problem: "This date does not exist." };
  return { problem: `${englishMonths[month - 1]} ${date} is not a ${englishWeekdays[weekday]}.` };
}

export const isoDate = (year: number, month: number, date: number): string =>
  `${String(year).padStart(4, "0")}-${twoDigits(month)}-${twoDigits(date)}`;

export const weekdayOf = (on: string): number => toLocalDateTime(parseDay(on) ?? 0).weekday;

function localTime(on: string, minutes: number): Parameters<typeof toZonedTime>[0] {
  const [year = 0, month = 0, date = 0] = on.split("-").map(Number);
  return { year, month, day: date, hour: Math.floor(minutes / 60), minute: minutes % 60, second: 0 };
}

/** Returns the zone of a second time that denotes the same instant, or undefined if it does not. */
function sameInstant(clock: ParsedDateTime, { at }: ZonedTime, year?: number): readonly NamedTimeZone[] | undefined {
  const zone = clock.zone === undefined ? undefined : parseZone(clock.zone);
  if (clock.from === undefined || zone === undefined) return undefined;
  const localTime = toLocalDateTime(at, zoneOffsetMinutes(at, zone.zone.zone));
  const [parsed] = clock.days;
  const sameDay =
    parsed === undefined ||
    (parsed.month === localTime.month &&
      parsed.day === localTime.day &&
      (parsed.year ?? year ?? localTime.year) === localTime.year);
  const isoMeeting = zone.ahead === undefined || zone.ahead === zoneOffsetMinutes(at, zone.zone.zone);
  return sameDay && isoMeeting && localTime.hour * 60 + localTime.minute === clock.from ? [zone.zone] : undefined;
}

/** Returns the indexes of a page's dates from the earliest to the latest, since a page may list the newest first. */
export function chronologicalOrder(parsed: readonly (PartialDate | undefined)[]): readonly number[] {
  const steps = parsed
    .flatMap((one, at) => {
      const next = parsed.slice(at + 1).find((each) => each !== undefined);
      return one === undefined || next === undefined ? [] : [(next.month - one.month) * 31 + next.day - one.day];
    })
    .filter((step) => Math.abs(step) < 180);
  const newestFirst = steps.filter((step) => step < 0).length > steps.filter((step) => step > 0).length;
  const order = parsed.map((_, at) => at);
  return newestFirst ? order.toReversed() : order;
}

/** Returns roughly how many days earlier in the calendar year the second date is. */
const stepBack = (first: PartialDate, second: PartialDate): number =>
  (first.month - second.month) * 31 + first.day - second.day;

/** Whether New Year lies between two consecutive dates without a year. */
export const crossesNewYear = (earlier: PartialDate, later: PartialDate): boolean => stepBack(earlier, later) > 180;

/** Whether two consecutive dates could equally be out of order, or on either side of New Year and a long gap. */
const mayCrossNewYear = (earlier: PartialDate, later: PartialDate): boolean =>
  stepBack(earlier, later) > 90 && !crossesNewYear(earlier, later);

/** Returns the dates that begin a year. Up to the first date that has a year, the dates are taken to be in order. */
function findYearStarts(dates: readonly PartialDate[]): ReadonlySet<PartialDate> {
  const anchor = dates.findIndex(({ year }) => year !== undefined);
  return new Set(
    dates.filter((date, at) => {
      const previous = dates[at - 1] ?? date;
      return crossesNewYear(previous, date) || (at <= anchor && mayCrossNewYear(previous, date));
    }),
  );
}

/** Returns a date from each pair that may lie on either side of New Year, unless both have a year. */
const findDoubtfulYears = (dates: readonly PartialDate[]): readonly PartialDate[] =>
  dates.flatMap((date, at) => {
    const previous = dates[at - 1] ?? date;
    return (mayCrossNewYear(previous, date) && [date, previous].find(({ year }) => year === undefined)) || [];
  });

/**
 * Returns the year of the earliest date, counting backwards from the first date that has a year. A page's year takes
 * precedence, unless it is that same year, as when "Spring 2027" begins in December.
 */
function startingYear(dates: readonly PartialDate[], pageYear: number | undefined): number | undefined {
  const anchor = dates.findIndex(({ year }) => year !== undefined);
  const known = dates[anchor]?.year;
  if (known === undefined || (pageYear ?? known) !== known) return pageYear;
  return known - findYearStarts(dates.slice(0, anchor + 1)).size;
}

/** Reads meetings in page order, which may be newest first. Dates without a year roll over at New Year. */
export function parseMeetings(texts: readonly string[], dates: DateContext): readonly ParsedMeeting[] {
  const parsed = texts.map((text) => parseDateTime(splitByZone(text)[0] ?? "", dates.dayFirst).days[0]);
  const order = chronologicalOrder(parsed);
  const ordered = order.flatMap((at) => parsed[at] ?? []);
  const [yearStarts, doubtful] = [findYearStarts(ordered), findDoubtfulYears(ordered)];
  let year = startingYear(ordered, dates.year);
  const found = new Map<number, ParsedMeeting>();
  for (const [position, at] of order.entries()) {
    const one = parsed[at];
    if (one?.year !== undefined) year = one.year;
    else if (year !== undefined && one !== undefined && yearStarts.has(one)) year++;
    const context = { ...dates, year };
    const flexible = parseMeeting(texts[at] ?? "", context);
    const next = parseMeeting(texts[order[position + 1] ?? at] ?? "", context);
    // If matching the weekday would leave this date isolated in the previous year, assume that the weekday is wrong.
    const isStray =
      yearOf(flexible) < (year ?? 0) && yearOf(next) === year && dayMs(next) - dayMs(flexible) > 180 * 86_400_000;
    const result = isStray ? parseMeeting(texts[at] ?? "", { ...context, isYearSure: true }) : flexible;
    const isDoubtful = one !== undefined && doubtful.includes(one) && result.meeting !== undefined;
    const doubt = `The dates go back by several months here, and this one was put in ${yearOf(result)}. Check the year.`;
    found.set(at, isDoubtful ? { ...result, warning: result.warning ?? doubt } : result);
    // Matching the weekday may have advanced the year.
    if (one?.year === undefined && result.meeting !== undefined)
      year = Math.max(year ?? 0, Number(result.meeting.slice(0, 4)));
  }
  return texts.map((_, at) => found.get(at) ?? unparsedMeeting());
}

const yearOf = ({ meeting }: ParsedMeeting): number => (meeting === undefined ? Infinity : Number(meeting.slice(0, 4)));

const dayMs = ({ meeting = "" }: ParsedMeeting): number => parseDay(meeting.slice(0, 10)) ?? 0;

/** Formats a meeting in each of the zones. */
export function formatMeeting(meeting: string, zones: readonly NamedTimeZone[], withYear = false): string {
  const at = parseInstant(meeting);
  if (at === undefined || zones.length === 0) return formatMeetingWithOffset(meeting);
  return zones
    .map(({ name, zone }) => {
      const { year, month, day: date, hour, minute } = toLocalDateTime(at, zoneOffsetMinutes(at, zone));
      const half = hour < 12 ? "AM" : "PM";
      return `${englishMonths[month - 1]} ${date}${withYear ? `, ${year}` : ""} ${((hour + 11) % 12) + 1}:${twoDigits(minute)}${half} ${name}`;
    })
    .join("/");
}

const stampPattern = /^[a-z]{3}\s+([a-z]{3})\s+(\d{1,2})\s+(\d{2}):(\d{2}):(\d{2})\s+([a-z]{1,4})\s+(\d{4})$/i;

/** Parses a front-matter date: "Wed Jun 16 21:52:01 EDT 2021" or an ISO instant. */
export function parseTimestamp(text: string): string | undefined {
  const trimmed = text.trim();
  if (parseInstant(trimmed) !== undefined) return trimmed;
  const parts = stampPattern.exec(trimmed);
  const month = englishMonths.findIndex((name) => name.slice(0, 3).toLowerCase() === parts?.[1]?.toLowerCase()) + 1;
  if (!parts || month === 0) return undefined;
  const [date = 0, hour = 0, minute = 0, second = 0, year = 0] = [2, 3, 4, 5, 7].map((at) => Number(parts[at]));
  const zoned = toZonedTime({ year, month, day: date, hour, minute, second }, parts[6] ?? "");
  if (zoned === undefined) return undefined;
  const { offsetMinutes, zone } = zoned;
  const suffix = offsetMinutes === 0 ? "Z" : offsetText(offsetMinutes);
  const stamp = `${isoDate(year, month, date)}T${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}${suffix}`;
  return formatTimestamp(stamp, [zone]).toLowerCase() === trimmed.toLowerCase().replace(/\s+/g, " ")
    ? stamp
    : undefined;
}

/** The inverse of `parseTimestamp`. Returns the instant unchanged if no zone has its offset. */
export function formatTimestamp(stamp: string, zones: readonly NamedTimeZone[]): string {
  const at = parseInstant(stamp);
  if (at === undefined) return stamp;
  const offsetMinutes = utcOffsetOf(stamp);
  const zone = zones.find((each) => zoneOffsetMinutes(at, each.zone) === offsetMinutes);
  if (zone === undefined) return stamp;
  const { year, month, day: date, hour, minute, second, weekday } = toLocalDateTime(at, offsetMinutes);
  return `${englishWeekdays[weekday]?.slice(0, 3)} ${englishMonths[month - 1]?.slice(0, 3)} ${date} ${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)} ${zone.name} ${year}`;
}

/** Returns an ISO instant with the zone's offset. */
function instantIn(on: string, minutes: number, timeZone: string): string {
  const at = instantInZone(on, minutes, timeZone);
  return isoInstant(at, zoneOffsetMinutes(at, timeZone));
}
