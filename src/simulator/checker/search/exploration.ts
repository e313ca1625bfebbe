// The options and results of a safety search.
import type { SearchBounds } from "./bounds";

/** A value for `until` that matches every property. */
export const anyProperty = "*";

/** Why a search ends: it visited every state, decided the property in `until`, or reached one of its bounds. */
export type StopReason = "complete" | "found" | "states" | "bytes";

export interface ExploreOptions {
  readonly bounds: SearchBounds;
  /** Ends the search at the first violation of this property, or of any if it is `anyProperty`. */
  readonly until?: string;
}

export interface PropertyPath<A> {
  readonly property: string;
  /** A shortest path to a violation of an `always` property, or to a witness of a `reachable` one. */
  readonly path: readonly A[];
}

export interface ExplorationResult<A> {
  readonly states: number;
  /** The number of breadth-first levels, including that of the initial state. */
  readonly depth: number;
  /** Whether every reachable state was visited. */
  readonly complete: boolean;
  /** Why the search ended. */
  readonly end: StopReason;
  readonly bytes: number;
  /** The names that symmetry reduction treated as interchangeable. */
  readonly alike: readonly string[];
  readonly violations: readonly PropertyPath<A>[];
  readonly witnesses: readonly PropertyPath<A>[];
}

export interface SearchProgress {
  readonly states: number;
  readonly depth: number;
  /** The number of random runs played alongside the search. */
  readonly runs?: number;
}
