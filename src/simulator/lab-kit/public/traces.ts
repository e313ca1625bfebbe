// Wraps the kernel's states and events in the `World`, `Step` and `Trace` types that authors of simulations see.
// Computed fields are getters, because long runs have many steps and most code reads few fields.
import { mapValues, memoizeInPlace, memoizeLatest } from "#base/maps";
import { readClock } from "#simulator/kernel/clocks";
import type { ScheduleState } from "#simulator/kernel/timing";
import type { TraceEvent } from "#simulator/kernel/trace";
import { isCut, isRunning, type NetAction, type World as KernelWorld } from "#simulator/kernel/world";
import { historyOf } from "../client-anomalies";
import type { AnyConfig, AnyMessage, AnyTypes } from "./any-types";
import type { NodeId, Operation, Run, Snapshot, Step, Trace, World } from "../contract/contract";

export type AnyWorld = KernelWorld<object, AnyMessage>;
type AnyEvent = TraceEvent<AnyMessage, object>;
type States = Snapshot<AnyTypes>["states"];

/** Event `i` leads from `worlds[i]` to `worlds[i + 1]`. */
export interface RecordedRun {
  readonly events: readonly AnyEvent[];
  readonly worlds: readonly AnyWorld[];
  readonly schedules?: readonly Timing[];
}
type Timing = Pick<ScheduleState<object>, "clocks" | "now">;

const statesOf = memoizeLatest((nodes: AnyWorld["nodes"]): States => {
  const states: Record<NodeId, object> = {};
  for (const name in nodes) states[name] = nodes[name]?.state ?? {};
  return states;
});

export const statesIn = ({ nodes }: AnyWorld): States => statesOf(nodes);

export class MissingNodeError extends Error {}

/** Throws if there is no such node. */
export function stateIn(states: States, node: NodeId): object {
  const state = Object.hasOwn(states, node) ? states[node] : undefined;
  if (state === undefined) throw new MissingNodeError(`There is no node “${node}” in this run.`);
  return state;
}

export class PublicWorld implements World<AnyTypes> {
  /** A sandboxed simulation may use every public member. */
  static readonly isLendable = true;
  readonly states: States;
  readonly down: readonly NodeId[];
  readonly inFlight: AnyWorld["packets"];
  readonly #world: AnyWorld;

  constructor(world: AnyWorld) {
    this.states = statesIn(world);
    this.down = Object.keys(world.nodes).filter((name) => !world.nodes[name]?.up);
    this.inFlight = world.packets;
    this.#world = world;
  }

  get stateOf(): World<AnyTypes>["stateOf"] {
    return (node) => stateIn(this.states, node);
  }
  get paused(): readonly NodeId[] {
    return Object.keys(this.states).filter((name) => this.#world.nodes[name]?.paused);
  }
  get timers(): AnyWorld["timers"] {
    return this.#world.timers;
  }
  get connected(): World<AnyTypes>["connected"] {
    const { reaches } = this;
    return (a, b) => reaches(a, b) && reaches(b, a);
  }
  get reaches(): World<AnyTypes>["reaches"] {
    return (a, b) => isRunning(this.#world, a) && isRunning(this.#world, b) && !isCut(this.#world, a, b);
  }
  get operations(): readonly Operation[] {
    return historyOf(this.#world);
  }
}

export const withConfig = (world: AnyWorld, config: AnyConfig): Run<AnyTypes> & World<AnyTypes> =>
  Object.assign(new PublicWorld(world), config);

export function kindOf({ type }: NetAction<unknown>): Step<AnyTypes>["kind"] {
  if (type === "skew" || type === "drift") return "clock";
  if (type === "fire") return "timer";
  return type === "input" ? "request" : type;
}

export class PublicStep extends PublicWorld implements Step<AnyTypes> {
  readonly index: number;
  readonly kind: Step<AnyTypes>["kind"];
  readonly at: number;
  readonly node: NodeId | undefined;
  readonly message: AnyMessage | undefined;
  readonly envelope: AnyEvent["packet"];
  readonly request: object | undefined;
  readonly timer: string | undefined;
  readonly sent: AnyEvent["sent"];
  readonly cited: readonly string[];
  readonly before: States;
  readonly #event: AnyEvent;
  readonly #previous: AnyWorld;
  readonly #timing: Timing | undefined;

  constructor(event: AnyEvent, after: AnyWorld, before: AnyWorld, timing?: Timing) {
    // Asking in this order lets consecutive steps share their states.
    const earlier = statesIn(before);
    super(after);
    const { action, packet } = event;
    this.index = event.index;
    this.kind = kindOf(action);
    this.at = event.at;
    this.node = event.node;
    this.message = action.type === "deliver" ? packet?.message : undefined;
    this.envelope = packet;
    this.request = action.type === "input" ? action.input : undefined;
    this.timer = action.type === "fire" ? before.timers.find(({ id }) => id === action.timer)?.timer : undefined;
    this.sent = event.sent;
    this.cited = event.cited ?? [];
    this.before = earlier;
    this.#event = event;
    this.#previous = before;
    this.#timing = timing;
  }

  get previous(): World<AnyTypes> {
    return new PublicWorld(this.#previous);
  }
  get clock(): number | undefined {
    return this.#event.clock;
  }
  get clocks(): Step<AnyTypes>["clocks"] {
    return mapValues(this.#timing?.clocks ?? {}, (clock) => readClock(clock, this.at));
  }
  get vector(): readonly number[] {
    return this.#event.vector;
  }
  get reasons(): Step<AnyTypes>["reasons"] {
    return this.#event.explanations.map(({ phrase, section }) => ({ sentence: phrase, section }));
  }
  get recorded(): Step<AnyTypes>["recorded"] {
    return this.#event.recorded ?? [];
  }
}

function worldAt({ worlds }: RecordedRun, index: number): AnyWorld {
  const world = worlds[index];
  if (!world) throw new Error(`The run has no state ${index}.`);
  return world;
}

/** Returns the step that leads to state `length`, or undefined for the initial state. */
export function stepBefore(run: RecordedRun, length: number): PublicStep | undefined {
  const event = run.events[length - 1];
  return event && new PublicStep(event, worldAt(run, length), worldAt(run, length - 1), run.schedules?.[length]);
}

/** The steps that have been converted so far, keyed by a run's list of events, which only ever grows. */
const convertedSteps = memoizeInPlace((_: RecordedRun["events"]): PublicStep[] => []);

export class PublicTrace extends PublicWorld implements Trace<AnyTypes> {
  readonly #run: RecordedRun;
  readonly #length: number;
  #steps: readonly PublicStep[] | undefined;

  constructor(run: RecordedRun, length = run.events.length) {
    super(worldAt(run, length));
    this.#run = run;
    this.#length = length;
  }

  get initial(): World<AnyTypes> {
    return new PublicWorld(worldAt(this.#run, 0));
  }
  get steps(): readonly PublicStep[] {
    if (this.#steps) return this.#steps;
    const run = this.#run;
    const steps = convertedSteps(run.events);
    for (const event of run.events.slice(steps.length, this.#length)) {
      const after = steps.length + 1;
      steps.push(new PublicStep(event, worldAt(run, after), worldAt(run, after - 1), run.schedules?.[after]));
    }
    return (this.#steps = steps.slice(0, this.#length));
  }
}

export function timeAt(
  run: RecordedRun,
  cursor: number,
): { readonly now: number; readonly clocks: Step<AnyTypes>["clocks"] } {
  const { now = 0, clocks = {} } = run.schedules?.[cursor] ?? {};
  return { now, clocks: mapValues(clocks, (clock) => readClock(clock, now)) };
}

/** Returns the run up to a state, with its configuration and the time. */
export const timedTrace = (run: RecordedRun, cursor: number, config: AnyConfig) =>
  Object.assign(new PublicTrace(run, cursor), config, timeAt(run, cursor));
