// Lays the source beside the schedule. Each line belongs to the rows that it supplied, and whatever those rows do not
// contain is marked. The marks are derived from the text and the fields alone, so they hold for every layout.
import { addToGroup } from "#base/maps";
import { containsOneDate, findDates } from "#reading/dates/dated-text";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { mentionsChapter } from "../books/chapter-mentions";
import { guessesOf } from "../guesses";
import { describeDoubts, type GroupPage, type LineReport, type PageTable } from "../page";
import { describeReadingDoubts, omitsSources } from "../reading-doubts";
import { findLinks } from "../text/links";
import { bulletPattern } from "../text/plain";
import { fieldsOf, joinFields, pageRows, type ScheduleRow } from "./rows";
import { type Fields, type Span, splitIntoSpans, type UnusedText } from "./spans";

export interface MarkedLine {
  /** The index in `importReport`, and the line's number in the file, which several lines of an HTML page may share. */
  readonly index: number;
  readonly number: number;
  readonly text: string;
  /** The keys of the rows that the line belongs to. */
  readonly rows: readonly string[];
  /** A line outside a table has one cell, without a name. */
  readonly cells: readonly { readonly name: string; readonly spans: readonly Span[] }[];
  /** The table that starts at this line. */
  readonly table: PageTable | undefined;
  /** The line holds the names of that table's columns. */
  readonly isHeader: boolean;
}

export const unusedIn = ({ cells }: Pick<MarkedLine, "cells">): readonly UnusedText[] =>
  cells.flatMap(({ spans }) => spans.flatMap(({ unused }) => unused ?? []));

/** Like `unusedIn`, but omits week numbers, and cells under a marked heading unless they may name a paper. */
export function unreportedIn({ tables }: GroupPage, line: MarkedLine): readonly UnusedText[] {
  const table = line.rows.length > 0 ? tables.findLast((each) => each.line <= line.index) : undefined;
  const omitted = table?.columns.filter((each) => isExtraColumn(each) || each.column === "number") ?? [];
  return line.cells.flatMap((cell) => {
    const unused = unusedIn({ cells: [cell] });
    const isLinked = cell.spans.some(({ text }) => text.endsWith("](…)"));
    return omitted.some(({ name }) => name === cell.name)
      ? unused.filter((each) => mayNamePaper(each, isLinked))
      : unused;
  });
}

const titleWordsMin = 3;

function mayNamePaper({ value }: UnusedText, isLinked: boolean): boolean {
  const title = findLinks(value)[0]?.label ?? value;
  return (isLinked && title.split(" ").length >= titleWordsMin) || resolvePaper({ title }).known !== undefined;
}

const isExtraColumn = ({ name, column }: PageTable["columns"][number]): boolean =>
  column === "other" && !/^Column \d+$/.test(name);

const isMereWords = ({ kind, value }: UnusedText): boolean => kind === "words" && !mentionsChapter(value);

/** Whether a line is ordinary text outside the schedule: no date, chapter, link, heading, list item or table row. */
export const isProse = (line: MarkedLine): boolean =>
  line.rows.length === 0 &&
  line.table === undefined &&
  line.cells.length === 1 &&
  !/^\s*[#|]/.test(line.text) &&
  !bulletPattern.test(line.text) &&
  unusedIn(line).every(isMereWords);

/** Omits blank lines and syntax. */
export function markLines(page: GroupPage, rows: readonly ScheduleRow[]): readonly MarkedLine[] {
  const { title, group, description, book } = page.season;
  // A dated heading that became the season's name may have been meant for a meeting.
  const seasonFields = fieldsOf(
    book?.title,
    book?.link,
    ...[title, group, description].filter((text) => !containsOneDate(text)),
  );
  const owners = ownersOf(page, rows);
  const excerpts = new Map(rows.map((row) => [row, hasCells(page, row) ? [] : firstValueLines(page, row)]));
  const tables = new Map(page.tables.map((table) => [table.line, table]));
  const lines = page.importReport.flatMap((line, at): readonly MarkedLine[] => {
    const own = owners[at] ?? [];
    const table = tables.get(at);
    const isHeader = table !== undefined && line.cells.every(({ name }) => name === "");
    const cells = isHeader
      ? headerCells(table, page)
      : cellsOf(line, own.length === 0 ? seasonFields : joinFields(own));
    // An entry of a data file has no cells, so its first values stand for it.
    const isExcerpt = cells.length === 0 && own[0] !== undefined && excerpts.get(own[0])?.includes(at) === true;
    const shown = isExcerpt ? [{ name: "", spans: [{ text: line.text }] }] : cells;
    if (shown.length === 0 || (!table && !/[\p{L}\p{N}]/u.test(line.text))) return [];
    const keys = own.map(({ key }) => key);
    return [{ index: at, number: line.source + 1, text: line.text, rows: keys, cells: shown, table, isHeader }];
  });
  return withProseUnmarked(lines);
}

/**
 * Unmarks words that cannot belong to a meeting: the sections above and below the schedule, and a heading over several
 * meetings. A section with a date, and a line with a link or chapter, may be missed meetings and keep their marks.
 */
function withProseUnmarked(lines: readonly MarkedLine[]): readonly MarkedLine[] {
  const isRow = ({ rows }: MarkedLine): boolean => rows.length > 0;
  const headings = lines.flatMap((line, at) => (!isRow(line) && /^ {0,3}#{1,6}\s/.test(line.text) ? at : []));
  const first = lines.findIndex(isRow);
  const last = lines.findLastIndex(isRow);
  if (first < 0) return lines;
  const prose = new Set(
    [...new Set([0, ...headings])].flatMap((start, nth, starts) => {
      const end = starts[nth + 1] ?? lines.length;
      const section = lines.slice(start, end);
      const hasDate = section.flatMap(unusedIn).some(({ kind }) => kind === "date");
      if ((end <= first || start > last) && !hasDate) return section;
      return headings.includes(start) && new Set(section.flatMap(({ rows }) => rows)).size > 1
        ? section.slice(0, 1)
        : [];
    }),
  );
  return lines.map((line) => {
    if (!prose.has(line) || line.table || !unusedIn(line).every(isMereWords)) return line;
    return { ...line, cells: line.cells.map((cell) => ({ ...cell, spans: cell.spans.map(({ text }) => ({ text })) })) };
  });
}

const hasCells = ({ importReport }: GroupPage, { lines }: ScheduleRow): boolean =>
  lines.some((at) => (importReport[at]?.cells.length ?? 0) > 0);

/** Skips the lines that only open or close a list or an object. */
const firstValueLines = ({ importReport }: GroupPage, { lines }: ScheduleRow): readonly number[] =>
  lines.filter((at) => !/^\s*(?:"[\w-]+":)?[\s[\]{},]*$/.test(importReport[at]?.text ?? "")).slice(0, 3);

function cellsOf({ cells, isSetAside }: LineReport, fields: Fields): MarkedLine["cells"] {
  return cells.map(({ name, text, written = text }) => {
    const spans = splitIntoSpans(written, fields);
    // The link of a row that the user has removed may still belong to another.
    return {
      name,
      spans: spans.map((span) => (isSetAside && span.unused?.kind !== "link" ? { text: span.text } : span)),
    };
  });
}

/** Marks the name of a column that is not used or has a date, and an aside such as "(PT)" in the name of any other. */
const headerCells = ({ columns }: PageTable, { corrections }: GroupPage): MarkedLine["cells"] =>
  columns.map(({ name, column }) => {
    const isUnused = isExtraColumn({ name, column }) && !corrections.publicColumns?.includes(name);
    const used = isUnused || findDates(name).length > 0 ? "" : name.replace(/\((?!e?s\)).*\)/, "");
    return { name, spans: splitIntoSpans(name, fieldsOf(used)) };
  });

/**
 * Returns the rows of each line. Besides the lines that the parser gave it, a row has those that the user has made
 * into one of its fields.
 */
function ownersOf({ importReport }: GroupPage, rows: readonly ScheduleRow[]): readonly (readonly ScheduleRow[])[] {
  const parsed = new Map<number, ScheduleRow[]>();
  for (const row of rows) for (const at of row.lines) addToGroup(parsed, at, row);
  const unplaced = new Set(rows.filter(({ lines }) => lines.length === 0));
  const starts = [...parsed.keys()].toSorted((a, b) => a - b);
  let above: ScheduleRow | undefined;
  /** The parser's row whose remaining lines a meeting made by the user has taken over. */
  let interrupted: ScheduleRow | undefined;
  const owners = importReport.map((line, at): readonly ScheduleRow[] => {
    const own = parsed.get(at) ?? [];
    const [first] = own;
    const supplies = supplyTest(line, joinFields(own));
    const made = [...unplaced].find(supplies);
    const below = first ? undefined : parsed.get(starts.find((start) => start > at) ?? -1)?.[0];
    if (made) unplaced.delete(made);
    if (made && first?.lines[0] !== at) interrupted = first;
    const neighbour = first ? undefined : [above, below].find((row) => row && supplies(row));
    const taker = made ?? neighbour ?? (first && first === interrupted ? above : undefined);
    const all = taker === undefined ? own : first?.lines[0] === at ? [...own, taker] : [taker];
    above = all.at(-1) ?? above;
    return all;
  });
  return withGapsFilled(owners);
}

/** Returns a test for whether a row has a field that consists of text in the line which is otherwise unused. */
function supplyTest(line: LineReport, own: Fields): (row: ScheduleRow) => boolean {
  let unused: readonly UnusedText[] | undefined;
  return (row) => {
    unused ??= unusedIn({ cells: cellsOf({ ...line, isSetAside: false }, own) });
    return unused.some(({ kind, value }) =>
      kind === "words"
        ? row.texts.includes(value)
        : !splitIntoSpans(value, { ...row, texts: [] }).some((span) => span.unused?.kind === kind),
    );
  };
}

/** Gives a row the lines that lie between two of its own. */
function withGapsFilled(owners: readonly (readonly ScheduleRow[])[]): readonly (readonly ScheduleRow[])[] {
  const filled = [...owners];
  let last = -1;
  for (const [at, [row]] of owners.entries()) {
    if (row === undefined) continue;
    if (owners[last]?.at(-1) === row) for (let gap = last + 1; gap < at; gap++) filled[gap] = [row];
    last = at;
  }
  return filled;
}

interface Finding {
  /** The line's number in the file, and its text. */
  readonly line: number;
  readonly text: string;
  readonly warning: string;
}

/** Lists, by line, the parser's warnings, guesses and unused text. Prose outside the schedule is left out. */
export function findingsOf(page: GroupPage): readonly Finding[] {
  const guesses = new Map<number, string[]>();
  for (const { text, sessions } of guessesOf(page)) for (const at of sessions) addToGroup(guesses, at, text);
  const isUnsourced = omitsSources(page.sessions.flatMap(({ readings }) => readings));
  const doubts = page.sources.flatMap((session, at) => {
    const onReadings = describeReadingDoubts(page.sessions[at]?.readings ?? [], isUnsourced);
    const warnings = [describeDoubts(session) ?? [], guesses.get(at) ?? [], onReadings].flat();
    const { source = 0, text = "" } = page.importReport[session.lines[0] ?? -1] ?? {};
    return warnings.map((warning) => ({ line: source + 1, text, warning }));
  });
  const unused = markLines(page, pageRows(page)).flatMap((line) => {
    const values = isProse(line) ? [] : unreportedIn(page, line).map(({ value }) => `“${value}”`);
    return values.length === 0
      ? []
      : [{ line: line.number, text: line.text, warning: `Not used: ${values.join(", ")}` }];
  });
  return [...doubts, ...unused].toSorted((a, b) => a.line - b.line);
}

/** Returns the numbers of the lines of prose, which become the season's description instead of meetings. */
export const proseLines = (page: GroupPage): readonly number[] =>
  markLines(page, pageRows(page)).flatMap((line) => (isProse(line) && unusedIn(line).length > 0 ? line.number : []));
