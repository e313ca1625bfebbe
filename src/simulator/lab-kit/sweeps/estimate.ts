// Estimates a mean and its confidence interval from many runs.
import { sum } from "#base/numbers";
import type { SweepSample } from "./sweep";

export interface Estimate {
  readonly runs: number;
  /** The number of runs in which the measure had a value. Only these count towards the mean. */
  readonly reached: number;
  readonly mean: number | undefined;
  /** The confidence interval, if there are enough samples. */
  readonly band: readonly [low: number, high: number] | undefined;
}

export const confidenceLabel = "95 %";

/** Summarises samples. Given `yesValue`, the value that stands for "yes", treats their mean as a proportion. */
export function summarizeSamples(samples: readonly SweepSample[], yesValue?: number): Estimate {
  const values = samples.flatMap(([, measured]) => (measured === null ? [] : [measured]));
  return { runs: samples.length, reached: values.length, ...meanWithInterval(values, yesValue) };
}

/**
 * Returns the mean and its 95% interval. Student's t applies because runs are independent and the mean of a few dozen
 * is nearly normal. Yes/no measures use Wilson's interval, which stays within 0 to 100%.
 */
export function meanWithInterval(values: readonly number[], yesValue?: number): Pick<Estimate, "mean" | "band"> {
  const count = values.length;
  if (count === 0) return { mean: undefined, band: undefined };
  const mean = sum(values) / count;
  if (yesValue !== undefined) return { mean, band: scaleInterval(wilsonInterval(mean / yesValue, count), yesValue) };
  if (count === 1) return { mean, band: undefined };
  const variance = sum(values.map((value) => (value - mean) ** 2)) / (count - 1);
  const half = studentT(count - 1) * Math.sqrt(variance / count);
  return { mean, band: [mean - half, mean + half] };
}

/** Returns whether two confidence intervals overlap. An exact value has no interval, and overlaps nothing. */
export const intervalsOverlap = (one: Estimate["band"], other: Estimate["band"]): boolean =>
  one !== undefined && other !== undefined && one[0] <= other[1] && other[0] <= one[1];

/** Names the interval that `summarizeSamples` uses. */
export const confidenceIntervalName = (yesValue: number | undefined): string =>
  yesValue === undefined ? "Student's t" : "Wilson's";

/** Wilson's score interval for a proportion (E. B. Wilson, JASA 1927). */
function wilsonInterval(share: number, count: number): readonly [low: number, high: number] {
  const z = normalQuantile ** 2 / count;
  const half = normalQuantile * Math.sqrt((share * (1 - share)) / count + z / (4 * count));
  return [Math.max((share + z / 2 - half) / (1 + z), 0), Math.min((share + z / 2 + half) / (1 + z), 1)];
}

const scaleInterval = ([low, high]: readonly [number, number], by: number): readonly [number, number] => [
  low * by,
  high * by,
];

/** The 97.5% quantile of Student's t, for 1 to 9 degrees of freedom. */
const studentQuantiles = [12.7062, 4.3027, 3.1824, 2.7764, 2.5706, 2.4469, 2.3646, 2.306, 2.2622] as const;
const normalQuantile = 1.959964;

/**
 * Returns that quantile for any degrees of freedom. Beyond the table, a series expansion is accurate to four digits.
 */
export function studentT(degrees: number): number {
  const tabulated = studentQuantiles[degrees - 1];
  if (tabulated !== undefined) return tabulated;
  const z = normalQuantile;
  const first = (z ** 3 + z) / 4;
  const second = (5 * z ** 5 + 16 * z ** 3 + 3 * z) / 96;
  const third = (3 * z ** 7 + 19 * z ** 5 + 17 * z ** 3 - 15 * z) / 384;
  return z + first / degrees + second / degrees ** 2 + third / degrees ** 3;
}
