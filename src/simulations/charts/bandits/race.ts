// Records who calls whom in a run of the experiment, and follows one typical write through it.
import { cloudRegions, memoizeRun, sum } from "../chart-kit";
import { computeMetrics, type RunMetrics } from "./measures";
import { type Settings, toExperiment } from "./settings";
import { BanditSimulation, windowMs } from "./simulation";

/** A write's arrival at one replica. */
export interface Arrival {
  /** An index into `cloudRegions`. */
  readonly region: number;
  /** The time since the write, or null if it never arrived. */
  readonly seconds: number | null;
  /** The replica that passed it on. */
  readonly source: number;
}

/** The calls between two regions in both directions, or within one. Regions are indices into `cloudRegions`. */
export interface Link {
  readonly from: number;
  readonly to: number;
  /** The fraction of all calls. */
  readonly share: number;
}

/** The calls of the minute that ends at `seconds`. */
export interface Traffic {
  readonly seconds: number;
  readonly links: readonly Link[];
}

export interface Spread extends Pick<RunMetrics, "visibility"> {
  /** One for each replica. The first is the writer's. */
  readonly arrivals: readonly Arrival[];
  /** The calls made while the writes were measured. */
  readonly links: readonly Link[];
  /** From the start of the run to the end of learning. */
  readonly practice: readonly Traffic[];
}

export const lastArrival = (arrivals: readonly Arrival[]): number =>
  Math.max(0, ...arrivals.map(({ seconds }) => seconds ?? 0));

export const hasArrived = ({ seconds }: Arrival, now: number): boolean => seconds !== null && seconds <= now;

/** Adds up square tables of calls, whose rows and columns are in the given regions. */
export function linksOf(tables: readonly Uint32Array[], regions: readonly number[]): readonly Link[] {
  const calls = new Map<number, Link>();
  const total = sum(tables.map((table) => sum([...table])));
  for (const table of tables) {
    table.forEach((count, cell) => {
      if (count === 0) return;
      const caller = regions[Math.floor(cell / regions.length)] ?? 0;
      const peer = regions[cell % regions.length] ?? 0;
      const from = Math.min(caller, peer);
      const to = Math.max(caller, peer);
      const key = from * cloudRegions.length + to;
      calls.set(key, { from, to, share: (calls.get(key)?.share ?? 0) + count / total });
    });
  }
  return [...calls.values()];
}

const WINDOWS_IN_A_MINUTE = 60_000 / windowMs;

function practiceOf({ tally, from }: BanditSimulation, order: readonly number[]): readonly Traffic[] {
  return Array.from({ length: Math.floor(from / windowMs) }, (_, last) => {
    const windows = tally.windows.slice(Math.max(0, last + 1 - WINDOWS_IN_A_MINUTE), last + 1);
    return { seconds: ((last + 1) * windowMs) / 1000, links: linksOf(windows, order) };
  });
}

/** Of the first region's writes, follows the one whose visibility latency is closest to the whole run's mean. */
export const recordSpread = memoizeRun((settings: Settings, seed: number): Spread => {
  const experiment = toExperiment(settings);
  const run = new BanditSimulation(experiment, seed).run();
  const { visibility } = computeMetrics(experiment, run);
  // The last write has no time to spread.
  const writes = (run.writes[0] ?? []).slice(0, -1).map(({ at, arrived, sources }) =>
    run.regions.map((region, replica): Arrival => {
      const time = arrived[replica] ?? -1;
      return { region, seconds: time < 0 ? null : (time - at) / 1000, source: sources[replica] ?? 0 };
    }),
  );
  const distance = (arrivals: readonly Arrival[]): number => Math.abs(lastArrival(arrivals) - visibility);
  const [arrivals = []] = writes.toSorted((a, b) => distance(a) - distance(b));
  const links = linksOf([run.tally.chosen], run.regions);
  return { visibility, arrivals, links, practice: practiceOf(run, experiment.order) };
});

/** Random peer selection does not learn, so one run with the shortest learning time serves every reward function. */
export function spreadAtRandom(settings: Settings, seed: number): Spread {
  if (settings.strategy === "uniform") return recordSpread(settings, seed);
  return recordSpread({ ...settings, strategy: "uniform", reward: "authors", learning: 1 }, seed);
}
