// Fits a diagram to the available space.
import type { Size } from "../draw/geometry";

/** The smallest size at which a diagram is laid out. Less space scales it down, so that its parts do not collide. */
const MIN_SIZE = { width: 300, height: 280 };
/** The size for which diagrams are designed. More space magnifies the whole diagram, including its text. */
const DESIGN_SIZE = { width: 640, height: 520 };

/** Returns the size at which to lay out a picture, and the factor by which it then fills `space`. */
export function fitBetween(
  space: Size,
  minSize: Size,
  designSize: Size,
): { readonly size: Size; readonly scale: number } {
  const width = Math.max(space.width, 1);
  const height = Math.max(space.height, 1);
  const fit = (size: Size): number => Math.min(width / size.width, height / size.height);
  const scale = Math.min(fit(minSize), Math.max(fit(designSize), 1));
  return { size: { width: Math.round(width / scale), height: Math.round(height / scale) }, scale };
}

export const fitDiagram = (space: Size): ReturnType<typeof fitBetween> => fitBetween(space, MIN_SIZE, DESIGN_SIZE);
