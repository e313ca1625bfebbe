// The entry point for recorded histories. It infers the applicable models from the operations and dispatches:
// registers, keys and locks go to the consistency checker that simulations also use, while transactions and collections
// have checkers of their own.
import { type CheckOptions, checkIncrementally } from "./check-model";
import { isBalanceMap, checkBank } from "./collections/bank";
import { checkCounter, groupByCounter, findBackwardRead, movesOneWay } from "./collections/counter";
import { hasConcurrentDrain, queueStatesMax } from "./collections/fifo-queue";
import { checkLog } from "./collections/log";
import { checkQueue } from "./collections/queue";
import { checkSet } from "./collections/set";
import { checkUniqueIds } from "./collections/unique-ids";
import {
  findMalformedOperation,
  parseMicroOperation,
  type History,
  type OperationKind,
  type Operation,
  type JsonValue,
} from "./history";
import { checkAllIncrementally } from "./check-all";
import { defaultSearchLimits } from "./linearizability/search-order";
import { groupByObject } from "./linearizability/subhistory";
import { inferSpecification, initialValueOf } from "./specification";
import { checkIsolation } from "./transactions/isolation";
import { explainIncompatibleReads } from "./incompatible-reads";
import {
  type Anomaly,
  type CheckProgress,
  type CollectionModel,
  type ConsistencyModel,
  consistencyModels,
  type IsolationLevel,
  isolationLevels,
  type HistoryModel,
  type Verdict,
} from "./verdict";

/** Returns the models that apply to a history, with the default first. */
export function applicableModels(history: History): readonly HistoryModel[] {
  const kinds = new Set<OperationKind>(history.map(({ kind }) => kind));
  if (kinds.has("txn")) return ["serializable", ...isolationLevels.filter((level) => level !== "serializable")];
  if (kinds.has("log") || kinds.has("assign")) return ["log"];
  if (kinds.has("generate")) return ["unique-ids"];
  if (kinds.has("transfer") || isBalanceHistory(history)) return ["bank", "overdraft-bank"];
  if (kinds.has("enqueue") || kinds.has("dequeue") || kinds.has("drain"))
    return ["at-least-once-queue", "queue", "linearizable"];
  if (kinds.has("acquire") || kinds.has("release")) return ["linearizable", "sequential"];
  if (!kinds.has("add")) return consistencyModels;
  if (history.some(({ kind, output }) => kind === "read" && Array.isArray(output))) {
    const mayBeCounter = !explainIncompatibleReads(history, "counter") && explainIncompatibleReads(history, "set");
    return mayBeCounter ? ["set", "counter"] : ["set"];
  }
  const counters = ["counter", ...(movesOneWay(history) ? (["monotonic-counter"] as const) : [])] as const;
  return history.some(({ final }) => final) ? ["eventual-counter", ...counters] : [...counters, "eventual-counter"];
}

/** Whether the history contains only reads of named numbers, which are taken to be account balances. */
const isBalanceHistory = (history: History): boolean =>
  history.every(({ kind }) => kind === "read") &&
  history.some(({ output }) => output !== undefined && output !== null) &&
  history.every(({ output = null }) => output === null || isBalanceMap(output));

export function* checkRecordedHistory(
  history: History,
  model: HistoryModel,
  options: CheckOptions = {},
): Generator<CheckProgress, Verdict, void> {
  const models = applicableModels(history);
  const undecided = (because: "untested" | "unsupported" | "malformed", says: string): Verdict => ({
    type: "undecided",
    model,
    because,
    says,
  });
  if (!models.includes(model))
    return undecided(
      "unsupported",
      `This history cannot be checked for ${model}. Possible models: ${models.join(", ")}.`,
    );
  if (!history.some(({ status }) => status === "ok"))
    return undecided("untested", "No operation succeeded, so there is nothing to check.");
  const incompatibility = explainIncompatibleReads(history, model);
  if (incompatibility !== undefined) return undecided("unsupported", incompatibility);
  if (model === "linearizable" && models.includes("queue")) {
    if (hasConcurrentDrain(history))
      return undecided("unsupported", "FIFO order cannot be checked across a drain that is unfinished or concurrent.");
    const { limits = defaultSearchLimits } = options;
    const configurationsMax = Math.min(limits.configurationsMax, queueStatesMax(history));
    return yield* checkIncrementally(history, model, { ...options, limits: { ...limits, configurationsMax } });
  }
  if (isOneOf(consistencyModels, model)) return yield* checkIncrementally(history, model, options);
  const problem = findMalformedOperation(history)?.says;
  if (problem !== undefined) return undecided("malformed", problem);
  const { specification = inferSpecification(history) } = options;
  if (isOneOf(isolationLevels, model)) return (yield* checkIsolation(history, specification))(model);
  const compared = history.reduce((sum, operation) => sum + countCheckedResults(operation, model), 0);
  if (compared === 0) return undecided("untested", describeUntested(model));
  const isCounter = model.endsWith("counter");
  for (const [object, indices] of isCounter ? groupByCounter(history) : groupByObject(history)) {
    const anomaly = checkCollection(history, indices, model, initialValueOf(specification, object), object);
    if (anomaly) return { type: "violated", model, anomaly };
    yield { statesChecked: indices.length };
  }
  return { type: "holds", model, witness: { type: "reads", compared } };
}

/** Checks every model that applies to the history. */
export function* checkApplicableModels(
  history: History,
  options: CheckOptions = {},
): Generator<CheckProgress, readonly Verdict[], void> {
  const models = applicableModels(history);
  const hasSuccess = history.some(({ status }) => status === "ok");
  if (hasSuccess && models === consistencyModels && explainIncompatibleReads(history, "linearizable") === undefined)
    return [...(yield* checkAllIncrementally(history, options)).values()];
  if (hasSuccess && models.includes("serializable") && findMalformedOperation(history) === undefined) {
    const verdictFor = yield* checkIsolation(history, options.specification ?? inferSpecification(history));
    return models.filter((model) => isOneOf(isolationLevels, model)).map(verdictFor);
  }
  const verdicts: Verdict[] = [];
  for (const model of models) verdicts.push(yield* checkRecordedHistory(history, model, options));
  return verdicts;
}

const isOneOf = <T extends ConsistencyModel | IsolationLevel | CollectionModel>(
  models: readonly T[],
  model: HistoryModel,
): model is T => (models as readonly HistoryModel[]).includes(model);

/** Counts the results of an operation that the model can check. */
function countCheckedResults({ kind, status, output, final }: Operation, model: HistoryModel): number {
  if (status !== "ok") return 0;
  switch (kind) {
    case "read":
      return model === "eventual-counter" && !final ? 0 : 1;
    case "add":
      return (model === "counter" || model === "monotonic-counter") && typeof output === "number" ? 1 : 0;
    case "dequeue":
    case "drain":
    case "generate":
      return 1;
    case "txn":
    case "log":
      return (Array.isArray(output) ? (output as readonly JsonValue[]) : []).filter((step: JsonValue) =>
        kind === "log" ? (step as readonly JsonValue[])[0] === "poll" : parseMicroOperation(step)?.kind === "r",
      ).length;
    default:
      return 0;
  }
}

function describeUntested(model: CollectionModel): string {
  switch (model) {
    case "queue":
    case "at-least-once-queue":
      return "Nothing was taken out of the queue, so there is nothing to check.";
    case "log":
      return "Nothing was polled, so there is nothing to check.";
    case "unique-ids":
      return "No id was generated, so there is nothing to check.";
    case "eventual-counter":
      return "An eventually consistent counter has to be right only at the end, and no read is marked as one of the last (:final? true).";
    case "set":
    case "counter":
    case "monotonic-counter":
    case "bank":
    case "overdraft-bank":
      return "No read succeeded, so there is nothing to check.";
  }
}

function checkCollection(
  history: History,
  indices: readonly number[],
  model: CollectionModel,
  initial: JsonValue,
  object: string,
): Anomaly | undefined {
  switch (model) {
    case "set":
      return checkSet(history, indices, initial);
    case "queue":
    case "at-least-once-queue":
      return checkQueue(history, indices, model === "queue", initial);
    case "counter":
    case "eventual-counter":
      return checkCounter(history, indices, { object, initial, finalOnly: model === "eventual-counter" });
    case "monotonic-counter":
      return (
        checkCounter(history, indices, { object, initial, finalOnly: false }) ??
        findBackwardRead(history, indices, object)
      );
    case "bank":
    case "overdraft-bank":
      return checkBank(history, indices, model === "overdraft-bank", initial);
    case "unique-ids":
      return checkUniqueIds(history, indices);
    case "log":
      return checkLog(history, indices);
  }
}
