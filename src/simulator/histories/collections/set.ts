// Checks a grow-only set: the last read contains every element acknowledged before it was invoked. Earlier reads may be
// stale, because sets are often replicated without ordering.
import { addToGroup } from "#base/maps";
import { type History, type Operation, type JsonValue, responseTime } from "../history";
import { valueKey } from "../specification";
import type { Anomaly } from "../verdict";
import { wrongContentAnomaly } from "./wrong-content";

/** Returns the first anomaly among `indices`, the operations on one set in invocation order. */
export function checkSet(history: History, indices: readonly number[], initial: JsonValue): Anomaly | undefined {
  const operationAt = (index: number): Operation => history[index] as Operation;
  const initialElements = new Set(elements(initial).map(valueKey));
  const adders = new Map<string, number[]>();
  for (const index of indices)
    if (operationAt(index).kind === "add") addToGroup(adders, valueKey(operationAt(index).input), index);
  let lastRead = -1;
  for (const index of indices) {
    const { kind, status, output, invoked } = operationAt(index);
    if (kind !== "read" || status !== "ok") continue;
    for (const element of elements(output)) {
      if (initialElements.has(valueKey(element))) continue;
      const adds = adders.get(valueKey(element));
      const adder = adds?.find((add) => operationAt(add).status !== "fail") ?? adds?.[0];
      const finding = `Operation ${index + 1} found ${JSON.stringify(element)} in the set, which`;
      if (adder === undefined) return wrongContentAnomaly([index], `${finding} nobody added.`);
      if (operationAt(adder).status === "fail")
        return wrongContentAnomaly([adder, index], `${finding} only a failed operation would have added.`);
      if (operationAt(adder).invoked > (operationAt(index).returned ?? Infinity))
        return wrongContentAnomaly([adder, index], `${finding} was added only later, by operation ${adder + 1}.`);
    }
    if (lastRead < 0 || invoked > operationAt(lastRead).invoked) lastRead = index;
  }
  if (lastRead < 0) return undefined;
  const finalElements = new Set(elements(operationAt(lastRead).output).map(valueKey));
  const vanished = elements(initial).find((element) => !finalElements.has(valueKey(element)));
  if (vanished !== undefined) {
    const says = `The set began with ${JSON.stringify(vanished)}, but the last read, operation ${lastRead + 1}, does not contain it.`;
    return wrongContentAnomaly([lastRead], says);
  }
  const isAcknowledged = (add: number): boolean => responseTime(operationAt(add)) < operationAt(lastRead).invoked;
  const lost = [...adders].flatMap(([value, adds]) =>
    finalElements.has(value) ? [] : (adds.find(isAcknowledged) ?? []),
  );
  const [first] = lost;
  if (first === undefined) return undefined;
  const others = lost.length > 1 ? `, and ${lost.length - 1} more` : "";
  const finding = `Operation ${first + 1} added ${JSON.stringify(operationAt(first).input)} successfully`;
  return wrongContentAnomaly(
    [first, lastRead],
    `${finding}, but the last read, operation ${lastRead + 1}, does not contain it${others}.`,
  );
}

const elements = (output: JsonValue | undefined): readonly JsonValue[] =>
  Array.isArray(output) ? (output as readonly JsonValue[]) : [];
