// Message latency by sender and receiver, sampled by inverse transform from a random number in [0, 1).
import { type DurationDistribution, sampleDuration } from "./duration";
import type { NodeId } from "./protocol";

/** Distribution of message latencies. */
export type Latency = DurationDistribution | RegionalLatency;

/**
 * Latency that depends on the regions of both ends. `home` gives each node's region, and `between` the median latency
 * between two regions. Samples are log-normal around that median, or equal to it if `sigma` is 0.
 */
export interface RegionalLatency {
  readonly kind: "regions";
  readonly home: Readonly<Record<NodeId, string>>;
  readonly between: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly sigma: number;
}

export function sampleLatency(latency: Latency, from: NodeId, to: NodeId, draw: number): number {
  if (latency.kind !== "regions") return sampleDuration(latency, draw);
  const fromRegion = latency.home[from];
  const toRegion = latency.home[to];
  const median =
    fromRegion === undefined || toRegion === undefined ? undefined : latency.between[fromRegion]?.[toRegion];
  if (median === undefined) throw new Error(`There is no latency from ${from} to ${to}.`);
  return sampleDuration({ kind: "log-normal", median, sigma: latency.sigma }, draw);
}
