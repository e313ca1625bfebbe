// The handlers of Ann, the two servers and the arbiter. In the "vmware" design, the arbiter is a shared disk and the
// servers watch each other. A timer that is named after a server is a failure detector for that server.
import type { Handlers, NodeId } from "../lab-kit";
import { primaryInterruptAt, runGuest } from "./guest";
import { why } from "./reasons";
import {
  asAppended,
  type BackupTypes,
  hasInterrupts,
  heartbeatMs,
  type Here,
  isReplaying,
  items,
  lacking,
  leads,
  leaseMs,
  type List,
  type Occasion,
  otherServer,
  servers,
  servesReads,
  type State,
  timeoutMs,
} from "./state";

/** Acknowledges the items of `list` that Ann is still waiting for. */
function acknowledge(state: State, list: List, here: Here): State {
  const unsaved = lacking(state.saved, list);
  for (const item of unsaved) here.send("Ann", { type: "Saved", item });
  return { ...state, saved: [...state.saved, ...unsaved] };
}

const goLive = (state: State, here: Here): State =>
  acknowledge({ ...state, role: "alone", epoch: 2 }, state.list, here);

/** Lets the winner carry on alone, once the other server cannot hold a lease. */
function promote(state: State, winner: NodeId, occasion: Occasion, here: Here): State {
  const replacesPrimary = winner === "B" && state.epoch === 1;
  // The backup takes over only once the primary's lease has expired, so it waits for whatever time is left.
  const left = here.rules.lease && replacesPrimary ? state.until - here.now : 0;
  if (left > 0) {
    why.awaitsLease(occasion, winner, left, here);
    here.setTimer("lease", left);
    return { ...state, winner };
  }

  why.promotes(occasion, winner, here);
  const until = here.settings.design === "lease" ? here.now + leaseMs : 0;
  here.send(winner, { type: "Promote", until });
  return { ...state, winner, until, epoch: 2 };
}

/** The backup replays a log entry. Its reply is discarded, so `saved` stays as it is until it goes live (§2.2). */
function replay(state: State, list: List, loggedAt: number | undefined, here: Here): State {
  if (loggedAt === undefined) {
    why.replays(list, here);
    return { ...state, list };
  }
  // The backup runs the same program, and delivers the interrupt at the instruction where the primary logged it.
  // Without the rule, it delivers the interrupt as soon as it hears of it, before the first instruction.
  const executed = here.rules.exact ? runGuest({ interruptAt: loggedAt }) : runGuest({ interruptAt: 0 });

  const isAdded = executed.includes("add");
  why.replaysInterrupt(list, isAdded, here);
  return { ...state, executed, list: isAdded ? list : state.list };
}

export const handlers: Handlers<BackupTypes> = {
  channels: "connections",
  init: (self) => {
    const role = self === "A" ? "primary" : self === "B" ? "backup" : null;
    const list = items.slice(0, 1);
    const ann = { adds: 0, reloads: 0, told: [], expected: [], missed: [] };
    return { list, saved: list, role, epoch: 1, until: 0, held: [], winner: null, dead: [], ...ann };
  },
  onStart: (state, here, restarted) => {
    const { self } = here;
    const { design } = here.settings;
    if (design === "replica" || self === "Ann") return state;
    if (self === "Arbiter") {
      if (design !== "vmware") for (const server of lacking(state.dead, servers)) here.setTimer(server, timeoutMs);
      return state.winner ? promote(state, state.winner, "restart", here) : state;
    }
    if (restarted && state.role !== "alone") {
      why.staysOut(here);
      return { ...state, role: "halted" };
    }
    if (design === "lease" && leads(state)) here.send("Arbiter", { type: "Heartbeat" });
    here.setTimer("heartbeat", 0.9 * heartbeatMs);
    if (design === "vmware" && !restarted) here.setTimer(otherServer(self), timeoutMs);
    return state;
  },
  requests: ({ adds, reloads }, self, { settings }) => {
    if (self !== "Ann" || adds + reloads >= settings.requests) return [];
    return (["add", "reload"] as const)
      .filter((type) => (type === "add" ? adds < items.length - 1 : servesReads(settings.design)))
      .flatMap((type) => servers.map((at) => ({ type, at })));
  },
  onRequest: (state, { type, at }, here) => {
    if (type === "reload") {
      why.reloads(at, here);
      here.invoke("read", null, "list", `reload ${state.reloads + 1}`);
      here.send(at, { type: "Read", nth: state.reloads, known: state.saved });
      return { ...state, reloads: state.reloads + 1, list: [] };
    }
    const item = items[state.adds + 1] ?? "";
    why.adds(at, item, here);
    here.invoke("append", asAppended([item]), "list", `add ${item}`);
    here.send(at, { type: "Add", item });
    return { ...state, adds: state.adds + 1, list: [...state.list, item] };
  },
  onMessage: {
    Add: (state, { item }, _, here) => {
      if (!leads(state)) {
        why.ignoresWrite(here);
        return;
      }
      const list = [...state.list, item];
      const hasBackup = state.role === "primary";
      const hasBackupToWaitFor = hasBackup && here.settings.design !== "replica";
      // The Output Rule (§2.2): the primary holds back its reply until the backup has acknowledged the write.
      const holdsReply = here.rules.output && hasBackupToWaitFor;
      const next = holdsReply ? { ...state, list } : acknowledge({ ...state, list }, list, here);

      const interrupt = hasInterrupts(here.settings) && { interruptAt: primaryInterruptAt };
      if (hasBackup) here.send("B", { type: "Copy", list, epoch: state.epoch, ...interrupt });
      why.storesWrite(item, holdsReply, hasBackup, here);
      return interrupt ? { ...next, executed: runGuest(interrupt) } : next;
    },
    Copy: (state, { list, epoch, interruptAt }, from, here) => {
      if (state.role === "halted") {
        why.ignoresCopy(here);
        return;
      }
      // Fencing: a promoted backup refuses copies from an older epoch.
      if (epoch < state.epoch && here.rules.fencing) {
        why.refusesCopy(epoch, state, here);
        return here.send(from, { type: "Refuse" });
      }

      const ready = state.held.filter(({ known }) => lacking(list, known).length === 0);
      const isFollower = here.settings.design === "replica";
      for (const { nth } of ready) here.send("Ann", { type: "Result", nth, list });
      if (!isFollower) here.send(from, { type: "Ack", list, epoch });
      if (isReplaying(here.settings) && epoch === state.epoch) return replay(state, list, interruptAt, here);
      why.storesCopy(list, epoch < state.epoch, ready.length > 0, here);
      return { ...state, list, saved: list, held: state.held.filter((read) => !ready.includes(read)) };
    },
    Ack: (state, { list }, _, here) => {
      if (state.role !== "primary") {
        why.ignoresAck(here);
        return;
      }
      why.replies(here);
      return acknowledge(state, list, here);
    },
    Read: (state, { nth, known }, _, here) => {
      const isReplicated = here.settings.design === "replica";
      const isBehind = isReplicated && lacking(state.list, known).length > 0;
      const held = [...state.held, { nth, known }];
      // Read your writes: a follower that lacks one of the reader's writes holds the read until that write arrives.
      if (isBehind && here.rules.session) {
        why.holdsRead(here);
        return { ...state, held };
      }

      if (!isReplicated && !(leads(state) && here.now < state.until)) {
        why.lacksLease(here);
        return;
      }
      why.answersRead(here);
      return here.send("Ann", { type: "Result", nth, list: state.saved });
    },
    Saved: (state, { item }, from, here) => {
      why.learnsSaved(item, state.saved.includes(item), from, here);
      if (!state.saved.includes(item)) here.respond(null, `add ${item}`);
      return { ...state, saved: [...state.saved, ...lacking(state.saved, [item])] };
    },
    Result: (state, { nth, list }, _, here) => {
      why.seesResult(state, nth, list, here);
      here.respond(asAppended(list) || null, `reload ${nth + 1}`);
      return { ...state, list };
    },
    Heartbeat: (state, _, from, here) => {
      if (state.role === "halted") {
        why.ignoresHeartbeat(here);
        return;
      }
      if (state.dead.includes(from)) {
        why.hearsFromDead(from, here);
        return;
      }
      here.setTimer(from, timeoutMs);
      const holder = state.epoch > 1 ? state.winner : "A";
      const until = here.now + leaseMs;
      if (here.settings.design !== "lease" || from !== holder || state.until - here.now > timeoutMs) {
        why.resetsTimeout(from, here);
        return;
      }
      why.grantsLease(from, here);
      here.send(from, { type: "Lease", until });
      return { ...state, until };
    },
    Lease: (state, { until }, _, here) => {
      if (!leads(state)) {
        why.ignoresLease(here);
        return;
      }
      why.holdsLease(here);
      return { ...state, until };
    },
    TestAndSet: (state, _, from, here) => {
      if (!state.winner) return promote(state, from, "flag", here);
      why.refusesFlag(from, state, here);
      return here.send(from, { type: "Refuse" });
    },
    Promote: (state, { until }, _, here) => {
      if (state.role === "halted") {
        why.cannotTakeOver(here);
        return;
      }
      why.takesOver(state, until, here);
      return goLive({ ...state, until }, here);
    },
    Refuse: (state, _, __, here) => {
      why.halts(here);
      return { ...state, role: "halted" };
    },
  },
  onTimer: (state, timer, here) => {
    const { self, rules, settings } = here;
    if (state.role === "halted") {
      why.idles(here);
      return;
    }
    if (timer === "heartbeat") {
      why.sendsHeartbeat(here);
      here.send(settings.design === "vmware" ? otherServer(self) : "Arbiter", { type: "Heartbeat" });
      return here.setTimer(timer, heartbeatMs);
    }
    if (timer === "lease") return promote(state, "B", "expiry", here);
    const next = { ...state, dead: [...state.dead, timer].sort() };
    if (self === "Arbiter") {
      if (!state.winner) return promote(next, otherServer(timer), "silence", here);
      why.declaresDeadToo(timer, here);
      return next;
    }
    why.givesUp(timer, here);
    // §2.3: a server goes live only if it is the first to set the flag on the shared disk, with an atomic test-and-set.
    // Without the rule, it goes live as soon as its peer falls silent.
    if (!rules.testAndSet) return goLive(next, here);
    here.send("Arbiter", { type: "TestAndSet" });
    return next;
  },
};
