// A table with aligned numbers and a legend of its marks. If it is too wide, each row becomes a list.
import type { JSX } from "preact";
import { measureText } from "../draw/text-metrics";
import { TintSwatch } from "../tint-swatch";
import type { Palette } from "../tint";
import type { TableCell } from "./exhibit";
import { cellText, type TableData } from "./exhibit-table";
import type { ExhibitBodyProps } from "./exhibit-props";

interface TableProps extends ExhibitBodyProps<"table"> {
  /** The available width in pixels. Without it, a wide table scrolls. */
  readonly width?: number;
}

export function TableView({ exhibit: { columns, rows, none }, tints, width = Infinity }: TableProps): JSX.Element {
  if (rows.length === 0) return <p class="exhibit-none">{none ?? "Nothing to show yet."}</p>;
  const legend = legendOf(rows);
  const gap = Math.min((width - minTableWidth(columns, rows)) / Math.max(columns.length - 1, 1), gaps.usual);
  return (
    <>
      {gap < gaps.least ? (
        rows.map((row, at) => <RowList key={at} columns={columns} row={row} tints={tints} />)
      ) : (
        <Table columns={columns} rows={rows} tints={tints} gap={gap} />
      )}
      {legend.length > 0 && (
        <p class="exhibit-legend" aria-hidden="true">
          {legend.map(({ mark, says, text }) => (
            <span key={says}>
              <span class={`cell ${mark}`}>{text}</span>
              {says}
            </span>
          ))}
        </p>
      )}
    </>
  );
}

const Table = ({
  columns,
  rows,
  tints,
  gap,
}: TableData & { readonly tints: Palette; readonly gap: number }): JSX.Element => (
  <div class="exhibit-scroll" tabIndex={0} role="group" aria-label="Table">
    <table style={{ "--gap": `${Math.floor(gap)}px` }}>
      <thead>
        <tr>
          {headings(columns).map(({ title, at, span }) =>
            title === "" ? (
              <td key={at} />
            ) : (
              <th
                key={at}
                scope={span > 1 ? "colgroup" : "col"}
                colSpan={span}
                class={isNumeric(rows, at) ? "number" : ""}
              >
                {title}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, at) => (
          <tr key={at}>
            {row.map((cell, column) => (
              <CellView key={column} cell={cell} first={column === 0} tints={tints} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);

/** The gap between columns, in pixels. */
const gaps = { usual: 18, least: 7 } as const;
/** The font size, and the width reserved for a mark, in pixels. */
const fontSize = 13;
const markWidth = 16;

/** A table is set in the system's font, which may be this much wider than the one that is measured. */
const fontAllowance = 1.18;

/** Estimates the table's minimum width, without gaps, if text wraps at every word. */
function minTableWidth(columns: TableData["columns"], rows: TableData["rows"]): number {
  const widest = (text: string): number =>
    Math.max(...text.split(/[\s-]+/).map((word) => measureText(word, { size: fontSize }))) * fontAllowance;
  const cellWidth = (cell: TableCell = ""): number =>
    widest(cellText(cell)) + (typeof cell === "object" && cell.mark !== undefined ? markWidth : 0);
  const spans = headings(columns)
    .filter(({ span }) => span > 1)
    .map(({ at }) => at);
  return columns.reduce(
    (sum, title, at) =>
      sum + rows.reduce((max, row) => Math.max(max, cellWidth(row[at])), spans.includes(at) ? 0 : widest(title)),
    0,
  );
}

const RowList = ({
  columns,
  row,
  tints,
}: {
  readonly columns: readonly string[];
  readonly row: readonly TableCell[];
  readonly tints: Palette;
}): JSX.Element => (
  <dl class="exhibit-row">
    {row.map((cell, at) => (
      <>
        <dt>{columns[at]}</dt>
        <dd class={tints.of(normalizeCell(cell).tint)?.className}>
          <CellContent cell={cell} tints={tints} />
        </dd>
      </>
    ))}
  </dl>
);

interface Heading {
  readonly title: string;
  readonly at: number;
  readonly span: number;
}

const headings = (columns: readonly string[]): readonly Heading[] =>
  columns.flatMap((title, at) => {
    if (title === "" && at > 0) return [];
    const next = columns.findIndex((later, index) => index > at && later !== "");
    return [{ title, at, span: (next === -1 ? columns.length : next) - at }];
  });

const isNumeric = (rows: readonly (readonly TableCell[])[], column: number): boolean => {
  const cells = rows.map((row) => row[column] ?? "").filter((cell) => cell !== "");
  return cells.length > 0 && cells.every((cell) => typeof cell === "number");
};

const normalizeCell = (cell: TableCell): Exclude<TableCell, string | number> =>
  typeof cell === "object" ? cell : { text: cellText(cell) };

function CellContent({ cell, tints }: { readonly cell: TableCell; readonly tints: Palette }): JSX.Element {
  const { text, tint: of, mark, says } = normalizeCell(cell);
  const tint = tints.of(of);
  return (
    <>
      {tint && <TintSwatch tint={tint} />}
      {mark === undefined ? text : <span class={`cell ${mark}`}>{text}</span>}
      {says !== undefined && <span class="visually-hidden">{`: ${says}`}</span>}
    </>
  );
}

function CellView({
  cell,
  first,
  tints,
}: {
  readonly cell: TableCell;
  readonly first: boolean;
  readonly tints: Palette;
}): JSX.Element {
  const content = <CellContent cell={cell} tints={tints} />;
  const classNames = [tints.of(normalizeCell(cell).tint)?.className, typeof cell === "number" ? "number" : undefined]
    .filter((name) => name !== undefined)
    .join(" ");
  return first ? (
    <th scope="row" class={classNames}>
      {content}
    </th>
  ) : (
    <td class={classNames}>{content}</td>
  );
}

interface Explained {
  readonly mark: string;
  readonly says: string;
  readonly text: string;
}

/** Lists each distinct mark, with its first cell as the example. */
function legendOf(rows: readonly (readonly TableCell[])[]): readonly Explained[] {
  const found = new Map<string, Explained>();
  for (const cell of rows.flat()) {
    if (typeof cell !== "object" || cell.says === undefined || found.has(cell.says)) continue;
    found.set(cell.says, { mark: cell.mark ?? "", says: cell.says, text: cell.text });
  }
  return [...found.values()];
}
