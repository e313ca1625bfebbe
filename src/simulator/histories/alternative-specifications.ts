// Checks the alternative interpretations of a history, such as exactly-once or at-least-once delivery, and reports
// those that give a different verdict.
import { checkRecordedHistory, applicableModels } from "./check-recorded";
import type { History } from "./history";
import { defaultSearchLimits } from "./linearizability/search-order";
import { type Specification, findSpecification, specifications, withInitialValues } from "./specification";
import { collectionModels, type HistoryModel, type CheckProgress, type Verdict } from "./verdict";

export interface AlternativeVerdict {
  /** A model, or an object type checked for linearizability. */
  readonly id: HistoryModel | Specification["id"];
  readonly type: Verdict["type"];
}

/** Alternatives that need a long search are omitted. */
const limits = { ...defaultSearchLimits, configurationsMax: 100_000 };
const operationsMax = 200_000;
/** The search for a FIFO order is exponential, so it is tried as an alternative only on short histories. */
const searchedOperationsMax = 200;

export function* checkAlternativeSpecifications(
  history: History,
  verdict: Verdict,
  specification: Specification,
): Generator<CheckProgress, readonly AlternativeVerdict[], void> {
  if (verdict.type === "undecided" && verdict.because === "omission") return [];
  const alternatives: AlternativeVerdict[] = [];
  const { model } = verdict;
  // If the user has yet to choose, the inferred model is one of the alternatives.
  const isOpen = verdict.type === "undecided" && verdict.because === "model";
  if ((collectionModels as readonly HistoryModel[]).includes(model)) {
    for (const other of applicableModels(history))
      if ((isOpen || other !== model) && (other !== "linearizable" || history.length <= searchedOperationsMax)) {
        const { type } = yield* checkRecordedHistory(history, other, { specification, limits, explain: false });
        alternatives.push({ id: other === "linearizable" ? specification.id : other, type });
      }
  } else if (model === "linearizable" && specification.object !== undefined && history.length <= operationsMax) {
    for (const other of specifications) {
      if ((other.id === specification.id && !isOpen) || !history.every(({ kind }) => other.kinds.includes(kind)))
        continue;
      const type = findSpecification(other.id, history) ?? other;
      const options = {
        specification: withInitialValues(
          type,
          specification.origin && specification.id !== "semaphore" ? specification : {},
        ),
        limits,
        explain: false,
      };
      alternatives.push({ id: other.id, type: (yield* checkRecordedHistory(history, model, options)).type });
    }
  }
  return alternatives.filter(({ type }) => type !== "undecided" && type !== verdict.type);
}
