// Draws a number line with a row for each of the paper's symbols. A timestamp is a solid tag, an instant of true time
// is a dot, and a range is a pale bar.
import * as kit from "../chart-kit";
import { ranges } from "./settings";

export const FIRST = 98;
export const LAST = 120;
const TAG_WIDTH = 30;
const AXIS_HEIGHT = 26;
export const shade = kit.pale("ink", 0.06);

/** Letters on the baseline, followed by an optional subscript and superscript. */
type Term = readonly [base: string, subscript?: string, superscript?: string];

export const trueTimeOf = (index: string, event: string): readonly Term[] => [
  ["t", "abs"],
  ["(e", index, event],
  [")"],
];

/** The position of one row. */
export interface Lane {
  readonly xOf: (time: number) => number;
  readonly y: number;
  /** The distance to the next row. */
  readonly pitch: number;
  /** Half the height of a bar. */
  readonly half: number;
  readonly size: number;
}

export interface Row {
  readonly symbol: readonly Term[];
  readonly gloss: string;
  readonly hue: kit.Hue;
  readonly isShaded?: boolean;
  readonly draw: (lane: Lane) => kit.Marks;
}

/** A vertical line through every row. */
interface Cursor {
  readonly time: number;
  readonly hue: kit.Hue;
  readonly isDashed?: boolean;
}

function formula(terms: readonly Term[], at: kit.Point, colour: kit.Hue, size: number): kit.Marks {
  const isName = terms.every(([base, subscript]) => base.length > 2 && subscript === undefined);
  const large = { face: "serif", size: isName ? size + 4 : size + 8, colour } as const;
  const small = { face: "serif", size, colour } as const;
  let x = at.x;
  return terms.map(([base, subscript = "", superscript = ""]) => {
    const left = x;
    const scripts = left + kit.measureText(base, large) + 1;
    x = scripts + Math.max(kit.measureText(subscript, small), kit.measureText(superscript, small)) + 1;
    return [
      kit.text({ x: left, y: at.y }, base, large),
      subscript !== "" && kit.text({ x: scripts, y: at.y + size / 2 }, subscript, small),
      superscript !== "" && kit.text({ x: scripts, y: at.y - size / 2 }, superscript, small),
    ];
  });
}

export function numberLine(view: kit.Size, rows: readonly Row[], cursor: Cursor): kit.Marks {
  const size = view.width < 440 ? 12 : 13;
  const width = Math.min(view.width, 680);
  const pitch = Math.min((view.height - AXIS_HEIGHT) / rows.length, 80);
  const left = (view.width - width) / 2;
  const top = (view.height - pitch * rows.length + AXIS_HEIGHT) / 2;
  const xOf = kit.linearScale(FIRST, LAST, left + size * 9.6, left + width - 6);
  const times = Array.from({ length: LAST - FIRST + 1 }, (_, at) => FIRST + at);
  const axis = top - 4;
  const muted = { size, colour: "muted" } as const;
  const laneOf = (row: number): Lane => ({
    xOf,
    y: top + (row + 0.5) * pitch,
    pitch,
    half: kit.clamp(pitch * 0.21, 10, 14),
    size,
  });
  return [
    rows.map(
      ({ isShaded }, row) =>
        isShaded && kit.rect({ x: left, y: top + row * pitch, width, height: pitch + 0.5 }, { fill: shade }),
    ),
    kit.text({ x: left + 6, y: axis - 14 }, "milliseconds", muted),
    kit.line({ x: xOf(FIRST), y: axis }, { x: xOf(LAST), y: axis }, { stroke: "grey" }),
    times.map((time) => [
      kit.line({ x: xOf(time), y: axis }, { x: xOf(time), y: axis - (time % 4 === 0 ? 6 : 3) }, { stroke: "grey" }),
      time % 4 === 0 &&
        time < LAST &&
        kit.text({ x: xOf(time), y: axis - 14 }, `${time}`, { ...muted, align: "middle" }),
    ]),
    kit.line(
      { x: xOf(cursor.time), y: axis },
      { x: xOf(cursor.time), y: laneOf(rows.length - 1).y },
      { stroke: cursor.hue, ...(cursor.isDashed ? { dash: [3, 4] } : { weight: 2 }) },
    ),
    rows.map(({ symbol, gloss, hue, draw }, row) => {
      const lane = laneOf(row);
      return [
        formula(symbol, { x: left + 6, y: lane.y - 8 }, hue, size),
        kit.text({ x: left + 6, y: lane.y + size + 1 }, gloss, muted),
        draw(lane),
      ];
    }),
  ];
}

/** Draws a timestamp. The tag's edge marks the exact time, and the tag lies to the given side of it. */
export function tag({ xOf, y, half, size }: Lane, time: number, hue: kit.Hue, side: "left" | "right"): kit.Marks {
  const edge = xOf(Math.min(time, LAST));
  const x = side === "left" ? edge - TAG_WIDTH : edge;
  const isFinite = Number.isFinite(time);
  return [
    isFinite && kit.line({ x: edge, y: y - half - 5 }, { x: edge, y: y + half - 1 }, { stroke: hue, weight: 2 }),
    kit.rect({ x, y: y - half, width: TAG_WIDTH, height: 2 * half }, { fill: hue, stroke: hue, radius: 3 }),
    kit.text({ x: x + TAG_WIDTH / 2, y }, timeText(time), { size, bold: true, colour: "paper", align: "middle" }),
  ];
}

interface Bar {
  readonly from: number;
  readonly to: number;
  readonly hue: kit.Hue;
  /** Alternatives, of which the first that fits is drawn. */
  readonly words?: readonly string[];
  /** The ends that carry a tag. */
  readonly tags?: "from" | "to" | "both";
  readonly isDashed?: boolean;
}

export function bar(lane: Lane, { from, to, hue, words = [], tags, isDashed }: Bar): kit.Marks {
  const { xOf, y, half, size } = lane;
  const left = xOf(from);
  const right = xOf(Math.min(to, LAST));
  const hasFrom = tags === "from" || tags === "both";
  const hasTo = tags === "to" || tags === "both";
  const start = hasFrom ? left + TAG_WIDTH : left;
  const end = hasTo ? right - TAG_WIDTH : right;
  return [
    kit.rect(
      { x: left, y: y - half, width: right - left, height: 2 * half },
      { fill: kit.pale(hue, isDashed ? 0.05 : 0.17), stroke: hue, radius: 3, dash: isDashed ? [4, 3] : undefined },
    ),
    kit.text({ x: (start + end) / 2, y }, kit.firstFitting(words, end - start - 2, { size }), {
      size,
      colour: hue === "grey" ? "muted" : hue,
      align: "middle",
    }),
    hasFrom && tag(lane, from, hue, "right"),
    hasTo && tag(lane, to, hue, "left"),
  ];
}

/** Writes the first wording that fits between a time and the end of the line on the given side. */
export function aside(lane: Lane, time: number, side: "left" | "right", words: readonly string[], colour: kit.Hue) {
  const { xOf, y, size } = lane;
  const x = xOf(time) + (side === "left" ? -12 : 12);
  const room = side === "left" ? x - xOf(FIRST) : xOf(LAST) - x;
  const align = side === "left" ? "end" : "start";
  return kit.text({ x, y }, kit.firstFitting(words, room, { size }), { size, colour, align });
}

export const dot = ({ xOf, y }: Lane, time: number): kit.Marks => kit.circle({ x: xOf(time), y }, 5.5, { fill: "ink" });

interface HandleOptions {
  /** Narrows the setting's range. */
  readonly min?: number | undefined;
  readonly max?: number | undefined;
  /** Writes the value after the track, instead of below the handle. */
  readonly hasValueAtEnd?: boolean;
}

/** Draws a draggable time. */
export function handle(
  lane: Lane,
  parameter: keyof typeof ranges,
  label: string,
  value: number,
  { min = ranges[parameter].min, max = ranges[parameter].max, hasValueAtEnd }: HandleOptions = {},
): kit.Marks {
  const { xOf, y, size } = lane;
  const stops = Array.from({ length: max - min + 1 }, (_, at) => ({
    value: min + at,
    x: xOf(min + at),
    text: `${min + at} ms`,
  }));
  const valueAt = hasValueAtEnd ? { x: xOf(max) + 24, y } : { x: xOf(value), y: y + 17 };
  return [
    dot(lane, value),
    kit.text(valueAt, `${value}`, { size, bold: true, align: "middle" }),
    kit.slider(
      { x: xOf(min) - 12, y: y - 18, width: xOf(max) - xOf(min) + 24, height: 36 },
      { label, parameter, stops, value, track: y },
    ),
  ];
}

/** Draws an arrow that leaves one point vertically, and reaches the other vertically. */
export function hop(from: kit.Point, to: kit.Point, hue: kit.Hue, weight: number): kit.Marks {
  const direction = Math.sign(to.y - from.y);
  const neck = to.y - 6 * direction;
  const middle = (from.y + neck) / 2;
  return [
    kit.path(`M${from.x} ${from.y}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${neck}`, { stroke: hue, weight }),
    kit.path("M0 0l-8 -4.5v9z", { ...to, rotation: 90 * direction, fill: hue }),
  ];
}

export const timeText = (time: number): string => (Number.isFinite(time) ? `${time}` : "∞");
export const tinted = (colour: kit.Hue, text: string): kit.Headline => kit.styled(text, { colour });

/** Returns a picture's times as its table. */
export const timesTable = (times: Readonly<Record<string, number>>): kit.TableData => ({
  columns: ["Quantity", "Time (ms)"],
  rows: Object.entries(times).map(([name, time]) => [name, timeText(time)]),
});
