// One run of the closing article's experiment: a minute of calm, then two scored minutes in a changed world.
import { cloudRegions, crossesContinents, mean, sum } from "../chart-kit";
import { hostRegions } from "../../protocols/anti-entropy/state";
import type { Conditions } from "./conditions";
import type { Contender } from "./contenders";
import { calmSetup, type Experiment } from "./experiment";
import { type Link, linksOf } from "./race";
import { regionIndex } from "./settings";
import { BanditSimulation, type MeasuredWrite, windowMs } from "./simulation";

/** The time of the change, and the end of the scored period, in milliseconds. */
export const CHANGE_MS = 60_000;
export const END_MS = 180_000;
/** The time that the last scored writes get to spread. A write that is still missing then counts as arriving. */
const GRACE_MS = 5000;
/** The spacing of `Trial.history`. Each client writes once in this time. */
export const SAMPLE_MS = 4000;

export interface Trial {
  /** Replication lag: the mean time for a scored write to reach a replica, in seconds. */
  readonly lag: number;
  /** The region whose replicas wait longest, as an index into `cloudRegions`, and its lag. */
  readonly worstRegion: number;
  readonly worstLag: number;
  /** Calls between continents per second. */
  readonly bill: number;
  /** The lag of the writes made in each `SAMPLE_MS`. */
  readonly history: readonly number[];
  /** The calls in each `windowMs`. */
  readonly traffic: readonly (readonly Link[])[];
}

const order = hostRegions.map(regionIndex);

const experimentOf = (contender: Contender | undefined, changes: readonly Conditions[], endMs: number): Experiment => ({
  contender,
  strategy: "uniform",
  order,
  changes,
  replicas: 3,
  ...calmSetup,
  isStaggered: true,
  phases: { idle: 0, learning: 0, watched: endMs },
});

/** Calls `record` with each write's delay at each replica. A later version of the same key also delivers a write. */
function forEachDelay(
  { writes, regions, until }: BanditSimulation,
  record: (writtenAt: number, region: number, seconds: number) => void,
): void {
  const visit = (earliest: Float64Array, { at, arrived }: MeasuredWrite): void => {
    for (let replica = 0; replica < regions.length; replica++) {
      const time = arrived[replica] ?? -1;
      if (time >= 0) earliest[replica] = Math.min(time, earliest[replica] ?? until);
      if (at < END_MS) record(at, regions[replica] ?? 0, ((earliest[replica] ?? until) - at) / 1000);
    }
  };
  for (const ofKey of writes) {
    const earliest = new Float64Array(regions.length).fill(until);
    for (const write of ofKey.toReversed()) visit(earliest, write);
  }
}

class Mean {
  private total = 0;
  private count = 0;

  add(value: number): void {
    this.total += value;
    this.count++;
  }

  get value(): number {
    return this.total / this.count;
  }
}

function billOf({ tally }: BanditSimulation): number {
  const crosses = (pair: number): boolean =>
    crossesContinents(order[Math.floor(pair / order.length)] ?? 0, order[pair % order.length] ?? 0);
  const scored = tally.windows.slice(CHANGE_MS / windowMs, END_MS / windowMs);
  const crossings = scored.map((calls) => calls.reduce((total, count, pair) => total + (crosses(pair) ? count : 0), 0));
  return (1000 * sum(crossings)) / (END_MS - CHANGE_MS);
}

const trafficOf = ({ tally }: BanditSimulation, endMs: number): Trial["traffic"] =>
  tally.windows.slice(0, endMs / windowMs).map((calls) => linksOf([calls], order));

/** Returns the start of a trial's traffic, without running the rest of it. */
export const trafficUntil = (
  contender: Contender | undefined,
  changes: readonly Conditions[],
  seed: number,
  endMs: number,
): Trial["traffic"] => trafficOf(new BanditSimulation(experimentOf(contender, changes, endMs), seed).run(), endMs);

/** Without a contender, replicas call random peers. */
export function runTrial(contender: Contender | undefined, changes: readonly Conditions[], seed: number): Trial {
  const run = new BanditSimulation(experimentOf(contender, changes, END_MS + GRACE_MS), seed).run();
  const byRegion = cloudRegions.map(() => new Mean());
  const byTime = Array.from({ length: END_MS / SAMPLE_MS }, () => new Mean());
  forEachDelay(run, (writtenAt, region, seconds) => {
    byTime[Math.floor(writtenAt / SAMPLE_MS)]?.add(seconds);
    if (writtenAt >= CHANGE_MS) byRegion[region]?.add(seconds);
  });
  const lags = byRegion.map(({ value }) => value);
  const worstLag = Math.max(...lags);
  return {
    lag: mean(lags),
    worstLag,
    worstRegion: lags.indexOf(worstLag),
    bill: billOf(run),
    history: byTime.map(({ value }) => value),
    traffic: trafficOf(run, END_MS),
  };
}
