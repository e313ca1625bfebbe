// Compares a plan with the sheet that was pasted into it. The differences are derived from those two alone, so none
// can be missed, whichever edits and merges led to the plan.
import { isSamePaper, paperName, startAtSameChapter } from "../papers/identity/same-paper";
import { editPlan, type PlanEdit } from "./edit-plan";
import { withColumnsOf } from "./notes";
import { findMeeting, isOpen, type Plan, type PlannedMeeting, plannedMeetings, type PlannedPaper } from "./plan";
import { formatDay } from "./review-plan";

export interface Sheet {
  /** Each row has the key of the meeting that it was matched with, which the plan may lack. */
  readonly rows: readonly PlannedMeeting[];
  /** The columns that the rows' notes come from. */
  readonly columns: readonly string[];
}

interface Difference {
  readonly key: string;
  readonly field: "meeting" | "date" | "paper" | "presenter" | "room" | "call" | "notes";
  /** The meeting's name, followed by both values. */
  readonly text: string;
  /** Gives the plan the sheet's value. */
  readonly edit: PlanEdit;
}

export function findDifferences(plan: Plan, sheet: Sheet): readonly Difference[] {
  const { rows } = sheet;
  const unlisted = new Set(plannedMeetings(plan).filter(({ key }) => !rows.some((row) => row.key === key)));
  const listed = rows.flatMap((row): readonly Difference[] => {
    // A meeting that was removed and then added again has another key.
    const meeting = findMeeting(plan, row.key) ?? [...unlisted].find(({ title }) => title === row.title);
    const slot = { day: row.day, time: row.time || (row.day && (meeting?.time || plan.time)) };
    if (!meeting) {
      const edit = { kind: "insert", meeting: { ...row, ...slot } } as const;
      return [difference(row, "meeting", "removed", formatSlot(row), edit)];
    }
    unlisted.delete(meeting);
    return meeting.status === "cancelled"
      ? [difference(meeting, "meeting", "cancelled", formatSlot(row), { kind: "date", key: meeting.key, slot })]
      : compareCells(plan, meeting, row, sheet);
  });
  // A few pasted rows say nothing about the weeks before and after them.
  const isExcerpt = rows.length * 2 < plannedMeetings(plan).length;
  const isCovered = ({ day }: PlannedMeeting): boolean =>
    !isExcerpt || (rows.some((row) => row.day !== "" && row.day <= day) && rows.some((row) => row.day >= day));
  // A sheet loses its private rows before it is read.
  const missing = rows.length === 0 ? [] : [...unlisted].filter((each) => isCovered(each) && !each.isPrivate);
  return [
    ...listed,
    ...missing.map((each) => difference(each, "meeting", formatSlot(each), "not", { kind: "remove", key: each.key })),
  ];
}

/** Takes the sheet's value in every difference. */
export function followSheet(plan: Plan, sheet: Sheet): Plan {
  const resolve = (from: Plan): Plan => findDifferences(from, sheet).reduce((to, { edit }) => editPlan(to, edit), from);
  // The cells of a cancelled meeting are compared only once it is restored.
  return resolve(resolve(plan));
}

function difference(
  { key, short, title }: PlannedMeeting,
  field: Difference["field"],
  here: string,
  there: string,
  edit: PlanEdit,
): Difference {
  return { key, field, edit, text: `${short || title}: ${here} here, but ${there} in the sheet` };
}

const formatSlot = ({ day, time }: PlannedMeeting, withTime = false): string =>
  day === "" ? "undated" : `on ${formatDay(day)} ${day.slice(0, 4)}${withTime && time ? ` at ${time}` : ""}`;

const quote = (text: string | undefined, noun: string): string => (text ? `“${text}”` : `no ${noun}`);

/** An empty cell counts only if another row fills that column. */
function compareCells(plan: Plan, meeting: PlannedMeeting, row: PlannedMeeting, sheet: Sheet): readonly Difference[] {
  const { key } = meeting;
  const hasColumn = (field: "day" | "presenter" | "where" | "call"): boolean => sheet.rows.some((each) => each[field]);
  const isRetimed = row.time !== "" && row.time !== meeting.time;
  const slot = { day: row.day, time: row.time || (row.day && (meeting.time || plan.time)) };
  const notes = withColumnsOf(meeting.notes, row.notes, sheet.columns);
  const text = (label: "presenter" | "room" | "call" | "notes", value = ""): Difference | false => {
    const field = label === "room" ? "where" : label;
    const own = meeting[field] ?? "";
    const edit = { kind: "describe", key, field, text: value } as const;
    return own !== value && difference(meeting, label, quote(own, label), quote(value, label), edit);
  };
  const areTitlesSame = meeting.title === row.title;
  const papersOf = ({ title, papers }: PlannedMeeting): string =>
    papers.map((each) => `“${each.title}”${areTitlesSame && each.link ? ` (${each.link})` : ""}`).join(" and ") ||
    quote(isOpen({ title, papers }) ? "" : title, "paper");
  return [
    hasColumn("day") &&
      (row.day !== meeting.day || isRetimed) &&
      difference(meeting, "date", formatSlot(meeting, isRetimed), formatSlot(row, true), { kind: "date", key, slot }),
    !hasPapersOf(meeting, row) &&
      difference(meeting, "paper", papersOf(meeting), papersOf(row), {
        kind: "papers",
        key,
        ...papersFrom(meeting, row),
      }),
    hasColumn("presenter") && text("presenter", row.presenter),
    hasColumn("where") && row.where !== (meeting.where || plan.where) && text("room", row.where),
    hasColumn("call") && row.call !== (meeting.call || plan.call) && text("call", row.call),
    text("notes", notes),
  ].filter((each) => each !== false);
}

/** A title that is only a link agrees with any title for that link. */
const agrees = (own: PlannedPaper, listed: PlannedPaper): boolean =>
  (listed.link === "" || listed.link === own.link) &&
  (paperName(own) === paperName(listed) || listed.title === listed.link);

/** The meeting may have further papers, or a paper on the row's subject. */
function hasPapersOf(meeting: PlannedMeeting, row: PlannedMeeting): boolean {
  if (row.papers.length > 0) return row.papers.every((listed) => meeting.papers.some((own) => agrees(own, listed)));
  return isOpen(row) ? isOpen(meeting) : paperName(meeting) === paperName(row);
}

/** Returns the row's papers. One that the meeting has already keeps its id, and with it its notes. */
function papersFrom(meeting: PlannedMeeting, row: PlannedMeeting): Pick<PlannedMeeting, "title" | "papers"> {
  const free = new Set(meeting.papers);
  const papers = row.papers.map((listed) => {
    const own =
      [...free].find((each) => isSamePaper(each, listed)) ?? [...free].find((each) => startAtSameChapter(each, listed));
    if (own) free.delete(own);
    return own ? { ...own, title: listed.title, link: listed.link || own.link } : listed;
  });
  return { title: row.title, papers };
}
