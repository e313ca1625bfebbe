// The event schedule of a run: when each message arrives, when each timer expires, and what each node's clock shows.
// Latencies are functions of the seed and the message's id, so a fork always continues in the same way.
//
// Time is kept out of the state, so that states that differ only in time are equal, and the checker visits them once.
import { type Clock, withClockRate, initialClock, readClock, skewClock } from "./clocks";
import type { MutableWorld, TransitionObserver } from "./mutable-world";
import { EventQueue } from "./event-queue";
import { type TimerDuration, sampleTimerDuration } from "./duration";
import { sampleLatency } from "./latency";
import type { PendingEvent } from "./pending-event";
import type { NodeId } from "./protocol";
import type { ChannelSemantics } from "./world";
import { keyedRandom, randomPurpose } from "./random";
import type { Timing } from "./timing";
import { canDeliver } from "./transition";

export class EventSchedule implements TransitionObserver {
  /** The simulated time of the latest completed step. */
  now = 0;
  /** The time of the step in progress, from which its messages' latencies and timers' durations are measured. */
  at = 0;
  clocks: Clock[] = [];
  readonly #queue = new EventQueue();
  /** Events that are due but blocked by a cut link, a crashed or paused node, or FIFO order. See `requeueBlocked`. */
  #blocked: PendingEvent[] = [];
  /** True while every clock is exact, so that a reading is just the time. */
  #clocksAreExact = true;
  #seed = 0;
  #mutable: MutableWorld<unknown, unknown> | undefined;
  /** The latency, if it is constant. */
  readonly #constantLatency: number | undefined;

  constructor(
    readonly timing: Omit<Timing<never>, "plan" | "faults">,
    readonly nodes: readonly NodeId[],
    readonly channels: ChannelSemantics,
  ) {
    this.#constantLatency = timing.latency.kind === "constant" ? timing.latency.each : undefined;
  }

  /** Starts at time 0, scheduling what is already pending in the mutable world. */
  start(seed: number, mutable: MutableWorld<unknown, unknown>): void {
    this.#mutable = mutable;
    this.#seed = seed;
    this.now = this.at = 0;
    this.#queue.clear();
    this.#blocked = [];
    this.#clocksAreExact = this.timing.clocks === undefined;
    this.clocks = this.nodes.map((_, index) => initialClock(this.timing.clocks, seed, index));
    for (const packet of mutable.pendingPackets()) this.sent(packet);
    for (const timer of mutable.pendingTimers()) this.armed(timer);
  }

  sent(packet: PendingEvent): void {
    this.#enqueue(packet, this.#constantLatency ?? this.#latency(packet));
  }

  /** Timers follow their node's clock, so a fast clock makes them expire early. */
  armed(timer: PendingEvent): void {
    const duration = sampleTimerDuration(
      timer.after as TimerDuration,
      keyedRandom(this.#seed, randomPurpose.timer, timer.timerId),
    );
    this.#enqueue(timer, this.#clocksAreExact ? duration : duration / (this.clocks[timer.to] as Clock).rate);
  }

  /** Returns the reading of a node's clock at a time. */
  clockReading(node: number, at: number): number {
    return this.#clocksAreExact ? at : readClock(this.clocks[node] as Clock, at);
  }

  /** Returns the earliest event that is not blocked. */
  earliest(): PendingEvent | undefined {
    const pending = this.#queue.first();
    return pending === undefined || this.#canHappen(pending) ? pending : this.#skipBlocked(pending);
  }

  /** Returns when an event would happen: at its due time, but never before `now`. */
  timeOf({ due }: PendingEvent): number {
    return Math.max(this.now, due);
  }

  /** Begins the step that handles the event returned by `earliest()`, and returns the step's time. */
  beginStep(earliest: PendingEvent): number {
    return (this.at = this.timeOf(earliest));
  }

  /** Ends that step and removes its event from the queue. */
  endStep(earliest: PendingEvent): void {
    this.now = this.at;
    this.#queue.removeFirst(earliest);
    if (this.channels !== "any") this.requeueBlocked();
  }

  /** Requeues blocked events after a heal, a restart, a resumption or a FIFO delivery. */
  requeueBlocked(): void {
    for (const pending of this.#blocked.splice(0)) {
      if (pending.isPending) this.#queue.put(pending);
      else this.#mutable?.recycle(pending);
    }
  }

  delay(packet: PendingEvent, by: number): void {
    this.#reschedule(packet, Math.max(packet.due, this.at) + by);
  }

  skew(node: number, by: number): void {
    this.clocks[node] = skewClock(this.clocks[node] as Clock, this.at, by);
    this.#clocksAreExact = false;
  }

  /**
   * Changes a clock's rate and reschedules the node's timers, so that their remaining time on that clock is unchanged.
   */
  drift(node: number, rate: number): void {
    const before = this.clocks[node] as Clock;
    this.clocks[node] = withClockRate(before, this.at, rate);
    this.#clocksAreExact = false;
    for (const timer of (this.#mutable as MutableWorld<unknown, unknown>).timersAt(node)) {
      const remaining = Math.max(timer.due - this.at, 0);
      this.#reschedule(timer, this.at + (remaining * before.rate) / rate);
    }
  }

  #latency({ from, to, order }: PendingEvent): number {
    return sampleLatency(
      this.timing.latency,
      this.nodes[from] as NodeId,
      this.nodes[to] as NodeId,
      keyedRandom(this.#seed, randomPurpose.packet, order),
    );
  }

  #canHappen(pending: PendingEvent): boolean {
    const mutable = this.#mutable as MutableWorld<unknown, unknown>;
    return (
      pending.isPending && (pending.isTimer ? !mutable.paused[pending.to] : canDeliver(this.channels, mutable, pending))
    );
  }

  /** Sets blocked events aside until one can happen. */
  #skipBlocked(first: PendingEvent): PendingEvent | undefined {
    let pending: PendingEvent | undefined = first;
    while (pending !== undefined && !this.#canHappen(pending)) {
      this.#queue.removeFirst(pending);
      if (pending.isPending) this.#blocked.push(pending);
      else this.#mutable?.recycle(pending);
      pending = this.#queue.first();
    }
    return pending;
  }

  #enqueue(pending: PendingEvent, duration: number): void {
    pending.since = this.at;
    pending.due = this.at + duration;
    this.#queue.put(pending);
  }

  /** Gives an event a new due time. A queued event must not change, so a copy is queued instead. */
  #reschedule(pending: PendingEvent, due: number): void {
    const copy = (this.#mutable as MutableWorld<unknown, unknown>).replaceWithCopy(pending);
    copy.due = due;
    this.#queue.put(copy);
  }
}
