// Maps the coordinates of a plot, a ring or a set of lanes to pixels. A *pin* is an element placed at such coordinates.
import { clamp, sum } from "#base/numbers";
import { lerp, type Point, pointOnCircle, type Rect, type Size } from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import type { CellMark, Extent, LanesMark, Mark, Pin, PlotMark, RingMark } from "./contract";
import { iconWidth } from "./icons";
import { laneHeadLength, measure } from "./measure";
import { type Metrics, withLegibleText } from "./metrics";
import { bottom, fromEdges, inset, left, right, top } from "../../draw/rects";
import { type FieldMark, isNode, isProp, pinsOf } from "./tree";

export interface Projection {
  /** The area that the coordinates span. In a ring, it is the bounds of the circle. */
  readonly area: Rect;
  /** The visible range of x. Pins outside it are omitted. */
  readonly visible: Extent;
  at(x: number, y: number): Point;
}

const ANYWHERE: Extent = [-Infinity, Infinity];
const shareOf = (value: number, [from, to]: Extent): number => (value - from) / (to - from || 1);

export function projectionOf(mark: FieldMark, rect: Rect, m: Metrics): Projection {
  switch (mark.kind) {
    case "plot":
      return plotProjection(mark, rect, m);
    case "ring":
      return ringProjection(mark, rect, m);
    case "lanes":
      return lanesProjection(mark, rect, m);
  }
}

function plotProjection(
  { x = [0, 1], y = [0, 1], xTicks, yTicks, keepsShape }: PlotMark,
  rect: Rect,
  m: Metrics,
): Projection {
  const yTicksWidth = yTicks ? m.small * 3 : 0;
  const topTickOverhang = yTicks ? m.small / 2 : 0;
  const xTicksHeight = xTicks ? m.small * 1.7 : 0;
  const room = inset(rect, [yTicksWidth, topTickOverhang, 0, xTicksHeight]);
  const ratio = Math.abs((x[1] - x[0]) / (y[1] - y[0]));
  const width = Math.min(room.width, room.height * ratio);
  const area = keepsShape ? { ...room, width, height: width / ratio } : room;
  const at = (a: number, b: number): Point => ({
    x: lerp(left(area), right(area), shareOf(a, x)),
    y: lerp(top(area), bottom(area), shareOf(b, y)),
  });
  return { area, visible: ANYWHERE, at };
}

/** Without a track, a ring may be an ellipse. These limit the ratio of its longer radius to its shorter one. */
const WIDE_RATIO_MAX = 1.9;
const TALL_RATIO_MAX = 1.4;
/** The pixels left free around a ring's outermost pins, on both sides together. */
const RING_MARGIN = 8;
const RING_DIAMETER_MIN = 2;

/** A disc's role is written outside it, so it needs extra space. */
const discWithRole = (m: Metrics): Size => ({ width: m.disc * 2.1, height: m.disc + m.small * 3.4 });

/** Fits the ring to `rect`. Only the nodes determine the radius, because other pins may appear and disappear. */
function ringProjection(mark: RingMark, rect: Rect, m: Metrics): Projection {
  const { track, reach = 1 } = mark;
  const nodes = pinsOf(mark).filter((pin) => isNode(pin.mark));
  const sizes = nodes.map((pin) => (pin.mark.kind === "disc" ? discWithRole(m) : measure(pin.mark, m)));
  const room = (length: "width" | "height"): number => {
    const forNodes = rect[length] - Math.max(0, ...sizes.map((size) => size[length]));
    const forOuterPins = (rect[length] - RING_MARGIN) / reach;
    return Math.max(Math.min(forNodes, forOuterPins), RING_DIAMETER_MIN);
  };
  // Unless the circle is drawn, an odd number of nodes leaves the bottom empty, so move the ring down.
  const depths = nodes.map(({ x }) => pointOnCircle({ x: 0, y: 0 }, 1, typeof x === "number" ? x : 0).y);
  const isWhole = track || nodes.length < 3;
  const high = isWhole ? -1 : Math.min(...depths, -0.5);
  const low = isWhole ? 1 : Math.max(...depths, 0.5);
  const across = room("width") / 2;
  const down = room("height") / (low - high);
  const rx = Math.min(across, track ? down : down * WIDE_RATIO_MAX);
  const ry = Math.min(down, track ? across : across * TALL_RATIO_MAX);
  const area = { x: rect.x, y: rect.y - (ry * (high + low)) / 2, width: 2 * rx, height: 2 * ry };
  const at = (turn: number, radius: number): Point => {
    const unit = pointOnCircle({ x: 0, y: 0 }, radius, turn);
    return { x: area.x + unit.x * rx, y: area.y + unit.y * ry };
  };
  return { area, visible: ANYWHERE, at };
}

/** Returns the part of `rect` that the lanes and their heads share, which leaves out the ticks. */
function lanesBody({ ticks, down }: LanesMark, rect: Rect, m: Metrics): Rect {
  const ticksWidth = ticks && down ? m.small * 3.6 : 0;
  const ticksHeight = ticks && !down ? m.small * 1.6 : 0;
  return inset(rect, [ticksWidth, ticksHeight, 0, 0]);
}

/** Returns how far across the lanes a position lies, from 0 to 1. Lane `n` spans `n - 0.5` to `n + 0.5`. */
function shareAcross(position: number, { heads, sizes }: LanesMark): number {
  const thicknesses = heads.map((_, lane) => sizes?.[lane] ?? 1);
  const lane = clamp(Math.round(position), 0, heads.length - 1);
  return (sum(thicknesses.slice(0, lane)) + (position - lane + 0.5) * (thicknesses[lane] ?? 1)) / sum(thicknesses);
}

function lanesProjection(mark: LanesMark, rect: Rect, m: Metrics): Projection {
  // A cell at either end of the time axis overhangs it.
  const overhang = m.smallCell * 0.8;
  const start = laneHeadLength(mark, m) + overhang;
  const area = inset(lanesBody(mark, rect, m), mark.down ? [0, start, 0, overhang] : [start, 0, overhang, 0]);
  const at = (time: number, lane: number): Point => {
    const along = clamp(shareOf(time, mark.time), 0, 1);
    const across = shareAcross(lane, mark);
    const x = mark.down ? across : along;
    const y = mark.down ? along : across;
    return { x: lerp(left(area), right(area), x), y: lerp(top(area), bottom(area), y) };
  };
  return { area, visible: mark.time, at };
}

/** A card fills this share of its lane. */
const CARD_SHARE = 0.72;
const HEAD_HEIGHT_IN_TITLES = 3.2;
/** A name and a role need this many pixels, because text shrinks less than its board does. */
const HEAD_HEIGHT_MIN = 35;

function headThicknessMax({ down, cards }: LanesMark, pitch: number, m: Metrics): number {
  if (down) return m.personWidth;
  return cards ? pitch * CARD_SHARE : Math.max(m.title * HEAD_HEIGHT_IN_TITLES, HEAD_HEIGHT_MIN);
}

/** Returns the bounds of each lane's header, and of the whole lane. */
export function laneHeadRects(
  mark: LanesMark,
  rect: Rect,
  m: Metrics,
): readonly { head: Mark; area: Rect; lane: Rect }[] {
  const body = lanesBody(mark, rect, m);
  const length = laneHeadLength(mark, m);
  const breadth = mark.down ? body.width : body.height;
  return mark.heads.map((head, index) => {
    const pitch = breadth * (shareAcross(index + 0.5, mark) - shareAcross(index - 0.5, mark));
    const middle = (mark.down ? left(body) : top(body)) + breadth * shareAcross(index, mark);
    const thickness = Math.min(pitch - m.stackGap, headThicknessMax(mark, pitch, m));
    const lane = mark.down ? { ...body, x: middle, width: thickness } : { ...body, y: middle, height: thickness };
    const area = mark.down
      ? { ...lane, y: top(lane) + length / 2, height: length }
      : { ...lane, x: left(lane) + length / 2, width: length };
    return { head, area, lane };
  });
}

/** A pinned disc's diameter, as a share of a node's. */
const PINNED_DISC_SHARE = 0.72;
/** The pixels between a cell's text and its icon or badge. */
const ICON_GAP = 4;
/** The pixels that keep a pin with an empty extent visible. */
const EXTENT_MIN = 3;

/** Sizes a pinned cell to fit its text, which is safe because pins do not affect the layout. */
function pinnedCellSize(cell: CellMark, m: Metrics): Size {
  const natural = measure(cell, m);
  if (cell.shape === "disc" && cell.size === undefined)
    return { width: m.disc * PINNED_DISC_SHARE, height: m.disc * PINNED_DISC_SHARE };
  if (cell.shape === "disc" || cell.width !== undefined) return natural;
  const { title, small } = withLegibleText(m);
  const isLow = natural.height < title * 2;
  const words = Math.max(
    measureText(cell.text ?? "", { size: isLow ? small : title, bold: true }),
    measureText(cell.detail ?? "", { size: small }),
  );
  const iconHeight = Math.min(natural.height * 0.8, title * 2);
  const icon = cell.icon ? iconWidth(cell.icon, iconHeight) + ICON_GAP : 0;
  const badgeWidth = small * 1.5;
  const badge = cell.badge !== undefined && !cell.icon ? badgeWidth + ICON_GAP : 0;
  const padding = small * 1.1;
  return { ...natural, width: Math.max(words + icon + badge + padding, natural.height) };
}

/** Returns the position of a pin within `bounds`, or undefined if it is outside the visible range. */
export function pinRect(
  { x, y, mark, edge }: Pin,
  { at, visible }: Projection,
  bounds: Rect,
  m: Metrics,
): Rect | undefined {
  const ends = (value: number | Extent): Extent => (typeof value === "number" ? [value, value] : value);
  const [x0, x1] = ends(x);
  const [y0, y1] = ends(y);
  if (Math.max(x0, x1) < visible[0] || Math.min(x0, x1) > visible[1]) return undefined;
  const a = at(x0, y0);
  const b = at(x1, y1);
  const span = fromEdges(a.x, a.y, b.x, b.y);
  if (mark.kind === "label") return span;
  const natural = mark.kind === "cell" ? pinnedCellSize(mark, m) : measure(mark, m);
  // Vertical lanes swap the axes, so find the direction of the x-axis from the projected coordinates.
  const isLevel = at(visible[0], 0).y === at(visible[1], 0).y || !Number.isFinite(visible[0]);
  const isWide = typeof (isLevel ? x : y) !== "number";
  const isTall = typeof (isLevel ? y : x) !== "number";
  const height = isTall ? Math.max(span.height, EXTENT_MIN) : natural.height;
  // A prop keeps its proportions.
  const ownWidth = isProp(mark) ? (natural.width * height) / natural.height : natural.width;
  const width = isWide ? Math.max(span.width, EXTENT_MIN) : Math.min(ownWidth, bounds.width);
  const shift = { start: width / 2, middle: 0, end: -width / 2 }[edge ?? "middle"];
  const within = (centre: number, low: number, high: number, length: number): number =>
    length >= high - low ? (low + high) / 2 : clamp(centre, low + length / 2, high - length / 2);
  return {
    x: within(span.x + shift, left(bounds), right(bounds), width),
    y: within(span.y, top(bounds), bottom(bounds), height),
    width,
    height,
  };
}
