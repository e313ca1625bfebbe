// The ring's invariants, as Zave defines them, and the history that lookups are judged on.
import type { Assumption, HistoryVariables, LocalStep, NodeId, Run, Step } from "../lab-kit";
import { initialRing } from "./protocol";
import { type ChordNode, type ChordTypes, ringIdOf, successorOf, timers } from "./state";

export type NodeStates = Readonly<Record<NodeId, ChordNode>>;

/** Returns the first live entry in a node's successor list. */
export const firstLiveSuccessor = (all: NodeStates, id: NodeId): NodeId | undefined =>
  all[id]?.successors.find((other) => all[other]?.joined || (all[other]?.joining && !all[other].hasReturned));

export const members = (all: NodeStates): readonly NodeId[] => Object.keys(all).filter((id) => all[id]?.joined);

/** Returns the members with no live successor, or whose successor has not finished joining. */
export const strandedNodes = (all: NodeStates): readonly NodeId[] =>
  members(all).filter((id) => !all[firstLiveSuccessor(all, id) ?? ""]?.joined);

/** Returns the first member in a node's successor list, which Zave calls its best successor. */
const bestSuccessor = (all: NodeStates, id: NodeId): NodeId | undefined =>
  all[id]?.successors.find((other) => all[other]?.joined);

/** Returns the cycles that the best successors form, as Zave defines the ring. */
export const successorCycles = (all: NodeStates): readonly (readonly NodeId[])[] =>
  members(all).flatMap((id) => {
    const visited: NodeId[] = [];
    let at: NodeId | undefined = id;
    while (at !== undefined && !visited.includes(at)) {
      visited.push(at);
      at = bestSuccessor(all, at);
    }
    // Report each cycle only once, from its first member.
    return at === id && members(all).find((one) => visited.includes(one)) === id ? [visited] : [];
  });

/** A cycle is broken if one of its nodes sends lookups to a newcomer that cannot pass them on. */
export function hasOneRing(all: NodeStates): boolean {
  const [ring, another] = successorCycles(all);
  return !!ring && !another && ring.every((id) => firstLiveSuccessor(all, id) === bestSuccessor(all, id));
}

/** Finds a node on a ring whose successor lies beyond another node of that ring. */
export const findSkip = (all: NodeStates) =>
  successorCycles(all).flatMap((ring) =>
    ring.flatMap((node) => {
      const next = bestSuccessor(all, node);
      const skipped = successorOf(ringIdOf(node) + 1, ring);
      return next === skipped ? [] : { node, next, skipped };
    }),
  )[0];

/**
 * Finds a lookup whose answer lies beyond a founder that has never failed. Chord promises no more than that, because
 * until stabilisation ends, an answer can miss a newcomer or name a node that has failed.
 */
export function findWrongAnswer(all: NodeStates) {
  const founders = Object.keys(all).filter((id) => all[id]?.isFounder);
  for (const [node, { lookup, joinedBefore, answered }] of Object.entries(all)) {
    // A join is a lookup of the node's own identifier.
    const join = { key: ringIdOf(node), found: joinedBefore };
    for (const answer of [lookup, join, answered]) {
      if (!answer?.found) continue;
      const owner = successorOf(answer.key, [...founders, answer.found]);
      if (owner === answer.found) continue;
      const asker = answer === answered ? answered.asker : node;
      return { ...answer, asker, owner, isJoin: answer.key === ringIdOf(asker), hasArrived: answer !== answered };
    }
  }
  return undefined;
}

/**
 * Keeps the answer that a step sends, so that it is judged even if it is lost or the skipped node fails meanwhile. One
 * that skips no node of the initial ring cannot be wrong, and is left out to keep the checker's states few.
 */
function trackAnswer(past: ChordNode["answered"], step: LocalStep<ChordTypes>): ChordNode["answered"] {
  if (step.settings.lookups === 0) return past;
  for (const { to, message } of step.sent) {
    if (message.type !== "Successor") continue;
    const [found = to] = message.successors;
    if (successorOf(message.id, [...initialRing(step), found]) !== found) return { asker: to, key: message.id, found };
  }
  return past;
}

export const historyVariables: HistoryVariables<ChordTypes> = {
  isFounder: (past, { kind, after }) => (past || kind === "start") && after.joined,
  joinedBefore: (past, { message, before, after, settings }) =>
    settings.lookups > 0 && message && !before.joined && after.joined ? (after.successors[0] ?? null) : past,
  answered: trackAnswer,
};

/** Returns whether a timeout gives up on a successor that is still on the ring. */
function suspectsLiveSuccessor({ node = "", timer, previous }: Step<ChordTypes>): boolean {
  const { waiting, forwarded, successors } = previous.stateOf(node);
  const suspect = timer === timers.successor ? waiting : timer === timers.hop ? forwarded?.tried.at(-1) : undefined;
  return successors.some((id) => id === suspect && previous.stateOf(id).joined);
}

export const assumptions = ({ rules }: Run<ChordTypes>): Readonly<Record<string, Assumption<ChordTypes> | false>> => ({
  // The shortest runs that break a ring which starts too small use mistaken timeouts, and must not be excused.
  accurate: rules.first && {
    that: "no node times out on a successor that is still running",
    excludes: ["timer"],
    when: suspectsLiveSuccessor,
  },
  // One failure never exhausts a list, so a node that is stranded by the first is not excused.
  survivor: rules.first &&
    rules.list && {
      that: "every successor list keeps a live entry",
      section: "§IV.E.3",
      excludes: ["crash", "deliver", "timer"],
      when: ({ states }, { steps }) =>
        strandedNodes(states).length > 0 && steps.filter(({ kind }) => kind === "crash").length > 1,
    },
});
