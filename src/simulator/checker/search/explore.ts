// Breadth-first search over an encoded model (`PackedModel`), so the first path to a state is a shortest one. The
// search is a generator and reads no clock: its caller decides when to report progress and when to stop.
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "./bounds";
import type { ExplorationResult, ExploreOptions, SearchProgress } from "./exploration";
import type { PackedModel } from "../encoding/packed";
import { Search } from "./search";

/** Yields progress after each round, and returns the result. */
export function* explore<S, A>(
  packed: PackedModel<S, A>,
  options: ExploreOptions,
): Generator<SearchProgress, ExplorationResult<A>, void> {
  const search = new Search(packed, options);
  while (search.runRound()) yield search.progress;
  return search.result();
}

/** Runs a search to its end. For small models. */
export function exploreAll<S, A>(
  packed: PackedModel<S, A>,
  options: Partial<ExploreOptions> = {},
): ExplorationResult<A> {
  return runToEnd(explore(packed, { bounds: defaultSearchBounds, ...options }));
}
