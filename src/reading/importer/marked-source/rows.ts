// The rows that a source is compared with: the page's own sessions, or the planner's meetings with the user's edits.
import { findDates } from "#reading/dates/dated-text";
import { findMeeting, type Plan, type PlannedMeeting } from "#reading/planner/plan";
import { slotInZone } from "#reading/planner/read-plan";
import type { GroupPage, PageReading, PageSession, SessionSource } from "../page";
import { publicNotes } from "../public-lines";
import { findLinks, isWebUrl } from "../text/links";
import { stripMarkup } from "../text/plain";
import type { Fields } from "./spans";
import { kindNamed } from "../text/kind-names";

export interface ScheduleRow extends Fields {
  /** A meeting's key, or the date of a day off. */
  readonly key: string;
  /** The indexes in `importReport` of the lines that the parser read it from. */
  readonly lines: readonly number[];
}

type Citation = Partial<Pick<PageReading, "title" | "link" | "year" | "venue">> & {
  readonly authors?: readonly string[] | undefined;
};

export const joinFields = (all: readonly Fields[]): Fields => ({
  texts: all.flatMap(({ texts }) => texts),
  links: all.flatMap(({ links }) => links),
  days: all.flatMap(({ days }) => days),
  isOff: all.some(({ isOff }) => isOff),
});

/** The values may be Markdown. */
export function fieldsOf(...values: readonly (string | number | undefined)[]): Fields {
  const texts = values.map((value = "") => String(value)).filter((text) => text !== "");
  return {
    texts: texts.filter((text) => !isWebUrl(text)).map(stripMarkup),
    links: texts.flatMap(findLinks).map(({ target }) => target),
    days: [],
  };
}

/** The table does not show a venue, so one that has swallowed a date or a quoted title does not count as used. */
const isPlainVenue = (venue: string): boolean => findDates(venue).length === 0 && !/["“]/.test(venue);

const citationFields = ({ title, link, authors = [], year, venue = "" }: Citation): Fields => ({
  ...fieldsOf(title, [...authors, year, isPlainVenue(venue) ? venue : ""].join(" ")),
  links: link ? [link] : [],
});

/** Returns what a session's file holds besides the table's columns. Text that is merely kept does not count. */
function detailFields(session: PageSession): Fields {
  const { number, minutes, where, slides, recording, groups, record, readings } = session;
  const points = groups.flatMap((group) => [group.title, ...group.points.map(({ text }) => text)]);
  const captions = [slides && "slides", recording && "video recording"];
  const files = readings.flatMap(({ link }) => (link === undefined || isWebUrl(link) ? [] : link));
  return joinFields([
    fieldsOf(...captions, ...points, ...record, where, [number, minutes].join(" ")),
    { texts: [], links: [...files, slides ?? [], recording ?? []].flat(), days: [] },
    ...readings.filter(({ role }) => role === "related").map(citationFields),
  ]);
}

const dateFields = ({ meeting }: PageSession, source: SessionSource | undefined): Fields =>
  fieldsOf(meeting && source?.read.date);

const typeFields = ({ readings }: PageSession, source: SessionSource | undefined): Fields =>
  fieldsOf(
    ...(source?.cells ?? []).flatMap(({ text }) => (readings.some(({ kind }) => kind === kindNamed(text)) ? text : [])),
  );

function dayOffRow(page: GroupPage, day: string, zone: string): ScheduleRow {
  const listed = page.cancelled.filter(({ meeting = "" }) => slotInZone(meeting, zone).day === day);
  return {
    ...fieldsOf(...listed.map(({ when }) => when)),
    key: day,
    days: [day],
    isOff: true,
    lines: listed.flatMap(({ lines }) => lines),
  };
}

/** Returns the rows as the parser read them. A session's key is its number. */
export function pageRows(page: GroupPage): readonly ScheduleRow[] {
  const zone = page.place ?? "UTC";
  const sessions = page.sessions.map((session, at) => ({
    ...joinFields([
      {
        ...fieldsOf(session.title, session.presenter, ...publicNotes(page, session.kept)),
        days: session.meeting ? [session.meeting.slice(0, 10)] : [],
      },
      ...session.readings.map(citationFields),
      dateFields(session, page.sources[at]),
      typeFields(session, page.sources[at]),
      detailFields(session),
    ]),
    key: String(session.number),
    lines: page.sources[at]?.lines ?? [],
  }));
  const daysOff = new Set(page.cancelled.flatMap(({ meeting = "" }) => slotInZone(meeting, zone).day || []));
  return [...sessions, ...[...daysOff].map((day) => dayOffRow(page, day, zone))];
}

const meetingFields = ({ title, short, presenter, papers, day }: PlannedMeeting): Fields =>
  joinFields([{ ...fieldsOf(title, short, presenter), days: day ? [day] : [] }, ...papers.map(citationFields)]);

/** Returns the rows of the planner's table. `keys` holds the meeting's key for each session of the page. */
export function planRows(page: GroupPage, plan: Plan, keys: readonly string[]): readonly ScheduleRow[] {
  const listed = page.sessions.flatMap((session, at) => {
    const meeting = findMeeting(plan, keys[at] ?? "");
    const source = page.sources[at];
    if (!meeting) return [];
    const hasPageDate = slotInZone(session.meeting ?? "", plan.zone).day === meeting.day;
    const fields = [
      meetingFields(meeting),
      fieldsOf(...publicNotes(page, meeting.notes?.split("\n") ?? [])),
      detailFields(session),
      typeFields(session, source),
      ...(hasPageDate ? [dateFields(session, source)] : []),
    ];
    return [{ ...joinFields(fields), key: meeting.key, lines: source?.lines ?? [] }];
  });
  const others = plan.meetings
    .filter(({ key }) => !keys.includes(key))
    .map((meeting) => ({ ...meetingFields(meeting), key: meeting.key, lines: [] }));
  return [...listed, ...others, ...plan.daysOff.map((day) => dayOffRow(page, day, plan.zone))];
}
