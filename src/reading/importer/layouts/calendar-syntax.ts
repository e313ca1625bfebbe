// Parses a calendar's events one at a time, so that a malformed one costs no other, and resolves their time zones.
import ICAL from "ical.js";
import { errorMessage } from "#base/errors";
import { instantInZone, isTimeZone, zoneOffsetMinutes } from "#reading/dates/instant";

export interface CalendarEvent {
  readonly component: ICAL.Component;
  /** The event's lines, from `from` up to `to`. */
  readonly from: number;
  readonly to: number;
  readonly uid: string;
  readonly summary: string;
  readonly sequence: number;
  readonly start?: ICAL.Time | undefined;
  readonly recurrenceId?: ICAL.Time | undefined;
  readonly minutes?: number;
  /** Why the event could not be read. */
  readonly failure?: string;
}

/** A zone from the IANA database, which calendars often name without defining it. */
class IanaZone extends ICAL.Timezone {
  override utcOffset(time: ICAL.Time): number {
    const instant = instantInZone(time.toString().slice(0, 10), time.hour * 60 + time.minute, this.tzid);
    return zoneOffsetMinutes(instant, this.tzid) * 60;
  }
}

export const textOf = (component: ICAL.Component, name: string): string =>
  String(component.getFirstPropertyValue(name) ?? "").trim();

/** Returns each component with this name. One that lacks its end runs up to the next. */
function blocksOf(lines: readonly string[], name: string) {
  const starts = lines.flatMap((line, at) => (line.trimEnd().toUpperCase() === `BEGIN:${name}` ? at : []));
  return starts.map((from, nth) => {
    const own = lines.slice(from, starts[nth + 1]);
    const length = own.findIndex((line) => line.trimEnd().toUpperCase() === `END:${name}`) + 1 || own.length;
    return {
      from,
      to: from + length,
      text: own
        .slice(0, length)
        .join("\n")
        .replace(/\n[ \t]/g, ""),
    };
  });
}

/** `zone` is the calendar's own, for times that name none. */
export function parseEvents(lines: readonly string[], zone: string): readonly CalendarEvent[] {
  const definitions = blocksOf(lines, "VTIMEZONE");
  const zones = new Map<string, ICAL.Timezone>();
  // The file's definition of a name such as "CST" counts. A name with a slash is IANA's, whose rules are more complete.
  const findZone = (tzid: string): ICAL.Timezone => {
    const own = definitions.find(({ text }) => /^TZID.*?:(.*)/im.exec(text)?.[1]?.replaceAll("\\", "") === tzid);
    if (isTimeZone(tzid) && (tzid.includes("/") || (!own && !/^\w[DS]T$/.test(tzid)))) return new IanaZone({ tzid });
    return own ? new ICAL.Timezone({ component: own.text, tzid }) : ICAL.Timezone.localTimezone;
  };
  const getTimeZoneByID = (tzid: string) => zones.get(tzid) ?? zones.set(tzid, findZone(tzid)).get(tzid);
  return blocksOf(lines, "VEVENT").map(({ from, to, text }) => {
    try {
      const typed = text
        .replace(/^RRULE:\n/gim, "")
        .replace(/^(DTSTART|DTEND|RECURRENCE-ID|[ER]X?DATE)(?:;[^:\n]*)?:(?=\d{8}(?:,|$))/gim, "$1;VALUE=DATE:")
        .replace(/^(DTSTART|DTEND)(?=:\d{8}T\d{6}$)/gim, (name) => (zone ? `${name};TZID=${zone}` : name));
      const component = Object.assign(new ICAL.Component(ICAL.parse(typed)), { getTimeZoneByID });
      const event = new ICAL.Event(component, { exceptions: [] });
      const start = event.startDate ?? undefined;
      const recurrenceId = event.recurrenceId ?? undefined;
      const minutes = start ? (event.endDate.toUnixTime() - start.toUnixTime()) / 60 : 0;
      const uid = textOf(component, "uid");
      const summary = textOf(component, "summary");
      return { component, from, to, uid, summary, sequence: event.sequence ?? 0, start, recurrenceId, minutes };
    } catch (error) {
      const summary = /^SUMMARY.*?:(.*)/im.exec(text)?.[1] ?? "";
      const failure = `This event cannot be read, so it has no date: ${errorMessage(error)}`;
      return { component: new ICAL.Component("vevent"), from, to, uid: "", summary, sequence: 0, failure };
    }
  });
}

const isFloating = ({ zone }: ICAL.Time): boolean => zone === ICAL.Timezone.localTimezone;

/** Compares by day if either is a whole day, by the clock if either has no zone, and otherwise by instant. */
export function isSameTime(one: ICAL.Time, other: ICAL.Time): boolean {
  if (one.isDate || other.isDate) return one.day === other.day && one.month === other.month && one.year === other.year;
  if (isFloating(one) || isFloating(other)) return String(one).slice(0, 19) === String(other).slice(0, 19);
  return one.toUnixTime() === other.toUnixTime();
}

export interface Timing {
  /** An instant, a local time if the calendar names no zone, a day, or empty. */
  readonly start: string;
  readonly minutes?: number;
  readonly warning?: string;
}

export function timingOf(event: CalendarEvent, time = event.start ?? event.recurrenceId, end?: ICAL.Time): Timing {
  const [day = "", clock = ""] = time?.toString().split("T") ?? [];
  if (!time || time.isDate) return { start: day };
  const minutes = end ? (end.toUnixTime() - time.toUnixTime()) / 60 : (event.minutes ?? 0);
  if (!isFloating(time))
    return { minutes, start: new Date(time.toUnixTime() * 1000).toISOString().replace(".000", "") };
  const zone = event.component.getFirstProperty("dtstart")?.getParameter("tzid");
  if (zone === undefined) return { minutes, start: `${day} ${clock.slice(0, 5)}` };
  return { start: day, warning: `The time zone “${String(zone)}” is unknown, so the time was left out.` };
}
