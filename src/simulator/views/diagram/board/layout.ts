// Assigns a rectangle to every element (*mark*) in a diagram's tree (a *board*). The *stage* is the available area.
import { memoize } from "#base/maps";
import { clamp, sum } from "#base/numbers";
import type { Rect, Size } from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import type { GridMark, GroupMark, Mark } from "./contract";
import { draw } from "./draw";
import { laneHeadRects, pinRect, projectionOf } from "./field-layout";
import { placeLogs } from "./logs-layout";
import { gapOf, gridTracks, hasRoleAbove, insetsOf, measure } from "./measure";
import { LEGIBLE_SIZE, type Metrics, narrowMetrics, roomyMetrics, withLegibleText, zoomMetrics } from "./metrics";
import { allPlaced, type Placed } from "./placed";
import { bottom, fromEdges, inset, left, right, top } from "../../draw/rects";
import { contains, type FieldMark, isField, isGridRow, isGroup, isNode, pinsOf } from "./tree";

interface BoardLayout {
  readonly root: Placed;
  readonly metrics: Metrics;
}

/** A board is enlarged by at most this much, text included. */
const ZOOM_MAX = 1.35;
/** Below this zoom, text at the larger set of sizes (`roomyMetrics`) would be smaller than 12 px. */
const ROOMY_ZOOM_MIN = 0.92;
/** The smallest zoom at which a name still fits its column. */
const SQUEEZE_MIN = 0.9;
/** How far boxes stretch beyond their natural size to fill the stage. */
const STRETCH_MAX = { width: 1.35, height: 1.35 };
/** Free play needs the space for its labelled messages and its buttons. */
const LIVE_STRETCH_MAX = { width: 2, height: 1.7 };
/** A stage below the first width uses the narrow metrics. Any board may stretch to the second width. */
const NARROW_WIDTH = 520;
const FULL_WIDTH = 620;
const EDGE = 10;
/** On a stage with at least this aspect ratio, a board is transposed if that enlarges it. */
const LOW_ASPECT = 1.8;

interface LayoutOptions {
  readonly live?: boolean | undefined;
  readonly favoursMessages?: boolean | undefined;
}

/** The width of a role of about ten letters. */
const ROLE_WIDTH_MIN = 60;

/** Gives all roles a second line if any card's name leaves too little room. The roles' own text plays no part. */
export function layOutBoard(root: Mark, stage: Size, options: LayoutOptions = {}): BoardLayout {
  const { live = false, favoursMessages = false } = options;
  const layout = layOutWith(root, stage, live, { favoursMessages, roleLine: 0 });
  const { title, padding } = layout.metrics;
  const isCramped = ({ mark, rect, use }: Placed): boolean => {
    if (!isNode(mark) || !hasRoleAbove(mark) || use === "column head") return false;
    const name = measureText(mark.name ?? mark.id, { size: title, bold: true });
    return rect.width - name - 1.7 * title - 1.5 * padding < ROLE_WIDTH_MIN;
  };
  return favoursMessages && allPlaced(layout.root).some(isCramped)
    ? layOutWith(root, stage, live, { favoursMessages, roleLine: LEGIBLE_SIZE * 1.1 })
    : layout;
}

function layOutWith(
  root: Mark,
  stage: Size,
  isLive: boolean,
  choices: Pick<Metrics, "favoursMessages" | "roleLine">,
): BoardLayout {
  const roomy = { ...roomyMetrics, ...choices };
  const narrow = { ...narrowMetrics, ...choices };
  const isNarrow = stage.width < NARROW_WIDTH;
  // The side margins are for arrows that pass around cards, which a grid, logs, a ring or lanes do not need.
  const needsGutters = !contains(root, (mark) => isField(mark) || mark.kind === "grid" || mark.kind === "logs");
  const gutter = needsGutters ? (isNarrow ? narrowMetrics : roomyMetrics).gutter : isNarrow ? 5 : EDGE;
  // A plot that fills the whole board supplies its own margins.
  const isPlot = root.kind === "plot";
  const across = isPlot ? 4 : gutter;
  const down = isPlot ? 2 : EDGE;
  const room = { width: stage.width - 2 * across, height: stage.height - 2 * down };
  const roomyZoom = memoize((mark: Mark) => zoomToFit(measure(mark, roomy), room));
  const isLow =
    stage.width >= LOW_ASPECT * stage.height && contains(root, (mark) => isGroup(mark) && !!mark.transposes);
  const low = isLow ? transposed(root) : root;
  const tree = isNarrow ? withCalloutBelow(root) : roomyZoom(low) > roomyZoom(root) ? low : root;
  const usual =
    !isNarrow && roomyZoom(tree) >= ROOMY_ZOOM_MIN
      ? zoomMetrics(roomy, roomyZoom(tree))
      : squeezedMetrics(narrow, tree, room, !isNarrow ? 1.2 : choices.favoursMessages ? 1 : 1.1);
  // In free play, the messages between the heads of a grid's columns need a lane for each arch.
  const metrics = isLive && !isNarrow && tree.kind === "grid" ? { ...usual, sky: usual.sky * 2 } : usual;
  const natural = measure(tree, metrics);
  const stretch = isLive ? LIVE_STRETCH_MAX : STRETCH_MAX;
  const rect = {
    x: stage.width / 2,
    y: stage.height / 2,
    width: Math.min(room.width, Math.max(natural.width * stretch.width, FULL_WIDTH)),
    height: Math.min(room.height, natural.height * stretch.height),
  };
  return { root: place(tree, rect, metrics), metrics: withLegibleText(metrics) };
}

const zoomToFit = ({ width, height }: Size, room: Size, squeeze = 0): number =>
  Math.min(Math.max(room.width / width, squeeze), room.height / height, ZOOM_MAX);

/**
 * Fits the narrow metrics to the room. Text cannot shrink any further, so a board that is only too wide is squeezed
 * from the sides, and one that is only too tall keeps its widths.
 */
function squeezedMetrics(narrow: Metrics, tree: Mark, room: Size, zoomMax: number): Metrics {
  const natural = measure(tree, narrow);
  const zoom = Math.min(zoomToFit(natural, room, SQUEEZE_MIN), zoomMax);
  return zoomMetrics(narrow, zoom, Math.max(zoom, clamp(room.width / natural.width, SQUEEZE_MIN, 1)));
}

function transposed(mark: Mark): Mark {
  if (!isGroup(mark)) return mark;
  const opposite = mark.kind === "row" ? "column" : "row";
  return { ...mark, kind: mark.transposes ? opposite : mark.kind, marks: mark.marks.map(transposed) };
}

/** Moves a callout that stands in a row to a band at the bottom, and leaves a space behind. */
function withCalloutBelow(root: Mark): Mark {
  const moved: Mark[] = [];
  const without = (mark: Mark, isInRow: boolean): Mark => {
    if (mark.kind === "callout" && isInRow) {
      moved.push(mark);
      return draw.space();
    }
    if (!isGroup(mark)) return mark;
    return { ...mark, marks: mark.marks.map((child) => without(child, isInRow || mark.kind === "row")) };
  };
  const rest = without(root, false);
  return moved.length > 0 ? draw.column([rest, ...moved]) : root;
}

/** Lays out a mark and its children. `endsRow` mirrors a person, so that the figure is on the outside of the row. */
function place(mark: Mark, rect: Rect, m: Metrics, endsRow = false): Placed {
  if (mark.kind === "grid") return { mark, rect, children: placeGrid(mark, rect, m) };
  if (isField(mark)) return placeField(mark, rect, m);
  if (mark.kind === "logs") return placeLogs(mark, rect, m, place);
  const [l, t, r, b] = insetsOf(mark, m);
  const inner = inset(rect, endsRow && mark.kind === "person" ? [r, t, l, b] : [l, t, r, b]);
  if (isGroup(mark)) return { mark, rect, children: placeGroup(mark, inner, m) };
  return { mark, rect, children: isNode(mark) && mark.holds ? [place(mark.holds, inner, m)] : [] };
}

/** A compact phone grows by at most this much. */
const PHONE_STRETCH_MAX = 1.12;

const isCompactPhone = (mark: Mark, m: Metrics): boolean =>
  m.favoursMessages && mark.kind === "phone" && mark.width === undefined;

/** Keeps a cell or a compact phone from growing as large as a card that stands beside it. */
function limitSize(mark: Mark, area: Rect, m: Metrics): Rect {
  if (isCompactPhone(mark, m))
    return { ...area, height: Math.min(area.height, measure(mark, m).height * PHONE_STRETCH_MAX) };
  const isLow = mark.kind === "cell" && (mark.size === "small" || mark.size === "tiny");
  return isLow ? { ...area, height: Math.min(area.height, m.smallCell * 1.3) } : area;
}

/** How many times faster than a mark the room for messages grows, along a row and down a column. */
const LANE_GROWTH = { row: 3, column: 8 };

/** Returns how fast a group's gaps and each of its children grow, in proportion to their lengths. */
function growthIn(group: GroupMark, m: Metrics): { readonly gap: number; readonly marks: readonly number[] } {
  const hasActor = (mark: Mark): boolean => contains(mark, (inner) => isNode(inner) || inner.kind === "phone");
  const hasLanes = m.favoursMessages && group.marks.filter(hasActor).length > 1;
  const lane = hasLanes ? LANE_GROWTH[group.kind] : 1;
  const marks = group.marks.map((child, index) => {
    const isBetween = index > 0 && index < group.marks.length - 1;
    if (child.kind === "space") return isBetween && child.size === undefined ? lane : 1;
    return hasLanes && isCompactPhone(child, m) ? 0.3 : 1;
  });
  // Spare width goes only to the marks. Spare height also goes to the gaps, where in-flight messages are drawn.
  return { marks, gap: group.kind === "row" ? 0 : group.gap === "tight" ? 1 : lane };
}

function placeGroup(mark: GroupMark, inner: Rect, m: Metrics): readonly Placed[] {
  const isRow = mark.kind === "row";
  const lengths = mark.marks.map((child) => measure(child, m)[isRow ? "width" : "height"]);
  const gapCount = lengths.length - 1;
  const natural = sum(lengths) + gapOf(mark, m) * gapCount;
  // A row that has become a column may stand beside something much taller.
  const height = mark.transposes ? Math.min(inner.height, natural * STRETCH_MAX.height) : inner.height;
  const overall = (isRow ? inner.width : height) / natural;
  const evenGap = gapOf(mark, m) * (isRow ? Math.min(overall, 1) ** 2 : overall);
  const stretch = isRow ? (inner.width - evenGap * gapCount) / sum(lengths) : overall;
  const growth = m.favoursMessages && overall > 1 ? growthIn(mark, m) : undefined;
  const weights = lengths.map((length, index) => length * (growth?.marks[index] ?? 0));
  const gapWeight = gapOf(mark, m) * (growth?.gap ?? 0);
  const rate = (natural * (overall - 1)) / (sum(weights) + gapWeight * gapCount || 1);
  const gap = growth ? gapOf(mark, m) + gapWeight * rate : evenGap;
  let edge = isRow ? left(inner) : top(inner) + (inner.height - height) / 2;
  const placed = mark.marks.map((child, index) => {
    const length = growth ? (lengths[index] ?? 0) + (weights[index] ?? 0) * rate : (lengths[index] ?? 0) * stretch;
    const centre = edge + length / 2;
    edge += length + gap;
    const area = isRow ? { ...inner, x: centre, width: length } : { ...inner, y: centre, height: length };
    return place(child, limitSize(child, area, m), m, isRow && index > 0 && index === gapCount);
  });
  return isRow ? placed : placed.map((child) => narrowToTwin(child, placed, m));
}

/** Gives a card in a column the width of the equal cards in a row of that column, so that their contents look alike. */
function narrowToTwin(card: Placed, siblings: readonly Placed[], m: Metrics): Placed {
  const { mark, rect } = card;
  if (!isNode(mark) || !mark.holds) return card;
  const isTwin = ({ mark: other }: Placed): boolean => {
    if (other.kind !== mark.kind) return false;
    const own = measure(mark, m);
    const theirs = measure(other, m);
    return own.width === theirs.width && own.height === theirs.height;
  };
  const twins = siblings.flatMap((one) => (one.mark.kind === "row" ? one.children.filter(isTwin) : []));
  return twins[0] && twins.length > 1 ? place(mark, { ...rect, width: twins[0].rect.width }, m) : card;
}

function placeGrid(mark: GridMark, rect: Rect, m: Metrics): readonly Placed[] {
  const tracks = gridTracks(mark, m);
  const natural = measure(mark, m);
  const stretch = rect.height / natural.height;
  const margin = tracks.margin * clamp(rect.width / natural.width, 0.85, 1.15);
  const pitch = (rect.width - margin) / tracks.count;
  const hasCards = tracks.sky > 0;
  const column = (index: number, y: number, height: number, padding = 0): Rect => ({
    x: left(rect) + margin + pitch * (index + 0.5),
    y: y + height / 2,
    width: Math.max(pitch - m.stackGap * 0.8 - 2 * padding, 1),
    height,
  });
  const start = top(rect) + tracks.sky * stretch;
  const heads = (mark.heads ?? []).map((head, index): Placed => {
    const placed = place(head, column(index, start, tracks.head * stretch), m);
    const isLit = "id" in head && mark.lit?.includes(head.id ?? "") === true;
    const card = { rect: column(index, start, bottom(rect) - start), isLit };
    return { ...placed, use: "column head", routing: "arch", card };
  });
  let y = start + (tracks.head > 0 ? tracks.head + tracks.rowGap * (hasCards ? 1.3 : 1) : 0) * stretch;
  const rows = mark.rows.flatMap((row, at): readonly Placed[] => {
    const from = y;
    const height = (tracks.rows[at] ?? 0) * stretch;
    y += height + tracks.rowGap * stretch;
    if (!isGridRow(row)) return [place(row, fromEdges(left(rect), from, right(rect), from + height), m)];
    const padding = hasCards ? Math.min(m.padding * 0.7, pitch * 0.07) : 0;
    const cells = row.cells.flatMap((cell, index): readonly Placed[] => {
      if (!cell) return [];
      const slot = column(index, from, height, padding);
      const widthMax = Math.max(tracks.column * 1.7, cell.kind === "cell" ? measure(cell, m).width : 0);
      const area = limitSize(cell, { ...slot, width: Math.min(slot.width, widthMax) }, m);
      return [{ routing: "fan", ...place(cell, area, m) }];
    });
    const side = fromEdges(left(rect), from, left(rect) + margin - m.stackGap, from + height);
    return row.head ? [{ ...place(row.head, side, m), use: "row head" }, ...cells] : cells;
  });
  return [...heads, ...rows];
}

function placeField(mark: FieldMark, rect: Rect, m: Metrics): Placed {
  const projection = projectionOf(mark, rect, m);
  const routing = mark.kind === "ring" ? "bow" : "straight";
  const heads =
    mark.kind !== "lanes"
      ? []
      : laneHeadRects(mark, rect, m).map(({ head, area, lane }): Placed => {
          const card = mark.cards ? { rect: lane, isLit: false } : undefined;
          return { ...place(head, area, m), use: mark.down ? "column head" : "row head", routing, card };
        });
  const pins = pinsOf(mark).flatMap((pin): readonly Placed[] => {
    const area = pinRect(pin, projection, rect, m);
    const use = typeof pin.x === "number" && typeof pin.y === "number" ? "pin" : "span";
    return area ? [{ use, routing, ...place(pin.mark, area, m) }] : [];
  });
  return { mark, rect, projection, children: [...heads, ...pins] };
}
