// Draws a message in continuous motion, apart from its label, and the burst that marks its loss.
import { distanceToRect, type Point, type Rect } from "../../draw/geometry";
import { arrowShapes } from "../board/arrows";
import type { Route } from "../board/router";
import { nearestPoint } from "../callout";
import { disc, line, type Shape } from "../shapes";

const SPARKS = 7;

/** Shows where a message is heading. */
export const headingShapes = (id: number, route: Route, tint: string | undefined): readonly Shape[] =>
  arrowShapes(`route ${id}`, route, { paint: "line", tint, weight: 1.5, opacity: 0.7, dotted: true });

/** Draws a message as a dot, tied to its label if that stands beside the route. */
export function dotShapes(id: number, at: Point, tint: string | undefined, tiedTo: Rect | undefined): readonly Shape[] {
  const isApart = tiedTo !== undefined && distanceToRect(tiedTo, at) > 4;
  return [
    ...(isApart
      ? [line(`tie ${id}`, at, nearestPoint(tiedTo, at), { paint: "line", tint, weight: 1, opacity: 0.6 })]
      : []),
    disc(`dot ${id}`, at, 4.5, { paint: "solid", tint }),
  ];
}

/** `age` runs from 0 to 1. */
export function burstShapes(id: number, { x, y }: Point, tint: string | undefined, age: number): readonly Shape[] {
  const reach = 4 + 17 * (1 - (1 - age) ** 3);
  return Array.from({ length: SPARKS }, (_, at) => {
    const angle = (at / SPARKS) * 2 * Math.PI + id;
    const point = { x: x + reach * Math.cos(angle), y: y + reach * Math.sin(angle) + 12 * age ** 2 };
    return disc(`spark ${id} ${at}`, point, 2.8 - 1.5 * age, { paint: "solid", tint, opacity: 1 - age ** 2 });
  });
}
