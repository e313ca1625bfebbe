// Runs a model step by step, using a mutable copy of its state and a schedule of pending events. Runs that need no log
// use it directly, and `Recording` adds a log; both take the same steps.
import { deepEqual } from "./canonical";
import { type Clock, clockFaultActions, isClockFault } from "./clocks";
import { MutableWorld } from "./mutable-world";
import type { RunLog, NetStep } from "./log";
import type { NetworkModel } from "./network";
import { actionForOrderKey, type PendingEvent } from "./pending-event";
import { isRunning, type NetAction, type Packet, sameLink } from "./world";
import { ChoiceSource } from "./choice-source";
import { keyedRandom, uniformIndex, randomPurpose } from "./random";
import { type FaultRates, matchesPacket, type PlanEntry, type ScheduleState, type Timing } from "./timing";
import type { HandlerResult, NodeId } from "./protocol";
import { EventSchedule } from "./schedule";
import { ScheduleSnapshot } from "./schedule-snapshot";
import { commitPendingEvent, type TransitionContext, handlePendingEvent, applyAction } from "./transition";

const faultKinds = [
  "crash",
  "drop",
  "duplicate",
  "cut",
  "restart",
  "heal",
  "skew",
  "drift",
] as const satisfies readonly (keyof FaultRates)[];

export class Simulator<S, M, I> {
  readonly mutable: MutableWorld<S, M>;
  readonly schedule: EventSchedule;
  steps = 0;
  seed = 0;
  readonly #context: TransitionContext<S, M, I>;
  readonly #choices = new ChoiceSource(this);
  readonly #injectsFaults: boolean;
  #plan: readonly PlanEntry<I>[] = [];
  /** The earliest time in `#plan`, before which the plan is not scanned. */
  #earliestPlanned = Infinity;
  /** True if there are no random faults and no planned actions, so that the next step is always the earliest event. */
  #isEventDriven = false;
  /** The fault, repair or planned step that was selected instead of a pending event. */
  #otherStep: NetStep<I> | undefined;
  /** Caches whether a planned request is accepted, for the current state of its node. */
  readonly #acceptanceCache = new Map<NetAction<I>, { readonly state: S; readonly isAccepted: boolean }>();
  /** Snapshots of the schedule share this until a clock changes. */
  #clocksByNode: Readonly<Record<NodeId, Clock>> = {};

  constructor(
    readonly model: NetworkModel<S, M, I>,
    readonly timing: Timing<I>,
    seed: number,
    readonly log?: RunLog<S, M, I>,
  ) {
    const { nodes, nodeIndex, protocol, channels, lastingCuts, init } = model;
    this.schedule = new EventSchedule(timing, nodes, channels);
    this.mutable = new MutableWorld<S, M>(nodeIndex, init.budget, this.schedule, log);
    const { schedule } = this;
    this.#context = { protocol, nodeIndex, channels, lastingCuts, pick: this.#choices.pick, now: 0, schedule };
    this.#injectsFaults = faultKinds.some((kind) => timing.faults[kind] > 0);
    this.start(seed);
  }

  /** Restarts from the initial world with another seed, reusing all allocations. */
  start(seed: number): this {
    this.seed = seed;
    this.steps = 0;
    this.#otherStep = undefined;
    this.#setPlan(this.timing.plan);
    this.mutable.load(this.model.init);
    this.schedule.start(seed, this.mutable);
    this.log?.recordInitialEvents(this.mutable);
    return this;
  }

  /** Returns the earliest due event or, at the timing's fault rates, a fault. Returns undefined if the run is over. */
  choose(): NetStep<I> | undefined {
    const pending = this.#selectNext();
    return pending ? this.#stepFor(pending) : this.#otherStep;
  }

  /** Returns the earliest delivery or timeout that can happen, ignoring the plan and the fault rates. */
  nextEvent(): NetStep<I> | undefined {
    const pending = this.schedule.earliest();
    return pending && this.#stepFor(pending);
  }

  #stepFor(pending: PendingEvent): NetStep<I> {
    return { action: actionForOrderKey(pending.order), at: this.schedule.timeOf(pending) };
  }

  /** Takes the next seeded step. Returns false if the run is over. */
  advance(): boolean {
    const pending = this.#selectNext();
    if (pending === undefined) return this.#takeOtherStep();
    this.#takeEventStep(pending);
    return true;
  }

  /** Takes up to this many seeded steps, and returns how many it took. */
  run(steps: number): number {
    const before = this.steps;
    const end = before + steps;
    while (this.steps < end && this.advance());
    return this.steps - before;
  }

  /**
   * Takes any step, replaying its recorded choices. Throws without changing anything if the step is not enabled.
   * `cached` is the result that the step's handler gave with those choices, in a run with the same earlier steps.
   */
  take({ action, at, picks: recorded }: NetStep<I>, cached?: HandlerResult<S, M>): void {
    const {
      mutable,
      schedule,
      model: { channels },
    } = this;
    schedule.at = at;
    this.#choices.beginStep(recorded);
    this.#context.now = schedule.clockReading(this.#actingNode(action), at);
    const { reaction, isAnnotated = false, packet } = applyAction(this.#context, mutable, action, cached);
    if (action.type === "delay") schedule.delay(mutable.pendingPacket(action.packet), action.by);
    else if (action.type === "skew") schedule.skew(mutable.nodeIndex.of(action.node), action.by);
    else if (action.type === "drift") schedule.drift(mutable.nodeIndex.of(action.node), action.rate);
    if (action.type === "restart" || action.type === "resume" || action.type === "heal" || channels !== "any")
      schedule.requeueBlocked();
    schedule.now = Math.max(schedule.now, at);
    this.#otherStep = undefined;
    this.#removeFulfilled(action, at, packet);
    const picks = (cached && recorded) ?? this.#choices.picks;
    this.log?.appendStep(picks.length > 0 ? { action, at, picks } : { action, at }, reaction, isAnnotated);
    this.steps++;
    // Purges finished events, which would otherwise stay queued if no caller asked for the next step.
    schedule.earliest();
  }

  scheduleState(): ScheduleState<I> {
    const { nodes } = this.model;
    const { now, clocks } = this.schedule;
    if (nodes.some((id, index) => this.#clocksByNode[id] !== clocks[index]))
      this.#clocksByNode = Object.fromEntries(nodes.map((id, index) => [id, clocks[index] as Clock]));
    return new ScheduleSnapshot(now, this.#plan, this.#clocksByNode, this.mutable.pendingEvents);
  }

  /** Selects the next step. Returns it if it is a delivery or a timeout; any other step is left in `#otherStep`. */
  #selectNext(): PendingEvent | undefined {
    const pending = this.#isEventDriven ? this.schedule.earliest() : this.#selectWithFaultsAndPlan();
    if (pending === undefined) this.#otherStep ??= this.#findResumption();
    return pending;
  }

  /** Resumes a paused node once nothing else can happen, so that no pause lasts for ever. */
  #findResumption(): NetStep<I> | undefined {
    if (this.timing.lastingPauses) return undefined;
    const node = this.model.nodes.find((_, index) => this.mutable.paused[index]);
    return node === undefined ? undefined : { action: { type: "resume", node }, at: this.schedule.now };
  }

  #selectWithFaultsAndPlan(): PendingEvent | undefined {
    this.#otherStep = this.#injectsFaults ? this.#sampleFault() : undefined;
    if (this.#otherStep) return undefined;
    const pending = this.schedule.earliest();
    if (
      this.#plan.length > 0 &&
      (this.#otherStep = this.#nextPlannedStep(pending ? this.schedule.timeOf(pending) : Infinity))
    )
      return undefined;
    if (!pending && this.#injectsFaults) this.#otherStep = this.#findRepair();
    return pending;
  }

  #takeOtherStep(): boolean {
    if (!this.#otherStep) return false;
    this.take(this.#otherStep);
    return true;
  }

  /**
   * Delivers a message or fires a timer at its due time. This is the hot path, so it avoids allocations, and rare cases
   * live in functions of their own, here and in its callees, so that the JIT can inline the rest.
   */
  #takeEventStep(pending: PendingEvent): void {
    const { mutable, schedule } = this;
    const context = this.#context;
    const at = schedule.beginStep(pending);
    this.#choices.beginStep();
    context.now = schedule.clockReading(pending.to, at);
    const reaction = handlePendingEvent(context, mutable, pending);
    schedule.endStep(pending);
    const isAnnotated = commitPendingEvent(mutable, pending, reaction);
    if (!this.#isEventDriven) this.#removeFulfilled(actionForOrderKey(pending.order), at);
    this.log?.appendEventStep(pending.order, at, this.#choices.picks, reaction, isAnnotated);
    mutable.recycle(pending);
    this.steps++;
  }

  #sampleFault(): NetStep<I> | undefined {
    const {
      seed,
      timing: { faults },
      steps,
    } = this;
    for (const [order, kind] of faultKinds.entries()) {
      if (faults[kind] === 0 || keyedRandom(seed, randomPurpose.fault, steps, order) >= faults[kind]) continue;
      const candidates =
        kind === "skew" || kind === "drift"
          ? this.#clockFaults(kind)
          : this.model.enabled(this.mutable.world()).filter(({ type }) => type === kind);
      const action = candidates[uniformIndex(keyedRandom(seed, randomPurpose.which, steps, order), candidates.length)];
      if (action) return { action, at: this.schedule.now };
    }
    return undefined;
  }

  /** Returns the clock faults that the budget still allows. `Model.enabled` omits them, because a model is untimed. */
  #clockFaults(kind: "skew" | "drift"): readonly NetAction<I>[] {
    if (this.mutable.budget[kind] === 0) return [];
    const { nodes, readsClocks } = this.model;
    return nodes
      .flatMap((node, index) => clockFaultActions(node, this.schedule.clocks[index]?.rate ?? 1, readsClocks))
      .filter((action) => action.type === kind && isClockFault(action));
  }

  /** If nothing is pending and the timing allows repairs, restarts a node or heals a link instead of ending the run. */
  #findRepair(): NetStep<I> | undefined {
    const action = this.model
      .enabled(this.mutable.world())
      .find(({ type }) => (type === "restart" || type === "heal") && this.timing.faults[type] > 0);
    return action && { action, at: this.schedule.now };
  }

  /** Returns the earliest plan entry that is enabled and due by the given time. Ties go to the first listed. */
  #nextPlannedStep(deadline: number): NetStep<I> | undefined {
    if (this.#earliestPlanned > deadline) return undefined;
    let best: NetStep<I> | undefined;
    for (const planned of this.#plan) {
      const at = Math.max(planned.at, this.schedule.now);
      const action = at <= deadline && (!best || at < best.at) ? this.#resolve(planned) : undefined;
      if (action) best = { action, at };
    }
    return best;
  }

  /** Returns the action that carries out a plan entry now, or undefined if that is not possible. */
  #resolve({ action }: PlanEntry<I>): NetAction<I> | undefined {
    if ("matching" in action) {
      const { matching, ...fault } = action;
      const packet = this.mutable.world().packets.find((candidate) => matchesPacket(matching, candidate));
      return packet && (fault.type === "delay" || this.mutable.budget[fault.type] > 0)
        ? { ...fault, packet: packet.id }
        : undefined;
    }
    if ("link" in action)
      return this.model.enabled(this.mutable.world()).find((candidate) => fulfils(candidate, action));
    return this.#isEnabled(action) ? action : undefined;
  }

  #isEnabled(action: NetAction<I>): boolean {
    if (action.type === "skew" || action.type === "drift") {
      return (
        this.mutable.nodeIndex.find(action.node) !== undefined &&
        (!isClockFault(action) || this.mutable.budget[action.type] > 0)
      );
    }
    if (action.type === "pause") return isRunning(this.mutable.world(), action.node);
    if (action.type !== "input")
      return this.model.enabled(this.mutable.world()).some((candidate) => deepEqual(candidate, action));
    // A plan may name a node that does not exist under these settings.
    const index = this.mutable.nodeIndex.find(action.node);
    if (index === undefined || !this.mutable.up[index] || this.mutable.paused[index]) return false;
    const state = this.mutable.states[index] as S;
    const cached = this.#acceptanceCache.get(action);
    if (cached?.state === state) return cached.isAccepted;
    const isAccepted = this.model.protocol.inputs(state, action.node).some((input) => deepEqual(input, action.input));
    this.#acceptanceCache.set(action, { state, isAccepted });
    return isAccepted;
  }

  /** Removes the plan entry that an action fulfils, regardless of who chose the action. */
  #removeFulfilled(action: NetAction<I>, at: number, packet?: Packet<M>): void {
    if (this.#earliestPlanned > at) return;
    const index = this.#plan.findIndex((planned) => planned.at <= at && fulfils(action, planned.action, packet));
    if (index >= 0) this.#setPlan(this.#plan.toSpliced(index, 1));
  }

  #setPlan(plan: readonly PlanEntry<I>[]): void {
    this.#plan = plan;
    this.#earliestPlanned = Infinity;
    for (const { at } of plan) if (at < this.#earliestPlanned) this.#earliestPlanned = at;
    this.#isEventDriven = !this.#injectsFaults && plan.length === 0;
  }

  /** Returns the index of the acting node, or 0 for a network action, which reads no clock. */
  #actingNode(action: NetAction<I>): number {
    switch (action.type) {
      case "deliver":
        return this.mutable.pendingPacket(action.packet).to;
      case "fire":
        return this.mutable.pendingTimer(action.timer).to;
      case "crash":
      case "restart":
      case "pause":
      case "resume":
      case "suspect":
      case "input":
      case "skew":
      case "drift":
        return this.mutable.nodeIndex.of(action.node);
      case "drop":
      case "duplicate":
      case "delay":
      case "cut":
      case "heal":
        return 0;
    }
  }
}

/** Returns whether an action, which affects `packet` if any, carries out a plan entry. A link's ends are unordered. */
function fulfils<I>(action: NetAction<I>, planned: PlanEntry<I>["action"], packet?: Packet<unknown>): boolean {
  if (action.type !== planned.type) return false;
  if ("matching" in planned) return packet !== undefined && matchesPacket(planned.matching, packet);
  if (action.type === "cut" && planned.type === "cut" && action.oneWayFrom !== planned.oneWayFrom) return false;
  return "link" in planned && "link" in action ? sameLink(planned.link, action.link) : deepEqual(planned, action);
}
