// Recognises an import in which most meetings went wrong, so that it must not be saved.
import { containsOneDate, isOnlyDate } from "#reading/dates/dated-text";
import { vacancyPattern } from "../layouts/row-cells";
import type { GroupPage } from "../page";
import { isProse, type MarkedLine, markLines, unreportedIn } from "./lines";
import { pageRows } from "./rows";

/** Fewer failures are quick to correct by hand. */
const failuresMin = 4;
/** Fewer open slots with a remark below them are common in a short season. */
const emptiedMin = 3;
/** A meeting's own text may mention this many other dates, such as deadlines. More mean that it swallowed meetings. */
const otherDatesMax = 3;

const wayForward =
  "Copy the schedule into a spreadsheet with one row per meeting and the columns Date and Paper, or ask an assistant to convert it to schedule JSON, and import that instead.";

/** Returns why the import cannot be saved, or undefined if most of the source was understood. */
export function describeMisreading(page: GroupPage, lines = markLines(page, pageRows(page))): string | undefined {
  if (hasUnmatchedDates(page, lines))
    return `Most of this schedule could not be read: its dates were not matched with their meetings. ${wayForward}`;
  return hasEmptiedMeetings(page, lines) || isMostlyOtherText(page, lines)
    ? `Most of this schedule could not be read: its text was left unused. ${wayForward}`
    : undefined;
}

/** Whether most meetings came out as open slots, although there is unused text below their dates. */
function hasEmptiedMeetings(page: GroupPage, lines: readonly MarkedLine[]): boolean {
  const positions = new Map(lines.map(({ index }, at) => [index, at]));
  const emptied = page.sessions.filter(({ isOpenSlot }, at) => {
    const last = page.sources[at]?.lines.findLast((index) => positions.has(index));
    const next = lines[(positions.get(last ?? -1) ?? NaN) + 1];
    if (!isOpenSlot || next?.rows.length !== 0) return false;
    return !/^\s*#/.test(next.text) && !vacancyPattern.test(next.text) && unreportedIn(page, next).length > 0;
  });
  return emptied.length >= emptiedMin && 2 * emptied.length > page.sessions.length;
}

/** Whether a page without dates has far more unused list items than meetings, as a project's README has. */
function isMostlyOtherText(page: GroupPage, lines: readonly MarkedLine[]): boolean {
  const { sessions } = page;
  if (sessions.length === 0 || sessions.some(({ meeting }) => meeting !== undefined)) return false;
  const unused = lines.filter(
    (line) => line.rows.length === 0 && !isProse(line) && unreportedIn(page, line).length > 0,
  );
  return unused.length >= 2 * Math.max(failuresMin, sessions.length);
}

/** Whether more than half of the meetings that the source seems to have were missed or lost their dates. */
function hasUnmatchedDates(page: GroupPage, lines: readonly MarkedLine[]): boolean {
  const dated = lines.filter((line) => unreportedIn(page, line).some(({ kind }) => kind === "date"));
  const rows = page.sessions.map(({ meeting, title }, at) => {
    const own = dated.filter(({ index }) => page.sources[at]?.lines.includes(index)).length;
    // A cell with nothing but a date may say when the paper was published or suggested.
    const texts = [title, ...(page.sources[at]?.cells ?? []).flatMap(({ name, text }) => (name === "" ? [] : text))];
    const hasLostDate = own > 0 || texts.some((text) => containsOneDate(text) && !isOnlyDate(text));
    return { own, isUndated: meeting === undefined, hasLostDate };
  });
  const swallowing = rows.filter(({ own }) => own > otherDatesMax);
  const missed =
    dated.filter((line) => line.rows.length === 0).length + swallowing.reduce((sum, { own }) => sum + own, 0);
  const undated = rows.filter(({ isUndated }) => isUndated);
  // A list of papers without dates is no failure, unless the source did have dates.
  const hasLostDates = missed + undated.filter(({ hasLostDate }) => hasLostDate).length >= failuresMin;
  const failures = missed + (hasLostDates ? undated.length : 0);
  return rows.length > 0 && failures >= failuresMin && 2 * failures > rows.length + missed;
}
