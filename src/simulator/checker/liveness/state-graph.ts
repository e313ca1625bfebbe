// The state graph of a small model in a single buffer. States grow from the front and steps (edges) from the back; the
// memory limit is reached when the two meet. The buffer also holds the queue of states to expand.
import { bisect } from "#base/binary-search";
import type { SearchBounds } from "../search/bounds";
import { avalanche } from "../search/hash";

/**
 * Offsets of the words that follow a state's ids. `queue` is unrelated to the state: the n-th record's `queue` word
 * holds the n-th state enqueued.
 */
const slot = { labels: 0, firstStep: 1, endOfSteps: 2, queue: 3 } as const;
const slotCount = 4;
/** Values of `firstStep` and `endOfSteps` before a state is expanded. */
const discovered = -1;
const enqueued = -2;
/** Words per state that the analysis allocates (`strong-components.ts`, `shortest-paths.ts`). */
const analysisWords = 10;

/** The fairness class of a step that need never happen, such as a fault. */
export const noFairnessClass = 0;

/**
 * The kinds of edge. A premature step is a timeout that violates the timing assumption, so it may occur only before a
 * loop. A simultaneous step combines several timeouts that were due together, and may occur inside a loop. A postponing
 * step is a copy of a step that resets a timer, filed under that timer's fairness class, so that resetting a timer
 * satisfies fairness just as firing it does.
 */
export const stepKinds = { timely: 0, premature: 1, simultaneous: 2, postponing: 3 } as const;
export type StepKind = (typeof stepKinds)[keyof typeof stepKinds];

export class StateGraph {
  /** The number of states, which are numbered in order of discovery. */
  count = 0;
  /** The number of states whose steps are known. */
  expanded = 0;
  #queued = 0;
  #steps = 0;
  #closedSteps = 0;
  readonly #memory: Int32Array;
  /** Open-addressing hash table of state numbers plus one. */
  readonly #index: Int32Array;
  readonly #stride: number;

  constructor(
    readonly fields: number,
    bounds: SearchBounds,
  ) {
    const slots = Math.min(Math.ceil(Math.log2(bounds.statesMax * 2 + 4)), Math.floor(Math.log2(bounds.bytesMax / 32)));
    this.#index = new Int32Array(2 ** slots);
    this.#memory = new Int32Array(Math.floor(bounds.bytesMax / 4) - this.#index.length);
    this.#stride = fields + slotCount;
  }

  get bytes(): number {
    return 4 * (this.count * (this.#stride + analysisWords + 2) + 2 * this.#steps);
  }

  /** Whether one more state and one more step fit. */
  get hasRoom(): boolean {
    const words = (this.count + 1) * (this.#stride + analysisWords) + 2 * (this.#steps + 1);
    return words <= this.#memory.length && this.count * 2 < this.#index.length;
  }

  /** The state to expand next, or undefined if the queue is empty. */
  get next(): number | undefined {
    return this.expanded < this.#queued ? this.#get(this.expanded, slot.queue) : undefined;
  }

  get queued(): number {
    return this.#queued;
  }

  /** Returns the number of the state with these ids, adding the state if it is new. */
  intern(ids: Int32Array): number {
    let hash = 0;
    for (let field = 0; field < ids.length; field++) hash = Math.imul(hash ^ (ids[field] as number), 0x9e3779b1);
    const mask = this.#index.length - 1;
    for (let at = avalanche(hash) & mask; ; at = (at + 1) & mask) {
      const state = (this.#index[at] as number) - 1;
      if (state < 0) {
        this.#index[at] = this.count + 1;
        this.#memory.set(ids, this.count * this.#stride);
        this.#setSteps(this.count, discovered, discovered);
        return this.count++;
      }
      if (this.#equals(state, ids)) return state;
    }
  }

  /** Schedules a state for expansion. Does nothing if it has been scheduled before. */
  enqueue(state: number): void {
    if (this.firstStep(state) !== discovered) return;
    this.#setSteps(state, enqueued, enqueued);
    this.#set(this.#queued++, slot.queue, state);
  }

  /** Adds a step from the state that is being expanded. */
  addStep(target: number, fairnessClass: number, kind: StepKind): void {
    const at = this.#memory.length - 2 * ++this.#steps;
    this.#memory[at] = target;
    this.#memory[at + 1] = (fairnessClass << 2) | kind;
  }

  /** Marks `next` as expanded, with the steps added since the previous call. */
  finishExpansion(): void {
    this.#setSteps(this.#get(this.expanded++, slot.queue), this.#closedSteps, this.#steps);
    this.#closedSteps = this.#steps;
  }

  isExpanded(state: number): boolean {
    return this.firstStep(state) >= 0;
  }

  read(state: number, ids: Int32Array): void {
    for (let field = 0; field < this.fields; field++) ids[field] = this.#memory[state * this.#stride + field] as number;
  }

  setLabels(state: number, labels: number): void {
    this.#set(state, slot.labels, labels);
  }

  /** Bit `i` is set if the `i`-th property is a goal that holds, or a search bound that has been reached. */
  labels(state: number): number {
    return this.#get(state, slot.labels);
  }

  firstStep(state: number): number {
    return this.#get(state, slot.firstStep);
  }

  /** Equals `firstStep` for a state that has not been expanded. */
  endOfSteps(state: number): number {
    return this.#get(state, slot.endOfSteps);
  }

  target(step: number): number {
    return this.#memory[this.#memory.length - 2 * (step + 1)] as number;
  }

  fairnessClass(step: number): number {
    return (this.#memory[this.#memory.length - 2 * step - 1] as number) >> 2;
  }

  kind(step: number): StepKind {
    return ((this.#memory[this.#memory.length - 2 * step - 1] as number) & 3) as StepKind;
  }

  /** Returns the state that a step leaves. Steps are stored in queue order, so this is a binary search. */
  source(step: number): number {
    const position = bisect(0, this.expanded - 1, (at) => this.endOfSteps(this.#get(at, slot.queue)) > step);
    return this.#get(position, slot.queue);
  }

  #get(state: number, word: number): number {
    return this.#memory[state * this.#stride + this.fields + word] as number;
  }

  #set(state: number, word: number, value: number): void {
    this.#memory[state * this.#stride + this.fields + word] = value;
  }

  #setSteps(state: number, first: number, end: number): void {
    this.#set(state, slot.firstStep, first);
    this.#set(state, slot.endOfSteps, end);
  }

  #equals(state: number, ids: Int32Array): boolean {
    const at = state * this.#stride;
    for (let field = 0; field < ids.length; field++) if (this.#memory[at + field] !== ids[field]) return false;
    return true;
  }
}
