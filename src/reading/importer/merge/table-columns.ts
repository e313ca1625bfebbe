// Settles conflicts in the planner's columns. The merge keeps the group's version of a part that both sides changed,
// but a date, paper or presenter that the page has just changed wins, because the table shows the change before saving.
import { isSamePaper, startAtSameChapter } from "#reading/papers/identity/same-paper";
import type { Sheet } from "#reading/planner/differences";
import { withColumnsOf } from "#reading/planner/notes";
import { inDateOrder, type Plan, type PlannedMeeting } from "#reading/planner/plan";
import { slotInZone } from "#reading/planner/read-plan";
import type { Season, Session } from "#reading/model/session";
import { locationOf } from "../location";
import type { GroupPage, PageSession } from "../page";
import { columnNames } from "../public-lines";
import { isWebUrl } from "../text/links";
import type { PageVersions } from "./match-sessions";

/** Whether a part of a session's file is shown in the table, or follows from what is. */
export const isTablePart = (key: string): boolean => /^(?:number|title|meeting|when|presenter|readings)\b/.test(key);

function rowOf(row: PageSession, key: string, zone: string): PlannedMeeting {
  const { title, meeting = "", presenter = "", readings, kept } = row;
  const papers = readings.flatMap(({ role, link = "", ...paper }) =>
    role === "related" ? [] : { ...paper, link: isWebUrl(link) ? link : "" },
  );
  const notes = kept.join("\n");
  const place = { ...locationOf(row), ...slotInZone(meeting, zone) };
  return { key, status: "planned", title, short: "", presenter, notes, papers, ...place };
}

/** `keys` holds the meeting's key for each session of the page. */
export const sheetOf = (page: GroupPage, keys: readonly string[], zone: string): Sheet => ({
  rows: page.sessions.map((row, at) => rowOf(row, keys[at] ?? "", zone)),
  columns: columnNames(page),
});

/**
 * Returns the keys of the meetings that lose their slots when the page overrules a move that the group has made. After
 * a skip, the page may reorder the meetings so that one is back on its old date, which looks like no change.
 */
function displacedKeys(
  plan: Plan,
  { listed, wasListed }: Pick<PageVersions, "listed" | "wasListed">,
  season: Season,
): ReadonlySet<string> {
  const dates = season.sessions.flatMap((session) => {
    const now = listed.get(session)?.meeting;
    const was = wasListed.get(session)?.meeting;
    const meeting = plan.meetings.find(({ key }) => key === session.fileName);
    if (!now || !was || meeting?.status !== "planned") return [];
    const own = slotInZone(session.meeting ?? "", plan.zone);
    const old = slotInZone(was, plan.zone);
    return own.day === old.day ? [] : { key: meeting.key, own, next: slotInZone(now, plan.zone), isNew: now !== was };
  });
  const following = new Set(dates.filter(({ isNew }) => isNew));
  // The loop also visits what it adds, since a displaced meeting may displace another.
  for (const { next } of following)
    for (const other of dates)
      if (other.own.day === next.day && (!next.time || other.own.time === next.time)) following.add(other);
  return new Set([...following].flatMap(({ key, isNew }) => (isNew ? [] : key)));
}

/** `plan` is the merged `season`. */
export function withPageColumns(plan: Plan, { page, previous, listed, wasListed }: PageVersions, season: Season): Plan {
  const stored = new Map(season.sessions.map((session) => [session.fileName, session]));
  const displaced = displacedKeys(plan, { listed, wasListed }, season);
  const meetings = plan.meetings.map((meeting) => {
    const session = stored.get(meeting.key);
    const [now, was] = session ? [listed.get(session), wasListed.get(session)] : [];
    if (!now || !session) return meeting;
    const row = rowOf(now, meeting.key, plan.zone);
    const slot = now.meeting && (now.meeting !== was?.meeting || displaced.has(meeting.key)) ? row : meeting;
    const ownTime = was?.meeting?.includes("T") ? "" : slotInZone(session.meeting ?? "", plan.zone).time;
    const changedNotes = now.kept.filter((line) => !was?.kept.includes(line)).join("\n");
    return {
      ...meeting,
      day: slot.day,
      time: slot.time || meeting.time || (slot.day && ownTime),
      presenter: now.presenter === was?.presenter ? meeting.presenter : row.presenter,
      notes: withColumnsOf(meeting.notes, changedNotes, columnNames(page)),
      ...(now.groups.length === 0 || hasOldPaper(meeting, session) ? replacement(meeting, row, was, session) : {}),
    };
  });
  const held = new Set(meetings.flatMap(({ day, status }) => (status === "cancelled" ? [] : day)));
  const listedOff = page.cancelled.flatMap(({ meeting = "" }) => slotInZone(meeting, plan.zone).day || []);
  const taken = new Set([...held, ...meetings.map(({ day }) => day).filter((day) => !plan.daysOff.includes(day))]);
  const daysOff = [...new Set([...plan.daysOff, ...listedOff])].filter((day) => !taken.has(day)).toSorted();
  const isRenumbered = meetings.some(({ key, number }) => number !== (stored.get(key)?.number ?? number));
  const hasDuplicates = new Set(meetings.map(({ number }) => number)).size < meetings.length;
  // Rows that are merely counted from 1 must not displace the season's other meetings.
  const isCounted = previous === undefined || page.sessions.every(({ number }, at) => number === at + 1);
  const needsNumbers = hasDuplicates || (isRenumbered && isCounted);
  const used = meetings.map(({ number = 0 }) => number).toSorted((a, b) => a - b);
  let last = -1;
  const numbers = used.map((number, at) => (last = needsNumbers && isCounted ? at + 1 : Math.max(number, last + 1)));
  // The page's numbers know nothing of the meetings that the group has cancelled, moved or added.
  const isOwn =
    needsNumbers || (previous?.text !== page.text && meetings.some(({ key, day }) => stored.has(key) && day));
  const sorted = inDateOrder(meetings).map((meeting, at) => (isOwn ? { ...meeting, number: numbers[at] } : meeting));
  return { ...plan, meetings: sorted, daysOff };
}

const hasOldPaper = ({ papers }: PlannedMeeting, { readings }: Session): boolean =>
  papers.some(({ id }) => readings.some((each) => each.id === id));

/** Returns the page's papers, if they are new and the file still has the old ones, or the questions about them. */
function replacement(meeting: PlannedMeeting, row: PlannedMeeting, was: PageSession | undefined, session: Session) {
  const known = [...session.readings, ...(was?.readings ?? [])];
  const isNew =
    row.papers.length > 0 &&
    !row.papers.some((paper) => known.some((other) => isSamePaper(paper, other) || startAtSameChapter(paper, other)));
  if (!isNew || !(hasOldPaper(meeting, session) || (session.readings[0] && session.points[0]))) return {};
  const fileOf = (title: string): string | undefined => meeting.papers.find((each) => each.title === title)?.file;
  return { title: row.title, short: "", papers: row.papers.map((paper) => ({ ...paper, file: fileOf(paper.title) })) };
}
