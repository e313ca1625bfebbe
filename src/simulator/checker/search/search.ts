// The state of one breadth-first search. Each round expands a batch of states into a buffer of successors, and then
// stores those that are new.
import type { ExplorationResult, ExploreOptions, PropertyPath, SearchProgress, StopReason } from "./exploration";
import { EarliestVerdicts } from "./earliest-verdicts";
import { BitLayout } from "./layout";
import type { PackedModel } from "../encoding/packed";
import { reconstructPath } from "./reconstruct-path";
import { InnerLoops } from "./inner-loops";
import { HaltReason, SuccessorRecord } from "./successor-record";
import { allocateSearchMemory } from "./search-memory";
import { PoolFullError } from "./outcome-pool";
import { sleepingRulesMax } from "./sleep-sets";
import { StateTable } from "./state-table";
import type { Canonicalizer } from "../encoding/symmetry";
import { type StateExpander, CachedExpander } from "./cached-expander";
import { UncachedExpander } from "../encoding/uncached-expander";

/** The number of states to expand per round: few, so that the search yields often. */
const batchSize = 2_000;
/** A batch is expanded in slices of this many states. A change of layout discards only the current slice. */
const sliceSize = 2 ** 8;

export class Search<S, A> {
  readonly #table: StateTable;
  readonly #earliestVerdicts: EarliestVerdicts;
  readonly #loops: InnerLoops;
  readonly #expander: StateExpander;
  #layout: BitLayout;
  /** Scratch space for one unpacked state. */
  readonly #scratch: Int32Array;
  /** The index of the next state to expand, and of the end of the current level. */
  #nextIndex = 0;
  #levelEnd = 0;
  #depth = 1;
  /** The end of this round's successors in the buffer, and the highest end so far, in words. */
  #written = 0;
  #peakWritten = 0;
  #stopReason: StopReason | undefined;
  /** The number of interned values when the bit layout was last checked to fit the results of symmetry reduction. */
  #checkedInternCount = 0;

  constructor(
    readonly packed: PackedModel<S, A>,
    readonly options: ExploreOptions,
  ) {
    this.#loops = new InnerLoops(allocateSearchMemory(options.bounds, packed));
    const { regions } = this.#loops;
    this.#table = new StateTable(regions);
    this.#earliestVerdicts = new EarliestVerdicts(packed.properties, options.until);
    this.#scratch = Int32Array.from(packed.init);
    packed.canonicalize?.(this.#scratch);
    this.#layout = BitLayout.forSizes(packed.sizes(), 1);
    this.#expander = packed.successors
      ? new UncachedExpander(packed.successors, this.#table, regions.successors, this.#layout)
      : new CachedExpander(packed, this.#loops, this.#layout, packed.canonicalize ? 0 : sleepingRulesMax);
    this.#switchLayout(this.#layout);
    this.#writeInitialState(this.#scratch);
  }

  get progress(): SearchProgress {
    return { states: this.#table.count, depth: this.#depth };
  }

  /** Runs one round. Returns false once the search has ended. */
  runRound(): boolean {
    this.#expandBatch();
    this.#storeSuccessors();
    if (this.#stopReason !== undefined) return false;
    if (this.#expander.needsWiderLayout) this.#widenLayout();
    else if (this.#nextIndex === this.#levelEnd) this.#startLevel();
    return this.#stopReason === undefined;
  }

  result(): ExplorationResult<A> {
    const end = this.#stopReason ?? "complete";
    const pathsFor = (kind: "always" | "reachable"): readonly PropertyPath<A>[] =>
      this.packed.properties.flatMap(({ id, kind: propertyKind }, at) => {
        const state = this.#earliestVerdicts.decidedBy(at);
        return propertyKind === kind && state !== undefined
          ? [{ property: id, path: reconstructPath(this.packed, this.#table, this.#layout, state) }]
          : [];
      });
    return {
      ...this.progress,
      complete: end === "complete",
      end,
      bytes: this.#bytes,
      alike: this.packed.alike,
      violations: pathsFor("always"),
      witnesses: pathsFor("reachable"),
    };
  }

  get #bytes(): number {
    const { interners, bytes } = this.packed;
    const caches = interners.bytes + bytes() + this.#expander.bytes;
    return this.#table.bytes + this.#loops.bytes + this.#peakWritten * 4 + caches;
  }

  /** Ends the search after this round. The first reason wins. */
  #stop(reason: StopReason): void {
    this.#stopReason ??= reason;
  }

  #writeInitialState(ids: Int32Array): void {
    const { successors } = this.#loops.regions;
    const layout = this.#layout;
    const end = SuccessorRecord.state + layout.words;
    if (end > successors.length) return this.#stop("bytes");
    layout.pack(ids, successors, SuccessorRecord.state);
    successors[SuccessorRecord.checksum] = layout.checksum(successors, SuccessorRecord.state);
    successors[SuccessorRecord.affectsVerdicts] = 1;
    this.#written = end;
  }

  #expandBatch(): void {
    const end = Math.min(this.#levelEnd, this.#nextIndex + batchSize);
    while (this.#nextIndex < end && this.#stopReason === undefined) {
      const reached = this.#expand(Math.min(end, this.#nextIndex + sliceSize));
      if (reached === this.#nextIndex) break;
      this.#nextIndex = reached;
    }
    this.#peakWritten = Math.max(this.#peakWritten, this.#written);
  }

  /**
   * Expands states up to index `end` and returns the index reached, which is lower if the buffer is full or the layout
   * must change. Expanding a state twice is harmless.
   */
  #expand(end: number): number {
    const { successors } = this.#loops.regions;
    const expander = this.#expander;
    const next = this.#nextIndex;
    const start = this.#written;
    try {
      const reached = expander.expand(next, end, start, successors.length);
      if (this.packed.canonicalize && !expander.needsWiderLayout)
        this.#canonicalize(this.packed.canonicalize, successors, start, expander.written);
      if (expander.needsWiderLayout) return next;
      if (reached === next && start === 0) this.#stop("bytes");
      this.#written = expander.written;
      return reached;
    } catch (error) {
      if (!(error instanceof PoolFullError)) throw error;
      this.#stop("bytes");
      return next;
    }
  }

  /** Symmetry reduction: replaces each successor in [`start`, `end`) with its canonical representative. */
  #canonicalize(canonicalize: Canonicalizer, successors: Int32Array, start: number, end: number): void {
    const { interners } = this.packed;
    const layout = this.#layout;
    const ids = this.#scratch;
    for (let at = start; at < end; at += SuccessorRecord.state + layout.words) {
      layout.unpack(successors, at + SuccessorRecord.state, ids);
      canonicalize(ids);
      layout.pack(ids, successors, at + SuccessorRecord.state);
      successors[at + SuccessorRecord.checksum] = layout.checksum(successors, at + SuccessorRecord.state);
    }
    if (interners.count === this.#checkedInternCount) return;
    this.#checkedInternCount = interners.count;
    if (!layout.fitsSizes(this.packed.sizes())) {
      this.#expander.needsWiderLayout = true;
      this.#checkedInternCount = 0;
    }
  }

  /** Stores the new states among the successors in the buffer, and empties it. */
  #storeSuccessors(): void {
    const { statesMax, bytesMax } = this.options.bounds;
    const table = this.#table;
    const loops = this.#loops;
    const { evaluationQueue } = loops.regions;
    loops.set({ readOffset: 0 });
    for (let halt = HaltReason.newStates; this.#stopReason === undefined && halt === HaltReason.newStates;) {
      halt = loops.storeSuccessors(this.#written, Math.min(statesMax, 2 ** 31 - 1));
      table.count = loops.get("stateCount");
      for (let next = 0, end = 2 * loops.get("queuedCount"); next < end; next += 2)
        this.#evaluate(evaluationQueue[next] as number, evaluationQueue[next + 1] as number);
      if (this.#earliestVerdicts.hasFound) this.#stop("found");
      if (halt === HaltReason.full) this.#stop("bytes");
      if (table.count > statesMax) this.#stop("states");
    }
    this.#written = 0;
    if (this.#bytes > bytesMax) this.#stop("bytes");
  }

  /** Evaluates the properties in a new state. */
  #evaluate(stateIndex: number, successor: number): void {
    const { successors } = this.#loops.regions;
    this.#layout.unpack(successors, successor + SuccessorRecord.state, this.#scratch, this.packed.propertyFields);
    this.#earliestVerdicts.record(this.packed.verdicts(this.#scratch), stateIndex);
  }

  /** Starts the next level with the states found in this one, or ends the search if there are none. */
  #startLevel(): void {
    if (this.#table.count === this.#levelEnd) return this.#stop("complete");
    if (this.#levelEnd > 0) this.#depth++;
    this.#levelEnd = this.#table.count;
  }

  #widenLayout(): void {
    this.#switchLayout(BitLayout.forSizes(this.packed.sizes(), this.#layout.words));
  }

  /** Re-encodes the states and the caches, or ends the search if they would not fit. */
  #switchLayout(layout: BitLayout): void {
    if (!this.#table.fits(layout.words)) return this.#stop("bytes");
    this.#loops.setLayout(layout, this.packed.propertyFields);
    if (!this.#expander.setLayout(layout)) return this.#stop("bytes");
    this.#table.reencode(this.#layout, layout);
    this.#layout = layout;
  }
}
