// Random search: plays one run per seed until a run violates the property or, for a `reachable` one, satisfies it. It
// reaches depths that a breadth-first search cannot, but a search without a result is no proof of correctness. The
// result depends only on the seeds.
import { deepEqual } from "#simulator/kernel/canonical";
import type { World } from "#simulator/kernel/world";
import type { NetworkModel, NetworkProperty } from "#simulator/kernel/network";
import { withExactTimes } from "../search/exact-times";
import { anyProperty } from "../search/exploration";
import type { SearchAction } from "../encoding/node-states";
import { RandomRun } from "./random-run";
import type { SearchPath } from "./run-steps";
import { replaySeed, shrinkPath } from "./shrink";

interface RandomSearchOptions<M, I> {
  /**
   * The property whose violation, or witness if it is `reachable`, ends the search. `anyProperty` means any violation.
   */
  readonly until: string;
  readonly seeds: Iterable<number>;
  /** Counterexamples from smaller models, which most runs imitate (`pattern-guide.ts`). */
  readonly patterns?: readonly SearchPath<M, I>[];
  /** The number of runs to play after the first hit, in search of a shorter one. Default 0. */
  readonly extraRuns?: number;
  /** The step limit of a run. */
  readonly steps: number;
  /** Schedules the runs in phases (`phased-scheduler.ts`) instead of following patterns. */
  readonly isPhased?: boolean;
}

export const defaultStepsPerRun = 100;

/** Yields 1, 2, 3 and so on. */
export function* allSeeds(): Generator<number, never, void> {
  for (let seed = 1; ; seed++) yield seed;
}

export interface RandomCounterexample<M, I> {
  readonly property: string;
  /** The seed of the run that decided the property. */
  readonly seed: number;
  /** That run with unnecessary steps removed. It need not be a shortest one. */
  readonly path: readonly SearchAction<M, I>[];
}

export interface RandomSearchResult<M, I> {
  /** The number of runs played. */
  readonly runs: number;
  /** Their total length. */
  readonly steps: number;
  readonly caught?: RandomCounterexample<M, I>;
}

/** Runs a random search, yielding the number of runs played after each one. */
export function* randomSearch<S, M, I>(
  model: NetworkModel<S, M, I>,
  { until, seeds, steps, patterns = [], extraRuns = 0, isPhased }: RandomSearchOptions<M, I>,
): Generator<number, RandomSearchResult<M, I>, void> {
  const properties = model.properties.filter(({ id, kind }) =>
    until === anyProperty ? kind === "always" : id === until,
  );
  if (properties.length === 0) throw new Error(`There is no property “${until}” to look for.`);
  const run = new RandomRun(model, patterns, isPhased);
  let runs = 0;
  let stepsTaken = 0;
  let lastRun = Infinity;
  let best: RandomCounterexample<M, I> | undefined;
  for (const seed of seeds) {
    runs++;
    run.start(seed);
    const property = firstDecided(run, properties, steps);
    stepsTaken += run.steps;
    if (property) {
      const shrunk = shrinkPath(run, replaySeed(run, seed, run.steps), () => isDecided(property, run.world));
      const path = withExactTimes(model, shrunk, property.id);
      if (path && (!best || path.length < best.path.length)) best = { property: property.id, seed, path };
      if (path) lastRun = Math.min(lastRun, runs + extraRuns);
    }
    if (runs >= lastRun) break;
    yield runs;
  }
  return { runs, steps: stepsTaken, ...(best && { caught: best }) };
}

/** Continues the run until a property is decided, and returns that property if there is one. */
function firstDecided<S, M, I>(
  run: RandomRun<S, M, I>,
  properties: readonly NetworkProperty<S, M>[],
  steps: number,
): NetworkProperty<S, M> | undefined {
  const caches = new Map<unknown, NodeViewCache<S>>();
  for (const { nodeViews } of properties) if (nodeViews) caches.set(nodeViews.view, new NodeViewCache(nodeViews.view));
  while (run.steps < steps) {
    const action = run.choose();
    if (!action) return undefined;
    const before = run.world;
    run.take(action);
    const { world } = run;
    for (const cache of caches.values()) cache.update(world.nodes);
    // Skip properties whose inputs, the history or the views of the nodes, have not changed.
    const found = properties.find((property) => {
      const { kind, checkHistory, nodeViews } = property;
      const cache = caches.get(nodeViews?.view);
      if (cache && nodeViews && !nodeViews.whenQuiet)
        return cache.hasChanged && nodeViews.holds(cache.views) === (kind === "reachable");
      return !(checkHistory && before.history === world.history) && isDecided(property, world);
    });
    if (found) return found;
  }
  return undefined;
}

/** The parts of the nodes' states that properties read. Most steps change none of them. */
class NodeViewCache<S> {
  views: readonly unknown[] = [];
  hasChanged = false;
  #nodes: World<S, never>["nodes"] = {};

  constructor(readonly view: (state: S, node: string, up: boolean) => unknown) {}

  update(nodes: World<S, never>["nodes"]): void {
    const before = this.views;
    if (nodes !== this.#nodes)
      this.views = Object.entries(nodes).map(([id, node], at) =>
        node === this.#nodes[id] ? before[at] : this.view(node.state, id, node.up),
      );
    this.#nodes = nodes;
    this.hasChanged = !deepEqual(before, this.views);
  }
}

const isDecided = <S, M>({ kind, holds }: NetworkProperty<S, M>, world: Parameters<typeof holds>[0]): boolean =>
  holds(world) === (kind === "reachable");
