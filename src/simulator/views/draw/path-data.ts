// Writes SVG path data.
import { roundToTenth } from "#base/numbers";

/** A template tag that rounds each coordinate to a tenth of a pixel. */
export const pathData = (strings: TemplateStringsArray, ...coordinates: readonly number[]): string =>
  String.raw(strings, ...coordinates.map(roundToTenth));

export function ellipse(x: number, y: number, radiusX: number, radiusY = radiusX): string {
  const half = (across: number): string => `a${radiusX} ${radiusY} 0 1 0 ${across} 0`;
  return `M${x - radiusX} ${y}${half(2 * radiusX)}${half(-2 * radiusX)}z`;
}

export function roundedRect(x: number, y: number, width: number, height: number, radiusMax = 5): string {
  const radius = Math.min(radiusMax, width / 2, height / 2);
  const corner = (across: number, down: number): string =>
    `a${radius} ${radius} 0 0 1 ${across * radius} ${down * radius}`;
  const level = width - 2 * radius;
  const upright = height - 2 * radius;
  const topAndRight = `h${level}${corner(1, 1)}v${upright}${corner(-1, 1)}`;
  return `M${x + radius} ${y}${topAndRight}h${-level}${corner(-1, -1)}v${-upright}${corner(1, -1)}z`;
}
