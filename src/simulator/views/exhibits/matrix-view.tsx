// A heat map. All cells of one shade share a path, so that a 45 × 45 matrix can be redrawn in every frame.
import type { JSX } from "preact";
import { ellipsise } from "#base/text";
import { formatAmount, formatNumber } from "#base/format-number";
import { clamp } from "#base/numbers";
import { drawAxis, type Tick, tickLabels } from "../draw/axis";
import { type Colour, pale } from "../draw/colours";
import type { Point } from "../draw/geometry";
import { group, type Marks, rect, squares, text } from "../draw/marks";
import { MarksView } from "../draw/marks-view";
import { measureText } from "../draw/text-metrics";
import type { ExhibitOf } from "./exhibit";
import type { SvgExhibitProps } from "./exhibit-props";

/** The number of shades. More could not be told apart. */
const shadeCount = 10;
/** The font size. */
const size = 12;
const footerHeight = 44;

export interface MatrixCell {
  readonly row: number;
  readonly column: number;
}

interface MatrixLayout {
  readonly left: number;
  readonly top: number;
  /** A cell's width and height. */
  readonly side: number;
  readonly height: number;
  /** Whether column labels are rotated because they are wider than a cell. */
  readonly upright: boolean;
}

export function layOutMatrix(
  { rows, columns }: Pick<ExhibitOf<"matrix">, "rows" | "columns">,
  width: number,
): MatrixLayout {
  const widest = (names: readonly string[]): number =>
    Math.max(0, ...names.map((name) => measureText(truncateName(name), { size, bold: true })));
  const left = widest(rows) + 8;
  const side = clamp((width - left - 2) / Math.max(columns.length, 1), 2, 46);
  const upright = widest(columns) > side - 8;
  const top = upright ? widest(columns) + 8 : 18;
  return {
    left,
    top,
    side,
    upright,
    height: top + side * rows.length + footerHeight,
  };
}

/** Returns the cell at a pixel position. */
export function matrixCellAt(
  { rows, columns }: ExhibitOf<"matrix">,
  { left, top, side }: MatrixLayout,
  x: number,
  y: number,
): MatrixCell | undefined {
  const row = Math.floor((y - top) / side);
  const column = Math.floor((x - left) / side);
  return row >= 0 && row < rows.length && column >= 0 && column < columns.length ? { row, column } : undefined;
}

function rangeOf({ cells }: ExhibitOf<"matrix">): readonly [low: number, high: number] {
  let low = Infinity;
  let high = -Infinity;
  for (const row of cells)
    for (const value of row)
      if (value !== null) {
        low = Math.min(low, value);
        high = Math.max(high, value);
      }
  return low > high ? [0, 1] : [low, high];
}

interface MatrixProps extends SvgExhibitProps<"matrix"> {
  readonly hovered?: MatrixCell | undefined;
}

export function MatrixView({ exhibit, width, label, hovered }: MatrixProps): JSX.Element {
  const layout = layOutMatrix(exhibit, width);
  const { left, top, side, height, upright } = layout;
  const { rows, columns, cells, unit } = exhibit;
  const range = rangeOf(exhibit);
  const columnTicks = nameTicks(columns, left, side, hovered?.column);
  const marks = [
    upright
      ? tickLabels({ side: "left", edge: 0, ticks: columnTicks, size }).map((name) =>
          group({ ...name, x: 0, align: "start" }, { y: top - 5, rotation: -90 }),
        )
      : drawAxis({ side: "top", edge: top, ticks: columnTicks, size, gap: 4 }),
    drawAxis({ side: "left", edge: left, ticks: nameTicks(rows, top, side, hovered?.row), size }),
    rect({ x: left, y: top, width: side * columns.length, height: side * rows.length }, { stroke: "faint" }),
    cellMarks(cells, range, layout),
    hovered &&
      rect(
        { x: left + hovered.column * side, y: top + hovered.row * side, width: side, height: side },
        { stroke: "ink", weight: 2 },
      ),
    group(legend(range, unit), { x: left, y: height - footerHeight + 14 }),
  ];
  return <MarksView marks={marks} size={{ width, height }} label={label} />;
}

/** Returns a tick for every nth name, so that the others stay put when the highlighted one displaces its neighbours. */
function nameTicks(names: readonly string[], start: number, side: number, highlighted?: number): readonly Tick[] {
  const every = Math.floor(size / side) + 1;
  const ticks = names.map((name, at) => ({
    at: start + (at + 0.5) * side,
    text: truncateName(name),
    bold: at === highlighted,
  }));
  return [...ticks.filter(({ bold }) => bold), ...ticks.filter((_, at) => at % every === 0)];
}

const truncateName = (name: string): string => ellipsise(name, 16);
const fillOf = (shade: number): Colour => pale("blue", 0.06 + (0.94 * shade) / (shadeCount - 1));

const shadeOf = (value: number, [low, high]: readonly [number, number]): number =>
  clamp(Math.floor(((value - low) / (high - low || 1)) * shadeCount), 0, shadeCount - 1);

/** Draws the cells, with their values if those fit. */
function cellMarks(
  cells: ExhibitOf<"matrix">["cells"],
  range: readonly [number, number],
  { left, top, side }: MatrixLayout,
): Marks {
  const cornersByShade = Array.from({ length: shadeCount }, (): Point[] => []);
  const numbers: Marks[] = [];
  for (const [row, values] of cells.entries())
    for (const [column, value] of values.entries()) {
      if (value === null) continue;
      const corner = { x: left + column * side, y: top + row * side };
      const shade = shadeOf(value, range);
      cornersByShade[shade]?.push(corner);
      if (side < 30) continue;
      const bold = shade >= shadeCount * 0.6;
      const centre = { x: corner.x + side / 2, y: corner.y + side / 2 };
      numbers.push(text(centre, formatNumber(value), { size, bold, colour: bold ? "paper" : "ink", align: "middle" }));
    }
  const filled = side > 6 ? side - 1 : side;
  return [cornersByShade.map((corners, shade) => squares(corners, filled, { fill: fillOf(shade) })), numbers];
}

const legend = ([low, high]: readonly [number, number], unit: string): Marks => [
  Array.from({ length: shadeCount }, (_, shade) =>
    rect({ x: shade * 14, y: 0, width: 14, height: 10 }, { fill: fillOf(shade) }),
  ),
  text({ x: 0, y: 20 }, formatNumber(low), { size }),
  text({ x: shadeCount * 14, y: 20 }, formatAmount(high, unit), { size, align: "end" }),
];
