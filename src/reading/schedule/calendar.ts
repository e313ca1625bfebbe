// Writes meetings as an iCalendar file (RFC 5545). Times are in UTC, so clients need no zone definitions; the
// description gives the group's local times. A meeting lasts an hour unless its session or season says otherwise, and
// one without a time becomes an all-day event that does not block the day.
import { twoDigits } from "#base/text";
import { formatPlainCitation } from "../model/citation";
import { isDayOff } from "../dates/no-meeting";
import { callOf, joinLocation } from "../publishing/location";
import type { Public, PublicSeason } from "../publishing/privacy";
import { toLocalDateTime, parseDay, parseInstant } from "../dates/instant";
import { meetingTimeLabels } from "./meeting";
import { withNumber, type Season, type Session } from "../model/session";
import { memoize } from "#base/maps";

interface CalendarOptions {
  /** The export time, in milliseconds since 1970. */
  readonly stamp: number;
  /** A BCP 47 tag for the dates in the descriptions. */
  readonly locale: string;
  /** Returns the URL of a session's page on the group's website, if there is one. */
  readonly pageUrl?: (session: Session) => string | undefined;
  /** The calendar that this one replaces. Its unchanged events keep their revision. */
  readonly previous?: string | undefined;
}

/** Returns undefined if no session has a date. */
export function calendar(
  season: PublicSeason,
  sessions: readonly Public<Session>[],
  options: CalendarOptions,
): string | undefined {
  const announced = sessions.filter((session) => session.cancelled ?? isMeeting(session));
  const events = announced.flatMap((session) => {
    const times = timesOf(session, session.minutes ?? season.minutes);
    return times === undefined ? [] : [revisedEvent(eventLines(season, session, times, options), options)];
  });
  if (events.length === 0) return undefined;
  const name = season.short === "" ? season.title : `${season.short}: ${season.title}`;
  return formatIcsLines([
    ["BEGIN", "VCALENDAR"],
    ["VERSION", "2.0"],
    ["PRODID", escapeIcsText("-//IDSRG//IDSRG Reader//EN")],
    ["CALSCALE", "GREGORIAN"],
    ["X-WR-CALNAME", escapeIcsText(name)],
    ...events.flat(),
    ["END", "VCALENDAR"],
  ]);
}

type ContentLine = readonly [name: string, value: string];

/** Returns the events of the previous calendar by their first line. Git may have changed the line endings. */
const previousEvents = memoize(({ previous = "" }: CalendarOptions): ReadonlyMap<string, string> => {
  const events = previous.replaceAll("\r", "").replaceAll("\n ", "").split("\nBEGIN:VEVENT\n");
  return new Map(events.toReversed().map((event) => [event.slice(0, event.indexOf("\n") + 1), event]));
});

export const defaultMeetingMinutes = 60;

/** False for a session that was cancelled, for one that only records a day off, and for a closing article. */
export const isMeeting = ({ title, readings, cancelled, closing }: Session): boolean =>
  !cancelled && !closing && (readings.length > 0 || !isDayOff(title));

/** A meeting without a time becomes an all-day event. */
function timesOf({ meeting = "" }: Session, minutes = defaultMeetingMinutes): readonly ContentLine[] | undefined {
  const at = parseInstant(meeting);
  if (at !== undefined)
    return [
      ["DTSTART", formatUtc(at)],
      ["DTEND", formatUtc(at + minutes * 60_000)],
    ];
  const on = parseDay(meeting);
  return on === undefined ? undefined : [["DTSTART;VALUE=DATE", formatUtc(on).slice(0, 8)]];
}

function eventLines(
  season: Season,
  session: Session,
  times: readonly ContentLine[],
  { locale, pageUrl }: CalendarOptions,
): readonly ContentLine[] {
  const main = session.readings.filter(({ role }) => role !== "related");
  const presented = session.presenter === undefined ? [] : [`Presented by ${session.presenter}`];
  const page = pageUrl?.(session);
  const parts = [
    session.standfirst ?? "",
    meetingTimeLabels(season, session, locale).join("\n"),
    ...presented,
    main.map((reading) => formatPlainCitation(reading)).join("\n"),
    page ?? "",
  ];
  const description = parts.filter((part) => part !== "").join("\n\n");
  const where = session.where ?? season.where;
  const call = callOf(season, session) ?? "";
  const location = where?.includes(call) ? where : joinLocation(where, call);
  // A call link is the most useful URL, followed by the session's web page and then the paper.
  const link = firstUrl(call) ?? page ?? main.find((reading) => reading.link !== undefined)?.link;
  const title = withNumber(session, session.title);
  const isBusy = !session.cancelled && parseInstant(session.meeting ?? "") !== undefined;
  return [
    ["UID", escapeIcsText(`${meetingUid(season, session)}@reading-group`)],
    ...times,
    ["STATUS", session.cancelled ? "CANCELLED" : "CONFIRMED"],
    // The title repeats the status, for clients that do not show it.
    ["SUMMARY", escapeIcsText(session.cancelled ? `Cancelled: ${session.title}` : title)],
    ...(location === "" ? [] : [["LOCATION", escapeIcsText(location)] as const]),
    ...(description === "" ? [] : [["DESCRIPTION", escapeIcsText(description)] as const]),
    ...(link === undefined ? [] : [["URL", escapeUri(link)] as const]),
    ["TRANSP", isBusy ? "OPAQUE" : "TRANSPARENT"],
  ];
}

/**
 * Adds the revision to an event's content, which starts with its UID. Clients update an event only if its sequence
 * number has grown. The number is at least the minutes since 1970, so it also grows without a previous calendar.
 */
function revisedEvent(content: readonly ContentLine[], options: CalendarOptions): readonly ContentLine[] {
  const lines = content.map(([name, value]) => `${name}:${value}\n`);
  const { stamp } = options;
  const before = previousEvents(options).get(lines[0] ?? "") ?? "";
  const sequence = Number(/^SEQUENCE:(\d{1,9})$/m.exec(before)?.[1] ?? -1);
  const unchangedSince = before.startsWith(lines.join("")) ? /^DTSTAMP:(\w+)$/m.exec(before)?.[1] : undefined;
  return [
    ["BEGIN", "VEVENT"],
    ...content,
    ["DTSTAMP", unchangedSince ?? formatUtc(stamp)],
    ["LAST-MODIFIED", unchangedSince ?? formatUtc(stamp)],
    ["SEQUENCE", String(unchangedSince ? sequence : Math.max(sequence + 1, Math.floor(stamp / 60_000)))],
    ["END", "VEVENT"],
  ];
}

/**
 * Returns an id that is stable across exports, so that clients update an event instead of duplicating it. Seasons that
 * predate the `uid` field keep the ids that calendars already hold.
 */
function meetingUid(season: Season, session: Session): string {
  return season.uid === "" ? `${season.id}.${session.id}` : `${session.id}.${season.uid}`;
}

/** Returns the first URL in a sentence, without trailing punctuation. Parentheses within it must be balanced. */
function firstUrl(sentence: string): string | undefined {
  const [found] = /https?:\/\/[^\s<>"()]+(?:\([^\s<>"()]*\)[^\s<>"()]*)*/i.exec(sentence) ?? [];
  return found?.replace(/[.,;:!?'*_~]+$/, "");
}

function formatUtc(at: number): string {
  const { year, month, day, hour, minute, second } = toLocalDateTime(at);
  return `${String(year).padStart(4, "0")}${twoDigits(month)}${twoDigits(day)}T${twoDigits(hour)}${twoDigits(minute)}${twoDigits(second)}Z`;
}

/**
 * Escapes a TEXT value's backslashes, semicolons, commas and newlines, and drops the control characters it may not
 * contain.
 */
export function escapeIcsText(value: string): string {
  return value
    .replace(/\r\n?/g, "\n")
    // oxlint-disable-next-line no-control-regex
    .replace(/[\u0000-\u0008\u000b-\u001f\u007f]/g, "")
    .replace(/[\\;,]/g, "\\$&")
    .replaceAll("\n", "\\n");
}

/** URI values have no escaping, so only spaces and control characters are percent-encoded. */
function escapeUri(link: string): string {
  // oxlint-disable-next-line no-control-regex
  return link.replace(/[\u0000-\u0020\u007f]/g, encodeURIComponent);
}

export function formatIcsLines(lines: readonly ContentLine[]): string {
  return lines.map(([name, value]) => `${foldIcsLine(`${name}:${value}`)}\r\n`).join("");
}

const octetsMax = 75;

/** Folds a line at 75 octets without splitting a character. Continuation lines start with a space. */
export function foldIcsLine(line: string): string {
  const parts: string[] = [];
  let part = "";
  let octets = 0;
  for (const character of line) {
    const size = octetsOf(character);
    if (octets + size > octetsMax) {
      parts.push(part);
      // The leading space counts towards the limit.
      part = "";
      octets = 1;
    }
    part += character;
    octets += size;
  }
  return [...parts, part].join("\r\n ");
}

function octetsOf(character: string): number {
  const code = character.codePointAt(0) ?? 0;
  return code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
}
