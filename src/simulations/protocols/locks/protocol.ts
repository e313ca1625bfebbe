// Burrows, “The Chubby lock service for loosely-coupled distributed systems” (OSDI 2006), §2.4, §2.8 and §2.9.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  type ChubbyTypes,
  graceEnd,
  hasLock,
  type Here,
  keepAliveMargin,
  type Lease,
  leaseExtension,
  longestLease,
  type State,
} from "./state";

const retryInterval = 6000;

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
function armLeaseTimer(s: State, here: Here): State {
  here.setTimer("lease", Math.max(1, deadline(s, here) - here.now));
  return s;
}

/** Sends a client's current call. A first KeepAlive is expected to block, and is repeated only when it is overdue. */
function sendCurrentCall(s: State, retry: boolean, here: Here): State {
  const { epoch, session, generation } = s;
  const isAsking = s.phase === "asking";
  if (isAsking) here.send("Master", { type: "TryAcquire", epoch, session, sent: here.now });
  else here.send("Master", { type: "KeepAlive", epoch, generation, sent: here.now, retry });
  return armLeaseTimer(
    { ...s, due: isAsking || retry ? here.now + retryInterval : s.until - keepAliveMargin / 2 },
    here,
  );
}

function leaveSession(s: State, phase: "idle" | "expired", here: Here): State {
  here.clearTimer("lease");
  return { ...s, phase, due: 0, wrote: false, until: Math.min(s.until, here.now) };
}

/** Sets a client's local lease from the master's reply, and sends the next KeepAlive straight away. */
function renewLocalLease(s: State, { sent, held, remaining }: Lease, here: Here): State {
  // The client's estimate of its lease is conservative: it counts from when it sent the request, plus the time that the
  // master held it. Without the rule, it counts from the reply's arrival.
  const until = (here.rules.conservative ? sent + held : here.now) + remaining;

  if (until <= s.until) return s;
  why.renews(here);
  const isSafe = here.now < until;
  return sendCurrentCall({ ...s, until, phase: isSafe ? "holding" : "jeopardy" }, !isSafe, here);
}

/** Answers the blocked KeepAlive, extending the lease if it is about to end. */
function answerKeepAlive(s: State, here: Here): State {
  if (!s.blocked || !s.holder) return s;
  const { sent, received } = s.blocked;
  const until = here.now < s.until - keepAliveMargin ? s.until : Math.max(s.until, here.now) + leaseExtension;
  const lease = { generation: s.generation, sent, held: here.now - received, remaining: until - here.now };
  here.send(s.holder.client, { type: "Extended", ...lease });
  return armLeaseTimer({ ...s, until, blocked: null }, here);
}

/** Rejects a call from an earlier epoch, and returns whether it did. */
function rejectIfStaleEpoch(s: State, epoch: number, from: string, here: Here): boolean {
  if (epoch === s.epoch) return false;
  why.rejectsEpoch(here);
  here.send(from, { type: "WrongEpoch", epoch: s.epoch });
  return true;
}

export const handlers: Handlers<ChubbyTypes> = {
  init: (self) => ({
    phase: self === "Master" ? "master" : self === "Files" ? "server" : "idle",
    epoch: self === "Master" ? 0 : 1,
    generation: 0,
    until: 0,
    holder: null,
    blocked: null,
    session: 0,
    due: 0,
    wrote: false,
    overwritten: false,
    leased: null,
    grants: [],
    applied: [],
  }),
  volatile: ["phase", "blocked"],
  /** §2.9: a new master picks a new epoch, and recovers the lock from its database. */
  onStart: (s, here) => {
    if (s.phase === "server") return;
    if (s.phase !== "master") return leaveSession(s, "idle", here);
    const next = { ...s, epoch: s.epoch + 1 };
    if (s.holder === null) return next;
    // §2.9: a new master extends the lease to the longest that its predecessor could have granted.
    const until = here.now + (here.rules.extend ? longestLease : 0);
    why.extendsLeases(here);
    return armLeaseTimer({ ...next, until }, here);
  },
  requests: (s, _, { settings }) => clientRequests(s, settings),
  onRequest: (s, { type }, here) => {
    if (type === "acquire") return sendCurrentCall({ ...s, phase: "asking", session: s.session + 1 }, false, here);
    if (here.now >= s.until) return;
    if (type === "write") {
      here.send("Files", { type: "Write", sequencer: s.generation });
      return { ...s, wrote: true };
    }
    here.send("Master", { type: "Release", epoch: s.epoch, generation: s.generation });
    return leaveSession(s, "idle", here);
  },
  onMessage: {
    TryAcquire: (s, { epoch, session, sent }, client, here) => {
      if (rejectIfStaleEpoch(s, epoch, client, here)) return;
      if (s.holder ? s.holder.client !== client || s.holder.session !== session : here.now < s.until) return;
      const generation = s.generation + (s.holder ? 0 : 1);
      const until = Math.max(s.until, here.now + leaseExtension);
      here.send(client, { type: "Granted", session, generation, sent, held: 0, remaining: until - here.now });
      return armLeaseTimer({ ...s, holder: { client, session }, generation, until }, here);
    },
    /** §2.8: the master blocks a KeepAlive until the lease is close to expiry. */
    KeepAlive: (s, { epoch, generation, sent, retry }, from, here) => {
      if (rejectIfStaleEpoch(s, epoch, from, here)) return;
      if (!s.holder || generation !== s.generation) return here.send(from, { type: "Expired", generation });
      const next = { ...s, blocked: { sent, received: here.now } };
      return retry || here.now >= s.until - keepAliveMargin ? answerKeepAlive(next, here) : armLeaseTimer(next, here);
    },
    Release: (s, { epoch, generation }, from, here) => {
      if (rejectIfStaleEpoch(s, epoch, from, here) || !s.holder || generation !== s.generation) return;
      here.clearTimer("lease");
      return { ...s, holder: null, blocked: null, until: 0 };
    },
    Granted: (s, lease, _, here) => {
      if (s.phase !== "asking" || lease.session !== s.session) return;
      return renewLocalLease({ ...s, generation: lease.generation, until: 0 }, lease, here);
    },
    Extended: (s, lease, _, here) =>
      hasLock(s) && lease.generation === s.generation ? renewLocalLease(s, lease, here) : s,
    Expired: (s, { generation }, _, here) =>
      hasLock(s) && generation === s.generation ? leaveSession(s, "expired", here) : s,
    WrongEpoch: (s, { epoch }, _, here) => {
      if (epoch <= s.epoch) return;
      return hasLock(s) || s.phase === "asking" ? sendCurrentCall({ ...s, epoch }, true, here) : { ...s, epoch };
    },
    /** §2.4: the file server checks the sequencer. */
    Write: (s, { sequencer }, _, here) => {
      const latestSeen = s.generation;
      if (sequencer < latestSeen && here.rules.sequencer) why.rejectsWrite(s, here);
      // [sequencer] The file server rejects a write whose sequencer is older than the latest that it has seen, and
      // leaves its state (s) unchanged. Without the rule, that stale write overwrites the file.
      if (sequencer < latestSeen) return here.rules.sequencer ? s : { ...s, overwritten: true };
      return { ...s, generation: sequencer };
    },
  },
  /** §2.8: the master ends a session whose lease has run out. A client goes into jeopardy for the grace period. */
  onTimer: (s, _, here) => {
    if (s.phase === "master") {
      if (s.blocked && here.now >= s.until - keepAliveMargin) return answerKeepAlive(s, here);
      if (here.now < s.until) return armLeaseTimer(s, here);
      return { ...s, holder: null, until: here.now + here.settings.lockDelay * 1000 };
    }
    if (hasLock(s) && here.now >= graceEnd(s, here)) return leaveSession(s, "expired", here);
    const lapses = s.phase === "holding" && here.now >= s.until;
    if (lapses) why.entersJeopardy(here);
    const next: State = lapses ? { ...s, phase: "jeopardy" } : s;
    return here.now >= next.due ? sendCurrentCall(next, true, here) : armLeaseTimer(next, here);
  },
};
