// The state and messages of ZooKeeper's lock recipe.
import type { Context, Face, Snapshot } from "../lab-kit";

export interface Znode {
  readonly n: number;
  readonly owner: string;
  readonly watchers: readonly string[];
}

/** One node's state. The service and its clients share this type, and each uses only some fields. */
export interface State {
  readonly phase: "service" | "idle" | "create" | "list" | "watch" | "holding" | "done" | "expired";
  /** A client's znode, or the service's sequence counter. */
  readonly n: number;
  /** Client: the znode just before its own. */
  readonly p: number;
  /** Client, under one proposal: whether `p` was the only znode before its own. */
  readonly isNext?: boolean;
  readonly heartbeats: number;
  /** Service: the children of the lock znode. */
  readonly znodes: readonly Znode[];
  /** Service: the clients whose sessions have ended. */
  readonly ended: readonly string[];
  readonly timeouts: number;
  /** Client: the number of its session. Here and in messages, it is absent for the first. */
  readonly session?: number;
  /** Service: the latest session of each client that has had several. */
  readonly sessions?: Readonly<Record<string, number>>;
  /** A history variable: the session in which the client took a lock that it has not given up, or 0. */
  readonly heldIn: number;
  /** History variables of the service: the owner of each znode so far, and the clients whose latest session expired. */
  readonly owners: readonly string[];
  readonly expired: readonly string[];
}

/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "alwaysList" | "checkExists" | "watchPrevious";

export interface LockRecipeTypes {
  state: State;
  message:
    | { readonly type: "GetChildren" | "Ping" | "Delete" }
    | { readonly type: "Create" | "Expired"; readonly session?: number }
    | { readonly type: "Created"; readonly n: number; readonly session?: number }
    | { readonly type: "Children"; readonly children: readonly number[] }
    /** Gone is either the watch event or the answer false to exists(). */
    | { readonly type: "Exists" | "Gone"; readonly p: number };
  request: { readonly type: "lock" | "unlock" | "withdraw" };
  rule: "recheck" | "guid" | Proposals;
  settings: { readonly heartbeats: number; readonly timeouts: number; readonly shows: "crawler" | "parcel" };
}
export type Here = Context<LockRecipeTypes>;

export const recipesCitation = "ZooKeeper recipes, § Recoverable Errors and the GUID";

export const sessionTag = (session: number | undefined) => (session === undefined ? {} : { session });

const faces: Readonly<Record<string, Face>> = { A: "long hair", B: "short hair", C: "curls" };
export const faceOf = (client: string): Face => faces[client] ?? "glasses";

export const znodeName = (n: number): string => `lock-${n}`;

/**
 * Returns a znode of a waiting client's own that is ahead of it in the queue, directly or not. The client is then
 * deadlocked, because the znode lasts as long as the session.
 */
export function awaitedOrphan(client: string, { stateOf }: Snapshot<LockRecipeTypes>): Znode | undefined {
  const { phase, n: own } = stateOf(client);
  return phase === "watch" ? stateOf("ZK").znodes.find(({ n, owner }) => owner === client && n < own) : undefined;
}

/** Whether the service has seen a later session of the client. */
export const isSuperseded = ({ sessions }: State, client: string, session = 1): boolean =>
  session < (sessions?.[client] ?? 1);
