// When a timer may expire in a search that honours durations (`FailureModel.timerDrift`).
import type { TimerDuration } from "./duration";

/** Indices into the model's `times`. The timer expires no earlier than `first` and no later than `last`. */
export type TimerWindow = readonly [first: number, last: number];

interface TimedModel {
  readonly times?: readonly number[];
  readonly timerDrift?: number;
}

/** Returns how long a timer can really run on a clock whose rate is off by at most `drift`. */
export function driftedDuration(after: TimerDuration, drift: number): readonly [shortest: number, longest: number] {
  const [min, max] = "kind" in after ? [0, Infinity] : after;
  return [min / (1 + drift), max / (1 - drift)];
}

/**
 * Returns the window of a timer armed at `times[armedAt]`, or undefined if durations are ignored. Both ends are rounded
 * outwards, so that no real behaviour is missed. An end beyond the last time becomes `times.length`.
 */
export function timerWindow(
  { times, timerDrift }: TimedModel,
  armedAt: number,
  after: TimerDuration,
): TimerWindow | undefined {
  if (times === undefined || timerDrift === undefined) return undefined;
  const start = times[armedAt] ?? 0;
  const end = times.at(-1) ?? 0;
  const [shortest, longest] = driftedDuration(after, timerDrift);
  const earliest = start + shortest;
  const latest = start + longest;
  return [
    earliest > end ? times.length : times.findLastIndex((time) => time <= earliest),
    latest > end ? times.length : times.findIndex((time) => time >= latest),
  ];
}

export const mayExpire = (window: TimerWindow | undefined, time: number): boolean => !window || window[0] <= time;
export const mustExpire = (window: TimerWindow | undefined, time: number): boolean => !!window && window[1] <= time;
