// The dependency graph of transactions. Nodes from `transactionCount` upwards are junctions: auxiliary nodes that let
// one edge reach many targets.
import { forEachStrongComponent } from "#base/strong-components";
import { doubled } from "#base/typed-arrays";
import type { OrderingEdge } from "../verdict";

/** Edge kinds: ww, wr and rw dependencies (Adya, "Weak consistency", 1999, §4.4), real time, and junction edges. */
export const wwEdge = 0;
export const wrEdge = 1;
export const rwEdge = 2;
export const realTimeEdge = 3;
export const junctionEdge = 4;
type EdgeKind = number;
const reasons = [
  "overwrites",
  "reads-from",
  "read-before",
  "real-time",
] as const satisfies readonly OrderingEdge["reason"][];

export class DependencyGraph {
  readonly transactionCount: number;
  nodeCount: number;
  edgeCount = 0;
  #from: Int32Array;
  #to: Int32Array;
  /** Packs the key index and the edge kind. */
  #labels: Int32Array;
  /** The adjacency index, which is built on first use. */
  #start: Int32Array | undefined;
  #order = new Int32Array(0);

  constructor(count: number) {
    this.transactionCount = this.nodeCount = count;
    [this.#from, this.#to, this.#labels] = [0, 0, 0].map(() => new Int32Array(8 * count + 64)) as [
      Int32Array,
      Int32Array,
      Int32Array,
    ];
  }

  /** Adds a junction and returns its node. */
  addJunction(): number {
    return this.nodeCount++;
  }

  add(from: number, to: number, kind: EdgeKind, key = 0): void {
    if (from === to) return;
    if (this.edgeCount === this.#from.length) {
      this.#from = doubled(this.#from);
      this.#to = doubled(this.#to);
      this.#labels = doubled(this.#labels);
    }
    this.#from[this.edgeCount] = from;
    this.#to[this.edgeCount] = to;
    this.#labels[this.edgeCount++] = key * 8 + kind;
    this.#start = undefined;
  }

  to(edge: number): number {
    return this.#to[edge] as number;
  }
  kind(edge: number): EdgeKind {
    return (this.#labels[edge] as number) & 7;
  }

  /**
   * Returns the start of a node's adjacency range: its edges are `edge(at)` for `at` from `firstEdge(node)` up to
   * `firstEdge(node + 1)`.
   */
  firstEdge(node: number): number {
    return (this.#start ?? this.#index())[node] as number;
  }
  edge(at: number): number {
    return this.#order[at] as number;
  }

  #index(): Int32Array {
    const start = new Int32Array(this.nodeCount + 1);
    const add = (list: Int32Array, at: number, amount: number): number => (list[at] = (list[at] as number) + amount);
    for (let edge = 0; edge < this.edgeCount; edge++) add(start, (this.#from[edge] as number) + 1, 1);
    for (let node = 0; node < this.nodeCount; node++) add(start, node + 1, start[node] as number);
    const next = start.slice();
    this.#order = new Int32Array(this.edgeCount);
    for (let edge = 0; edge < this.edgeCount; edge++) this.#order[add(next, this.#from[edge] as number, 1) - 1] = edge;
    this.#start = start;
    return start;
  }

  /** Converts a cycle to edges between transactions, starting at a transaction. */
  cycle(edges: readonly number[], keyName: (key: number) => string): readonly OrderingEdge[] {
    const first = edges.findIndex((edge) => (this.#from[edge] as number) < this.transactionCount);
    return this.path([...edges.slice(first), ...edges.slice(0, first)], keyName);
  }

  /** Converts a path to edges between transactions, skipping junctions. */
  path(edges: readonly number[], keyName: (key: number) => string): readonly OrderingEdge[] {
    const result: OrderingEdge[] = [];
    for (const [at, edge] of edges.entries()) {
      if ((this.#from[edge] as number) >= this.transactionCount) continue;
      let last = at;
      while (this.to(edges[last] as number) >= this.transactionCount) last++;
      const label = this.#labels[edge] as number;
      const reason = reasons[label & 7] ?? "real-time";
      const key = reason === "real-time" ? {} : { key: keyName(label >> 3) };
      result.push({ from: this.#from[edge] as number, to: this.to(edges[last] as number), reason, ...key });
    }
    return result;
  }
}

/** Visits the strongly connected components in reverse topological order. */
function forEachComponent(graph: DependencyGraph, visit: Parameters<typeof forEachStrongComponent>[2]): void {
  const adjacency = {
    count: graph.nodeCount,
    firstStep: (node: number) => graph.firstEdge(node),
    endOfSteps: (node: number) => graph.firstEdge(node + 1),
    target: (at: number) => graph.to(graph.edge(at)),
  };
  forEachStrongComponent(adjacency, () => true, visit);
}

/** Returns each node's strongly connected component, or -1 for a singleton. */
export function strongComponents(graph: DependencyGraph): Int32Array {
  const component = new Int32Array(graph.nodeCount).fill(-1);
  let count = 0;
  forEachComponent(graph, (members) => {
    if (members.length === 1) return;
    for (const node of members) component[node] = count;
    count++;
  });
  return component;
}

/** Returns a rank for each node that is equal within a component, and rises along every edge between components. */
export function componentRanks(graph: DependencyGraph): Int32Array {
  const ranks = new Int32Array(graph.nodeCount);
  let rank = graph.nodeCount;
  forEachComponent(graph, (members) => {
    for (const node of members) ranks[node] = rank;
    rank--;
  });
  return ranks;
}
