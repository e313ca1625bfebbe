// Checks that an id generator never returns the same id twice.
import type { History, Operation } from "../history";
import { valueKey } from "../specification";
import type { Anomaly } from "../verdict";
import { wrongContentAnomaly } from "./wrong-content";

/** Returns the first duplicate among `indices`, the operations on one generator. */
export function checkUniqueIds(history: History, indices: readonly number[]): Anomaly | undefined {
  const indexById = new Map<string, number>();
  for (const index of indices) {
    const { status, output = null } = history[index] as Operation;
    if (status !== "ok") continue;
    const earlier = indexById.get(valueKey(output));
    const describe = (first: number): string =>
      `Operations ${first + 1} and ${index + 1} both got ${JSON.stringify(output)}.`;
    if (earlier !== undefined) return wrongContentAnomaly([earlier, index], describe(earlier));
    indexById.set(valueKey(output), index);
  }
  return undefined;
}
