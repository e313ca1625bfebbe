// Defines what to check a history against: a model and, for linearizability, the object type and its initial value.
import type { ParsedHistory } from "#simulator/histories/formats/events";
import { parseExactJson } from "#simulator/histories/formats/exact-json";
import { checkWithoutGuessing, doubtInferredModel } from "#simulator/histories/guesses";
import { specificationFor } from "#simulator/histories/initial-values";
import type { History, JsonValue } from "#simulator/histories/history";
import { toGlobalIndices, projectOntoObject } from "#simulator/histories/linearizability/object-projection";
import { checkRecordedHistory, applicableModels } from "#simulator/histories/check-recorded";
import { type Specification, inferSpecification, specifications } from "#simulator/histories/specification";
import type { HistoryModel, CheckProgress, Verdict } from "#simulator/histories/verdict";
import { objectTitles } from "#simulator/views/history/history-text";

export interface HistoryCheckRequest {
  readonly model: HistoryModel;
  readonly specification: Specification;
  /** The only key to check, or undefined for all keys. */
  readonly key: string | undefined;
}

/** An entry in the model menu: a model, or linearizability for one object type. */
export interface ModelChoice {
  readonly id: string;
  readonly title: string;
  readonly model: HistoryModel;
  readonly specification: Specification["id"] | undefined;
  /** Whether the object type supports every kind of operation in the history. */
  readonly possible: boolean;
}

const titles: Readonly<Record<Exclude<HistoryModel, "linearizable">, string>> = {
  sequential: "Sequential consistency",
  causal: "Causal consistency",
  pram: "PRAM",
  "read-your-writes": "Read your writes",
  "monotonic-reads": "Monotonic reads",
  "monotonic-writes": "Monotonic writes",
  "writes-follow-reads": "Writes follow reads",
  "read-uncommitted": "Read uncommitted",
  "read-committed": "Read committed",
  "snapshot-isolation": "Snapshot isolation",
  serializable: "Serializability",
  "strict-serializable": "Strict serializability",
  set: "Set",
  queue: "Queue that delivers once",
  "at-least-once-queue": "Queue that delivers at least once",
  counter: "Counter",
  "monotonic-counter": "Counter that never goes back",
  "eventual-counter": "Eventually consistent counter",
  bank: "Bank",
  "overdraft-bank": "Bank with overdraft",
  "unique-ids": "Unique ids",
  log: "Log",
};

export function modelChoicesFor(history: History): readonly ModelChoice[] {
  const used = new Set(history.map(({ kind }) => kind));
  const { id: inferredId, object } = inferSpecification(history);
  const isRegister = object === undefined;
  return applicableModels(history).flatMap((model): readonly ModelChoice[] =>
    model !== "linearizable"
      ? [{ id: model, title: titles[model], model, specification: undefined, possible: true }]
      : specifications
          .map(({ id, kinds, object }) => ({
            id: `linearizable ${id}`,
            title: `Linearizable ${objectTitles[id]}`,
            model,
            specification: id,
            possible: [...used].every((kind) => kinds.includes(kind)),
            isRegister: object === undefined,
          }))
          // For a register history, offer all register types. Otherwise offer the types that support its operations.
          .filter((choice) => (isRegister ? choice.isRegister : choice.possible))
          .sort((a, b) =>
            isRegister ? 0 : Number(b.specification === inferredId) - Number(a.specification === inferredId),
          ),
  );
}

/**
 * Builds the check request for a menu entry, by default the first applicable model. `initial` is the initial value as
 * typed.
 */
export function checkRequestFor(
  parsed: ParsedHistory,
  choice: ModelChoice | undefined,
  initial: string | undefined,
  key: string | undefined,
): HistoryCheckRequest {
  return {
    model: choice?.model ?? applicableModels(parsed.history)[0] ?? "linearizable",
    key,
    specification: specificationFor(parsed, choice?.specification, parseInitialValue(initial ?? "")),
  };
}

/**
 * Parses the input as JSON, falling back to a plain string. Empty input returns undefined, which selects the default.
 */
function parseInitialValue(typed: string): JsonValue | undefined {
  return typed.trim() === "" ? undefined : (parseExactJson(typed, typed) as JsonValue);
}

export function* runHistoryCheck(
  parsed: ParsedHistory,
  { model, specification, key }: HistoryCheckRequest,
  isModelInferred: boolean,
): Generator<CheckProgress, Verdict, void> {
  const part = key === undefined ? undefined : projectOntoObject(parsed.history, key);
  const { history } = part ?? parsed;
  const found = yield* checkModel({ ...parsed, history }, model, specification, true);
  const verdict = isModelInferred ? yield* doubtInferredModel(history, found, specification) : found;
  return part ? toGlobalIndices(verdict, part.indices) : verdict;
}

function* checkModel(
  parsed: Parameters<typeof checkWithoutGuessing>[0],
  model: HistoryModel,
  specification: Specification,
  explain: boolean,
): Generator<CheckProgress, Verdict, void> {
  const [verdict] = yield* checkWithoutGuessing(parsed, specification, function* (history, each) {
    return [yield* checkRecordedHistory(history, model, { specification: each, explain })];
  });
  return verdict as Verdict;
}

/** Checks each key separately: a history is linearizable if and only if it is linearizable for every object. */
export function* checkEachKey(
  parsed: ParsedHistory,
  keys: readonly string[],
  specification: Specification,
): Generator<CheckProgress, ReadonlyMap<string, Verdict["type"]>, void> {
  const found = new Map<string, Verdict["type"]>();
  let searched = 0;
  for (const key of keys) {
    const { history } = projectOntoObject(parsed.history, key);
    const verdict = yield* checkModel({ ...parsed, history }, "linearizable", specification, false);
    found.set(key, verdict.type);
    yield { statesChecked: ++searched };
  }
  return found;
}
