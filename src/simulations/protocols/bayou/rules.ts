// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import type { BayouTypes } from "./state";

export const rules: Readonly<Record<BayouTypes["rule"], Rule<BayouTypes>>> = {
  oneOrder: {
    title: "One order everywhere",
    statement: "Every server executes the Writes in the same order, and rolls back any that it has executed too soon.",
    withoutIt: "each executes them in the order of arrival.",
    section: "§5",
    protects: "convergence",
    cause: () =>
      "The Writes reached the servers in different orders, and each server gave the room to the first that it saw. Anti-entropy compares only Writes, so it finds nothing to repair.",
  },
  committedFirst: {
    title: "Committed Writes come first",
    statement: "Committed Writes come before all tentative ones, in the order in which the primary committed them.",
    withoutIt: "all Writes are ordered by timestamp.",
    section: "§5",
    protects: "stability",
    cause: () =>
      "A Write with an earlier timestamp arrived after another had been committed. It was executed first, and took the slot.",
  },
};
