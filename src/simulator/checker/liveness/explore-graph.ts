// Builds the state graph for a liveness check. Sleep sets and symmetry reduction are not used, because fairness depends
// on the steps that they omit.
//
// Premature timeouts can put any number of messages in flight, so the graph grows in stages: after stage n it contains
// every run with at most n of them.
import type { PackedModel } from "../encoding/packed";
import type { SearchBounds } from "../search/bounds";
import type { ExplorationResult, SearchProgress } from "../search/exploration";
import { CachedRules } from "./cached-rules";
import { StateGraph, stepKinds } from "./state-graph";
import { StepEnumerator } from "./steps";

/** The number of states to expand between progress reports. */
const statesPerReport = 1000;

export interface SearchStats extends Pick<ExplorationResult<never>, "states" | "depth" | "complete" | "bytes"> {
  /** "found": the search stopped early because it had a counterexample. */
  readonly end: "complete" | "states" | "bytes" | "found";
}

export class GraphExplorer<A> {
  readonly graph: StateGraph;
  readonly steps: StepEnumerator<A>;
  /** The largest number of breadth-first levels in any stage. */
  depth = 1;
  readonly #rules: CachedRules;
  /** States below this number have been enqueued. */
  #enqueuedCount = 0;
  #level = 1;
  #levelEnd = 1;

  /** `labelsOf` computes `StateGraph.labels`. A state whose labels satisfy `isFinal` gets no steps. */
  constructor(
    readonly packed: PackedModel<unknown, A>,
    readonly bounds: SearchBounds,
    readonly labelsOf: (ids: Int32Array) => number,
    readonly isFinal: (labels: number) => boolean,
  ) {
    this.#rules = new CachedRules(packed);
    this.steps = new StepEnumerator(packed, this.#rules);
    this.graph = new StateGraph(packed.init.length, bounds);
    this.graph.setLabels(this.graph.intern(packed.init), labelsOf(packed.init));
    this.beginStage();
  }

  get bytes(): number {
    return this.graph.bytes + this.#rules.bytes + this.packed.interners.bytes + this.packed.bytes();
  }

  /** Begins the next stage by enqueuing every state found so far. */
  beginStage(): void {
    while (this.#enqueuedCount < this.graph.count) this.graph.enqueue(this.#enqueuedCount++);
    this.#level = 1;
    this.#levelEnd = this.graph.queued;
  }

  /**
   * Expands the states of the current stage. Returns "paused" once the graph has `pauseAt` states; calling it again
   * resumes the stage.
   */
  *explore(statesMax: number, pauseAt = Infinity): Generator<SearchProgress, SearchStats["end"] | "paused", void> {
    const { graph } = this;
    const ids = new Int32Array(graph.fields);
    const representative = new Int32Array(graph.fields);
    for (let state = graph.next; state !== undefined; state = graph.next) {
      if (graph.count >= pauseAt) return "paused";
      graph.read(state, ids);
      const end = this.isFinal(graph.labels(state)) ? "complete" : this.#expand(ids, representative, statesMax);
      if (end !== "complete") return end;
      graph.finishExpansion();
      if (graph.expanded === this.#levelEnd && graph.queued > this.#levelEnd) {
        this.#level = this.#level + 1;
        this.#levelEnd = graph.queued;
      }
      this.depth = Math.max(this.depth, this.#level);
      if (graph.expanded % statesPerReport > 0) continue;
      yield { states: graph.count, depth: this.depth };
      if (this.bytes > this.bounds.bytesMax) return "bytes";
    }
    return "complete";
  }

  #expand(ids: Int32Array, representative: Int32Array, statesMax: number): SearchStats["end"] {
    const { graph, packed } = this;
    let end: SearchStats["end"] = "complete";
    this.steps.forEachStep(ids, (kind, fairnessClass, next) => {
      if (graph.count > statesMax) end = "states";
      else if (!graph.hasRoom) end = "bytes";
      if (end !== "complete") return;
      representative.set(next);
      packed.renumber?.(representative);
      const countBefore = graph.count;
      const target = graph.intern(representative);
      if (graph.count > countBefore) graph.setLabels(target, this.labelsOf(representative));
      if (kind !== stepKinds.premature) graph.enqueue(target);
      graph.addStep(target, fairnessClass, kind);
    });
    return end;
  }
}
