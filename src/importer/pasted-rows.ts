// Reads rows that were pasted into the planner from a spreadsheet or a dated list.
import { findDates, isOnlyDate, isOnlyTime, splitLeadingDate } from "../reading/dates/dated-text";
import type { NewMeeting } from "../reading/planner/edit-plan";
import type { LibraryPaper } from "../reading/planner/plan";
import { slotInZone } from "../reading/planner/read-plan";
import { weekdayOf } from "../reading/planner/rhythm";
import { doubtsOf } from "./audit/doubts";
import { noCorrections } from "./corrections";
import type { GroupPage, PageSession } from "./page";
import { withKnownDetails } from "./pasted-papers";
import { extraColumnLabel, extraColumns } from "./public-lines";
import { readGroupPage } from "./read-page";
import { findLinks, isWebUrl } from "./text/links";
import { withoutBullet } from "./text/plain";

export interface PastedRows {
  readonly meetings: readonly NewMeeting[];
  readonly daysOff: readonly string[];
  /** The place that all the meetings share, if there is one. */
  readonly where: string;
  readonly dateOrder: GroupPage["dateOrder"];
  /** The importer's doubts, and whatever the planner has no field for. */
  readonly remarks: readonly string[];
}

interface Context {
  readonly library: readonly LibraryPaper[];
  readonly today: string;
  readonly zone: string;
  /** The user's answer, if the dates can be read either way. */
  readonly dayFirst?: boolean | undefined;
}

const NAME_LENGTH_MAX = 24;

/** A date within a title, as in "The Outage of 4 October 2021", does not make a schedule. */
function isSchedule(text: string): boolean {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  const isRow = (line: string): boolean =>
    /\S\t+\S/.test(line) || findDates(line).some((date) => /(?:^\W*|[,;|:(–—-]\s*)$/.test(line.split(date)[0] ?? ""));
  return lines.filter(isRow).length * 2 >= Math.max(1, lines.length);
}

/**
 * Adds the header that copied rows often lack. Unlike a page, they are known to be a schedule, so the first column of
 * words holds the papers and the second their presenters, unless the second is too long for names.
 */
function withHeader(text: string): string {
  const rows = text
    .split(/\r?\n/)
    .filter((line) => line.trim() !== "")
    .map((line) => {
      const dated =
        line.includes("\t") || findLinks(line).length > 0 ? undefined : splitLeadingDate(withoutBullet(line));
      return dated ? [dated.when, dated.rest] : line.split("\t");
    });
  if (!rows.every(({ length }) => length > 1) || !rows[0]?.some((cell) => isOnlyDate(cell.trim()))) return text;
  const columns = rows[0].map((_, at) => rows.flatMap((row) => row[at]?.trim() || []));
  const worded = columns.filter(
    ([cell = ""]) => /\p{L}{2}/u.test(cell) && !isOnlyDate(cell) && !isOnlyTime(cell) && !isWebUrl(cell),
  );
  const [first, second] = worded.map((cells) => cells.join("").length / cells.length);
  const isSwapped = (second ?? 0) > 2 * (first ?? 0) && (second ?? 0) > NAME_LENGTH_MAX;
  const names = columns.map((cells, at) => {
    const [cell = ""] = cells;
    if (isOnlyDate(cell)) return "Date";
    if (isOnlyTime(cell)) return "Time";
    return isWebUrl(cell)
      ? "Link"
      : ((isSwapped ? ["Presenter", "Paper"] : ["Paper", "Presenter"])[worded.indexOf(cells)] ?? `Column ${at + 1}`);
  });
  return [names, ...rows].map((row) => row.join("\t")).join("\n");
}

/** A group keeps to its weekday, so of two possible date orders, the one with fewer weekdays is the better guess. */
function readRows(text: string, { today, zone, dayFirst }: Context): GroupPage {
  const read = (order: boolean | undefined): GroupPage =>
    readGroupPage(text, "", { today, place: zone, corrections: { ...noCorrections, dayFirst: order } });
  const page = read(dayFirst);
  if (!page.dateOrder?.isGuess) return page;
  const other = read(!page.dateOrder.dayFirst);
  const weekdays = ({ sessions }: GroupPage): number =>
    new Set(sessions.map(({ meeting = "" }) => meeting && weekdayOf(slotInZone(meeting, zone).day))).size;
  return weekdays(other) < weekdays(page) ? other : page;
}

/** Returns undefined if the text is only a list of papers. Rows that cannot be read yield a remark and no meeting. */
export function readPastedRows(text: string, context: Context): PastedRows | undefined {
  if (!isSchedule(text)) return undefined;
  const { zone } = context;
  const page = readRows(withHeader(text), context);
  // Two columns without dates are most likely titles and their links.
  if (page.sessions.length === 0 && text.split("\n").every((line) => /^\s*$|^[^\t]+\t+https?:\S+\s*$/.test(line)))
    return undefined;
  const places = new Set(page.sessions.flatMap(({ where }) => where ?? []));
  const isUndated = page.sessions.every(({ meeting, when }) => (meeting ?? when) === undefined);
  const doubts = doubtsOf(page).filter(({ problem }) => !(isUndated && /date/i.test(problem)));
  const omitted = [
    ...extraColumns(page).map((name) => extraColumnLabel(page, name)),
    ...(places.size > 1 ? ["places"] : []),
    ...(page.sessions.some(({ readings }) => readings.some(({ role }) => role === "related"))
      ? ["optional readings"]
      : []),
    ...(page.sessions.some(({ slides, recording }) => slides ?? recording) ? ["slides and recordings"] : []),
    ...(page.sessions.some(({ groups, record }) => groups.length + record.length > 0) ? ["discussion points"] : []),
  ];
  return {
    meetings: page.sessions.map((session) => meetingOf(session, context)),
    daysOff: page.cancelled.flatMap(({ meeting }) => slotInZone(meeting ?? "", zone).day || []),
    where: places.size === 1 ? [...places].join() : "",
    dateOrder: page.dateOrder,
    remarks: [
      ...(page.cause === undefined ? [] : [`These rows cannot be read. ${page.cause}`]),
      ...doubts.map(({ problem, findings }) => `${problem}: ${findings.map((each) => each.text).join("; ")}`),
      ...(omitted.length === 0 ? [] : [`Not added: ${omitted.join(", ")}. Importing a saved file keeps everything.`]),
    ],
  };
}

function meetingOf({ title, meeting = "", presenter = "", readings }: PageSession, context: Context): NewMeeting {
  const assigned = readings.filter(({ role }) => role !== "related");
  const added = assigned.map(({ role: _, link = "", ...paper }) =>
    withKnownDetails({ ...paper, link }, context.library),
  );
  const first = title === assigned[0]?.title ? added[0] : undefined;
  const slot = slotInZone(meeting, context.zone);
  return {
    ...slot,
    status: slot.day !== "" && slot.day < context.today ? "past" : "planned",
    title: first?.paper.title ?? title,
    short: first?.name ?? "",
    presenter,
    papers: added.map(({ paper }) => paper),
  };
}
