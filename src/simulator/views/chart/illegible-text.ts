// Finds text that cannot be read in a finished picture.
import { type Box, boxesOverlap, type Size } from "../draw/geometry";
import type { Marks } from "../draw/marks";
import { placeMarks } from "./placed-marks";

/** Letters do not fill their boxes, so each may intrude by this many pixels. */
const tolerance = 0.5;

const shrink = ({ x, y, width, height }: Box): Box => ({
  x: x + tolerance,
  y: y + tolerance,
  width: width - 2 * tolerance,
  height: height - 2 * tolerance,
});

/** Describes each text that extends beyond the picture, overlaps another, or holds an invalid value such as NaN. */
export function findIllegibleText(marks: Marks, size: Size): readonly string[] {
  const texts = placeMarks(marks).filter((mark) => mark.kind === "text");
  return texts.flatMap((one, at) => {
    const { x, y, width, height } = shrink(one);
    const isInside = x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height;
    const other = texts.slice(0, at).find((earlier) => boxesOverlap(shrink(earlier), shrink(one)));
    return [
      ...(isInside ? [] : ["leaves the picture"]),
      ...(other ? [`overlaps “${other.text}”`] : []),
      ...(/NaN|undefined|Infinity|\[object/.test(one.text) ? ["is not a value"] : []),
    ].map((problem) => `“${one.text}” ${problem}`);
  });
}
