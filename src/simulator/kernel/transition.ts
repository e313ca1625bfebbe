// The transition function: what each action does to the nodes and messages in a `MutableWorld`, a working copy of the
// network's state. Used by simulations, recordings and the checker.
import type { MutableWorld } from "./mutable-world";
import { type Clock, isClockFault } from "./clocks";
import { blocks, canCut, type Cut, cutKind, cutOn, isCut, withoutCut } from "./world";
import type { ChannelSemantics, NetAction, Packet } from "./world";
import type { Choose } from "./model";
import type { PendingEvent } from "./pending-event";
import type { NodeIndex } from "./node-index";
import type { Effect, NodeEnv, NodeEvent, NodeId, Protocol, HandlerResult, TrueTime } from "./protocol";

export interface TransitionContext<S, M, I> extends HandlerContext {
  readonly protocol: Protocol<S, M, I>;
  readonly channels: ChannelSemantics;
  readonly lastingCuts?: true | undefined;
}

interface HandlerContext {
  readonly nodeIndex: NodeIndex;
  pick: Choose;
  /** The acting node's clock reading. */
  now: number;
  /** The true time of the step, and the nodes' clocks. Without them, every clock is taken to be exact. */
  readonly schedule?: { readonly at: number; readonly clocks: readonly Clock[] };
}

const trueTimeAt = ({ schedule }: HandlerContext, node: number): TrueTime | undefined =>
  schedule && { at: schedule.at, rate: (schedule.clocks[node] as Clock).rate };

/** The result of an action, apart from its changes to the mutable world. */
interface ActionOutcome<S, M> {
  /** The index of the acting node; undefined for a network action. */
  readonly node?: number;
  /** The packet that was delivered, dropped, duplicated or delayed. */
  readonly packet?: Packet<M>;
  /** The handler's result, if the action has a handler. */
  readonly reaction?: HandlerResult<S, M>;
  /** Whether that result contains an explanation, a citation or a client event. */
  readonly isAnnotated?: boolean;
}

/** Implements `NodeEnv` for one event. Allocated for every event, so it stays small. */
class HandlerEnv implements NodeEnv {
  readonly now: number;
  constructor(
    readonly context: HandlerContext,
    readonly index: number,
  ) {
    this.now = context.now;
  }
  get self(): NodeId {
    return this.context.nodeIndex.nodes[this.index] as NodeId;
  }
  get peers(): readonly NodeId[] {
    return this.context.nodeIndex.peers(this.index);
  }
  get pick(): Choose {
    return this.context.pick;
  }
  get trueTime(): TrueTime | undefined {
    return trueTimeAt(this.context, this.index);
  }
}

/**
 * Applies an action. Throws, leaving the mutable world unchanged, if it is not possible here. `cached` is the handler's
 * result from an earlier execution of the same step, and replaces the call.
 */
export function applyAction<S, M, I>(
  context: TransitionContext<S, M, I>,
  mutable: MutableWorld<S, M>,
  action: NetAction<I>,
  cached?: HandlerResult<S, M>,
): ActionOutcome<S, M> {
  switch (action.type) {
    case "deliver": {
      const pending = mutable.pendingPacket(action.packet);
      const packet = mutable.packet(pending);
      if (!canDeliver(context.channels, mutable, pending))
        throw new Error(`${packet.to} cannot receive this message now.`);
      return { packet, ...applyPendingEvent(context, mutable, pending, cached) };
    }
    case "drop": {
      const pending = mutable.pendingPacket(action.packet);
      const packet = mutable.packet(pending);
      mutable.spendFault("drop");
      mutable.release(pending);
      return { packet };
    }
    case "duplicate": {
      const pending = mutable.pendingPacket(action.packet);
      const packet = mutable.packet(pending);
      mutable.spendFault("duplicate");
      mutable.send(pending.from, pending.to, packet.message);
      return { packet };
    }
    case "delay":
      return { packet: mutable.packet(mutable.pendingPacket(action.packet)) };
    case "fire": {
      const timer = mutable.pendingTimer(action.timer);
      if (mutable.paused[timer.to]) throw new Error(`${mutable.nodes[timer.to]} is paused.`);
      return applyPendingEvent(context, mutable, timer, cached);
    }
    case "cut":
      cutLink(mutable, action);
      return {};
    case "heal": {
      const cut = cutOn(mutable, action.link);
      if (!cut) throw new Error(`the link ${action.link.join("–")} is not cut.`);
      mutable.cuts = withoutCut(mutable.cuts, cut.link);
      if (context.lastingCuts)
        mutable.discard((from, to) => blocks(cut, mutable.nodes[from] as NodeId, mutable.nodes[to] as NodeId));
      return {};
    }
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "suspect":
    case "input":
    case "skew":
    case "drift":
      return applyNodeAction(context, mutable, mutable.nodeIndex.of(action.node), action, cached);
  }
}

function cutLink<S, M>(mutable: MutableWorld<S, M>, { link, oneWayFrom }: Cut): void {
  const cut = oneWayFrom === undefined ? { link } : { link, oneWayFrom };
  if (mutable.nodeIndex.of(link[0]) === mutable.nodeIndex.of(link[1]))
    throw new Error("a link joins two different nodes.");
  if (oneWayFrom !== undefined && !link.includes(oneWayFrom))
    throw new Error(`${oneWayFrom} is not an end of the link ${link.join("–")}.`);
  if (!canCut(mutable, cut)) throw new Error(`the link ${link.join("–")} is already cut.`);
  mutable.spendFault(cutKind(cut));
  mutable.cuts = [...withoutCut(mutable.cuts, link), cut];
}

type NodeAction<I> = Extract<NetAction<I>, { readonly node: NodeId }>;

function applyNodeAction<S, M, I>(
  context: TransitionContext<S, M, I>,
  mutable: MutableWorld<S, M>,
  node: number,
  action: NodeAction<I>,
  cached: HandlerResult<S, M> | undefined,
): ActionOutcome<S, M> {
  const up = mutable.up[node] as boolean;
  switch (action.type) {
    case "crash": {
      if (!up) throw new Error(`${action.node} is down already.`);
      const state = mutable.states[node] as S;
      const recovered = context.protocol.recover ? context.protocol.recover(state, action.node, mutable.nodes) : state;
      mutable.spendFault("crash");
      mutable.disarmAll(node);
      if (context.channels === "connections") mutable.discard((from, to) => from === node || to === node);
      mutable.up[node] = mutable.paused[node] = false;
      mutable.states[node] = recovered;
      for (const { to, message } of context.protocol.detected?.(action.node, state) ?? [])
        mutable.send(node, mutable.nodeIndex.of(to), message);
      return { node };
    }
    case "restart": {
      if (up) throw new Error(`${action.node} is up already.`);
      const reaction = cached ?? runHandler(context, mutable, node, { type: "start" });
      mutable.up[node] = true;
      if (context.channels === "connections") mutable.discard((_, to) => to === node);
      return { node, reaction, isAnnotated: applyHandlerResult(mutable, node, reaction, node) };
    }
    case "pause":
      if (!up || mutable.paused[node]) throw new Error(`${action.node} is not running.`);
      mutable.paused[node] = true;
      return { node };
    case "resume":
      if (!mutable.paused[node]) throw new Error(`${action.node} is not paused.`);
      mutable.paused[node] = false;
      return { node };
    case "suspect": {
      const { suspect: from } = action;
      const notices = context.protocol.detected?.(from, mutable.states[mutable.nodeIndex.of(from)] as S);
      const notice = notices?.find(({ to }) => to === action.node);
      if (!notice || !up || mutable.paused[node]) throw new Error(`${action.node} is not watching ${from}.`);
      const reaction = cached ?? runHandler(context, mutable, node, { type: "message", from, message: notice.message });
      return { node, reaction, isAnnotated: applyHandlerResult(mutable, node, reaction, node) };
    }
    case "input": {
      if (mutable.paused[node]) throw new Error(`${action.node} is paused.`);
      if (!up) throw new Error(`${action.node} is down and cannot take a request.`);
      const reaction = cached ?? runHandler(context, mutable, node, { type: "input", input: action.input });
      return { node, reaction, isAnnotated: applyHandlerResult(mutable, node, reaction, node) };
    }
    // Clocks belong to the schedule, but the fault budget and history variables belong to the world.
    case "skew":
    case "drift":
      if (action.type === "drift" && !(action.rate > 0)) throw new Error("a clock's speed must be positive.");
      if (isClockFault(action)) mutable.spendFault(action.type);
      mutable.states[node] = afterClockChange(context, mutable.states[node] as S, node, action);
      return { node };
  }
}

function afterClockChange<S, M, I>(
  context: TransitionContext<S, M, I>,
  state: S,
  node: number,
  action: Extract<NetAction<I>, { readonly type: "skew" | "drift" }>,
): S {
  const { protocol, now } = context;
  if (!protocol.clockChanged) return state;
  const { at, rate } = trueTimeAt(context, node) ?? { at: now, rate: 1 };
  return action.type === "skew"
    ? protocol.clockChanged(state, action.node, now + action.by, { at, rate })
    : protocol.clockChanged(state, action.node, now, { at, rate: action.rate });
}

function applyPendingEvent<S, M, I>(
  context: TransitionContext<S, M, I>,
  mutable: MutableWorld<S, M>,
  pending: PendingEvent,
  cached: HandlerResult<S, M> | undefined,
): ActionOutcome<S, M> {
  const reaction = cached ?? handlePendingEvent(context, mutable, pending);
  return { node: pending.to, reaction, isAnnotated: commitPendingEvent(mutable, pending, reaction) };
}

/** Runs the receiver's handler for a pending event and returns its result, without changing the mutable world. */
export function handlePendingEvent<S, M, I>(
  context: TransitionContext<S, M, I>,
  mutable: MutableWorld<S, M>,
  pending: PendingEvent,
): HandlerResult<S, M> {
  const event: NodeEvent<M, I> = pending.isTimer
    ? { type: "timer", timer: pending.content as string }
    : { type: "message", from: mutable.nodes[pending.from] as NodeId, message: pending.content as M };
  return runHandler(context, mutable, pending.to, event);
}

/**
 * Consumes the event and applies the handler's result. Returns whether that contains an explanation or a client event.
 */
export function commitPendingEvent<S, M>(
  mutable: MutableWorld<S, M>,
  pending: PendingEvent,
  reaction: HandlerResult<S, M>,
): boolean {
  mutable.release(pending);
  return applyHandlerResult(mutable, pending.to, reaction, pending.isTimer ? pending.to : pending.from);
}

/** Runs a node's handler for an event and returns its result, without changing the mutable world. */
export function runHandler<S, M, I>(
  context: TransitionContext<S, M, I>,
  mutable: MutableWorld<S, M>,
  node: number,
  event: NodeEvent<M, I>,
): HandlerResult<S, M> {
  return context.protocol.on(mutable.states[node] as S, event, new HandlerEnv(context, node));
}

/**
 * Applies a handler's result, and returns whether it contains an explanation, a citation or a client event. `from` is
 * the index of the event's sender, which saves a lookup for replies.
 */
export function applyHandlerResult<S, M>(
  mutable: MutableWorld<S, M>,
  node: number,
  reaction: HandlerResult<S, M>,
  from: number,
): boolean {
  mutable.states[node] = reaction[0];
  let hasAnnotations = false;
  for (let at = 1; at < reaction.length; at++) {
    const effect = reaction[at] as Effect<M>;
    if (effect.type === "send") {
      const to = effect.to === mutable.nodes[from] ? from : mutable.nodeIndex.of(effect.to);
      if (effect.limit === undefined || mutable.countCopies(node, to, effect.message) < effect.limit)
        mutable.send(node, to, effect.message);
    } else if (effect.type === "explain" || effect.type === "cite") hasAnnotations = true;
    else if (effect.type === "record") {
      mutable.record(effect.event);
      hasAnnotations = true;
    } else applyTimerEffect(mutable, node, effect);
  }
  return hasAnnotations;
}

function applyTimerEffect<S, M>(
  mutable: MutableWorld<S, M>,
  node: number,
  effect: Extract<Effect<M>, { readonly timer: string }>,
): void {
  if (effect.type === "setTimer") mutable.arm(node, effect.timer, effect.after);
  else mutable.disarm(node, effect.timer);
}

/** Returns false if the link is cut, the receiver is down or paused, or an earlier message must arrive first. */
export function canDeliver<S, M>(
  channels: ChannelSemantics,
  mutable: MutableWorld<S, M>,
  packet: PendingEvent,
): boolean {
  if (mutable.up[packet.to] !== true || mutable.paused[packet.to]) return false;
  // Fast path: no cuts and no FIFO order.
  return (mutable.cuts.length === 0 && channels === "any") || !isBlocked(channels, mutable, packet);
}

function isBlocked<S, M>(channels: ChannelSemantics, mutable: MutableWorld<S, M>, packet: PendingEvent): boolean {
  const from = mutable.nodes[packet.from] as NodeId;
  const to = mutable.nodes[packet.to] as NodeId;
  return isCut(mutable, from, to) || (channels !== "any" && hasEarlierPacket(mutable, packet));
}

function hasEarlierPacket<S, M>(mutable: MutableWorld<S, M>, { order, from, to }: PendingEvent): boolean {
  return mutable.pendingPackets().some((other) => other.order < order && other.from === from && other.to === to);
}
