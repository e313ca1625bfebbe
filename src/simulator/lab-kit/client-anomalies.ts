// Checks a simulation's client history against a consistency model, and explains violations.
import { bisect } from "#base/binary-search";
import { getOrInsert } from "#base/maps";
import { checkHistory } from "#simulator/histories/check-model";
import { isConsistent, operationsOf } from "#simulator/histories/client-operations";
import type { History } from "#simulator/histories/history";
import type { Anomaly, ConsistencyModel } from "#simulator/histories/verdict";
import { type ClientHistory, historyEvents, emptyHistory } from "#simulator/kernel/client-history";
import type { World } from "#simulator/kernel/world";
import type { DiagramLayer } from "#simulator/views/space-time/layers";

/** Returns a world's client history as operations. */
export const historyOf = ({ history = emptyHistory }: Pick<World, "history">): History =>
  operationsOf(historyEvents(history));

const anomalyCache = new WeakMap<ClientHistory, Map<ConsistencyModel, Anomaly | undefined>>();

/** Returns the minimal anomaly, or undefined if the history is not known to violate the model. */
export function findAnomaly(world: Pick<World, "history">, model: ConsistencyModel): Anomaly | undefined {
  const { history = emptyHistory } = world;
  const cached = getOrInsert(anomalyCache, history, () => new Map<ConsistencyModel, Anomaly | undefined>());
  if (!cached.has(model)) {
    const verdict = checkHistory(historyOf(world), model);
    cached.set(model, verdict.type === "violated" ? verdict.anomaly : undefined);
  }
  return cached.get(model);
}

/** Draws the first anomaly's cycle between response events, for the first of `models` that is violated. */
export const anomalyLayer = (models: readonly ConsistencyModel[]): DiagramLayer => ({
  id: "anomaly",
  sign: "⇒",
  title: "Contradiction",
  line: "thick",
  needsViolation: true,
  help: "These operations form a cycle, because each one has to come before the next. The arrows show the order.",
  pairs: ({ events, worlds }) => {
    const isBroken =
      (at: number) =>
      (model: ConsistencyModel): boolean =>
        !isConsistent(historyEvents(worlds[at]?.history ?? emptyHistory), model);
    const at = bisect(0, worlds.length, (step) => models.some(isBroken(step)));
    const first = worlds[at];
    const model = models.find(isBroken(at));
    const anomaly = first && model && findAnomaly(first, model);
    if (!anomaly) return [];
    const { cycle, operations } = anomaly;
    const edges =
      cycle.length > 0
        ? cycle
        : operations.map((from, nth) => ({ from, to: operations[(nth + 1) % operations.length] ?? from }));
    // Operations that were already pending in the initial state are drawn at the first step.
    const initial = historyEvents(worlds[0]?.history ?? emptyHistory).map(() => 0);
    const steps = [...initial, ...events.flatMap(({ index, recorded = [] }) => recorded.map(() => index))];
    const history = historyOf(first);
    const stepOf = (operation: number): number =>
      steps[history[operation]?.returned ?? history[operation]?.invoked ?? -1] ?? 0;
    return edges.map(({ from, to }) => [stepOf(from), stepOf(to)]);
  },
});
