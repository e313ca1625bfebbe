// Tamper evidence: a change to any entry shows up as a difference between last hashes.
import type { Ledger } from "#simulations/protocols/ledger/state";
import type { Referees, RunOf } from "../../referees/referee";
import { same } from "../../referees/relations";

type Fields = "entries" | "heard" | "differs";

/** Whether everyone has compared, a forged copy among those compared, before anyone has found a difference. */
function isNeverNoticed({ nodes, steps, moments }: Pick<RunOf<Ledger, Fields>, "nodes" | "steps" | "moments">) {
  const firstFound = steps.findIndex(({ after }) => after.differs.length > 0);
  const completed = steps
    .slice(0, firstFound < 0 ? undefined : firstFound)
    .filter(({ after }) => new Set(after.heard).size === nodes.length - 1);
  const isForged = ({ node, after }: (typeof steps)[number]) => !same(after.entries, moments[0]!.states[node]!.entries);
  // The comparison began after a forgery, and asked the other replicas.
  const followsForgery = ({ node, index, received }: (typeof steps)[number]) => {
    const start = steps.findLast((step) => step.index <= index && step.node === node && step.request);
    return received?.type === "Head" && steps.some((step) => step.index < (start?.index ?? 0) && isForged(step));
  };
  return (
    nodes.every((id) => completed.some(({ node }) => node === id)) &&
    completed.some((step) => isForged(step) || followsForgery(step))
  );
}

export const ledger: Referees<Ledger, Fields> = {
  evident: ({ nodes, steps, moments }) =>
    isNeverNoticed({ nodes, steps, moments }) ||
    moments.some(({ states }, index) => {
      const change = steps.findLast((step) => step.index < index && !same(step.before.entries, step.after.entries));
      if (!change || Object.values(states).some(({ heard }) => new Set(heard).size < nodes.length - 1)) return false;
      return moments
        .slice(change.index + 1, index + 1)
        .every((since) => Object.values(since.states).every(({ differs }) => differs.length === 0));
    }),
};
