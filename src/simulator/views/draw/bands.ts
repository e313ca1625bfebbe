// Divides a drawing into named bands and columns, so that its layout can be read from its code.
import { sum } from "#base/numbers";
import type { Box } from "./geometry";

/** Divides an area from top to bottom. The bands share what the gaps leave, in proportion to their sizes. */
export function bands<Name extends string>(
  area: Box,
  sizes: Readonly<Record<Name, number>>,
  gap = 0,
): Readonly<Record<Name, Box>> {
  const shares = Object.values<number>(sizes);
  const unit = (area.height - gap * (shares.length - 1)) / sum(shares);
  const parts = Object.entries<number>(sizes).map(([name, size], at) => [
    name,
    { ...area, y: area.y + unit * sum(shares.slice(0, at)) + gap * at, height: unit * size },
  ]);
  return Object.fromEntries(parts) as Record<Name, Box>;
}

const transpose = ({ x, y, width, height }: Box): Box => ({ x: y, y: x, width: height, height: width });

/** Like `bands`, from left to right. */
export function columns<Name extends string>(
  area: Box,
  sizes: Readonly<Record<Name, number>>,
  gap = 0,
): Readonly<Record<Name, Box>> {
  const parts = Object.entries<Box>(bands(transpose(area), sizes, gap));
  return Object.fromEntries(parts.map(([name, part]) => [name, transpose(part)])) as Record<Name, Box>;
}
