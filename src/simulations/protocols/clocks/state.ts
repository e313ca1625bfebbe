// The states and messages of Lamport's processes, and queries on them.
import {
  type Context,
  type LocalStep,
  type NodeId,
  type PhraseFragment,
  type Step,
  type Trace,
  valueRef,
  type World,
} from "../lab-kit";
import { initialTimestamp, precedes, type Stamp, stampText, type TieBreak, type TotalOrder } from "./total-order";

/** The remaining budget for each kind of spontaneous action, which keeps every run finite. */
type Budget = { readonly events: number; readonly requests: number; readonly calls: number };

/** The parameters that the user can change. Each is described under `settings` in the main file, lab.ts. */
type Settings = Budget & {
  readonly askers: number;
  readonly headStart: number;
  readonly ties: TieBreak;
  readonly sparing: boolean;
  readonly latency: "uneven" | "even";
  readonly messagesOnly: boolean;
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "IR1" | "IR2" | "merge" | "tie-break" | "fifo" | "arrival" | "acknowledge" | "rule-5ii" | "by-hand";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "releaseToAll" | "passTimestamp" | "answerEvery";

export interface Process {
  readonly kind: "process";
  /** C, the logical clock: the timestamp of the latest event. `vector` is a vector clock, kept for comparison. */
  readonly clock: number;
  readonly vector: readonly number[];
  /** The request queue, sorted by timestamp and process so that equal queues compare equal. */
  readonly queue: readonly Stamp[];
  /** This process's pending or granted request. */
  readonly own: Stamp | null;
  readonly granted: boolean;
  /**
   * The latest timestamp received from each process, and the latest sent to each; −1 for none. `told` is updated only
   * if redundant acknowledgments are omitted.
   */
  readonly heard: readonly number[];
  readonly told: readonly number[];
  readonly left: Budget;
}

/** Relays calls outside the system. It has no clock, and no process knows about it. */
interface Telephone {
  readonly kind: "telephone";
}
export const telephone = "phone";

export interface Stamped {
  readonly clock: number;
  readonly vector: readonly number[];
}
export type ProcessMessage = Stamped &
  (
    | { readonly type: "message" | "acknowledgment" | "release" }
    | { readonly type: "request"; readonly process: number }
  );

/** A call about a request. The friend learns the request's timestamp only if `named` is set. */
export interface PhoneCall {
  readonly type: "call";
  readonly friend: NodeId;
  readonly request: Stamp;
  readonly named: boolean;
}
/** User actions: a local event ("act"), a resource request ("ask"), a message ("write") or a telephone call. */
export type Request = { readonly type: "act" | "ask" } | { readonly type: "write" | "call"; readonly to: NodeId };

export const paperSections = {
  clocks: "§ Logical Clocks",
  order: "§ Ordering the Events Totally",
  anomaly: "§ Anomalous Behavior",
} as const;

/** A request has the tint of its process, which makes only one at a time. */
export const requestTint = (stamp: Stamp): string => `P${stamp.process}`;
export const requestPhrase = (stamp: Stamp): PhraseFragment => valueRef(stampText(stamp), requestTint(stamp));

// Tracks the true happened-before relation, whatever the clocks show. The records are attached to every process and
// message, hold only what the properties need, and are never read by the protocol. Because → and ⇒ are transitive, it
// is enough to check each event once, against its direct causes.

/** An event's causal past, including itself. Counts suffice because a process's events are totally ordered. */
interface Past {
  /** The number of events of each process, which is what a correct vector clock shows. */
  readonly events: readonly number[];
  /** The number of requests plus grants of each process. They alternate, so 3 means requested, granted, requested. */
  readonly turns: readonly number[];
}

/** The ids of the properties that are checked at each event. */
const eventClaims = ["clock-condition", "total-order", "vectors", "order", "no-anomaly"] as const;
export type EventProperty = (typeof eventClaims)[number];

interface Chronicle {
  /** The causal past of this process's latest event. */
  readonly past: Past;
  /** For each process, the number of its requests that happened before the request pending here. */
  readonly ahead: readonly number[];
  /** The properties that some event of this process has violated. */
  readonly broken: readonly EventProperty[];
  /** The timestamps used by this process. Recorded only while tie-breaking is off. */
  readonly stamps: readonly number[];
}

/** The history variable, which also has the timestamp of the latest event. */
export type History = Chronicle & {
  readonly clock: number;
  /**
   * `ahead` at the latest grant, if this process had not heard that all those requests were granted. Only their own
   * processes know whether they were.
   */
  readonly presumed: readonly number[];
};

/**
 * Invariants read `history`, which no handler can write. `chronicle` is the copy that handlers may read, to label their
 * messages. It is part of saved runs' checksums.
 */
export type ObservedProcess = Process & { readonly chronicle: Chronicle; readonly history: History };
export type ClocksNode = ObservedProcess | Telephone;
/** A message carries the causal past of the event that sent it. */
export type Message = ((ProcessMessage & { readonly past: Past }) | PhoneCall) & {
  /** The timestamp of the message's cause, if the message misreports it. */
  readonly actualClock?: number;
};

export const reportedClock = (message: ProcessMessage | PhoneCall): number =>
  message.type === "call" ? message.request.clock : message.clock;
/** Returns the timestamp of the event that sent a message, or of the request that a call is about. */
export const causeClock = (message: Message): number => message.actualClock ?? reportedClock(message);

export interface ClocksTypes {
  readonly state: ClocksNode;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: Settings;
  readonly projection: NodeView;
  readonly nodeSetting: "processes";
}
export type Here = Context<ClocksTypes>;
export type ClocksWorld = World<ClocksTypes>;
export type ClocksStep = Step<ClocksTypes>;

export function withEmptyHistory(process: Process): ObservedProcess {
  const none = process.vector.map(() => 0);
  const chronicle: Chronicle = { past: { events: none, turns: none }, ahead: [], broken: [], stamps: [] };
  return { ...process, chronicle, history: { ...chronicle, clock: process.clock, presumed: [] } };
}

/** What can be seen of a step from outside. */
export interface ProcessStep extends Pick<LocalStep<ClocksTypes>, "request" | "message" | "from"> {
  readonly before: Process;
  readonly after: Process;
  readonly sent: readonly { readonly message: { readonly type: Message["type"] } }[];
}

/** Whether the step is an event, even if its handler advanced no clock. A telephone call alone is none. */
export const isEvent = ({ request, message, sent, before, after }: ProcessStep): boolean =>
  (request !== undefined && request.type !== "call") ||
  (message !== undefined && message.type !== "call") ||
  sent.some((one) => one.message.type !== "call") ||
  before.granted !== after.granted;

/** Counts each process's requests before the one that `self` has just made. */
export const requestsAhead = (turns: readonly number[], self: number): readonly number[] =>
  turns.map((count, at) => Math.ceil(count / 2) - Number(at === self));

export const areGranted = (requests: readonly number[], turns: readonly number[]): boolean =>
  requests.every((count, at) => count <= Math.floor((turns[at] ?? 0) / 2));

export function addEvent(
  chronicle: Chronicle,
  previousClock: number,
  { before, after, message: received, from = "" }: ProcessStep,
  self: number,
  nodes: readonly NodeId[],
  order: TotalOrder,
): Chronicle {
  const [message, call] = received?.type === "call" ? [undefined, received] : [received];
  const hasRequested = before.own === null && after.own !== null;
  const granted = after.granted && !before.granted;
  const turns = mergeCounts(chronicle.past.turns, message?.past.turns, self, Number(hasRequested) + Number(granted));
  const past: Past = { events: mergeCounts(chronicle.past.events, message?.past.events, self, 1), turns };
  const ahead = hasRequested ? requestsAhead(turns, self) : chronicle.ahead;

  const stamp: Stamp = { clock: after.clock, process: self };
  const causes: readonly Stamp[] = [
    ...(past.events[self] === 1 ? [] : [{ clock: previousClock, process: self }]),
    ...(message ? [{ clock: causeClock(message), process: nodes.indexOf(from) }] : []),
  ];
  const ordered = causes.every((cause) => precedes(order, cause, stamp));
  const holds: Readonly<Record<EventProperty, boolean>> = {
    "clock-condition": causes.every(({ clock }) => clock < stamp.clock),
    "total-order": ordered,
    vectors: past.events.every((count, at) => count === after.vector[at]),
    order: !granted || areGranted(ahead, turns),
    "no-anomaly": ordered && (!call || precedes(order, { ...call.request, clock: causeClock(call) }, stamp)),
  };
  return {
    past,
    ahead: granted ? [] : ahead,
    broken: eventClaims.filter((claim) => !holds[claim] || chronicle.broken.includes(claim)),
    stamps: order.ties === "none" ? [...chronicle.stamps, stamp.clock] : chronicle.stamps,
  };
}

/** Merges local counts with a message's, and adds `increment` to the process's own. */
const mergeCounts = (
  counts: readonly number[],
  received: readonly number[] | undefined,
  self: number,
  increment: number,
): readonly number[] =>
  counts.map((count, at) => (at === self ? count + increment : Math.max(count, received?.[at] ?? 0)));

/** The part of a node's state that the properties read. */
export interface NodeView extends Pick<History, "broken" | "stamps" | "presumed"> {
  /** The number of this process's own requests plus grants. */
  readonly turns: number;
  readonly asks: boolean;
  readonly granted: boolean;
  /** Whether some grant is in the process's causal past. */
  readonly served: boolean;
}

/** Returns undefined if there is no such process, since a scenario may run with other settings. */
export function findProcess({ states }: ClocksWorld, id: NodeId | undefined): ObservedProcess | undefined {
  const state = states[id ?? ""];
  return state?.kind === "process" ? state : undefined;
}

export const processesIn = (world: ClocksWorld): readonly (ObservedProcess & { readonly id: string })[] =>
  Object.entries(world.states).flatMap(([id, state]) => (state.kind === "process" ? [{ id, ...state }] : []));

export const resourceHolders = (world: ClocksWorld): readonly string[] =>
  processesIn(world)
    .filter(({ granted }) => granted)
    .map(({ id }) => id);

/** Returns a waiting process whose request has the same timestamp as the winner's. */
export function tieLoser(world: ClocksWorld, winner: string): string | undefined {
  const all = processesIn(world);
  const winningRequest = all.find(({ id, granted }) => id === winner && granted)?.own;
  return all.find(
    (other) =>
      winningRequest &&
      winningRequest.clock !== initialTimestamp &&
      !other.granted &&
      other.own?.clock === winningRequest.clock,
  )?.id;
}

// Extracts Lamport's events and the uses of the resource from a run.

export type ClocksRun = Trace<ClocksTypes>;

/** An event in the paper's sense. Not every step is one: a telephone call, for example, is not. */
export interface ClocksEvent {
  readonly step: number;
  readonly stamp: Stamp;
  /**
   * For each process, the number of its events that happened before this one, including this one. Counts suffice
   * because a process's events are totally ordered.
   */
  readonly past: readonly number[];
  readonly asks: boolean;
  /** The message received and its sender's index, which is −1 for the telephone. */
  readonly received: { readonly from: number; readonly message: Message } | undefined;
}

/** Returns the state of the acting process before and after a step. */
function statesAround({ node = "", before: earlier, states }: ClocksStep) {
  const before = earlier[node];
  const after = states[node];
  return before?.kind === "process" && after?.kind === "process" ? { node, before, after } : undefined;
}

/** Returns the event at a step, or undefined if the step is not an event. */
export function eventAt(step: ClocksStep, processes: readonly string[]): ClocksEvent | undefined {
  const { node, before, after } = statesAround(step) ?? {};
  const process = processes.indexOf(node ?? "");
  const past = after?.history.past.events;
  if (!before || !past || past[process] === before.history.past.events[process]) return undefined;
  const { envelope } = step;
  return {
    step: step.index,
    stamp: { clock: after.clock, process },
    past,
    asks: before.own === null && after.own !== null,
    received: envelope && { from: processes.indexOf(envelope.from), message: envelope.message },
  };
}

/** Returns the events of each process, in order. */
export function eventsOf(run: ClocksRun): readonly (readonly ClocksEvent[])[] {
  const processes = processesIn(run).map(({ id }) => id);
  const all = run.steps.flatMap((step) => eventAt(step, processes) ?? []);
  return processes.map((_, process) => all.filter(({ stamp }) => stamp.process === process));
}

/** Whether a → b. */
export const happenedBefore = (a: ClocksEvent, b: ClocksEvent): boolean =>
  a !== b && (a.past[a.stamp.process] ?? 0) <= (b.past[a.stamp.process] ?? 0);

export interface ResourceUse {
  readonly request: Stamp;
  readonly askedAt: number;
  /** The time and step of the grant; undefined while the request waits. */
  readonly granted?: { readonly at: number; readonly step: number };
}

/** Collects the uses of the resource in order of request. P0's initial use was never requested and is omitted. */
export class ResourceUseCollector {
  readonly all: ResourceUse[] = [];
  /** For each node, the index of its pending use. */
  readonly #waiting = new Map<string, number>();

  /** Processes the next step, and returns the index of any use that it requested or granted. */
  take(step: ClocksStep): number | undefined {
    const { at, index } = step;
    const { node, before: earlier, after } = statesAround(step) ?? {};
    if (node === undefined || !earlier || !after?.own) return undefined;
    const isRequest = earlier.own === null;
    if (isRequest) this.#waiting.set(node, this.all.push({ request: after.own, askedAt: at }) - 1);
    const nth = this.#waiting.get(node);
    const grants = !earlier.granted && after.granted;
    const use = nth === undefined ? undefined : this.all[nth];
    if (nth !== undefined && use && grants) this.all[nth] = { ...use, granted: { at, step: index } };
    return isRequest || grants ? nth : undefined;
  }
}

export function resourceUses(run: ClocksRun): readonly ResourceUse[] {
  const found = new ResourceUseCollector();
  for (const step of run.steps) found.take(step);
  return found.all;
}

/** Sorts uses in order of grant, with pending requests last. */
export const sortByGrant = (all: readonly ResourceUse[]): readonly ResourceUse[] =>
  all.toSorted((a, b) => (a.granted?.step ?? Infinity) - (b.granted?.step ?? Infinity));

/** Returns the pairs of requests with equal timestamps in which at least one was granted, winner first. */
export function tiedRequests(run: ClocksRun): readonly (readonly [winner: ResourceUse, loser: ResourceUse])[] {
  const grants = sortByGrant(resourceUses(run));
  return grants.flatMap((winner, at) =>
    (winner.granted ? grants.slice(at + 1) : [])
      .filter(({ request }) => request.clock === winner.request.clock)
      .map((loser) => [winner, loser] as const),
  );
}

export const lowerProcessWon = ([winner, loser]: readonly [ResourceUse, ResourceUse]): boolean =>
  winner.request.process < loser.request.process;
