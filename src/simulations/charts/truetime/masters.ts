// Combines the answers of several time masters, some of them faulty, with Marzullo's algorithm (Spanner, §3). Times are
// in milliseconds relative to true time.
import type { Choose } from "../chart-kit";

export interface Interval {
  readonly from: number;
  readonly to: number;
}
export interface MasterReply extends Interval {
  readonly lies: boolean;
}

/** The offset that all faulty masters share, in ms. */
export const faultyOffset = 50;

const unitOffsets = Array.from({ length: 1001 }, (_, at) => at / 500 - 1);

/** Samples each master's interval. A correct master's is centred within `networkDelay` of true time. */
export function sampleMasterReplies(
  masters: number,
  liars: number,
  networkDelay: number,
  choose: Choose,
): readonly MasterReply[] {
  return Array.from({ length: masters }, (_, at) => {
    const lies = at < liars;
    const middle = (lies ? faultyOffset : 0) + networkDelay * choose(unitOffsets);
    return { from: middle - networkDelay, to: middle + networkDelay, lies };
  });
}

/** Marzullo's algorithm: returns the intersection of the largest overlapping set of intervals. */
export function marzulloInterval(answers: readonly Interval[]): Interval {
  const covering = (time: number): readonly Interval[] => answers.filter(({ from, to }) => from <= time && time <= to);
  // If some intervals share a point, they share the start of one of them.
  const largestOverlap = answers
    .map(({ from }) => covering(from))
    .reduce((best, one) => (one.length > best.length ? one : best), []);
  return {
    from: Math.max(...largestOverlap.map(({ from }) => from)),
    to: Math.min(...largestOverlap.map(({ to }) => to)),
  };
}

/** Returns the mean of all the intervals, without rejecting outliers. */
export function meanInterval(answers: readonly Interval[]): Interval {
  const mean = (of: (one: Interval) => number): number =>
    answers.reduce((sum, one) => sum + of(one), 0) / answers.length;
  return { from: mean(({ from }) => from), to: mean(({ to }) => to) };
}
