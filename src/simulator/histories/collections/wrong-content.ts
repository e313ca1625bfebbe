import type { Anomaly } from "../verdict";

/** Builds the anomaly for a result that is invalid in any order. */
export const wrongContentAnomaly = (operations: readonly number[], says: string): Anomaly => ({
  type: "wrong-content",
  operations: operations.toSorted((a, b) => a - b),
  cycle: [],
  edges: [],
  says,
});
