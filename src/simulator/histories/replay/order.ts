// What every replay needs. The replays check a search's witness before "holds" is reported, so they share no code with
// the searches, and are kept simple enough to verify by reading.
import { canonicalJson } from "#simulator/kernel/canonical";
import type { History, JsonValue, Operation } from "../history";
import type { HistoryModel, Verdict } from "../verdict";

export function areEqual(a: JsonValue, b: JsonValue): boolean {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object") return false;
  if (!Array.isArray(a) || !Array.isArray(b)) return canonicalJson(a) === canonicalJson(b);
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at] && !areEqual(a[at], b[at])) return false;
  return true;
}

/** Returns an operation that is repeated, is included although it failed, or is required and missing. */
export function findMiscounted(
  history: History,
  order: readonly number[],
  isRequired: (operation: Operation) => boolean = () => true,
): number | undefined {
  const included = new Uint8Array(history.length);
  for (const index of order) {
    if (included[index] !== 0 || history[index]?.status === "fail") return index;
    included[index] = 1;
  }
  const missing = history.findIndex((one, index) => !included[index] && one.status === "ok" && isRequired(one));
  return missing < 0 ? undefined : missing;
}

/** Returns an operation that had returned before one of its predecessors in `order` was invoked. */
export function findRealTimeInversion(history: History, order: readonly number[]): number | undefined {
  let latestInvocation = -Infinity;
  for (const index of order) {
    const { invoked, returned = Infinity, status } = history[index] as Operation;
    if (status === "ok" && returned < latestInvocation) return index;
    if (invoked > latestInvocation) latestInvocation = invoked;
  }
  return undefined;
}

/** The verdict when a witness fails its replay at the operation `index`. */
export const unconfirmedVerdict = (model: HistoryModel, index: number): Verdict => ({
  type: "undecided",
  model,
  because: "unconfirmed",
  says: `No violation was found, but the order that should explain this history fails at operation ${index + 1} when replayed. Please report this history as a bug.`,
});
