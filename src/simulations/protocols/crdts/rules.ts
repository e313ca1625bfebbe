// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import { isSetType } from "./protocol";
import type { CrdtTypes } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<CrdtTypes["rule"], Rule<CrdtTypes>>> = {
  tags: {
    title: "A removal deletes only what it has seen",
    section: "§3.3.5",
    inPaper: { phrase: "unique tags observed at the source", clause: "observed at", before: "are removed" },
    applies: ({ type }) => isSetType(type),
    protects: "same",
    cause: causes.tags,
    statement: "Every addition has a unique tag, and a removal deletes only the tags that its author has seen.",
    withoutIt: "a removal deletes every tag.",
  },
  causal: {
    title: "Operations arrive in causal order",
    section: "§2.2.2",
    applies: ({ type }) => isSetType(type),
    protects: "same",
    cause: causes.causal,
    statement:
      "A replica buffers an operation until it has applied everything that the author had seen. That suffices for every type in the paper, though some need less.",
    withoutIt: "operations are applied on arrival.",
  },
  tombstones: {
    title: "A 2P-Set remembers what was removed",
    section: "§3.3.2",
    applies: ({ type }) => isSetType(type),
    protects: "same",
    cause: causes.tombstones,
    settings: { type: "2p-set" },
    statement: "A 2P-Set keeps a tombstone for every removed element.",
    withoutIt: "a removal leaves no trace.",
  },
  own: {
    title: "Each replica has its own count",
    section: "§3.1.2",
    inPaper: { phrase: "each source replica is assigned" },
    applies: ({ type }) => type === "counter",
    protects: "counted",
    cause: causes.own,
    settings: { type: "counter" },
    statement: "A counter's value is the sum of one count per replica.",
    withoutIt: "all replicas increment one shared count.",
  },
  merge: {
    title: "Merging takes the maximum",
    section: "§3.1.2",
    applies: ({ type }) => type === "counter",
    protects: "counted",
    cause: causes.merge,
    settings: { type: "counter" },
    statement: "Taking the maximum of each count is idempotent, so a state can safely arrive twice.",
    withoutIt: "merging sums the counts.",
  },
};
