// The colours and marks that line and bar charts share.
import type { Hue } from "../draw/colours";
import { type Mark, paragraph, path } from "../draw/marks";
import type { Point } from "../draw/geometry";
import { markerPath } from "../tint";

const hues = ["blue", "orange", "purple", "teal", "pink", "yellow"] as const;

/**
 * Returns each series' colour, or undefined for grey. If no series has an explicit colour, each gets one automatically.
 */
export function seriesColours<T extends { readonly colour?: Hue }>(
  series: readonly T[],
  keyOf: (one: T) => string,
): readonly (Hue | undefined)[] {
  if (series.some(({ colour }) => colour)) return series.map(({ colour }) => colour);
  const keys = [...new Set(series.map(keyOf))];
  return series.map((one) => hues[keys.indexOf(keyOf(one)) % hues.length]);
}

/** The mark of a published value. */
export const diamond = ({ x, y }: Point, radius: number): Mark =>
  path(markerPath("diamond", x, y, radius), { fill: "bright", stroke: "paper" });

/** The line above a chart that says what is measured. */
export const chartHeading = (title: string, width: number): ReturnType<typeof paragraph> =>
  paragraph({ x: 0, y: 9 }, title, width, { size: width < 480 ? 13 : 14, colour: "muted" });
