// The nodes' local clocks. Like time, they are kept outside the network's state (`World`); a node sees its clock only
// through `NodeEnv.now`.
import type { NodeId } from "./protocol";
import { keyedRandom, randomPurpose } from "./random";
import type { NetAction } from "./world";

/** A linear clock, which read `shown` at time `since` and has run at `rate` times real time since then. */
export interface Clock {
  readonly since: number;
  readonly shown: number;
  readonly rate: number;
}

/** Initial clock errors: an offset of at most `skew`, and a rate error of at most `drift` (a fraction). */
export interface ClockErrors {
  readonly skew: number;
  readonly drift: number;
}

export const perfectClock: Clock = { since: 0, shown: 0, rate: 1 };

/** Returns a clock's reading at a time. A correct clock returns the time exactly, without rounding. */
export const readClock = ({ since, shown, rate }: Clock, at: number): number =>
  rate === 1 && shown === since ? at : shown + (at - since) * rate;

/** Returns the initial clock of the node with this index. */
export function initialClock(errors: ClockErrors | undefined, seed: number, nodeIndex: number): Clock {
  if (!errors) return perfectClock;
  const sampleWithin = (bound: number, key: number): number =>
    bound * (2 * keyedRandom(seed, randomPurpose.clock, nodeIndex, key) - 1);
  return { since: 0, shown: sampleWithin(errors.skew, 0), rate: 1 + sampleWithin(errors.drift, 1) };
}

export const skewClock = (clock: Clock, at: number, by: number): Clock => ({
  ...clock,
  since: at,
  shown: readClock(clock, at) + by,
});

export const withClockRate = (clock: Clock, at: number, rate: number): Clock => ({
  since: at,
  shown: readClock(clock, at),
  rate,
});

type ClockAction = Extract<NetAction<never>, { readonly type: "skew" | "drift" }>;

const offeredRates = [2, 0.5, 1] as const;
/** The size of a clock jump, in the simulation's unit of time. */
const offeredSkew = 10;

/**
 * Returns the clock faults that can be injected at a node whose clock runs at `rate`. Drift affects timers, whereas
 * skew matters only to protocols that read their clocks. The amounts are fixed, but a recorded run may contain others.
 */
export const clockFaultActions = (node: NodeId, rate: number, readsClock: boolean): readonly ClockAction[] => [
  ...offeredRates.filter((other) => other !== rate).map((other) => ({ type: "drift", node, rate: other }) as const),
  ...(readsClock ? [offeredSkew, -offeredSkew].map((by) => ({ type: "skew", node, by }) as const) : []),
];

/** Whether an action counts against the fault budget. Resetting a clock's rate to 1 is a repair, so it does not. */
export const isClockFault = (action: ClockAction): boolean =>
  action.type === "skew" || action.rate !== perfectClock.rate;
