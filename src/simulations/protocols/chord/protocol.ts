// Stoica and others, “Chord: A Scalable Peer-to-peer Lookup Protocol”, IEEE/ACM ToN 2003, §IV.
import type { Handlers, NodeId, Run } from "../lab-kit";
import { why } from "./reasons";
import {
  type ChordNode,
  type ChordTypes,
  fingerTable,
  type Here,
  isBetween,
  joiningNode,
  type Query,
  ringIdOf,
  SUCCESSOR_LIST_LENGTH,
  timers,
} from "./state";

/** §IV.E.3: a node keeps a successor list of the next few nodes. Without the rule, it knows only the next one. */
const truncateSuccessors = (successors: readonly NodeId[], { rules }: Run<ChordTypes>): readonly NodeId[] =>
  successors.slice(0, rules.list ? SUCCESSOR_LIST_LENGTH : 1);

export function initialRing({ nodes, rules }: Run<ChordTypes>): readonly NodeId[] {
  const ringOfTwo = [0, Math.floor(nodes.length / 2)].flatMap((at) => nodes[at] ?? []);
  // A successor list has two entries, and the initial ring has more nodes than that: all but the one that joins later.
  // Without the rule, the ring starts with only two nodes, so each one's list wraps round to itself.
  const largerRing = nodes.filter((id) => id !== joiningNode);
  return rules.first ? largerRing : ringOfTwo;
}

// §IV.D, Figure 5: find_successor and closest_preceding_node, with retries around failures (§IV.E.3).

/** Returns the closest preceding finger. `fingers` must be in clockwise order. */
const closestPrecedingFinger = (id: number, fingers: readonly NodeId[], self: NodeId): NodeId | undefined =>
  fingers.findLast((other) => isBetween(ringIdOf(self), ringIdOf(other), id));

/** Timeouts in ms. A hop's exceeds one round trip, and a lookup's exceeds a walk around the whole ring. */
const HOP_TIMEOUT = 100;
const LOOKUP_TIMEOUT = 500;

const mayRetry = ({ timeouts }: ChordNode, { settings }: Here): boolean =>
  settings.retries && timeouts < settings.timeouts;
const countTimeout = (state: ChordNode): ChordNode => ({ ...state, timeouts: state.timeouts + 1 });

/**
 * Answers if the identifier lies between this node and its successor, and otherwise forwards the query to the closest
 * preceding finger. Skips the nodes in `tried`, which have failed to acknowledge this query.
 */
function findSuccessor(state: ChordNode, { id, asker }: Query, here: Here, tried: readonly NodeId[] = []): ChordNode {
  const successors = state.successors.filter((other) => !tried.includes(other));
  const fingers = [...new Set(state.fingers)].filter((other) => !tried.includes(other));
  const [successor] = successors;
  const { self } = here;
  if (successor === undefined) {
    why.abandonsLookup(here);
    return state;
  }
  if (id !== ringIdOf(successor) && !isBetween(ringIdOf(self), id, ringIdOf(successor))) {
    const finger = closestPrecedingFinger(id, fingers, self);
    const next = finger ?? successor;
    here.send(next, { type: "FindSuccessor", id, asker });
    why.forwards({ id, asker }, finger, next, fingers, tried, here);
    if (!mayRetry(state, here)) return state;
    here.setTimer(timers.hop, HOP_TIMEOUT);
    return { ...state, forwarded: { id, asker, tried: [...tried, next] } };
  }
  if (asker === self) return receiveAnswer(state, id, successors, here, true);
  here.send(asker, { type: "Successor", id, successors });
  const isNewcomer = id === ringIdOf(asker);
  if (here.rules.order || !isNewcomer) why.answers(id, asker, successor, here);
  else why.adoptsEarly(asker, here);
  // [order] No node points to a newcomer before the newcomer has found its own successor. Without the rule, the node
  // that answers the newcomer's lookup makes it its successor at once.
  if (!here.rules.order && isNewcomer) return withSuccessor(state, asker, successors, here);
  return state;
}

const withSuccessor = (state: ChordNode, first: NodeId, rest: readonly NodeId[], here: Here): ChordNode => ({
  ...state,
  successors: truncateSuccessors([first, ...rest], here),
});

/** Completes a lookup for a key, or the node's own join. `isLocal` means that the node found the answer itself. */
function receiveAnswer(
  state: ChordNode,
  id: number,
  successors: readonly NodeId[],
  here: Here,
  isLocal = false,
): ChordNode {
  const isJoin = id === ringIdOf(here.self);
  // A retried join can be answered twice.
  if (isJoin && state.joined) return state;
  // The ring may still list a returning node, which cannot be its own successor.
  const others = successors.filter((other) => other !== here.self);
  if (isJoin && state.hasReturned && (others.length === 0 || !state.joining)) return state;
  // The answer to a lookup from before a crash does not end the wait to join.
  if (here.settings.retries && (isJoin || !state.joining)) here.clearTimer(timers.lookup);
  if (!isJoin) {
    why.findsOwner(id, successors, isLocal, here);
    return { ...state, lookup: { key: id, found: successors[0] ?? here.self } };
  }
  why.joins(here);
  return {
    ...state,
    joining: false,
    joined: true,
    successors: truncateSuccessors(state.hasReturned ? others : successors, here),
  };
}

function startLookup(state: ChordNode, key: number, here: Here): ChordNode {
  if (mayRetry(state, here)) here.setTimer(timers.lookup, LOOKUP_TIMEOUT);
  return findSuccessor({ ...state, lookup: { key, found: null } }, { id: key, asker: here.self }, here);
}

/** A node that is not on the ring withholds its acknowledgement, so that the sender tries another. */
function receiveQuery(state: ChordNode, { id, asker }: Query, from: NodeId, here: Here): ChordNode {
  const next = findSuccessor(state, { id, asker }, here);
  if (here.settings.retries && state.joined) here.send(from, { type: "Ack", id, asker });
  return next;
}

function receiveAck(state: ChordNode, { id, asker }: Query, from: NodeId, here: Here): ChordNode {
  const { forwarded } = state;
  if (forwarded?.id !== id || forwarded.asker !== asker || forwarded.tried.at(-1) !== from) return state;
  here.clearTimer(timers.hop);
  return { ...state, forwarded: null };
}

const retryHop = ({ forwarded, ...rest }: ChordNode, here: Here): ChordNode =>
  forwarded ? findSuccessor(countTimeout({ ...rest, forwarded: null }), forwarded, here, forwarded.tried) : rest;

/** Restarts the node's own lookup or join, whose answer may have been lost. */
const retryLookup = (state: ChordNode, here: Here): ChordNode =>
  state.lookup && !state.joining
    ? startLookup(countTimeout(state), state.lookup.key, here)
    : startJoin(countTimeout(state), here);

// §IV.E.1, Figure 6: join, stabilize and notify.

/** Asks a member of the initial ring to find this node's successor. Each retry asks the next member. */
function startJoin(state: ChordNode, here: Here): ChordNode {
  const members = initialRing(here).filter((id) => id !== here.self);
  const contact = members[state.timeouts % members.length];
  if (contact !== undefined) here.send(contact, { type: "FindSuccessor", id: ringIdOf(here.self), asker: here.self });
  if (mayRetry(state, here)) here.setTimer(timers.lookup, LOOKUP_TIMEOUT);
  return { ...state, started: true, joining: true };
}

/** Asks the successor for its predecessor. A node that is its own successor needs no message. */
function stabilize(state: ChordNode, here: Here): ChordNode {
  const [successor] = state.successors;
  if (successor === undefined) return { ...state, waiting: null };
  if (successor === here.self) return reconcile(state, successor, state.predecessor, state.successors, here);
  here.send(successor, { type: "GetPredecessor" });
  if (state.timeouts < here.settings.timeouts) here.setTimer(timers.successor, 150);
  why.stabilizes(successor, here);
  return { ...state, waiting: successor };
}

/** Adopts the successor's predecessor if it is closer, refreshes the successor list, and notifies the successor. */
function reconcile(
  state: ChordNode,
  successor: NodeId,
  closer: NodeId | null,
  successorList: readonly NodeId[],
  here: Here,
): ChordNode {
  const { self } = here;
  const isCloser = closer !== null && isBetween(ringIdOf(self), ringIdOf(closer), ringIdOf(successor));
  const successors = truncateSuccessors(isCloser ? [closer, successor] : [successor, ...successorList], here);
  const [next = self] = successors;
  if (!isCloser && successors.length > 1) why.refreshesList(here);
  if (next !== self) here.send(next, { type: "Notify" });
  why.reconciles(successor, isCloser ? closer : null, next, successors, here);
  return { ...state, waiting: null, successors };
}

/** Replaces an unresponsive successor with the next entry in the successor list (§IV.E.3). */
function giveUp(state: ChordNode, here: Here): ChordNode {
  const { waiting: failed } = state;
  if (failed === null) return state;
  const isOther = (id: NodeId | null): boolean => id !== failed;
  const { settings, rules } = here;
  const listed = state.successors.filter(isOther);
  const fingers = state.fingers.filter(isOther);
  // With its list exhausted, a node starts from its nearest finger, and stabilisation walks back from there.
  const successors = listed.length === 0 && settings.repair && rules.list ? fingers.slice(0, 1) : listed;
  const [next] = successors;
  const predecessor = isOther(state.predecessor) ? state.predecessor : null;
  why.fallsBack(listed, next, here);
  if (listed.length > 0) why.usesList(here);
  const after = stabilize({ ...state, successors, fingers, predecessor, timeouts: state.timeouts + 1 }, here);
  if (settings.repair && predecessor !== null) here.send(predecessor, { type: "Changed" });
  return after;
}

/** Runs the round of stabilisation that would sooner or later have noticed a change at the successor. */
const checkSuccessor = (state: ChordNode, changed: NodeId, here: Here): ChordNode =>
  state.successors[0] === changed && state.waiting === null ? stabilize(state, here) : state;

export const handlers: Handlers<ChordTypes> = {
  init: () => ({
    started: false,
    joining: false,
    joined: false,
    successors: [],
    predecessor: null,
    fingers: [],
    waiting: null,
    lookup: null,
    lookups: 0,
    rounds: 0,
    timeouts: 0,
    isFounder: false,
    joinedBefore: null,
    answered: null,
  }),
  volatile: ["joining", "joined", "successors", "predecessor", "fingers", "waiting", "lookup"],
  onCrash: ({ predecessor, successors: [successor] }, self, { settings }) =>
    [...new Set([predecessor, successor])].flatMap((id) =>
      settings.repair && id && id !== self ? [{ to: id, message: { type: "Failed" } }] : [],
    ),
  onStart: (state, here) => {
    const first = initialRing(here);
    const at = first.indexOf(here.self);
    if (state.started || at < 0) return state;
    const after = (steps: number): NodeId => first[(at + steps + first.length) % first.length] ?? here.self;
    return {
      ...state,
      started: true,
      joined: true,
      successors: truncateSuccessors([after(1), after(2)], here),
      predecessor: after(-1),
      fingers: here.settings.fingers ? fingerTable(here.self, first) : [],
    };
  },
  requests: ({ started, joined, successors, predecessor, waiting, lookup, lookups, rounds }, _, { settings }) => [
    ...(started ? [] : [{ type: "join" } as const]),
    ...(joined && lookup?.found !== null && successors.length > 0 && lookups < settings.lookups
      ? [{ type: "lookup", key: Number(settings.key) } as const]
      : []),
    ...(successors.length > 0 && waiting === null && rounds < settings.rounds ? [{ type: "stabilize" } as const] : []),
    ...(predecessor !== null && rounds < settings.rounds ? [{ type: "check" } as const] : []),
  ],
  onRequest: (state, request, here) => {
    switch (request.type) {
      case "join":
        return startJoin(state.started ? { ...state, hasReturned: true } : state, here);
      case "lookup":
        return startLookup({ ...state, lookups: state.lookups + 1 }, request.key, here);
      case "stabilize":
        return stabilize({ ...state, rounds: state.rounds + 1 }, here);
      case "check":
        return { ...state, predecessor: null, rounds: state.rounds + 1 };
    }
  },
  onTimer: (state, timer, here) => {
    if (timer === timers.hop) return retryHop(state, here);
    return timer === timers.lookup ? retryLookup(state, here) : giveUp(state, here);
  },
  onMessage: {
    FindSuccessor: receiveQuery,
    Ack: receiveAck,
    Successor: (state, { id, successors }, _, here) => receiveAnswer(state, id, successors, here),
    GetPredecessor: ({ joined, predecessor, successors }, _, from, here) => {
      if (joined) here.send(from, { type: "Predecessor", predecessor, successors });
    },
    Predecessor: (state, { predecessor, successors }, from, here) => {
      if (state.waiting !== from) {
        why.ignoresLateReply(from, here);
        return;
      }
      here.clearTimer(timers.successor);
      return reconcile(state, from, predecessor, successors, here);
    },
    /** Figure 6, notify: adopts the sender as predecessor if it is closer than the current one. */
    Notify: (state, _, from, here) => {
      const { predecessor } = state;
      const isCloser = predecessor === null || isBetween(ringIdOf(predecessor), ringIdOf(from), ringIdOf(here.self));
      if (!state.joined || !isCloser) return state;
      why.adoptsPredecessor(here);
      return { ...state, predecessor: from };
    },
    /** Figure 6, check_predecessor. With Changed, this stands in for the periodic timer. */
    Failed: (state, _, from, here) =>
      checkSuccessor(state.predecessor === from ? { ...state, predecessor: null } : state, from, here),
    Changed: (state, _, from, here) => checkSuccessor(state, from, here),
  },
};
