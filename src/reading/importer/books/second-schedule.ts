// A page may list its meetings twice, as a plan and a log, or as dates and a curriculum. A layout reads only one of
// them, so the chapters in the other are joined to it here. Where the two disagree, the first stands, with a warning.
import { findNumericDates, parseDateTime, type PartialDate } from "#reading/dates/parse-date-time";
import { findDates } from "#reading/dates/dated-text";
import { chapterLabel } from "#reading/papers/books/chapter";
import { mergeRanges } from "#reading/papers/books/section-ranges";
import type { PageBuilder, SessionBuilder } from "../builders";
import { asSupplement, chaptersIn, readChapterLines, readChapters } from "./chapter-readings";

/** `second` was read from the lines that are in none of the page's sessions. */
export function joinSecondSchedule(page: PageBuilder, second: PageBuilder): void {
  readChapters(second);
  const rows = second.sessions.filter((row) => !row.isOff && chaptersIn(row).length > 0);
  // A single date is more likely a deadline or an announcement.
  if (rows.filter(({ when }) => when !== "").length < 2) return;
  readChapterLines(page.sessions);
  const own = [...page.sessions];
  const days = new Map([...daysOf(own), ...daysOf(rows)]);
  const onSameDay = (row: SessionBuilder): SessionBuilder | undefined =>
    own.find((session) => isSameDay(days.get(session), days.get(row)));
  const sharesNumbers = rows.some((row) => row.number !== undefined && onSameDay(row)?.number === row.number);
  for (const row of rows) {
    const twin =
      onSameDay(row) ?? own.find(({ number }) => sharesNumbers && number !== undefined && number === row.number);
    const session = twin ?? page.addSession(row.title, row.lines[0] ?? 0);
    if (session.isOff) continue;
    if (twin) completeFrom(twin, row);
    else {
      session.readings = row.readings;
      session.warning = row.warning ?? "This is from a second schedule on the page. Remove it if it is out of date.";
      session.part = row.part;
      if (sharesNumbers) session.number = row.number;
    }
    if (session.when === "") session.set("date", row.when);
    if (session.presenter === "") session.set("presenter", row.presenter);
    for (const at of row.lines) {
      session.claim(at);
      const cells = second.cells.get(at);
      if (cells) page.cells.set(at, cells);
    }
  }
}

function daysOf(sessions: readonly SessionBuilder[]): readonly (readonly [SessionBuilder, PartialDate | undefined])[] {
  const dayFirst = sessions.some(({ when }) => findNumericDates(when)[0]?.dayFirst);
  return sessions.map((session) => [session, parseDateTime(findDates(session.when)[0] ?? "", dayFirst).days[0]]);
}

const isSameDay = (one: PartialDate | undefined, other: PartialDate | undefined): boolean =>
  one !== undefined &&
  one.day === other?.day &&
  one.month === other.month &&
  (one.year ?? other.year) === (other.year ?? one.year);

const labelOf = (session: SessionBuilder): string =>
  chapterLabel({ ranges: mergeRanges(chaptersIn(session).flatMap(({ ranges }) => ranges)) }).toLowerCase();

function completeFrom(session: SessionBuilder, row: SessionBuilder): void {
  if (chaptersIn(session).length === 0) {
    session.readings = [...row.readings, ...session.readings].map(asSupplement);
    if (/^see\b/i.test(session.title)) session.title = row.title;
    session.warning = row.warning;
  } else if (labelOf(session) !== labelOf(row))
    session.warning = `Another schedule on the page gives ${labelOf(row)} for this meeting.`;
}
