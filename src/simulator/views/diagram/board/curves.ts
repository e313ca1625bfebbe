// Computes the arrow paths (*routes*) that depend only on their two ends, ignoring obstacles. Curves are sampled, so
// that every route is a list of points.
import { clamp } from "#base/numbers";
import {
  distance,
  lerp,
  lerpPoint,
  offsetMidpoint,
  type Point,
  pointOnCurve,
  type Rect,
  rectContains,
} from "../../draw/geometry";
import type { Subject } from "./canvas";
import type { RouteStyle } from "./contract";
import type { Metrics } from "./metrics";
import { bottom, fromEdges, left, right, top } from "../../draw/rects";
import type { Route } from "./router";

const SAMPLES = 14;

const sample = (at: (share: number) => Point, count = SAMPLES): Route =>
  Array.from({ length: count + 1 }, (_, index) => at(index / count));

const cubic = (a: Point, b: Point, c: Point, d: Point) => (share: number) =>
  lerpPoint(pointOnCurve({ from: a, bend: b, to: c }, share), pointOnCurve({ from: b, bend: c, to: d }, share), share);

/** Rounds the corners of a route, keeping its ends. */
export function smoothRoute(route: Route): Route {
  const cutCorners = (points: Route): Route =>
    points.flatMap((point, index) => {
      const before = points[index - 1];
      const after = points[index + 1];
      return before && after ? [lerpPoint(point, before, 0.25), lerpPoint(point, after, 0.25)] : [point];
    });
  return cutCorners(cutCorners(cutCorners(route)));
}

function isInside({ rect, isRound }: Subject, point: Point): boolean {
  if (!isRound) return rectContains(rect, point);
  return (
    Math.hypot(Math.max(Math.abs(point.x - rect.x) - (rect.width - rect.height) / 2, 0), point.y - rect.y) <
    rect.height / 2
  );
}

/** Samples the part of a path from centre to centre that lies outside both marks. */
function between(a: Subject, b: Subject, at: (share: number) => Point, count = SAMPLES): Route {
  const edge = (subject: Subject, centre: number): number => {
    let inside = centre;
    let outside = 1 - centre;
    for (let round = 0; round < 12; round++) {
      const middle = (inside + outside) / 2;
      if (isInside(subject, at(middle))) inside = middle;
      else outside = middle;
    }
    return outside;
  };
  const start = edge(a, 0);
  const end = edge(b, 1);
  return sample((share) => at(start < end ? lerp(start, end, share) : lerp(0.45, 0.55, share)), count);
}

function alongRing(a: Subject, b: Subject, orbit: Rect): Route {
  const polar = ({ x, y }: Point) => {
    const dx = (x - orbit.x) / orbit.width;
    const dy = (y - orbit.y) / orbit.height;
    return { angle: Math.atan2(dx, -dy), radius: Math.hypot(dx, dy) };
  };
  const from = polar(a.rect);
  const to = polar(b.rect);
  const sweep = (to.angle - from.angle + 2 * Math.PI) % (2 * Math.PI);
  const at = (share: number): Point => {
    const angle = from.angle + sweep * share;
    const radius = lerp(from.radius, to.radius, share);
    return {
      x: orbit.x + Math.sin(angle) * radius * orbit.width,
      y: orbit.y - Math.cos(angle) * radius * orbit.height,
    };
  };
  return between(a, b, at, Math.ceil(sweep * 8) + 2);
}

/** A loop that leaves a mark and returns to it, away from the centre of its ring or else upwards. */
function loop({ rect, orbit }: Subject, m: Metrics): Route {
  const angle = orbit ? Math.atan2(orbit.y - rect.y, orbit.x - rect.x) : -Math.PI / 2;
  const at = (turn: number, reach: number): Point => ({
    x: rect.x + Math.cos(angle + turn) * (rect.height / 2 + reach),
    y: rect.y + Math.sin(angle + turn) * (rect.height / 2 + reach),
  });
  return sample(cubic(at(-0.5, 2), at(-0.6, m.band * 1.5), at(0.6, m.band * 1.5), at(0.5, 2)));
}

function arch(a: Rect, b: Rect, m: Metrics): Route {
  const side = Math.sign(b.x - a.x);
  const from = { x: a.x + side * a.width * 0.12, y: top(a) };
  const to = { x: b.x - side * b.width * 0.12, y: top(b) };
  const lift = clamp(Math.abs(to.x - from.x) * 0.2, m.band, m.band * 1.75) * Math.round(m.sky / m.band);
  const y = Math.max(Math.min(from.y, to.y) - lift, -m.band * Math.round(m.sky / m.band - 1) - 4);
  return sample(cubic(from, { x: lerp(from.x, to.x, 0.1), y }, { x: lerp(from.x, to.x, 0.9), y }, to));
}

/** Returns a route between rows, or undefined if the marks are not one above the other. */
function betweenRows(a: Rect, b: Rect, style: "fan" | "flow", m: Metrics): Route | undefined {
  const isDown = a.y < b.y;
  const from = { x: a.x, y: isDown ? bottom(a) : top(a) };
  const to = { x: b.x, y: isDown ? top(b) : bottom(b) };
  const gap = (to.y - from.y) * (isDown ? 1 : -1);
  if (gap < 3) return undefined;
  if (Math.abs(from.x - to.x) < 2) return [from, { ...to, x: from.x }];
  if (style === "flow")
    return sample(cubic(from, { ...from, y: (from.y + to.y) / 2 }, { ...to, y: (from.y + to.y) / 2 }, to));
  const y = to.y - (isDown ? 1 : -1) * Math.min(gap * 0.66, m.nodeGap * 0.75);
  return [from, { ...from, y }, { ...to, y }, to];
}

function betweenColumns(a: Rect, b: Rect, style: "fan" | "flow"): Route {
  const [from, to] =
    a.x < b.x
      ? [
          { x: right(a), y: a.y },
          { x: left(b), y: b.y },
        ]
      : [
          { x: left(a), y: a.y },
          { x: right(b), y: b.y },
        ];
  const x = (from.x + to.x) / 2;
  return style === "flow" ? sample(cubic(from, { ...from, x }, { ...to, x }, to)) : [from, to];
}

export function directRoute(a: Subject, b: Subject, style: Exclude<RouteStyle, "around">, m: Metrics): Route {
  if (distance(a.rect, b.rect) < 1) return loop(a, m);
  switch (style) {
    case "straight":
      return between(a, b, (share) => lerpPoint(a.rect, b.rect, share), 1);
    case "rim":
      return a.orbit ? alongRing(a, b, a.orbit) : directRoute(a, b, "bow", m);
    case "bow": {
      const bend = offsetMidpoint(a.rect, b.rect, Math.min(distance(a.rect, b.rect) / 6, m.band));
      return between(a, b, (share) => pointOnCurve({ from: a.rect, bend, to: b.rect }, share));
    }
    case "arch":
      return arch(a.rect, b.rect, m);
    case "side": {
      const edge = Math.min(left(a.rect), left(b.rect));
      return sideRoute(a.rect.y, b.rect.y, a.gutter ?? fromEdges(edge - m.gutter, a.rect.y, edge, b.rect.y));
    }
    case "elbow":
      return elbow(a.rect, b.rect) ?? directRoute(a, b, "fan", m);
    case "fan":
    case "flow": {
      const isNeighbour = Math.abs(a.rect.x - b.rect.x) < (a.rect.width + b.rect.width) / 2 + m.nodeGap * 2.2;
      const hasRoom = Math.abs(a.rect.x - b.rect.x) > (a.rect.width + b.rect.width) / 2 + m.nodeGap * 1.2;
      // If both ends are in the same row, arch over the marks in between.
      const inRow =
        style === "flow" || (isNeighbour && hasRoom)
          ? betweenColumns(a.rect, b.rect, style)
          : overRow(a.rect, b.rect, m);
      return betweenRows(a.rect, b.rect, style, m) ?? inRow;
    }
  }
}

/** Returns a curve through a margin, between two heights on its right edge. A longer one bows out further. */
export function sideRoute(fromY: number, toY: number, gutter: Rect): Route {
  const share = Math.min(Math.abs(toY - fromY) / (gutter.height || 1), 1);
  // Shorter curves end nearer to each other, so that the curves are nested and their heads do not coincide.
  const inset = (toY - fromY) * 0.2 * (1 - share) ** 2;
  const x = right(gutter) - 2;
  const bend = {
    x: x - 2 * (gutter.width - 9) * lerp(0.2, 1, share ** (gutter.width > 70 ? 1.3 : 2.2)),
    y: (fromY + toY) / 2,
  };
  return sample((at) => pointOnCurve({ from: { x, y: fromY + inset }, bend, to: { x, y: toY - inset } }, at));
}

/** Returns an L-shaped route, or undefined if the marks share a row or a column. */
function elbow(a: Rect, b: Rect): Route | undefined {
  if (Math.abs(a.x - b.x) < b.width / 2 || Math.abs(a.y - b.y) < a.height / 2) return undefined;
  return [
    { x: a.x, y: a.y < b.y ? bottom(a) : top(a) },
    { x: a.x, y: b.y },
    { x: a.x < b.x ? left(b) : right(b), y: b.y },
  ];
}

function overRow(a: Rect, b: Rect, m: Metrics): Route {
  const y = Math.min(top(a), top(b)) - m.nodeGap * 0.55;
  // Shift the ends towards each other, to leave the middle of each mark free for arrows from above.
  const lean = Math.sign(b.x - a.x) * Math.min(a.width, b.width) * 0.2;
  return [
    { x: a.x + lean, y: top(a) },
    { x: a.x + lean, y },
    { x: b.x - lean, y },
    { x: b.x - lean, y: top(b) },
  ];
}
