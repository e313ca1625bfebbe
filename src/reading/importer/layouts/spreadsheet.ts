// Reads schedules saved or copied from a spreadsheet, with commas, semicolons or tabs between the cells.
import Papa from "papaparse";
import { containsOneDate, isOnlyDate } from "#reading/dates/dated-text";
import type { PageBuilder } from "../builders";
import { cellLengthMax, cellTooLong, LimitError } from "../limits";
import { columnKindOf } from "../text/column-names";
import { valueToMarkdown } from "../text/markdown";
import { pipeTableEnd } from "../text/pipe-table";
import { bulletPattern, stripMarkup } from "../text/plain";
import { inferColumns, isScheduleTable, type TableRow, type SourceTable } from "./columns";
import { readTable, tableFromRows } from "./rows";

/** A title or comments may precede the header by up to this many rows. */
const preambleMax = 10;

const isBlank = ({ cells }: TableRow): boolean => cells.every((cell) => cell === "");
const isFence = ({ cells }: TableRow): boolean => /^```\w*$/.test(cells.join(""));
const isComment = ({ cells }: TableRow): boolean => /^(?:#\s*\p{L}|sep=)/u.test(cells[0] ?? "");

/** Collapses white space, except in the column with the heading `verbatim`. */
export function parseDelimitedRows(
  lines: readonly string[],
  delimiter: string,
  verbatim?: string,
): readonly TableRow[] {
  const text = lines.join("\n");
  const rows: TableRow[] = [];
  let offset = 0;
  let from = 0;
  Papa.parse<readonly string[]>(text, {
    newline: "\n",
    delimiter,
    step: ({ data, meta }) => {
      // A line break before a lower-case letter only wraps the text.
      const cells = data.map((cell, at) =>
        verbatim !== undefined && rows[0]?.cells[at] === verbatim
          ? cell
          : cell.trim().replace(/\s*\n\s*(?!https?:)(?=\p{Ll})|[^\S\n]+/gu, " "),
      );
      const to = from + text.slice(offset, meta.cursor).replace(/\n$/, "").split("\n").length;
      rows.push({ cells, from, to });
      offset = meta.cursor;
      from = to;
    },
  });
  return rows;
}

/** Returns whether the page is a spreadsheet that holds a schedule. */
export function readSpreadsheet(page: PageBuilder, allowsUndated: boolean): boolean {
  const declared = /^"?sep=(.)/.exec(page.line(0))?.[1];
  const parses = (declared === undefined ? ["\t", ";", ","] : [declared]).map(
    (delimiter) =>
      [delimiter, parseDelimitedRows(page.lines, delimiter).filter((row) => !isBlank(row) && !isFence(row))] as const,
  );
  for (const [delimiter, [header, ...rows]] of parses) {
    const isLong = ({ cells }: TableRow): boolean => cells.some(({ length }) => length > cellLengthMax);
    if (header && rows.some(isLong) && tableFrom(header, rows, delimiter).length > 0) throw new LimitError(cellTooLong);
  }
  for (const [delimiter, rows] of parses) {
    // A Markdown table's rows may also have equally many commas or semicolons.
    if (rows.some(({ from }) => pipeTableEnd(page.lines, from) !== undefined)) continue;
    const tables = rows.slice(0, preambleMax).flatMap((row, at) => tableFrom(row, rows.slice(at + 1), delimiter));
    const table =
      tables.find((each) => isScheduleTable(inferColumns(each, page.corrections), allowsUndated)) ?? tables[0];
    if (table === undefined) continue;
    const starts = new Set(table.rows.map(({ from }) => from));
    const others = rows.filter((row) => !starts.has(row.from));
    const [title] = others.filter(
      (row) => row.from < table.line && !isComment(row) && row.cells.filter(Boolean).length === 1,
    );
    page.noteYear(title?.cells.join("") ?? "");
    if (!readTable(page, table, allowsUndated)) return false;
    page.group = title && stripMarkup(valueToMarkdown(title.cells.join("")));
    for (const row of others) {
      // A title with a date may be a meeting, so it keeps its text, which is then marked.
      if (row === title && containsOneDate(page.line(row.from))) continue;
      if (row === title || row.from === table.line || /^"?sep=/.test(page.line(row.from))) page.cells.set(row.from, []);
      else page.keep(row.from, row.to);
    }
    return true;
  }
  return false;
}

/** In a spreadsheet, most rows are as wide as the header. In prose and in lists, commas fall where they may. */
function tableFrom(first: TableRow, below: readonly TableRow[], delimiter: string): readonly SourceTable[] {
  // Below the header, "#DIV/0!" starts a row. A comment has fewer cells.
  const rows = below.filter((row) => !isComment(row) || row.cells.length === first.cells.length);
  const isProse = ({ cells: [start = ""] }: TableRow): boolean =>
    /^[|<*]|\]\(/.test(start) ||
    (/\s/.test(start) && bulletPattern.test(start) && !/^\d+\. (?:\d|\p{L}+\.?$)/u.test(start));
  // Some programs omit a row's empty last cells.
  const kinds = first.cells.map(columnKindOf);
  const isShortened = ({ cells }: TableRow): boolean =>
    kinds.filter((kind) => kind !== "other").length > 1 &&
    cells.length > 1 &&
    cells.length < kinds.length &&
    isOnlyDate(cells[kinds.indexOf("date")] ?? "");
  const matching = rows.filter((row) => (row.cells.length === first.cells.length || isShortened(row)) && !isProse(row));
  if (isComment(first) || isProse(first) || first.cells.filter(Boolean).length < 2) return [];
  const isPlain = !rows.some(({ cells }) => /<\/\w+>|<(?:li|p)>|&#?\w+;/i.test(cells.join()));
  const converted = isPlain ? rows : rows.map((row) => ({ ...row, cells: row.cells.map(valueToMarkdown) }));
  const table = { ...tableFromRows([first, ...converted]), isPlain, isCopied: delimiter === "\t" };
  const hasHeader = table.rows.length === rows.length;
  const isRegular = matching.length * 2 > rows.length || (delimiter === "\t" && rows.length === 0);
  const isSentence = /[.!?]$/.test(first.cells.at(-1) ?? "") && first.cells.some((cell) => /^\p{Ll}+ /u.test(cell));
  return isRegular && !isSentence && (hasHeader || delimiter === "\t" || !first.cells.some((cell) => /:\s/.test(cell)))
    ? [table]
    : [];
}
