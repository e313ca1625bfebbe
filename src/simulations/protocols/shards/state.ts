// The nodes, states and messages of a sharded key-value store.
import type { NodeId, Snapshot } from "../lab-kit";

export type Keys = readonly string[];
/** The requests per second for each key. */
type Load = readonly { readonly key: string; readonly rate: number }[];

export interface State {
  /** The number of servers in use, as far as this node knows. */
  readonly count: number;
  /** At a server: its keys, the last second's traffic, and the number of requests that are still queued. */
  readonly keys: Keys;
  readonly load: Load;
  readonly queued: number;
  /** At a server: the latest key that it was asked for, and whether it had that key. */
  readonly lookup: { readonly key: string; readonly isFound: boolean } | null;
  /** At the router: whether it has handed out the keys, and the number of requests that it has taken. */
  readonly isLoaded: boolean;
  readonly asked: number;
  /** At the router: for each fan-out, the latencies of a sample of requests, in milliseconds. */
  readonly samples: readonly { readonly fanOut: number; readonly latencies: readonly number[] }[];
  /** A history variable: whether this node has ever misdirected a lookup or answered one wrongly. */
  readonly hasMisled: boolean;
}

export type Message =
  /** Keys from the router or from another server, with the number of servers that the sender knows of. */
  | { readonly type: "Store" | "Move"; readonly keys: Keys; readonly count: number }
  | { readonly type: "Resize"; readonly count: number }
  | { readonly type: "Get"; readonly key: string }
  | { readonly type: "Traffic"; readonly load: Load }
  /** Sent by the router to itself, and delivered when a sample is complete. */
  | { readonly type: "Sample"; readonly fanOut: number };

export type Request =
  | { readonly type: "load" | "grow" }
  | { readonly type: "find"; readonly key: string }
  | { readonly type: "traffic"; readonly isSkewed: boolean }
  | { readonly type: "fan out"; readonly fanOut: number };

export type Mode = "split" | "modulo" | "ring" | "hot" | "tail";

export interface ShardTypes {
  state: State;
  message: Message;
  request: Request;
  rule: "rebalance";
  settings: { mode: Mode; requests: number };
}

export const servers: readonly NodeId[] = ["S0", "S1", "S2", "S3", "S4"];
export const allKeys: Keys = "Ann Ben Cal Dev Eve Fay Gus Hal Ida Jo Kim Lee Max Ned Oli Pia Raj Sam Tom Uma".split(
  " ",
);
/** The key that the scenarios look up, and that becomes popular. */
export const hotKey = "Eve";
/** The number of keys that fit on one server. */
export const room = 10;
/** In requests per second. */
export const usualRate = 10;
export const hotRate = 130;
export const capacity = 100;

export const serverName = (server: NodeId): string => `Server ${servers.indexOf(server)}`;
/** The number of servers before and after the cluster grows. */
export const firstCount = (mode: Mode): number => (mode === "split" ? 1 : 4);
export const grownCount = (mode: Mode): number => (mode === "split" ? 4 : 5);
/** Returns every stored key with the server that holds it. */
export const holdings = ({ stateOf }: Snapshot<ShardTypes>): readonly (readonly [key: string, server: NodeId])[] =>
  servers.flatMap((server) => stateOf(server).keys.map((key) => [key, server] as const));
