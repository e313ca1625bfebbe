// Finds the smallest dependency cycle that an isolation level forbids.
import { type DependencyGraph, junctionEdge, wwEdge, rwEdge, wrEdge } from "./graph";

interface ForbiddenCycles {
  /** Whether this kind of dependency may be part of a forbidden cycle. */
  readonly allows: (kind: number) => boolean;
  /** Whether the cycle may have consecutive anti-dependencies. Snapshot isolation permits cycles that do. */
  readonly allowsAdjacentAntiDependencies: boolean;
}

/** The cycles that each level forbids (Adya 1999, §4; Cerone and Gotsman, "Analysing snapshot isolation", 2016). */
export const forbiddenCycles = {
  "read-uncommitted": { allows: (kind) => kind === wwEdge, allowsAdjacentAntiDependencies: true },
  "read-committed": { allows: (kind) => kind === wwEdge || kind === wrEdge, allowsAdjacentAntiDependencies: true },
  "snapshot-isolation": { allows: (kind) => kind <= rwEdge, allowsAdjacentAntiDependencies: false },
  serializable: { allows: (kind) => kind <= rwEdge, allowsAdjacentAntiDependencies: true },
  "strict-serializable": { allows: () => true, allowsAdjacentAntiDependencies: true },
} as const satisfies Readonly<Record<string, ForbiddenCycles>>;

/** After visiting this many edges, the smallest cycle so far is accepted. */
const edgesMax = 30_000_000;

/** Breadth-first search along the edges that may form a forbidden cycle. */
class PathFinder {
  readonly #graph: DependencyGraph;
  readonly #component: Int32Array;
  readonly #forbidden: ForbiddenCycles;
  readonly #incomingEdge: Int32Array;
  readonly #previousState: Int32Array;
  readonly #visited: Int32Array;
  #searchId = 0;
  /** The number of edges visited. */
  work = 0;

  constructor(graph: DependencyGraph, component: Int32Array, forbidden: ForbiddenCycles) {
    this.#graph = graph;
    this.#component = component;
    this.#forbidden = forbidden;
    this.#incomingEdge = new Int32Array(2 * graph.nodeCount);
    this.#previousState = new Int32Array(2 * graph.nodeCount);
    this.#visited = new Int32Array(2 * graph.nodeCount);
  }

  /**
   * Returns a path of fewer than `lengthLimit` steps within one component. A search state is a node plus whether it was
   * reached by an anti-dependency.
   */
  findPath(
    start: number,
    goal: number,
    lengthLimit: number,
    mayEndWithAntiDependency: boolean,
  ): readonly number[] | undefined {
    const { allows, allowsAdjacentAntiDependencies } = this.#forbidden;
    const searchId = ++this.#searchId;
    let layer = [2 * start];
    for (let length = 1; length < lengthLimit && layer.length > 0; length++) {
      const nextLayer: number[] = [];
      for (const state of layer) {
        const node = state >> 1;
        for (let at = this.#graph.firstEdge(node); at < this.#graph.firstEdge(node + 1); at++) {
          const edge = this.#graph.edge(at);
          const to = this.#graph.to(edge);
          const kind = this.#graph.kind(edge);
          this.work++;
          if (this.#component[to] !== this.#component[start] || (kind !== junctionEdge && !allows(kind))) continue;
          const isAnti = kind === junctionEdge ? state & 1 : Number(kind === rwEdge && !allowsAdjacentAntiDependencies);
          if (kind !== junctionEdge && isAnti === 1 && (state & 1) === 1) continue;
          const next = 2 * to + isAnti;
          if (this.#visited[next] === searchId) continue;
          this.#visited[next] = searchId;
          this.#incomingEdge[next] = edge;
          this.#previousState[next] = state;
          if (to === goal && (mayEndWithAntiDependency || isAnti === 0)) return this.#trace(next, 2 * start);
          // Junctions do not add to the length.
          (to >= this.#graph.transactionCount ? layer : nextLayer).push(next);
        }
      }
      layer = nextLayer;
    }
    return undefined;
  }

  #trace(end: number, start: number): readonly number[] {
    const edges = [this.#incomingEdge[end] as number];
    for (let state = this.#previousState[end] as number; state !== start; state = this.#previousState[state] as number)
      edges.push(this.#incomingEdge[state] as number);
    return edges.toReversed();
  }
}

/** Returns the edges of a smallest cycle, searching from every node in a non-trivial component. */
export function smallestCycle(
  graph: DependencyGraph,
  component: Int32Array,
  level: ForbiddenCycles,
): readonly number[] | undefined {
  const finder = new PathFinder(graph, component, level);
  let best: readonly number[] | undefined = undefined;
  let lengthLimit: number = Infinity;
  for (let start = 0; start < graph.transactionCount && lengthLimit > 2; start++) {
    if (component[start] === -1) continue;
    if (finder.work > edgesMax && best !== undefined) return best;
    const cycle = finder.findPath(start, start, lengthLimit, false);
    if (cycle === undefined) continue;
    best = cycle;
    lengthLimit = cycle.filter((edge) => graph.to(edge) < graph.transactionCount).length;
  }
  return best;
}

/** Two writers of one key whose order is unknown, and a path from the first to the second. */
interface UnorderedWriters {
  readonly one: number;
  readonly other: number;
  readonly key: number;
  readonly path: readonly number[];
}

/**
 * Finds two writers of a key for which either order closes a forbidden cycle. `writers` lists each key's committed
 * writers.
 */
export function findUnorderedWriters(
  graph: DependencyGraph,
  component: Int32Array,
  level: ForbiddenCycles,
  writers: Iterable<readonly [key: number, by: readonly number[]]>,
): UnorderedWriters | undefined {
  const finder = new PathFinder(graph, component, level);
  for (const [key, keyWriters] of writers) {
    const inCycles = keyWriters.filter((one) => component[one] !== -1);
    for (const [at, one] of inCycles.entries()) {
      for (const other of inCycles.slice(at + 1)) {
        if (component[one] !== component[other]) continue;
        if (finder.work > edgesMax) return undefined;
        const path = finder.findPath(one, other, Infinity, true);
        if (path && finder.findPath(other, one, Infinity, true)) return { one, other, key, path };
      }
    }
  }
  return undefined;
}
