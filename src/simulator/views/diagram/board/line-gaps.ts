// Breaks lines and rings wherever they would run through text, as a map does with its contours. Labels avoid the lines
// that exist when they are placed, but an arrow, a message's route or a highlight often has no other way to go.
import {
  inflateRect,
  lerpPoint,
  type Point,
  pointOnCircle,
  pointOnCurve,
  type Rect,
  subCurve,
} from "../../draw/geometry";
import { isWithin } from "../../draw/labels";
import { bottom, boundsOf, left, overlap, right, top } from "../../draw/rects";
import { type BoxShape, lettersIn, type Paint, type Shape } from "../shapes";
import { routeShape } from "./arrows";
import { lengthOf, type Route, segmentsOf } from "./router";

const STROKES: ReadonlySet<Paint> = new Set(["line", "faint", "strong", "decision", "success", "failed", "broken"]);
/** The pixels between the end of a line and the letters. */
const GAP = 2.5;
/** A line that stays this close to a text belongs to it, like one that strikes it out. */
const OWN_REACH = 12;
const HEAD_LENGTH = 9;

function outlineOf({ x, y, width, height, radius: wanted }: BoxShape): Route {
  const radius = Math.min(wanted, width / 2, height / 2);
  const corners = [0, 1, 2, 3].flatMap((quarter) => {
    const centre = {
      x: x + (quarter < 2 ? 1 : -1) * (width / 2 - radius),
      y: y + (quarter % 3 === 0 ? -1 : 1) * (height / 2 - radius),
    };
    return [0, 1, 2, 3, 4, 5, 6].map((step) => pointOnCircle(centre, radius, (quarter + step / 6) / 4));
  });
  return [...corners, ...corners.slice(0, 1)];
}

/** Returns the course of a shape that is only a line. */
function courseOf(shape: Shape): Route | undefined {
  if (shape.kind === "text" || !STROKES.has(shape.paint) || shape.style?.fill) return undefined;
  if (shape.kind === "curve") return [0, 1, 2, 3, 4, 5, 6].map((step) => pointOnCurve(shape, step / 6));
  if (shape.kind === "box") return shape.share === undefined ? outlineOf(shape) : undefined;
  return shape.kind === "path" ? shape.route : undefined;
}

/** Returns the shares of a segment between which it lies inside a rectangle, if it enters it. */
function stretchWithin(a: Point, b: Point, rect: Rect): readonly [number, number] | undefined {
  const across = [left(rect), right(rect)].map((x) => (x - a.x) / (b.x - a.x || 1e-9));
  const down = [top(rect), bottom(rect)].map((y) => (y - a.y) / (b.y - a.y || 1e-9));
  const from = Math.max(Math.min(...across), Math.min(...down), 0);
  const to = Math.min(Math.max(...across), Math.max(...down), 1);
  return from < to ? [from, to] : undefined;
}

/** Returns the pieces of a route that lie outside all of the rectangles. */
function piecesOutside(route: Route, rects: readonly Rect[]): readonly Route[] {
  const pieces: Point[][] = [[]];
  for (const [a, b] of segmentsOf(route)) {
    const gaps = rects.map((rect) => stretchWithin(a, b, rect)).filter((gap) => gap !== undefined);
    let reached = 0;
    for (const [from, to] of [...gaps.toSorted((one, other) => one[0] - other[0]), [1, 1] as const]) {
      if (from > reached && pieces.at(-1)?.length === 0) pieces.at(-1)?.push(lerpPoint(a, b, reached));
      if (from > reached) pieces.at(-1)?.push(lerpPoint(a, b, from));
      if (to > from) pieces.push([]);
      reached = Math.max(reached, to);
    }
  }
  return pieces.filter((piece) => lengthOf(piece) > 2);
}

function withGaps(shape: Shape, letters: readonly Rect[]): Shape | readonly Shape[] {
  const course = courseOf(shape);
  if (!course || shape.kind === "text") return shape;
  const { key, paint, style, tint, opacity, weight = 1 } = shape;
  const bounds = boundsOf(course.map(({ x, y }) => ({ x, y, width: weight, height: weight })));
  const crossed = letters.filter(
    (rect) =>
      overlap(rect, bounds) > 0 &&
      (shape.kind === "box" || !isWithin(bounds, inflateRect(rect, OWN_REACH))) &&
      segmentsOf(course).some(([a, b]) => stretchWithin(a, b, inflateRect(rect, weight / 2 - 0.5))),
  );
  if (crossed.length === 0) return shape;
  const look = { paint, tint, opacity, weight, ...(style && { style }) };
  const pieces = piecesOutside(
    course,
    crossed.map((rect) => inflateRect(rect, GAP + weight / 2)),
  );
  const d = pieces.map((piece) => routeShape(key, piece, look, shape.kind === "path" ? shape.corner : 0).d).join("");
  const broken = { ...(shape.kind === "path" && shape), ...look, kind: "path", key, d, x: 0, y: 0, scale: 1 } as const;
  return shape.kind === "curve" && shape.head
    ? [broken, { ...shape, ...subCurve(shape, 1 - HEAD_LENGTH / lengthOf(course), 1), key: `${key} head` }]
    : broken;
}

/** Returns the same shapes, with a gap in each line wherever it would cross one of `letters`. */
export const breakLines = (shapes: readonly Shape[], letters = lettersIn(shapes)): readonly Shape[] =>
  shapes.flatMap((shape) => withGaps(shape, letters));
