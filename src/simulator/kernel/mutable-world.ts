// A mutable working copy of a `World` (the state of all nodes, messages and timers), on which all transitions operate.
// `world()` takes an immutable snapshot that shares whatever has not changed since the last one. A run that is not
// recorded takes no snapshots.
import { deepEqual } from "./canonical";
import { type ClientEvent, emptyHistory, appendEvent } from "./client-history";
import type { TimerDuration } from "./duration";
import { PendingEvent, timerOrderKey } from "./pending-event";
import type { Cut, FaultBudget, FaultKind, Packet, Timer, World, WorldNode } from "./world";
import type { NodeIndex } from "./node-index";
import type { NodeId } from "./protocol";

/** Notified when a message is sent or a timer is armed. The schedule and the log implement this. */
export interface TransitionObserver {
  sent(packet: PendingEvent): void;
  armed(timer: PendingEvent): void;
}

/** The sender index of a timer, which has no sender. */
const noNode = -1;

export class MutableWorld<S, M> {
  readonly nodes: readonly NodeId[];
  readonly states: S[] = [];
  readonly up: boolean[] = [];
  readonly paused: boolean[];
  cuts: readonly Cut[] = [];
  budget: FaultBudget;
  history = emptyHistory;
  nextPacket = 0;
  nextTimer = 0;
  /** The object pool: every `PendingEvent` allocated so far, in use or free. */
  readonly pendingEvents: PendingEvent[] = [];
  /** Head of the free list. */
  #freeList: PendingEvent | undefined;
  /** The armed timers, by node index. */
  readonly #timers: PendingEvent[][];
  /**
   * Whether a packet, or a timer, was removed since the last snapshot. Additions are detected by the next id instead.
   */
  #packetRemoved = false;
  #timerRemoved = false;
  #snapshot: World<S, M> | undefined;

  constructor(
    readonly nodeIndex: NodeIndex,
    budget: FaultBudget,
    readonly schedule?: TransitionObserver,
    readonly log?: TransitionObserver,
  ) {
    this.nodes = nodeIndex.nodes;
    this.budget = budget;
    this.paused = nodeIndex.nodes.map(() => false);
    this.#timers = nodeIndex.nodes.map(() => []);
  }

  /** Returns the pending event of a packet. Throws if the packet is no longer in flight. */
  pendingPacket(id: number): PendingEvent {
    const pending = this.pendingEvents.find(({ isPending, order }) => isPending && order === id);
    if (!pending) throw new Error("this message is not in flight.");
    return pending;
  }

  pendingTimer(id: number): PendingEvent {
    const pending = this.pendingEvents.find(({ isPending, order }) => isPending && order === timerOrderKey(id));
    if (!pending) throw new Error("this timer is not running.");
    return pending;
  }

  send(from: number, to: number, message: M): void {
    const packet = this.#acquire(this.nextPacket++, from, to, message);
    this.schedule?.sent(packet);
    this.log?.sent(packet);
  }

  /** Counts the packets in flight from one node to another that carry this message. */
  countCopies(from: number, to: number, message: M): number {
    return this.pendingEvents.filter(
      (packet) => packet.isPending && packet.from === from && packet.to === to && deepEqual(packet.content, message),
    ).length;
  }

  /** Removes every packet whose sender and receiver satisfy `isLost`. */
  discard(isLost: (from: number, to: number) => boolean): void {
    for (const packet of this.pendingPackets()) if (isLost(packet.from, packet.to)) this.release(packet);
  }

  /** Arms a timer, replacing one of the same name at the same node. */
  arm(node: number, name: string, after: TimerDuration): void {
    this.disarm(node, name);
    const timer = this.#addTimer(this.nextTimer++, node, name, after);
    this.schedule?.armed(timer);
    this.log?.armed(timer);
  }

  disarm(node: number, name: string): void {
    for (const timer of this.timersAt(node)) if (timer.content === name) return this.release(timer);
  }

  disarmAll(node: number): void {
    for (const nodeTimers = this.timersAt(node); nodeTimers.length > 0;) this.release(nodeTimers[0] as PendingEvent);
  }

  /** Returns a node's armed timers, in no particular order. */
  timersAt(node: number): PendingEvent[] {
    return this.#timers[node] as PendingEvent[];
  }

  /** Removes a packet or a timer from the world. */
  release(pending: PendingEvent): void {
    if (pending.isTimer) this.#removeTimer(pending);
    else this.#packetRemoved = true;
    pending.isPending = false;
  }

  #removeTimer(timer: PendingEvent): void {
    const nodeTimers = this.timersAt(timer.to);
    const last = nodeTimers.pop() as PendingEvent;
    if (last !== timer) nodeTimers[nodeTimers.indexOf(timer)] = last;
    this.#timerRemoved = true;
  }

  /** Returns an event to the pool. It must be neither pending nor queued. */
  recycle(pending: PendingEvent): void {
    pending.next = this.#freeList;
    this.#freeList = pending;
  }

  /** Replaces a queued event with a copy, which can then be queued with another due time. The world is unchanged. */
  replaceWithCopy(pending: PendingEvent): PendingEvent {
    const copy = this.#acquire(pending.order, pending.from, pending.to, pending.content);
    copy.after = pending.after;
    copy.since = pending.since;
    pending.isPending = false;
    const nodeTimers = this.timersAt(pending.to);
    if (pending.isTimer) nodeTimers[nodeTimers.indexOf(pending)] = copy;
    return copy;
  }

  record(event: ClientEvent): void {
    this.history = appendEvent(this.history, event);
  }

  /** Counts a fault against the budget, which stops at 0. */
  spendFault(kind: FaultKind): void {
    if (this.budget[kind] > 0) this.budget = { ...this.budget, [kind]: this.budget[kind] - 1 };
  }

  /** Returns all packets in flight, in order of id. */
  pendingPackets(): PendingEvent[] {
    return this.#pendingWhere((pending) => !pending.isTimer);
  }
  pendingTimers(): PendingEvent[] {
    return this.#pendingWhere((pending) => pending.isTimer);
  }

  packet({ order, from, to, content }: PendingEvent): Packet<M> {
    return { id: order, from: this.nodes[from] as NodeId, to: this.nodes[to] as NodeId, message: content as M };
  }

  timer({ timerId, to, content, after }: PendingEvent): Timer {
    return { id: timerId, node: this.nodes[to] as NodeId, timer: content as string, after: after as TimerDuration };
  }

  /** Returns an immutable snapshot. Parts that have not changed since the last snapshot keep their identity. */
  world(): World<S, M> {
    const last = this.#snapshot;
    const samePackets = !this.#packetRemoved && this.nextPacket === last?.nextPacket;
    const sameTimers = !this.#timerRemoved && this.nextTimer === last?.nextTimer;
    const withoutHistory: World<S, M> = {
      nodes: this.#snapshotNodes(last),
      packets:
        last && samePackets
          ? last.packets
          : reuseUnchanged(
              this.pendingPackets().map((pending) => this.packet(pending)),
              last?.packets,
            ),
      timers:
        last && sameTimers
          ? last.timers
          : reuseUnchanged(
              this.pendingTimers().map((pending) => this.timer(pending)),
              last?.timers,
            ),
      cuts: this.cuts,
      budget: this.budget,
      nextPacket: this.nextPacket,
      nextTimer: this.nextTimer,
    };
    const next = this.history === emptyHistory ? withoutHistory : { ...withoutHistory, history: this.history };
    this.#packetRemoved = this.#timerRemoved = false;
    const isUnchanged =
      last &&
      next.nodes === last.nodes &&
      next.packets === last.packets &&
      next.timers === last.timers &&
      next.cuts === last.cuts &&
      next.budget === last.budget &&
      next.history === last.history;
    return (this.#snapshot = isUnchanged ? last : next);
  }

  /** Resets this to a snapshot. None of its events may still be in a queue. */
  load(world: World<S, M>): this {
    this.nodes.forEach((id, index) => {
      const nodeState = world.nodes[id];
      if (!nodeState) throw new Error(`there is no node ${id}.`);
      this.states[index] = nodeState.state;
      this.up[index] = nodeState.up;
      this.paused[index] = nodeState.paused === true;
    });
    this.#freeList = undefined;
    for (const pending of this.pendingEvents) {
      pending.isPending = false;
      this.recycle(pending);
    }
    for (const nodeTimers of this.#timers) nodeTimers.length = 0;
    for (const { id, from, to, message } of world.packets)
      this.#acquire(id, this.nodeIndex.of(from), this.nodeIndex.of(to), message);
    for (const { id, node, timer, after } of world.timers) this.#addTimer(id, this.nodeIndex.of(node), timer, after);
    this.cuts = world.cuts;
    this.budget = world.budget;
    this.history = world.history ?? emptyHistory;
    this.nextPacket = world.nextPacket;
    this.nextTimer = world.nextTimer;
    this.#packetRemoved = this.#timerRemoved = false;
    this.#snapshot = world;
    return this;
  }

  #snapshotNodes(last: World<S, M> | undefined): World<S, M>["nodes"] {
    if (last && this.nodes.every((id, index) => this.#isAsBefore(index, last.nodes[id]))) return last.nodes;
    const nodes: Record<NodeId, WorldNode<S>> = {};
    this.nodes.forEach((id, index) => {
      const before = last?.nodes[id];
      const state = this.states[index] as S;
      const up = this.up[index] as boolean;
      if (before && this.#isAsBefore(index, before)) nodes[id] = before;
      else nodes[id] = this.paused[index] ? { up, state, paused: true } : { up, state };
    });
    return nodes;
  }

  #isAsBefore(index: number, before: WorldNode<S> | undefined): boolean {
    const paused = this.paused[index] || undefined;
    return (
      before !== undefined &&
      before.state === this.states[index] &&
      before.up === this.up[index] &&
      before.paused === paused
    );
  }

  #pendingWhere(matches: (pending: PendingEvent) => boolean): PendingEvent[] {
    const events = this.pendingEvents.filter((pending) => pending.isPending && matches(pending));
    // Every snapshot comes here, and `sort` allocates its working memory even for a list that is in order.
    return events.every(isInOrder) ? events : events.sort((a, b) => a.order - b.order);
  }

  #addTimer(id: number, node: number, name: string, after: TimerDuration): PendingEvent {
    const timer = this.#acquire(timerOrderKey(id), noNode, node, name);
    timer.after = after;
    this.timersAt(node).push(timer);
    return timer;
  }

  #acquire(order: number, from: number, to: number, content: unknown): PendingEvent {
    const pending = this.#freeList ?? this.#allocate();
    this.#freeList = pending.next;
    pending.isPending = true;
    pending.order = order;
    pending.from = from;
    pending.to = to;
    pending.content = content;
    return pending;
  }

  #allocate(): PendingEvent {
    const pending = new PendingEvent();
    this.pendingEvents.push(pending);
    return pending;
  }
}

const isInOrder = ({ order }: PendingEvent, at: number, events: readonly PendingEvent[]): boolean =>
  at === 0 || (events[at - 1] as PendingEvent).order < order;

/** Replaces each entry of `list` with the entry of `last` that has the same id, if any. Both must be sorted by id. */
function reuseUnchanged<T extends { readonly id: number }>(list: T[], last: readonly T[] = []): readonly T[] {
  let at = 0;
  for (let index = 0; index < list.length; index++) {
    const { id } = list[index] as T;
    while (at < last.length && (last[at] as T).id < id) at++;
    const previous = last[at];
    if (previous?.id === id) list[index] = previous;
  }
  return list;
}
