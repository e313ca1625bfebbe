// Writes and reads Markdown pipe tables.

/** A line of Markdown, with the index of the source line that it came from. */
export interface SourceLine {
  readonly text: string;
  readonly source: number;
}

/** A cell of an HTML table. `rows` and `columns` are its spans. */
export interface HtmlCell {
  readonly lines: readonly SourceLine[];
  readonly source: number;
  readonly rows: number;
  readonly columns: number;
}

const columnsMax = 20;
const rule = /^\s*\|?\s*:?-+:?\s*(?:[|+]\s*:?-+:?\s*)*\|?\s*$/;

/** Repeats a cell in every row that it spans. A table that only lays out the page yields its contents instead. */
export function toPipeTable(rows: readonly (readonly HtmlCell[])[]): readonly SourceLine[] {
  const contents = (of: typeof rows): readonly SourceLine[] =>
    of.flat().flatMap(({ lines, source }) => [...lines, { text: "", source }]);
  const first = rows.findIndex((row) => row.length > 1);
  const hasInnerTable = rows.flat().some(({ lines }) => lines.filter(({ text }) => text.startsWith("|")).length > 3);
  if (first < 0 || rows.length < 2 || hasInnerTable) return contents(rows);
  const grid = rows.map((): string[] => []);
  rows.forEach((row, top) => {
    for (const cell of row) {
      let left = 0;
      while (grid[top]?.[left] !== undefined) left++;
      const lines = cell.lines.map(({ text }) => text.replace(/^#+ /, "").trim()).filter((text) => text !== "");
      const text = lines.join("<br>").replaceAll("|", "\\|");
      for (const cells of grid.slice(top, top + cell.rows))
        for (let more = 0; more < Math.min(cell.columns, columnsMax); more++)
          cells[left + more] = more === 0 ? text : "";
    }
  });
  const width = Math.max(...grid.map(({ length }) => length));
  const written = grid.slice(first).flatMap((cells, index) => {
    const source = rows[first + index]?.[0]?.source ?? 0;
    const row = { text: `| ${Array.from({ length: width }, (_, at) => cells[at] ?? "").join(" | ")} |`, source };
    return index === 0 ? [row, { text: `|${"---|".repeat(width)}`, source }] : [row];
  });
  return [...contents(rows.slice(0, first)), ...written];
}

/** Splits a row, with or without outer pipes. Pipes in code or after a backslash are text. */
export function splitPipeRow(line: string): readonly string[] {
  const cells = [""];
  for (const [token] of line.matchAll(/`[^`]*`|\\\||[^]/g)) {
    if (token === "|") cells.push("");
    else cells[cells.length - 1] += token === "\\|" ? "|" : token;
  }
  const inner = cells.slice(/^\s*\|/.test(line) ? 1 : 0).map((cell) => cell.trim());
  return inner.length > 1 && inner.at(-1) === "" ? inner.slice(0, -1) : inner;
}

/** Returns the index after the last row of the table whose header is at `at`, or undefined if there is none. */
export function pipeTableEnd(lines: readonly string[], at: number): number | undefined {
  const [header = "", below = ""] = lines.slice(at, at + 2);
  if (!header.includes("|") || !below.includes("|") || rule.test(header) || !rule.test(below)) return undefined;
  const end = lines.findIndex((line, index) => index > at + 1 && !line.includes("|"));
  return end < 0 ? lines.length : end;
}

/** Jekyll accepts a table without a rule below its header. This adds the rule, if the header names a date. */
export const withTableRules = (lines: readonly SourceLine[]): readonly SourceLine[] =>
  lines.flatMap((line, at) => {
    const below = lines[at + 1]?.text ?? "";
    const isHeader =
      /(?:^|\|)[\s*]*dates?[\s*]*\|/i.test(line.text) && !/\||^(?:```|~~~)/.test(lines[at - 1]?.text ?? "");
    return isHeader && below.includes("|") && !rule.test(below) ? [line, { ...line, text: "|-|-|" }] : [line];
  });
