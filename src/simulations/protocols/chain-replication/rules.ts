// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { ChainTypes, Proposals } from "./state";
import { causes } from "./violations";

const proposals: Readonly<Record<Proposals, Rule<ChainTypes>>> = {
  tailAlone: {
    title: "Queries go to the tail alone",
    statement: "Every query goes to the tail, whatever the other servers hold.",
    section: "§3",
    protects: "oneCopy",
    proposal: {
      text: "The tail is a bottleneck. Could any server answer a query, if all the updates in its replica have been acknowledged by the tail?",
      instead:
        "A member of the chain that has no unacknowledged update answers from its own replica. Otherwise, the query goes to the tail.",
      verdict: "works",
      reason:
        "Such a server holds exactly what the tail holds, because no update reaches the tail without passing through it, and a server is removed only once it has halted. This is the clean read of CRAQ (Terrace and Freedman, “Object Storage on CRAQ”, 2009).",
      changes: "tailReads",
      unlike: ["tailReads", "missing"],
    },
  },
  tailKnowsFirst: {
    title: "Queries see what the tail has",
    statement: "A query returns the state of the tail.",
    section: "§3",
    protects: "oneCopy",
    settings: { crashes: 0 },
    proposal: {
      text: "Could any server answer any query, if it uses only the updates that the tail has already acknowledged to it?",
      instead: "Every server answers queries, and leaves out the updates for which it has no acknowledgement yet.",
      verdict: "breaks",
      reason:
        "An update is complete at the tail before its acknowledgement has travelled back up the chain. In between, a query at the tail sees the new value, and a later query further up still gets the old one.",
      changes: "tailReads",
    },
  },
  tailAcknowledges: {
    title: "Acknowledgements start at the tail",
    statement: "An update stays in the Sent list until the tail has acknowledged it.",
    section: "§3.1",
    protects: "prefix",
    proposal: {
      text: "Sent lists grow while updates travel down the chain. Why not drop an update as soon as the next server has it?",
      instead: "Each server acknowledges an update to its predecessor on receipt, and acknowledgements go no further.",
      verdict: "breaks",
      reason:
        "If that server crashes before forwarding the update, its predecessor has nothing to resend. Later updates then reach the tail with a gap before them.",
      changes: "missing",
    },
  },
  onlyMissing: {
    title: "Resend only what is missing",
    statement: "A server sends a new successor the part of its Sent list that the successor lacks.",
    section: "§3.1",
    protects: "prefix",
    proposal: {
      text: "After a crash, why work out what the new successor has? Couldn't its predecessor just resend the whole Sent list?",
      instead:
        "A server resends its whole Sent list to a new successor, which skips the sequence numbers that it has seen.",
      verdict: "works",
      reason:
        "By the Inprocess Requests Invariant (§3.1), the Sent list includes everything that the successor can lack, in order. Sequence numbers make the resend idempotent, so the only cost is bandwidth.",
      changes: "missing",
      unlike: ["missing", "tailAcknowledges"],
    },
  },
  wholeChain: {
    title: "An update needs the whole chain",
    statement: "A client gets no reply while any server lacks its update.",
    section: "§3",
    protects: "oneCopy",
    settings: { crashes: 0 },
    proposal: {
      text: "A majority is enough for Paxos. Could the middle server reply, since most of the chain has the update by then?",
      instead: "The server at which an update reaches a majority of the original chain replies to the client.",
      verdict: "breaks",
      reason:
        "A majority helps only if queries ask a majority too. Here a query asks one server, and the tail is the last to get the update, so it can miss one that has been confirmed.",
      changes: "tailReplies",
    },
  },
  tailAnswers: {
    title: "The reply comes from the tail",
    statement: "The tail replies to the client directly.",
    section: "§3",
    protects: "oneCopy",
    proposal: {
      text: "Clients would rather talk to one server. Why not have the head reply, once the acknowledgement has come back up the chain?",
      instead: "The head replies to an update when the tail's acknowledgement reaches it.",
      verdict: "works",
      reason:
        "The update has still reached the tail before the client hears of it, which is all that §3 needs. The reply takes longer, and may be lost if the head crashes first.",
      changes: "tailReplies",
      unlike: ["tailReplies", "missing"],
    },
  },
};

export const rules: Readonly<Record<ChainTypes["rule"], Rule<ChainTypes>>> = {
  tailReplies: {
    title: "Only the tail replies to updates",
    section: "§3",
    protects: "oneCopy",
    cause: causes.tailReplies,
    settings: { crashes: 0 },
    statement: "A client gets its reply only once the update has reached the tail.",
    withoutIt: "the head replies immediately.",
  },
  tailReads: {
    title: "Only the tail serves queries",
    section: "§3",
    protects: "oneCopy",
    cause: causes.tailReads,
    settings: { crashes: 0 },
    statement: "Every query goes to the tail.",
    withoutIt: "any server answers from its own replica.",
  },
  missing: {
    title: "Missing updates are sent first",
    section: "§3.1",
    inPaper: { phrase: "only after those have been sent" },
    protects: "oneCopy",
    cause: causes.missing,
    statement: "A server first sends a new successor the updates that it has missed.",
    withoutIt: "only new updates are forwarded.",
  },
  crashed: {
    title: "Only crashed servers are removed",
    section: "§3",
    inPaper: { phrase: "halted state can be detected" },
    protects: "oneCopy",
    cause: causes.crashed,
    settings: { crashes: 0 },
    statement: "Servers are fail-stop, so the master never mistakes a live server for a dead one.",
    withoutIt: "the master can remove a server that is still running.",
  },
  ...proposals,
};
