// The state of a network: nodes, in-flight messages, timers and cut links, and the actions on it. By default, messages
// may be reordered, a cut link or a crashed node holds them back, and only "drop" loses one. Time belongs to the
// schedule (schedule.ts), so worlds that differ only in time are equal.
import type { ClientHistory } from "./client-history";
import type { TimerDuration } from "./duration";
import type { NodeId } from "./protocol";

export interface Packet<M> {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: M;
}

/** An armed timer. It gets a new `id` each time it is armed, and `after` is its duration. */
export interface Timer {
  readonly id: number;
  readonly node: NodeId;
  readonly timer: string;
  readonly after: TimerDuration;
}

/** An undirected link, with its ends in the order of the model's nodes. */
export type Link = readonly [NodeId, NodeId];

/** A link that is cut. Each link has at most one cut, which "heal" removes. */
export interface Cut {
  readonly link: Link;
  /** Set for a one-way cut: only the messages that this end sends are blocked. */
  readonly oneWayFrom?: NodeId | undefined;
}

export type FaultKind = "crash" | "drop" | "duplicate" | "cut" | "oneWayCut" | "skew" | "drift";

/**
 * How many more faults of each kind may be injected at random, by a scenario or by the checker. This keeps the state
 * space finite. Faults that the user injects use up the budget, but are not limited by it.
 */
export type FaultBudget = Readonly<Record<FaultKind, number>>;

export interface WorldNode<S> {
  readonly up: boolean;
  readonly state: S;
  /** The node is up but handles nothing, as in a long garbage collection. Its messages and timers wait. */
  readonly paused?: true;
}

export interface World<S = unknown, M = unknown> {
  readonly nodes: Readonly<Record<NodeId, WorldNode<S>>>;
  /** The messages in flight, in order of id. */
  readonly packets: readonly Packet<M>[];
  readonly timers: readonly Timer[];
  readonly cuts: readonly Cut[];
  readonly budget: FaultBudget;
  /** The client history; absent until something is recorded. */
  readonly history?: ClientHistory;
  readonly nextPacket: number;
  readonly nextTimer: number;
}

export type NetAction<I> =
  | { readonly type: "deliver" | "drop" | "duplicate"; readonly packet: number }
  /** Delays a message by `by`. Changes the schedule only; worlds have no time. */
  | { readonly type: "delay"; readonly packet: number; readonly by: number }
  | { readonly type: "fire"; readonly timer: number }
  | { readonly type: "crash" | "restart"; readonly node: NodeId }
  /** A search never pauses a node, because it already delays messages and timers in every possible way. */
  | { readonly type: "pause" | "resume"; readonly node: NodeId }
  /** `node` handles the failure detector's notice about `suspect`, which may be alive. A search never does this. */
  | { readonly type: "suspect"; readonly node: NodeId; readonly suspect: NodeId }
  /** A two-way cut replaces a one-way cut of the same link. */
  | ({ readonly type: "cut" } & Cut)
  | { readonly type: "heal"; readonly link: Link }
  /**
   * Moves a node's clock, or sets its rate (a rate of 1 repairs it). In the world, only the fault budget and
   * history variables change. A search never takes these actions.
   */
  | { readonly type: "skew"; readonly node: NodeId; readonly by: number }
  | { readonly type: "drift"; readonly node: NodeId; readonly rate: number }
  | { readonly type: "input"; readonly node: NodeId; readonly input: I };

export const zeroFaultBudget: FaultBudget = {
  crash: 0,
  drop: 0,
  duplicate: 0,
  cut: 0,
  oneWayCut: 0,
  skew: 0,
  drift: 0,
};

/**
 * "any": messages may be reordered. "fifo": messages from one node to another arrive in order. "connections": FIFO, and
 * a crash also loses everything in flight to or from the node, along with whatever is sent to it before it restarts.
 */
export type ChannelSemantics = "any" | "fifo" | "connections";

/** Optional departures from the default failure model. */
export interface FailureModel {
  /** The highest `limit` of any retransmission. A protocol that retransmits must declare it. */
  readonly copies?: number;
  /** A cut link need never heal, and loses the messages that it holds instead of delivering them late. */
  readonly lastingCuts?: true;
  /** The only nodes that may be crashed at random or by the checker. */
  readonly crashable?: readonly NodeId[];
  /**
   * Makes a search with `times` honour the durations of timers, on clocks whose rate is off by at most this fraction.
   */
  readonly timerDrift?: number;
}

export const mayCrash = ({ crashable }: FailureModel, node: NodeId): boolean => crashable?.includes(node) ?? true;

/** Returns the kind of fault whose budget a cut uses. */
export const cutKind = ({ oneWayFrom }: Cut): FaultKind => (oneWayFrom === undefined ? "cut" : "oneWayCut");

/** Returns the kind of fault that an action is, or else its type. */
export const faultKindOf = <I>(action: NetAction<I>): string => (action.type === "cut" ? cutKind(action) : action.type);

export const cutOn = ({ cuts }: Pick<World, "cuts">, link: Link): Cut | undefined =>
  cuts.find((cut) => sameLink(cut.link, link));

/** Returns whether a cut blocks the messages from one node to another. */
export const blocks = ({ link, oneWayFrom }: Cut, from: NodeId, to: NodeId): boolean =>
  (oneWayFrom ?? from) === from && sameLink(link, [from, to]);

/** Returns whether messages from one node to another are blocked. The opposite direction may be intact. */
export const isCut = ({ cuts }: Pick<World, "cuts">, from: NodeId, to: NodeId): boolean =>
  cuts.some((cut) => blocks(cut, from, to));

/** Returns whether a cut can be made: on an intact link, or to turn a one-way cut into a two-way one. */
export function canCut(world: Pick<World, "cuts">, { link, oneWayFrom }: Cut): boolean {
  const existing = cutOn(world, link);
  return existing === undefined || (existing.oneWayFrom !== undefined && oneWayFrom === undefined);
}

export const withoutCut = (cuts: readonly Cut[], link: Link): readonly Cut[] =>
  cuts.filter((cut) => !sameLink(cut.link, link));

/** Returns the cuts that a budget allows, two-way ones first, whether or not their links are intact. */
export const affordableCuts = (nodes: readonly NodeId[], budget: FaultBudget): readonly Cut[] => [
  ...(budget.cut > 0 ? allLinks(nodes).map((link) => ({ link })) : []),
  ...(budget.oneWayCut > 0 ? allLinks(nodes).flatMap((link) => link.map((oneWayFrom) => ({ link, oneWayFrom }))) : []),
];

/** Returns the sender and the receiver of the direction that a one-way cut blocks, or undefined for a two-way cut. */
export const blockedDirection = ({ link: [a, b], oneWayFrom }: Cut): readonly [NodeId, NodeId] | undefined =>
  oneWayFrom === undefined ? undefined : oneWayFrom === a ? [a, b] : [b, a];

export const sameLink = (one: Link, other: Link): boolean =>
  (one[0] === other[0] && one[1] === other[1]) || (one[0] === other[1] && one[1] === other[0]);

/** Returns every pair of nodes once, in the order of the nodes. */
export const allLinks = (nodes: readonly NodeId[]): readonly Link[] =>
  nodes.flatMap((a, index) => nodes.slice(index + 1).map((b): Link => [a, b]));

export type NodeStatus = "up" | "paused" | "down";

export function nodeStatus(world: Pick<World, "nodes"> | undefined, node: NodeId): NodeStatus {
  const { up = true, paused } = world?.nodes[node] ?? {};
  return paused ? "paused" : up ? "up" : "down";
}

/** Returns whether a node can take a step, which needs it to be up and not paused. */
export const isRunning = ({ nodes }: Pick<World, "nodes">, node: NodeId): boolean =>
  nodes[node]?.up === true && !nodes[node].paused;

/** Returns false if the link is cut, the receiver is down or paused, or an earlier message must arrive first. */
export const isDeliverable = <S, M>(
  world: World<S, M>,
  packet: Packet<M>,
  channels: ChannelSemantics = "any",
): boolean =>
  isRunning(world, packet.to) &&
  !isCut(world, packet.from, packet.to) &&
  !(channels !== "any" && hasEarlierPacket(world, packet));

const hasEarlierPacket = <S, M>({ packets }: World<S, M>, { id, from, to }: Packet<M>): boolean =>
  packets.some((other) => other.id < id && other.from === from && other.to === to);
