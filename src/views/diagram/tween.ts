// Interpolates between two lists of shapes. The result is again a list of shapes, so tweens can be nested.
import { deepEqual } from "../../kernel/canonical";
import { lerpPoint, lerp } from "../draw/geometry";
import type { Shape } from "./shapes";

/** Shapes with the same key move. Where their looks differ they also cross-fade, and all others fade in or out. */
export function tween(from: readonly Shape[], to: readonly Shape[], share: number): readonly Shape[] {
  if (share <= 0) return from;
  if (share >= 1) return to;
  const leaving = new Map(from.map((shape) => [shape.key, shape]));
  const current = to.flatMap((shape): readonly Shape[] => {
    const old = leaving.get(shape.key);
    if (old?.kind !== shape.kind) return [fadeShape(interpolateShape(seedOf(shape), shape, share), share)];
    leaving.delete(shape.key);
    if (deepEqual(old, shape)) return [shape];
    const now = interpolateShape(old, shape, share);
    if (styleKey(old) === styleKey(shape))
      return [{ ...now, opacity: lerp(old.opacity ?? 1, shape.opacity ?? 1, share) }];
    // Overlapping texts are unreadable, so fade the old one out before the new one fades in.
    const inTurn = old.kind === "text" && shape.kind === "text" && old.text !== shape.text;
    const [out, into] = inTurn ? [1 - 2 * share, 2 * share - 1] : [1 - share ** 2, 1 - (1 - share) ** 2];
    return [
      fadeShape({ ...interpolateShape(shape, old, 1 - share), key: `${old.key} was ${styleKey(old)}` }, out),
      fadeShape(now, into),
    ];
  });
  const fadingOut = [...leaving.values()].map((shape) => fadeShape(shape, 1 - share));
  return [
    ...fadingOut.filter(({ kind }) => kind !== "text"),
    ...current,
    ...fadingOut.filter(({ kind }) => kind === "text"),
  ];
}

export const fadeShape = (shape: Shape, by: number): Shape => ({
  ...shape,
  opacity: (shape.opacity ?? 1) * Math.max(by, 0),
});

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
  if (from.kind === "box" && to.kind === "box") {
    const size = { width: at(from.width, to.width), height: at(from.height, to.height) };
    return { ...to, ...lerpPoint(from, to, share), ...size, radius: at(from.radius, to.radius) };
  }
  if (from.kind === "image" && to.kind === "image")
    return {
      ...to,
      ...lerpPoint(from, to, share),
      width: at(from.width, to.width),
      height: at(from.height, to.height),
    };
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
