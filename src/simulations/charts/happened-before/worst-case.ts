// The worst case of Lamport's theorem: a chain of processes, of which the first runs fast and the others slow. Each
// sends its reading to the next every τ, just before it is reset itself. Messages in the other direction would change
// nothing. Real time is counted from t₁, when the first clock reads 0.

/** The drift is far worse than a crystal's, so that it shows in the numbers. */
export const KAPPA = 0.02;
export const TAU = 100;
export const MU = 2;
export const XI = 3;
/** The total delay of each message. */
export const NU = MU + XI;

/** A clock's reading at a real time. */
export interface Reading {
  readonly time: number;
  readonly value: number;
}

/** Returns when a process sends its `nth` message. The first process is 0, and sends its message 0 at time 0. */
const sendTime = (process: number, nth: number): number => process * NU + nth * TAU;

export const sending = (process: number, nth: number): Reading => {
  const time = sendTime(process, nth);
  return { time, value: readingBefore(process, time) };
};

/** Returns the reading to which that message sets the next process's clock, by IR2′(b). */
export const receipt = (sender: number, nth: number): Reading => {
  const { time, value } = sending(sender, nth);
  return { time: time + NU, value: value + MU };
};

/** Returns what a slow clock reads at `time` if it is never reset after `from`. */
export const slowClock = (from: Reading, time: number): number => from.value + (1 - KAPPA) * (time - from.time);

/** Returns a clock's reading just before any reset at `time`. */
export const readingBefore = (process: number, time: number): number =>
  process === 0
    ? (1 + KAPPA) * time
    : slowClock(receipt(process - 1, Math.ceil((time - process * NU) / TAU) - 1), time);

/** Returns a clock's reading just after any reset at `time`. */
export const readingAfter = (process: number, time: number): number =>
  process === 0
    ? readingBefore(0, time)
    : slowClock(receipt(process - 1, Math.floor((time - process * NU) / TAU)), time);

/** The right side of (3), (5) and (6): the least that a clock can read, once it has heard over this many hops. */
export const floorAt = (time: number, hops: number): number => (1 - KAPPA) * time - hops * XI;

/** The right side of (7) and (9): the most that any clock can read. */
export const ceilingAt = (time: number): number => (1 + KAPPA) * time;

/** The time by which a reading has surely reached every process: d(τ + ν). */
export const horizonOf = (hops: number): number => hops * (TAU + NU);

/** The theorem's ε. */
export const skewBoundOf = (hops: number): number => hops * (2 * KAPPA * TAU + XI);

/** Returns the gap between the first clock and the last. */
export const skewAt = (time: number, hops: number): number => readingBefore(0, time) - readingBefore(hops, time);

/** Returns the corners of a clock's graph from time 0 to `end`. */
export function graphOf(process: number, end: number): readonly Reading[] {
  const before = (time: number): Reading => ({ time, value: readingBefore(process, time) });
  const count = process === 0 ? 0 : Math.ceil((end - process * NU) / TAU);
  const resets = Array.from({ length: Math.max(count, 0) }, (_, nth) => receipt(process - 1, nth));
  return [before(0), ...resets.flatMap((reset) => [before(reset.time), reset]), before(end)];
}
