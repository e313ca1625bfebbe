// Aligns two runs: their common prefix, a shared time axis, and the first event at which each node could distinguish
// them. It is incremental, so each new step costs constant time.
import { bisect } from "#base/binary-search";
import { getOrInsert } from "#base/maps";
import { deepEqual } from "#simulator/kernel/canonical";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { RunIndex } from "../run-index";
import type { RunTrace } from "../run-trace";

export type ComparisonSide = "here" | "there";

export interface ComparedRun {
  readonly trace: Pick<RunTrace, "model" | "events" | "worlds">;
  readonly index: RunIndex;
}

/**
 * Each step of the common prefix has one column. Later steps are merged by time, and simultaneous ones share a column.
 * Columns beyond the end of the shorter run are computed instead of stored.
 */
export class RunComparison {
  readonly #columns: Readonly<Record<ComparisonSide, number[]>> = { here: [], there: [] };
  /** For each node, the number of its events that are the same in both runs, and whether the next one differs. */
  readonly #indistinguishable = new Map<NodeId, { same: number; apart: boolean }>();
  #sharedLength = 0;
  #hasDiverged: boolean;
  #mergedCount = 0;

  constructor(
    readonly here: ComparedRun,
    readonly there: ComparedRun,
  ) {
    this.#hasDiverged = !deepEqual(here.trace.worlds[0]?.nodes, there.trace.worlds[0]?.nodes);
  }

  /** Processes the steps added since the last call. The runs may only have grown. */
  extend(): this {
    const { events: hereEvents, worlds } = this.here.trace;
    const { events: thereEvents, worlds: otherWorlds } = this.there.trace;
    while (!this.#hasDiverged && this.#sharedLength < Math.min(hereEvents.length, thereEvents.length)) {
      const one = hereEvents[this.#sharedLength];
      const other = thereEvents[this.#sharedLength];
      const at = this.#sharedLength;
      this.#hasDiverged =
        !one || !other || !sameStep(one, other) || !sameAfter(worlds[at + 1], otherWorlds[at + 1], one.node);
      if (!this.#hasDiverged) this.#sharedLength++;
    }
    const { here, there } = this.#columns;
    for (;;) {
      const one = hereEvents[this.#sharedLength + here.length];
      const other = thereEvents[this.#sharedLength + there.length];
      if (!one || !other) break;
      const column = this.#sharedLength + this.#mergedCount++;
      if (one.at <= other.at) here.push(column);
      if (other.at <= one.at) there.push(column);
    }
    for (const node of this.here.trace.model.nodes) this.#extendAt(node);
    return this;
  }

  /** The length of the common prefix: the same actions with the same effects. */
  get shared(): number {
    return this.#sharedLength;
  }

  /** Whether the initial states differ. */
  get otherStart(): boolean {
    return (
      this.#hasDiverged &&
      this.#sharedLength === 0 &&
      !deepEqual(this.here.trace.worlds[0]?.nodes, this.there.trace.worlds[0]?.nodes)
    );
  }

  /** The total number of columns. */
  get length(): number {
    return Math.max(
      this.stateAt("here", this.here.trace.events.length),
      this.stateAt("there", this.there.trace.events.length),
    );
  }

  columnOf(side: ComparisonSide, event: number): number {
    const beyond = event - this.#sharedLength;
    if (beyond < 0) return event;
    const cached = this.#columns[side];
    return cached[beyond] ?? this.#sharedLength + this.#mergedCount + beyond - cached.length;
  }

  /** Returns a state's column, just after that of the step that led to it. */
  stateAt(side: ComparisonSide, state: number): number {
    return state === 0 ? 0 : this.columnOf(side, state - 1) + 1;
  }

  /** Returns how many of a run's steps precede a column. */
  stepsBefore(side: ComparisonSide, column: number): number {
    return bisect(0, this[side].trace.events.length, (at) => this.columnOf(side, at) >= column);
  }

  /** Returns the other run's state at the time of `state`. */
  correspondingState(from: ComparisonSide, state: number): number {
    return this.stepsBefore(from === "here" ? "there" : "here", this.stateAt(from, state));
  }

  /** Returns the first event by which a node can distinguish the runs, or undefined if there is none so far. */
  firstDistinguishingEvent(side: ComparisonSide, node: NodeId): number | undefined {
    const progress = this.#indistinguishable.get(node);
    return progress?.apart ? this[side].index.eventsAt(node)[progress.same] : undefined;
  }

  #extendAt(node: NodeId): void {
    const progress = getOrInsert(this.#indistinguishable, node, () => ({ same: 0, apart: false }));
    const hereEvents = this.here.index.eventsAt(node);
    const thereEvents = this.there.index.eventsAt(node);
    while (!progress.apart && progress.same < Math.min(hereEvents.length, thereEvents.length)) {
      const a = hereEvents[progress.same] ?? 0;
      const b = thereEvents[progress.same] ?? 0;
      // Events in the common prefix are known to match.
      progress.apart = !(a === b && a < this.#sharedLength) && !this.#sameTo(node, a, b);
      if (!progress.apart) progress.same++;
    }
  }

  #sameTo(node: NodeId, a: number, b: number): boolean {
    const one = this.here.trace.events[a];
    const other = this.there.trace.events[b];
    return (
      one !== undefined &&
      other !== undefined &&
      sameToNode(one, other) &&
      sameAfter(this.here.trace.worlds[a + 1], this.there.trace.worlds[b + 1], node)
    );
  }
}

const sameStep = (one: TraceEvent, other: TraceEvent): boolean =>
  one.at === other.at && deepEqual(one.action, other.action) && sameSendings(one, other);

/** Compares what a node can observe: the message and its sender, or the request, but not the time or packet id. */
const sameToNode = (one: TraceEvent, other: TraceEvent): boolean =>
  one.action.type === other.action.type &&
  one.packet?.from === other.packet?.from &&
  deepEqual(one.packet?.message, other.packet?.message) &&
  (one.action.type !== "input" || deepEqual(one.action, other.action)) &&
  sameSendings(one, other);

const sameSendings = (one: TraceEvent, other: TraceEvent): boolean =>
  one.sent.length === other.sent.length &&
  one.sent.every(({ to, message }, at) => to === other.sent[at]?.to && deepEqual(message, other.sent[at]?.message));

const sameAfter = (
  one: RunTrace["worlds"][number] | undefined,
  other: RunTrace["worlds"][number] | undefined,
  node: NodeId | undefined,
): boolean => node === undefined || deepEqual(one?.nodes[node], other?.nodes[node]);
