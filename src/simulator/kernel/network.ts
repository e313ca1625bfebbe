// Builds a `Model` from a protocol that runs on every node of a network. Its state, a `World`, comprises all nodes,
// in-flight messages and timers.
import type { Assumption } from "./assumptions";
import { chooseFirst } from "./choice-source";
import type { TraceEvent } from "./trace";
import { type ClientEvent, historyEvents, emptyHistory } from "./client-history";
import { MutableWorld } from "./mutable-world";
import type { Explanation } from "./phrase";
import type { Model, Choose, Property } from "./model";
import { NodeIndex } from "./node-index";
import { explanationsOf, type NodeId, type Protocol } from "./protocol";
import { type TransitionContext, runHandler, applyHandlerResult, applyAction } from "./transition";
import {
  type ChannelSemantics,
  isDeliverable,
  type FailureModel,
  type FaultBudget,
  isRunning,
  affordableCuts,
  canCut,
  mayCrash,
  type NetAction,
  zeroFaultBudget,
  type Packet,
  type World,
  type WorldNode,
} from "./world";

/** The result of one action: the new world, the acting node, the packets sent and the explanations. */
interface ActionResult<S, M> {
  readonly world: World<S, M>;
  readonly node: NodeId | undefined;
  /** The packet that was delivered, dropped, duplicated or delayed. */
  readonly packet: Packet<M> | undefined;
  readonly sent: readonly Packet<M>[];
  readonly explanations: readonly Explanation[];
}

/**
 * Interchangeable nodes: permuting their names in a world permutes its successors and leaves every verdict unchanged,
 * so that a checker needs to explore only one world of each orbit (symmetry reduction).
 */
export interface Symmetry<S, M> {
  readonly nodes: readonly NodeId[];
  /** Renames the nodes in a state or message, in the form that the protocol itself would produce. */
  renameState(state: S, name: (node: NodeId) => NodeId): S;
  renameMessage(message: M, name: (node: NodeId) => NodeId): M;
  /** Required if a property checks client histories. */
  renameEvent?(event: ClientEvent, name: (node: NodeId) => NodeId): ClientEvent;
}

/**
 * Describes the numbers that nodes only compare, such as ballots. `fields` names the properties of states and messages
 * that hold them, with 0 meaning "none". Numbers that differ by a multiple of `owners` belong to the same node.
 */
export interface OrdinalFields {
  readonly fields: readonly string[];
  readonly owners: number;
  /** Set if nodes also increment these numbers. Renumbering then keeps gaps of 1 at 1, and larger gaps above 1. */
  readonly consecutive?: true;
}

/** The goals of a liveness check, and the abstractions that let states recur. */
export interface LivenessModel<S, M> {
  /** The goals that every fair run must reach. */
  readonly goals: readonly NetworkProperty<S, M>[];
  readonly compared?: OrdinalFields;
  /** For a protocol that runs in rounds, returns a message's round. The search delivers earlier rounds first. */
  round?(message: M): number;
  /** Resets the fields that neither the protocol nor a goal reads. */
  forget(state: S, node: NodeId): S;
}

/** The conditions under which a protocol promises its invariants. */
interface Promises {
  readonly assumptions?: readonly Assumption[];
  /** Set if the settings select a weaker design, under which an invariant is meant to fail. */
  readonly isWeakened?: true;
}

export interface NetworkModel<S, M, I> extends Model<World<S, M>, NetAction<I>>, FailureModel, Promises {
  readonly nodes: readonly NodeId[];
  readonly nodeIndex: NodeIndex;
  /** The settings that the model was built with, for a script that depends on them. */
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly protocol: Protocol<S, M, I>;
  readonly channels: ChannelSemantics;
  /** Whether nodes read their clocks. If not, a clock jump has no effect. */
  readonly readsClocks: boolean;
  /** Whether nodes set timers. If they neither do that nor read clocks, a pause only delays messages. */
  readonly hasTimers: boolean;
  /**
   * The discrete times that a search steps through, ascending and in the simulation's unit; all clocks agree on them.
   * Without them, every clock reads 0 during a search. Runs are not restricted to these times.
   */
  readonly times?: readonly number[];
  readonly properties: readonly NetworkProperty<S, M>[];
  readonly symmetry?: Symmetry<S, M>;
  readonly progress?: LivenessModel<S, M>;
  /** Replaces the explanations of a recorded step. `worlds` are those of its run, and `picks` its random choices. */
  reviseExplanations?(
    event: TraceEvent<M, I>,
    worlds: readonly World<S, M>[],
    picks: readonly number[],
  ): readonly Explanation[];
  /** Like `next`, but also reports what the action did. `now` is the acting node's clock reading. */
  apply(world: World<S, M>, action: NetAction<I>, pick: Choose, now: number): ActionResult<S, M>;
}

/**
 * A property of worlds. `nodeViews` declares that it depends only on a projection (a *view*) of each node's state, and
 * `checkHistory` that it depends only on the client history.
 */
export interface NetworkProperty<S, M> extends Property<World<S, M>> {
  /** If declared, the checker memoises the verdict by the tuple of views. */
  readonly nodeViews?: NodeViews<S>;
  /**
   * Checks the client history, earliest event first. Later events must not reverse a decided verdict. A search
   * distinguishes worlds by their histories only if some property has this method.
   */
  checkHistory?(history: readonly ClientEvent[]): boolean;
  /** The invariant is a step in the protocol's proof, so violating it need not be a failure. */
  readonly isLemma?: true;
  /** Set if a violation means that work can never finish, not that a result is wrong. */
  readonly isStall?: true;
  /** False if the invariant holds vacuously with this model's settings. */
  isExercised?(): boolean;
  /** If the invariant holds only because of this model's settings, says why. */
  caveat?(): string | undefined;
  /** False in a world that the invariant makes no claim about. Unless it checks the history, `holds` is true there. */
  applies?(world: World<S, M>): boolean;
  /** Says why `applies` can be false. */
  readonly exemption?: string;
  /** True in a world that the predicate is not given, because a node has stopped with an error or cannot start. */
  isSuspended?(world: World<S, M>): boolean;
  /** True if the check of this world's client history gave up. `holds` is true there. */
  isUndecided?(world: World<S, M>): boolean;
}

interface NodeViews<S> {
  view(state: S, node: NodeId, up: boolean): unknown;
  /** `views` has one entry for each node, in the model's order. */
  holds(views: readonly unknown[]): boolean;
  /** The invariant holds trivially while any message is in flight. */
  readonly whenQuiet?: true;
}

interface ViewClaim<V> extends Omit<Property<unknown>, "holds"> {
  holds(views: readonly V[]): boolean;
  readonly whenQuiet?: true;
}

const viewsIn = <S, M, V>({ nodes }: World<S, M>, view: (state: S, node: NodeId, up: boolean) => V): readonly V[] =>
  Object.keys(nodes).map((node) => {
    const { state, up } = nodes[node] as WorldNode<S>;
    return view(state, node, up);
  });

export const dependsOnlyOnNodes = <S, M>(
  property: NetworkProperty<S, M>,
): property is NetworkProperty<S, M> & { readonly nodeViews: NodeViews<S> } =>
  property.nodeViews !== undefined && !property.nodeViews.whenQuiet;

/** Returns a test of properties in one world. Consecutive ones with the same view function share its results. */
export function holdsIn<S, M>(world: World<S, M>): (property: NetworkProperty<S, M>) => boolean {
  let view: NodeViews<S>["view"] | undefined;
  let views: readonly unknown[] = [];
  return (property) => {
    if (!dependsOnlyOnNodes(property)) return property.holds(world);
    const { nodeViews } = property;
    if (nodeViews.view !== view) {
      views = viewsIn(world, nodeViews.view);
      view = nodeViews.view;
    }
    return nodeViews.holds(views);
  };
}

/** Builds a property from a predicate on a view of every node, up or down. */
export function nodeViewProperty<S, M, V>(
  view: (state: S, node: NodeId, up: boolean) => V,
  claim: ViewClaim<V>,
): NetworkProperty<S, M> {
  const { id, title, kind, whenQuiet } = claim;
  return {
    id,
    title,
    kind,
    holds: (world) => (whenQuiet === true && world.packets.length > 0) || claim.holds(viewsIn(world, view)),
    nodeViews: { view, holds: (views) => claim.holds(views as readonly V[]), ...(whenQuiet && { whenQuiet }) },
  };
}

/** Builds a property from a predicate on the client history. */
export const clientHistoryProperty = <S, M>(
  claim: Omit<Property<unknown>, "holds">,
  checkHistory: (history: readonly ClientEvent[]) => boolean,
): NetworkProperty<S, M> => ({
  ...claim,
  checkHistory,
  holds: ({ history = emptyHistory }) => checkHistory(historyEvents(history)),
});

interface NetworkOptions<S, M, I> extends FailureModel {
  readonly protocol: Protocol<S, M, I>;
  readonly nodes: readonly NodeId[];
  /** Omitted kinds of fault have a budget of 0. */
  readonly budget: Partial<FaultBudget>;
  readonly properties: readonly NetworkProperty<S, M>[];
  readonly channels?: ChannelSemantics;
  readonly readsClocks?: boolean;
  readonly hasTimers?: boolean;
  readonly times?: readonly number[];
  readonly symmetry?: Symmetry<S, M>;
  readonly progress?: LivenessModel<S, M>;
}

/** Builds the model that runs a protocol on every node. */
export function networkModel<S, M, I>(options: NetworkOptions<S, M, I>): NetworkModel<S, M, I> {
  const { protocol, nodes, properties, channels = "any", readsClocks = false, hasTimers = false } = options;
  const { times, symmetry, progress, copies, lastingCuts, crashable, timerDrift } = options;
  const budget: FaultBudget = { ...zeroFaultBudget, ...options.budget };
  const nodeIndex = new NodeIndex(nodes);
  const apply: NetworkModel<S, M, I>["apply"] = (world, action, pick, now) => {
    const mutable = new MutableWorld<S, M>(nodeIndex, budget).load(world);
    const context = { protocol, nodeIndex, channels, lastingCuts, pick, now };
    const { node, packet, reaction } = applyAction(context, mutable, action);
    const after = mutable.world();
    return {
      world: after,
      node: node === undefined ? undefined : nodes[node],
      packet,
      sent: after.nextPacket === world.nextPacket ? [] : after.packets.filter(({ id }) => id >= world.nextPacket),
      explanations: reaction ? explanationsOf(reaction) : [],
    };
  };
  return {
    nodes,
    nodeIndex,
    protocol,
    channels,
    ...(copies !== undefined && { copies }),
    ...(lastingCuts && { lastingCuts }),
    ...(crashable && { crashable }),
    ...(timerDrift !== undefined && { timerDrift }),
    readsClocks,
    hasTimers,
    ...(times && { times }),
    init: initialWorld(protocol, nodeIndex, budget),
    properties,
    ...(symmetry && { symmetry }),
    ...(progress && { progress }),
    enabled: (world) => enabledActions(options, world),
    next: (world, action, pick, now) => apply(world, action, pick, now).world,
    apply,
  };
}

function initialWorld<S, M, I>(protocol: Protocol<S, M, I>, nodeIndex: NodeIndex, budget: FaultBudget): World<S, M> {
  const { nodes } = nodeIndex;
  const mutable = new MutableWorld<S, M>(nodeIndex, budget);
  nodes.forEach((id, index) => {
    mutable.states[index] = protocol.init(id, nodes);
    mutable.up[index] = true;
  });
  // The initial state cannot depend on the seed, so a random choice in a "start" handler takes the first option.
  const context: TransitionContext<S, M, I> = { protocol, nodeIndex, channels: "any", pick: chooseFirst, now: 0 };
  for (const index of nodes.keys())
    applyHandlerResult(mutable, index, runHandler(context, mutable, index, { type: "start", initial: true }), index);
  return mutable.world();
}

/**
 * Lists the enabled actions: deliveries, timeouts, requests and repairs, then the faults within the budget. Pauses and
 * clock faults are never listed.
 */
function enabledActions<S, M, I>(options: NetworkOptions<S, M, I>, world: World<S, M>): readonly NetAction<I>[] {
  const { protocol, nodes, channels } = options;
  const { packets, timers, cuts, budget } = world;
  const up = nodes.filter((id) => world.nodes[id]?.up);
  const actions: NetAction<I>[] = [];
  for (const packet of packets)
    if (isDeliverable(world, packet, channels)) actions.push({ type: "deliver", packet: packet.id });
  for (const timer of timers) if (isRunning(world, timer.node)) actions.push({ type: "fire", timer: timer.id });
  for (const id of up) {
    if (!isRunning(world, id)) {
      actions.push({ type: "resume", node: id });
      continue;
    }
    for (const input of protocol.inputs((world.nodes[id] as { readonly state: S }).state, id))
      actions.push({ type: "input", node: id, input });
  }
  for (const id of nodes) if (!world.nodes[id]?.up) actions.push({ type: "restart", node: id });
  for (const { link } of cuts) actions.push({ type: "heal", link });
  if (budget.crash > 0) for (const id of up) if (mayCrash(options, id)) actions.push({ type: "crash", node: id });
  if (budget.drop > 0) for (const packet of packets) actions.push({ type: "drop", packet: packet.id });
  if (budget.duplicate > 0) for (const packet of packets) actions.push({ type: "duplicate", packet: packet.id });
  for (const cut of affordableCuts(nodes, budget)) if (canCut(world, cut)) actions.push({ type: "cut", ...cut });
  return actions;
}
