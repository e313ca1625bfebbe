// Derives the planner's view of a season, and of the built-in guides, from their parsed files.
import { knownPapers } from "../papers/identity/known-papers";
import { splitDocument } from "../path/guide";
import { isMeeting } from "../schedule/calendar";
import { findDayOffLines } from "../schedule/days-off";
import { addDays, isoInstant, parseDay, parseInstant, utcOffsetOf, zoneOffsetMinutes } from "../dates/instant";
import { extractKeptLines } from "../session/kept-lines";
import type { Reading, Season, Session } from "../model/session";
import { inDateOrder, type LibraryPaper, type Plan, type PlannedMeeting, type PlannedPaper, type Slot } from "./plan";
import { dayAfter, inferRhythm } from "./rhythm";
import { withOwnSource } from "../session/season-book";

/** `zones` are the likely time zones of a season that names none, best first. `now` is in milliseconds since 1970. */
export function readPlan(season: Season, zones: readonly string[], now: number): Plan {
  const zone = season.zones[0]?.zone ?? guessZone(season, zones);
  const today = slotAt(now, zoneOffsetMinutes(now, zone)).day;
  const planned = season.sessions.filter(({ closing }) => !closing);
  const meetings = inDateOrder(planned.map((each) => meetingOf(each, slotOf(each, season, zone), today)));
  const held = meetings.filter(({ day, status }) => day !== "" && status !== "cancelled");
  const days = held.map(({ day }) => day);
  // A cancelled meeting has its own row already.
  const inText = daysOffInText(season, days).filter((day) => !meetings.some((each) => each.day === day));
  const listed = new Set([...(season.daysOff ?? []), ...inText]);
  const daysOff = [...listed].filter((day) => !days.includes(day)).toSorted();
  const rhythm = inferRhythm([...meetings.flatMap(({ day }) => day || []), ...daysOff]);
  let start = dayAfter(held.findLast(({ day }) => day < today)?.day ?? today, rhythm);
  while (start < today) start = dayAfter(start, rhythm);
  const upcoming = held.filter(({ status }) => status === "planned");
  const time = commonest((upcoming.length > 0 ? upcoming : held).flatMap((each) => each.time || []));
  const { group, title, where = "", call = "", ask = "", site = "", audience, publish } = season;
  const { title: book = "", link: bookLink = "", file: bookFile = "" } = season.book ?? {};
  return {
    group,
    title,
    where,
    call,
    ask,
    site,
    book,
    bookLink,
    bookFile,
    zone,
    rhythm,
    time,
    start,
    meetings,
    daysOff,
    audience,
    publish,
  };
}

function commonest(texts: readonly string[]): string {
  const count = (text: string): number => texts.filter((each) => each === text).length;
  return [...new Set(texts)].reduce((best, each) => (count(each) > count(best) ? each : best), "");
}

function meetingOf(session: Session, slot: Slot, today: string): PlannedMeeting {
  const { fileName: key, number, title, short = "", presenter = "", where, call, readings } = session;
  const notes = extractKeptLines(session.body).join("\n") || undefined;
  const status = !isMeeting(session) ? "cancelled" : slot.day !== "" && slot.day < today ? "past" : "planned";
  const papers = readings
    .filter(({ role }) => role !== "related")
    .map(withOwnSource)
    .map((each) => ({ id: each.id, ...paperOf(each), file: each.file?.replace(/^\.\.\/\.\.\//, "") }));
  return {
    key,
    number,
    status,
    title,
    short,
    presenter,
    where,
    call,
    notes,
    papers,
    ...slot,
    ...(session.isPrivate && { isPrivate: true }),
  };
}

export function paperOf({ title, link = "", kind, authors, year, venue, pdf, mirror, sameAs }: Reading): PlannedPaper {
  return { title, link, kind, authors, year, venue, pdf, mirror, sameAs };
}

function slotAt(instant: number, offsetMinutes: number): Slot {
  const text = isoInstant(instant, offsetMinutes);
  return { day: text.slice(0, 10), time: text.slice(11, 16) };
}

/** `meeting` is an instant, a day or empty. */
export function slotInZone(meeting: string, zone: string): Slot {
  const instant = parseInstant(meeting);
  return instant === undefined ? { day: meeting, time: "" } : slotAt(instant, zoneOffsetMinutes(instant, zone));
}

function slotOf({ meeting = "" }: Session, { zones }: Season, zone: string): Slot {
  const instant = parseInstant(meeting);
  // A meeting that was moved by hand may have a stale winter offset. Without a zone, pages show its time as written.
  const isAsWritten =
    instant !== undefined && zones.length === 0 && !meeting.endsWith("Z") && usesOffset(zone, meeting);
  return isAsWritten ? slotAt(instant, utcOffsetOf(meeting)) : slotInZone(meeting, zone);
}

/** Whether the zone has the meeting's UTC offset in January or July of that year. */
const usesOffset = (zone: string, meeting: string): boolean =>
  ["01", "07"].some(
    (month) => zoneOffsetMinutes(parseDay(`${meeting.slice(0, 4)}-${month}-01`) ?? 0, zone) === utcOffsetOf(meeting),
  );

function guessZone({ sessions }: Season, likely: readonly string[]): string {
  const [fallback = "UTC"] = likely;
  const last = sessions.findLast(({ meeting = "" }) => /T.*[+-]/.test(meeting))?.meeting;
  if (last === undefined) return fallback;
  const hours = utcOffsetOf(last) / 60;
  // IANA inverts the sign: Etc/GMT-2 is two hours ahead.
  const fixed = Number.isInteger(hours) && Math.abs(hours) <= 12 ? [`Etc/GMT${hours > 0 ? "" : "+"}${-hours}`] : [];
  return (
    [...likely, ...fixed, ...Intl.supportedValuesOf("timeZone")].find((each) => usesOffset(each, last)) ?? fallback
  );
}

/** The longest break that is searched for in a season's text. */
const BREAK_WEEKS_MAX = 8;

/** Returns the usual meeting days that the season's text rules out, as an import's "25 March: no meeting" does. */
function daysOffInText(season: Season, days: readonly string[]): readonly string[] {
  const weeks = Array.from({ length: BREAK_WEEKS_MAX }, (_, index) => 7 * (index + 1));
  const candidates = [...new Set(days.flatMap((day) => weeks.map((offset) => addDays(day, offset))))];
  const body = findDayOffLines(season, candidates).join("\n");
  return body === "" ? [] : candidates.filter((day) => findDayOffLines({ ...season, body }, [day]).length > 0);
}

interface Topic {
  readonly title: string;
  readonly papers: readonly { readonly entry: { readonly season: Season; readonly session: Session } }[];
}

/** Lists the papers that have a built-in guide, in the order of the library's topics. */
export function libraryPapers(topics: readonly Topic[]): readonly LibraryPaper[] {
  const guided = knownPapers.filter(({ hasGuide }) => hasGuide);
  const listed = topics.flatMap(({ title, papers }) => papers.map(({ entry }) => ({ ...entry, shelf: title })));
  const papers = guided.flatMap(({ id, guide: home }) => {
    const at = listed.findIndex(({ season, session }) => season.id === home.season && session.id === home.session);
    const { session, shelf = "" } = listed[at] ?? {};
    const guide = session && splitDocument(session).find(({ reading }) => reading.id === id);
    if (!session || !guide) return [];
    // A session on several papers lists them in its short title, as in "Clocks, Spanner".
    const siblings = session.readings.filter((reading) => guided.some((each) => each.id === reading.id));
    const names = (session.short ?? session.title).split(/, | and /);
    const name = names[siblings.indexOf(guide.reading)] ?? `${names[0]} (${guide.reading.year})`;
    return { at, id, name, shelf, paper: paperOf(guide.reading) };
  });
  return papers.toSorted((a, b) => a.at - b.at).map(({ at: _, ...paper }) => paper);
}
