// Van Renesse and Schneider, “Chain Replication for Supporting High Throughput and Availability”, OSDI 2004.
import type { Handlers, NodeId, Run } from "../lab-kit";
import { why } from "./reasons";
import {
  type ChainNode,
  type ChainTypes,
  type Here,
  lastUpdate,
  master,
  type Message,
  nextUpdate,
  queryResult,
  readerName,
  sequenceOf,
} from "./state";

type MessageOf<T extends Message["type"]> = Extract<Message, { readonly type: T }>;

// §3: updates and queries.

/** The timer that runs between applying an update and forwarding it. */
const forwardTimer = "pass on";
const clientOf = (update: number): string => `client ${update}`;
/** Returns the object's value, which is the list of updates applied to it. */
const contentOf = ({ history }: ChainNode): string | null => history.join(", ") || null;

/** Sends a cumulative acknowledgement to the predecessor. */
function acknowledge({ previous }: ChainNode, update: number, here: Here): void {
  if (previous !== null) here.send(previous, { type: "Acknowledgement", update });
}

/** Tells the predecessor that this server has an update, which the tail may still lack. */
function sendReceipt({ previous }: ChainNode, update: number, here: Here): void {
  if (previous !== null) here.send(previous, { type: "Acknowledgement", update, isReceipt: true });
}

/** Only the tail replies to an update, once it has applied it. Without the rule, the head replies as soon as it has. */
const replier = ({ rules }: Here): "head" | "tail" => (rules.tailReplies ? "tail" : "head");

/** Under two of the proposals, another server replies in the tail's place. */
function isDelegated({ previous }: ChainNode, { rules }: Here): boolean {
  return !rules.wholeChain || (!rules.tailAnswers && previous !== null);
}

/** Replies to the clients that sent these updates. */
function replyToClients(updates: readonly number[], here: Here): void {
  if (replier(here) !== "tail" || updates.length === 0) return;
  why.replies(updates, here);
  for (const update of updates) here.respond(null, clientOf(update));
}

/** The head accepts an update. */
function update(server: ChainNode, number: number, here: Here): ChainNode {
  here.invoke("write", contentOf({ ...server, history: [...server.history, number] }), undefined, clientOf(number));
  if (replier(here) === "head") {
    here.respond(null, clientOf(number));
    why.repliesEarly(here);
  }
  return apply(server, [number], here);
}

/** Applies updates and schedules their forwarding. The tail replies to the clients instead. */
function apply(server: ChainNode, updates: readonly number[], here: Here): ChainNode {
  const { next, previous, waiting } = server;
  const history = [...server.history, ...updates];
  // [wholeChain] No client hears of an update before the tail has it. Under the proposal, the middle server replies.
  const isMiddle = here.nodes.indexOf(here.self) === Math.floor(here.nodes.length / 2) && server.life === undefined;
  if (!here.rules.wholeChain && isMiddle) replyToClients(updates, here);

  if (next !== null) {
    if (waiting.length === 0) here.setTimer(forwardTimer, 10);
    // Only the tail originates acknowledgements. Under the proposal, every server does.
    if (!here.rules.tailAcknowledges) sendReceipt(server, lastUpdate({ history }), here);
    why.holdsPending(previous, here);
    return { ...server, history, waiting: [...waiting, ...updates] };
  }
  if (!isDelegated(server, here)) replyToClients(updates, here);
  acknowledge(server, lastUpdate({ history }), here);
  why.completes(updates, here);
  return { ...server, history };
}

/** Addresses updates to the successor's current life, so that it refuses them if it has crashed and rejoined since. */
function sendUpdates({ nextLife: life }: ChainNode, next: NodeId, updates: readonly number[], here: Here): void {
  here.send(next, { type: "Update", updates, ...(life && { life }) });
}

function forward(server: ChainNode, here: Here): ChainNode {
  const { next, waiting, sent } = server;
  if (next === null) return server;
  sendUpdates(server, next, waiting, here);
  return { ...server, waiting: [], sent: [...sent, ...waiting] };
}

function onAcknowledgement(server: ChainNode, message: MessageOf<"Acknowledgement">, _: NodeId, here: Here): ChainNode {
  const { update: done, isReceipt } = message;
  // The tail's acknowledgement travels back along the whole chain.
  if (here.rules.tailAcknowledges) {
    acknowledge(server, done, here);
    why.forgets(done, here);
  }
  const isCovered = (number: number): boolean => sequenceOf(number) <= sequenceOf(done);
  const cleared = { ...server, sent: server.sent.filter((number) => !isCovered(number)) };
  // [tailAnswers] The tail has already replied. Under the proposal, the head does so now.
  if (here.rules.tailAnswers) return cleared;

  // With receipts as well, the head still waits for the tail's acknowledgement, so that has to be passed on.
  const owed = [...(server.unanswered ?? []), ...server.sent.filter(isCovered)];
  if (isReceipt) return { ...cleared, unanswered: owed };
  if (!here.rules.tailAcknowledges) acknowledge(server, done, here);
  if (!isDelegated(server, here)) replyToClients(owed.filter(isCovered), here);
  return { ...cleared, unanswered: server.unanswered?.filter((number) => !isCovered(number)) };
}

const pendingUpdates = ({ sent, waiting }: ChainNode): readonly number[] => [...sent, ...waiting];

function mayRead(server: ChainNode, { rules }: Run<ChainTypes>): boolean {
  // Under two of the proposals, other servers than the tail answer too.
  if (!rules.tailKnowsFirst) return true;
  if (!rules.tailAlone && pendingUpdates(server).length === 0) return true;
  // Only the tail, the server with no next one, answers a query. Without the rule, any server does.
  const isTail = server.next === null;
  return rules.tailReads ? isTail : true;
}

/** Answers a query from the server's own replica. */
function read(server: ChainNode, here: Here): ChainNode {
  const { self, rules } = here;
  // Under one proposal, any server answers, leaving out the updates that are still pending.
  const hidden = rules.tailKnowsFirst ? [] : pendingUpdates(server);
  here.invoke("read", null, undefined, readerName(self));
  const next = { ...server, reads: server.reads + 1, ...(!rules.tailKnowsFirst && { withheld: hidden.length }) };
  here.respond(contentOf({ ...server, history: queryResult(next) }), readerName(self));
  why.answers(server, hidden, here);
  return next;
}

// §3.1: coping with server failures.

/** Splices a server out of the master's chain, linking its neighbours or appointing a new head or tail. */
function spliceOut(state: ChainNode, server: NodeId, hasCrashed: boolean, here: Here): ChainNode {
  const at = state.chain.indexOf(server);
  if (at < 0) return state;
  const before = state.chain[at - 1] ?? null;
  const after = state.chain[at + 1];
  if (after !== undefined) here.send(after, { type: "NewPredecessor", previous: before });
  else if (before !== null) here.send(before, { type: "NewSuccessor", next: null, last: 0 });
  why.splices(server, hasCrashed, here);
  return { ...state, chain: state.chain.filter((id) => id !== server) };
}

/** The tail has failed, so its predecessor takes over and completes the pending updates. */
function becomeTail(server: ChainNode, here: Here): ChainNode {
  const done = [...(server.unanswered ?? []), ...server.sent, ...server.waiting];
  here.clearTimer(forwardTimer);
  // The old tail may already have replied for the updates in `sent`, so reply only for the rest.
  if (!isDelegated(server, here)) replyToClients(here.rules.tailAnswers ? server.waiting : done, here);
  if (done.length > 0) acknowledge(server, lastUpdate(server), here);
  why.becomesTail(done, here);
  return { ...server, next: null, sent: [], waiting: [], unanswered: undefined };
}

/** Switches to a new successor, first resending the updates that it has missed. */
function connectToSuccessor(server: ChainNode, next: NodeId, last: number, here: Here): ChainNode {
  // The successor needs only those updates in the Sent list that it has not received.
  const missing = server.sent.filter((update) => !here.rules.onlyMissing || sequenceOf(update) > sequenceOf(last));
  if (missing.length === 0) {
    why.resendsNothing(server, next, last, here);
    return { ...server, next };
  }
  // Figure 3: a server sends its new successor the updates that it has missed, before forwarding any new ones.
  if (here.rules.missing) sendUpdates(server, next, missing, here);
  why.resends(next, missing, here);
  return { ...server, next };
}

// §3.1: extending a chain. The master appends a restarted server, and the usual repair links it to its predecessor,
// which sends its whole history. The newcomer serves nothing until that copy arrives.

function askToRejoin(server: ChainNode, here: Here): ChainNode {
  const life = (server.life ?? 0) + 1;
  here.send(master, { type: "Join", life });
  why.asksToRejoin(here);
  return { ...server, life, joining: "asked" };
}

function onJoin(state: ChainNode, { life }: MessageOf<"Join">, from: NodeId, here: Here): ChainNode {
  const previous = state.chain.at(-1);
  if (previous === undefined || state.chain.includes(from)) return state;
  here.send(from, { type: "Admit", life, previous });
  why.admits(here);
  return { ...state, chain: [...state.chain, from] };
}

function onAdmit(server: ChainNode, { life, previous }: MessageOf<"Admit">, from: NodeId, here: Here): ChainNode {
  if (server.joining !== "asked" || life !== server.life) return server;
  here.send(from, { type: "LastUpdate", previous, last: 0, copyFor: life });
  return { ...server, joining: "admitted", previous, next: null, successorLife: undefined };
}

/** Sends a rejoining successor everything except the updates that are about to be forwarded anyway. */
function sendCopy(server: ChainNode, next: NodeId, life: number, here: Here): ChainNode {
  if (!server.member) return { ...server, next, successorLife: life };
  here.send(next, { type: "Copy", life, history: server.history.filter((update) => !server.waiting.includes(update)) });
  why.copies(next, here);
  return { ...server, next };
}

function onCopy(server: ChainNode, { life, history }: MessageOf<"Copy">, from: NodeId, here: Here): ChainNode {
  if (server.joining !== "admitted" || life !== server.life || from !== server.previous) return server;
  const { next, successorLife } = server;
  const member: ChainNode = { ...server, joining: undefined, successorLife: undefined, member: true, history };
  if (next !== null && successorLife !== undefined) return sendCopy(member, next, successorLife, here);
  if (history.length > 0) here.send(from, { type: "Acknowledgement", update: lastUpdate(member) });
  why.joins(here);
  return member;
}

/** Returns the updates that continue a rejoined server's history. Any others were sent to it before it crashed. */
function continuation(server: ChainNode, updates: readonly number[], { rules }: Here): readonly number[] {
  const last = sequenceOf(lastUpdate(server));
  const fresh = updates.filter((update) => sequenceOf(update) > last);
  // A rejoined server never leaves a gap in its history.
  return rules.missing && sequenceOf(fresh[0] ?? 0) !== last + 1 ? [] : fresh;
}

export const handlers: Handlers<ChainTypes> = {
  init: (self, { nodes }) => ({
    started: false,
    member: false,
    previous: null,
    next: null,
    history: [],
    waiting: [],
    sent: [],
    reads: 0,
    chain: self === master ? nodes : [],
    takeovers: [],
  }),
  volatile: [
    "member",
    "previous",
    "next",
    "history",
    "waiting",
    "sent",
    "joining",
    "successorLife",
    "nextLife",
    "unanswered",
  ],
  onCrash: (_, self) => (self === master ? [] : [{ to: master, message: { type: "Crashed" } }]),
  channels: "fifo",
  onStart: (state, { self, nodes }) => {
    const at = nodes.indexOf(self);
    if (at < 0 || state.started) return state;
    return { ...state, started: true, member: true, previous: nodes[at - 1] ?? null, next: nodes[at + 1] ?? null };
  },
  requests: (state, self, run) => {
    const { nodes, settings, rules } = run;
    const { member, previous, reads, chain } = state;
    if (self === master) {
      if (chain.length < nodes.length) return [];
      // Servers are fail-stop, so the master never mistakes a live server for a dead one. Without the rule, it may
      // suspect any server in the chain, and remove it while it is still running.
      const wronglySuspected = rules.crashed ? [] : chain;
      return wronglySuspected.map((server) => ({ type: "remove", server }) as const);
    }
    if (!member) return !state.joining && (state.life ?? 0) < settings.rejoins ? [{ type: "rejoin" }] : [];
    const mayUpdate = previous === null && sequenceOf(lastUpdate(state)) < settings.updates;
    return [
      ...(mayUpdate ? [{ type: "update", update: nextUpdate(state, self, run) } as const] : []),
      ...(mayRead(state, run) && reads < settings.reads ? [{ type: "read" } as const] : []),
    ];
  },
  onRequest: (state, request, here) => {
    switch (request.type) {
      case "update":
        return update(state, request.update, here);
      case "read":
        return read(state, here);
      case "rejoin":
        return askToRejoin(state, here);
      case "remove":
        return spliceOut(state, request.server, false, here);
    }
  },
  onMessage: {
    Update: (server, { updates, life }, from, here) => {
      const isCurrent = life === server.life || !here.settings.addressed;
      // Under the proposal, the receiver discards the updates that it already has.
      const unseen = here.rules.onlyMissing
        ? updates
        : updates.filter((one) => sequenceOf(one) > sequenceOf(lastUpdate(server)));
      const fresh = server.life === undefined ? unseen : continuation(server, updates, here);
      if (server.member && isCurrent && from === server.previous && fresh.length > 0) return apply(server, fresh, here);
      if (unseen.length === 0) {
        why.ignoresDuplicate(here);
        return;
      }
      why.ignoresStranger(isCurrent, here);
      return server;
    },
    Acknowledgement: onAcknowledgement,
    Crashed: (state, _, from, here) => spliceOut(state, from, true, here),
    /** Figure 3, message 1: the master names a server's new predecessor. The reply is message 2. */
    NewPredecessor: (server, { previous }, from, here) => {
      const copyFor = server.joining === "admitted" ? server.life : undefined;
      const life = server.member && here.settings.addressed && server.life;
      if (previous !== null)
        here.send(from, {
          type: "LastUpdate",
          previous,
          last: lastUpdate(server),
          ...(copyFor && { copyFor }),
          ...(life && { life }),
        });
      why.reportsLast(previous, here);
      return { ...server, previous };
    },
    /** Message 2: the master passes the successor's last sequence number on, as message 3. */
    LastUpdate: ({ chain }, { previous, last, copyFor, life }, from, here) => {
      if (chain[chain.indexOf(from) - 1] !== previous) return;
      here.send(previous, {
        type: "NewSuccessor",
        next: from,
        last,
        ...(copyFor && { copyFor }),
        ...(life && { life }),
      });
      why.relaysLast(from, previous, copyFor, here);
    },
    /** Message 3: the predecessor links up with its new successor. */
    NewSuccessor: (state, { next, last, copyFor, life }, _, here) => {
      const server = here.settings.addressed ? { ...state, nextLife: copyFor ?? life } : state;
      if (next === null) return becomeTail(server, here);
      return copyFor ? sendCopy(server, next, copyFor, here) : connectToSuccessor(server, next, last, here);
    },
    Join: onJoin,
    Admit: onAdmit,
    Copy: onCopy,
  },
  onTimer: (server, _, here) => forward(server, here),
};
