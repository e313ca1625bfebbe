// Interpolates between two lists of shapes.
import { deepEqual } from "#simulator/kernel/canonical";
import { lerpPoint, lerp, type Size } from "../draw/geometry";
import { fadeShape, fadeTogether, type Frame } from "./frame";
import type { Shape } from "./shapes";

/** Maps progress, from 0 to 1, to a value. */
type Tween<T> = (share: number) => T;

/** Shapes with the same key move. Where their looks differ they also cross-fade, and all others fade in or out. */
export function tween(from: readonly Shape[], to: readonly Shape[]): Tween<Frame> {
  let between: Tween<Frame> | undefined;
  return (share) => (share <= 0 ? from : share >= 1 ? to : (between ??= matchShapes(from, to))(share));
}

/** Pairs the shapes by key, once for all frames. */
function matchShapes(from: readonly Shape[], to: readonly Shape[]): Tween<Frame> {
  const leaving = new Map(from.map((shape) => [shape.key, shape]));
  const current = to.flatMap((shape): readonly Tween<Shape>[] => {
    const old = leaving.get(shape.key);
    if (old?.kind !== shape.kind) return [fading(tweenGeometry(seedOf(shape), shape), (share) => share)];
    leaving.delete(shape.key);
    return tweenShape(old, shape);
  });
  const gone = [...leaving.values()];
  const beneath = fadingOut(gone.filter(({ kind }) => kind !== "text"));
  const above = fadingOut(gone.filter(({ kind }) => kind === "text"));
  return (share) => [...beneath(share), ...current.map((shape) => shape(share)), ...above(share)];
}

function fadingOut(shapes: readonly Shape[]): Tween<Frame> {
  const key = `leaving ${shapes[0]?.key}`;
  return (share) => fadeTogether(key, shapes, 1 - share);
}

function tweenShape(old: Shape, shape: Shape): readonly Tween<Shape>[] {
  if (deepEqual(old, shape)) return [() => shape];
  const now = tweenGeometry(old, shape);
  if (styleKey(old) === styleKey(shape))
    return [(share) => ({ ...now(share), opacity: lerp(old.opacity ?? 1, shape.opacity ?? 1, share) })];
  const back = tweenGeometry(shape, { ...old, key: `${old.key} was ${styleKey(old)}` });
  const was: Tween<Shape> = (share) => back(1 - share);
  // Overlapping texts are unreadable, so fade the old one out before the new one fades in.
  return old.kind === "text" && shape.kind === "text" && old.text !== shape.text
    ? [fading(was, (share) => 1 - 2 * share), fading(now, (share) => 2 * share - 1)]
    : [fading(was, (share) => 1 - share ** 2), fading(now, (share) => 1 - (1 - share) ** 2)];
}

const fading =
  (shape: Tween<Shape>, by: Tween<number>): Tween<Shape> =>
  (share) =>
    fadeShape(shape(share), by(share));

/** Most shapes that change stay where they are, and then need no interpolation. */
const tweenGeometry = (from: Shape, to: Shape): Tween<Shape> =>
  deepEqual(interpolateShape(from, to, 0), to) ? () => to : (share) => interpolateShape(from, to, share);

/** Returns a string that is equal for two shapes if they look the same, wherever they are. */
export function styleKey(shape: Shape): string {
  if (shape.kind === "text") return `${shape.ink} ${shape.tint} ${shape.bold} ${shape.text}${ownLook(shape.colour)}`;
  // A PNG's checksums are near its end.
  if (shape.kind === "image") return shape.url.slice(-40);
  return `${shape.paint} ${shape.tint}${shape.kind === "path" ? shape.d : ""}${ownLook(shape.style)}`;
}

const ownLook = (look: unknown): string => (look === undefined ? "" : JSON.stringify(look));

/** Returns the smaller shape from which a new one grows. */
function seedOf(shape: Shape): Shape {
  switch (shape.kind) {
    case "box":
      return { ...shape, width: shape.width * 0.6, height: shape.height * 0.6, radius: shape.radius * 0.6 };
    case "curve":
      return { ...shape, bend: shape.from, to: shape.from };
    case "arc":
      return { ...shape, sweep: 0 };
    case "image":
    case "text":
    case "path":
      return shape;
  }
}

/** Interpolates the geometry, keeping the style of `to`. */
function interpolateShape(from: Shape, to: Shape, share: number): Shape {
  const at = (a: number, b: number): number => lerp(a, b, share);
  const sizeAt = (a: Size, b: Size): Size => ({ width: at(a.width, b.width), height: at(a.height, b.height) });
  if (from.kind === "box" && to.kind === "box")
    return { ...to, ...lerpPoint(from, to, share), ...sizeAt(from, to), radius: at(from.radius, to.radius) };
  if (from.kind === "image" && to.kind === "image")
    return { ...to, ...lerpPoint(from, to, share), ...sizeAt(from, to) };
  if (from.kind === "curve" && to.kind === "curve") {
    const ends = { from: lerpPoint(from.from, to.from, share), to: lerpPoint(from.to, to.to, share) };
    return { ...to, ...ends, bend: lerpPoint(from.bend, to.bend, share) };
  }
  if (from.kind === "arc" && to.kind === "arc") {
    // Rotate in whichever direction is shorter.
    const start = at(from.start + Math.round(to.start - from.start), to.start);
    return {
      ...to,
      ...lerpPoint(from, to, share),
      radius: at(from.radius, to.radius),
      start,
      sweep: at(from.sweep, to.sweep),
    };
  }
  if (from.kind === "path" && to.kind === "path")
    return { ...to, ...lerpPoint(from, to, share), scale: at(from.scale, to.scale) };
  if (from.kind === "text" && to.kind === "text")
    return { ...to, ...lerpPoint(from, to, share), size: at(from.size, to.size) };
  return to;
}
