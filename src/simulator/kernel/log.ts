// The columnar log of a run: its steps, and which step sent which message. Appending is cheap, and steps, packets and
// trace events are reconstructed on demand.
import { bisect } from "#base/binary-search";
import { NumberColumn, ValueColumn } from "./columns";
import type { MutableWorld, TransitionObserver } from "./mutable-world";
import type { Step } from "./model";
import { actionForOrderKey, type PendingEvent } from "./pending-event";
import type { NetAction, Packet } from "./world";
import type { NodeId, HandlerResult } from "./protocol";

export type NetStep<I> = Step<NetAction<I>>;

/**
 * The number of steps whose handler results are all cached. Runs that are shown are shorter. Longer ones usually only
 * feed statistics, and retaining their every state would slow down garbage collection.
 */
const cachedSteps = 5000;

export class RunLog<S, M, I> implements TransitionObserver {
  length = 0;
  /** The time of each step. */
  readonly #times = new NumberColumn();
  /**
   * For each step, the order key of its message or timer (`pending-event.ts`), or -1 minus its index in `#otherSteps`.
   */
  readonly #stepCodes = new NumberColumn();
  readonly #otherSteps: NetStep<I>[] = [];
  /** The retained handler results (see `reactionAt`), and the steps at which they occurred. */
  readonly #reactions: HandlerResult<S, M>[] = [];
  readonly #reactionSteps: number[] = [];
  #packetCount = 0;
  /**
   * For each packet, its sender, its receiver and the step that sent it (counted from 1, or 0 initially), packed into
   * one number. This is exact up to 2^53, which allows nine billion steps with a thousand nodes.
   */
  readonly #packetOrigins = new NumberColumn();
  readonly #messages = new ValueColumn<unknown>();
  /** The index of each timer's node. */
  readonly #timerNodes = new ValueColumn<number>();
  readonly #nodeCount: number;

  constructor(readonly nodes: readonly NodeId[]) {
    this.#nodeCount = nodes.length;
  }

  /** Records events that were pending before the first step. */
  recordInitialEvents(mutable: MutableWorld<S, M>): void {
    this.length = -1;
    for (const packet of mutable.pendingPackets()) this.sent(packet);
    this.length = 0;
    for (const timer of mutable.pendingTimers()) this.armed(timer);
  }

  sent({ order, from, to, content }: PendingEvent): void {
    this.#packetOrigins.put(order, ((this.length + 1) * this.#nodeCount + from) * this.#nodeCount + to);
    this.#messages.put(order, content);
    this.#packetCount = order + 1;
  }

  armed({ timerId, to }: PendingEvent): void {
    this.#timerNodes.put(timerId, to);
  }

  /** Appends a delivery or a timeout, identified by its order key. */
  appendEventStep(
    order: number,
    at: number,
    picks: readonly number[],
    reaction: HandlerResult<S, M>,
    isAnnotated: boolean,
  ): void {
    if (picks.length > 0) this.appendStep({ action: actionForOrderKey(order), at, picks }, reaction, isAnnotated);
    else this.#add(order, at, reaction, isAnnotated);
  }

  /** Appends any other action, or a step with recorded choices. */
  appendStep(step: NetStep<I>, reaction: HandlerResult<S, M> | undefined, isAnnotated: boolean): void {
    this.#add(-1 - this.#otherSteps.length, step.at, reaction, isAnnotated);
    this.#otherSteps.push(step);
  }

  step(index: number): NetStep<I> {
    const code = this.#stepCodes.get(index);
    return code < 0
      ? (this.#otherSteps[-1 - code] as NetStep<I>)
      : { action: actionForOrderKey(code), at: this.#times.get(index) };
  }

  packet(id: number): Packet<M> {
    const nodeCount = this.#nodeCount;
    const channel = this.#packetOrigins.get(id) % (nodeCount * nodeCount);
    return {
      id,
      from: this.nodes[Math.floor(channel / nodeCount)] as NodeId,
      to: this.nodes[channel % nodeCount] as NodeId,
      message: this.#messages.get(id) as M,
    };
  }

  timerNode(id: number): NodeId {
    return this.nodes[this.#timerNodes.get(id)] as NodeId;
  }

  /** Returns a step's handler result. After `cachedSteps`, only those with an explanation or client event remain. */
  reactionAt(step: number): HandlerResult<S, M> | undefined {
    const position = bisect(0, this.#reactionSteps.length, (at) => (this.#reactionSteps[at] as number) >= step);
    return this.#reactionSteps[position] === step ? this.#reactions[position] : undefined;
  }

  /** Returns the packets that a step sent. */
  sentAt(step: number): readonly Packet<M>[] {
    const sent: Packet<M>[] = [];
    const first = bisect(0, this.#packetCount, (id) => this.#sendingStep(id) >= step);
    for (let id = first; id < this.#packetCount && this.#sendingStep(id) === step; id++) sent.push(this.packet(id));
    return sent;
  }

  /** Returns the index of the step that sent a packet, or -1 if the packet was in flight from the start. */
  #sendingStep(packet: number): number {
    return Math.floor(this.#packetOrigins.get(packet) / (this.#nodeCount * this.#nodeCount)) - 1;
  }

  #add(code: number, at: number, reaction: HandlerResult<S, M> | undefined, isAnnotated: boolean): void {
    const index = this.length++;
    this.#times.put(index, at);
    this.#stepCodes.put(index, code);
    if (reaction && (isAnnotated || index < cachedSteps)) {
      this.#reactions.push(reaction);
      this.#reactionSteps.push(index);
    }
  }
}
