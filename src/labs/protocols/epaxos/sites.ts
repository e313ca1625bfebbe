// The five data centres of the paper's evaluation (§7), with latencies from our own table.
import { type NodeId, regionalLatency } from "../lab-kit";
import type { Here } from "./state";

const sites = { A: "California", B: "Virginia", C: "Ireland", D: "Oregon", E: "Tokyo" } as const;
export const replicas = Object.keys(sites);
const siteByNode: Readonly<Record<NodeId, string>> = sites;
export const siteOf = (replica: NodeId): string => siteByNode[replica] ?? "";

export const siteLatencies = regionalLatency(sites);

const oneWay = (from: NodeId, to: NodeId): number => siteLatencies.between[siteOf(from)]?.[siteOf(to)] ?? 0;
export const roundTrip = (a: NodeId, b: NodeId): number => oneWay(a, b) + oneWay(b, a);

const byDistance = new Map<NodeId, readonly NodeId[]>(
  replicas.map((self) => [self, replicas.toSorted((a, b) => roundTrip(self, a) - roundTrip(self, b))]),
);

/** The other replicas, the nearest first. */
export const peersByDistance = ({ self, peers }: Here): readonly NodeId[] =>
  byDistance.get(self)?.filter((id) => peers.includes(id)) ?? [];
