// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, phrase, type Phrase, ruleRef } from "../lab-kit";
import {
  type Entry,
  type Here,
  ignoresClock,
  isOlder,
  maxTimestamp,
  type Read,
  type RowLock,
  type SpannerReplica,
  type Task,
  transactionRef,
} from "./state";

/** Commit wait overlaps with Paxos (§4.2.1), so it has delayed the reply only if it ended just now. */
function explainReply(at: number, hasWaited: boolean, { self, rules }: Here): Phrase {
  if (!rules.bound) return phrase`${self} believes that ${at} has passed, but ${ruleRef("bound")} is off.`;
  if (!rules.waitOutError) return phrase`${self}'s own clock has passed ${at}.`;
  return rules.wait && hasWaited
    ? phrase`${self} waited until its whole interval had passed ${at}.`
    : phrase`Timestamp ${at} had passed by the time ${self} was ready to commit, so commit wait added no delay.`;
}

export const why = {
  schedulesSchema: (at: number, here: Here) =>
    here.explain(
      () =>
        phrase`The change is scheduled for the future timestamp ${at}, so earlier transactions can carry on with the old schema.`,
      { section: "§4.2.3" },
    ),
  renews: (until: number, here: Here) =>
    here.explain(
      () =>
        phrase`No recent write has extended the lease, which ends at ${maxTimestamp(until)} ms, so ${here.self} asks to renew it.`,
      { section: "§4.1.1" },
    ),
  outbids: (here: Here) =>
    here.explain("In this simulation, a leader wins back a rival candidate by renewing its lease in a higher ballot."),
  hasRenewed: (requestedAt: number, here: Here) =>
    here.explain(
      () => phrase`A majority has extended the lease to ${maxTimestamp(requestedAt + here.settings.lease)} ms.`,
      { section: "§4.1.1" },
    ),
  withholdsVote: ({ vote }: SpannerReplica, here: Here) =>
    here.explain(
      () =>
        phrase`The lease vote for ${vote.to} is binding until ${maxTimestamp(vote.until)} ms, which may not have passed yet.`,
      { rule: "leases" },
    ),
  votes({ vote }: SpannerReplica, to: NodeId, here: Here) {
    if (here.rules.leases || vote.to === to) return;
    here.explain(
      () =>
        phrase`The lease vote for ${vote.to} should be binding until ${maxTimestamp(vote.until)} ms, but ${ruleRef("leases")} is off.`,
      { rule: "leases" },
    );
  },
  takesOver: (from: number, to: number, here: Here) =>
    here.explain(() => phrase`A majority has granted ${here.self} a lease from ${from} to ${maxTimestamp(to)} ms.`, {
      section: "§4.1.1",
      rule: "leases",
    }),
  honoursVote({ vote }: SpannerReplica, here: Here) {
    if (here.rules.leases)
      here.explain(
        () =>
          phrase`The leader may only be slow, so ${here.self} honours its lease vote until ${maxTimestamp(vote.until)} ms.`,
        { section: "§4.1.1" },
      );
  },
  readsUnlocked: (lock: RowLock, here: Here) =>
    here.explain(
      () => phrase`${transactionRef(lock.id)} reads the row without locking it, because ${ruleRef("locks")} is off.`,
      { section: "§4.2.1", rule: "locks" },
    ),
  locks: (here: Here) => here.cite("locks"),
  waitsOrDies: (lock: RowLock, holder: RowLock, waits: boolean, here: Here) =>
    here.explain(
      () =>
        phrase`${transactionRef(lock.id)} is ${waits ? "older" : "younger"} than ${transactionRef(holder.id)}, so it ${waits ? "waits" : "aborts"}.`,
      { rule: "woundYounger" },
    ),
  wounds: (lock: RowLock, holder: RowLock, here: Here) =>
    here.explain(
      () =>
        phrase`Under wound-wait, ${transactionRef(lock.id)} takes the lock because it is older than ${transactionRef(holder.id)}.`,
      { rule: "older" },
    ),
  queues: (lock: RowLock, holder: RowLock | null, here: Here) =>
    here.explain(
      () =>
        holder && isOlder(lock, holder)
          ? phrase`${transactionRef(lock.id)} waits for ${transactionRef(holder.id)}, which is younger, because ${ruleRef("older")} is off.`
          : phrase`The row is locked, so ${transactionRef(lock.id)} waits.`,
      { rule: "older" },
    ),
  aborts: (id: string, here: Here) =>
    here.explain(
      () =>
        phrase`${transactionRef(id)} cannot commit without all its locks. It has written nothing yet, so there is nothing to undo.`,
      { section: "§4.2.1" },
    ),
  expiresLock: (holder: RowLock, here: Here) =>
    here.explain(
      () => phrase`${transactionRef(holder.id)} has been idle for a second, so its client may have failed.`,
      { section: "§4.2.1" },
    ),
  serves(read: Read, open: Entry | undefined, exposed: Entry | undefined, here: Here) {
    if (open) {
      here.explain(
        () =>
          phrase`The read at ${read.at} is served although ${transactionRef(open.id)} is undecided, because ${ruleRef("safe")} is off.`,
        { rule: "safe" },
      );
    }
    here.cite("safe");
    if (exposed)
      here.explain(() => phrase`The read sees ${transactionRef(exposed.id)}, which is still in commit wait.`, {
        rule: "hideInWait",
      });
  },
  blocksRead: (read: Read, open: Entry, here: Here) =>
    here.explain(
      () =>
        phrase`The read at ${read.at} must wait, because ${transactionRef(open.id)} is undecided${open.at <= read.at ? " and could still commit at or before that timestamp" : ", although it can only commit at a later timestamp"}.`,
      { rule: "safe" },
    ),
  finds(at: number, all: readonly (readonly [string, number])[], here: Here) {
    const rowTexts = all
      .map(([name, time]) => `row ${name} ${time === 0 ? "empty" : `as written at ${time}`}`)
      .join(" and ");
    here.explain(() => phrase`The read at timestamp ${at} finds ${rowTexts}.`, { section: "§4.2.2" });
  },
  prepares: (participant: NodeId, here: Here) =>
    here.explain(
      () => phrase`Two-phase commit begins: ${participant} must lock its row and propose a prepare timestamp.`,
      { section: "§4.2.1" },
    ),
  logsTimestamp: (here: Here) => here.cite("monotonic"),
  isRefused: (here: Here) =>
    here.explain(() => phrase`The participant could not lock its row, or its lease has expired.`, {
      section: "§4.2.1",
    }),
  lacksLease: (at: number, here: Here) =>
    here.explain(() => phrase`${here.self}'s lease does not cover timestamp ${at}, so the transaction aborts.`, {
      section: "§4.1.1",
    }),
  assigns(at: number, task: Task<"coordinate">, preparedAt: number, here: Here) {
    const { rules } = here;
    const sentence = (): Phrase =>
      rules.start
        ? at === maxTimestamp(task.latest)
          ? phrase`The true time may be as late as ${at}, the end of ${here.self}'s interval, so that is the timestamp.`
          : phrase`TrueTime's upper bound was ${maxTimestamp(task.latest)}, but ${at === 1 ? "timestamps start at 1" : "the timestamp must also follow those already assigned"}.`
        : phrase`${here.self} ${ignoresClock(here) ? "ignores its clock" : "goes by the start of its interval"}, because ${ruleRef("start")} is off.`;
    if (at < preparedAt) here.explain(`The prepare timestamp, ${preparedAt}, is ignored.`, { rule: "afterPrepare" });
    else here.explain(sentence, { rule: "start" });
  },
  hasWaited: (at: number, wasDelayed: boolean, here: Here) =>
    here.explain(() => explainReply(at, wasDelayed, here), {
      section: "§4.1.2",
    }),
  /** `overdue` is how long ago the timestamp passed. */
  resumes: (overdue: number, oldLeader: string, here: Here) =>
    here.explain(
      () =>
        phrase`The write stalled for ${Math.round(overdue / 1000)} s, until ${oldLeader}'s lease had ended and ${here.self} could take over.`,
      { section: "§4.1.1" },
    ),
  skipsWait: (at: number, here: Here) =>
    here.explain(() => phrase`The timestamp ${at} may still be in the future, but ${ruleRef("wait")} is off.`, {
      rule: "wait",
    }),
  waits: (at: number, earliest: number, here: Here) =>
    here.explain(
      () =>
        here.rules.waitOutError
          ? phrase`${here.self} must still wait for timestamp ${at} to pass, because the true time could be as early as ${Math.floor(earliest)}.`
          : phrase`${here.self} waits for its own clock to pass ${at}.`,
      { rule: "wait" },
    ),
  commits(here: Here) {
    // The end of commit wait proves that the timestamp has passed only if the clock keeps its bound.
    if (here.rules.wait) here.cite("bound");
  },
  resends: (here: Here) =>
    here.explain("In this simulation, a replica resends any request that has gone unanswered for two seconds."),
};
