// What each violation says and marks, and how a missing rule caused it.
import {
  type Counterexample,
  type Definition,
  joinList,
  type NodeId,
  type Snapshot,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import {
  findSkip,
  findWrongAnswer,
  firstLiveSuccessor,
  hasOneRing,
  members,
  type NodeStates,
  strandedNodes,
  successorCycles,
} from "./properties";
import { type ChordTypes, identifierSpaceSize, ringIdOf, SUCCESSOR_LIST_LENGTH, successorOf } from "./state";

/** Returns two nodes on different rings whose lookups have found different owners. */
export function disagreeing(
  rings: readonly (readonly NodeId[])[],
  { stateOf }: Snapshot<ChordTypes>,
): readonly NodeId[] {
  const askers = rings.flatMap((one) => one.find((node) => stateOf(node).lookup?.found) ?? []).slice(0, 2);
  return new Set(askers.map((node) => stateOf(node).lookup?.found)).size > 1 ? askers : [];
}

function describeSplitRing(world: Snapshot<ChordTypes>): string | ViolationReport {
  const rings = successorCycles(world.states);
  const [one, ...others] = rings;
  if (!one || others.length === 0) return "The successor pointers no longer form a ring.";
  const answers = disagreeing(rings, world).map((node) => `${node} answer`);
  const text =
    answers.length > 0
      ? "The rings disagree about who has the key."
      : `No pointer leads from ${one[0]} to ${others[0]?.[0]}.`;
  return {
    sentence: `The ring has split: lookups from ${joinList(one)} can no longer reach ${joinList(others.flat())}.`,
    callout: { title: `There are ${others.length > 1 ? rings.length : "two"} rings`, text },
    on: answers.length > 0 ? answers : rings.flat(),
    conflict: answers.length > 0,
  };
}

export const describeMissingSuccessor = (all: NodeStates): string => {
  const [first = ""] = strandedNodes(all);
  const next = firstLiveSuccessor(all, first);
  const heir = successorOf(ringIdOf(first) + 1, members(all)) ?? first;
  return next === undefined
    ? `${first} has no live successor, so keys ${(ringIdOf(first) + 1) % identifierSpaceSize} to ${ringIdOf(heir)} may be misrouted.`
    : `${first} now forwards lookups to ${next}, which knows no other node and cannot answer them.`;
};

/** Says what the first stranded node has lost, and what it can do about it. */
function reportStranded({ states, stateOf, settings, rules }: Violation<ChordTypes>): ViolationReport {
  const [node = ""] = strandedNodes(states);
  const next = firstLiveSuccessor(states, node);
  const hasFinger = stateOf(node).fingers.some((id) => id !== node && stateOf(id).joined);
  const remedy =
    hasFinger && settings.repair && rules.list
      ? "It falls back on a finger, and stabilisation works back from there."
      : "It has nothing to fall back on.";
  return {
    sentence: describeMissingSuccessor(states),
    callout: next
      ? { title: "The ring is broken", text: `${node} points to ${next}, which has not joined yet.` }
      : { title: `${node} has lost ${rules.list ? "both its successors" : "its only successor"}`, text: remedy },
    on: [node],
  };
}

export const causes: Record<ChordTypes["rule"], (last: Counterexample<ChordTypes>) => string> = {
  list: (last) => {
    const [first = ""] = strandedNodes(last.states);
    const [successor = ""] = last.states[first]?.successors ?? [];
    const [next = ""] = last.initial.states[successor]?.successors ?? [];
    return `${successor} failed, and it was the only successor that ${first} knew. A second entry in the successor list would have led to ${next}.`;
  },
  first: (last) => {
    const first = members(last.initial.states);
    const isolated = successorCycles(last.states).flatMap((ring) => (ring.length === 1 ? ring : []));
    if (isolated.length === 0) return "";
    const pronoun = isolated.length === 1 ? "itself" : "themselves";
    return `The ring began with only ${joinList(first)}, too few to fill successor lists of length ${SUCCESSOR_LIST_LENGTH}. ${joinList(isolated)} therefore listed ${pronoun} too, and fell back on that entry after a timeout.`;
  },
  order: (last) => {
    const all = last.states;
    const [first = ""] = strandedNodes(all);
    const next = firstLiveSuccessor(all, first);
    return next === undefined
      ? ""
      : `${first} adopted ${next} as soon as it asked to join, before ${next} had learnt its own successor.`;
  },
};

export const invariants: Definition<ChordTypes>["invariants"] = {
  answer: {
    title: "Correct lookups: an answer never skips an established node",
    holds: (_, { states }) => !findWrongAnswer(states),
    exercised: ({ lookups }) => lookups > 0,
    violated: (_, { states }) => {
      const { asker, key, found, owner, isJoin, hasArrived } = findWrongAnswer(states) ?? {};
      return `${asker} ${hasArrived ? "was" : "is being"} told that ${found} ${isJoin ? "is its successor" : `has key ${key}`}, although ${owner} comes first and has never failed.`;
    },
  },
  successor: {
    title: "Every member has a successor that has joined and not crashed",
    holds: (_, { states }) => strandedNodes(states).length === 0,
    violated: (_, view) => reportStranded(view),
  },
  one: {
    title: "There is exactly one ring",
    holds: (_, { states }) => hasOneRing(states),
    violated: (_, view) => describeSplitRing(view),
  },
  ordered: {
    title: "Every ring is in the order of its identifiers",
    holds: (_, { states }) => !findSkip(states),
    violated: (_, { states }) => {
      const { node, next, skipped } = findSkip(states) ?? {};
      return `The ring is out of order: it passes from ${node} to ${next} before it reaches ${skipped}.`;
    },
  },
};
