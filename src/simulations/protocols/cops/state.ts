// The state and messages of COPS-GT, and the operations that Alice, in the west, and Bob, in the east, may perform.
import type { Context, Face } from "../lab-kit";

/** A version number is ten times the Lamport clock plus the node's identifier. Version 0 is a key's initial value. */
export interface Dependency {
  readonly key: string;
  readonly version: number;
}
export interface Write {
  readonly key: string;
  readonly value: string;
  /** Identifies the client's call, so that a node recognises a retry. */
  readonly call: string;
  readonly deps: readonly Dependency[];
  readonly nearest: readonly Dependency[];
}
export type Entry = Write & Dependency;
export type Operation =
  | { readonly type: "put"; readonly key: string; readonly value: string }
  | { readonly type: "get"; readonly keys: readonly string[] };

export interface CopsTypes {
  state: {
    /** A node's committed versions, with the visible one of each key last, or a client's context. */
    readonly entries: readonly Entry[];
    // Storage-node fields. `clock` is the Lamport clock.
    readonly clock: number;
    /** The replication queue: local writes that the other datacentre has yet to acknowledge. */
    readonly queue: readonly Entry[];
    /** Remote writes, with the dependencies whose dep_check has yet to return. */
    readonly pending: readonly { readonly entry: Entry; readonly needs: readonly Dependency[] }[];
    readonly blocked: readonly (Dependency & { readonly from: string })[];
    // Client fields.
    readonly calls: number;
    readonly operation: Operation | null;
    /** The outstanding reads of a get, where version 0 asks for the latest. */
    readonly reads: readonly Dependency[];
    /** The current get's results so far, or those of the last operation if it was a get. */
    readonly results: readonly Entry[];
    /** A history variable: the writes that a client has made or read, and those that preceded each of its own. */
    readonly causality: {
      readonly seen: readonly string[];
      /** The value of `seen` before the get that returned `results`. */
      readonly seenBefore: readonly string[];
      readonly causes: Readonly<Record<string, readonly string[]>>;
    };
  };
  message:
    | { readonly type: "Put"; readonly write: Write }
    | { readonly type: "Stored" | "PutAfter"; readonly entry: Entry }
    | { readonly type: "GetByVersion"; readonly key: string; readonly version: number; readonly calls: number }
    | { readonly type: "Value"; readonly entry: Entry; readonly asked: number; readonly calls: number }
    | { readonly type: "DepCheck" | "DepOk" | "Ack"; readonly key: string; readonly version: number };
  request: Operation;
  rule: "depCheck" | "exactVersion" | "lastWriter" | "secondRound";
  settings: { workload: "photo" | "conflict" | "acl" | "chain" | "free"; retries: boolean };
}
/** One node's state. Clients and storage nodes share this type, and each uses only some fields. */
export type State = CopsTypes["state"];
export type Here = Context<CopsTypes>;

export const servers = ["W1", "W2", "E1", "E2"];
export const clients = ["Alice", "Bob"];
export const faceOf = (client: string): Face => (client === "Alice" ? "long hair" : "short hair");
const initialValues: Readonly<Record<string, string>> = { album: "empty", ACL: "public", event: "9 pm" };

export const isInWestDatacentre = (node: string) => node === "Alice" || node.startsWith("W");
export const primaryFor = (key: string, west: boolean) => `${west ? "W" : "E"}${key === "album" ? 2 : 1}`;
/** The id of a key's cell at a node, in the picture. */
export const slot = (node: string, key: string) => `${node} ${key}`;
/** The cell of a key in the same datacentre as `near`. */
export const replica = (key: string, near: string) => slot(primaryFor(key, isInWestDatacentre(near)), key);
/** Identifies a client's latest call. */
export const callOf = (client: string, { calls }: State): string => `${client} ${calls}`;
export const includesVersion = (list: readonly Dependency[], version: number) =>
  list.some((one) => one.version === version);
export const sortByVersion = <T extends Dependency>(list: readonly T[]) =>
  [...list].sort((a, b) => a.version - b.version);
export const visibleEntry = ({ entries }: State, key: string): Entry =>
  entries.findLast((entry) => entry.key === key) ?? {
    key,
    version: 0,
    value: initialValues[key] ?? "not found",
    call: "",
    deps: [],
    nearest: [],
  };

/** Shows a version number as clock.node: “1.1”. */
export const formatNumber = (version: number): string => (version / 10).toFixed(1);
export const formatVersion = ({ key, version }: Dependency) =>
  version === 0 ? `the initial ${key}` : `${key} ${formatNumber(version)}`;

type Workload = CopsTypes["settings"]["workload"];

export const put = (key: string, value: string): Operation => ({ type: "put", key, value });
export const get = (...keys: string[]): Operation => ({ type: "get", keys });

export const keysOf = {
  photo: ["photo", "album"],
  conflict: ["event"],
  acl: ["ACL", "album"],
  chain: ["photo", "post", "album"],
  free: ["photo", "album"],
};

export const workloadScripts = {
  photo: { Alice: [put("photo", "coast"), put("album", "has photo")], Bob: [get("album"), get("album"), get("photo")] },
  conflict: { Alice: [put("event", "8 pm"), get("event")], Bob: [put("event", "10 pm"), get("event")] },
  acl: { Alice: [put("ACL", "friends only"), put("album", "private")], Bob: [get("ACL", "album")] },
  chain: {
    Alice: [put("photo", "coast"), put("album", "has photo"), put("post", "see photo")],
    Bob: [put("album", "renamed")],
  },
};

/** Returns the operations that a client may perform after making this many calls. */
export function nextOperations(workload: Workload, client: string, calls: number): readonly Operation[] {
  if (workload !== "free")
    return workloadScripts[workload][client === "Alice" ? "Alice" : "Bob"].slice(calls, calls + 1);
  const value = `${client} #${calls + 1}`;
  return calls < 2 ? [put("photo", value), put("album", value), get("photo"), get("album"), get("photo", "album")] : [];
}
