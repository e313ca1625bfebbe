// The general linearizability search for one object. A configuration consists of the next response, the object's state
// and the pending operations already linearized. Breadth-first and depth-first search take turns, because neither is
// faster on every history.
import { doubled } from "#base/typed-arrays";
import { ConfigurationTable } from "./configurations";
import type { Subhistory, IndeterminateGroup } from "./subhistory";
import type { StateTransition } from "../specification";

export interface SearchLimits {
  /** The most configurations to store. */
  readonly configurationsMax: number;
  readonly bytesMax: number;
}

export const defaultSearchLimits: SearchLimits = { configurationsMax: 3_000_000, bytesMax: 384 * 2 ** 20 };

export type Linearization =
  /** `order` holds positions in the subhistory. */
  | { readonly type: "found"; readonly order: readonly number[] }
  /**
   * No order explains response `blocked`, and `order` explains all earlier ones. If `blockedMax` is larger, lookahead
   * pruned the search, and the responses before `blockedMax` may still be explainable.
   */
  | { readonly type: "none"; readonly order: readonly number[]; readonly blocked: number; readonly blockedMax: number }
  | { readonly type: "spent" };

type Search = Generator<number, Linearization, void>;

/** Finds a linearization or, failing that, the longest linearizable prefix. */
export function* linearize(subhistory: Subhistory, limits: SearchLimits = defaultSearchLimits): Search {
  let result = yield* race(subhistory, limits, subhistory.returns.length);
  let best = result;
  while (best.type === "none" && best.blockedMax > best.blocked) {
    const until = best.blockedMax;
    result = yield* race(subhistory, limits, until);
    if (result.type === "spent") return best;
    best = result.type === "found" ? { type: "none", order: result.order, blocked: until, blockedMax: until } : result;
  }
  return best;
}

/**
 * Alternates the two searches in turns of growing length until one finishes. Breadth-first search gets longer turns,
 * because it is rarely much slower.
 */
function* race(subhistory: Subhistory, limits: SearchLimits, until: number): Search {
  const searches = [runSearch(subhistory, "breadth", limits, until), runSearch(subhistory, "depth", limits, until)];
  let searched = 0;
  for (let turn = 1; ; turn++) {
    for (const search of searches) {
      const slices = search === searches[0] ? 4 * turn : turn;
      for (let slice = 0; slice < slices; slice++) {
        const step = search.next();
        if (!step.done) {
          searched += step.value;
          continue;
        }
        if (step.value.type !== "spent" || searches.length === 1) return step.value;
        searches.splice(searches.indexOf(search), 1);
        break;
      }
      yield searched;
    }
  }
}

/** Runs only one of the two searches. */
export const linearizeWithStrategy = (
  subhistory: Subhistory,
  order: "breadth" | "depth",
  limits = defaultSearchLimits,
): Search => runSearch(subhistory, order, limits, subhistory.returns.length);

/** Allocates lazily, because most histories are decided before the second search has a turn. */
function* runSearch(subhistory: Subhistory, order: "breadth" | "depth", limits: SearchLimits, until: number): Search {
  return yield* new Searcher(subhistory, order, until).run(limits);
}

const sliceSize = 500;

/**
 * Linearizes an operation only when a response needs it (just-in-time linearization: Lowe, "Testing for
 * linearizability", 2017). Depth-first, this is Wing and Gong's search ("Testing and verifying concurrent objects",
 * 1993) with Lowe's memoisation; breadth-first, it never revisits a response.
 * A read-only operation is linearized as soon as its result is valid, which loses nothing. An update that happens to
 * leave the current state unchanged must not be, because it may be needed later.
 */
class Searcher {
  readonly #subhistory: Subhistory;
  readonly #order: "breadth" | "depth";
  readonly #visited: ConfigurationTable;
  /** The offset in a row of the counts of used indeterminate operations. */
  readonly #countsOffset: number;
  readonly #row: Int32Array;
  readonly #next: Int32Array;
  /** Breadth-first search keeps a linked queue for each response; depth-first search uses `#stack`. */
  readonly #queueHeads: Int32Array;
  readonly #queueTails: Int32Array;
  #queueLinks = new Int32Array(128);
  readonly #stack: number[] = [];
  #furthest = -1;
  #furthestTrail = -1;
  /** The trail of a complete linearization: -1 until one is found, and -2 if it is empty. */
  #finalTrail = -1;
  /** The number of responses to explain. */
  readonly #until: number;
  /** The last response that caused lookahead to prune a configuration. */
  #lastPruned = -1;

  constructor(subhistory: Subhistory, order: "breadth" | "depth", until: number) {
    this.#until = until;
    const bitWords = Math.ceil(subhistory.slotCount / 32);
    this.#subhistory = subhistory;
    this.#order = order;
    this.#visited = new ConfigurationTable(bitWords, subhistory.indeterminate.length);
    this.#countsOffset = 2 + bitWords;
    this.#row = new Int32Array(this.#visited.width);
    this.#next = new Int32Array(this.#visited.width);
    this.#queueHeads = new Int32Array(order === "breadth" ? subhistory.returns.length : 0).fill(-1);
    this.#queueTails = new Int32Array(order === "breadth" ? subhistory.returns.length : 0).fill(-1);
  }

  *run({ configurationsMax, bytesMax }: SearchLimits): Search {
    for (const state of this.#subhistory.initialStates) {
      this.#next.fill(0);
      this.#next[1] = state;
      this.#advance(-1);
    }
    let at = 0;
    for (let expanded = 1; this.#finalTrail < 0; expanded++) {
      const id = this.#order === "depth" ? (this.#stack.pop() ?? -1) : this.#dequeue(at);
      if (id < 0 && (this.#order === "depth" || at >= this.#furthest)) break;
      if (id < 0) at++;
      else if (!this.#visited.isDominated(id)) this.#expand(id);
      if (this.#visited.count > configurationsMax) return { type: "spent" };
      if (expanded % sliceSize !== 0) continue;
      if (this.#visited.bytes > bytesMax) return { type: "spent" };
      yield sliceSize;
    }
    if (this.#finalTrail !== -1)
      return { type: "found", order: this.#visited.trailOperations(this.#finalTrail === -2 ? -1 : this.#finalTrail) };
    const order = this.#visited.trailOperations(this.#furthestTrail);
    return { type: "none", order, blocked: this.#furthest, blockedMax: this.#lastPruned };
  }

  #dequeue(at: number): number {
    const id = this.#queueHeads[at] ?? -1;
    if (id >= 0) this.#queueHeads[at] = this.#queueLinks[id] as number;
    return id;
  }

  /** Generates a configuration's successors. */
  #expand(id: number): void {
    const { pending, pendingFrom, isReadOnly, steps, slot, indeterminate } = this.#subhistory;
    const row = this.#row;
    const next = this.#next;
    this.#visited.read(id, row);
    const at = row[0] as number;
    const state = row[1] as number;
    const trail = this.#visited.trail(id);
    // Push the earliest invocation last, so that depth-first search pops it first.
    const first = pendingFrom[at] as number;
    for (let offset = (pendingFrom[at + 1] as number) - 1; offset >= first && this.#finalTrail === -1; offset--) {
      const position = pending[offset] as number;
      const bit = slot[position] as number;
      if (isReadOnly[position] === 1 || ((row[2 + (bit >>> 5)] as number) >>> (bit & 31)) & 1) continue;
      if (!this.#isReady(position, row)) continue;
      const after = (steps[position] as StateTransition)(state);
      if (after < 0) continue;
      next.set(row);
      next[1] = after;
      next[2 + (bit >>> 5)] = (next[2 + (bit >>> 5)] as number) | (1 << (bit & 31));
      this.#advance(this.#visited.extendTrail(trail, position));
    }
    for (let group = 0; group < indeterminate.length && this.#finalTrail === -1; group++) {
      const { step, members, firstResponses, predecessor } = indeterminate[group] as IndeterminateGroup;
      const word = this.#countsOffset + (group >>> 2);
      const shift = 8 * (group & 3);
      const used = ((row[word] as number) >>> shift) & 127;
      if (used >= members.length || (firstResponses[used] as number) > at) continue;
      if (predecessor >= 0 && !this.#isLinearized(predecessor, row)) continue;
      const after = step(state);
      if (after < 0 || after === state) continue;
      next.set(row);
      next[1] = after;
      next[word] = (next[word] as number) + (1 << shift);
      this.#advance(this.#visited.extendTrail(trail, members[used] as number));
    }
  }

  #isReady(position: number, row: Int32Array): boolean {
    const predecessor = this.#subhistory.predecessor[position] as number;
    return predecessor < 0 || this.#isLinearized(predecessor, row);
  }

  /**
   * Replaces the row's state with `unobservable` if no outstanding read can observe it, so that such configurations
   * merge.
   */
  #collapseUnobservable(row: Int32Array, read: number): void {
    const { lookahead, states, returns } = this.#subhistory;
    if (lookahead === undefined || lookahead.unobservable < 0 || row[1] === lookahead.unobservable) return;
    for (const other of lookahead.concurrentReads[read] ?? []) {
      const isOutstanding = !this.#isLinearized(returns[other] as number, row);
      if (isOutstanding && !states.cannotReachByAppends(row[1] as number, lookahead.observed[other] as number)) return;
    }
    row[1] = lookahead.unobservable;
  }

  #isLinearized(position: number, row: Int32Array): boolean {
    if ((this.#subhistory.rank[position] as number) < (row[0] as number)) return true;
    if (!this.#isPending(position, row[0] as number)) return false;
    const bit = this.#subhistory.slot[position] as number;
    return (((row[2 + (bit >>> 5)] as number) >>> (bit & 31)) & 1) === 1;
  }

  /** Whether an operation was invoked by response `at` and eventually returns. It must not have returned yet. */
  #isPending(position: number, at: number): boolean {
    return (this.#subhistory.pendingSince[position] as number) <= at;
  }

  /** Linearizes valid read-only operations, advances past every satisfied response, and stores the result. */
  #advance(trail: number): void {
    const { pending, pendingFrom, isReadOnly, steps, slot, returns } = this.#subhistory;
    const row = this.#next;
    const until = this.#until;
    const state = row[1] as number;
    let at = row[0] as number;
    let end = trail;
    for (; at < until; at++) {
      for (let offset = pendingFrom[at] as number; offset < (pendingFrom[at + 1] as number); offset++) {
        const position = pending[offset] as number;
        if (isReadOnly[position] === 0) continue;
        const bit = slot[position] as number;
        const word = row[2 + (bit >>> 5)] as number;
        if (
          (word >>> (bit & 31)) & 1 ||
          (steps[position] as StateTransition)(state) < 0 ||
          !this.#isReady(position, row)
        )
          continue;
        row[2 + (bit >>> 5)] = word | (1 << (bit & 31));
        end = this.#visited.extendTrail(end, position);
      }
      const bit = slot[returns[at] as number] as number;
      const word = row[2 + (bit >>> 5)] as number;
      if (((word >>> (bit & 31)) & 1) === 0) break;
      row[2 + (bit >>> 5)] = word & ~(1 << (bit & 31));
      row[0] = at + 1;
    }
    if (at === until) this.#finalTrail = end === -1 ? -2 : end;
    else if (!this.#cannotSatisfyNextRead(row, at)) this.#enqueue(end, at);
  }

  /** For appends: whether the next read's value is no longer reachable from this state. */
  #cannotSatisfyNextRead(row: Int32Array, at: number): boolean {
    const { lookahead, states } = this.#subhistory;
    if (lookahead === undefined) return false;
    let read = lookahead.nextRead[at] as number;
    while (read < this.#until && this.#isLinearized(this.#subhistory.returns[read] as number, row)) {
      read = lookahead.nextRead[read + 1] as number;
    }
    if (read >= this.#until) return false;
    const state = row[1] as number;
    if (state !== lookahead.unobservable && !states.cannotReachByAppends(state, lookahead.observed[read] as number))
      return false;
    // A pending write may still set a prefix of the value read.
    if (lookahead.resets[read]?.some((write) => !this.#isLinearized(write, row))) {
      this.#collapseUnobservable(row, read);
      return false;
    }
    this.#lastPruned = Math.max(this.#lastPruned, read);
    return true;
  }

  #enqueue(trail: number, at: number): void {
    const id = this.#visited.add(this.#next, trail);
    if (id < 0) return;
    if (at > this.#furthest) {
      this.#furthest = at;
      this.#furthestTrail = trail;
    }
    if (this.#order === "depth") {
      this.#stack.push(id);
      return;
    }
    if (id >= this.#queueLinks.length) this.#queueLinks = doubled(this.#queueLinks);
    this.#queueLinks[id] = -1;
    const last = this.#queueTails[at] as number;
    // If the queue has been emptied, `#queueHeads` is -1 and `#queueTails` is stale.
    if (this.#queueHeads[at] === -1) this.#queueHeads[at] = id;
    else this.#queueLinks[last] = id;
    this.#queueTails[at] = id;
  }
}
