// Finds a path (a *route*) of horizontal and vertical lines between two rectangles. It tries every way of leaving one
// side, following one free corridor and entering another side, and keeps the cheapest.
import { getOrInsert } from "#base/maps";
import { clamp } from "#base/numbers";
import { distance, lerpPoint, type Point, type Rect, type Size } from "../../draw/geometry";
import { bottom, left, right, top } from "../../draw/rects";
import type { Obstacle } from "../../draw/labels";

export type Route = readonly Point[];

/** The distance that routes keep from the edge of the drawing area. */
const MARGIN = 7;
const BEND_COST = 28;
/** The price of passing through the rectangles at the ends. */
const END_COST = 30;
/** The price of a line that is too short for a bend or an arrowhead. */
const CRAMPED_COST = 200;

interface RouteRequest {
  readonly from: Rect;
  readonly to: Rect;
  readonly obstacles: readonly Obstacle[];
  readonly stage: Size;
  readonly clearance: number;
  /** A straight route should be at least this long. */
  readonly shortest: number;
  /** Whether a route with two bends prefers to cross halfway between its ends, rather than beside its start. */
  readonly crossesHalfway?: boolean;
}

/**
 * Caches routes by the hash of their request, because a diagram's geometry rarely changes from one step to the next.
 */
const known = new Map<number, Route>();
const KNOWN_MAX = 2000;

/** Returns a 53-bit hash of a request. */
function hashOf({ from, to, obstacles, stage, clearance, shortest, crossesHalfway }: RouteRequest): number {
  let low = 1;
  let high = 2;
  const add = (value: number): void => {
    low = Math.imul(low ^ (low >>> 15) ^ Math.round(value * 100), 0x9e3779b1);
    high = Math.imul(high ^ (high >>> 13) ^ low, 0x85ebca6b);
  };
  for (const value of [stage.width, stage.height, clearance, shortest, crossesHalfway ? 1 : 0]) add(value);
  for (const { rect, cost } of [{ rect: from, cost: 0 }, { rect: to, cost: 0 }, ...obstacles]) {
    add(rect.x);
    add(rect.y);
    add(rect.width);
    add(rect.height);
    add(cost);
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

export function findRoute(request: RouteRequest): Route {
  if (known.size >= KNOWN_MAX) known.clear();
  return getOrInsert(known, hashOf(request), () => searchRoute(request));
}

function searchRoute({ from, to, obstacles, stage, clearance, shortest, crossesHalfway }: RouteRequest): Route {
  if (from === to) return loopBelow(from, clearance);
  const all = [...obstacles, { rect: from, cost: END_COST }, { rect: to, cost: END_COST }];
  const edges = Float64Array.from(
    all.flatMap(({ rect, cost }) => [left(rect), right(rect), top(rect), bottom(rect), cost]),
  );
  let best = { route: [from, to] as Route, cost: Infinity };
  const consider = (points: Route, extra = 0): void => {
    const route = simplify(points);
    let cost = extra + lengthOf(route) + BEND_COST * (route.length - 2);
    for (let index = 1; index < route.length && cost < best.cost; index++) {
      const a = route[index - 1] as Point;
      const b = route[index] as Point;
      const isCramped = distance(a, b) < (route.length === 2 ? shortest : clearance * 0.5);
      cost += crossingCost(a, b, edges) + (isCramped ? CRAMPED_COST : 0);
    }
    if (cost < best.cost && route.length > 1) best = { route, cost };
  };
  for (const { route, offCentre } of straightRoutes(from, to, clearance)) consider(route, offCentre / 4);
  const lanes = (sides: (rect: Rect) => readonly [number, number], limit: number): readonly number[] => [
    ...new Set(
      all.flatMap(({ rect }) => {
        const [low, high] = sides(rect);
        return [low - clearance, high + clearance].map((lane) => Math.round(clamp(lane, MARGIN, limit - MARGIN)));
      }),
    ),
  ];
  const xs = lanes((rect) => [left(rect), right(rect)], stage.width);
  const ys = lanes((rect) => [top(rect), bottom(rect)], stage.height);
  // The most promising pairs of ports go first, so that most of the others can be skipped.
  const priced = (rect: Rect) =>
    portsOf(rect, clearance, stage).map(([at, stub]) => ({ at, stub, cost: crossingCost(at, stub, edges) }));
  const ends = priced(to);
  const pairs = priced(from).flatMap((start) =>
    ends.map((end) => {
      const span = Math.abs(start.at.x - end.at.x) + Math.abs(start.at.y - end.at.y);
      return { start, end, least: span + BEND_COST + start.cost + end.cost };
    }),
  );
  for (const { start, end, least } of pairs.sort((p, q) => p.least - q.least)) {
    if (least >= best.cost) break;
    const a = start.stub;
    const b = end.stub;
    const isWorthTrying = (lane: number, p: number, q: number, one: Point, other: Point): boolean =>
      least + 2 * Math.max(lane - Math.max(p, q), Math.min(p, q) - lane, 0) + crossingCost(one, other, edges) <
      best.cost;
    if (crossesHalfway) {
      const { x, y } = lerpPoint(a, b, 0.5);
      if (start.at.x === a.x && end.at.x === b.x) consider([start.at, a, { x: a.x, y }, { x: b.x, y }, b, end.at], -1);
      if (start.at.y === a.y && end.at.y === b.y) consider([start.at, a, { x, y: a.y }, { x, y: b.y }, b, end.at], -1);
    }
    for (const x of [a.x, b.x, ...xs]) {
      const one = { x, y: a.y };
      const other = { x, y: b.y };
      // A slight preference for the right keeps a route from changing sides when both are as good.
      if (isWorthTrying(x, start.at.x, end.at.x, one, other))
        consider([start.at, a, one, other, b, end.at], x < stage.width / 2 ? 6 : 0);
    }
    for (const y of ys) {
      const one = { x: a.x, y };
      const other = { x: b.x, y };
      if (isWorthTrying(y, start.at.y, end.at.y, one, other)) consider([start.at, a, one, other, b, end.at]);
    }
  }
  return best.route;
}

const loopBelow = (rect: Rect, size: number): Route =>
  [
    [-1, 0],
    [-1, 1],
    [1, 1],
    [1, 0],
  ].map(([dx = 0, dy = 0]) => ({ x: rect.x + dx * size, y: bottom(rect) + dy * size }));

/**
 * Returns the *ports* at which a route may attach, each paired with a point just outside. A long side has three, and a
 * short side has one in its middle.
 */
function portsOf(rect: Rect, stub: number, stage: Size): readonly (readonly [Point, Point])[] {
  const spread = (middle: number, length: number): readonly number[] =>
    length > 5.5 * stub ? [middle, middle - length * 0.27, middle + length * 0.27] : [middle];
  const port = (at: Point, dx: number, dy: number) =>
    [
      at,
      {
        x: clamp(at.x + dx * stub, MARGIN, stage.width - MARGIN),
        y: clamp(at.y + dy * stub, MARGIN, stage.height - MARGIN),
      },
    ] as const;
  return [
    ...spread(rect.y, rect.height).flatMap((y) => [
      port({ x: left(rect), y }, -1, 0),
      port({ x: right(rect), y }, 1, 0),
    ]),
    ...spread(rect.x, rect.width).flatMap((x) => [
      port({ x, y: top(rect) }, 0, -1),
      port({ x, y: bottom(rect) }, 0, 1),
    ]),
  ];
}

/** Single lines between rectangles that face each other, with their distances from the middle of the shared span. */
function straightRoutes(from: Rect, to: Rect, margin: number): readonly { route: Route; offCentre: number }[] {
  const across = (low: number, high: number, line: (at: number) => Route) => {
    const middle = (low + high) / 2;
    const reach = Math.max((high - low) / 2 - margin, 0);
    const offsets = high - low < margin ? [] : [0, -0.5, 0.5, -1, 1].map((share) => share * reach);
    return offsets.map((offset) => ({ route: line(middle + offset), offCentre: Math.abs(offset) }));
  };
  const [y0, y1] = from.y < to.y ? [bottom(from), top(to)] : [top(from), bottom(to)];
  const [x0, x1] = from.x < to.x ? [right(from), left(to)] : [left(from), right(to)];
  return [
    ...across(Math.max(left(from), left(to)), Math.min(right(from), right(to)), (x) => [
      { x, y: y0 },
      { x, y: y1 },
    ]),
    ...across(Math.max(top(from), top(to)), Math.min(bottom(from), bottom(to)), (y) => [
      { x: x0, y },
      { x: x1, y },
    ]),
  ];
}

/** Removes the points at which a route does not turn. */
function simplify(points: Route): Route {
  const same = (a: number, b: number): boolean => Math.abs(a - b) < 0.01;
  const kept: Point[] = [];
  for (const point of points) {
    const a = kept.at(-2);
    const b = kept.at(-1);
    if (b && same(b.x, point.x) && same(b.y, point.y)) continue;
    if (a && b && ((same(a.x, b.x) && same(b.x, point.x)) || (same(a.y, b.y) && same(b.y, point.y)))) kept.pop();
    kept.push(point);
  }
  return kept;
}

/**
 * Running along an obstacle's edge costs as much as running through it. `edges` has five numbers for each obstacle: its
 * left, right, top and bottom, and its cost.
 */
function crossingCost(a: Point, b: Point, edges: Float64Array): number {
  const isLevel = Math.abs(a.x - b.x) > Math.abs(a.y - b.y);
  const low = isLevel ? Math.min(a.x, b.x) : Math.min(a.y, b.y);
  const high = isLevel ? Math.max(a.x, b.x) : Math.max(a.y, b.y);
  const lane = isLevel ? a.y : a.x;
  const along = isLevel ? 0 : 2;
  const across = 2 - along;
  let total = 0;
  for (let at = 0; at < edges.length; at += 5) {
    if (lane < (edges[at + across] as number) - 4 || lane > (edges[at + across + 1] as number) + 4) continue;
    const shared = Math.min(high, edges[at + along + 1] as number) - Math.max(low, edges[at + along] as number);
    if (shared > 0) total += shared * (edges[at + 4] as number);
  }
  return total;
}

export const segmentsOf = (route: Route): readonly (readonly [Point, Point])[] =>
  route.slice(1).map((point, index) => [route[index] as Point, point]);

export function lengthOf(route: Route): number {
  let total = 0;
  for (let index = 1; index < route.length; index++)
    total += distance(route[index - 1] as Point, route[index] as Point);
  return total;
}

/** Returns the first part of a route, up to the given share of its length. */
export function routeUpTo(route: Route, share: number): Route {
  let remaining = lengthOf(route) * clamp(share, 0, 1);
  for (let index = 1; index < route.length; index++) {
    const a = route[index - 1] as Point;
    const b = route[index] as Point;
    const length = distance(a, b);
    if (remaining <= length) return [...route.slice(0, index), lerpPoint(a, b, remaining / (length || 1))];
    remaining -= length;
  }
  return route;
}

export const pointOnRoute = (route: Route, share: number): Point => routeUpTo(route, share).at(-1) as Point;

/** Shifts a route to the right of its direction of travel, so that requests and replies pass each other. */
export function keepRight(route: Route, by: number): Route {
  return route.map((point, index) => {
    const before = route[index - 1] ?? point;
    const after = route[index + 1] ?? point;
    const direction = (a: Point, b: Point): Point => {
      const length = distance(a, b) || 1;
      return { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
    };
    const into = direction(before, point);
    const out = direction(point, after);
    const reach = by / Math.max(1 + into.x * out.x + into.y * out.y, 1);
    return { x: point.x - reach * (into.y + out.y), y: point.y + reach * (into.x + out.x) };
  });
}
