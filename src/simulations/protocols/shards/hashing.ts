// Everything that is derived from a hash: where a key belongs, and which replies in a sample are slow.
import type { NodeId } from "../lab-kit";
import { allKeys, firstCount, grownCount, type Keys, type Mode, servers } from "./state";

/** These seeds were chosen so that the small samples come out close to their expected values. */
const keySeed = 23214;
const ringSeed = 32151;
const replySeed = 31;
export const hashRange = 1000;
export const fanOuts: readonly number[] = [1, 10, 100];
export const sampleSize = 100;
export const slowOneIn = 100;
export const fastMs = 10;
export const slowMs = 1000;

/** FNV-1a, followed by MurmurHash3's finaliser. */
function hash(text: string): number {
  let bits = 2166136261;
  for (let at = 0; at < text.length; at++) bits = Math.imul(bits ^ text.charCodeAt(at), 16777619);
  bits = Math.imul(bits ^ (bits >>> 16), 2246822507);
  bits = Math.imul(bits ^ (bits >>> 13), 3266489909);
  return (bits ^ (bits >>> 16)) >>> 0;
}

export const hashOf = (key: string): number => hash(`${keySeed} ${key}`) % hashRange;
export const positionOf = (server: NodeId): number => hash(`${ringSeed} ${server}`) % hashRange;
export const clockwise = (from: number, to: number): number => (to - from + hashRange) % hashRange;

/** Returns the server, among the first `count`, that a key belongs on. */
export function ownerOf(key: string, count: number, mode: Mode): NodeId {
  if (mode !== "ring") return servers[hashOf(key) % count] ?? "";
  const distance = (server: NodeId): number => clockwise(hashOf(key), positionOf(server));
  return servers.slice(0, count).reduce((nearest, server) => (distance(server) < distance(nearest) ? server : nearest));
}

/** Returns the keys whose owner changes when the cluster grows. */
export const reassignedKeys = (mode: Mode): Keys =>
  allKeys.filter((key) => ownerOf(key, firstCount(mode), mode) !== ownerOf(key, grownCount(mode), mode));

const sampleOf = (fanOut: number): readonly (readonly number[])[] =>
  Array.from({ length: sampleSize }, (_, nth) =>
    Array.from({ length: fanOut }, (_, server) =>
      hash(`${replySeed} ${fanOut} ${nth} ${server}`) % slowOneIn === 0 ? slowMs : fastMs,
    ),
  );
const samples = new Map(fanOuts.map((fanOut) => [fanOut, sampleOf(fanOut)]));

/** Returns, for each request of a sample, the latency of each server that it contacts. */
export const repliesTo = (fanOut: number): readonly (readonly number[])[] => samples.get(fanOut) ?? [];
export const slowCount = (latencies: readonly number[]): number => latencies.filter((ms) => ms === slowMs).length;
export const duration = (ms: number): string => (ms < 1000 ? `${ms} ms` : `${ms / 1000} s`);
