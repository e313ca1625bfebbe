// The parts that the upright diagrams share. As in the paper, processes are vertical lines and time runs upwards.
import * as kit from "../chart-kit";
import { arrow } from "./picture";

export const paper = "Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, CACM 21(7), 1978";

/** The height that a slider takes at the foot of a picture. */
export const SLIDER_HEIGHT = 36;

export const processName = (process: number): string => `P${"₀₁₂₃₄"[process]}`;
export const tenths = (value: number): string => `${Math.round(value * 10) / 10}`;
export const beside = ({ x, y }: kit.Point, dx: number, dy = 0): kit.Point => ({ x: x + dx, y: y + dy });

type Align = kit.TextStyle["align"];

export const note = (at: kit.Point, text: kit.RichText, colour: kit.Hue = "muted", align?: Align): kit.TextMark =>
  kit.text(at, text, { size: 13, halo: true, colour, align });

export const heading = (at: kit.Point, text: kit.RichText, colour: kit.Hue, align?: Align): kit.TextMark =>
  kit.text(at, text, { size: 14, bold: true, halo: true, colour, align });

/** Draws a short upward arrow from `foot`, with its name above it. */
export const timeArrow = (foot: kit.Point): kit.Marks => [
  arrow(foot, beside(foot, 0, -38), 0, "grey", 1.5),
  note(beside(foot, 0, -48), "time", "muted", "middle"),
];

export const processLine = (name: string, x: number, bottom: number, hue: kit.Hue = "bright"): kit.Marks => [
  kit.line({ x, y: bottom }, { x, y: 24 }, { stroke: "grey", weight: 1.5 }),
  heading({ x, y: 10 }, name, hue, "middle"),
];

interface FootSlider {
  readonly label: string;
  readonly parameter: string;
  readonly values: readonly number[];
  readonly value: number;
  /** The words on the handle. */
  readonly grip: (value: number) => string;
  /** The names of the two ends. */
  readonly ends: readonly [string, string];
}

export function footSlider({ width, height }: kit.Size, { values, grip, ends, ...slider }: FootSlider): kit.Marks {
  const track = height - 16;
  const margin = Math.max(...ends.map((end) => kit.measureText(end, { size: 13 }))) + 14;
  const inset = margin + kit.measureText(grip(values.at(-1) ?? 0), { size: 13, bold: true }) / 2 + 20;
  const stops = values.map((value, at) => ({
    value,
    x: kit.lerp(inset, width - inset, at / (values.length - 1)),
    text: grip(value),
  }));
  return [
    note({ x: 4, y: track }, ends[0]),
    note({ x: width - 4, y: track }, ends[1], "muted", "end"),
    kit.line({ x: margin, y: track }, { x: width - margin, y: track }, { stroke: "grey", weight: 2 }),
    kit.slider(
      { x: margin, y: track - 15, width: width - 2 * margin, height: 30 },
      { ...slider, stops, track, grip: grip(slider.value) },
    ),
  ];
}

/** Returns `from`, `from + step` and so on, up to `to`. */
export const stepsOf = (from: number, to: number, step = 1): readonly number[] =>
  Array.from({ length: Math.round((to - from) / step) + 1 }, (_, at) => Number((from + at * step).toFixed(2)));
