// The ring's invariants, descriptions of their violations, and why each rule prevents them.
import { type Counterexample, joinList, type NodeId } from "../lab-kit";
import {
  type ChordNode,
  type ChordTypes,
  identifierSpaceSize,
  ringIdOf,
  successorOf,
  SUCCESSOR_LIST_LENGTH,
} from "./state";

type NodeStates = Readonly<Record<NodeId, ChordNode>>;

/** Returns the first live entry in a node's successor list. */
export const firstLiveSuccessor = (all: NodeStates, id: NodeId): NodeId | undefined =>
  all[id]?.successors.find((other) => all[other]?.joined || (all[other]?.joining && !all[other].hasReturned));

const members = (all: NodeStates): readonly NodeId[] => Object.keys(all).filter((id) => all[id]?.joined);

/** Returns the members with no live successor, or whose successor has not finished joining. */
export const strandedNodes = (all: NodeStates): readonly NodeId[] =>
  members(all).filter((id) => !all[firstLiveSuccessor(all, id) ?? ""]?.joined);

/** Returns the cycles that each node's first live successor forms, as Zave defines the ring. */
export const successorCycles = (all: NodeStates): readonly (readonly NodeId[])[] =>
  members(all).flatMap((id) => {
    const visited: NodeId[] = [];
    let at: NodeId | undefined = id;
    while (at !== undefined && !visited.includes(at)) {
      visited.push(at);
      at = firstLiveSuccessor(all, at);
    }
    // Report each cycle only once, from its first member.
    return at === id && members(all).find((one) => visited.includes(one)) === id ? [visited] : [];
  });

export const describeSplitRing = (all: NodeStates): string => {
  const [one = [], ...others] = successorCycles(all);
  if (one.length === 0) return "The successor pointers no longer form a ring.";
  return `The ring has split: lookups from ${joinList(one)} can no longer reach ${joinList(others.flat())}.`;
};

/** Finds a node on a ring whose successor lies beyond another node of that ring. */
export const findSkip = (all: NodeStates) =>
  successorCycles(all).flatMap((ring) =>
    ring.flatMap((node) => {
      const [next, skipped] = [firstLiveSuccessor(all, node), successorOf(ringIdOf(node) + 1, ring)];
      return next === skipped ? [] : { node, next, skipped };
    }),
  )[0];

/**
 * Finds a lookup whose answer lies beyond a founder that has never failed. Chord promises no more than that, because
 * until stabilisation ends, an answer can miss a newcomer or name a node that has failed.
 */
export function findWrongAnswer(all: NodeStates) {
  const founders = Object.keys(all).filter((id) => all[id]?.isFounder);
  for (const [asker, { lookup }] of Object.entries(all)) {
    if (!lookup?.found) continue;
    const owner = successorOf(lookup.key, [...founders, lookup.found]);
    if (owner !== lookup.found) return { asker, owner, ...lookup };
  }
  return undefined;
}

export const describeMissingSuccessor = (all: NodeStates): string => {
  const [first = ""] = strandedNodes(all);
  const next = firstLiveSuccessor(all, first);
  const heir = successorOf(ringIdOf(first) + 1, members(all)) ?? first;
  return next === undefined
    ? `${first} has no live successor, so keys ${(ringIdOf(first) + 1) % identifierSpaceSize} to ${ringIdOf(heir)} may be misrouted.`
    : `${first} now forwards lookups to ${next}, which knows no other node and cannot answer them.`;
};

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
