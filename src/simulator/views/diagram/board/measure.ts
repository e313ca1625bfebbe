// Computes the natural size of each element (*mark*) of a diagram. Only the structure of the tree is measured, never
// its text, so the geometry stays the same for as long as the structure does.
import { sum } from "#base/numbers";
import type { Size } from "../../draw/geometry";
import type { CellSize, GridMark, GridRow, GroupMark, LanesMark, Mark, NodeMark, PropMark } from "./contract";
import type { TimeBarMark } from "./contract";
import { present } from "./draw";
import type { Metrics } from "./metrics";
import type { Insets } from "../../draw/rects";
import { contains, isGridRow, isGroup, isNode, isProp } from "./tree";

export const hasNameBeside = ({ kind, holds, nameAt }: NodeMark): boolean =>
  kind !== "person" &&
  holds !== undefined &&
  (nameAt ? nameAt === "beside" : kind === "server" && holds.kind === "row");

/** Whether a card has its name and a role above its contents. */
export const hasRoleAbove = (mark: Mark): boolean =>
  mark.kind === "server" && mark.holds !== undefined && "role" in mark && !hasNameBeside(mark);

const hasHeadings = (mark: Mark): boolean =>
  isNode(mark) && contains(mark, (inner) => "heading" in inner && inner.heading !== undefined);

/** Returns the room that a mark needs around its children. */
export function insetsOf(mark: Mark, m: Metrics): Insets {
  const { padding, band } = m;
  if (isGroup(mark) && mark.title !== undefined) return [padding, mark.title ? band : padding, padding, padding];
  if (isGroup(mark)) return [0, mark.marks.some(hasHeadings) ? band * 0.8 : 0, 0, 0];
  if (!isNode(mark)) return [0, 0, 0, 0];
  if (mark.kind === "person")
    return [Math.max(m.figure * 1.4, m.nameWidth * 0.52) + padding * 0.7, padding * 0.7, padding * 0.7, padding * 0.7];
  if (mark.kind === "store")
    return hasNameBeside(mark)
      ? [m.nameWidth, band, padding * 1.6, padding + band / 3]
      : [padding * 1.5, band * 2, padding * 1.5, padding + band / 3];
  const side = padding * 0.8;
  if (hasNameBeside(mark)) return [m.nameWidth, side, padding * 1.6, side];
  return [side, band + padding * 0.7 + (hasRoleAbove(mark) ? m.roleLine : 0), side, side];
}

export function gapOf({ kind, marks, gap }: GroupMark, m: Metrics): number {
  if (gap) return gap === "tight" ? m.stackGap : m.nodeGap * 1.6;
  if (marks.some((mark) => contains(mark, isNode))) {
    if (kind === "row") return m.padding;
    // With many nodes there is no height to spare, so their messages go around them instead.
    if (marks.filter(isNode).length > 3) return m.stackGap * 1.3;
    return marks.some(({ kind: other }) => other === "space")
      ? m.nodeGap * 0.6
      : m.nodeGap * (marks.every(isNode) ? 1 : 0.85);
  }
  if (kind === "column" || marks.length > 5) return m.stackGap;
  return m.cellGap * (marks.length > 3 ? 0.6 : 1);
}

/** The height of the band for the “now” label, followed by the height of each lane. */
export const laneHeights = ({ lanes, now }: TimeBarMark, m: Metrics): readonly number[] => [
  now === undefined ? 0 : m.small,
  ...lanes.map((_, index) => (index === 0 && lanes.length > 1 ? m.mediumCell : m.thinLane) + m.stackGap / 2),
];

function cellSize(size: CellSize | undefined, m: Metrics): Size {
  const sizes: Readonly<Record<CellSize, readonly [number, number]>> = {
    tiny: [m.smallCell, m.smallCell],
    small: [m.cellWidth, m.smallCell],
    narrow: [m.cellWidth / 2, m.mediumCell],
    medium: [m.cellWidth, m.mediumCell],
    large: [m.cellWidth * 2, m.largeCell],
  };
  const [width, height] = sizes[size ?? "medium"];
  return { width, height };
}

const widest = (sizes: readonly Size[]): number => Math.max(0, ...sizes.map(({ width }) => width));
const tallest = (sizes: readonly Size[]): number => Math.max(0, ...sizes.map(({ height }) => height));

interface GridTracks {
  /** The width of the rows' heads, and of each column. */
  readonly margin: number;
  readonly column: number;
  readonly count: number;
  /** The space reserved for messages between the column headers, and the height of those headers. */
  readonly sky: number;
  readonly head: number;
  readonly rows: readonly number[];
  readonly rowGap: number;
}

export function gridTracks({ heads = [], rows }: GridMark, m: Metrics): GridTracks {
  const lines = rows.filter(isGridRow);
  const hasCards = heads.some(isNode);
  const sizesOf = ({ cells, size }: GridRow): readonly Size[] =>
    size ? [cellSize(size, m)] : present(cells).map((cell) => measure(cell, m));
  const heightOf = (row: GridRow): number =>
    tallest([...sizesOf(row), ...(row.head && !row.size ? [measure(row.head, m)] : [])]);
  const margin = widest(lines.flatMap(({ head }) => (head ? measure(head, m) : [])));
  return {
    margin: Math.min(margin, m.nameWidth * 1.1),
    column: widest(lines.flatMap(sizesOf)) + (hasCards ? m.padding * 1.6 : 0),
    count: Math.max(heads.length, ...lines.map(({ cells }) => cells.length), 1),
    sky: hasCards ? m.sky : 0,
    head: hasCards ? m.title * 3 : tallest(heads.map((head) => measure(head, m))),
    rows: rows.map((row) => (isGridRow(row) ? heightOf(row) : measure(row, m).height)),
    rowGap: hasCards ? m.nodeGap * 0.7 : m.stackGap,
  };
}

/** Fits a heading of about ten letters at the smallest text size. */
const HEADING_WIDTH_MIN = 76;

/** Returns the length that the lanes' headers take along the time axis. */
export function laneHeadLength({ heads, down }: LanesMark, m: Metrics): number {
  if (down) return heads.some(({ kind }) => kind === "person") ? m.figure + m.title * 2.5 : m.title * 3;
  if (heads.every(({ kind }) => kind === "disc")) return m.disc * 1.3;
  const isShort = (head: Mark): boolean =>
    head.kind === "space" ||
    (head.kind === "server" && !("role" in head)) ||
    (head.kind === "label" && (head.width ?? 1) < 1);
  const length = m.nameWidth * (heads.every(isShort) ? 0.72 : 0.95);
  const hasHeading = heads.some((head) => head.kind === "label" && head.detail !== undefined);
  return hasHeading ? Math.max(length, HEADING_WIDTH_MIN) : length;
}

const PROP_SIZES: Readonly<Record<PropMark["kind"], Size>> = {
  phone: { width: 130, height: 240 },
  message: { width: 230, height: 58 },
  photo: { width: 88, height: 72 },
  folder: { width: 104, height: 90 },
  statement: { width: 200, height: 240 },
  illustration: { width: 88, height: 48 },
  sign: { width: 32, height: 32 },
};

/** The least heights that fit a notice with its detail and a status, without a title and with one. */
const COMPACT_PHONE = { plain: 168, titled: 225 };

function usualHeight(mark: PropMark, m: Metrics): number {
  if (mark.kind !== "phone" || !m.favoursMessages) return PROP_SIZES[mark.kind].height;
  return mark.title === undefined ? COMPACT_PHONE.plain : COMPACT_PHONE.titled;
}

export function measure(mark: Mark, m: Metrics): Size {
  const [l, t, r, b] = insetsOf(mark, m);
  const around = ({ width, height }: Size): Size => ({ width: width + l + r, height: height + t + b });
  if (isProp(mark))
    return {
      width: (mark.width ?? PROP_SIZES[mark.kind].width) * Math.sqrt(m.across * m.down),
      height: (mark.height ?? usualHeight(mark, m)) * m.down,
    };
  switch (mark.kind) {
    case "space":
      return { width: m.space * (mark.size ?? 1), height: (m.nodeGap / 2) * (mark.size ?? 1) };
    case "callout":
      return { width: m.calloutWidth, height: m.calloutHeight };
    case "cell": {
      const { width, height } = cellSize(mark.size, m);
      return { width: (mark.shape === "disc" ? height : width) * (mark.width ?? 1), height };
    }
    case "label":
      return {
        width: m.nameWidth * 0.85 * (mark.width ?? 1),
        height: m.small * 1.3 + (mark.detail === undefined ? 0 : m.body * 1.3),
      };
    case "quorum":
      return { width: m.smallCell * 1.35 * mark.needs + m.padding, height: m.smallCell + 8 + m.small * 1.5 };
    case "time bar":
      return { width: 2.6 * m.cellWidth, height: sum(laneHeights(mark, m)) };
    case "plot":
    case "ring":
    case "lanes": {
      const height = mark.kind === "lanes" && !mark.down ? Math.min(mark.heads.length * 105, 400) : 340;
      return { width: (mark.width ?? 520) * m.across, height: (mark.height ?? height) * m.down };
    }
    case "grid": {
      const { margin, column, count, sky, head, rows, rowGap } = gridTracks(mark, m);
      const gaps = rowGap * (rows.length + (sky > 0 ? 0.8 : head > 0 ? 0 : -1));
      return { width: margin + count * (column + m.stackGap), height: sky + head + sum(rows) + gaps };
    }
    case "logs":
      return {
        width: 560 * m.across,
        height: Math.min(mark.rows.length * 110 + (mark.client ? 110 : 70), 420) * m.down,
      };
    case "row":
    case "column": {
      const sizes = mark.marks.map((child) => measure(child, m));
      const gaps = gapOf(mark, m) * Math.max(sizes.length - 1, 0);
      return around(
        mark.kind === "row"
          ? { width: sum(sizes.map(({ width }) => width)) + gaps, height: Math.max(tallest(sizes), 1) }
          : { width: Math.max(widest(sizes), 1), height: sum(sizes.map(({ height }) => height)) + gaps },
      );
    }
    case "disc":
      return { width: m.disc * (mark.size ?? 1), height: m.disc * (mark.size ?? 1) };
    case "person":
    case "server":
    case "store": {
      if (!mark.holds && mark.kind === "person" && mark.nameAt === "below")
        return { width: m.personWidth * 0.65, height: m.figure + m.title * 2.4 };
      if (!mark.holds) return { width: m.personWidth, height: m.title * (mark.kind === "store" ? 4.4 : 3.3) };
      const { width, height } = around(measure(mark.holds, m));
      return { width: Math.max(width, m.personWidth * (mark.kind === "store" ? 1.2 : 0.7)), height };
    }
  }
}
