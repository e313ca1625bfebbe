// The closing article's means over many seeds. They are computed ahead, so that no figure shows a provisional one.
import { mean, meanWithInterval } from "../chart-kit";
import type { ContenderId, World } from "./bench";
import { storedLags } from "./stored-lags";
import { type SurpriseId, surprises } from "./surprises";

export const SEEDS = 20;

export const ranked = ["fixed", "stopwatch", "patched", "learner"] as const;
export const surpriseIds = Object.keys(surprises) as readonly SurpriseId[];

/** A world that differs from the calm one in at most one setting. */
type Change = Partial<World>;

const keyOf = (change: Change, contender: ContenderId): string => `${Object.values(change).join()} ${contender}`;

function lagsOf(change: Change, contender: ContenderId): readonly number[] {
  const stored = storedLags[keyOf(change, contender)];
  if (stored === undefined) throw new Error(`No lags are stored for “${keyOf(change, contender)}”.`);
  return stored.split(" ").map((ms) => Number(ms) / 1000);
}

/** In seconds. */
export const meanLag = (change: Change, contender: ContenderId): number => mean(lagsOf(change, contender));

/** A mean percentage, and the ends of its 95% confidence interval. */
export interface Saving {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** Returns how much less lag a contender has than `baseline`, comparing runs with the same seed. */
export function savingOf(change: Change, contender: ContenderId, baseline: ContenderId = "fixed"): Saving {
  const theirs = lagsOf(change, baseline);
  const savings = lagsOf(change, contender).map((lag, seed) => 100 * (1 - lag / (theirs[seed] ?? lag)));
  const [low = 0, high = 0] = meanWithInterval(savings).band ?? [];
  return { mean: mean(savings), low, high };
}

/** Returns the percentage of the fixed rule's lag that a contender saves, averaged over the surprises. */
export const savingOnSurprises = (contender: ContenderId): number =>
  mean(surpriseIds.map((surprise) => savingOf({ surprise }, contender).mean));

/** Returns the contenders that no other beats by a margin that the interval supports. */
export const winnersOf = (change: Change): readonly ContenderId[] =>
  ranked.filter((contender) => ranked.every((rival) => savingOf(change, rival, contender).low <= 0));
