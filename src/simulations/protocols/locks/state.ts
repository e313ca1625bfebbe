// The state and messages of one Chubby lock.
import type { Context, LeasePeriod, Run } from "../lab-kit";

/** One node's state. The master, its clients and the file server share this type, and each uses only some fields. */
export interface State {
  readonly phase: "master" | "server" | "idle" | "asking" | "holding" | "jeopardy" | "expired";
  /** The client epoch number, as far as this node knows. */
  readonly epoch: number;
  /** The lock generation number: the master's latest, a client's own, or the highest that the file server has seen. */
  readonly generation: number;
  /** The lease timeout or, at a master whose lock is free, the end of the lock-delay. */
  readonly until: number;
  /** Master: the session that holds the lock. */
  readonly holder: { readonly client: string; readonly session: number } | null;
  /** Master: the KeepAlive that it is blocking, with the client's time of sending and its own time of receipt. */
  readonly blocked: { readonly sent: number; readonly received: number } | null;
  /** Client: how many sessions it has opened. */
  readonly session: number;
  /** Client: when it will repeat its call. */
  readonly due: number;
  readonly wrote: boolean;
  /** File server: whether it has applied an earlier holder's write after a later holder's. */
  readonly overwritten: boolean;
  // History variables: a client's latest local lease, the master's grants, and the writes that the file server applied.
  readonly leased: LeasePeriod | null;
  readonly grants: readonly (Tenure & { readonly session: number })[];
  readonly applied: readonly Tenure[];
}

/** One client's turn at the lock. */
export interface Tenure {
  readonly client: string;
  readonly generation: number;
}

/** A lease is sent as durations, because the two clocks agree only on their rate. */
export interface Lease {
  readonly generation: number;
  /** When the client sent the call, by its own clock. */
  readonly sent: number;
  /** How long the master blocked the call. */
  readonly held: number;
  /** How long the lease had left when the master replied. */
  readonly remaining: number;
}

export interface ChubbyTypes {
  state: State;
  message:
    | { readonly type: "TryAcquire"; readonly epoch: number; readonly session: number; readonly sent: number }
    | {
        readonly type: "KeepAlive";
        readonly epoch: number;
        readonly generation: number;
        readonly sent: number;
        readonly retry: boolean;
      }
    | { readonly type: "Release"; readonly epoch: number; readonly generation: number }
    | ({ readonly type: "Granted"; readonly session: number } & Lease)
    | ({ readonly type: "Extended" } & Lease)
    | { readonly type: "Expired"; readonly generation: number }
    | { readonly type: "WrongEpoch"; readonly epoch: number }
    | { readonly type: "Write"; readonly sequencer: number };
  request: { readonly type: "acquire" | "write" | "release" };
  rule: "conservative" | "extend" | "sequencer";
  settings: {
    readonly grace: number;
    readonly lockDelay: number;
    readonly sessions: number;
    readonly writes: boolean;
    readonly shows: "writes" | "leases";
  };
}
export type Here = Context<ChubbyTypes>;

export const clients: readonly string[] = ["A", "B"];
/** The default extension of a lease. All times are in milliseconds. */
export const leaseExtension = 12_000;
/** The master answers a blocked KeepAlive this long before the lease ends. */
export const keepAliveMargin = 3000;
export const longestLease = keepAliveMargin + leaseExtension;

export const hasLock = ({ phase }: State): boolean => phase === "holding" || phase === "jeopardy";
export const graceEnd = ({ until }: State, run: Run<ChubbyTypes>): number => until + run.settings.grace * 1000;
export const formatSeconds = (time: number): string => `${Math.round(time / 100) / 10} s`;

const days = ["Monday", "Friday", "Tuesday", "Saturday", "Wednesday", "Sunday", "Thursday"];

/** The simulation's writes have no contents, so each is named after its lock's generation. */
export const dayOf = (generation: number): string => days[(generation - 1) % days.length] ?? "";
