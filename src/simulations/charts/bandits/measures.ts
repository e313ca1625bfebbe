// Computes the metrics of one run of the experiment.
import { crossesContinents, sum } from "../chart-kit";
import { type Experiment, incidentTime, writeIntervalMs } from "./experiment";
import { type BanditSimulation, type MeasuredWrite, windowMs } from "./simulation";

export interface RunMetrics {
  /**
   * Visibility latency, the authors' metric: seconds from a write until the last replica to receive it does so. The
   * mean and the 99th percentile.
   */
  readonly visibility: number;
  readonly tail: number;
  /** The percentage of replicas that received a write. */
  readonly reached: number;
  /** The percentage of stale reads, assuming reads are uniform over time and replicas. */
  readonly stale: number;
  /** The seconds between the arrivals of two objects that were edited together in two regions. */
  readonly gap: number;
  /** The percentages of sessions within a region and between continents. */
  readonly local: number;
  readonly crossing: number;
  /** How often the most popular replica is chosen, relative to the average. */
  readonly popular: number;
  /** The total reward per round of sessions, averaged over rounds 50 to 300. */
  readonly reward: number;
  /** Other regions' sessions with the affected region: the share after the incident, relative to that before it. */
  readonly calls: number;
  /** The percentage of other regions' sessions that go to the affected region, from the time of an incident on. */
  readonly attention: number;
}

const mean = (values: readonly number[]): number => sum(values) / Math.max(1, values.length);

/** Returns each write's delay at each replica, in seconds, grouped by client in host order. */
function delaysOf(
  { order, where, incident }: Experiment,
  { writes, regions }: BanditSimulation,
): readonly (readonly (readonly number[])[])[] {
  // A partitioned region is excluded as both writer and reader. So is each client's last write, which has no time to
  // spread.
  const counts = (region: number | undefined): boolean => incident !== "cut" || region !== where;
  const delays = ({ at, arrived }: MeasuredWrite): readonly number[] =>
    Array.from(arrived)
      .filter((_, replica) => counts(regions[replica]))
      .map((arrivedAt) => (arrivedAt < 0 ? Infinity : (arrivedAt - at) / 1000));
  return writes.map((all, key) => (counts(order[key]) ? all.slice(0, -1).map(delays) : []));
}

const maxFiniteDelay = (delays: readonly number[]): number => Math.max(...delays.filter((delay) => delay < Infinity));

/** Returns each region's visibility latency in seconds, in host order; undefined for a partitioned region. */
export const visibilityByRegion = (experiment: Experiment, run: BanditSimulation): readonly (number | undefined)[] =>
  delaysOf(experiment, run).map((all) => (all.length === 0 ? undefined : mean(all.map(maxFiniteDelay))));

function metricsOfWrites(experiment: Experiment, run: BanditSimulation) {
  const delays = delaysOf(experiment, run);
  const all = delays.flat();
  const slowest = all.map(maxFiniteDelay).sort((one, other) => one - other);
  const capped = (delay: number): number => Math.min(delay, writeIntervalMs / 1000);
  const gaps = delays.flatMap((one, key) =>
    key % 2 > 0
      ? []
      : one.flatMap((ours, nth) => {
          const nextDelays = delays[key + 1]?.[nth];
          return nextDelays
            ? [mean(ours.map((delay, replica) => Math.abs(capped(delay) - capped(nextDelays[replica] ?? delay))))]
            : [];
        }),
  );
  return {
    visibility: mean(slowest),
    tail: slowest[Math.floor(slowest.length * 0.99)] ?? 0,
    reached: 100 * mean(all.map((one) => one.filter((delay) => delay < Infinity).length / one.length)),
    stale: 100 * mean(all.map((one) => mean(one.map(capped)) / capped(Infinity))),
    gap: mean(gaps),
  };
}

function sessionMetrics({ regions, tally: { chosen, earned } }: BanditSimulation) {
  const size = regions.length;
  const popular = new Float64Array(size);
  let all = 0;
  let local = 0;
  let crossing = 0;
  chosen.forEach((times, index) => {
    const from = Math.floor(index / size);
    const to = index % size;
    all += times;
    popular[to] = (popular[to] ?? 0) + times;
    if (regions[from] === regions[to]) local += times;
    if (crossesContinents(regions[from] ?? 0, regions[to] ?? 0)) crossing += times;
  });
  return {
    local: (100 * local) / all,
    crossing: (100 * crossing) / all,
    popular: (Math.max(...popular) * size) / all,
    reward: mean(earned.slice(50, 300)),
  };
}

/** Returns, per ten-second window, the percentage of other regions' sessions that go to the affected region. */
export function affectedRegionShares({ order, where }: Experiment, run: BanditSimulation): readonly number[] {
  return run.tally.windows.slice(0, Math.floor(run.until / windowMs)).map((counts) => {
    let visits = 0;
    let all = 0;
    counts.forEach((sessions, pair) => {
      if (order[Math.floor(pair / order.length)] === where) return;
      all += sessions;
      if (order[pair % order.length] === where) visits += sessions;
    });
    return (100 * visits) / Math.max(1, all);
  });
}

/** `calls` compares the last minute of learning with the minute before the incident. */
function incidentMetrics(experiment: Experiment, run: BanditSimulation) {
  const shares = affectedRegionShares(experiment, run);
  const change = Math.floor(incidentTime(experiment) / windowMs);
  const end = Math.floor(run.from / windowMs);
  return {
    calls: mean(shares.slice(end - 6, end)) / mean(shares.slice(Math.max(change - 6, 0), change)),
    attention: mean(shares.slice(change + 1)),
  };
}

export function computeMetrics(experiment: Experiment, run: BanditSimulation): RunMetrics {
  return { ...metricsOfWrites(experiment, run), ...sessionMetrics(run), ...incidentMetrics(experiment, run) };
}
