// Detects reads whose shape does not fit the inferred object type. They mean that the inference is wrong, not the
// store.
import { ellipsise } from "#base/text";
import type { History, Operation, JsonValue } from "./history";
import { countersRead, counterValue } from "./collections/counter";
import { valueKey } from "./specification";
import { asRecord } from "./formats/keys";
import { valueWritten } from "./models/sources";
import type { HistoryModel } from "./verdict";

type Shape = "value" | "list" | "map";
const shapeOf = (value: JsonValue): Shape =>
  typeof value !== "object" || value === null ? "value" : asRecord(value) ? "map" : "list";

/** Returns an explanation if no read has a shape that the model allows. */
export function explainIncompatibleReads(history: History, model: HistoryModel): string | undefined {
  if (model === "set" && hasForeignElements(history)) {
    const example = history.find(({ kind, output }) => kind === "read" && Array.isArray(output) && output.length > 0);
    return `These reads do not look like sets of what was added, for example ${abbreviate(example?.output ?? null)}. Choose another model, or record only the values.`;
  }
  const expected = allowedShapes(history, model);
  if (expected === undefined) return undefined;
  const isRead = ({ kind, status, output = null }: Operation): boolean =>
    kind === "read" && status === "ok" && output !== null;
  const first = history.find(isRead)?.output;
  if (first === undefined) return undefined;
  const addsScalars =
    model === "set" && history.every(({ kind, input }) => kind !== "add" || shapeOf(input) === "value");
  const fits = (value: JsonValue): boolean => expected.has(shapeOf(value)) && !(addsScalars && isListOfLists(value));
  const isCounter = nameOf(model) === "counter";
  const isFitting = (read: Operation): boolean => (isCounter ? fitsCounter(history, read) : fits(read.output ?? null));
  if (history.some((operation) => isRead(operation) && isFitting(operation))) return undefined;
  return `These reads are not values that a ${nameOf(model)} holds, for example ${abbreviate(first)}.`;
}

function abbreviate(value: JsonValue): string {
  return ellipsise(JSON.stringify(value), 61);
}

/** Whether a read returned a number, or a map with an entry for a counter that is incremented. */
function fitsCounter(history: History, read: Operation): boolean {
  const counters = countersRead(read);
  if (counters === undefined) return counterValue(read.output) !== undefined;
  return history.some(({ kind, object }) => kind === "add" && Object.hasOwn(counters, object));
}

/**
 * Whether every read that is not empty has an element that cannot belong to this set: one of a type that was never
 * added or, if the additions repeat as a counter's do, any that was never added.
 */
function hasForeignElements(history: History): boolean {
  const added = history.filter(({ kind, status }) => kind === "add" && status !== "fail").map(({ input }) => input);
  const elements = new Set(added.map(valueKey));
  const types = new Set(history.flatMap(({ kind, input }) => (kind === "add" ? [typeof input] : [])));
  const isForeign = (element: JsonValue): boolean =>
    !types.has(typeof element) || (2 * elements.size <= added.length && !elements.has(valueKey(element)));
  const reads = history.flatMap(({ kind, status, output }) =>
    kind === "read" && status === "ok" && Array.isArray(output) && output.length > 0
      ? [output as readonly JsonValue[]]
      : [],
  );
  return reads.length > 0 && reads.every((read) => read.some(isForeign));
}

/** An EDN map is read as a list of pairs, which a set of scalars cannot be. */
const isListOfLists = (value: JsonValue): boolean =>
  Array.isArray(value) && value.length > 0 && value.every((element: JsonValue) => Array.isArray(element));

/** Returns the shapes that a read may have, or undefined if any is allowed. */
function allowedShapes(history: History, model: HistoryModel): ReadonlySet<Shape> | undefined {
  if (model.endsWith("counter")) return new Set(["value"]);
  if (model === "bank" || model === "overdraft-bank") return new Set(["list", "map"]);
  if (model === "set") return new Set(["list"]);
  if (history.some(({ kind }) => kind !== "read" && kind !== "write" && kind !== "cas")) return undefined;
  const shapes = new Set<Shape>();
  for (const operation of history) {
    const value = valueWritten(operation);
    if (value !== undefined && value !== null) shapes.add(shapeOf(value));
  }
  return shapes.size === 0 ? undefined : shapes;
}

const nameOf = (model: HistoryModel): string =>
  model === "set" ? "set" : /counter/.test(model) ? "counter" : /bank/.test(model) ? "bank" : "register";
