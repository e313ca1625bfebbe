// Places the cross of a cut link or a lost message. A cross that touched another line would make that one look broken.
import type { Point } from "../../draw/geometry";
import type { Metrics } from "./metrics";
import { pointOnRoute, type Route, segmentsOf } from "./router";
import { distanceToSegment } from "../../draw/segments";

export const distanceToRoutes = (point: Point, routes: readonly Route[]): number =>
  Math.min(
    ...routes
      .flatMap(segmentsOf)
      .map(([a, b]) => distanceToSegment({ x1: a.x, y1: a.y, x2: b.x, y2: b.y }, point.x, point.y)),
  );

export const touchesCross = (cross: Point, routes: readonly Route[], m: Metrics): boolean =>
  distanceToRoutes(cross, routes) < m.pill / 2 + 3 * m.stroke;

/** Returns the first of the shares of a route at which a cross touches no other route, or else the clearest. */
export function clearShare(route: Route, shares: readonly number[], others: readonly Route[], m: Metrics): number {
  const gapAt = (share: number): number => distanceToRoutes(pointOnRoute(route, share), others);
  return (
    shares.find((share) => !touchesCross(pointOnRoute(route, share), others, m)) ??
    shares.reduce((best, share) => (gapAt(share) > gapAt(best) + 1 ? share : best))
  );
}

const LOSS_SHARES = [0.75, 0.65, 0.55, 0.45, 0.35, 0.85, 0.25];

/** Returns the share of its route that a lost message covers. */
export const lossShare = (route: Route, others: readonly Route[], m: Metrics): number =>
  clearShare(route, LOSS_SHARES, others, m);
