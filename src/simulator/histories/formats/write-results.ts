// Interprets what writes return. Many stores return the previous value, which makes a write a compare-and-set.
import type { Operation, JsonValue } from "../history";
import { valueKey } from "../specification";
import type { ParsedHistory } from "./events";

/**
 * Turns writes into compare-and-sets if they return the previous value. If they return anything else, adds a caveat
 * that the results were not checked.
 */
export function withWritesAsCompareAndSets(parsed: ParsedHistory): ParsedHistory {
  const { history, caveats } = parsed;
  const updates = history.filter(({ kind, status }) => (kind === "write" || kind === "append") && status === "ok");
  if (updates.every(({ output = null }) => output === null)) return parsed;
  if (!returnsPreviousValues(updates, parsed))
    return { ...parsed, caveats: [...caveats, "The values that writes and appends returned were not checked."] };
  const asCompareAndSet = (operation: Operation): Operation =>
    operation.kind === "write" && operation.status === "ok"
      ? { ...operation, kind: "cas", input: [operation.output ?? null, operation.input], output: true }
      : operation;
  return {
    ...parsed,
    history: history.map(asCompareAndSet),
    caveats: [...caveats, "Writes were taken to return the previous value, so each was checked as a compare-and-set."],
  };
}

/**
 * Whether the updates return the values that they replaced. Echoes, status codes and revision numbers fail this test,
 * because the first write would not return the initial value.
 */
function returnsPreviousValues(updates: readonly Operation[], { history, initial = null }: ParsedHistory): boolean {
  const key = (object: string, value: JsonValue): string => JSON.stringify([object, valueKey(value)]);
  const written = new Set(
    history.filter(({ kind }) => kind === "write").map(({ object, input }) => key(object, input)),
  );
  const isInitial = ({ output }: Operation): boolean => output !== undefined && valueKey(output) === valueKey(initial);
  const isWritten = ({ object, output }: Operation): boolean =>
    output !== undefined && written.has(key(object, output));
  return (
    updates.every((operation) => operation.kind === "write" && (isInitial(operation) || isWritten(operation))) &&
    updates.some(isInitial) &&
    updates.some(
      (operation) => !isInitial(operation) && valueKey(operation.output ?? null) !== valueKey(operation.input),
    )
  );
}
