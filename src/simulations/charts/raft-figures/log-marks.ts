// The marks that the pictures of logs share: entries, rows, brackets and buttons.
import * as kit from "../chart-kit";

/** The simulation's colours, from term 1 on. */
const termHues = ["blue", "orange", "purple", "teal", "pink", "yellow", "slate", "sand"] as const;
export const hueOfTerm = (term: number): kit.Hue => termHues[term - 1] ?? "grey";

export const labelSize = (view: kit.Size): number => (kit.isNarrow(view) ? 12 : 13);

export interface Cell {
  readonly text: string;
  readonly hue: kit.Hue;
  /** Marks a committed entry. */
  readonly isSolid?: boolean;
}

export const cellsOf = (terms: readonly number[], committed = 0): readonly Cell[] =>
  terms.map((term, at) => ({ text: `${term}`, hue: hueOfTerm(term), isSolid: at < committed }));

/** Draws a log entry, or an empty slot. */
export function drawCell(box: kit.Box, cell: Cell | undefined): kit.Marks {
  if (!cell) return kit.rect(box, { fill: "paper", stroke: "faint", radius: 5 });
  const { text, hue, isSolid } = cell;
  const font = { size: box.height < 26 || text.length > 2 ? 13 : 15, bold: true, align: "middle" } as const;
  return [
    kit.rect(box, { fill: isSolid ? hue : kit.pale(hue, 0.16), stroke: hue, weight: 1.25, radius: 5 }),
    kit.text(kit.centreOf(box), text, { ...font, colour: isSolid ? "paper" : hue }),
  ];
}

export const drawCard = (box: kit.Box): kit.Mark => kit.rect(box, { fill: kit.pale("ink", 0.06), radius: 8 });

export const drawCrown = (at: kit.Point): kit.Mark =>
  kit.path("M-7 5l-1.5 -9 5 3.5 3.5 -6 3.5 6 5 -3.5 -1.5 9z", { ...at, fill: "#f2c12e", stroke: "#8a6400" });

/** Draws an arrowhead with its tip at `at`. It points down, unless it is rotated. */
export const drawTip = (at: kit.Point, fill: kit.Hue, rotation = 0): kit.Mark =>
  kit.path("M0 0l-4.5 -8h9z", { ...at, fill, rotation });

export interface Choice {
  readonly lines: readonly kit.RichText[];
  readonly label: string;
  readonly sets: Readonly<Record<string, string | number>>;
  readonly isChosen: boolean;
}

/** Draws a row of equal buttons that change settings. */
export function drawChoices(choices: readonly Choice[], row: kit.Box, size: number): kit.Marks {
  const pitch = (row.width + 5) / choices.length;
  return choices.map(({ lines, label, sets, isChosen }, nth) => {
    const box = { ...row, x: row.x + nth * pitch, width: pitch - 5 };
    const { x, y } = kit.centreOf(box);
    const look = { fill: kit.pale("orange", isChosen ? 0.12 : 0), stroke: isChosen ? "orange" : "grey" } as const;
    return [
      kit.rect(box, { ...look, weight: isChosen ? 2 : 1, radius: 8 }),
      lines.map((words, at) =>
        kit.text({ x, y: y + (at - (lines.length - 1) / 2) * (size + 3) }, words, { size, align: "middle" }),
      ),
      kit.settingTarget(label, box, label, sets),
    ];
  });
}

export interface LogRow {
  readonly name: string;
  /** A second line, under the name. */
  readonly role?: kit.RichText | undefined;
  readonly leads?: boolean;
  readonly cells: readonly Cell[];
  /** Words to the right of the log. */
  readonly note?: kit.RichText | undefined;
}

/** Widths and heights are in pixels. */
interface TableShape {
  readonly rows: number;
  readonly columns: number;
  /** Leaves room for `drawBrackets`. */
  readonly hasBrackets?: boolean;
  readonly nameWidth: number;
  readonly noteWidth: number;
  readonly footHeight: number;
}

export interface LogTable {
  readonly size: number;
  readonly columns: number;
  readonly left: number;
  readonly noteX: number;
  /** The area below the rows. */
  readonly foot: kit.Box;
  rowBox(row: number): kit.Box;
  /** `index` is a log index, which counts from 1. */
  cellBox(row: number, index: number): kit.Box;
}

const headHeight = 20;
const bracketRoom = 17;

export function layOutTable(shape: TableShape, view: kit.Size): LogTable {
  const { rows, columns, hasBrackets, nameWidth, noteWidth, footHeight } = shape;
  const gutter = hasBrackets ? bracketRoom : 0;
  const width = Math.min(view.width - 4, 520);
  const left = (view.width - width) / 2;
  const pitch = Math.min((view.height - headHeight - footHeight - gutter - 8) / rows, 54);
  const top = (view.height - headHeight - footHeight - gutter - 6 - pitch * rows) / 2 + headHeight;
  const step = (width - gutter - nameWidth - noteWidth - 4) / columns;
  const rowHeight = pitch * 0.88;
  return {
    size: labelSize(view),
    columns,
    left,
    noteX: left + width - noteWidth + 8,
    foot: { x: left, y: top + pitch * rows + gutter + 4, width, height: footHeight },
    rowBox: (row) => ({ x: left + gutter, y: top + row * pitch, width: width - gutter - noteWidth, height: rowHeight }),
    cellBox: (row, index) =>
      kit.toBox({
        x: left + gutter + nameWidth + step * (index - 0.5),
        y: top + row * pitch + rowHeight / 2,
        width: step - Math.min(step * 0.1, 5),
        height: Math.min(rowHeight - 6, 30),
      }),
  };
}

function drawRow({ name, role, leads, cells, note }: LogRow, row: number, table: LogTable): kit.Marks {
  const { size, columns, noteX } = table;
  const box = table.rowBox(row);
  const { y } = kit.centreOf(box);
  const font = { size, bold: true };
  const at = { x: box.x + 6, y: role === undefined ? y : y - size / 2 - 1 };
  return [
    drawCard(box),
    kit.text(at, name, font),
    leads && drawCrown({ ...at, x: at.x + kit.measureText(name, font) + 13 }),
    role !== undefined && kit.text({ ...at, y: y + size / 2 + 1 }, role, { size, colour: "muted" }),
    Array.from({ length: columns }, (_, nth) => drawCell(table.cellBox(row, nth + 1), cells[nth])),
    note !== undefined && kit.text({ x: noteX, y }, note, { size }),
  ];
}

/** Draws logs under their indexes. `heading` stands above the notes. */
export function drawTable(rows: readonly LogRow[], heading: string, table: LogTable): kit.Marks {
  const { size, columns, noteX } = table;
  const { x, y: top } = table.rowBox(0);
  const y = top - headHeight / 2;
  const font = { size, colour: "muted" } as const;
  return [
    x === table.left && kit.text({ x: x + 6, y }, "index", font),
    Array.from({ length: columns }, (_, nth) =>
      kit.text({ x: kit.centreOf(table.cellBox(0, nth + 1)).x, y }, `${nth + 1}`, { ...font, align: "middle" }),
    ),
    heading !== "" && kit.text({ x: noteX, y }, heading, font),
    rows.map((row, nth) => drawRow(row, nth, table)),
  ];
}

/** Outlines the cells from `first` to `last`. */
export const drawFrame = (first: kit.Box, last: kit.Box, stroke: kit.Hue): kit.Mark =>
  kit.rect(
    {
      x: first.x - 2,
      y: first.y - 2,
      width: last.x + last.width - first.x + 4,
      height: last.y + last.height - first.y + 4,
    },
    { stroke, weight: 2, radius: 7 },
  );

interface Bracket {
  readonly words: string;
  readonly hue: kit.Hue;
  /** The first and last rows that it encloses. */
  readonly rows: readonly [number, number];
}

/** Brackets two sets of servers. The first is named above its top row, and the second below its bottom row. */
export const drawBrackets = (brackets: readonly [Bracket, Bracket], table: LogTable): kit.Marks =>
  brackets.map(({ words, hue, rows: [first, last] }, nth) => {
    const x = table.left + 2 + nth * 7;
    const { y, height } = table.rowBox(last);
    const top = table.rowBox(first).y + (nth === 0 ? -headHeight / 2 : 2);
    const bottom = y + height + (nth === 0 ? -2 : bracketRoom / 2 + 2);
    return [
      kit.path(`M${x + 5} ${top}h-5V${bottom}h5`, { stroke: hue, weight: 2 }),
      kit.text({ x: x + 9, y: nth === 0 ? top : bottom }, words, { size: table.size, bold: true, colour: hue }),
    ];
  });

/** A refusal is a rule at work, so it is not red, which is kept for harm. */
export const verdictSpan = (holds: boolean, words: string): kit.RichText =>
  kit.styled(`${holds ? "✓" : "✗"} ${words}`, { colour: holds ? "green" : "ink", bold: true });
