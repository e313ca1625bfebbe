// The state and messages of a ZooKeeper ensemble that stores two znodes: /x, and the ephemeral /master.
import type { Context, NodeId, World } from "../lab-kit";

/** Ann writes /x, Ben creates /master, and the leader closes Ann's session. A refused request is logged as an error. */
export interface Txn {
  readonly op: "write" | "create" | "close";
  readonly value?: number;
  readonly isError?: true;
}

export type Request =
  | { readonly type: "write"; readonly value: number }
  | { readonly type: "create" | "read" | "sync" | "expire" };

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
}

export interface DataTypes {
  state: State;
  message:
    | { readonly type: "Forward"; readonly txn: Txn }
    | { readonly type: "Propose"; readonly zxid: number; readonly txn: Txn }
    | { readonly type: "Ack" | "Commit" | "Synced"; readonly zxid: number }
    | { readonly type: "Sync" };
  request: Request;
  rule: "sync" | "session";
  settings: { readonly calls: number };
}

export const leader = "S1";
export const annsServer = "S2";
export const bensServer = "S3";
export const followers = [annsServer, bensServer] as const;
export const clientOf = (node: NodeId): string => (node === annsServer ? "Ann" : "Ben");

/** Returns the znodes that result from these transactions. Ann owns /master at the start. */
export function treeOf(log: readonly Txn[]): { readonly x: number; readonly master: string | null } {
  const done = log.filter(({ isError }) => !isError);
  const last = done.findLast(({ op }) => op !== "write");
  return {
    x: done.findLast(({ op }) => op === "write")?.value ?? 0,
    master: last ? (last.op === "create" ? "Ben" : null) : "Ann",
  };
}

export const treeAt = ({ log, zxid }: State) => treeOf(log.slice(0, zxid));
export const isClosed = (log: readonly Txn[]): boolean => log.some(({ op }) => op === "close");

/** Returns whether a follower's latest result is a read of a value that the leader has since replaced. */
export function hasOldValue({ stateOf }: World<DataTypes>, node: NodeId): boolean {
  const { result } = stateOf(node);
  return result?.type === "read" && !result.isError && result.value !== treeAt(stateOf(leader)).x;
}

export function txnText({ op, value, isError }: Txn): string {
  const text = op === "write" ? `/x = ${value}` : op === "create" ? "create /master" : "close Ann's session";
  return isError ? `refuse ${text}` : text;
}

export type Here = Context<DataTypes>;
