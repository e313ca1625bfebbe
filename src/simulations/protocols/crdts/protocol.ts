// Shapiro, Preguiça, Baquero and Zawirski, “A comprehensive study of CRDTs”, RR-7506, 2011.
import type { Handlers, NodeId } from "../lab-kit";
import {
  explainCounter,
  explainLastWriter,
  explainMultiValue,
  explainOrdinarySet,
  explainOrSet,
  explainPnSet,
  explainTwoPhase,
  why,
} from "./reasons";
import {
  combinePointwise,
  type Counter,
  type CountVector,
  type CrdtTypes,
  type DataType,
  type DataTypeSpec,
  exampleElement,
  formatSet,
  formatSigned,
  formatStamp,
  type Here,
  includesUpdate,
  isSameUpdate,
  nameOf,
  type Replica,
  type Request,
  tagOfUpdate,
  type TimestampedValue,
  total,
  type TwoPhaseSet,
  unionOfUpdates,
  type UpdateId,
  type UpdateMessage,
  type Versioned,
} from "./state";

// §2.2: the two styles of replicated data type.

/** Builds a CvRDT, whose replicas exchange and merge whole payloads (§2.2.1). */
const stateBasedCrdt = <P>({
  update,
  merge,
  ...rest
}: DataTypeSpec<P> & {
  update(payload: P, request: Request, updateId: UpdateId, here: Here): P;
  merge(local: P, other: P, here: Here): P;
}): DataType<P, P> => ({
  ...rest,
  sendsState: true,
  change: (payload, request, updateId, here) => {
    const next = update(payload, request, updateId, here);
    return [next, next];
  },
  receive: merge,
});

/** Builds a CmRDT, whose operations are prepared at the source and applied at every replica (§2.2.2). */
const operationBasedCrdt = <P, S>({
  atSource,
  downstream,
  ...rest
}: DataTypeSpec<P, S> & {
  atSource(payload: P, request: Request, updateId: UpdateId): S;
  downstream(payload: P, sent: S, here: Here): P;
}): DataType<P, S> => ({
  ...rest,
  sendsState: false,
  change: (payload, request, updateId, here) => {
    const sent = atSource(payload, request, updateId);
    return [downstream(payload, sent, here), sent];
  },
  receive: downstream,
});

// §3.1: counters. A PN-Counter has one count per replica for increments, and another for decrements.

const counterValue = ({ up, down }: Counter): number => total(up) - total(down);

const pnCounter = stateBasedCrdt<Counter>({
  title: "PN-Counter",
  section: "§3.1.2",
  ruleFor: (_, at) => (at === "source" ? "own" : "merge"),
  empty: { up: {}, down: {} },
  // A replica can enforce the lower bound only against its own value (§3.1.4).
  allowedUpdates: (payload) =>
    counterValue(payload) > 0 ? [{ type: "raise" }, { type: "lower" }] : [{ type: "raise" }],
  update: ({ up, down }, { type }, { by: replica }, { rules }) => {
    // Each replica increments a count of its own, named after it. Without the rule, all share one count.
    const count = rules.own ? replica : "all";
    const one = { [count]: 1 };

    const add = (a: number, b: number): number => a + b;
    return type === "raise"
      ? { up: combinePointwise(up, one, add), down }
      : { up, down: combinePointwise(down, one, add) };
  },
  merge: (local, other, { rules }) => {
    // Merging takes the maximum of each count. Without the rule, it adds them.
    const each = (a: number, b: number): number => (rules.merge ? Math.max(a, b) : a + b);
    return { up: combinePointwise(local.up, other.up, each), down: combinePointwise(local.down, other.down, each) };
  },
  formatValue: (payload) => formatSigned(counterValue(payload)),
  formatPayload: ({ up, down }) =>
    [
      ...Object.entries(up).map(([id, number]) => `${nameOf(id)}: +${number}`),
      ...Object.entries(down).map(([id, number]) => `${nameOf(id)}: −${number}`),
    ].join(", ") || "0",
  explain: explainCounter,
});

// §3.2: registers, which keep either the latest write or all concurrent writes.

const isLater = <T>(a: TimestampedValue<T>, b: TimestampedValue<T>): boolean =>
  a.time > b.time || (a.time === b.time && a.by > b.by);

const lastWriterWinsCrdt = <T>(
  title: string,
  section: string,
  first: T,
  allowedUpdates: (value: T, self: NodeId, updateCount: number) => readonly Request[],
  valueOfRequest: (request: Request) => T,
  formatValue: (value: T) => string,
): DataType<TimestampedValue<T>, TimestampedValue<T>> =>
  stateBasedCrdt<TimestampedValue<T>>({
    title,
    section,
    empty: { value: first, time: 0, by: "" },
    allowedUpdates: ({ value }, self, updateCount) => allowedUpdates(value, self, updateCount),
    update: ({ time }, request, { by }) => ({ value: valueOfRequest(request), time: time + 1, by }),
    merge: (local, other) => (isLater(other, local) ? other : local),
    formatValue: ({ value }) => formatValue(value),
    formatPayload: (payload) => `${formatValue(payload.value)} (${formatStamp(payload)})`,
    explain: explainLastWriter,
  });

/** The successive values that clients write at each replica. */
const valuesToWrite: Readonly<Record<string, readonly string[]>> = {
  R1: ["1", "1, 2"],
  R2: ["2"],
  R3: ["3"],
  R4: ["4"],
};
const writesOf = (self: NodeId, updateCount: number): readonly Request[] =>
  (valuesToWrite[self]?.slice(updateCount, updateCount + 1) ?? []).map((value) => ({ type: "write", value }));

const lastWriterRegister = lastWriterWinsCrdt(
  "LWW-Register",
  "§3.2.1",
  "0",
  (_, self, updateCount) => writesOf(self, updateCount),
  (request) => (request.type === "write" ? request.value : ""),
  (value) => value,
);

const dominates = (a: CountVector, b: CountVector): boolean =>
  Object.entries(b).every(([id, number]) => (a[id] ?? 0) >= number);
const isReplacedBy = ({ version }: Versioned, other: Versioned): boolean =>
  dominates(other.version, version) && !dominates(version, other.version);
const booksIn = (cart: readonly Versioned[]): readonly string[] => [...new Set(cart.map(({ book }) => book))].sort();

const multiValueRegister = stateBasedCrdt<readonly Versioned[]>({
  title: "MV-Register",
  section: "§3.2.2",
  empty: [],
  allowedUpdates: (_, self, updateCount) => writesOf(self, updateCount),
  update: (cart, request, { by }) => {
    const mergedVersion = cart.reduce<CountVector>((all, { version }) => combinePointwise(all, version, Math.max), {});
    const version = combinePointwise(mergedVersion, { [by]: 1 }, (a, b) => a + b);
    return request.type === "write" ? request.value.split(", ").map((book) => ({ book, version })) : cart;
  },
  merge: (local, other) => {
    const surviving = local.filter((one) => !other.some((each) => isReplacedBy(one, each)));
    const isPresent = (one: Versioned): boolean =>
      local.some(
        ({ book, version }) => book === one.book && dominates(version, one.version) && dominates(one.version, version),
      );
    const added = other.filter((one) => !isPresent(one) && !local.some((each) => isReplacedBy(one, each)));
    const key = ({ book, version }: Versioned): string => `${book} ${JSON.stringify(version)}`;
    return [...surviving, ...added].toSorted((a, b) => (key(a) < key(b) ? -1 : 1));
  },
  formatValue: (cart) => `{${booksIn(cart).join(", ")}}`,
  formatPayload: (cart) =>
    cart
      .map(
        ({ book, version }) =>
          `${book} (${Object.entries(version)
            .map(([id, number]) => `${nameOf(id)}: ${number}`)
            .join(", ")})`,
      )
      .join("; ") || "{}",
  explain: explainMultiValue,
});

// §3.3: sets, each with a single possible element.

/** Removal has a precondition: the local set must contain the element. */
const changesOf = (contains: boolean): readonly Request[] =>
  contains ? [{ type: "add" }, { type: "remove" }] : [{ type: "add" }];

const ordinarySet = operationBasedCrdt<boolean, boolean>({
  title: "Ordinary set",
  section: "§3.3",
  empty: false,
  allowedUpdates: changesOf,
  atSource: (_, { type }) => type === "add",
  downstream: (_, sent) => sent,
  formatValue: formatSet,
  formatPayload: formatSet,
  explain: explainOrdinarySet,
});

const twoPhase = stateBasedCrdt<TwoPhaseSet>({
  title: "2P-Set",
  section: "§3.3.2",
  ruleFor: ({ does }) => (does === "remove" ? "tombstones" : undefined),
  empty: { added: false, removed: false },
  allowedUpdates: ({ added, removed }) => changesOf(added && !removed),
  update: ({ added, removed }, { type }, _, { rules }) => {
    // A removal leaves a tombstone, `removed`, which survives every merge. Without the rule, it only undoes the
    // addition.
    if (type === "add") return { added: true, removed };
    return rules.tombstones ? { added, removed: true } : { added: false, removed: false };
  },
  merge: (local, other) => ({ added: local.added || other.added, removed: local.removed || other.removed }),
  formatValue: ({ added, removed }) => formatSet(added && !removed),
  formatPayload: ({ added, removed }) => `added ${formatSet(added)}, removed ${formatSet(removed)}`,
  explain: explainTwoPhase,
});

const lastWriterSet = lastWriterWinsCrdt(
  "LWW-Set",
  "§3.3.3",
  false,
  changesOf,
  ({ type }) => type === "add",
  formatSet,
);

const positiveNegative = operationBasedCrdt<number, number>({
  title: "PN-Set",
  section: "§3.3.4",
  empty: 0,
  allowedUpdates: (count) => changesOf(count > 0),
  atSource: (_, { type }) => (type === "add" ? 1 : -1),
  downstream: (count, sent) => count + sent,
  formatValue: (count) => formatSet(count > 0),
  formatPayload: (count) => `counter ${formatSigned(count)}`,
  explain: explainPnSet,
});

const observedRemove = operationBasedCrdt<
  readonly string[],
  { readonly add?: string; readonly remove: readonly string[] }
>({
  title: "OR-Set",
  section: "§3.3.5",
  ruleFor: ({ does }) => (does === "remove" ? "tags" : undefined),
  empty: [],
  allowedUpdates: (tags) => changesOf(tags.length > 0),
  atSource: (tags, { type }, updateId) =>
    type === "add" ? { add: tagOfUpdate(updateId), remove: [] } : { remove: tags },
  downstream: (tags, { add, remove: seen }, { rules }) => {
    if (add !== undefined) return [...tags.filter((tag) => tag !== add), add].sort();
    // A removal deletes only the tags that its author had seen. Without the rule, it deletes every tag.
    return rules.tags ? tags.filter((tag) => !seen.includes(tag)) : [];
  },
  formatValue: (tags) => formatSet(tags.length > 0),
  formatPayload: (tags) => (tags.length === 0 ? "{}" : `{${tags.map((tag) => `${exampleElement} ${tag}`).join(", ")}}`),
  tagged: ({ add, remove }) => `${exampleElement} ${add ?? remove.join(", ")}`,
  explain: explainOrSet,
});

const setTypes = {
  ordinary: ordinarySet,
  "2p-set": twoPhase,
  "pn-set": positiveNegative,
  "or-set": observedRemove,
  "lww-set": lastWriterSet,
};

const dataTypes: Readonly<Record<string, DataType<unknown, unknown>>> = {
  ...setTypes,
  counter: pnCounter,
  "lww-register": lastWriterRegister,
  "mv-register": multiValueRegister,
};

export const isSetType = (name: string): boolean => Object.hasOwn(setTypes, name);
export const dataTypeNamed = (name: string): DataType<unknown, unknown> =>
  dataTypes[name] ?? dataTypes["or-set"] ?? setTypes.ordinary;

/** Returns the types that run when `name` is selected. All set types run side by side for comparison. */
export const comparedTypes = (name: string): readonly string[] => (isSetType(name) ? Object.keys(setTypes) : [name]);

// §2.2 assumes reliable delivery. Optionally, a replica resends each update until it is acknowledged.

const RETRANSMIT_TIMER = "retransmission";
/** In ms; longer than any round trip. */
const RETRANSMIT_INTERVAL_MS = 150;

function armRetransmitTimer({ outbox = [] }: Replica, here: Here): void {
  if (outbox.length > 0) here.setTimer(RETRANSMIT_TIMER, RETRANSMIT_INTERVAL_MS);
}

/** Adds an update to the outbox for every peer. A newer state subsumes the older ones, so it replaces them. */
function addToOutbox(replica: Replica, update: UpdateMessage, { peers, settings }: Here): Replica {
  if (!settings.retransmit) return replica;
  const earlier = update.type === "State" ? [] : (replica.outbox ?? []);
  return { ...replica, outbox: [...earlier, ...peers.map((to) => ({ to, update }))] };
}

function removeFromOutbox(replica: Replica, change: UpdateId, from: NodeId, here: Here): Replica {
  const outbox = (replica.outbox ?? []).filter(({ to, update }) => to !== from || !isSameUpdate(update.change, change));
  if (outbox.length === 0) here.clearTimer(RETRANSMIT_TIMER);
  return { ...replica, outbox };
}

function retransmit(replica: Replica, here: Here): void {
  for (const { to, update } of replica.outbox ?? []) here.resend(to, update);
  armRetransmitTimer(replica, here);
  why.retransmits(here);
}

// §2.2.2: a replica applies its own updates at once, and remote ones in causal order.

export const valueText = ({ of, payloads }: Replica, name = of): string =>
  dataTypeNamed(name).formatValue(payloads[name]);

const changesBy = ({ known }: Replica, id: NodeId): number => known.filter(({ by }) => by === id).length;

function updateLocally(replica: Replica, request: Request, here: Here): Replica {
  const { of, payloads, known } = replica;
  const before = changesBy(replica, here.self);
  const updateId: UpdateId = { by: here.self, nth: before + 1, does: request.type };
  // A set type may refuse what another accepts. A register takes any value, even after its listed ones have run out.
  const accepts = (name: string): boolean =>
    request.type === "write" ||
    dataTypeNamed(name)
      .allowedUpdates(payloads[name], here.self, before)
      .some(({ type }) => type === request.type);
  const results = comparedTypes(of)
    .filter(accepts)
    .map((name) => [name, dataTypeNamed(name).change(payloads[name], request, updateId, here)] as const);
  const next: Replica = {
    ...replica,
    payloads: { ...payloads, ...Object.fromEntries(results.map(([name, [payload]]) => [name, payload])) },
    known: unionOfUpdates(known, [updateId]),
  };
  const sent = Object.fromEntries(results.map(([name, [, each]]) => [name, each]));
  const update: UpdateMessage = { type: isSetType(of) ? "Change" : "State", of, change: updateId, after: known, sent };
  const queued = addToOutbox(next, update, here);
  here.broadcast(update);
  why.updates(dataTypeNamed(of), updateId, here);
  armRetransmitTimer(queued, here);
  return queued;
}

function apply(replica: Replica, message: UpdateMessage, here: Here): Replica {
  const { of, payloads, known } = replica;
  const received = Object.entries(message.sent).map(
    ([name, sent]) => [name, dataTypeNamed(name).receive(payloads[name], sent, here)] as const,
  );
  const next: Replica = {
    ...replica,
    payloads: { ...payloads, ...Object.fromEntries(received) },
    known: unionOfUpdates(known, isSetType(of) ? [message.change] : [...message.after, message.change]),
  };
  why.applies(dataTypeNamed(of), payloads[of], next.payloads[of], message.change, here);
  return next;
}

const isReady = ({ known }: Replica, { after }: UpdateMessage): boolean =>
  after.every((change) => includesUpdate(known, change));

/** Applies every buffered operation whose causal past is now complete. */
function drainBuffer(replica: Replica, here: Here): Replica {
  const ready = replica.waiting.find((message) => isReady(replica, message));
  if (!ready) return replica;
  const waiting = replica.waiting.filter((message) => message !== ready);
  return drainBuffer(apply({ ...replica, waiting }, ready, here), here);
}

function receive(replica: Replica, message: UpdateMessage, here: Here): Replica {
  if (!isSetType(replica.of)) return apply(replica, message, here);
  const received = [...replica.known, ...replica.waiting.map((one) => one.change)];
  if (includesUpdate(received, message.change)) {
    why.ignoresDuplicate(here);
    return replica;
  }
  if (message.after.length > 0) why.checksOrder(here);
  if (isReady(replica, message)) return drainBuffer(apply(replica, message, here), here);
  // An operation has arrived before one that its author had seen, so it waits. Without the rule, it is applied at once.
  if (!here.rules.causal) {
    why.skipsAhead(here);
    return apply(replica, message, here);
  }
  why.buffers(replica, message, here);
  return { ...replica, waiting: [...replica.waiting, message] };
}

function onUpdate(replica: Replica, update: UpdateMessage, from: NodeId, here: Here): Replica {
  const next = receive(replica, update, here);
  if (here.settings.retransmit) here.resend(from, { type: "Ack", change: update.change });
  return next;
}

export const handlers: Handlers<CrdtTypes> = {
  init: (_, { settings }) => ({
    of: settings.type,
    payloads: Object.fromEntries(comparedTypes(settings.type).map((name) => [name, dataTypeNamed(name).empty])),
    known: [],
    waiting: [],
    pasts: [],
    made: [],
  }),
  requests: (replica, self, { settings }) => {
    const updateCount = changesBy(replica, self);
    return updateCount < settings.changes
      ? dataTypeNamed(replica.of).allowedUpdates(replica.payloads[replica.of], self, updateCount)
      : [];
  },
  onStart: armRetransmitTimer,
  onRequest: updateLocally,
  onTimer: (replica, _, here) => retransmit(replica, here),
  onMessage: {
    Change: onUpdate,
    State: onUpdate,
    Ack: (replica, { change }, from, here) => removeFromOutbox(replica, change, from, here),
  },
};
