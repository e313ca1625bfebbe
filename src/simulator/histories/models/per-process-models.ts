// Checks models in which each process has its own view: a legal order of all writes and its own reads. Under PRAM,
// views respect program order (Lipton and Sandberg, 1988). Under causal memory, they also order each write after the
// values that its process had read (Ahamad et al., "Causal memory", 1995). The check is exact if every read has an
// identifiable write. Otherwise a violation is still valid, but no violation means undecided.
import { type History, type Operation, groupByProcess } from "../history";
import { cycleAnomaly, unwrittenValueVerdict } from "./cycle-anomaly";
import { type PrecedenceGraph, saturatePrecedence } from "./precedence";
import type { Specification } from "../specification";
import { computeReadsFrom } from "./sources";
import { inconclusiveVerdict } from "./inconclusive";
import type { CheckProgress, Verdict, ProcessView } from "../verdict";

export function* checkPerProcess(
  history: History,
  specification: Specification,
  model: "causal" | "pram",
  workMax: number,
): Generator<CheckProgress, Verdict, void> {
  const sources = computeReadsFrom(history, specification);
  const unwritten = unwrittenValueVerdict(history, sources, model);
  if (unwritten) return unwritten;
  const views: ProcessView[] = [];
  let work = 0;
  for (const process of groupByProcess(history).keys()) {
    const isOwn = (operation: Operation): boolean => operation.process === process;
    const search = saturatePrecedence(history, sources, {
      includes: (operation) => model === "causal" || isOwn(operation) || operation.kind !== "read",
      checked: isOwn,
      ordersAllReads: model === "causal",
    });
    for (;;) {
      const step = search.next();
      if (step.done) {
        if (step.value.order === undefined) {
          return { type: "violated", model, anomaly: cycleAnomaly(history, sources, step.value.cycle) };
        }
        views.push({ process, order: viewOf(history, step.value, isOwn) });
        break;
      }
      work += step.value;
      if (work > workMax) {
        return { type: "undecided", model, because: "budget", says: "This history is too large for the check." };
      }
      yield { statesChecked: work };
    }
  }
  return inconclusiveVerdict(history, sources, model) ?? { type: "holds", model, witness: { type: "views", views } };
}

/**
 * Builds a view by placing each of the process's operations directly after its unplaced predecessors. Saturation has
 * ordered all other preceding writes before the one that a read returned, so the view is legal.
 */
function viewOf(
  history: History,
  { indices, order, clocks, chains }: PrecedenceGraph,
  isOwn: (operation: Operation) => boolean,
): readonly number[] {
  const operation = (at: number): Operation => history[indices[at] as number] as Operation;
  const rank = new Int32Array(indices.length);
  (order ?? []).forEach((at, topologicalRank) => (rank[at] = topologicalRank));
  const placed = new Uint8Array(indices.length);
  const view: number[] = [];
  const appendToView = (positions: readonly number[]): void => {
    for (const at of [...positions].sort((a, b) => (rank[a] as number) - (rank[b] as number))) {
      if (placed[at]) continue;
      placed[at] = 1;
      if (isOwn(operation(at)) || operation(at).kind !== "read") view.push(indices[at] as number);
    }
  };
  const placedPerChain = new Int32Array(chains.length);
  // Indeterminate operations go where they are required, or last, so as not to separate a read from its write.
  for (const at of (order ?? []).filter(
    (position) => isOwn(operation(position)) && operation(position).status === "ok",
  )) {
    const predecessors = chains.flatMap((chain, chainIndex) => {
      const predecessorCount = clocks[at * chains.length + chainIndex] as number;
      const unplaced = chain.slice(placedPerChain[chainIndex], predecessorCount);
      placedPerChain[chainIndex] = Math.max(placedPerChain[chainIndex] as number, predecessorCount);
      return unplaced;
    });
    appendToView(predecessors);
  }
  appendToView([...indices.keys()]);
  return view;
}
