// Checks a history against a consistency model, either to completion or incrementally. Budgets count work instead of
// time, so results are deterministic.
import { runToEnd } from "#base/generators";
import { type History, findMalformedOperation, withUniformShape } from "./history";
import { checkLinearizable } from "./models/linearizable";
import { defaultSearchLimits, type SearchLimits } from "./linearizability/search-order";
import { checkSequential } from "./models/sequential";
import { checkSessionGuarantee } from "./models/session";
import { type Specification, inferSpecification } from "./specification";
import type { CheckProgress, ConsistencyModel, Verdict } from "./verdict";
import { checkPerProcess } from "./models/per-process-models";
import { replayWitness } from "./replay/operations";
import { unconfirmedVerdict } from "./replay/order";

export interface CheckOptions {
  /** The type of each object. Defaults to the simplest one that supports every operation in the history. */
  readonly specification?: Specification;
  readonly limits?: SearchLimits;
  /** Whether to search for a minimal anomaly when the history is not linearizable. Defaults to true. */
  readonly explain?: boolean;
}

/** The work limit for the sequential, causal and PRAM checks, in operations × processes. */
const workMax = 200_000_000;

/** Runs the check to completion. */
export function checkHistory(history: History, model: ConsistencyModel, options: CheckOptions = {}): Verdict {
  return runToEnd(checkIncrementally(history, model, options));
}

export function* checkIncrementally(
  recorded: History,
  model: ConsistencyModel,
  options: CheckOptions = {},
): Generator<CheckProgress, Verdict, void> {
  const history = recorded.map(withUniformShape);
  const { specification = inferSpecification(history), limits = defaultSearchLimits, explain = true } = options;
  const problem = findMalformedOperation(history)?.says ?? describeUnsupportedKind(history, specification);
  if (problem !== undefined) return { type: "undecided", model, because: "malformed", says: problem };
  const verdict = yield* search(history, model, { specification, limits, explain });
  const failure = verdict.type === "holds" ? replayWitness(history, specification, model, verdict.witness) : undefined;
  return failure === undefined ? verdict : unconfirmedVerdict(model, failure);
}

function search(
  history: History,
  model: ConsistencyModel,
  options: Required<CheckOptions>,
): Generator<CheckProgress, Verdict, void> {
  const { specification } = options;
  switch (model) {
    case "linearizable":
      return checkLinearizable(history, options);
    case "sequential":
      return checkSequential(history, options, workMax);
    case "causal":
    case "pram":
      return checkPerProcess(history, specification, model, workMax);
    case "read-your-writes":
    case "monotonic-reads":
    case "monotonic-writes":
    case "writes-follow-reads":
      return checkSessionGuarantee(history, specification, model);
  }
}

function describeUnsupportedKind(history: History, { id, kinds }: Specification): string | undefined {
  const unsupported = history.find(({ kind }) => !kinds.includes(kind));
  return unsupported && `A ${id} knows no ${unsupported.kind}.`;
}
