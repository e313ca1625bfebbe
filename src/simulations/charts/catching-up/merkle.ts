// Two replicas compare Merkle trees over the same range of carts (§4.7).
import { sum, TextHash } from "../chart-kit";

export const owners = ["Dev", "Eva", "Fay", "Gus", "Hal", "Ann", "Ivy", "Joe"] as const;
export const annsCart = owners.indexOf("Ann");

/** The same node of both trees. It covers `count` carts, starting at `first`. */
export interface HashPair {
  readonly first: number;
  readonly count: number;
  readonly atA: string;
  readonly atC: string;
  readonly children: readonly HashPair[];
}

const hash = (text: string): string => new TextHash().add(text).digest();

/** Builds both trees, given the carts whose latest write C has missed. */
export function buildTrees(stale: readonly number[], first = 0, count: number = owners.length): HashPair {
  if (count === 1) {
    const hashOf = (version: number): string => hash(`version ${version} of ${owners[first]}'s cart`);
    return { first, count, atA: hashOf(2), atC: hashOf(stale.includes(first) ? 1 : 2), children: [] };
  }
  const children = [first, first + count / 2].map((start) => buildTrees(stale, start, count / 2));
  const hashAt = (replica: "atA" | "atC"): string => hash(children.map((child) => child[replica]).join());
  return { first, count, atA: hashAt("atA"), atC: hashAt("atC"), children };
}

export const differs = ({ atA, atC }: HashPair): boolean => atA !== atC;

export const countComparisons = (pair: HashPair): number =>
  1 + (differs(pair) ? sum(pair.children.map(countComparisons)) : 0);

/** Returns the carts that a descent from `pair` finds to differ. */
export function findStale(pair: HashPair): readonly number[] {
  if (!differs(pair)) return [];
  return pair.count === 1 ? [pair.first] : pair.children.flatMap(findStale);
}
