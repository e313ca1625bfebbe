// Parses and formats the ISO 8601 instants in session files. Nothing here reads the current time.
import { getOrInsert } from "#base/maps";
import { twoDigits } from "#base/text";

const isoPattern = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}(?::\d{2}(?:\.\d+)?)?(?:Z|[+-]\d{2}:\d{2})$/;

/** Returns milliseconds since 1970, or undefined if the text is not an instant with a zone. */
export function parseInstant(text: string): number | undefined {
  const at = isoPattern.test(text) ? Date.parse(text) : NaN;
  if (Number.isNaN(at)) return undefined;
  // Date.parse carries 30 February and 24:00 over into the next day.
  if (isoDay(at + utcOffsetOf(text) * 60_000) !== text.slice(0, 10)) return undefined;
  return Math.floor(at / 1000) * 1000;
}

/** Returns midnight UTC of a day such as "2021-06-23", or undefined if the text is not a valid day. */
export function parseDay(text: string): number | undefined {
  return /^\d{4}-\d{2}-\d{2}$/.test(text) ? parseInstant(`${text}T00:00:00Z`) : undefined;
}

/** Formats an instant with the given UTC offset, or with "Z" if there is none. */
export function isoInstant(at: number, minutesAhead?: number): string {
  const offsetMinutes = minutesAhead ?? 0;
  const { hour, minute, second } = toLocalDateTime(at, offsetMinutes);
  const time = `${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}`;
  return `${isoDay(at + offsetMinutes * 60_000)}T${time}${minutesAhead === undefined ? "Z" : offsetText(offsetMinutes)}`;
}

/** Formats an offset from UTC, such as "+05:30". */
export const offsetText = (offsetMinutes: number): string =>
  `${offsetMinutes < 0 ? "-" : "+"}${twoDigits(Math.floor(Math.abs(offsetMinutes) / 60))}:${twoDigits(Math.abs(offsetMinutes) % 60)}`;

/** Returns the UTC day in ISO form. */
export function isoDay(at: number): string {
  const { year, month, day: date } = toLocalDateTime(at);
  return `${String(year).padStart(4, "0")}-${twoDigits(month)}-${twoDigits(date)}`;
}

export function addDays(on: string, days: number): string {
  return isoDay((parseDay(on) ?? 0) + days * 86_400_000);
}

/** Returns a written instant's UTC offset in minutes. */
export function utcOffsetOf(text: string): number {
  const [, sign, hours, minutes] = /([+-])(\d\d):(\d\d)$/.exec(text) ?? [];
  return (sign === "-" ? -1 : 1) * (Number(hours ?? 0) * 60 + Number(minutes ?? 0));
}

/** Formats a day as "Wednesday, June 23, 2021", independently of any time zone. */
export function formatLongDate(at: number, locale: string): string {
  return getOrInsert(
    longDates,
    locale,
    () => new Intl.DateTimeFormat(locale, { dateStyle: "full", timeZone: "UTC" }),
  ).format(at);
}

/** By locale. Creating a format costs far more than using it. */
const longDates = new Map<string, Intl.DateTimeFormat>();

/** Formats an instant as "Wednesday, June 23, 2021 at 8:30 PM" in an IANA zone, which defaults to the user's. */
export function formatLongDateTime(at: number, zone: string | undefined, locale: string): string {
  const format = new Intl.DateTimeFormat(locale, {
    weekday: "long",
    year: "numeric",
    month: "long",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
    ...(zone === undefined ? {} : { timeZone: zone }),
  });
  // ICU puts a narrow no-break space before AM and PM, which many interface fonts lack.
  return format.format(at).replaceAll("\u202f", "\u00a0");
}

/** A local date and time. `weekday` is 0 for Sunday. */
export interface LocalDateTime {
  readonly year: number;
  readonly month: number;
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  readonly weekday: number;
}

export function toLocalDateTime(at: number, minutesAhead = 0): LocalDateTime {
  const date = new Date(at + minutesAhead * 60_000);
  return {
    year: date.getUTCFullYear(),
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
    weekday: date.getUTCDay(),
    hour: date.getUTCHours(),
    minute: date.getUTCMinutes(),
    second: date.getUTCSeconds(),
  };
}

/** Converts a local time with a UTC offset to an instant. Returns undefined for an invalid date. */
export function instantAtOffset(wallTime: Omit<LocalDateTime, "weekday">, minutesAhead: number): number | undefined {
  const { year, month, day, hour, minute, second } = wallTime;
  const local = parseInstant(
    `${String(year).padStart(4, "0")}-${twoDigits(month)}-${twoDigits(day)}T${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}Z`,
  );
  return local === undefined ? undefined : local - minutesAhead * 60_000;
}

/** By zone. Creating a formatter takes far longer than using one. */
const clocks = new Map<string, Intl.DateTimeFormat>();

/** Returns a zone's UTC offset in minutes at an instant. */
export function zoneOffsetMinutes(at: number, zone: string): number {
  const parts = getOrInsert(
    clocks,
    zone,
    () =>
      new Intl.DateTimeFormat("en-US", {
        timeZone: zone,
        hourCycle: "h23",
        year: "numeric",
        month: "numeric",
        day: "numeric",
        hour: "numeric",
        minute: "numeric",
        second: "numeric",
      }),
  ).formatToParts(at);
  const part = (type: string): number => Number(parts.find((each) => each.type === type)?.value);
  // Date.UTC would take a year below 100 for one in the 1900s.
  const day = new Date(0).setUTCFullYear(part("year"), part("month") - 1, part("day"));
  const seconds = day / 1000 + part("hour") * 3600 + part("minute") * 60 + part("second");
  return Math.round((seconds - Math.floor(at / 1000)) / 60);
}

/** Converts a local day and minutes since midnight in a zone to an instant. */
export function instantInZone(on: string, minutes: number, zone: string): number {
  const local = (parseDay(on) ?? 0) + minutes * 60_000;
  return local - zoneOffsetMinutes(local - zoneOffsetMinutes(local, zone) * 60_000, zone) * 60_000;
}

export function isTimeZone(zone: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone: zone });
    return true;
  } catch {
    return false;
  }
}
