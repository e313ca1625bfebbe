// One frame of an animation. Shapes that only fade, and all at once, form a group, so that a page has one element to
// change instead of dozens.
import type { Shape } from "./shapes";

export interface FadingGroup {
  readonly kind: "group";
  readonly key: string;
  readonly opacity: number;
  readonly shapes: readonly Shape[];
}

export type FramePart = Shape | FadingGroup;
export type Frame = readonly FramePart[];

export const fadeShape = (shape: Shape, by: number): Shape => ({
  ...shape,
  opacity: (shape.opacity ?? 1) * Math.max(by, 0),
});

/** At full opacity the shapes stay ungrouped, so that a page keeps their elements when the animation ends. */
export function fadeTogether(key: string, shapes: readonly Shape[], opacity: number): Frame {
  if (opacity >= 1) return shapes;
  return opacity <= 0 || shapes.length === 0 ? [] : [{ kind: "group", key, opacity, shapes }];
}

/** Dissolves the groups, and fades each of their shapes instead. Those that overlap then show through each other. */
export const flattenFrame = (frame: Frame): readonly Shape[] =>
  frame.flatMap((part) => (part.kind === "group" ? part.shapes.map((shape) => fadeShape(shape, part.opacity)) : part));
