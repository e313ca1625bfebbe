// The rules that the user can switch off.
import type { Rule } from "../lab-kit";
import type { RegisterTypes } from "./state";
import { explainDisjointQuorums, explainMissingWriteBack } from "./violations";

export const rules: Readonly<Record<RegisterTypes["rule"], Rule<RegisterTypes>>> = {
  majority: {
    title: "A quorum is a majority",
    section: "§4",
    protects: "linearizable",
    settings: { nodes: 4 },
    cause: explainDisjointQuorums,
    statement: "Each phase waits for a majority of the replicas, so any two quorums overlap.",
    withoutIt: "half of the replicas are enough.",
  },
  writeBack: {
    title: "Readers write back",
    section: "§4",
    protects: "linearizable",
    settings: { operations: 2 },
    cause: explainMissingWriteBack,
    statement: "Before it returns a value, a read writes that value back to a quorum.",
  },
};
