// An erasure code in miniature: two data values that the reader drags, and two parity values on the line between them.
import * as kit from "../chart-kit";
import { drawBlockButton, isToggled } from "./block-button";
import type { Settings } from "./model";

/** Data values are multiples of three, so that the points between them are whole numbers. */
const values = [0, 3, 6, 9, 12, 15, 18, 21, 24, 27, 30];
const maxValue = 30;

/** A row's digit fails or restores it, and the nth of its `letters` stores the nth of `values` there. */
const rows = [
  { name: "Your photo", hue: "blue", letters: "abcdefghijk", initial: 6 },
  { name: "Parity 1", hue: "purple" },
  { name: "Parity 2", hue: "purple" },
  { name: "Other photo", hue: "blue", letters: "ABCDEFGHIJK", initial: 24 },
] as const;
const [first, , , last] = rows;

interface Known {
  readonly row: number;
  readonly value: number;
}

interface Line {
  readonly survivors: readonly Known[];
  /** Every row's value, computed from the survivors alone. Empty if there are too few. */
  readonly decoded: readonly number[];
}

const lineThrough = ([one, other]: readonly Known[]): readonly number[] =>
  one && other
    ? rows.map((_, row) => one.value + ((other.value - one.value) * (row - one.row)) / (other.row - one.row))
    : [];

function compute(moves: string): Line {
  const stored = ({ letters, initial }: typeof first | typeof last): number =>
    values[letters.indexOf(moves.split("").findLast((move) => letters.includes(move)) ?? "?")] ?? initial;
  const encoded = lineThrough([
    { row: 0, value: stored(first) },
    { row: rows.length - 1, value: stored(last) },
  ]);
  const survivors = encoded.flatMap((value, row) => (isToggled(moves, String(row)) ? [] : [{ row, value }]));
  return { survivors, decoded: lineThrough(survivors) };
}

export const survivesAnyTwo = (): boolean =>
  ["01", "02", "03", "12", "13", "23"].every((lost) => compute(lost).decoded.join() === compute("").decoded.join());

const isLost = ({ survivors }: Line, row: number): boolean => survivors.every((one) => one.row !== row);
const valueOf = ({ survivors, decoded }: Line, row: number): number | undefined =>
  decoded[row] ?? survivors.find((one) => one.row === row)?.value;

function draw(data: Line, { width, height }: kit.ChartView): kit.Marks {
  const left = 124;
  const right = width - 18;
  const pitch = height / rows.length;
  const toX = kit.linearScale(0, maxValue, left, right);
  const toY = (row: number): number => (row + 0.55) * pitch;
  const across = (top: number, bottom: number, style: kit.MarkStyle): kit.Marks =>
    kit.line({ x: toX(top), y: toY(0) }, { x: toX(bottom), y: toY(rows.length - 1) }, style);
  const [top, , , bottom] = data.decoded;
  const [only] = data.survivors;
  const candidates = values.flatMap((a) => values.map((b) => [a, b] as const));
  const lines =
    top !== undefined && bottom !== undefined
      ? across(top, bottom, { stroke: "bright", weight: 2.5 })
      : only &&
        candidates
          .filter(([a, b]) => a + ((b - a) * only.row) / (rows.length - 1) === only.value)
          .map(([a, b]) => across(a, b, { stroke: "muted", dash: [4, 4] }));
  const points = rows.map((row, at) => {
    const y = toY(at);
    const value = valueOf(data, at);
    const isGone = isLost(data, at);
    const x = value === undefined ? (left + right) / 2 : toX(value);
    const words = value === undefined ? "?" : isGone ? `${value}, rebuilt` : String(value);
    // The label goes on the side that the line leaves free, if it fits there.
    const isLeft =
      x + kit.measureText(words, { size: 17, bold: true }) > right || (x > left + 90 && (bottom ?? 0) < (top ?? 0));
    const align = isLeft ? "end" : "start";
    return [
      drawBlockButton({ ...row, isLost: isGone, move: String(at) }, { x: 1, y: y - 24, width: 100, height: 48 }),
      kit.line({ x: left, y }, { x: right, y }, { stroke: "faint" }),
      value !== undefined &&
        kit.circle(
          { x, y },
          9,
          isGone ? { fill: "paper", stroke: row.hue, weight: 2, dash: [3, 3] } : { fill: row.hue },
        ),
      kit.text({ x: x + (isLeft ? -4 : 4), y: y - 23 }, words, {
        size: 17,
        bold: true,
        halo: true,
        align,
        colour: value === undefined ? "red" : row.hue,
      }),
      "letters" in row &&
        !isGone &&
        kit.slider(
          { x: left - 14, y: y - 24, width: right - left + 28, height: 48 },
          {
            label: row.name,
            value: value ?? row.initial,
            track: y,
            stops: values.map((each, nth) => ({
              value: each,
              x: toX(each),
              text: String(each),
              move: row.letters.charAt(nth),
            })),
          },
        ),
    ];
  });
  return [lines, points];
}

function headline({ survivors: { length }, decoded }: Line): kit.Headline {
  if (length === rows.length)
    return kit.rich`Drag ${kit.blue("either photo")}, and the parity follows. Then fail any two of the four.`;
  if (decoded.length === 0)
    return kit.rich`${length === 1 ? "Many lines pass through one point" : "No point is left"}, so ${kit.red("the lost values are gone")}.`;
  return kit.rich`${kit.upperFirst(kit.spellNumber(length))} points still fix the line, so your photo is ${kit.blue(String(decoded[0]))}.`;
}

const tableRows = (data: Line): readonly (readonly [string, string, string])[] =>
  rows.map(({ name }, at) => [name, String(valueOf(data, at) ?? "unknown"), isLost(data, at) ? "lost" : "stored"]);

export const linePicture = kit.definePicture<Settings, Line>({
  ignoresSettings: true,
  compute: (_, __, { text: moves }) => compute(moves),
  // Every move is optional, so the picture is finished from the start.
  next: () => undefined,
  isUnscripted: true,
  headline,
  draw,
  describe: (data) =>
    tableRows(data)
      .map(([name, value, state]) => `${name}: ${value} (${state}).`)
      .join(" "),
  table: (data) => ({ columns: ["Block", "Value", "Disk"], rows: tableRows(data) }),
});
