// Resolves concurrent writes to one key from several regions, by one of ten rules.
import { type Choose, cloudRegions, roundTripsMs } from "../chart-kit";

export const conflictRules = {
  precedence: "Newer version, then higher ID",
  rotating: "Newer version, then rotating IDs",
  hashed: "Newer version, then a hash",
  id: "Highest ID",
  busier: "Replica with the most changes overall",
  clock: "Latest timestamp",
  value: "Largest value",
  first: "First to reach a server in Virginia",
  last: "Last to reach a server in Virginia",
  coin: "Each replica flips its own coin",
} as const;
export type ConflictRule = keyof typeof conflictRules;

/** How replica numbers are assigned. In the authors' configuration, Mumbai has the smallest and Oregon the largest. */
export const replicaNumberings = {
  authors: "As the authors did",
  reversed: "Reversed",
  keys: "At random for each key",
} as const;
export type ReplicaNumbering = keyof typeof replicaNumberings;

/** In order of host number (honu, fixtures/aerl/data/config-1.json). */
const regionsByHostNumber = [
  "Mumbai",
  "Paris",
  "London",
  "Ireland",
  "Seoul",
  "Tokyo",
  "São Paulo",
  "Canada",
  "Singapore",
  "Sydney",
  "Frankfurt",
  "Virginia",
  "Ohio",
  "California",
  "Oregon",
];
const precedence = cloudRegions.map(({ name }) => regionsByHostNumber.indexOf(name));
/** Returns a region's replica number, from 0. */
export const rankOf = (region: number, numbering: Exclude<ReplicaNumbering, "keys">): number =>
  numbering === "authors" ? (precedence[region] ?? 0) : cloudRegions.length - 1 - (precedence[region] ?? 0);
const server = cloudRegions.findIndex(({ name }) => name === "Virginia");

interface ConflictSettings {
  readonly rule: ConflictRule;
  readonly numbering: ReplicaNumbering;
  readonly writers: number;
  /** The window within which all the writes happen, in ms. */
  readonly within: number;
  /** The index in `cloudRegions` of the region that cheats, if any. */
  readonly cheat: number | undefined;
}

export interface Write {
  readonly region: number;
  readonly at: number;
  /** The key's version number as the writer knew it, including this write. */
  readonly count: number;
  readonly number: number;
  /** The writer's activity so far, across all keys. */
  readonly work: number;
  readonly clock: number;
  readonly content: number;
  readonly hash: number;
  /** The time at which the write reaches the server. */
  readonly arrives: number;
}

interface ConflictResult {
  readonly writes: readonly Write[];
  /** The surviving write. If the replicas disagree, this is the first region's. */
  readonly winner: Write;
  /**
   * Whether another write's version number was at least the winner's, so that a version-based rule needed its
   * tie-break.
   */
  readonly tied: boolean;
  /** Whether the replicas converge. */
  readonly agreed: boolean;
}

const oneWayMs = (from: number, to: number): number => (roundTripsMs[from]?.[to] ?? 0) / 2;
const fractions = Array.from({ length: 1000 }, (_, index) => index / 1000);

function writesOf({ numbering, writers, within, cheat }: ConflictSettings, choose: Choose): readonly Write[] {
  const before = choose(fractions) * 1000;
  let left = cloudRegions.map((_, region) => region);
  const sampled = Array.from({ length: writers }, () => {
    const region = choose(left);
    left = left.filter((other) => other !== region);
    return { region, at: within * choose(fractions) };
  }).sort((one, other) => one.at - other.at);
  const writes: Write[] = [];
  for (const { region, at } of sampled) {
    const received = writes.filter((earlier) => earlier.at + oneWayMs(earlier.region, region) <= at);
    const honest: Write = {
      region,
      at,
      count: 1 + Math.max(before, ...received.map(({ count }) => count)),
      clock: at,
      arrives: at + oneWayMs(region, server),
      number: numbering === "keys" ? choose(fractions) : rankOf(region, numbering),
      work: choose(fractions),
      content: choose(fractions),
      hash: choose(fractions),
    };
    writes.push(region === cheat ? { ...honest, ...cheatsFor(honest) } : honest);
  }
  return writes;
}

/**
 * Every available cheat: save twice, take the largest replica number, edit other keys first, set the clock an hour
 * ahead and write the largest value.
 */
const cheatsFor = ({ count, at }: Write): Partial<Write> => ({
  count: count + 1,
  number: cloudRegions.length,
  work: 1,
  clock: at + 3_600_000,
  content: 1,
});

/** Lamport, “Time, Clocks”, footnote 3: the winner of a tie rotates with the version number. */
const compareByRotation = (one: Write, other: Write): number => {
  const turn = one.count % cloudRegions.length;
  const low = Math.min(one.number, other.number);
  const high = Math.max(one.number, other.number);
  return (one.number - other.number) * (low < turn && turn <= high ? 1 : -1);
};

/** Returns a positive number if the first write wins, or 0 if the rule leaves the choice to each replica. */
function compare(rule: ConflictRule, one: Write, other: Write): number {
  const countDifference = one.count - other.count;
  switch (rule) {
    case "precedence":
      return countDifference || one.number - other.number;
    case "rotating":
      return countDifference || compareByRotation(one, other);
    case "hashed":
      return countDifference || one.hash - other.hash;
    case "id":
      return one.number - other.number;
    case "busier":
      return one.work - other.work;
    case "clock":
      return one.clock - other.clock;
    case "value":
      return one.content - other.content;
    case "first":
      return other.arrives - one.arrives;
    case "last":
      return one.arrives - other.arrives;
    case "coin":
      return 0;
  }
}

export function simulateConflict(terms: ConflictSettings, choose: Choose): ConflictResult {
  const writes = writesOf(terms, choose);
  const [first] = writes;
  if (!first) throw new Error("Nobody has written.");
  const best = writes.reduce((held, next) => (compare(terms.rule, next, held) > 0 ? next : held), first);
  const held = terms.rule === "coin" ? cloudRegions.map(() => choose(writes)) : [best];
  const winner = held[0] ?? best;
  return {
    writes,
    winner,
    agreed: new Set(held).size === 1,
    tied: writes.filter(({ count }) => count >= winner.count).length > 1,
  };
}
