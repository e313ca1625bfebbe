// The state and messages of one cached key.
import type { Context, Face, Run } from "../lab-kit";

/** The initial value, the first write, or the version number of a later write. */
export type Value = "old" | "new" | number;
/** The reply that a web server is waiting for. */
export type AwaitedReply = "idle" | "get" | "wait" | "gutter" | "check" | "select" | "mark" | "update" | "delete";
export type Call = "Get" | "Select" | "Update" | "Mark" | "Check" | "Delete";

/** One node's state. Web servers, caches and databases share this type, and each uses only some fields. */
export interface State {
  /** The key's value in a database, in Cache or in Gutter. */
  readonly value: Value | null;
  /** The lease token that Cache will accept, or that a web server holds. */
  readonly token: number | null;
  /** Cache: the last token issued. It survives a crash, because real 64-bit tokens are not reused. */
  readonly issued: number;
  /** Cache: whether it has issued a token in the current interval. */
  readonly limited: boolean;
  /** The regional pool: whether the remote marker is set. */
  readonly marker: boolean;
  /** A database: the nodes that have yet to acknowledge the entry in its commit log. */
  readonly pending: readonly string[];
  readonly retries: number;
  readonly phase: AwaitedReply;
  /** A web server: the number of its latest call, which the reply repeats. */
  readonly id: number;
  /** A web server: the cache that it will fill with the row. */
  readonly fill: "Cache" | "Gutter" | null;
  readonly reads: number;
  readonly wrote: boolean;
  /** A web server: the version of the latest write. Here and in calls, it is absent for the first. */
  readonly version?: number;
  /** With two writers: the number of writes that a web server has begun. */
  readonly writes?: number;
  /** With two writers: each one's latest write at the database, so that a repeated update is not applied twice. */
  readonly committed?: Readonly<Record<string, { readonly write: number; readonly version: number }>>;
  /** A web server: the result of its latest read. */
  readonly seen: Value | null;
  // History variables, which only the nodes named have.
  /** A web server: the lease tokens with which it has queried a database. */
  readonly queried?: readonly number[];
  /** A web server: its completed writes, and its last read that missed any of them. */
  readonly ownWrites?: {
    readonly completed: readonly number[];
    readonly missed: { readonly writes: readonly number[]; readonly read: Value } | null;
  };
  /** A web server: the `id` of the last delete or put that it was waiting for when it crashed. */
  readonly orphaned?: number | null;
  /** Cache: the highest `id` of a delete or put that it has received from each sender. */
  readonly deletes?: Readonly<Record<string, number>>;
  /** The regional pool: the writes that need the marker, those that lost it too early, and the latest replicated. */
  readonly markers?: {
    readonly needed: readonly number[];
    readonly lost: readonly number[];
    readonly replicated: number;
  };
}

/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "deleteOnWrite" | "waitForLease" | "checkToken" | "ownDelete";

export interface MemcacheTypes {
  state: State;
  message:
    | {
        readonly type: Call | "Wait" | "Updated" | "Marked" | "Deleted" | "Stored" | "Replicate" | "Applied";
        readonly id: number;
        readonly version?: number;
        /** With two writers, an update carries its sender's count of writes, and the database assigns the version. */
        readonly write?: number;
      }
    | { readonly type: "Hit" | "Row" | "Put"; readonly id: number; readonly value: Value }
    | { readonly type: "Miss"; readonly id: number; readonly token: number | null }
    | { readonly type: "Marker"; readonly id: number; readonly present: boolean }
    | { readonly type: "Set"; readonly value: Value; readonly token: number | null };
  request: { readonly type: "read" | "write" };
  rule: "leases" | "tokenRate" | "mcsqueal" | "remoteMarker" | Proposals;
  settings: { reads: number; retries: number; gutterDeletes: boolean; writerReads: boolean; twoWriters: boolean };
}
export type Here = Context<MemcacheTypes>;

export const displayNames = { DB: "Database" } as const;

export const versionOf = (value: Value | null): number => (typeof value === "number" ? value : value === "new" ? 1 : 0);
export const valueAt = (version = 1): Value => (["old", "new"] as const)[version] ?? version;
/** Successive values alternate between two colours. */
export const tintOf = (value: Value): string => (versionOf(value) % 2 === 0 ? "old" : "new");

/** The key is Ann's relationship status. */
const statuses = ["single", "married", "separated", "divorced", "dating", "engaged", "remarried"];
export const valueName = (value: Value): string => statuses[versionOf(value)] ?? `status ${versionOf(value) + 1}`;

export const webServers: readonly string[] = ["Ann", "Bob"];
export const faceOf = (webServer: string): Face => (webServer === "Ann" ? "long hair" : "short hair");
/** With a replica database and a regional pool, the web servers and caches are in a non-master region. */
export const isRemoteRegion = (run: Run<MemcacheTypes>): boolean => run.nodes.includes("Replica");

export const hasTwoWriters = (run: Run<MemcacheTypes>): boolean => run.settings.twoWriters && !isRemoteRegion(run);
/** Only one writer in the master region knows its value in advance, and invalidates every cache that others read. */
export const recordsHistory = (run: Run<MemcacheTypes>): boolean => !run.settings.twoWriters && !isRemoteRegion(run);
export const isWriter = (node: string, run: Run<MemcacheTypes>): boolean => node === "Ann" || hasTwoWriters(run);
export const isDatabase = (node: string): boolean => node === "DB" || node === "Replica";

/** The position of the latest entry in a database's commit log, which is the `id` of its messages. */
export const logPosition = (s: State): number => versionOf(s.value) - 1;

export const initialHistory = (
  self: string,
): Pick<State, "queried" | "orphaned" | "ownWrites" | "deletes" | "markers"> => ({
  ...(webServers.includes(self) && {
    queried: [],
    orphaned: null,
    ownWrites: { completed: [], missed: null },
  }),
  ...(self === "Cache" && { deletes: {} }),
  ...(self === "Pool" && { markers: { needed: [], lost: [], replicated: 0 } }),
});
