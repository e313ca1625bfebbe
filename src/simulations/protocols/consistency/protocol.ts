// One object on three replicas, with a choice of read policies. Reading by decree, from the president or from the
// nearest ledger follows Lamport, "The Part-Time Parliament", §3.3.4. Quorum reads and sessions follow Vogels,
// "Eventually Consistent", CACM 2009.
import type { Context, Handlers, NodeId, Run, Value } from "../lab-kit";
import { why } from "./reasons";
import {
  type Client,
  type ClientOperation,
  completedScreenText,
  emptySession,
  type Here,
  isReplica,
  laterVersion,
  type Message,
  nearbyReplica,
  nothingAccepted,
  type Pending,
  type Replica,
  replicas,
  type Request,
  type RetryState,
  type StoreNode,
  type StoreTypes,
  stories,
  type Version,
} from "./state";

const init = (self: NodeId): StoreNode =>
  isReplica(self)
    ? {
        role: "replica",
        copy: { value: null, number: 0, writer: "" },
        pending: [],
        early: [],
        queue: [],
        accepted: nothingAccepted,
      }
    : { role: "person", seen: 0, nth: 0, open: null, screen: "", session: emptySession };

export function enabledRequests(
  state: StoreNode,
  self: NodeId,
  { nodes, settings: { story, operations, reads } }: Run<StoreTypes>,
): readonly Request[] {
  if (state.role === "replica" || state.open || state.nth >= operations) return [];
  const otherClients = reads === "session" ? nodes.filter((other) => other !== self && !isReplica(other)) : [];
  const { takes, values } = stories[story];
  return [
    { type: "read" },
    takes ? { type: "take", value: self } : { type: "write", value: values[state.nth] ?? `${self}.${state.nth + 1}` },
    ...otherClients.map((friend) => ({ type: "tell", friend }) as const),
  ];
}

/** Returns the replicas that a request is sent to. */
function recipients(
  kind: ClientOperation["type"],
  nth: number,
  { self, settings: { reads }, rules }: Here,
): readonly NodeId[] {
  if (kind !== "read" || reads === "log") {
    const [leader] = replicas;
    // Every write goes to the leader. Without the rule, it goes to the nearest replica.
    return [rules.oneLeader ? leader : nearbyReplica(self)];
  }
  switch (reads) {
    case "leader":
      return [replicas[0]];
    case "quorum":
      return replicas;
    case "own":
      return [nearbyReplica(self)];
    case "another":
    case "session":
      return [nearbyReplica(self, nth - 1)];
  }
}

function onRequest(state: StoreNode, request: Request, here: Here): StoreNode {
  if (state.role === "replica") return state;
  if (request.type === "tell") {
    here.send(request.friend, { type: "Told", number: state.seen });
    return state;
  }
  const { self, settings, rules } = here;
  const { reads, story } = settings;
  const nth = state.nth + 1;
  const input: Value = request.type === "read" ? null : request.type === "take" ? [null, request.value] : request.value;
  const latestSeen = reads === "session" ? state.seen : 0;
  // §3.3.4: a read carries the latest version that its client has seen, and the replica waits until it has that
  // version. Without the rule, it carries 0, which any replica has.
  const read: Message = { type: "Read", nth, after: rules.carryNumber ? latestSeen : 0 };

  const message: Message = request.type === "read" && reads !== "log" ? read : { type: "Decide", nth, wish: request };
  const chosen = request.type === "read" ? request.at : undefined;
  for (const to of chosen ? [chosen] : recipients(request.type, nth, here)) here.send(to, message);
  here.invoke(request.type === "take" ? "cas" : request.type, input, stories[story].object, self);
  if (message.type === "Read") why.reads(state.seen, here);
  return { ...state, nth, open: { kind: request.type, heard: [] } };
}

/** Replicates a new version, either immediately or through the queue. */
function replicate(replica: Replica, version: Version, here: Here): Replica {
  const { pace } = here.settings;
  if (pace === 0) {
    sendCopies(version, here);
    return replica;
  }
  if (replica.queue.length === 0) here.setTimer("pass on", pace);
  return { ...replica, queue: [...replica.queue, version] };
}

function sendCopies(version: Version, here: Here): void {
  for (const to of replicas) if (to !== here.self) here.send(to, { type: "Copy", version });
}

function decide(
  replica: Replica,
  client: NodeId,
  { nth, wish }: Extract<Message, { readonly type: "Decide" }>,
  here: Here,
): StoreNode {
  const { copy } = replica;
  why.decides(here);
  if (wish.type === "take" && copy.value !== null) {
    here.send(client, { type: "Answer", nth, version: copy, refused: true });
    return replica;
  }
  const version: Version = {
    value: wish.type === "read" ? copy.value : wish.value,
    number: copy.number + 1,
    writer: here.self,
  };
  const next = replicate({ ...replica, copy: version }, version, here);
  why.accepts(version, here);
  const reply = { type: "Answer", nth, version, refused: false } as const;
  const write = { client, nth, version, has: [here.self] };
  // A write stays pending until a majority of the replicas has it. Without the rule, it is acknowledged at once.
  if (here.rules.majority) return { ...next, pending: [...next.pending, write] };
  here.send(client, reply);
  return next;
}

function onCopied(replica: Replica, number: number, from: NodeId, here: Here): Replica {
  const isNewAck = ({ version, has }: Pending): boolean => version.number <= number && !has.includes(from);
  const pending = replica.pending.map((one) => (isNewAck(one) ? { ...one, has: [...one.has, from].sort() } : one));
  const isDone = ({ has }: Pending): boolean => has.length > replicas.length / 2;
  for (const { client, nth, version } of pending.filter(isDone))
    here.send(client, { type: "Answer", nth, version, refused: false });
  if (pending.some(isDone)) why.reachesMajority(here);
  return { ...replica, pending: pending.filter((one) => !isDone(one)) };
}

function storeCopy(replica: Replica, version: Version, from: NodeId, here: Here): Replica {
  const copy = laterVersion(replica.copy, version);
  here.send(from, { type: "Copied", number: version.number });
  for (const { client, nth, after } of replica.early)
    if (after <= copy.number) here.send(client, { type: "Answer", nth, version: copy, refused: false });
  return { ...replica, copy, early: replica.early.filter(({ after }) => after > copy.number) };
}

function onAnswer(
  client: Client,
  { nth, version, refused }: Extract<Message, { readonly type: "Answer" }>,
  here: Here,
): StoreNode {
  const { open } = client;
  if (open === null || nth !== client.nth) return client;
  const replies = [...open.heard, version];
  if (open.kind === "read" && here.settings.reads === "quorum" && replies.length < 2)
    return { ...client, open: { ...open, heard: replies } };
  const latest = replies.reduce(laterVersion);
  const output = open.kind === "read" ? latest.value : open.kind === "take" ? !refused : null;
  const done =
    open.kind === "take"
      ? ({ kind: "cas", input: [null, latest.value], output } as const)
      : { kind: open.kind, input: latest.value, output };
  here.respond(output, here.self);
  scheduleNextOperation(nth, here);
  return {
    ...client,
    open: null,
    seen: Math.max(client.seen, latest.number),
    screen: completedScreenText(stories[here.settings.story], done),
  };
}

function scheduleNextOperation(nth: number, here: Here): void {
  if (nth < here.settings.unasked) here.setTimer("next", 20, 200);
}

const replicaHandler =
  <M>(react: (replica: Replica, message: M, from: NodeId, here: Here) => StoreNode) =>
  (state: StoreNode, message: M, from: NodeId, here: Here): StoreNode =>
    state.role === "replica" ? react(state, message, from, here) : state;
const clientHandler =
  <M>(react: (client: Client, message: M, from: NodeId, here: Here) => StoreNode) =>
  (state: StoreNode, message: M, from: NodeId, here: Here): StoreNode =>
    state.role === "person" ? react(state, message, from, here) : state;

const onMessage: {
  readonly [T in Message["type"]]: (
    state: StoreNode,
    message: Message & { readonly type: T },
    from: NodeId,
    here: Here,
  ) => StoreNode;
} = {
  Read: replicaHandler((replica, { nth, after }, client, here) => {
    if (after <= replica.copy.number) {
      here.send(client, { type: "Answer", nth, version: replica.copy, refused: false });
      return replica;
    }
    why.defersRead(client, after, replica, here);
    return { ...replica, early: [...replica.early, { client, nth, after }] };
  }),
  Decide: replicaHandler((replica, message, client, here) => decide(replica, client, message, here)),
  Copy: replicaHandler((replica, { version }, from, here) => storeCopy(replica, version, from, here)),
  Copied: replicaHandler((replica, { number }, from, here) => onCopied(replica, number, from, here)),
  Answer: clientHandler((client, message, _, here) => onAnswer(client, message, here)),
  Told: clientHandler((client, { number }) => ({ ...client, seen: Math.max(client.seen, number) })),
};

/** Timers do not survive a crash, so a restarted replica has to resume its replication queue. */
function onStart(state: StoreNode, here: Here): StoreNode {
  if (state.role === "person") scheduleNextOperation(state.nth, here);
  else if (state.queue.length > 0) here.setTimer("pass on", here.settings.pace);
  return state;
}

function onTimer(state: StoreNode, here: Here): StoreNode {
  if (state.role === "person") {
    const { nth, open } = state;
    const operation: ClientOperation = here.choose([true, false], [3, 1])
      ? { type: "read" }
      : { type: "write", value: `${here.self}.${nth + 1}` };
    return open ? state : onRequest(state, operation, here);
  }
  const [version, ...queue] = state.queue;
  if (!version) return state;
  sendCopies(version, here);
  if (queue.length > 0) here.setTimer("pass on", here.settings.pace);
  return { ...state, queue };
}

// Optional at-least-once delivery around the handlers above. Requests and replicated versions are resent until they
// are acknowledged, and replicas filter out duplicate requests.

/** The time before an unacknowledged message is resent, in milliseconds. */
const retryTimeout = 500;

type StoreContext = Context<StoreTypes>;

const retriesOf = ({ retries }: StoreNode): RetryState => retries ?? { outbox: [], sessions: {} };

/** Notes the messages that a step sends, and runs the retry timer while any of them is unacknowledged. */
function trackRetries(here: StoreContext, handle: (observed: Here) => StoreNode): StoreNode {
  if (!here.settings.retries) return handle(here);
  const sent: RetryState["outbox"][number][] = [];
  const state = handle({
    self: here.self,
    settings: here.settings,
    rules: here.rules,
    setTimer: here.setTimer.bind(here),
    choose: here.choose.bind(here),
    explain: here.explain.bind(here),
    cite: here.cite.bind(here),
    invoke: here.invoke.bind(here),
    respond: here.respond.bind(here),
    send(to, message) {
      sent.push({ to, message });
      here.send(to, message);
    },
  });
  let { outbox, sessions } = retriesOf(state);
  for (const { to, message } of sent) {
    // A newer version supersedes an unacknowledged older one.
    if (message.type === "Read" || message.type === "Decide" || message.type === "Copy")
      outbox = [...outbox.filter((other) => other.to !== to), { to, message }];
    if (message.type === "Answer" && message.nth === sessions[to]?.nth)
      sessions = { ...sessions, [to]: { nth: message.nth, reply: message } };
  }
  if (state.role === "person" && state.open === null) outbox = [];
  if (outbox.length > 0) here.setTimer("retry", retryTimeout);
  else here.clearTimer("retry");
  return { ...state, retries: { outbox, sessions } };
}

const acknowledges = (reply: Message, sent: Message): boolean =>
  reply.type === "Copied"
    ? sent.type === "Copy" && sent.version.number <= reply.number
    : reply.type === "Answer" && "nth" in sent && sent.nth === reply.nth;

const withDeduplication =
  <M extends Message>(handler: (state: StoreNode, message: M, from: NodeId, here: Here) => StoreNode) =>
  (state: StoreNode, received: M, from: NodeId, here: StoreContext): StoreNode => {
    if (!here.settings.retries) return handler(state, received, from, here);
    const message: Message = received;
    const { outbox, sessions } = retriesOf(state);
    const handle = (retries: RetryState): StoreNode =>
      trackRetries(here, (observed) => handler({ ...state, retries }, received, from, observed));
    if (message.type === "Read" || message.type === "Decide") {
      const { nth = 0, reply } = sessions[from] ?? {};
      if (message.nth > nth) return handle({ outbox, sessions: { ...sessions, [from]: { nth: message.nth } } });
      if (reply && message.nth === nth) here.send(from, reply);
      return state;
    }
    const remaining = outbox.filter((sent) => sent.to !== from || !acknowledges(message, sent.message));
    // A repeated reply must not count twice towards a read quorum.
    if (message.type === "Answer" && remaining.length === outbox.length) return state;
    return handle({ outbox: remaining, sessions });
  };

export const handlers: Handlers<StoreTypes> = {
  init,
  requests: enabledRequests,
  onStart: (state, here) => trackRetries(here, (observed) => onStart(state, observed)),
  onRequest: (state, request, here) => trackRetries(here, (observed) => onRequest(state, request, observed)),
  onTimer(state, timer, here) {
    if (timer !== "retry") return trackRetries(here, (observed) => onTimer(state, observed));
    for (const { to, message } of retriesOf(state).outbox) here.resend(to, message);
    here.setTimer("retry", retryTimeout);
    return state;
  },
  onMessage: {
    Read: withDeduplication(onMessage.Read),
    Decide: withDeduplication(onMessage.Decide),
    Answer: withDeduplication(onMessage.Answer),
    Copy: withDeduplication(onMessage.Copy),
    Copied: withDeduplication(onMessage.Copied),
    Told: onMessage.Told,
  },
};
