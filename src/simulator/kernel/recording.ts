// A recorded run: the log of its steps. States (*worlds*), trace events and property verdicts are derived from it on
// demand and cached, so that seeking is an array access.
//
// A step is identified by its action and position, never by the state that it leads to. A branch is a shared prefix
// with a different next step.
import { bisect } from "#base/binary-search";
import { errorMessage } from "#base/errors";
import { canonicalJson, TextHash } from "./canonical";
import type { ClientHistory } from "./client-history";
import { type Clock, withClockRate, initialClock, readClock, skewClock } from "./clocks";
import { Simulator } from "./simulator";
import { RunLog, type NetStep } from "./log";
import { dependsOnlyOnNodes, holdsIn, type NetworkModel, type NetworkProperty } from "./network";
import type { Packet, World } from "./world";
import { citedRulesOf, explanationsOf, type NodeId, clientEventsOf } from "./protocol";
import type { ScheduleState, Timing } from "./timing";
import { emptyCausalIndex, type CausalIndex, buildTraceEvent, type TraceEvent } from "./trace";

export type { NetStep } from "./log";

export interface PropertyVerdict {
  readonly property: string;
  /**
   * The index of the first state that violates an "always" property or satisfies a "reachable" one. The initial state
   * is 0.
   */
  readonly decidedAt: number | undefined;
}

/** Thrown when a step is not enabled at its position in a run. The message is shown to the user. */
export class RunError extends Error {
  override readonly name = "RunError";
  constructor(
    readonly index: number,
    message: string,
  ) {
    super(message);
  }
}

/**
 * A run that can only be appended to. State `i` is the world before step `i`, so there is one more state than steps.
 */
export class Recording<S = unknown, M = unknown, I = unknown> {
  readonly #simulator: Simulator<S, M, I>;
  readonly #log: RunLog<S, M, I>;
  readonly #steps: NetStep<I>[] = [];
  readonly #events: TraceEvent<M, I>[] = [];
  readonly #causalIndex: CausalIndex = emptyCausalIndex();
  readonly #clocks: Map<NodeId, Clock>;
  /** Derives the worlds by applying the log's handler results; created on first use. */
  #replayer: Simulator<S, M, I> | undefined;
  readonly #worlds: World<S, M>[] = [];
  readonly #schedules: ScheduleState<I>[] = [];
  readonly #decidedAt = new Map<string, number>();
  /** The number of worlds in which the properties of each kind have been checked. */
  readonly #checkedWorlds = { always: 0, reachable: 0 };
  /** For each history property, the index of the last world in which it is known to be undecided. */
  readonly #undecidedAt = new Map<string, number>();

  constructor(
    readonly model: NetworkModel<S, M, I>,
    readonly timing: Timing<I>,
    readonly seed: number,
  ) {
    this.#log = new RunLog(model.nodes);
    this.#simulator = new Simulator(model, timing, seed, this.#log);
    this.#clocks = new Map(model.nodes.map((id, index) => [id, initialClock(timing.clocks, seed, index)]));
  }

  get length(): number {
    return this.#log.length;
  }
  /** The client history so far. This is cheap, because no world is built. */
  get history(): ClientHistory {
    return this.#simulator.mutable.history;
  }
  /** The world after the last step. */
  get last(): World<S, M> {
    return at(this.worlds, this.length);
  }
  get schedule(): ScheduleState<I> {
    return at(this.schedules, this.length);
  }

  get steps(): readonly NetStep<I>[] {
    for (let index = this.#steps.length; index < this.length; index++) this.#steps.push(this.#log.step(index));
    return this.#steps;
  }

  get events(): readonly TraceEvent<M, I>[] {
    for (let index = this.#events.length; index < this.length; index++) this.#events.push(this.#buildEvent(index));
    return this.#events;
  }

  get worlds(): readonly World<S, M>[] {
    return (this.#deriveWorlds(), this.#worlds);
  }
  get schedules(): readonly ScheduleState<I>[] {
    return (this.#deriveWorlds(), this.#schedules);
  }

  /** Returns the step that the seeded scheduler would take next, or undefined if the run is over. */
  choose(): NetStep<I> | undefined {
    return this.#simulator.choose();
  }

  /** Returns the earliest delivery or timeout that can happen, ignoring the plan and the fault rates. */
  nextEvent(): NetStep<I> | undefined {
    return this.#simulator.nextEvent();
  }

  /** Appends seeded steps until the run has `stepsMax` steps. */
  run(stepsMax: number): void {
    this.#simulator.run(stepsMax - this.length);
  }

  /**
   * Appends a step, replaying its recorded random choices or else drawing them from the seed. Throws `RunError` if the
   * step is not enabled.
   */
  append(step: NetStep<I>): void {
    try {
      this.#simulator.take(step);
    } catch (error) {
      const reason = errorMessage(error);
      throw new RunError(this.length, `Step ${this.length + 1} is not possible here: ${reason}`);
    }
  }

  /** Returns a new recording with the first `length` steps of this one. */
  fork(length: number): Recording<S, M, I> {
    const fork = new Recording(this.model, this.timing, this.seed);
    for (const [index, step] of this.steps.slice(0, length).entries())
      fork.#simulator.take(step, this.#log.reactionAt(index));
    return fork;
  }

  /**
   * Returns each property's verdict on the run so far. History properties can be slow to check, so the caller may
   * compute them elsewhere and pass each one's `decidedAt` in `precomputed`.
   */
  verdicts(precomputed?: ReadonlyMap<string, number | undefined>): readonly PropertyVerdict[] {
    this.#check("always", !precomputed);
    this.#check("reachable", !precomputed);
    return this.model.properties.map(({ id }) => ({
      property: id,
      decidedAt: precomputed?.get(id) ?? this.#decidedAt.get(id),
    }));
  }

  /** Returns each violated invariant, with the number of steps after which it first failed. */
  violations(): readonly { readonly property: string; readonly step: number }[] {
    this.#check("always", true);
    return this.model.properties.flatMap(({ id, kind }) => {
      const step = this.#decidedAt.get(id);
      return kind === "always" && step !== undefined ? [{ property: id, step }] : [];
    });
  }

  #deriveWorlds(): void {
    const replayer = (this.#replayer ??= new Simulator(this.model, this.timing, this.seed));
    while (this.#worlds.length <= this.length) {
      if (this.#worlds.length > 0) replayer.take(this.#log.step(replayer.steps), this.#log.reactionAt(replayer.steps));
      this.#worlds.push(replayer.mutable.world());
      this.#schedules.push(replayer.scheduleState());
    }
  }

  #buildEvent(index: number): TraceEvent<M, I> {
    const step = this.#log.step(index);
    const { action } = step;
    const packet = "packet" in action ? this.#log.packet(action.packet) : undefined;
    const node = this.#nodeOf(step, packet);
    if (action.type === "skew") this.#setClock(action.node, (clock) => skewClock(clock, step.at, action.by));
    if (action.type === "drift") this.#setClock(action.node, (clock) => withClockRate(clock, step.at, action.rate));
    const clock = node === undefined ? undefined : this.#clocks.get(node);
    const reaction = this.#log.reactionAt(index);
    const recorded = reaction ? clientEventsOf(reaction) : [];
    const cited = reaction ? citedRulesOf(reaction) : [];
    const details = {
      node,
      packet,
      sent: this.#log.sentAt(index),
      explanations: reaction ? explanationsOf(reaction) : [],
      clock: clock && readClock(clock, step.at),
      ...(cited.length > 0 && { cited }),
      ...(recorded.length > 0 && { recorded }),
    };
    const event = buildTraceEvent(details, step, this.#events, this.model.nodes, this.#causalIndex);
    const revised = this.model.reviseExplanations?.(event, this.worlds, step.picks ?? []);
    if (!revised || revised === event.explanations) return event;
    return { ...event, explanations: revised, cited: revised.flatMap(({ rule }) => rule ?? []) };
  }

  #nodeOf({ action }: NetStep<I>, packet: Packet<M> | undefined): NodeId | undefined {
    switch (action.type) {
      case "deliver":
        return packet?.to;
      case "fire":
        return this.#log.timerNode(action.timer);
      case "crash":
      case "restart":
      case "pause":
      case "resume":
      case "suspect":
      case "input":
      case "skew":
      case "drift":
        return action.node;
      case "drop":
      case "duplicate":
      case "delay":
      case "cut":
      case "heal":
        return undefined;
    }
  }

  #setClock(node: NodeId, change: (clock: Clock) => Clock): void {
    const clock = this.#clocks.get(node);
    if (clock) this.#clocks.set(node, change(clock));
  }

  /** Brings the verdicts of one kind of property up to date. */
  #check(kind: NetworkProperty<S, M>["kind"], checksHistory: boolean): void {
    const { worlds } = this;
    const properties = this.model.properties.filter((property) => property.kind === kind);
    for (; this.#checkedWorlds[kind] < worlds.length; this.#checkedWorlds[kind]++)
      this.#checkWorld(this.#checkedWorlds[kind], properties);
    for (const property of properties) {
      if (property.checkHistory && checksHistory && !this.#decidedAt.has(property.id))
        this.#checkHistoryProperty(property);
    }
  }

  #checkWorld(index: number, properties: readonly NetworkProperty<S, M>[]): void {
    const world = at(this.#worlds, index);
    const hasSameNodes = index > 0 && world.nodes === at(this.#worlds, index - 1).nodes;
    const holds = holdsIn(world);
    for (const property of properties) {
      if (property.checkHistory || this.#decidedAt.has(property.id)) continue;
      if (hasSameNodes && dependsOnlyOnNodes(property)) continue;
      if (holds(property) === (property.kind === "reachable")) this.#decidedAt.set(property.id, index);
    }
  }

  #isDecided(property: NetworkProperty<S, M>, index: number): boolean {
    return property.holds(at(this.#worlds, index)) === (property.kind === "reachable");
  }

  /**
   * Finds the first world in which a property of the client history is violated or reached. Checking gets slower as a
   * history grows, so this checks the last world first and bisects only if necessary.
   */
  #checkHistoryProperty(property: NetworkProperty<S, M>): void {
    const { id } = property;
    const last = this.#worlds.length - 1;
    const undecided = this.#undecidedAt.get(id) ?? -1;
    if (undecided >= 0 && this.#worlds[undecided]?.history === this.#worlds[last]?.history) return;
    this.#undecidedAt.set(id, last);
    if (!this.#isDecided(property, last)) return;
    const decided = bisect(undecided + 1, last, (at) => this.#isDecided(property, at));
    this.#decidedAt.set(id, decided);
  }
}

/** Replays a whole run. Throws RunError at the first step that is not possible. */
export function replay<S, M, I>(
  model: NetworkModel<S, M, I>,
  timing: Timing<I>,
  seed: number,
  steps: readonly NetStep<I>[],
): Recording<S, M, I> {
  const recording = new Recording(model, timing, seed);
  for (const step of steps) recording.append(step);
  return recording;
}

/** Returns a fingerprint of the run that is the same on every JavaScript engine. */
export function traceHash<S, M, I>(recording: Recording<S, M, I>): string {
  const hash = new TextHash().add(canonicalJson(recording.last));
  for (const event of recording.events) hash.add(canonicalJson(event));
  return hash.digest();
}

function at<T>(list: readonly T[], index: number): T {
  const item = list[index];
  if (item === undefined) throw new Error(`Nothing at index ${index} of ${list.length}.`);
  return item;
}
