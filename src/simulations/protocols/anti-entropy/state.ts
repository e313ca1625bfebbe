// The replicas, their regions and links, and their states and messages.
import {
  cloudRegions,
  type Context as KitContext,
  type NodeId,
  oncePerRun,
  regionalLatency,
  type Run,
  type Step,
} from "../lab-kit";
import type { Strategy } from "./bandit";

/** The authors' list of hosts (honu, fixtures/aerl/data/config-1.json). */
export const hostRegions = [
  "Canada",
  "Tokyo",
  "Seoul",
  "Singapore",
  "Paris",
  "Sydney",
  "Virginia",
  "Oregon",
  "Ohio",
  "London",
  "Ireland",
  "California",
  "Mumbai",
  "São Paulo",
  "Frankfurt",
] as const;

/** One replica in each region first, then a second and a third, as in the authors' experiment. */
export const replicaNames = ["", " 2", " 3"].flatMap((nth) => hostRegions.map((host) => `${host}${nth}`));
export const regionOf = (replica: string): string => replica.replace(/ \d$/, "");

/** What each region's clients write, in the order of `hostRegions`. */
const drinks = "tea coffee milk juice cider lemonade cola cocoa soda water stout wine lassi mate beer".split(" ");

/**
 * Returns the name under which readers see a value. Stored runs hold the writer and its number of writes: "Canada 1" is
 * tea, "Canada 2" is tea 2, and the first write of the region's second replica, "Canada 2 1", is iced tea.
 */
export function valueName(value: string): string {
  const [, writer = "", nth = ""] = /^(.*) (\d+)$/.exec(value) ?? [];
  const at = replicaNames.indexOf(writer);
  const style = ["", "iced ", "hot "][Math.floor(at / drinks.length)];
  return `${style}${drinks[at % drinks.length]}${nth === "1" ? "" : ` ${nth}`}`;
}

export const topologies = {
  all: "Full mesh",
  line: "Line",
  ring: "Ring",
  star: "Star",
  tree: "Minimum spanning tree",
  regions: "One link between every two regions",
} as const;
export type Topology = keyof typeof topologies;

/**
 * Returns each replica's peers in host order. `regions` maps replicas to regions; `group` is the number of replicas per
 * region.
 */
export function peerLists(
  topology: Topology,
  regions: readonly number[],
  group: number,
): readonly (readonly number[])[] {
  const size = regions.length;
  const above = topology === "tree" ? minimumSpanningTree(regions) : [];
  const linked = (one: number, other: number): boolean => {
    switch (topology) {
      case "all":
        return true;
      case "line":
        return Math.abs(one - other) === 1;
      case "ring":
        return [1, size - 1].includes(Math.abs(one - other));
      case "star":
        return one === 0 || other === 0;
      case "tree":
        return above[one] === other || above[other] === one;
      case "regions":
        return regions[one] === regions[other] || (one % group === 0 && other % group === 0);
    }
  };
  return regions.map((_, one) => regions.flatMap((__, other) => (one !== other && linked(one, other) ? [other] : [])));
}

/** Returns each replica's parent in the minimum spanning tree of round-trip times (Prim's algorithm). */
function minimumSpanningTree(regions: readonly number[]): readonly number[] {
  const { between } = regionalLatency(Object.fromEntries(cloudRegions.map(({ name }) => [name, name])));
  const names = regions.map((region) => cloudRegions[region]?.name ?? "");
  const delay = (from: number, to: number): number => between[names[from] ?? ""]?.[names[to] ?? ""] ?? 0;
  const cost = (one: number, other: number): number => delay(one, other) + delay(other, one);
  const above = regions.map(() => 0);
  const left = new Set(regions.keys());
  left.delete(0);
  while (left.size > 0) {
    const nearest = [...left].reduce((best, one) =>
      cost(one, above[one] ?? 0) < cost(best, above[best] ?? 0) ? one : best,
    );
    left.delete(nearest);
    for (const one of left) if (cost(one, nearest) < cost(one, above[one] ?? 0)) above[one] = nearest;
  }
  above[0] = -1;
  return above;
}

/** A key's value, with its version counter and writer. */
export interface Entry {
  readonly value: string;
  readonly count: number;
  readonly by: NodeId;
}
export type Entries = Readonly<Record<string, Entry>>;

export interface Session {
  readonly peer: NodeId;
  readonly stage: "connects" | "pulls" | "pushes";
  /** The versions listed in the Pull. */
  readonly named: Entries;
  /** Whether a timeout is set. */
  readonly guarded: boolean;
  /**
   * For the reward: when the current phase began, the pull's duration and size, and the number of keys that the peer
   * requested.
   */
  readonly since: number;
  readonly pull: { readonly took: number; readonly items: number };
  readonly wanted: number;
}

/** The versions that a Pull listed to a peer. */
export interface Offer {
  readonly peer: NodeId;
  readonly entries: Entries;
}

export interface Replica {
  readonly entries: Entries;
  /** Version counters that peers have listed, for as long as they are ahead of the local entry. */
  readonly heard: Readonly<Record<string, number>>;
  readonly session: Session | null;
  /** The session number, used to ignore replies to earlier sessions. */
  readonly nth: number;
  readonly written: number;
  /** Each peer's average reward and session count, in peer order. */
  readonly worth: readonly number[];
  readonly called: readonly number[];
  /** History variable: whether any step has replaced a version with an earlier one. */
  readonly regressed: boolean;
  /** History variable: whether any step has replaced a value with another that does not win over it. */
  readonly lostValue: boolean;
  /** History variable: the offer of the current session. */
  readonly offer: Offer | null;
  /** History variable: the offers of completed sessions, in order, without the entries that later ones imply. */
  readonly completed: readonly Offer[];
  /** History variable: a key whose later version the replica left out of an Answer, or did not store from one. */
  readonly skipped: string | null;
  /** History variable: whether the session's timer is running. */
  readonly hasTimeout: boolean;
}

/** Formats a key for display. A per-replica key is stored as the replica's name, "A", and shown as "A's key". */
export const keyName = (key: string): string => (/^\p{Lu}/u.test(key) ? `${key}'s key` : key);

export type Message =
  | { readonly type: "Connect" | "Connected" | "Taken"; readonly nth: number }
  | { readonly type: "Pull" | "Push"; readonly nth: number; readonly entries: Entries }
  | { readonly type: "Answer"; readonly nth: number; readonly entries: Entries; readonly wanted: readonly string[] };
/** User actions: write a value, or start a session with `peer` ("meet"). */
export type Request = { readonly type: "write" } | { readonly type: "meet"; readonly peer: NodeId };
/** The parameters that the user can change. Each is described under `settings` in the main file, lab.ts. */
export type Settings = {
  readonly topology: Exclude<Topology, "regions">;
  readonly pause: number;
  readonly strategy: Exclude<Strategy, "thompson" | "distance">;
  readonly own: boolean;
  readonly writes: number;
  readonly meetings: number;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "dial" | "alike" | "later" | "push";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "comparePush" | "currentSession";

export interface AntiEntropyTypes {
  readonly state: Replica;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: Settings;
}
export type Here = KitContext<AntiEntropyTypes>;
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<AntiEntropyTypes>;

/** Orders versions by counter, breaking ties by the writer's position in the replica list (its precedence). */
export const isNewerEntry = (one: Entry, other: Entry | undefined, { nodes }: Pick<Config, "nodes">): boolean =>
  other === undefined ||
  one.count > other.count ||
  (one.count === other.count && nodes.indexOf(one.by) > nodes.indexOf(other.by));

/** The part of the setup that decides which of two versions wins. */
export type Ordering = Pick<Config, "nodes"> & { readonly rules: Pick<Config["rules"], "alike"> };

/** Cached because every session needs the topology. */
const peersByNode = oncePerRun(({ nodes, settings }: Config): ReadonlyMap<NodeId, readonly NodeId[]> => {
  const arms = peerLists(
    settings.topology,
    nodes.map((name) => cloudRegions.findIndex((region) => region.name === regionOf(name))),
    1,
  );
  return new Map(nodes.map((name, index) => [name, (arms[index] ?? []).map((peer) => nodes[peer] ?? "")]));
});

export const peersOf = (self: NodeId, config: Config): readonly NodeId[] => peersByNode(config).get(self) ?? [];

/** Lists each link once, unless the network is a full mesh. */
export const linksOf = (config: Config): readonly (readonly [NodeId, NodeId])[] | undefined =>
  config.settings.topology === "all"
    ? undefined
    : config.nodes.flatMap((one, index) =>
        peersOf(one, config)
          .filter((peer) => config.nodes.indexOf(peer) > index)
          .map((peer) => [one, peer] as const),
      );

export const formatEntries = (entries: Entries): string =>
  Object.entries(entries)
    .map(([key, { value: held }]) => `${keyName(key)} = ${valueName(held)}`)
    .join(", ");

export const overwritesNewer = ({ entries }: Replica, accepted: Entries, config: Config): boolean =>
  Object.entries(accepted).some(
    ([key, entry]) => entries[key] !== undefined && isNewerEntry(entries[key], entry, config),
  );

interface Tie {
  /** The replica at which `lost` was overwritten. */
  readonly node: NodeId;
  readonly lost: Entry;
  readonly winner: Entry;
}

export const precedenceOf = (node: NodeId, { nodes }: Pick<Config, "nodes">): number => nodes.indexOf(node) + 1;

/** Returns the tie that the Precedence IDs decided in this step. */
export function tieIn({ node = "", before, states }: Step<AntiEntropyTypes>): Tie | undefined {
  const lost = before[node]?.entries["x"];
  const winner = states[node]?.entries["x"];
  return lost && winner?.count === lost.count && isNewerEntry(winner, lost, { nodes: Object.keys(states) })
    ? { node, lost, winner }
    : undefined;
}

export const tiesIn = (steps: readonly Step<AntiEntropyTypes>[]): readonly Tie[] =>
  steps.flatMap((step) => tieIn(step) ?? []);
