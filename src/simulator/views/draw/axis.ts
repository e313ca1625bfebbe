// Draws an axis: a rule at each tick, and as many labels as fit. scales.ts chooses the ticks.
import { clamp } from "#base/numbers";
import type { Colour } from "./colours";
import { type Box, boxesOverlap } from "./geometry";
import { line, type Marks, text, textBox, type TextMark } from "./marks";
import { defaultFontSize } from "./text-metrics";

export interface Tick {
  /** The position along the axis, in pixels. */
  readonly at: number;
  readonly text: string;
  readonly bold?: boolean;
}

export interface Axis {
  /** The side of the plot on which the labels lie. */
  readonly side: "left" | "top" | "bottom";
  /** The x of the plot's left edge, or the y of its top or bottom edge. */
  readonly edge: number;
  /** In order of importance: a label that would touch an earlier one is omitted. */
  readonly ticks: readonly Tick[];
  /** The font size. */
  readonly size?: number;
  /** The space between the edge and the labels. Defaults to 6. */
  readonly gap?: number;
  /** The range of x into which the labels are shifted. */
  readonly within?: readonly [left: number, right: number];
  /** Omits a label that repeats the one before it. */
  readonly distinct?: boolean;
  /** Lines from the edge to the coordinate `to`: a grid if that lies across the plot, and tick marks otherwise. */
  readonly rules?: { readonly to: number; readonly stroke: Colour };
}

/** The least horizontal space between two labels. */
const SPACING = 8;

export const ticksAt = (
  values: readonly number[],
  scale: (value: number) => number,
  format: (value: number) => string = String,
): readonly Tick[] => values.map((value) => ({ at: scale(value), text: format(value) }));

interface TickLabel extends TextMark {
  readonly text: string;
}

/** Returns the labels that fit. `isFree` can rule out places that other parts of the drawing occupy. */
export function tickLabels(axis: Axis, isFree: (box: Box) => boolean = () => true): readonly TickLabel[] {
  const { side, edge, size = defaultFontSize, gap = 6, within: [left, right] = [-Infinity, Infinity] } = axis;
  const y = edge + (side === "top" ? -1 : 1) * (gap + size / 2);
  const labels: TickLabel[] = [];
  const taken: Box[] = [];
  for (const { at, text: words, bold } of axis.ticks) {
    if (words === "" || (axis.distinct && words === labels.at(-1)?.text)) continue;
    const style = { size, bold, colour: bold ? "bright" : "muted", align: side === "left" ? "end" : "middle" } as const;
    const label = text(side === "left" ? { x: edge - gap, y: at } : { x: at, y }, words, style);
    const natural = textBox(label);
    const box = { ...natural, x: clamp(natural.x, left, right - natural.width) };
    if (taken.some((other) => boxesOverlap(other, box)) || !isFree(box)) continue;
    taken.push({ ...box, x: box.x - SPACING, width: box.width + 2 * SPACING });
    labels.push({ ...label, text: words, x: label.x + (box.x - natural.x) });
  }
  return labels;
}

export function drawAxis(axis: Axis): Marks {
  const { side, edge, ticks, rules } = axis;
  const point = (along: number, across: number) =>
    side === "left" ? { x: across, y: along } : { x: along, y: across };
  return [
    rules && ticks.map(({ at }) => line(point(at, edge), point(at, rules.to), { stroke: rules.stroke })),
    tickLabels(axis),
  ];
}
