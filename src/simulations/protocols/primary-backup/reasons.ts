// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { joinList, type NodeId } from "../lab-kit";
import {
  copyName,
  hasInterrupts,
  type Here,
  isReplaying,
  lacking,
  leaseMs,
  type List,
  type Occasion,
  otherServer,
  seconds,
  type State,
  timeoutMs,
} from "./state";

const afterSilence = `After ${seconds(timeoutMs)} of silence`;

const describeOccasion = (occasion: Occasion, winner: NodeId): string =>
  ({
    silence: `${afterSilence}, the arbiter declares ${otherServer(winner)} dead`,
    flag: `${winner} finds the flag clear and sets it, in one step`,
    expiry: "The lease has expired, so the arbiter can appoint B",
    restart: `The arbiter had chosen ${winner}`,
  })[occasion];

export const why = {
  awaitsLease: (occasion: Occasion, winner: NodeId, left: number, here: Here): void =>
    here.explain(`${describeOccasion(occasion, winner)}, but A's lease has ${seconds(left)} to run.`, {
      rule: "lease",
    }),
  promotes: (occasion: Occasion, winner: NodeId, here: Here): void =>
    here.explain(`${describeOccasion(occasion, winner)}.`, { rule: "lease" }),
  staysOut: (here: Here): void =>
    here.explain(`${here.self} restarts, but stays out of service because it may have missed writes.`),
  reloads: (at: NodeId, here: Here): void => here.explain(`Ann reloads her list from ${at}.`),
  adds: (at: NodeId, item: string, here: Here): void =>
    here.explain(`Ann asks server ${at} to add ${item} to her shopping list.`),
  ignoresWrite: (here: Here): void => here.explain(`${here.self} is not the primary, so it ignores the write.`),
  storesWrite(item: string, waits: boolean, hasBackup: boolean, here: Here): void {
    const copy = copyName(here.settings);
    const action = hasInterrupts(here.settings)
      ? `locks the list just before its timer fires. It adds`
      : isReplaying(here.settings)
        ? "adds"
        : "stores";
    const then = waits
      ? `sends a ${copy} to its backup, B${isReplaying(here.settings) ? "" : ", before replying"}`
      : `replies at once${hasBackup ? `, while the ${copy} is still on its way to B` : ""}`;
    here.explain(`${here.self} ${action} the ${item} and ${then}.`, { rule: "output" });
  },
  replays: (list: List, here: Here): void =>
    here.explain(`B acknowledges the log entry and replays it, adding the ${list.at(-1)}.`),
  replaysInterrupt: (list: List, isAdded: boolean, here: Here): void =>
    here.explain(
      isAdded
        ? `B replays the timer interrupt at the logged instruction, so it adds the ${list.at(-1)} too.`
        : `B takes the timer interrupt one instruction early, so it finds the list locked and refuses the ${list.at(-1)}.`,
      { rule: "exact" },
    ),
  ignoresCopy: (here: Here): void => here.explain("B is out of service, so it ignores the copy."),
  refusesCopy: (epoch: number, state: State, here: Here): void =>
    here.explain(`B refuses the copy, because it comes from epoch ${epoch} and B is in epoch ${state.epoch}.`),
  storesCopy(list: List, isOldEpoch: boolean, answersAnn: boolean, here: Here): void {
    const then = answersAnn
      ? "can now answer Ann"
      : here.settings.design === "replica"
        ? "catches up"
        : "confirms it to A";
    if (isOldEpoch) here.explain("B overwrites its list with the old primary's.", { rule: "fencing" });
    else here.explain(`B stores the ${list.at(-1)} and ${then}.`);
  },
  ignoresAck: (here: Here): void => here.explain("A is no longer waiting for B's confirmation."),
  replies: (here: Here): void => here.explain("A knows that both servers have the write, so it can reply."),
  holdsRead: (here: Here): void =>
    here.explain("The request names Ann's latest write. B does not have it yet, so it waits."),
  lacksLease: (here: Here): void => here.explain(`${here.self} has no lease, so it cannot answer.`),
  answersRead(here: Here): void {
    if (here.settings.design === "replica")
      here.explain(`${here.self} answers from its own copy of the list.`, { rule: "session" });
    else here.explain(`${here.self} holds a lease, so it answers without asking anyone.`);
  },
  learnsSaved: (item: string, isRepeat: boolean, from: NodeId, here: Here): void =>
    here.explain(
      isRepeat
        ? `${from} repeats the reply about the ${item}, and Ann's TCP stack discards it.`
        : `Ann is told${from === "B" && isReplaying(here.settings) ? " by B" : ""} that the ${item} is saved.`,
    ),
  seesResult({ saved, reloads }: State, nth: number, list: List, here: Here): void {
    const [absent] = lacking(list, saved);
    const what = nth < reloads - 1 ? "The answer to an earlier reload arrives" : "Ann's list comes back";
    here.explain(absent ? `${what} without the ${absent}.` : `Ann sees ${joinList(list)}.`);
  },
  ignoresHeartbeat: (here: Here): void => here.explain(`${here.self} is out of service, and ignores the heartbeat.`),
  hearsFromDead: (from: NodeId, here: Here): void =>
    here.explain(`${from}'s heartbeat arrives, but ${from} has already been declared dead.`),
  resetsTimeout: (from: NodeId, here: Here): void =>
    here.explain(`${from}'s heartbeat arrives and resets the timeout.`),
  grantsLease: (from: NodeId, here: Here): void =>
    here.explain(`The arbiter grants ${from} a lease: a promise to appoint no other primary for ${seconds(leaseMs)}.`),
  ignoresLease: (here: Here): void => here.explain(`${here.self} is out of service, and ignores the lease.`),
  holdsLease: (here: Here): void =>
    here.explain(`${here.self} holds the lease, and will renew it for as long as it runs.`),
  refusesFlag: (from: NodeId, state: State, here: Here): void =>
    here.explain(`${from}'s test-and-set fails, because ${state.winner} has already set the flag.`),
  cannotTakeOver: (here: Here): void => here.explain(`${here.self} is out of service, so it cannot take over.`),
  takesOver({ role }: State, until: number, here: Here): void {
    const epoch = here.settings.shows === "epochs" ? ". Each new primary gets a higher number, its epoch" : "";
    const how = until > 0 ? ", with a lease of its own" : epoch;
    here.explain(
      role === "backup" ? `B takes over as the primary${how}.` : `${here.self} carries on without a backup.`,
    );
  },
  halts: (here: Here): void => here.explain(`${here.self} learns that the other server is in charge, and halts.`),
  idles: (here: Here): void => here.explain(`${here.self} is out of service, and does nothing.`),
  sendsHeartbeat: (here: Here): void => here.explain(`${here.self} sends a heartbeat.`),
  declaresDeadToo: (timer: string, here: Here): void =>
    here.explain(`The arbiter declares ${timer} dead too, on exactly the same evidence.`),
  givesUp: (timer: string, here: Here): void =>
    here.explain(
      `${afterSilence}, ${here.self} gives ${timer} up for dead and ${here.rules.testAndSet ? "tries to set a flag on the shared disk" : "carries on alone"}.`,
      { rule: "testAndSet" },
    ),
};
