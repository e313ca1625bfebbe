// Tamper evidence: a change to any entry shows up as a difference between last hashes.
import type { Ledger } from "../../../src/labs/protocols/ledger/state";
import type { Referees } from "./referee";
import { same } from "./relations";

export const ledger: Referees<Ledger, "entries" | "heard" | "differs"> = {
  evident: ({ nodes, steps, moments }) =>
    moments.some(({ states }, index) => {
      const change = steps.findLast((step) => step.index < index && !same(step.before.entries, step.after.entries));
      if (!change || Object.values(states).some(({ heard }) => new Set(heard).size < nodes.length - 1)) return false;
      return moments
        .slice(change.index + 1, index + 1)
        .every((since) => Object.values(since.states).every(({ differs }) => differs.length === 0));
    }),
};
