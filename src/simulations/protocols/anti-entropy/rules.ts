// The rules that can be switched off, and the changes that a reader might propose.
import type { Rule } from "../lab-kit";
import type { AntiEntropyTypes, Proposals, Rules } from "./state";
import { causes } from "./violations";

const proposals: Readonly<Record<Proposals, Rule<AntiEntropyTypes>>> = {
  comparePush: {
    title: "Compare again on a push",
    statement: "A replica stores a pushed value only if its version is later than the one that it holds.",
    section: "entropy.go, § Push",
    protects: "forward",
    settings: { writes: 2 },
    proposal: {
      text: "The peer has just compared versions, and asked for exactly these keys. Why should it compare them again when they arrive?",
      instead: "A replica stores every value in a push. It still compares the values that a pull returns.",
      verdict: "breaks",
      reason:
        "The comparison is out of date by the time the push arrives. The peer may have taken a write of its own in between, which the pushed value then overwrites.",
      changes: "later",
      play: { own: false },
    },
  },
  currentSession: {
    title: "Replies belong to their session",
    statement: "A replica that has abandoned a session ignores any reply to it.",
    section: "client.go, § timeout",
    protects: "forward",
    proposal: {
      text: "A reply turns up long after its session timed out. Could the replica still use the values in it?",
      instead: "A replica merges the values in a late reply in the usual way, and pushes nothing back.",
      verdict: "works",
      reason:
        "Merging keeps the later of two versions, so it is commutative and idempotent, and the age of a message does not matter. That is why state-based replication tolerates delay and duplication (Shapiro et al., “Conflict-free Replicated Data Types”, 2011).",
      changes: "dial",
      play: { own: false },
      unlike: ["later", "alike"],
    },
  },
};

export const rules: Readonly<Record<Rules | Proposals, Rule<AntiEntropyTypes>>> = {
  dial: {
    title: "Connect before each session",
    section: "entropy.go, § AntiEntropy",
    protects: "patient",
    settings: { drops: 1 },
    statement: "A replica first connects to its peer, and abandons the session after a timeout.",
    withoutIt: "it sends its request directly and waits indefinitely.",
    cause: causes.dial,
  },
  alike: {
    title: "The same version wins everywhere",
    section: "entry.go, § Greater",
    protects: "shared",
    statement:
      "When two versions have the same counter, every replica prefers the one whose writer has the higher Precedence ID.",
    withoutIt: "each replica keeps its own.",
    cause: causes.alike,
  },
  later: {
    title: "Accept only later versions",
    section: "entropy.go, § PutEntry",
    protects: "forward",
    settings: { writes: 2 },
    statement: "A replica replaces a value only with a later version.",
    withoutIt: "it accepts whatever arrives.",
    cause: causes.later,
  },
  push: {
    title: "Send what the peer asks for",
    section: "entropy.go, § Push",
    protects: "shared",
    statement: "If the peer is behind, it requests the newer values and the initiator pushes them.",
    withoutIt: "values flow only to the initiator.",
    cause: causes.push,
  },
  ...proposals,
};
