// Computes the geometry of a history's visible bars, their labels, and the arrows of an anomaly.
import { formatWith } from "#base/format-number";
import { clamp } from "#base/numbers";
import type { History, Operation } from "#simulator/histories/history";
import type { OrderingEdge } from "#simulator/histories/verdict";
import type { Point } from "../draw/geometry";
import { pathData } from "../draw/path-data";
import { niceStep } from "../draw/scales";
import { measureText } from "../draw/text-metrics";
import { operationsBetween, type LaneLayout } from "./history-lanes";
import { operationLabel, shortOperationLabel, edgeReasonLabels } from "./history-text";
import { placeLabel, spaceAmong } from "../draw/labels";

export interface LaneScale {
  /** Pixels per unit of time. */
  readonly perTime: number;
  readonly rowHeight: number;
  readonly barHeight: number;
  /** The space for the axis above the first lane. */
  readonly top: number;
}

/** The viewport, in pixels from the top-left corner. */
export interface VisibleArea {
  readonly left: number;
  readonly right: number;
  readonly up: number;
  readonly down: number;
}

export interface OperationBar {
  readonly index: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly text: string | undefined;
}

/** Bars that are too narrow to draw, reduced to at most one stroke per pixel column. */
interface CollapsedBars {
  readonly y: number;
  readonly status: Operation["status"];
  readonly xs: readonly number[];
}

interface Bars {
  readonly bars: readonly OperationBar[];
  readonly collapsed: readonly CollapsedBars[];
}

const fontSize = 12;
/** A bar narrower than this becomes a stroke. */
const grainMax = 5;
/** The width reserved for a bar's marker and padding. */
const barPadding = 20;

export const timeToX = (lanes: LaneLayout, scale: LaneScale, time: number): number =>
  (time - lanes.from) * scale.perTime;
export const laneToY = (scale: LaneScale, lane: number): number => scale.top + (lane + 0.5) * scale.rowHeight;
export const lanesHeight = (lanes: LaneLayout, scale: LaneScale): number =>
  scale.top + lanes.lanes.length * scale.rowHeight;

/** Lays out the visible operations. Those in `always` are drawn as bars however narrow they are. */
export function layOutBars(
  history: History,
  lanes: LaneLayout,
  scale: LaneScale,
  visibleArea: VisibleArea,
  always: ReadonlySet<number>,
): Bars {
  const bars: OperationBar[] = [];
  const collapsed: CollapsedBars[] = [];
  const from = visibleArea.left / scale.perTime + lanes.from;
  const to = visibleArea.right / scale.perTime + lanes.from;
  for (const [at, lane] of lanes.lanes.entries()) {
    const y = laneToY(scale, at);
    if (y < visibleArea.up - scale.rowHeight || y > visibleArea.down + scale.rowHeight) continue;
    const xs = { ok: [] as number[], info: [] as number[], fail: [] as number[] };
    for (const index of operationsBetween(history, lane, lanes.until, from, to)) {
      const bar = layOutBar(history, lanes, scale, index, y);
      if (bar.width >= grainMax || always.has(index)) {
        bars.push(bar);
        continue;
      }
      const column = Math.round(bar.x);
      const statusXs = xs[(history[index] as Operation).status];
      if (statusXs.at(-1) !== column) statusXs.push(column);
    }
    for (const status of ["ok", "info", "fail"] as const) {
      if (xs[status].length > 0) collapsed.push({ y, status, xs: xs[status] });
    }
  }
  return { bars, collapsed };
}

export function layOutBar(
  history: History,
  lanes: LaneLayout,
  scale: LaneScale,
  index: number,
  y = laneToY(scale, lanes.laneOf[index] as number),
): OperationBar {
  const operation = history[index] as Operation;
  const x = timeToX(lanes, scale, operation.invoked);
  const width = Math.max(((lanes.until[index] as number) - operation.invoked) * scale.perTime - 1.5, 3);
  const labelWidth = Math.min(width, 4_000) - barPadding;
  const fits = [operationLabel(operation), shortOperationLabel(operation)].find(
    (text) => measureText(text, { size: fontSize }) <= labelWidth,
  );
  return { index, x, y, width, text: fits };
}

interface Arrow {
  readonly edge: OrderingEdge;
  readonly path: string;
  /** The arrowhead's path data. */
  readonly head: string;
  readonly middle: Point;
}

/** A real-time edge runs from the end of one bar to the start of the next; other edges join the bars vertically. */
export function layOutArrows(
  history: History,
  lanes: LaneLayout,
  scale: LaneScale,
  edges: readonly OrderingEdge[],
): readonly Arrow[] {
  return edges.flatMap((edge) => {
    if ((lanes.laneOf[edge.from] ?? -1) < 0 || (lanes.laneOf[edge.to] ?? -1) < 0) return [];
    const a = layOutBar(history, lanes, scale, edge.from);
    const b = layOutBar(history, lanes, scale, edge.to);
    return [edge.reason === "real-time" ? realTimeArrow(edge, a, b, scale) : verticalArrow(edge, a, b, scale)];
  });
}

function realTimeArrow(edge: OrderingEdge, a: OperationBar, b: OperationBar, { barHeight }: LaneScale): Arrow {
  const x1 = a.x + a.width;
  const x2 = b.x - 1;
  if (a.y === b.y) {
    // Curve below any bars in between.
    const low = a.y + barHeight / 2 + 2;
    const path = pathData`M${x1 - 3} ${low}C${x1 + 6} ${low + 18} ${x2 - 4} ${low + 18} ${x2 + 5} ${low + 5}`;
    return { edge, path, head: pathData`M${x2 + 5} ${low}l-4 8h8z`, middle: { x: (x1 + x2) / 2, y: low + 15 } };
  }
  const bend = clamp((x2 - x1) / 2, 14, 60);
  const path = pathData`M${x1} ${a.y}C${x1 + bend} ${a.y} ${x2 - bend} ${b.y} ${x2 - 5} ${b.y}`;
  return { edge, path, head: pathData`M${x2} ${b.y}l-8 -4v8z`, middle: { x: (x1 + x2) / 2, y: (a.y + b.y) / 2 } };
}

function verticalArrow(edge: OrderingEdge, a: OperationBar, b: OperationBar, { barHeight }: LaneScale): Arrow {
  const half = barHeight / 2 + 2;
  // Go straight up or down if the bars overlap in time, and otherwise between their nearest ends.
  const x1 = clampOrCentre(b.x + b.width / 2, a.x + 8, a.x + a.width - 8);
  const x2 = clampOrCentre(x1, b.x + 8, b.x + b.width - 8);
  if (a.y === b.y) {
    const up = a.y - half;
    const path = pathData`M${x1} ${up}C${x1} ${up - 18} ${x2} ${up - 18} ${x2} ${up - 5}`;
    return { edge, path, head: pathData`M${x2} ${up}l-4 -8h8z`, middle: { x: (x1 + x2) / 2, y: up - 15 } };
  }
  const down = b.y > a.y ? 1 : -1;
  const y1 = a.y + down * half;
  const y2 = b.y - down * half;
  const middle = (y1 + y2) / 2;
  const path = pathData`M${x1} ${y1}C${x1} ${middle} ${x2} ${middle} ${x2} ${y2 - down * 5}`;
  return { edge, path, head: pathData`M${x2} ${y2}l-4 ${-8 * down}h8z`, middle: { x: (x1 + x2) / 2, y: middle } };
}

const clampOrCentre = (x: number, low: number, high: number): number =>
  high < low ? (low + high) / 2 : clamp(x, low, high);

/** Places the arrows' labels clear of the bars and each other, omitting any that do not fit. */
export function placeArrowLabels(
  arrows: readonly Arrow[],
  bars: readonly OperationBar[],
  scale: LaneScale,
): readonly (Point & { readonly what: string })[] {
  const space = spaceAmong(bars.map(({ x, y, width }) => ({ x: x + width / 2, y, width, height: scale.barHeight })));
  return arrows.flatMap(({ edge, middle: { x, y } }) => {
    const what = edgeReasonLabels[edge.reason];
    const width = measureText(what, { size: fontSize });
    const spots = [0, -1, 1, -2, 2, -3, 3].flatMap((row) =>
      [0, -0.6, 0.6, -1.2, 1.2].map((by) => ({
        what,
        x: x + by * width,
        y: y + row * 10,
        width: width + 4,
        height: 16,
      })),
    );
    return placeLabel(spots, space, (spot) => (spot.y < scale.top ? 1 : 0)) ?? [];
  });
}

interface Tick {
  readonly x: number;
  readonly text: string;
}

/** Returns ticks at round times, spaced so that their labels fit. */
export function timeTicks(lanes: LaneLayout, scale: LaneScale, visibleArea: VisibleArea): readonly Tick[] {
  const step = niceStep(90 / scale.perTime);
  const ticks: Tick[] = [];
  const last = Math.min(lanes.to, lanes.from + visibleArea.right / scale.perTime);
  for (
    let time = Math.ceil((lanes.from + visibleArea.left / scale.perTime) / step) * step;
    time <= last;
    time += step
  ) {
    ticks.push({
      x: timeToX(lanes, scale, time),
      text: formatWith(Number(time.toPrecision(12)), { maximumFractionDigits: 9 }),
    });
    if (ticks.length > 200) break;
  }
  return ticks;
}
