// Tiered caches over one master, as in TAO. A write goes to the master region and back, and becomes visible elsewhere
// after the replication lag. Only the period just after a write is simulated, because no anomaly can occur at other
// times.
import { type Choose, sampleUniformFine } from "../chart-kit";
import type { Operation } from "./checker";

export interface StoreSettings {
  /** As a multiple of TAO's lag. */
  readonly lag: number;
  /** The percentage of reads that go to the user's usual cluster. The rest go to a random one. */
  readonly sticky: number;
  /** The maximum skew between two servers' clocks, in seconds. */
  readonly skew: number;
}

const regions = 3;
const clusters = 3;
/** Latencies in seconds: writes from the master region and from other regions (TAO, §8), and reads. */
const localLatency = 0.0121;
const remoteLatency = 0.0744;
const readLatency = 0.001;

const range = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);
const anyRegion = range(regions);
const anyCluster = range(clusters);
const allClusters = range(regions * clusters);

/**
 * The quantile function of the lag, interpolated linearly from TAO, §8: under 1 s for 85% of the time, under 3 s for
 * 99% and under 10 s for 99.8%.
 */
function replicationLag(share: number): number {
  const steps = [
    [0, 0],
    [0.85, 1],
    [0.99, 3],
    [0.998, 10],
    [1, 20],
  ] as const;
  const next = steps.findIndex(([below]) => share <= below);
  const [from, low] = steps[next - 1] ?? steps[0];
  const [to, high] = steps[next] ?? steps[4];
  return to === from ? low : low + ((high - low) * (share - from)) / (to - from);
}

/** Returns how long after a write a stale read is possible, in seconds. */
export const staleWindowSeconds = ({ lag }: Pick<StoreSettings, "lag">): number => 1 + 20 * lag;
export const readsPerVisit = 3;
const eachRead = range(readsPerVisit);

/**
 * Samples one write and one user who then reads the object three times within a few seconds. `truth` has the true
 * times, and `recorded` the servers' timestamps. Returns undefined if every read sees the write, which every model
 * allows.
 */
export function sampleStaleVisit(
  { lag, sticky, skew }: StoreSettings,
  choose: Choose,
): { readonly truth: readonly Operation[]; readonly recorded: readonly Operation[] } | undefined {
  const region = choose(anyRegion);
  const cluster = choose(anyCluster);
  const ended = region === 0 ? localLatency : remoteLatency;
  const visibleAtByRegion = anyRegion.map((otherRegion) => {
    const behind =
      otherRegion === region || otherRegion === 0
        ? 0.1 * sampleUniformFine(choose)
        : replicationLag(sampleUniformFine(choose));
    return anyCluster.map(
      (one) =>
        ended + (otherRegion === region && one === cluster ? 0 : lag * (behind + 0.05 * sampleUniformFine(choose))),
    );
  });
  const isWriter = sampleUniformFine(choose) < 0.1;
  const home = isWriter ? ([region, cluster] as const) : ([choose(anyRegion), choose(anyCluster)] as const);
  const user = isWriter ? "writer" : "reader";
  let start = ended * sampleUniformFine(choose) + sampleUniformFine(choose) * staleWindowSeconds({ lag });
  const reads = eachRead.map((): Operation => {
    const isSticky = sampleUniformFine(choose) * 100 < sticky;
    const [otherRegion, one] = isSticky ? home : ([choose(anyRegion), choose(anyCluster)] as const);
    const value = start >= (visibleAtByRegion[otherRegion]?.[one] ?? 0) ? 1 : 0;
    const read = {
      object: "x",
      value,
      isWrite: false,
      start,
      end: start + readLatency,
      user,
      cluster: otherRegion * clusters + one,
      region: otherRegion,
    };
    start = read.end + 3 * sampleUniformFine(choose);
    return read;
  });
  // Each operation is timestamped by its cluster's clock.
  const clocks = allClusters.map(() => skew * (sampleUniformFine(choose) - 0.5));
  if (reads.every(({ value }) => value === 1)) return undefined;
  const location = { cluster: region * clusters + cluster, region };
  const first: Operation = {
    object: "x",
    value: 0,
    isWrite: true,
    start: -2000,
    end: -1000,
    user: "somebody",
    ...location,
  };
  const truth = [
    first,
    { object: "x", value: 1, isWrite: true, start: 0, end: ended, user: "writer", ...location },
    ...reads,
  ];
  const recorded = truth.map((one) => ({
    ...one,
    start: one.start + (clocks[one.cluster] ?? 0),
    end: one.end + (clocks[one.cluster] ?? 0),
  }));
  return { truth, recorded };
}
