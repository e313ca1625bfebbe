// The headline of a chart whose results do not support its own. It states values, and claims nothing else.
import type { ParameterValue } from "#simulator/kernel/model";
import { type Headline, rich } from "#simulator/views/draw/rich-text";
import { intervalsOverlap } from "../sweeps/estimate";
import { citing, type DrawnChart, type DrawnPoint, type PointPair } from "./chart-reader";

interface Axis {
  readonly isBars: boolean;
  readonly title: string;
  /** Returns the name of a line or bar, if it has one besides its setting's. */
  readonly nameOf: (value: ParameterValue | undefined) => string | undefined;
}

/**
 * Compares the two points of `tie`, or else the highest and lowest values at the cursor or among the bars. Provisional
 * values are only listed, because even their being level is a verdict.
 */
export function neutralHeadline(
  { points, settings, over, by, format, setting }: DrawnChart,
  { isBars, title, nameOf }: Axis,
  tie: PointPair | undefined,
  isProvisional: boolean,
): Headline {
  const sorted = (tie ?? points.filter(({ x }) => isBars || x === settings[over]))
    .flatMap(({ mean, ...point }) => (mean === undefined ? [] : [{ ...point, mean }]))
    .toSorted((a, b) => b.mean - a.mean);
  const highest = sorted[0];
  const lowest = sorted.at(-1);
  if (!highest || !lowest) return [];
  const namesX = isBars || highest.x !== lowest.x;
  const nameAt = ({ x, series }: DrawnPoint): string =>
    [namesX && (nameOf(x) ?? setting(over, x)), by && (nameOf(series) ?? setting(by, series))]
      .filter(Boolean)
      .join(", ");
  const print = (point: typeof highest): Headline => citing(format.value(point.mean), "value", point);
  const named = (point: typeof highest): Headline => rich`${print(point)} (${nameAt(point)})`;
  if (!isProvisional && highest !== lowest && intervalsOverlap(highest.band, lowest.band))
    return rich`There is no measurable difference between ${named(lowest)} and ${named(highest)}.`;
  const measure = isBars ? `${format.title}:` : `${title}: ${setting(over)}. ${format.title}:`;
  const start = isProvisional ? "Still averaging. So far:" : measure;
  return format.value(highest.mean) === format.value(lowest.mean)
    ? rich`${start} ${print(highest)}${sorted.length > 1 ? " in every case" : ""}.`
    : rich`${start} from ${named(lowest)} to ${named(highest)}.`;
}
