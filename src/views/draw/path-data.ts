// Writes SVG path data.
import { roundToTenth } from "../../base/numbers";

/** A template tag that rounds each coordinate to a tenth of a pixel. */
export const pathData = (strings: TemplateStringsArray, ...coordinates: readonly number[]): string =>
  String.raw(strings, ...coordinates.map(roundToTenth));
