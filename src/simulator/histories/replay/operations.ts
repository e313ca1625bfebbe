// Replays the witness of a consistency model: one order of all operations, or one view for each process.
import { groupByProcess, type History, type JsonValue, type Operation } from "../history";
import { initialValueOf, type Specification, valueKey } from "../specification";
import type { ConsistencyModel, ProcessView, Witness } from "../verdict";
import { areEqual, findMiscounted, findRealTimeInversion } from "./order";

/** Returns the first operation at which the witness fails, or undefined if it proves the model. */
export function replayWitness(
  history: History,
  specification: Specification,
  model: ConsistencyModel,
  witness: Witness,
): number | undefined {
  switch (witness.type) {
    case "order": {
      const { order } = witness;
      return (
        findMiscounted(history, order) ??
        (model === "linearizable"
          ? findRealTimeInversion(history, order)
          : findSessionInversion(history, [...groupByProcess(history).values()], order, [])) ??
        findWrongResult(history, specification, order)
      );
    }
    case "views":
      return replayViews(history, specification, witness.views, model === "causal" ? writersOfReads(history) : []);
    // The session guarantees promise no order.
    case "reads":
      return undefined;
  }
}

/** For each read, the write that it returned. */
type Writers = readonly (number | undefined)[];

function replayViews(
  history: History,
  specification: Specification,
  views: readonly ProcessView[],
  writers: Writers,
): number | undefined {
  const sessions = groupByProcess(history);
  const orders = new Map(views.map(({ process, order }) => [process, order]));
  for (const process of sessions.keys()) {
    const order = orders.get(process) ?? [];
    const failure =
      findMiscounted(history, order, (one) => one.process === process || one.kind !== "read") ??
      findSessionInversion(history, [...sessions.values()], order, writers) ??
      findWrongResult(history, specification, order, process);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

/** Views exist only for histories in which every value read has a single writer. */
function writersOfReads(history: History): Writers {
  const id = (object: string, value: JsonValue = null): string => `${object}@${valueKey(value)}`;
  const writers = new Map<string, number>();
  history.forEach(({ kind, object, input, status }, index) => {
    if (kind === "read" || status === "fail") return;
    const [from, to] = kind === "cas" ? (input as readonly JsonValue[]) : [undefined, input];
    if (from !== to) writers.set(id(object, to), index);
  });
  return history.map(({ kind, object, input, output, status }) =>
    status !== "ok" || kind === "write"
      ? undefined
      : writers.get(id(object, kind === "cas" ? (input as readonly JsonValue[])[0] : output)),
  );
}

/** Returns an operation that is ordered before one that its process had completed, or before a write in `writers`. */
function findSessionInversion(
  history: History,
  sessions: readonly (readonly number[])[],
  order: readonly number[],
  writers: Writers,
): number | undefined {
  const positions = new Int32Array(history.length).fill(-1);
  order.forEach((index, at) => (positions[index] = at));
  for (const session of sessions) {
    let floor = -1;
    for (const index of session) {
      const writer = writers[index];
      if (writer !== undefined) floor = Math.max(floor, positions[writer] as number);
      const position = positions[index] as number;
      if (position < 0) continue;
      if (position < floor) return index;
      if (history[index]?.status === "ok") floor = position;
    }
  }
  return undefined;
}

/** Executes `order`. In the view of a `viewer`, only the results that this process received have to match. */
function findWrongResult(
  history: History,
  specification: Specification,
  order: readonly number[],
  viewer?: string,
): number | undefined {
  const { id, object: type } = specification;
  const matches = id === "key-value" ? areEqualOrEmpty : areEqual;
  const states = new Map<string, JsonValue>();
  for (const index of order) {
    const operation = history[index] as Operation;
    const { object, process, status } = operation;
    let state = states.get(object);
    if (state === undefined) {
      const initial = initialValueOf(specification, object);
      state = type ? type.begin(initial) : initial;
    }
    const isChecked = viewer === undefined || (process === viewer && status === "ok");
    const next = type ? type.apply(state, operation) : execute(state, operation, isChecked ? matches : () => true);
    if (next === undefined) return index;
    if (next !== state) states.set(object, next);
  }
  return undefined;
}

const isEmpty = (value: JsonValue): boolean =>
  value === null || value === "" || (Array.isArray(value) && value.length === 0);
const areEqualOrEmpty = (a: JsonValue, b: JsonValue): boolean => areEqual(a, b) || (isEmpty(a) && isEmpty(b));

/** Returns a register's next value, or undefined if the operation cannot have had its recorded result. */
function execute(
  state: JsonValue,
  { kind, input, output = null, status }: Operation,
  matches: typeof areEqual,
): JsonValue | undefined {
  switch (kind) {
    case "read":
      return status !== "ok" || matches(state, output) ? state : undefined;
    case "write":
      return input;
    case "cas": {
      const [from, to] = input as readonly [JsonValue, JsonValue];
      const swaps = matches(state, from);
      if (status === "ok" && swaps === (output === false)) return undefined;
      return swaps ? to : state;
    }
    case "append":
      if (isEmpty(state)) return typeof input === "string" ? input : [input];
      if (Array.isArray(state)) return [...state, input];
      return typeof state === "string" && typeof input === "string" ? state + input : undefined;
    default:
      return undefined;
  }
}
