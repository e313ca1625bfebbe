// Writes follow reads across objects: a write is ordered after every write that its process had read (Viotti and
// Vukolić, "Consistency in non-transactional distributed storage systems", ACM Computing Surveys 49(1), 2016, §3.4). A
// cycle of such writes is a violation, even if they are never read again.
import { type History, type Operation, groupByProcess } from "../history";
import type { ReadSource } from "./sources";
import { forbiddenCycles, smallestCycle } from "../transactions/cycles";
import { strongComponents, DependencyGraph, junctionEdge, wrEdge } from "../transactions/graph";
import type { OrderingEdge } from "../verdict";

export function findWriteCycle(
  history: History,
  sources: ReadonlyMap<number, ReadSource>,
): readonly OrderingEdge[] | undefined {
  const graph = new DependencyGraph(history.length);
  for (const session of groupByProcess(history).values()) {
    // A junction that links everything the process has read so far to its later writes.
    let readJunction = -1;
    for (const index of session) {
      const source = sources.get(index);
      if (readJunction >= 0 && (history[index] as Operation).kind !== "read")
        graph.add(readJunction, index, junctionEdge);
      if (source?.type !== "write" || source.write === index) continue;
      const next = graph.addJunction();
      if (readJunction >= 0) graph.add(readJunction, next, junctionEdge);
      graph.add(source.write, next, wrEdge, index);
      readJunction = next;
    }
  }
  const component = strongComponents(graph);
  const edges = component.some((id) => id >= 0)
    ? smallestCycle(graph, component, forbiddenCycles.serializable)
    : undefined;
  return (
    edges &&
    graph
      .cycle(edges, String)
      .map(({ key, ...edge }): OrderingEdge => ({ ...edge, reason: "read-then-write", read: Number(key) }))
  );
}
