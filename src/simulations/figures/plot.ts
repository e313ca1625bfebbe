// The layouts that several figures share: a plot with two titled axes, and a time line.
import { drawAxis, type Tick, ticksAt } from "#simulator/views/draw/axis";
import type { Point } from "#simulator/views/draw/geometry";
import { line, type Marks, type MarkStyle, polyline, text } from "#simulator/views/draw/marks";
import { linearScale } from "#simulator/views/draw/scales";
import { figureWidth, inclusiveRange, pen } from "./figure";

interface PlotAxis {
  readonly from: number;
  readonly to: number;
  readonly title: string;
  /** The distance between ticks, or the label of each one by its value. */
  readonly ticks: number | Readonly<Record<number, string>>;
  readonly digits?: number;
  readonly isLog?: boolean;
}

export interface Plot {
  readonly x: PlotAxis;
  readonly y: PlotAxis;
  readonly height: number;
}

const inset = { left: 46, right: 12, top: 30, bottom: 42 };

function position({ from, to, isLog }: PlotAxis, value: number, start: number, end: number): number {
  const warp = (plain: number): number => (isLog ? Math.log(plain) : plain);
  return linearScale(warp(from), warp(to), start, end)(warp(value));
}

/** Returns a function that maps data coordinates to pixels. */
export const plotScale =
  ({ x, y, height }: Plot) =>
  (at: number, value: number): Point => ({
    x: position(x, at, inset.left, figureWidth - inset.right),
    y: position(y, value, height - inset.bottom, inset.top),
  });

const ticksOf = ({ from, to, ticks, digits }: PlotAxis, scale: (value: number) => number): readonly Tick[] =>
  typeof ticks === "number"
    ? ticksAt(inclusiveRange(from, to, ticks), scale, (value) => value.toFixed(digits))
    : Object.entries(ticks).map(([value, name]) => ({ at: scale(Number(value)), text: name }));

export function drawAxes(plot: Plot): Marks {
  const { x, y, height } = plot;
  const at = plotScale(plot);
  const right = figureWidth - inset.right;
  const levels = ticksOf(y, (value) => at(x.from, value).y);
  const ticks = ticksOf(x, (value) => at(value, y.from).x);
  return [
    drawAxis({ side: "left", edge: inset.left, ticks: levels, rules: { to: right, stroke: "faint" } }),
    drawAxis({ side: "bottom", edge: height - inset.bottom, ticks, gap: 7, within: [0, figureWidth] }),
    text({ x: right, y: height - 10 }, x.title, { colour: "muted", align: "end" }),
    text({ x: 2, y: 10 }, y.title, { colour: "muted" }),
  ];
}

export function drawCurve(plot: Plot, values: (at: number) => number, by: number, style: MarkStyle): Marks {
  const at = plotScale(plot);
  const points = inclusiveRange(plot.x.from, plot.x.to, by).map((value) => at(value, values(value)));
  return polyline(points, style);
}

/** Draws an axis from `start` to the figure's right edge, with its title in the left margin. */
export const drawTimeLine = (start: Point, ticks: readonly Tick[], title: string): Marks => [
  line(start, { x: figureWidth - 6, y: start.y }, pen()),
  drawAxis({ side: "bottom", edge: start.y, ticks, size: 15, gap: 9, rules: { to: start.y + 5, stroke: "ink" } }),
  text({ x: 4, y: start.y + 16 }, title, { size: 15, colour: "muted" }),
];
