// The transition function: what each action does to the nodes and messages in a *draft*, a mutable copy of the
// network's state. Used by simulations, recordings and the checker.
import type { WorldDraft } from "./draft";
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

/** The result of an action, apart from its changes to the draft. */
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
 * Applies an action. Throws, leaving the draft unchanged, if it is not possible here. `cached` is the handler's result
 * from an earlier execution of the same step, and replaces the call.
 */
export function applyAction<S, M, I>(
  context: TransitionContext<S, M, I>,
  draft: WorldDraft<S, M>,
  action: NetAction<I>,
  cached?: HandlerResult<S, M>,
): ActionOutcome<S, M> {
  switch (action.type) {
    case "deliver": {
      const pending = draft.pendingPacket(action.packet);
      const packet = draft.packet(pending);
      if (!canDeliver(context.channels, draft, pending))
        throw new Error(`${packet.to} cannot receive this message now.`);
      return { packet, ...applyPendingEvent(context, draft, pending, cached) };
    }
    case "drop": {
      const pending = draft.pendingPacket(action.packet);
      const packet = draft.packet(pending);
      draft.spendFault("drop");
      draft.release(pending);
      return { packet };
    }
    case "duplicate": {
      const pending = draft.pendingPacket(action.packet);
      const packet = draft.packet(pending);
      draft.spendFault("duplicate");
      draft.send(pending.from, pending.to, packet.message);
      return { packet };
    }
    case "delay":
      return { packet: draft.packet(draft.pendingPacket(action.packet)) };
    case "fire": {
      const timer = draft.pendingTimer(action.timer);
      if (draft.paused[timer.to]) throw new Error(`${draft.nodes[timer.to]} is paused.`);
      return applyPendingEvent(context, draft, timer, cached);
    }
    case "cut":
      cutLink(draft, action);
      return {};
    case "heal": {
      const cut = cutOn(draft, action.link);
      if (!cut) throw new Error(`the link ${action.link.join("–")} is not cut.`);
      draft.cuts = withoutCut(draft.cuts, cut.link);
      if (context.lastingCuts)
        draft.discard((from, to) => blocks(cut, draft.nodes[from] as NodeId, draft.nodes[to] as NodeId));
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
      return applyNodeAction(context, draft, draft.nodeIndex.of(action.node), action, cached);
  }
}

function cutLink<S, M>(draft: WorldDraft<S, M>, { link, oneWayFrom }: Cut): void {
  const cut = oneWayFrom === undefined ? { link } : { link, oneWayFrom };
  if (draft.nodeIndex.of(link[0]) === draft.nodeIndex.of(link[1])) throw new Error("a link joins two different nodes.");
  if (oneWayFrom !== undefined && !link.includes(oneWayFrom))
    throw new Error(`${oneWayFrom} is not an end of the link ${link.join("–")}.`);
  if (!canCut(draft, cut)) throw new Error(`the link ${link.join("–")} is already cut.`);
  draft.spendFault(cutKind(cut));
  draft.cuts = [...withoutCut(draft.cuts, link), cut];
}

type NodeAction<I> = Extract<NetAction<I>, { readonly node: NodeId }>;

function applyNodeAction<S, M, I>(
  context: TransitionContext<S, M, I>,
  draft: WorldDraft<S, M>,
  node: number,
  action: NodeAction<I>,
  cached: HandlerResult<S, M> | undefined,
): ActionOutcome<S, M> {
  const up = draft.up[node] as boolean;
  switch (action.type) {
    case "crash": {
      if (!up) throw new Error(`${action.node} is down already.`);
      const state = draft.states[node] as S;
      const recovered = context.protocol.recover ? context.protocol.recover(state, action.node, draft.nodes) : state;
      draft.spendFault("crash");
      draft.disarmAll(node);
      if (context.channels === "connections") draft.discard((from, to) => from === node || to === node);
      draft.up[node] = draft.paused[node] = false;
      draft.states[node] = recovered;
      for (const { to, message } of context.protocol.detected?.(action.node, state) ?? [])
        draft.send(node, draft.nodeIndex.of(to), message);
      return { node };
    }
    case "restart": {
      if (up) throw new Error(`${action.node} is up already.`);
      const reaction = cached ?? runHandler(context, draft, node, { type: "start" });
      draft.up[node] = true;
      if (context.channels === "connections") draft.discard((_, to) => to === node);
      return { node, reaction, isAnnotated: applyHandlerResult(draft, node, reaction, node) };
    }
    case "pause":
      if (!up || draft.paused[node]) throw new Error(`${action.node} is not running.`);
      draft.paused[node] = true;
      return { node };
    case "resume":
      if (!draft.paused[node]) throw new Error(`${action.node} is not paused.`);
      draft.paused[node] = false;
      return { node };
    case "suspect": {
      const { suspect: from } = action;
      const notices = context.protocol.detected?.(from, draft.states[draft.nodeIndex.of(from)] as S);
      const notice = notices?.find(({ to }) => to === action.node);
      if (!notice || !up || draft.paused[node]) throw new Error(`${action.node} is not watching ${from}.`);
      const reaction = cached ?? runHandler(context, draft, node, { type: "message", from, message: notice.message });
      return { node, reaction, isAnnotated: applyHandlerResult(draft, node, reaction, node) };
    }
    case "input": {
      if (draft.paused[node]) throw new Error(`${action.node} is paused.`);
      if (!up) throw new Error(`${action.node} is down and cannot take a request.`);
      const reaction = cached ?? runHandler(context, draft, node, { type: "input", input: action.input });
      return { node, reaction, isAnnotated: applyHandlerResult(draft, node, reaction, node) };
    }
    // Clocks belong to the schedule, but the fault budget and history variables belong to the world.
    case "skew":
    case "drift":
      if (action.type === "drift" && !(action.rate > 0)) throw new Error("a clock's speed must be positive.");
      if (isClockFault(action)) draft.spendFault(action.type);
      draft.states[node] = afterClockChange(context, draft.states[node] as S, node, action);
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
  draft: WorldDraft<S, M>,
  pending: PendingEvent,
  cached: HandlerResult<S, M> | undefined,
): ActionOutcome<S, M> {
  const reaction = cached ?? handlePendingEvent(context, draft, pending);
  return { node: pending.to, reaction, isAnnotated: commitPendingEvent(draft, pending, reaction) };
}

/** Runs the receiver's handler for a pending event and returns its result, without changing the draft. */
export function handlePendingEvent<S, M, I>(
  context: TransitionContext<S, M, I>,
  draft: WorldDraft<S, M>,
  pending: PendingEvent,
): HandlerResult<S, M> {
  const event: NodeEvent<M, I> = pending.isTimer
    ? { type: "timer", timer: pending.content as string }
    : { type: "message", from: draft.nodes[pending.from] as NodeId, message: pending.content as M };
  return runHandler(context, draft, pending.to, event);
}

/**
 * Consumes the event and applies the handler's result. Returns whether that contains an explanation or a client event.
 */
export function commitPendingEvent<S, M>(
  draft: WorldDraft<S, M>,
  pending: PendingEvent,
  reaction: HandlerResult<S, M>,
): boolean {
  draft.release(pending);
  return applyHandlerResult(draft, pending.to, reaction, pending.isTimer ? pending.to : pending.from);
}

/** Runs a node's handler for an event and returns its result, without changing the draft. */
export function runHandler<S, M, I>(
  context: TransitionContext<S, M, I>,
  draft: WorldDraft<S, M>,
  node: number,
  event: NodeEvent<M, I>,
): HandlerResult<S, M> {
  return context.protocol.on(draft.states[node] as S, event, new HandlerEnv(context, node));
}

/**
 * Applies a handler's result, and returns whether it contains an explanation, a citation or a client event. `from` is
 * the index of the event's sender, which saves a lookup for replies.
 */
export function applyHandlerResult<S, M>(
  draft: WorldDraft<S, M>,
  node: number,
  reaction: HandlerResult<S, M>,
  from: number,
): boolean {
  draft.states[node] = reaction[0];
  let hasAnnotations = false;
  for (let at = 1; at < reaction.length; at++) {
    const effect = reaction[at] as Effect<M>;
    if (effect.type === "send") {
      const to = effect.to === draft.nodes[from] ? from : draft.nodeIndex.of(effect.to);
      if (effect.limit === undefined || draft.countCopies(node, to, effect.message) < effect.limit)
        draft.send(node, to, effect.message);
    } else if (effect.type === "explain" || effect.type === "cite") hasAnnotations = true;
    else if (effect.type === "record") {
      draft.record(effect.event);
      hasAnnotations = true;
    } else applyTimerEffect(draft, node, effect);
  }
  return hasAnnotations;
}

function applyTimerEffect<S, M>(
  draft: WorldDraft<S, M>,
  node: number,
  effect: Extract<Effect<M>, { readonly timer: string }>,
): void {
  if (effect.type === "setTimer") draft.arm(node, effect.timer, effect.after);
  else draft.disarm(node, effect.timer);
}

/** Returns false if the link is cut, the receiver is down or paused, or an earlier message must arrive first. */
export function canDeliver<S, M>(channels: ChannelSemantics, draft: WorldDraft<S, M>, packet: PendingEvent): boolean {
  if (draft.up[packet.to] !== true || draft.paused[packet.to]) return false;
  // Fast path: no cuts and no FIFO order.
  return (draft.cuts.length === 0 && channels === "any") || !isBlocked(channels, draft, packet);
}

function isBlocked<S, M>(channels: ChannelSemantics, draft: WorldDraft<S, M>, packet: PendingEvent): boolean {
  const from = draft.nodes[packet.from] as NodeId;
  const to = draft.nodes[packet.to] as NodeId;
  return isCut(draft, from, to) || (channels !== "any" && hasEarlierPacket(draft, packet));
}

function hasEarlierPacket<S, M>(draft: WorldDraft<S, M>, { order, from, to }: PendingEvent): boolean {
  return draft.pendingPackets().some((other) => other.order < order && other.from === from && other.to === to);
}
