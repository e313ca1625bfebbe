// Distributions of durations, sampled by inverse transform from a random number in [0, 1).
import { exp, ln, normalQuantile } from "./portable-math";

/** A distribution of durations, in the simulation's unit of time. */
export type DurationDistribution =
  | { readonly kind: "constant"; readonly each: number }
  | { readonly kind: "uniform"; readonly min: number; readonly max: number }
  | { readonly kind: "exponential"; readonly mean: number }
  /** `sigma` is the standard deviation of the logarithm. At 1, one sample in forty exceeds 7 times the median. */
  | { readonly kind: "log-normal"; readonly median: number; readonly sigma: number };

/** A timer's duration: a uniform range, or any distribution. */
export type TimerDuration = readonly [min: number, max: number] | DurationDistribution;

/** Half the resolution of the random numbers. Adding it avoids taking the logarithm of 0. */
const halfDrawStep = 2 ** -33;

export function sampleDuration(distribution: DurationDistribution, draw: number): number {
  switch (distribution.kind) {
    case "constant":
      return distribution.each;
    case "uniform":
      return distribution.min + (distribution.max - distribution.min) * draw;
    case "exponential":
      return -distribution.mean * ln(1 - draw);
    case "log-normal":
      return distribution.sigma === 0
        ? distribution.median
        : distribution.median * exp(distribution.sigma * normalQuantile(draw + halfDrawStep));
  }
}

export function sampleTimerDuration(duration: TimerDuration, draw: number): number {
  return "kind" in duration ? sampleDuration(duration, draw) : duration[0] + (duration[1] - duration[0]) * draw;
}
