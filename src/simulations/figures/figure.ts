// A static figure, and the styles that all figures share. Series differ by dash pattern as well as by colour.
import { type Hue, mix, pale } from "#simulator/views/draw/colours";
import { arrow } from "#simulator/views/draw/curves";
import { type Point, straightCurve } from "#simulator/views/draw/geometry";
import { type Marks, type MarkStyle, rect, text, type TextMark, type TextStyle } from "#simulator/views/draw/marks";

/** All figures are as wide as the text column, so that their labels have the same size. */
export const figureWidth = 480;

/** The smallest font size that stays legible in the narrow pane beside a paper. */
const largeText = 15;

export interface StaticFigure {
  /** The text alternative, which describes everything in the figure. */
  readonly altText: string;
  readonly height: number;
  draw(): Marks;
}

/** Draws text that stays legible on lines. */
export const label = (at: Point, words: string | number, style?: TextStyle): TextMark =>
  text(at, String(words), { halo: true, ...style });

/** Draws the centred title of one part of a figure. */
export const heading = (at: Point, words: string): TextMark =>
  text(at, words, { size: 16, bold: true, align: "middle" });

/** Draws a centred line of secondary text. */
export const note = (at: Point, words: string): TextMark =>
  text(at, words, { size: largeText, colour: "muted", align: "middle" });

export const pen = (hue: Hue = "ink", weight = 1.25): MarkStyle => ({ stroke: mix(hue, 0.85, "ink"), weight });
export const solid = (hue: Hue): MarkStyle => ({ fill: mix(hue, 0.85, "ink") });
export const dashed = (style: MarkStyle): MarkStyle => ({ ...style, dash: [6, 4] });
export const dotted = (style: MarkStyle): MarkStyle => ({ ...style, dash: [1.5, 4], roundDashes: true });

export const guideLine: MarkStyle = { stroke: "faint" };
export const outline: MarkStyle = { stroke: pale("ink", 0.55) };

/** A tinted box. Orange and purple ones also differ from the rest in their outlines. */
export const tile = (hue: Hue): MarkStyle => ({
  fill: pale(hue, 0.24),
  stroke: mix(hue, 0.75, "ink"),
  weight: hue === "purple" ? 2 : 1,
  dash: hue === "orange" ? [3, 2] : undefined,
});

/** Draws a period of activity on the time line at `y`. */
export const period = (from: number, to: number, y: number): Marks =>
  rect({ x: from, y: y - 4.5, width: to - from, height: 9 }, { fill: pale("blue", 0.55) });

export const inclusiveRange = (from: number, to: number, by: number): readonly number[] =>
  Array.from({ length: Math.round((to - from) / by) + 1 }, (_, index) => from + index * by);

/** Draws a box around a point. Its first line is bold, and without a hue it is only an outline. */
export function card({ x, y }: Point, width: number, lines: readonly string[], hue?: Hue, size?: number): Marks {
  const height = 12 + 17 * lines.length;
  return [
    rect({ x: x - width / 2, y: y - height / 2, width, height }, { ...(hue ? tile(hue) : outline), radius: 4 }),
    lines.map((words, at) =>
      text({ x, y: y + 17 * (at - (lines.length - 1) / 2) }, words, { size, bold: at === 0, align: "middle" }),
    ),
  ];
}

/** Draws an arrow with a label above it or, if it is vertical, on its right. */
export const step = (from: Point, to: Point, words = "", size?: number): Marks => [
  arrow(straightCurve(from, to), pen()),
  from.x === to.x
    ? label({ x: from.x + 8, y: (from.y + to.y) / 2 }, words, { size })
    : label({ x: (from.x + to.x) / 2, y: from.y - 12 }, words, { size, align: "middle" }),
];

export const largeCard = (at: Point, width: number, lines: readonly string[], hue?: Hue): Marks =>
  card(at, width, lines, hue, largeText);
export const largeStep = (from: Point, to: Point, words = ""): Marks => step(from, to, words, largeText);
