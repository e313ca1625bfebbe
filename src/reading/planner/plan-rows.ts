// Writes a plan as rows that can be pasted into a spreadsheet, and from there back into the planner.
import { collapseWhitespace } from "#base/text";
import { joinLocation } from "../publishing/location";
import type { Public } from "../publishing/privacy";
import { splitNotes } from "./notes";
import { inDateOrder, type Plan, type PlannedMeeting } from "./plan";

/** A spreadsheet would take a leading "=" for a formula, and a leading quote for the start of a quoted cell. */
function formatCell(value: string): string {
  const text = collapseWhitespace(value).replace(/^[=+@-]/, "'$&");
  return text.startsWith('"') ? `"${text.replaceAll('"', '""')}"` : text;
}

export function formatRows(
  { meetings, daysOff }: Public<Pick<Plan, "meetings" | "daysOff">>,
  noteColumns: readonly string[],
): string {
  const cellsOf = ({ status, title, presenter, papers, where, call, notes }: PlannedMeeting): readonly string[] => [
    status === "cancelled" ? `Cancelled: ${title}` : title,
    presenter,
    papers[0]?.link ?? "",
    joinLocation(where, call),
    ...splitNotes(notes, noteColumns).flatMap(({ column, text }) => (column === "" ? [] : text)),
  ];
  const rows = inDateOrder([
    ...meetings.map((meeting) => ({ ...meeting, cells: cellsOf(meeting) })),
    ...daysOff.map((day) => ({ day, time: "", cells: ["No meeting"] })),
  ]).map(({ day, cells }) => [day, ...cells]);
  const header = ["Date", "Paper", "Presenter", "Link", "Room", ...noteColumns];
  return [header, ...rows].map((cells) => header.map((_, at) => formatCell(cells[at] ?? "")).join("\t")).join("\n");
}
