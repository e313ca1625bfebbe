// The mutable state used while a *board* (a tree of diagram elements, called *marks*) is drawn: its shapes so far, and
// the position of each mark, for placing arrows, messages and the callout. A *route* is the path of an arrow, and a
// *pill* is its rounded label.
import { inflateRect, type Point, type Rect, type Size } from "../../draw/geometry";
import { checkMark, crossMark, disc, lettersIn, type Paint, pauseMark, type Shape, text } from "../shapes";
import type { RouteStyle } from "./contract";
import type { Metrics } from "./metrics";
import { bottom, fromEdges, left, right, top } from "../../draw/rects";
import type { Route } from "./router";
import { type LabelSpace, type Obstacle, placeLabel, spaceAmong } from "../../draw/labels";

/** The position of a mark that arrows and callouts can refer to by its id. */
export interface Subject {
  /** Where arrows end. */
  readonly rect: Rect;
  /** The bounds of the node that contains the mark. */
  readonly node: Rect;
  /** A node's icon, which pulses when the node takes a step. */
  readonly icon?: Rect;
  /** The area that a callout points at and a highlight ring surrounds, if that is larger than `rect`. */
  readonly outline?: Rect;
  /** Whether it is a cell, a span of time or a quorum. These draw their own red rings. */
  readonly isValue?: boolean;
  readonly isRound?: boolean;
  /** Whether it is a drawing, such as a face, which a label should not cover. */
  readonly isDrawing?: boolean;
  /** Whether a callout may cover it, because it is empty or only contains other marks. */
  readonly isOpen?: boolean;
  readonly routing?: RouteStyle | undefined;
  /** The bounds of the circular layout that contains the mark, if any. */
  readonly orbit?: Rect | undefined;
  /** The rectangle above whose left end a node's waiting messages are counted, if that is not `node`. */
  readonly inbox?: Rect;
  /** The margin through which the messages of a set of logs travel. */
  readonly gutter?: Rect | undefined;
}

export interface Canvas extends Required<LabelSpace> {
  readonly m: Metrics;
  readonly stage: Size;
  /** Enclosures, cards and strokes, which lie beneath all routes. */
  readonly ground: Shape[];
  readonly bodies: Shape[];
  readonly subjects: Map<string, Subject>;
  /** The areas that routes avoid. */
  readonly obstacles: Obstacle[];
  /** The routes of the board's own arrows, keyed by `routeKey`. */
  readonly arrowRoutes: Map<string, Route>;
  /** The dashed strokes, such as deadlines, which a pill should not hide. */
  readonly dashedLines: Route[];
  /** The centres of the crosses on cut links and lost messages. */
  readonly crosses: Point[];
  /** The pairs of nodes whose messages a card stands for, in both directions, keyed by `routeKey`. */
  readonly carded: Set<string>;
  /** Functions that draw movable labels, called once every other mark has been positioned. */
  readonly deferred: (() => void)[];
  /** The ids of the marks that are highlighted as part of a violation. */
  readonly faulty: readonly string[];
  isDown(id: string): boolean;
  isPaused(id: string): boolean;
  /** Replaces the paper's terms with the names that the user has chosen. */
  say(words: string | undefined): string;
}

export const blankCanvas = (m: Metrics, stage: Size): Canvas => ({
  m,
  stage,
  bounds: fromEdges(0, 0, stage.width, stage.height),
  ground: [],
  bodies: [],
  subjects: new Map(),
  obstacles: [],
  occupied: [],
  arrowRoutes: new Map(),
  dashedLines: [],
  crosses: [],
  carded: new Set(),
  deferred: [],
  faulty: [],
  isDown: () => false,
  isPaused: () => false,
  say: (words = "") => words,
});

/** What a mark inherits from those around it. */
export interface Surroundings extends Pick<Subject, "routing" | "orbit" | "gutter"> {
  /** The node that holds the mark, if any. */
  readonly owner?: Rect | undefined;
  readonly opacity: number;
}

export interface LineStyle {
  readonly paint: Paint;
  readonly weight: number;
  readonly tint?: string | undefined;
  readonly opacity?: number | undefined;
  readonly dotted?: boolean;
}

export const routeKey = (from: string, to: string): string => `${from}\n${to}`;

/** The cost per pixel of putting a label on a cell, away from the cell's text. */
export const CELL_COST = 0.15;

/** The cost per pixel of routing an arrow across text, and across a node's card. */
export const TEXT_COST = 12;
export const CARD_COST = 8;
export const FAINT_OPACITY = 0.45;

/**
 * Reserves the area of some text, so that pills avoid it. Routes avoid `room`, the most that the text may take, so that
 * they do not move when it changes.
 */
export function reserve(rect: Rect, { obstacles, occupied }: Canvas, room = rect): void {
  obstacles.push({ rect: room, cost: TEXT_COST });
  occupied.push({ rect: inflateRect(rect, 1), cost: 3 });
}

/** Returns a rectangle's edges as obstacles. Routes may cross an outline, but should not run along it. */
export const edgesOf = (rect: Rect): readonly Obstacle[] => [
  ...[left(rect), right(rect)].map((x) => ({ rect: { ...rect, x, width: 1 }, cost: 1.5 })),
  ...[top(rect), bottom(rect)].map((y) => ({ rect: { ...rect, y, height: 1 }, cost: 1.5 })),
];

/** A × in a ring. It is grey for a fault, such as a crash, a cut or a lost message, because red means harm. */
export const failureBadge = (key: string, at: Point, m: Metrics, isHarm = false): readonly Shape[] => [
  disc(key, at, m.pill * 0.46, { paint: isHarm ? "wrong" : "plain", weight: m.stroke }),
  ...crossMark(`${key} cross`, at, m.pill * 0.18, isHarm ? "failed" : "strong"),
];

export const successBadge = (key: string, at: Point, m: Metrics): readonly Shape[] => [
  disc(key, at, m.pill * 0.46, { paint: "paper" }),
  disc(`${key} ring`, at, m.pill * 0.46, { paint: "success", weight: m.stroke }),
  ...checkMark(`${key} tick`, at, m.pill * 0.2),
];

/** A number in a disc, as in a paper's figure. */
export const numberBadge = (key: string, at: Point, badge: string, m: Metrics, opacity = 1): readonly Shape[] => [
  disc(key, at, m.small * 0.75, { paint: "bright", opacity }),
  text(`${key} text`, at, badge, { ink: "inverse", size: m.small, bold: true, opacity }),
];

export const onEdge = (badge: readonly Shape[]): readonly Shape[] =>
  badge.map((shape) => ({ ...shape, isOnEdge: true }));

const pauseBadge = (key: string, at: Point, m: Metrics): readonly Shape[] => [
  disc(key, at, m.pill * 0.46, { paint: "plain", weight: m.stroke }),
  ...pauseMark(`${key} bars`, at, m.pill * 0.2),
];

/** Returns where a badge goes: on a mark's corner, or as near to it as hides no letter. */
export function badgePoint(corner: Point, { m, bodies }: Canvas): Point {
  const size = { width: m.pill * 0.92, height: m.pill * 0.92 };
  const spots = [0, 3, 6, 9].flatMap((up) =>
    [0, 4, -4].map((across) => ({ x: corner.x + across, y: corner.y - up, ...size, cost: up + Math.abs(across) })),
  );
  const { x, y } = placeLabel(spots, spaceAmong(lettersIn(bodies))) ?? corner;
  return { x, y };
}

/** Marks the node `id` at `corner` if it is down or paused. */
export function drawCondition(key: string, id: string, corner: Point, canvas: Canvas): void {
  const { m } = canvas;
  if (!canvas.isDown(id) && !canvas.isPaused(id)) return;
  const at = badgePoint(corner, canvas);
  canvas.bodies.push(
    ...onEdge(canvas.isDown(id) ? failureBadge(`${key} down`, at, m) : pauseBadge(`${key} paused`, at, m)),
  );
  canvas.occupied.push({ rect: { ...at, width: m.pill, height: m.pill }, cost: 1 });
}

/** Returns the two paths of a cylinder: its side, and its lid, which is `lid` pixels high. */
export function cylinderShapes(
  key: string,
  rect: Rect,
  lid: number,
  look: LineStyle,
  lidPaint: Paint,
): readonly Shape[] {
  const rx = rect.width / 2;
  const side = rect.height - lid;
  const arc = (dx: number): string => `a${rx} ${lid / 2} 0 0 0 ${dx} 0`;
  const common = { ...look, kind: "path", x: left(rect), y: top(rect) + lid / 2, scale: 1 } as const;
  return [
    { ...common, key: `${key} side`, d: `M0 0v${side}${arc(2 * rx)}v${-side}` },
    { ...common, key: `${key} lid`, d: `M0 0${arc(2 * rx)}${arc(-2 * rx)}`, paint: lidPaint },
  ];
}
