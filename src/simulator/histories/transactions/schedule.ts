// Reads a schedule off a dependency graph that has no forbidden cycle.
import type { Schedule } from "../replay/transactions";
import { componentRanks, DependencyGraph, junctionEdge, rwEdge } from "./graph";

/** Returns the nodes in a topological order of the first `edgeCount` edges, omitting any on or after a cycle. */
export function topologicalOrder(graph: DependencyGraph, edgeCount = graph.edgeCount): readonly number[] {
  const inDegrees = new Int32Array(graph.nodeCount);
  for (let edge = 0; edge < edgeCount; edge++) (inDegrees[graph.to(edge)] as number)++;
  const order: number[] = [];
  for (let node = 0; node < graph.nodeCount; node++) if (inDegrees[node] === 0) order.push(node);
  for (const node of order) {
    for (let at = graph.firstEdge(node), end = graph.firstEdge(node + 1); at < end; at++) {
      const edge = graph.edge(at);
      if (edge < edgeCount && --(inDegrees[graph.to(edge)] as number) === 0) order.push(graph.to(edge));
    }
  }
  return order;
}

/**
 * Returns a schedule under snapshot isolation. The graph's components run one after another, so transactions overlap
 * only if they share a cycle. `searched` is the schedule of those components whose order needed a search.
 */
export function snapshotSchedule(
  graph: DependencyGraph,
  isCommitted: (node: number) => boolean,
  searched: Schedule,
): Schedule {
  const begin = (node: number): number => 2 * node;
  const commit = (node: number): number => 2 * node + 1;
  const events = new DependencyGraph(2 * graph.nodeCount);
  for (let from = 0; from < graph.nodeCount; from++) {
    if (from < graph.transactionCount) events.add(begin(from), commit(from), junctionEdge);
    for (let at = graph.firstEdge(from); at < graph.firstEdge(from + 1); at++) {
      const to = graph.to(graph.edge(at));
      const kind = graph.kind(graph.edge(at));
      if (kind === rwEdge) events.add(begin(from), commit(to), kind);
      else if (kind !== junctionEdge) events.add(commit(from), begin(to), kind);
      else for (const event of [begin, commit]) events.add(event(from), event(to), kind);
    }
  }
  const isSearched = new Set(searched);
  const others = topologicalOrder(events)
    .map((event) => event >> 1)
    .filter((node) => isCommitted(node) && !isSearched.has(node));
  const ranks = componentRanks(graph);
  return [...searched, ...others].sort((a, b) => (ranks[a] as number) - (ranks[b] as number));
}
