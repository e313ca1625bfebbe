// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { Proposals, Rules, SpannerTypes } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<SpannerTypes>>> = {
  start: {
    title: "Take the end of the interval",
    section: "§4.1.2",
    inPaper: { phrase: "no less than the value of", clause: "no less than", before: "Note that" },
    protects: "external",
    settings: { reads: 0, epsilon: 4, shows: "privacy" },
    statement: "The Start rule: a commit timestamp is at least TT.now().latest at the time of the request.",
    withoutIt: "leaders take the start of the interval, TT.now().earliest.",
    cause: causes.start,
  },
  wait: {
    title: "Commit wait",
    section: "§4.1.2",
    inPaper: { phrase: "clients cannot see any data committed" },
    protects: "external",
    settings: { reads: 0, epsilon: 4, shows: "privacy" },
    statement: "A transaction becomes visible only after its timestamp has certainly passed.",
    withoutIt: "the coordinator replies as soon as the transaction is replicated.",
    cause: causes.wait,
  },
  monotonic: {
    title: "Timestamps only increase",
    section: "§4.1.2",
    protects: "order",
    settings: { reads: 0 },
    statement: "Every prepare or commit timestamp that a leader assigns is later than those it has assigned before.",
    withoutIt: "it may assign an earlier one.",
    cause: causes.monotonic,
  },
  locks: {
    title: "Two-phase locking",
    section: "§2.1, §4.1.2",
    inPaper: { phrase: "such as transactional reads, acquire locks", before: "; other operations" },
    protects: "lost",
    settings: { writes: 0, reads: 0, updates: 1 },
    statement: "A read-write transaction locks each row that it reads until it commits or aborts.",
    withoutIt: "it reads without locks.",
    cause: causes.locks,
  },
  older: {
    title: "Wound-wait",
    section: "§4.2.1",
    inPaper: { phrase: "transactions use wound-wait" },
    protects: "stuck",
    settings: { writes: 0, reads: 0, updates: 1 },
    statement:
      "An older transaction aborts a younger one that holds a lock it needs, whereas a younger transaction waits.",
    withoutIt: "both wait.",
    cause: causes.older,
  },
  leases: {
    title: "Leases do not overlap",
    section: "§4.1.1, Appendix A",
    protects: "disjoint",
    settings: { machines: 3, groups: 1, writes: 0, reads: 0, bids: 1, lease: 4 },
    statement: "A replica that has granted a lease vote grants no other until that vote has certainly expired.",
    withoutIt: "it votes for any newer candidate.",
    cause: causes.leases,
  },
  safe: {
    title: "Reads wait for prepared transactions",
    section: "§4.1.3",
    inPaper: { phrase: "for every replica in a group", before: "4.1.4" },
    protects: "snapshot",
    statement: "A replica serves a read only once its safe time has reached the read's timestamp.",
    withoutIt: "it ignores prepared transactions.",
    cause: causes.safe,
  },
  bound: {
    title: "ε is a reliable bound",
    section: "§3",
    inPaper: {
      phrase: "guaranteed to contain the absolute time",
      clause: "that is guaranteed",
      before: "The time epoch",
    },
    protects: "external",
    settings: { reads: 0, epsilon: 4, shows: "privacy" },
    statement: "No clock is off by more than ε.",
    withoutIt: "every clock is off by 2ε.",
    cause: causes.bound,
  },
};

// Changes that a reader might propose. Each is adopted by switching off the rule that it would replace.

export const proposals: Readonly<Record<Proposals, Rule<SpannerTypes>>> = {
  hideInWait: {
    title: "Commit wait hides the write",
    statement: "Nobody can read a write until its timestamp has certainly passed.",
    section: "§4.1.2",
    protects: "seen",
    proposal: {
      text: "Commit wait delays the reply to the writer. Why not let readers see the write as soon as it is replicated?",
      instead:
        "The coordinator still waits before replying, but shows a replicated write to any read at or after its timestamp.",
      verdict: "breaks",
      reason:
        "A reader with a fast clock sees the write while its timestamp is still in the future. A later reader with a slow clock gets an earlier timestamp, so the write appears and then vanishes.",
      changes: "wait",
    },
  },
  readAtLatest: {
    title: "Reads take the latest time",
    statement: "A read-only transaction reads at TT.now().latest.",
    section: "§4.2.2",
    protects: "external",
    proposal: {
      text: "Reads have to wait because their timestamp may lie in the future. Could they take the earliest end of the interval instead?",
      instead: "A read-only transaction reads at TT.now().earliest.",
      verdict: "breaks",
      reason:
        "The reader's clock may lag behind the writer's. Its timestamp can then precede that of a write that completed before the read began, so it misses that write.",
      changes: "start",
    },
  },
  woundYounger: {
    title: "The older transaction takes the lock",
    statement: "An older transaction aborts a younger one that holds its lock, and a younger one waits.",
    section: "§4.2.1",
    protects: "stuck",
    settings: { writes: 0, reads: 0, updates: 1 },
    proposal: {
      text: "Taking a lock from its holder wastes work. Why not turn the rule round, and let the older transaction wait?",
      instead:
        "A transaction waits for a lock only while it is older than every holder, and otherwise aborts. A free lock goes to the youngest waiter.",
      verdict: "works",
      reason:
        "A transaction waits only for younger ones, or for one that needs no more locks, so no cycle can form. This is wait-die (Rosenkrantz, Stearns and Lewis, 1978). To avoid starvation, a retry must keep its original age.",
      changes: "older",
      play: { updates: 20 },
      unlike: ["older", "locks"],
    },
  },
  afterPrepare: {
    title: "Commit after every prepare timestamp",
    statement: "The commit timestamp is at least as late as every participant's prepare timestamp.",
    section: "§4.2.1",
    settings: { shows: "move" },
    protects: "snapshot",
    proposal: {
      text: "TrueTime already orders transactions. Could the coordinator pick the commit timestamp without looking at the participants' prepare timestamps?",
      instead:
        "The commit timestamp depends only on the coordinator's clock and on the timestamps that it has assigned before.",
      verdict: "breaks",
      reason:
        "A participant may already have served a read at a later timestamp. The transaction then commits in that read's past, and the snapshot has missed it.",
      changes: "monotonic",
    },
  },
  waitOutError: {
    title: "Commit wait allows for the clock's error",
    statement: "A coordinator waits until even the start of its clock's interval has passed the timestamp.",
    section: "§4.1.2",
    protects: "external",
    settings: { reads: 0, epsilon: 4, shows: "privacy" },
    proposal: {
      text: "The timestamp already allows for the worst error. Could commit wait end when the clock itself reaches it, in half the time?",
      instead: "The coordinator waits until the middle of its TrueTime interval has passed the timestamp.",
      verdict: "breaks",
      reason:
        "The error counts twice: this clock may be fast, and the next writer's may be slow. A fast clock reaches the timestamp while it is still in the future, so a later write can get an earlier one.",
      changes: "wait",
    },
  },
  participantWaits: {
    title: "Participants hold reads back too",
    statement: "A prepared transaction holds back the safe time of every group that takes part in it.",
    section: "§4.1.3",
    protects: "snapshot",
    proposal: {
      text: "Only the coordinator knows the commit timestamp. Could it be the only one to make reads wait?",
      instead:
        "A read waits for an undecided write at its coordinator. A participant serves the last committed version.",
      verdict: "breaks",
      reason:
        "The coordinator can commit before the participant hears of it. A read in between finds the write in one group and misses it in the other.",
      changes: "safe",
    },
  },
  earlierOnly: {
    title: "Reads pass later writes",
    statement: "A read does not wait for a write that was prepared after the read's timestamp.",
    section: "§4.1.3",
    protects: "snapshot",
    proposal: {
      text: "Once a replica has caught up to a read's timestamp, could it simply wait until it has no undecided write at all?",
      instead:
        "A read waits until its replica has caught up to the read's timestamp, and has no undecided write of any age.",
      verdict: "works",
      reason:
        "Provided that the replica has caught up, this waits for everything that the safe time of §4.1.3 requires, and more. The price is that even a read of the distant past queues behind new writes, and a busy replica may never serve it.",
      changes: "safe",
      unlike: ["safe"],
    },
  },
};
