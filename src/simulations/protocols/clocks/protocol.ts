// A process of "Time, Clocks, and the Ordering of Events in a Distributed System" (Lamport, CACM 1978): a logical clock
// (IR1 and IR2) and the five rules of mutual exclusion. Each step is one event, including any messages that it sends.
// The telephone is a node outside the system: calls pass through it without touching any clock.
import type { Handlers, NodeId, Run } from "../lab-kit";
import { why } from "./reasons";
import {
  addEvent,
  type ClocksNode,
  type ClocksTypes,
  type Here,
  isEvent,
  type Message,
  type ObservedProcess,
  type PhoneCall,
  type Process,
  type ProcessMessage,
  type ProcessStep,
  reportedClock,
  type Request,
  telephone,
  withEmptyHistory,
} from "./state";
import { initialTimestamp, precedes, type Stamp, type TotalOrder } from "./total-order";

/** The context of one event. Its messages are collected in `outbox`, and sent once its causal past is known. */
interface EventContext {
  readonly here: Here;
  readonly self: number;
  readonly outbox: { readonly to: NodeId; readonly message: ProcessMessage | PhoneCall }[];
}

const others = ({ here, self }: EventContext): readonly NodeId[] => here.nodes.filter((_, at) => at !== self);
const sortStamps = (queue: readonly Stamp[]): readonly Stamp[] =>
  queue.toSorted((a, b) => a.clock - b.clock || a.process - b.process);

// “Logical Clocks”: IR1 and IR2.

/** Timestamps the next event. `above` is a timestamp that was passed on by telephone. */
function tick({ here, self }: EventContext, process: Process, message?: ProcessMessage, above?: number): Process {
  const { rules } = here;
  // IR1: a process adds one to its counter, the clock, at every event.
  const next = process.clock + (rules.IR1 ? 1 : 0);
  // A receipt goes past the timestamp, instead of only catching up with it.
  const margin = message && !rules.passTimestamp ? 0 : 1;
  let clock = above === undefined ? next : Math.max(next, above + margin);
  // IR2: a process that receives a message moves its counter (clock) past the message's timestamp, by a margin of one.
  if (message && rules.IR2) clock = Math.max(clock, message.clock + margin);

  let merged = process.vector;
  // A receiver takes the element-wise maximum of its vector and the message's, and increments its own entry.
  if (message && rules.merge) merged = merged.map((count, at) => Math.max(count, message.vector[at] ?? 0));
  const vector = merged.map((count, at) => (at === self ? count + 1 : count));

  why.ticks(process, message, { clock, vector }, here);
  return { ...process, clock, vector };
}

/** IR2(a): sends a message with the timestamp of the current event. */
function sendStamped(
  { here, self, outbox }: EventContext,
  process: Process,
  to: readonly NodeId[],
  type: ProcessMessage["type"],
): Process {
  const { clock, vector, told } = process;
  const message: ProcessMessage = type === "request" ? { type, process: self, clock, vector } : { type, clock, vector };
  for (const id of to) outbox.push({ to: id, message });
  return !isSparing(here)
    ? process
    : { ...process, told: told.map((last, at) => (to.includes(here.nodes[at] ?? "") ? clock : last)) };
}

/** The total order ⇒. */
export function totalOrderOf({ rules, settings, nodes }: Run<ClocksTypes>): TotalOrder {
  const agreedOrder = settings.ties;
  // Events are ordered by timestamp, and an agreed order of the processes breaks a tie. Without the rule, nothing does,
  // so events with equal timestamps are unordered.
  return { ties: rules["tie-break"] ? agreedOrder : "none", processes: nodes.length };
}

// “Ordering the Events Totally”: the five rules of mutual exclusion.

/** Rule 1: queues a timestamped request and sends it to every other process. */
function sendRequest(context: EventContext, before: Process, { laterThan }: { laterThan?: number } = {}): Process {
  const process = tick(
    context,
    { ...before, left: { ...before.left, requests: before.left.requests - 1 } },
    undefined,
    laterThan,
  );
  const own: Stamp = { clock: process.clock, process: context.self };
  why.requests(own, context.here);
  return tryGrant(
    context,
    sendStamped(context, { ...process, own, queue: sortStamps([...process.queue, own]) }, others(context), "request"),
  );
}

/** Whether an acknowledgment is omitted when a later message has already been sent (the footnote to rule 2). */
const isSparing = ({ settings, rules }: Run<ClocksTypes>): boolean => settings.sparing || !rules.answerEvery;

/**
 * Rule 2: queues the request and acknowledges it. The acknowledgment may be omitted if a later message has already been
 * sent.
 */
function acknowledge(context: EventContext, process: Process, peerRequest: Stamp): Process {
  const { here } = context;
  const { rules, nodes } = here;
  const lastSent = process.told[peerRequest.process] ?? -1;
  const needed = !(isSparing(here) && lastSent > peerRequest.clock);
  const queued = { ...process, queue: sortStamps([...process.queue, peerRequest]) };
  why.acknowledges(process, needed, lastSent, here);
  const to = nodes[peerRequest.process];
  if (!needed || to === undefined) return queued;
  // Rule 2: a process that has queued a request sends a timestamped acknowledgment back to the requester.
  if (rules.acknowledge) return sendStamped(context, queued, [to], "acknowledgment");
  return queued;
}

/** Rule 3: dequeues the process's own request and sends a release to every other process. */
function releaseResource(context: EventContext, before: Process, own: Stamp): Process {
  const process = tick(context, before);
  const { here, self } = context;
  const queue = process.queue.filter((stamp) => stamp.process !== self);
  const first = queue.find((one) => !queue.some((other) => precedes(totalOrderOf(here), other, one)));
  // The proposal tells only the process that is next in the queue, instead of everyone.
  const next = here.rules.releaseToAll || !first ? undefined : here.nodes[first.process];
  why.releases(own, next, here);
  const released = { ...process, own: null, granted: false, queue };
  return sendStamped(context, released, next === undefined ? others(context) : [next], "release");
}

/** Receives a message of any kind, which may complete rule 5. Rule 4 handles a release. */
function receiveMessage(context: EventContext, before: Process, message: ProcessMessage, from: number): Process {
  const happened = tick(context, before, message);
  const process = {
    ...happened,
    heard: happened.heard.map((clock, at) => (at === from ? Math.max(clock, message.clock) : clock)),
  };
  if (message.type === "request")
    return tryGrant(context, acknowledge(context, process, { clock: message.clock, process: message.process }));
  if (message.type !== "release") return tryGrant(context, process);
  // Rule 4: remove the releasing process's requests from the queue.

  why.dequeues(process, from, context.here);
  return tryGrant(context, { ...process, queue: process.queue.filter((stamp) => stamp.process !== from) });
}

/**
 * Rule 5: grants the resource once (i) the process's request is first in its queue and (ii) every other process has
 * sent a later message.
 */
function tryGrant({ here, self }: EventContext, process: Process): Process {
  const { own, queue, heard, granted } = process;
  if (own === null || granted) return process;
  const order = totalOrderOf(here);
  // Rule 5(i): the request has to precede every other one in the queue.
  const ahead = queue.filter((other) => precedes(order, other, own));
  const unordered = queue.filter(
    (other) => other.process !== self && !precedes(order, other, own) && !precedes(order, own, other),
  );
  // By ⇒, an equal timestamp that loses the tie is later.
  const hasSentLater = (at: number): boolean =>
    at === self || precedes(order, own, { clock: heard[at] ?? -1, process: at });
  const silent = here.nodes.filter((_, at) => !hasSentLater(at));
  const isFirstInQueue = ahead.length + unordered.length === 0;
  why.compares(own, queue, self, here);
  // [rule-5ii] Rule 5(ii): being first in its own queue is not enough. A process takes the resource only after every
  // other process has sent it a message with a later timestamp than its request, so that none is silent.
  const hasHeardFromAll = silent.length === 0;
  const mayTake = here.rules["rule-5ii"] ? isFirstInQueue && hasHeardFromAll : isFirstInQueue;

  if (!mayTake) {
    why.waits(own, ahead, unordered, here.rules["rule-5ii"] ? silent : [], here);
    return process;
  }
  why.takes(own, here);
  return { ...process, granted: true };
}

// “Anomalous Behavior”: a telephone call outside the system.

/** Places a call about this process's request. A call is not an event, so no clock advances. */
function placeCall({ here, outbox }: EventContext, process: Process, callee: NodeId): Process {
  const { own, left } = process;
  if (own === null) return process;
  const request = { type: "call", friend: callee, request: own } as const;
  const call: PhoneCall = { ...request, named: here.rules["by-hand"] };
  outbox.push({ to: telephone, message: call });

  why.calls(own, call.named, here);
  return { ...process, left: { ...left, calls: left.calls - 1 } };
}

/** Makes the friend's request in response to a call. */
function receiveCall(context: EventContext, process: Process, { request: peerRequest, named }: PhoneCall): Process {
  if (process.own !== null || process.left.requests === 0) {
    why.ignoresCall(context.here);
    return process;
  }
  const { here } = context;
  const callersTimestamp = peerRequest.clock;
  why.answersCall(peerRequest, named, here);
  // [by-hand] The caller passes on her timestamp, and the friend's request gets a later one. Without the rule, only his
  // own counter decides.
  if (here.rules["by-hand"]) return sendRequest(context, process, { laterThan: callersTimestamp });
  return sendRequest(context, process);
}

// Initial states and dispatch.

/** If there is a resource, P0 holds it initially, and every queue starts with P0's request. */
function initialProcess(
  { nodes, settings: { events, requests, calls, askers, headStart } }: Run<ClocksTypes>,
  self: number,
): Process {
  const first: Stamp = { clock: initialTimestamp, process: 0 };
  const holds = requests > 0 && self === 0;
  const none = nodes.map(() => initialTimestamp);
  return {
    kind: "process",
    clock: self === 0 ? headStart : 0,
    vector: nodes.map(() => 0),
    queue: requests > 0 ? [first] : [],
    own: holds ? first : null,
    granted: holds,
    heard: none,
    told: none,
    left: { events, requests: self < askers ? requests : 0, calls },
  };
}

function enabledRequests({ left, own }: Process, self: NodeId, { nodes }: Run<ClocksTypes>): readonly Request[] {
  const others = nodes.filter((id) => id !== self);
  const hasAsked = own !== null && own.clock !== initialTimestamp;
  return [
    ...(left.events > 0 ? [{ type: "act" } as const, ...others.map((to) => ({ type: "write", to }) as const)] : []),
    ...(left.requests > 0 && own === null ? [{ type: "ask" } as const] : []),
    ...(left.calls > 0 && hasAsked ? others.map((to) => ({ type: "call", to }) as const) : []),
  ];
}

function handleRequest(context: EventContext, process: Process, input: Request): Process {
  const { left } = process;
  switch (input.type) {
    case "act":
      return tick(context, { ...process, left: { ...left, events: left.events - 1 } });
    case "write":
      return sendStamped(
        context,
        tick(context, { ...process, left: { ...left, events: left.events - 1 } }),
        [input.to],
        "message",
      );
    case "ask":
      return sendRequest(context, process);
    case "call":
      return placeCall(context, process, input.to);
  }
}

/** A process holds the resource for 20 ms. */
const startHoldTimer = (here: Here): void => here.setTimer("use", 20);

/** Runs a protocol step, and labels its messages with their causes. */
function runObservedStep(
  here: Here,
  before: ObservedProcess,
  act: (context: EventContext) => Process,
  trigger: Pick<ProcessStep, "request" | "message" | "from"> = {},
): ObservedProcess {
  const context: EventContext = { here, self: here.nodes.indexOf(here.self), outbox: [] };
  const after = act(context);
  const step = { before, after, sent: context.outbox, ...trigger };
  const chronicle = isEvent(step)
    ? addEvent(before.chronicle, before.clock, step, context.self, here.nodes, totalOrderOf(here))
    : before.chronicle;
  for (const { to, message: sent } of context.outbox) {
    const labelled = sent.type === "call" ? sent : { ...sent, past: chronicle.past };
    const actualClock = (sent.type === "call" ? (before.own ?? after) : after).clock;
    here.send(to, actualClock === reportedClock(sent) ? labelled : { ...labelled, actualClock });
  }
  if (after.granted && !before.granted) startHoldTimer(here);
  return { ...after, chronicle, history: before.history };
}

/** Handles every message type, since each receipt is an event. The telephone only forwards calls. */
function onAnyMessage(state: ClocksNode, message: Message, from: NodeId, here: Here): ClocksNode {
  if (state.kind === "process") {
    const receive = (context: EventContext): Process =>
      message.type === "call"
        ? receiveCall(context, state, message)
        : receiveMessage(context, state, message, here.nodes.indexOf(from));
    return runObservedStep(here, state, receive, { from, message });
  }
  if (message.type === "call") {
    here.send(message.friend, message);
    why.relays(message, here);
  }
  return state;
}

export const handlers: Handlers<ClocksTypes> = {
  // Every message arrives. Without the rule, the network may drop two.
  budget: ({ rules }) => (rules.arrival ? {} : { drops: 2 }),
  // Messages between two processes arrive in the order sent (first in, first out), instead of in any order.
  channels: ({ rules }) => (rules.fifo ? "fifo" : "any"),
  init: (self, config) =>
    self === telephone ? { kind: "telephone" } : withEmptyHistory(initialProcess(config, config.nodes.indexOf(self))),
  requests: (state, self, config) => (state.kind === "telephone" ? [] : enabledRequests(state, self, config)),
  onStart(state, here) {
    if (state.kind === "process" && state.granted) startHoldTimer(here);
  },
  onRequest: (state, input, here) =>
    state.kind === "telephone"
      ? state
      : runObservedStep(here, state, (context) => handleRequest(context, state, input), { request: input }),
  onTimer(state, _, here) {
    if (state.kind === "telephone" || !state.granted || !state.own) return state;
    const { own } = state;
    return runObservedStep(here, state, (context) => releaseResource(context, state, own));
  },
  onMessage: {
    message: onAnyMessage,
    acknowledgment: onAnyMessage,
    release: onAnyMessage,
    request: onAnyMessage,
    call: onAnyMessage,
  },
};
