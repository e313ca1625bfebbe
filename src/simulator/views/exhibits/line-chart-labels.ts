// The dots and labels of a line chart: each value beside its own dot, and each name along its own curve.
import { clamp } from "#base/numbers";
import { isNarrow } from "../chart/chart-view";
import type { Hue } from "../draw/colours";
import { circle, line, type Marks, text, type TextStyle } from "../draw/marks";
import { measureText, wrapText } from "../draw/text-metrics";
import { distance, type Point, type Rect, distanceToRect } from "../draw/geometry";
import { diamond } from "./series-style";
import { placeLabel, spaceAmong, type Spot } from "../draw/labels";

type Polyline = readonly Point[];
type Place = <T extends Spot>(spots: readonly T[]) => T | undefined;

/** A label would rather stand far off than seem to name something else, and lies on a curve only as a last resort. */
const MISLEADING_COST = 60;
const CROSSING_COST = 150;
/** A label leaves a confidence band if it can do so without straying far. */
const BAND_COST = 25;

/** The edges of a confidence band. */
export interface Band {
  readonly high: Polyline;
  readonly low: Polyline;
}

interface PlottedCurve {
  readonly title: string;
  readonly colour: Hue | undefined;
  readonly path: Polyline;
  readonly band?: Band | undefined;
}

/**
 * A data point whose value is printed: the one at the current setting, one that it is compared with, or a published
 * value.
 */
export interface ValueDot extends Point {
  readonly kind: "cursor" | "comparison" | "paper";
  readonly text: string;
  readonly colour: Hue | undefined;
}

/** The gap between two dots, one above the other. */
interface DotGap {
  readonly from: Point;
  readonly to: Point;
  readonly text: string;
}

interface LabelInput {
  readonly curves: readonly PlottedCurve[];
  readonly dots: readonly ValueDot[];
  readonly gap: DotGap | undefined;
  readonly bounds: Rect;
  /** The horizontal axis, which labels avoid as they do a curve. */
  readonly axis: Polyline;
  readonly cursorX: number | undefined;
}

type LabelStyle = TextStyle & { readonly size: number };

const isLeading = ({ colour, kind }: ValueDot): boolean => colour !== undefined || kind === "paper";

/** Returns the dots and their labels, and the room they take. A label without room is left out, the grey ones first. */
export function labelCurves({ curves, dots, gap, bounds, axis, cursorX }: LabelInput): { marks: Marks; rects: Rect[] } {
  const narrow = isNarrow({ width: bounds.width + 60 });
  const paths = curves.map(({ path }) => path);
  // A dot that would hide another is left out, unless the headline is about it and its value differs.
  const shown: ValueDot[] = [];
  for (const dot of dots.toSorted((a, b) => Number(isLeading(b)) - Number(isLeading(a))))
    if (!shown.some((other) => distance(other, dot) < 8 && (other.text === dot.text || !isLeading(dot))))
      shown.push(dot);
  const space = spaceAmong(
    [
      ...shown.map(({ x, y }) => ({ x, y, width: 11, height: 11 })),
      ...(gap ? [{ x: gap.from.x, y: (gap.from.y + gap.to.y) / 2, width: 6, height: distance(gap.from, gap.to) }] : []),
    ],
    bounds,
  );
  const place: Place = (spots) =>
    placeLabel(
      spots,
      space,
      (spot) =>
        CROSSING_COST * [...paths, axis].filter((path) => clearance(path, spot) < 2).length +
        BAND_COST * curves.filter(({ band }) => band && liesOnBand(band, spot)).length,
    );
  const around = { place, paths, bounds, cursorX };
  const value = (dot: ValueDot): Marks => valueLabel(dot, shown, around, valueStyle(dot, narrow));
  const name = (curve: PlottedCurve): Marks => curve.title !== "" && nameLabel(curve, around, nameStyle(curve, narrow));
  const marks = [
    gap && line(gap.from, gap.to, { stroke: "bright", weight: 2 }),
    shown.toSorted((a, b) => Number(a.kind === "paper") - Number(b.kind === "paper")).map(dotMarks),
    shown.filter(isLeading).map(value),
    gap && gapLabel(gap, place),
    shown.filter((dot) => !isLeading(dot)).map(value),
    curves.filter(({ colour }) => colour).map(name),
    curves.filter(({ colour }) => !colour).map(name),
  ];
  return { marks, rects: space.occupied.map(({ rect }) => rect) };
}

function dotMarks(dot: ValueDot): Marks {
  const colour = dot.colour ?? "grey";
  switch (dot.kind) {
    case "cursor":
      return circle(dot, dot.colour ? 7 : 5, { fill: colour, stroke: "paper", weight: 2 });
    case "comparison":
      return circle(dot, 5, { fill: "paper", stroke: colour, weight: 2 });
    case "paper":
      return diamond(dot, 5);
  }
}

function valueStyle({ kind, colour }: ValueDot, narrow: boolean): LabelStyle {
  if (!colour) return { size: narrow ? 13 : 14, bold: true, colour: "ink", halo: true };
  return { size: (kind === "cursor" ? 19 : 16) - (narrow ? 2 : 0), bold: true, colour, halo: true };
}

const nameStyle = ({ colour }: PlottedCurve, narrow: boolean): LabelStyle =>
  colour
    ? { size: narrow ? 13 : 15, bold: true, colour, halo: true }
    : { size: narrow ? 13 : 14, colour: "muted", halo: true };

/** The directions from a dot to its label, best first. */
const directions = [
  [-1, -1],
  [1, -1],
  [1, 1],
  [-1, 1],
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
] as const;

function valueLabel(
  dot: ValueDot,
  all: readonly ValueDot[],
  { place, bounds }: Surroundings,
  style: LabelStyle,
): Marks {
  const candidates = [style.size, Math.min(style.size, 14)].flatMap((height, shrunk) => {
    const width = measureText(dot.text, { ...style, size: height });
    const reach = (bounds.width - width) / 2 - 0.5;
    return directions.flatMap(([across, down], rank) =>
      (down === 0 ? [0, -6, 6] : [0, 4, 8, 12, 17, 22]).map((extra) => {
        const x = dot.x + across * (width / 2 + (down === 0 ? 11 : 8));
        const y = dot.y + (down === 0 ? extra : down * (height / 2 + (across === 0 ? 10 : 6) + extra));
        const box = { x: clamp(x, bounds.x - reach, bounds.x + reach), y, width, height };
        const misleads = all.some((other) => distanceToRect(box, other) < distanceToRect(box, dot));
        const cost = rank + 1.5 * Math.abs(extra) + (across === 0 && dot.kind === "cursor" ? 12 : 0) + 40 * shrunk;
        return { ...box, cost: cost + Math.abs(box.x - x) / 2 + (misleads ? MISLEADING_COST : 0) };
      }),
    );
  });
  // A label that is nearer to another dot would seem to belong to it. Published values are labelled as such.
  const rivals = all.filter((other) => other.kind !== "paper" && (dot.kind !== "paper" || distance(other, dot) > 14));
  const placed = place(
    candidates.filter((box) => rivals.every((other) => distanceToRect(box, other) >= distanceToRect(box, dot))),
  );
  return placed && text(placed, dot.text, { ...style, size: placed.height, align: "middle" });
}

function gapLabel(gap: DotGap, place: Place): Marks {
  const style = { size: 15, bold: true, colour: "bright", halo: true, align: "middle" } as const;
  const width = measureText(gap.text, style);
  const placed = place(
    [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].flatMap((share, rank) =>
      [1, -1].map((side) => ({
        x: gap.from.x + side * (width / 2 + 7),
        y: gap.from.y + (gap.to.y - gap.from.y) * share,
        width,
        height: 16,
        cost: rank,
      })),
    ),
  );
  return placed && text(placed, gap.text, style);
}

interface Surroundings extends Pick<LabelInput, "bounds" | "cursorX"> {
  readonly place: Place;
  readonly paths: readonly Polyline[];
}

const namePositions = 20;

function nameLabel(curve: PlottedCurve, around: Surroundings, style: LabelStyle): Marks {
  const { place, bounds } = around;
  const pitch = style.size + 3;
  const wrappings = [bounds.width * 0.85, Math.max(measureText(curve.title, style) * 0.62, 90)].map((width) =>
    wrapText(curve.title, width, style),
  );
  const placed = place(
    wrappings.flatMap((rows) => {
      const width = Math.max(...rows.map((row) => measureText(row, style))) + 8;
      return nameCandidates(curve, width, rows.length * pitch - 3, around).map((candidate) => ({
        ...candidate,
        cost: candidate.cost + 7 * rows.length,
        rows,
      }));
    }),
  );
  if (!placed) return undefined;
  const { x, y, height, isCutOff } = placed;
  // A name that lies beyond another curve points to its own.
  const [end] = (isCutOff && extentBetween(curve.path, x, x)) || [];
  const start = { x, y: y + Math.sign((end ?? y) - y) * (height / 2 + 2) };
  const rows = placed.rows.map((row, at) =>
    text({ x, y: y + (at - (placed.rows.length - 1) / 2) * pitch }, row, {
      ...style,
      align: "middle",
    }),
  );
  return [end !== undefined && line(start, { x, y: end }, { stroke: "muted" }), rows];
}

/** Offers positions just above and below a curve and its band. They cost more where another curve is as near. */
function nameCandidates(
  { path: own, band }: PlottedCurve,
  width: number,
  height: number,
  { paths, bounds, cursorX }: Surroundings,
): readonly (Spot & { readonly cost: number; readonly isCutOff: boolean })[] {
  const room = bounds.width - width - 2;
  return Array.from({ length: namePositions + 1 }, (_, step) => step).flatMap((step) => {
    const x = bounds.x + room / 2 - (room * step) / namePositions;
    const extent = extentBetween(own, x - width / 2, x + width / 2);
    if (!extent) return [];
    const crossesCursor = cursorX !== undefined && Math.abs(cursorX - x) < width / 2;
    const cost = step * 0.4 + (extent[1] - extent[0]) / 14 + (crossesCursor ? 10 : 0);
    const outer = band && bandExtent(band, x - width / 2, x + width / 2);
    const rings = [
      ...[0, 1, 2].map((stacked) => ({ edges: extent, stacked })),
      ...(outer ? [{ edges: outer, stacked: 0 }] : []),
    ];
    return rings.flatMap(({ edges, stacked }) =>
      [edges[0] - 4 - height * (stacked + 0.5), edges[1] + 4 + height * (stacked + 0.5)].map((y, below) => {
        const box = { x, y, width, height };
        const leads = paths.filter((path) => path !== own).map((path) => clearance(own, box) - clearance(path, box));
        const isCutOff = leads.some((lead) => lead > 6);
        const doubt = 18 * leads.filter((lead) => lead > -10).length + (isCutOff ? MISLEADING_COST : 0);
        return { ...box, isCutOff, cost: cost + below + stacked * 16 + doubt };
      }),
    );
  });
}

/** Returns the vertical extent of a left-to-right polyline between two x positions, if it passes there. */
function extentBetween(path: Polyline, left: number, right: number): readonly [number, number] | undefined {
  let top = Infinity;
  let bottom = -Infinity;
  for (const [index, to] of path.entries()) {
    const from = path[index - 1] ?? to;
    if (to.x < left) continue;
    if (from.x > right) break;
    const yAt = (x: number): number => from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x);
    const ends = [from.x < left ? yAt(left) : from.y, to.x > right ? yAt(right) : to.y];
    top = Math.min(top, ...ends);
    bottom = Math.max(bottom, ...ends);
  }
  return top <= bottom ? [top, bottom] : undefined;
}

function bandExtent({ high, low }: Band, left: number, right: number): readonly [number, number] | undefined {
  const upper = extentBetween(high, left, right);
  const lower = extentBetween(low, left, right);
  return upper && lower && [upper[0], lower[1]];
}

function liesOnBand(band: Band, { x, y, width, height }: Rect): boolean {
  const extent = bandExtent(band, x - width / 2, x + width / 2);
  return extent !== undefined && y + height / 2 > extent[0] && y - height / 2 < extent[1];
}

/** Returns the vertical distance between a box and a polyline: 0 if the line crosses it. */
function clearance(path: Polyline, { x, y, width, height }: Rect): number {
  const extent = extentBetween(path, x - width / 2, x + width / 2);
  return extent ? Math.max(extent[0] - y - height / 2, y - height / 2 - extent[1], 0) : Infinity;
}
