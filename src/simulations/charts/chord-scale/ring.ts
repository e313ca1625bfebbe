// Lookups on a stable Chord ring of any size (§IV.C, §IV.D). An identifier is a fraction of a turn.
import { bisect, keyedRandom, mean, randomPurpose } from "../chart-kit";

export type Settings = { readonly nodes: number };
export type Routing = "successors" | "fingers";

/** The identifiers of the nodes, in clockwise order. */
export type Ring = readonly number[];

const IDENTIFIER_BITS = 32;
const hash = (kind: number, nth: number): number => keyedRandom(1, randomPurpose.pick, kind, nth);

/** The first node is at 0. A larger ring keeps the nodes of a smaller one. */
export const ringOf = (nodes: number): Ring =>
  Array.from({ length: nodes }, (_, nth) => (nth === 0 ? 0 : hash(0, nth))).toSorted((a, b) => a - b);

/** Returns the index of the first node at or after an identifier. */
export const successorOf = (ring: Ring, id: number): number =>
  bisect(0, ring.length, (node) => (ring[node] ?? 0) >= id) % ring.length;

/** Returns the indices of a node's distinct fingers, the farthest first. */
export function fingersOf(ring: Ring, node: number): readonly number[] {
  const starts = Array.from({ length: IDENTIFIER_BITS }, (_, bit) => ((ring[node] ?? 0) + 1 / 2 ** (bit + 1)) % 1);
  return [...new Set(starts.map((start) => successorOf(ring, start)))].filter((finger) => finger !== node);
}

/** Returns the indices of the nodes that a lookup visits, from its origin to the key's predecessor. */
export function pathOf(ring: Ring, origin: number, key: number, routing: Routing): readonly number[] {
  const owner = successorOf(ring, key);
  const nodesBetween = (node: number): number => (owner - node - 1 + ring.length) % ring.length;
  const path = [origin];
  for (let node = origin; nodesBetween(node) > 0; path.push(node)) {
    const left = nodesBetween(node);
    const known = routing === "fingers" ? fingersOf(ring, node) : [];
    node = known.find((finger) => nodesBetween(finger) < left) ?? (node + 1) % ring.length;
  }
  return path;
}

const LOOKUPS = 300;

/** Averages over lookups for random keys from random nodes. */
export function meanHops({ nodes }: Settings, routing: Routing): number {
  const ring = ringOf(nodes);
  const hops = (nth: number): number =>
    pathOf(ring, Math.floor(hash(1, nth) * nodes), hash(2, nth), routing).length - 1;
  return mean(Array.from({ length: LOOKUPS }, (_, nth) => hops(nth)));
}
