// The rules that the user can switch off, and the changes that a reader might propose.
import { cue, type Rule } from "../lab-kit";
import type { PbftTypes, Proposals, Rules } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<PbftTypes>>> = {
  quorum: {
    title: "Wait for a quorum",
    section: "§4.2",
    protects: "agreement",
    cause: causes.quorum,
    settings: { liar: "R0", views: 0 },
    statement:
      "Each phase needs matching votes from three of the four replicas, so any two quorums share a correct replica.",
    withoutIt: "two votes are enough.",
  },
  once: {
    title: "Accept one request per sequence number",
    section: "§4.2",
    inPaper: { phrase: "has not accepted a pre-prepare message", clause: "it has not accepted" },
    protects: "prepared",
    cause: causes.once,
    settings: { liar: "R0", views: 0 },
    statement: "Within a view, a backup accepts only one pre-prepare for each sequence number.",
    withoutIt: "it accepts a conflicting one too.",
  },
  commit: {
    title: "Execute after the commit phase",
    section: "§4.2",
    protects: "agreement",
    cause: causes.commit,
    statement: "A replica executes a request only once it knows that a quorum has prepared it.",
    withoutIt: "it executes as soon as the request is prepared locally.",
  },
  carry: {
    title: "Re-propose prepared requests",
    section: "§4.4",
    protects: "agreement",
    cause: causes.carry,
    statement: "A new primary must re-propose a prepared request, because some replica may have executed it.",
    withoutIt: "it ignores what the other replicas report.",
  },
  proof: {
    title: "View changes carry proof",
    section: "§4.4",
    inPaper: { phrase: "valid prepare messages signed by different" },
    protects: "agreement",
    cause: causes.proof,
    statement: "A replica that reports a prepared request must include the signed messages that prove it.",
    withoutIt: "the new primary believes every report.",
  },
  replies: {
    title: "The client waits for matching replies",
    section: "§4.1",
    inPaper: { phrase: "replies with valid signatures from different" },
    protects: "result",
    cause: causes.replies,
    settings: { clients: "one", views: 0 },
    statement: "At most one replica is faulty, so two matching replies include a correct one.",
    withoutIt: "the client accepts the first reply.",
  },
  signature: {
    title: "Verify the client's signature",
    section: "§4.2",
    inPaper: { phrase: "the signatures in the request", after: "the signatures in", before: "the pre-prepare" },
    protects: "requested",
    cause: causes.signature,
    settings: { liar: "R0", clients: "one", views: 0 },
    statement: "A backup accepts a pre-prepare only if a client has signed the request.",
    withoutIt: "it accepts any request.",
  },
};

/** Each proposal is adopted by switching off the rule that it would replace. */
export const proposals: Readonly<Record<Proposals, Rule<PbftTypes>>> = {
  checkNewView: {
    title: "Backups check the new view",
    statement: "A backup repeats the new primary's calculation from the view-change messages.",
    section: "§4.4",
    protects: "agreement",
    settings: { liar: "R1" },
    proposal: {
      text: "The new primary has already gone through the view-change messages. Why should every backup repeat its calculation?",
      instead:
        "A backup accepts any signed request that a new-view message proposes, without comparing it with the view-change messages.",
      verdict: "breaks",
      reason:
        "The new primary may be the faulty replica. It then proposes a different request from the one that a correct replica has already executed.",
      changes: "carry",
      play: { liar: "R1" },
      script: [
        cue.request("R0", { type: "ask" }),
        cue.timer("R2"),
        cue.deliver("ViewChange", "R2", "R1"),
        cue.deliver("PrePrepare", "R0", "R3"),
        cue.deliver("Prepare", "R3", "R0"),
        cue.deliver("Commit", "R0", "R3"),
        cue.timer("R0"),
        cue.deliver("Commit", "R3", "R0"),
        cue.deliver("ViewChange", "R0", "R3"),
        cue.deliver("ViewChange", "R0", "R1"),
        ...["R0", "R3"].flatMap((to) => [
          cue.request("R1", { type: "tell", to, operation: "y" }),
          cue.deliver("NewView", "R1", to),
        ]),
        cue.deliver("Prepare", "R0", "R3"),
        cue.deliver("Prepare", "R3", "R0"),
        cue.deliver("Commit", "R3", "R0"),
      ],
    },
  },
  ownCertificate: {
    title: "Prepare before executing",
    statement: "A replica executes a request only if it is prepared itself and has a quorum of commits.",
    section: "§4.2",
    protects: "agreement",
    settings: { drops: 2 },
    proposal: {
      text: "A replica has the request but missed the prepares. Could it execute anyway, on commits from 2f + 1 other replicas?",
      instead:
        "A replica executes a pre-prepared request in its turn once 2f + 1 others (here, all three) have sent matching commits.",
      verdict: "works",
      reason:
        "Those commits show that at least f + 1 correct replicas are prepared, which is the paper's committed predicate (§4.2). Every view change hears from one of them, so the executing replica's own certificate adds nothing.",
      changes: "commit",
      unlike: ["quorum"],
    },
  },
};
