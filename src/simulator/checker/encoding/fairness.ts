// Defines fairness for a network: deliveries, timeouts, requests and the healing of links eventually happen. Faults and
// restarts need not.
import { canonicalJson } from "#simulator/kernel/canonical";
import type { SearchAction } from "./node-states";

/**
 * Returns a key shared by actions that count as the same for fairness, or undefined if the action need never happen.
 */
export function fairnessKey({ action }: SearchAction<unknown, unknown>): string | undefined {
  switch (action.type) {
    case "deliver":
      return canonicalJson([action.type, action.envelope]);
    case "fire":
    case "input":
    case "wait":
    case "heal":
      return canonicalJson(action);
    case "crash":
    case "restart":
    case "cut":
    case "drop":
    case "duplicate":
      return undefined;
  }
}
