// Converts *exhibits* (tables, heat maps and charts) to plain tables and short descriptions, for screen readers, the
// terminal and CSV export.
import { formatCsv } from "#base/csv";
import { formatAmount, formatNumber } from "#base/format-number";
import type { TableCell, Exhibit, ExhibitOf } from "./exhibit";

export interface TableData {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly TableCell[])[];
}

export const cellText = (cell: TableCell): string =>
  typeof cell === "object" ? cell.text : typeof cell === "number" ? formatNumber(cell) : cell;

const withUnit = ({ title, unit }: { readonly title: string; readonly unit: string }): string =>
  unit === "" ? title : `${title} (${unit})`;

export function exhibitAsTable(exhibit: Exhibit): TableData {
  switch (exhibit.kind) {
    case "table":
      return exhibit;
    case "matrix":
      return {
        columns: ["", ...exhibit.columns],
        rows: exhibit.cells.map((row, at) => [exhibit.rows[at] ?? "", ...row.map((value) => value ?? "")]),
      };
    case "bars":
      return barRows(exhibit);
    case "curves":
      return curveRows(exhibit);
  }
}

function barRows({ bars, unit }: ExhibitOf<"bars">): TableData {
  const hasIntervals = bars.some(({ interval }) => interval);
  const paper = bars.some((bar) => bar.paper !== undefined);
  return {
    columns: ["", unit, ...(hasIntervals ? ["From", "To"] : []), ...(paper ? ["The paper"] : [])],
    rows: bars.map((bar) => [
      bar.name,
      bar.value,
      ...(hasIntervals ? [bar.interval?.[0] ?? "", bar.interval?.[1] ?? ""] : []),
      ...(paper ? [bar.paper ?? ""] : []),
    ]),
  };
}

/** Builds one row for each distinct x value. */
function curveRows({ x, y, lines }: ExhibitOf<"curves">): TableData {
  const xValues = [...new Set(lines.flatMap(({ points }) => points.map(([at]) => at)))].toSorted((a, b) => a - b);
  const columns = lines.map(({ title, points, intervals }) => {
    const index = new Map(points.map(([at], point) => [at, point]));
    const name = title === "" ? withUnit(y) : `${title}, ${withUnit(y)}`;
    return {
      names: intervals ? [name, "from", "to"] : [name],
      at: (xValue: number): readonly TableCell[] => {
        const point = index.get(xValue) ?? -1;
        const interval = intervals?.[point];
        return [points[point]?.[1] ?? "", ...(intervals ? [interval?.[0] ?? "", interval?.[1] ?? ""] : [])];
      },
    };
  });
  return {
    columns: [withUnit(x), ...columns.flatMap(({ names }) => names)],
    rows: xValues.map((xValue) => [xValue, ...columns.flatMap(({ at }) => at(xValue))]),
  };
}

/** Returns an exhibit's text alternative. */
export function describeExhibit(exhibit: Exhibit): string {
  return [`${exhibit.title}.`, exhibit.says, describeShape(exhibit)]
    .filter((part) => part !== undefined && part !== "")
    .join(" ");
}

function describeShape(exhibit: Exhibit): string {
  switch (exhibit.kind) {
    case "table":
      return exhibit.rows.length === 0 ? (exhibit.none ?? "") : "";
    case "matrix": {
      const all = exhibit.cells.flatMap((row, at) =>
        row.flatMap((value, column) =>
          value === null ? [] : [{ value, name: `${exhibit.rows[at] ?? ""}, ${exhibit.columns[column] ?? ""}` }],
        ),
      );
      return describeExtremes(`${exhibit.rows.length} rows and ${exhibit.columns.length} columns.`, all, exhibit.unit);
    }
    case "bars":
      return exhibit.bars
        .map(
          ({ name, value, paper }) =>
            `${name}: ${formatAmount(value, exhibit.unit)}${paper === undefined ? "" : `, the paper ${formatAmount(paper, exhibit.unit)}`}.`,
        )
        .join(" ");
    case "curves":
      return exhibit.lines.map(({ title, points }) => describeLine(title, points, exhibit)).join(" ");
  }
}

interface Named {
  readonly name: string;
  readonly value: number;
}

function describeExtremes(size: string, all: readonly Named[], unit: string): string {
  const [first, ...others] = all;
  if (!first) return size;
  const least = others.reduce((a, b) => (b.value < a.value ? b : a), first);
  const greatest = others.reduce((a, b) => (b.value > a.value ? b : a), first);
  return `${size} From ${formatAmount(least.value, unit)} (${least.name}) to ${formatAmount(greatest.value, unit)} (${greatest.name}).`;
}

function describeLine(
  title: string,
  points: readonly (readonly [number, number])[],
  { x, y }: ExhibitOf<"curves">,
): string {
  const first = points[0];
  const last = points.at(-1);
  if (!first || !last) return "";
  const name = title === "" ? y.title : title;
  return `${name}: ${formatAmount(first[1], y.unit)} at ${formatAmount(first[0], x.unit)}, ${formatAmount(last[1], y.unit)} at ${formatAmount(last[0], x.unit)}.`;
}

/** Exports the table as CSV, with unrounded numbers. */
export function exhibitCsv(exhibit: Exhibit): string {
  const { columns, rows } = exhibitAsTable(exhibit);
  return formatCsv([columns, ...rows].map((row) => row.map((cell) => (typeof cell === "object" ? cell.text : cell))));
}
