// The state and messages of one Chubby lock, and the lease arithmetic of the master and its clients (§2.8).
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
  /** Client: when it was granted the lock. Nothing reads it, but the checksums of saved runs cover it. */
  readonly since: number;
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
interface Tenure {
  readonly client: string;
  readonly generation: number;
}

/** A lease is sent as durations, because the two clocks agree only on their rate. */
interface Lease {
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
  settings: { readonly grace: number; readonly lockDelay: number; readonly sessions: number; readonly writes: boolean };
}
type Here = Context<ChubbyTypes>;

export const clients: readonly string[] = ["A", "B"];
/** The default extension of a lease. All times are in milliseconds. */
export const leaseExtension = 12_000;
/** The master answers a blocked KeepAlive this long before the lease ends. */
export const keepAliveMargin = 3000;
export const longestLease = keepAliveMargin + leaseExtension;
const retryInterval = 6000;

export const hasLock = ({ phase }: State): boolean => phase === "holding" || phase === "jeopardy";
export const graceEnd = ({ until }: State, run: Run<ChubbyTypes>): number => until + run.settings.grace * 1000;
export const formatSeconds = (time: number): string => `${Math.round(time / 100) / 10} s`;

export function clientRequests(
  { phase, session, wrote }: State,
  settings: ChubbyTypes["settings"],
): readonly ChubbyTypes["request"][] {
  if (phase === "holding")
    return [...(settings.writes && !wrote ? [{ type: "write" } as const] : []), { type: "release" }];
  return (phase === "idle" || phase === "expired") && session < settings.sessions ? [{ type: "acquire" }] : [];
}

function deadline(s: State, here: Here): number {
  if (s.phase === "master") return s.blocked ? s.until - keepAliveMargin : s.until;
  if (s.phase === "asking") return s.due;
  return Math.min(s.due, s.phase === "holding" ? s.until : graceEnd(s, here));
}

/** Sets the node's only timer. The checker lets timers expire early, so `onTimer` compares the clock again. */
export function armLeaseTimer(s: State, here: Here): State {
  here.setTimer("lease", Math.max(1, deadline(s, here) - here.now));
  return s;
}

/** Sends a client's current call. A first KeepAlive is expected to block, and is repeated only when it is overdue. */
export function sendCurrentCall(s: State, retry: boolean, here: Here): State {
  const { epoch, session, generation } = s;
  const isAsking = s.phase === "asking";
  if (isAsking) here.send("Master", { type: "TryAcquire", epoch, session, sent: here.now });
  else here.send("Master", { type: "KeepAlive", epoch, generation, sent: here.now, retry });
  return armLeaseTimer(
    { ...s, due: isAsking || retry ? here.now + retryInterval : s.until - keepAliveMargin / 2 },
    here,
  );
}

export function leaveSession(s: State, phase: "idle" | "expired", here: Here): State {
  here.clearTimer("lease");
  return { ...s, phase, due: 0, wrote: false, until: Math.min(s.until, here.now) };
}

/** Sets a client's local lease from the master's reply, and sends the next KeepAlive straight away. */
export function renewLocalLease(s: State, { sent, held, remaining }: Lease, here: Here): State {
  const until = (here.rules.conservative ? sent + held : here.now) + remaining;
  if (until <= s.until) return s;
  if (here.rules.conservative)
    here.explain(`${here.self} cannot tell how long the reply was in flight, so it assumes the worst.`, {
      section: "§2.8",
      rule: "conservative",
    });
  const isSafe = here.now < until;
  return sendCurrentCall({ ...s, until, phase: isSafe ? "holding" : "jeopardy" }, !isSafe, here);
}

/** Answers the blocked KeepAlive, extending the lease if it is about to end. */
export function answerKeepAlive(s: State, here: Here): State {
  if (!s.blocked || !s.holder) return s;
  const { sent, received } = s.blocked;
  const until = here.now < s.until - keepAliveMargin ? s.until : Math.max(s.until, here.now) + leaseExtension;
  const lease = { generation: s.generation, sent, held: here.now - received, remaining: until - here.now };
  here.send(s.holder.client, { type: "Extended", ...lease });
  return armLeaseTimer({ ...s, until, blocked: null }, here);
}

/** Rejects a call from an earlier epoch, and returns whether it did. */
export function rejectIfStaleEpoch(s: State, epoch: number, from: string, here: Here): boolean {
  if (epoch === s.epoch) return false;
  here.explain("The call was meant for an earlier master, and may be arbitrarily old.", { section: "§2.9" });
  here.send(from, { type: "WrongEpoch", epoch: s.epoch });
  return true;
}

const days = ["Monday", "Friday", "Tuesday", "Saturday", "Wednesday", "Sunday", "Thursday"];

/** The simulation's writes have no contents, so each is named after its lock's generation. */
export const dayOf = (generation: number): string => days[(generation - 1) % days.length] ?? "";
