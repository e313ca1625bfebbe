// The state and messages of a ZooKeeper ensemble. It stores /x and the ephemeral /master, or else the configuration of
// §2.3: the settings a and b, and the znode ready that guards them.
import type { Context, NodeId, World } from "../lab-kit";

/** The writes that replace the configuration, in the order in which Ann sends them (§2.3). */
export const reconfiguration = ["delete ready", "set a", "set b", "create ready"] as const;
export type Version = "old" | "new";

/** Ann writes /x, Ben creates /master, and the leader closes Ann's session. A refused request is logged as an error. */
export interface Txn {
  readonly op: "write" | "create" | "close" | (typeof reconfiguration)[number];
  readonly value?: number;
  readonly isError?: true;
}

export type Request =
  | { readonly type: "write"; readonly value: number }
  | { readonly type: "create" | "read" | "sync" | "expire" | "reconfigure" | "readA" | "readB" };

/** Ben's attempt to read the configuration. He has no `a` if ready was missing. */
export interface Reading {
  readonly a?: Version;
  readonly b?: Version;
  /** Whether his watch on ready has fired since he read `a`. */
  readonly isNotified?: true;
  /** Whether a notification made him discard an earlier attempt. */
  readonly hasRestarted?: true;
}

export interface State {
  /** The transactions in order. A transaction's zxid is its position, counted from 1. */
  readonly log: readonly Txn[];
  /** The zxid of the last transaction that this server has applied. */
  readonly zxid: number;
  /** Follower: how many calls its client has made, the call that is still open, and the latest result. */
  readonly calls: number;
  readonly waiting: "write" | "create" | "sync" | null;
  readonly result: {
    readonly type: "write" | "create" | "read";
    readonly value?: number;
    readonly isError?: true;
  } | null;
  /** Absent until Ben first asks for the configuration. */
  readonly reading?: Reading;
}

export interface DataTypes {
  state: State;
  message:
    | { readonly type: "Forward"; readonly txn: Txn }
    | { readonly type: "Propose"; readonly zxid: number; readonly txn: Txn }
    | { readonly type: "Ack" | "Commit" | "Synced"; readonly zxid: number }
    | { readonly type: "Sync" };
  request: Request;
  rule: "sync" | "session" | "watch";
  settings: { readonly calls: number; readonly znodes: "x" | "ready" };
}

export const leader = "S1";
export const annsServer = "S2";
export const bensServer = "S3";
export const followers = [annsServer, bensServer] as const;
export const clientOf = (node: NodeId): string => (node === annsServer ? "Ann" : "Ben");

/** Returns the znodes that result from these transactions. Ann owns /master at the start. */
export function treeOf(log: readonly Txn[]): { readonly x: number; readonly master: string | null } {
  const done = log.filter(({ isError }) => !isError);
  const last = done.findLast(({ op }) => op === "create" || op === "close");
  return {
    x: done.findLast(({ op }) => op === "write")?.value ?? 0,
    master: last ? (last.op === "create" ? "Ben" : null) : "Ann",
  };
}

export const treeAt = ({ log, zxid }: State) => treeOf(log.slice(0, zxid));

/** Returns the configuration in a server's replica. */
export function configurationAt({ log, zxid }: State): { isReady: boolean; a: Version; b: Version } {
  const has = (wanted: Txn["op"]): boolean => log.slice(0, zxid).some(({ op }) => op === wanted);
  return {
    isReady: !has("delete ready") || has("create ready"),
    a: has("set a") ? "new" : "old",
    b: has("set b") ? "new" : "old",
  };
}

export const isMixture = ({ a, b }: Reading = {}): boolean => b !== undefined && a !== b;
/** Returns whether Ben has read `a` under a watch that has yet to fire. */
export const isWatching = ({ a, isNotified }: Reading = {}): boolean => a !== undefined && !isNotified;

export const isClosed = (log: readonly Txn[]): boolean => log.some(({ op }) => op === "close");

/** Returns whether a follower's latest result is a read of a value that the leader has since replaced. */
export function hasOldValue({ stateOf }: World<DataTypes>, node: NodeId): boolean {
  const { result } = stateOf(node);
  return result?.type === "read" && !result.isError && result.value !== treeAt(stateOf(leader)).x;
}

export function txnText({ op, value, isError }: Txn): string {
  const texts: Partial<Record<Txn["op"], string>> = {
    write: `/x = ${value}`,
    create: "create /master",
    close: "close Ann's session",
  };
  const text = texts[op] ?? op;
  return isError ? `refuse ${text}` : text;
}

export type Here = Context<DataTypes>;
