// Turns the rows of a table into sessions: normally one each, but a row may continue the one above or hold two.
import { weekdayPattern } from "#reading/dates/parse-date-time";
import { splitLeadingDate, containsOneDate, isOnlyDate } from "#reading/dates/dated-text";
import { isDayOff, mentionsNoMeeting, namesOnlyOccasion } from "#reading/dates/no-meeting";
import type { PageBuilder, SessionBuilder } from "../builders";
import { LimitError, sessionsMax, tooManySessions } from "../limits";
import { type ColumnKind, normaliseColumnName } from "../text/column-names";
import { findLinks } from "../text/links";
import { splitPipeRow, pipeTableEnd } from "../text/pipe-table";
import { isPlaceholder, splitCellLines, stripMarkup } from "../text/plain";
import { currentValue, withPlainValues } from "./amendments";
import { withChaptersNamed } from "./chapter-cells";
import { columnOrigin, inferColumns, isScheduleTable, type TableRow, type SourceTable } from "./columns";
import { type ScheduleCell, hasCellContent, readCells } from "./row-cells";
import { applyLineRole, SessionBodyReader } from "./session-body";
import { startsWithChapter } from "../books/chapter-text";

const numberedColumn = (at: number): string => `Column ${at + 1}`;

/** Builds a table from its rows. A first row with a date or a link is data, and the columns are then numbered. */
export function tableFromRows([first, ...rest]: readonly [TableRow, ...TableRow[]]): SourceTable {
  // Markdown demands a header, so a table that was pasted may have an empty one above its own.
  const [second, ...body] = rest;
  if (first.cells.join("") === "" && second?.cells.some((cell) => /^date$/i.test(stripMarkup(cell))))
    return tableFromRows([second, ...body]);
  const isData =
    first.cells.some(isOnlyDate) || first.cells.some((cell) => /https?:/.test(cell) && !/^\[\w+\]\(\S+$/.test(cell));
  const names = first.cells.map((cell, at) => (isData ? "" : stripMarkup(cell)) || numberedColumn(at));
  return { line: first.from, names, rows: withRepeatsFilled(isData ? [first, ...rest] : rest) };
}

const sameAsAbove = /^(?:[〃"”″]|''|同上|ditto|(?:same )?as above)$/i;

function withRepeatsFilled(rows: readonly TableRow[]): readonly TableRow[] {
  let above: readonly string[] = [];
  return rows.map((row) => {
    above = row.cells.map((cell, at) => (sameAsAbove.test(cell) && above[at]) || cell);
    return { ...row, cells: above };
  });
}

/** Returns the pipe table whose header is at `at`, and the index after its last line. */
export function pipeTableAt({ lines }: PageBuilder, at: number): (SourceTable & { readonly end: number }) | undefined {
  const end = pipeTableEnd(lines, at);
  if (end === undefined) return undefined;
  const row = (from: number): TableRow => ({ cells: splitPipeRow(lines[from] ?? ""), from, to: from + 1 });
  return { ...tableFromRows([row(at), ...lines.slice(at + 2, end).map((_, index) => row(at + 2 + index))]), end };
}

/** Infers a table's columns and offers them for correction. */
export function inferAndRecordColumns(page: PageBuilder, table: SourceTable): readonly ColumnKind[] {
  const { line, names } = table;
  const columns = inferColumns(table, page.corrections);
  if (!page.tables.some((other) => other.line === line))
    page.tables.push({ line, columns: names.map((name, at) => ({ name, column: columns[at] ?? "other" })) });
  return columns;
}

/** Adds the table's sessions to the page. Returns false, having added none, if the table is not a schedule. */
export function readTable(page: PageBuilder, table: SourceTable, allowsUndated: boolean): boolean {
  const { names, rows, isPlain = false } = table;
  // A row may continue the one above, so only dated ones are sure to be sessions.
  if (
    rows.length > sessionsMax &&
    rows.filter(({ cells }) => cells.slice(0, 2).some(containsOneDate)).length > sessionsMax
  )
    throw new LimitError(tooManySessions);
  const columns = inferAndRecordColumns(page, table);
  const isChosen = names.some((name) => Object.hasOwn(page.corrections.columns, name));
  if (!isChosen && readCalendarGrid(page, table)) return true;
  const isAssigned = isChosen && columns.some((column) => column !== "other");
  if (rows.length === 0 || !(isAssigned || isScheduleTable(columns, allowsUndated))) return false;
  const lastHeading = names.findLastIndex((name, at) => name !== numberedColumn(at));
  const kindAt = (at: number): Omit<ScheduleCell, "text"> => {
    const name = names[at] ?? numberedColumn(at);
    const column = columns[at] ?? "other";
    const isSurplus = column === "other" && at > lastHeading && (lastHeading >= 0 || at >= names.length);
    return { name, column, isPlain, origin: isSurplus ? "surplus" : columnOrigin(name, column, page.corrections) };
  };
  const kinds = names.map((_, at) => kindAt(at));
  const written = rows.map(({ cells }): readonly ScheduleCell[] => {
    const overflow = cells.slice(names.length).filter(Boolean).join(", ");
    return [
      ...kinds.map((kind, at) => ({ ...kind, text: withPlainValues(cells[at] ?? "", kind.column) })),
      ...(overflow === "" ? [] : [{ ...kindAt(names.length), text: overflow }]),
    ];
  });
  const cellRows = withChaptersNamed(written.map((cells) => cells.map(amended)));
  rows.forEach(({ from, to }, index) => {
    // A data file may have several rows on one line.
    const earlier = rows[index - 1]?.from === from ? (page.cells.get(from) ?? []) : [];
    for (let at = from; at < to; at++) page.cells.set(at, at === from ? [...earlier, ...(cellRows[index] ?? [])] : []);
  });
  const continues = continuations(cellRows);
  const lastDated = cellRows.findLastIndex((cells) => !isUndecided(textOf(cells, "date") || "?"));
  let previous: SessionBuilder | undefined;
  rows.forEach((row, index) => {
    const cells = cellRows[index] ?? [];
    const role = page.roleOf(row.from);
    if (role !== "session" && role !== "text" && isSyntax(cells)) return;
    if (role === "text" || (role !== "session" && isNote(cells))) return page.keep(row.from, row.to);
    if (previous !== undefined && !previous.isOff && continues[index] === true && role === undefined) {
      for (let at = row.from; at < row.to; at++) previous.claim(at);
      return readCells(previous, cells);
    }
    for (const meeting of meetingsIn(cells)) {
      const session = page.addSession("", row.from, row.to);
      session.dateColumn = `${table.line} ${meeting.find(({ column }) => column === "date")?.name}`;
      if (role !== "session" && isOff(meeting)) readDayOff(session, meeting);
      else readCells(session, meeting);
      const isDateBlank = textOf(meeting, "date") === "" || isDittoMark(textOf(meeting, "date"));
      if (session.when === "" && isDateBlank && index < lastDated && !session.isOff)
        session.set("date", previous?.when ?? "");
      if (role !== undefined) applyLineRole(page, session, row.from, role);
      previous = session;
    }
  });
  return true;
}

/** Under a date, a dash may stand for the same day. "TBD" and "?" never do. */
const isDittoMark = (text: string): boolean => /^[-–—]+$/.test(stripMarkup(text));
const isUndecided = (date: string): boolean => isPlaceholder(date) && !isDittoMark(date);

function amended(cell: ScheduleCell): ScheduleCell {
  const text = currentValue(cell.text, cell.column);
  return text === cell.text.trim() ? cell : { ...cell, text, written: cell.text };
}

const textOf = (cells: readonly ScheduleCell[], ...kinds: readonly ColumnKind[]): string =>
  cells.flatMap((cell) => (kinds.includes(cell.column) && hasCellContent(cell) ? [cell.text] : [])).join(" ");

/**
 * Marks the rows that only add a paper to the row above, as under a merged date cell. Undated rows at the end may be
 * a backlog instead, so they are joined only if no more of them are needed than elsewhere in the table.
 */
function continuations(rows: readonly (readonly ScheduleCell[])[]): readonly boolean[] {
  const groups: (readonly ScheduleCell[])[][] = [];
  for (const row of rows) {
    const [first = []] = groups.at(-1) ?? [];
    const repeats = (kind: ColumnKind): boolean => ["", textOf(first, kind)].includes(textOf(row, kind));
    const isAnchored = textOf(first, "date", "number") !== "" && textOf(first, "paper", "topic") !== "";
    const isCopy = containsOneDate(textOf(row, "date")) && row.every(({ text }, at) => text === first[at]?.text);
    const addsPaper =
      !isUndecided(textOf(row, "date")) &&
      (["date", "time", "number"] as const).every(repeats) &&
      (textOf(row, "paper") === "" ? startsWithChapter(textOf(row, "topic")) : repeats("topic"));
    if (isCopy || (isAnchored && addsPaper)) groups.at(-1)?.push(row);
    else groups.push([row]);
  }
  const last = groups.findLastIndex(([row = []]) => row.some(hasCellContent));
  const longest = Math.max(1, ...groups.map((group, at) => (at === last ? 1 : group.length)));
  return groups.flatMap((group, at) =>
    group.map((row, index) => index > 0 && (at !== last || group.length <= longest || textOf(row, "date") !== "")),
  );
}

/** Whether the row is a rule, a repeated header or part of a template. */
const isSyntax = (cells: readonly ScheduleCell[]): boolean =>
  cells.every(({ text }) => /^[\s:=+-]*$/.test(text)) ||
  cells.every(({ text, name }) => stripMarkup(text) === name) ||
  /\{[{%]/.test(textOf(cells, "date"));

/** Whether the row is a note or a heading. A date with nothing beside it is an open slot instead. */
function isNote(cells: readonly ScheduleCell[]): boolean {
  if (textOf(cells, "date") !== "" && isOff(cells)) return false;
  const filled = cells.filter((cell) => hasCellContent(cell) && (!isPlaceholder(cell.text) || /tb/i.test(cell.text)));
  const subjects = filled.filter(({ column }) => !["date", "time", "number", "other"].includes(column));
  const isUnlinked = !filled.some(({ text }) => findLinks(text).length > 0);
  if (containsOneDate(textOf(cells, "date")))
    return (
      subjects.length === 0 &&
      isUnlinked &&
      filled.some(({ column, text }) => column === "other" && !notSubject.test(stripMarkup(text)))
    );
  const isHeading = filled.length === 1 && (subjects.length === 0 || /^\*\*.*\*\*$/.test(filled[0]?.text ?? ""));
  return (isHeading && isUnlinked) || !/\S/.test(textOf(cells, "date", "topic", "paper", "link", "number"));
}

/** Splits a row with the columns "date1, title1, date2, title2" into two meetings that share the other columns. */
function meetingsIn(cells: readonly ScheduleCell[]): readonly (readonly ScheduleCell[])[] {
  const suffixOf = ({ name }: ScheduleCell): string | undefined =>
    name.startsWith("Column") ? undefined : /\p{L}[\s_-]?(\d)$/u.exec(name)?.[1];
  const suffixes = new Set(cells.filter(({ column }) => column === "date").map(suffixOf));
  if (suffixes.size < 2 || suffixes.has(undefined)) return [cells];
  const meetings = [...suffixes].map((suffix) =>
    cells.filter((cell) => suffixOf(cell) === suffix || !suffixes.has(suffixOf(cell))),
  );
  return meetings.filter((meeting, at) => at === 0 || textOf(meeting, "date") !== "");
}

/** Whether a row has a presenter or a link, which makes even a subject such as "Passover" a meeting's. */
const hasMeetingDetails = (cells: readonly ScheduleCell[]): boolean =>
  cells.some(({ column, text }) =>
    column === "presenter"
      ? !isPlaceholder(text) && !mentionsNoMeeting(stripMarkup(text))
      : /^(?:paper|topic|link)$/.test(column) && findLinks(text).length > 0,
  );

/** "Cancelled" in any cell, or a struck-out date, cancels a meeting. "Holiday party afterwards" does not. */
function isOff(cells: readonly ScheduleCell[]): boolean {
  const filled = cells.filter((cell) => cell.column !== "date" && hasCellContent(cell));
  const valueOf = ({ name, text }: ScheduleCell): string =>
    /^(?:true|yes|x)$/i.test(text) ? normaliseColumnName(name) : text;
  const isStruck = /^~~?[^~]+~~?$/.test(textOf(cells, "date"));
  const isOnlyReason = filled.length > 0 && filled.every(({ name }) => /^reason$/i.test(name));
  const subjects = filled.filter(({ column, text }) => /^(?:paper|topic)$/.test(column) && !isPlaceholder(text));
  const titles = hasMeetingDetails(filled) ? subjects.filter(({ text }) => namesOnlyOccasion(stripMarkup(text))) : [];
  const isNotice = (cell: ScheduleCell): boolean => !titles.includes(cell) && isDayOff(stripMarkup(valueOf(cell)));
  if (isStruck || isOnlyReason || filled.some(isNotice)) return true;
  const texts = (subjects.length > 0 ? subjects : filled)
    .filter((cell) => !titles.includes(cell))
    .map(({ text }) => text);
  return (
    texts.every((text) => findLinks(text).length === 0) && texts.some((text) => mentionsNoMeeting(stripMarkup(text)))
  );
}

function readDayOff(session: SessionBuilder, cells: readonly ScheduleCell[]): void {
  const texts = cells
    .filter(({ column }) => !["date", "time", "number"].includes(column))
    .map(({ text }) => stripMarkup(text));
  session.title = texts
    .filter((text) => text !== "" && !isPlaceholder(text) && !containsOneDate(text) && !/^(?:true|false)$/.test(text))
    .join(", ");
  session.set("date", stripMarkup(textOf(cells, "date")));
  session.isOff = true;
  session.isRow = true;
}

const notSubject = new RegExp(`^(?:true|false|\\P{L}*|${weekdayPattern})$`, "iu");

/** Reads a table laid out like a calendar, in which each cell starts with its own date. */
function readCalendarGrid(page: PageBuilder, { rows }: SourceTable): boolean {
  const days = rows.flatMap((row) =>
    row.cells.flatMap((cell, column) => {
      const [first = "", ...more] = splitCellLines(cell);
      const dated = splitLeadingDate(first);
      return dated === undefined
        ? []
        : [{ row, column, when: dated.when, lines: splitCellLines([dated.rest, ...more].join("\n")) }];
    }),
  );
  const busy = days.filter(({ lines }) => lines.length > 0);
  const filled = rows.flatMap(({ cells }) => cells.filter((text) => hasCellContent({ text })));
  if (new Set(busy.map(({ column }) => column)).size < 2 || days.length * 2 <= filled.length) return false;
  for (const { row, when, lines } of busy) {
    const session = page.addSession("", row.from, row.to);
    const body = new SessionBodyReader(page, session);
    session.set("date", when);
    for (const line of lines) body.read(row.from, line);
    body.finish();
    session.isOff = session.readings.length === 0 && mentionsNoMeeting(session.title);
  }
  return true;
}
