// The throughput in Kreps et al. was measured without replication, so the model cannot produce it.
import { findLab } from "#simulations/index";
import type { State } from "#simulations/protocols/kafka/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = findLab("kafka")!;

/** The number of brokers that are down when a leader has committed both messages, or NaN if none has. */
function failuresTolerated(): number {
  const nodes = Object.values(scenarioRun(lab, scenarioOf(lab, "two-failures")).last.nodes);
  const hasCommitted = nodes.some(
    ({ up, state }) => up && (state as State).commits.some(({ log }) => log.length === 2),
  );
  return hasCommitted ? nodes.filter(({ up }) => !up).length : NaN;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const kafka: readonly Figure[] = [
  {
    what: "Failures F tolerated by F + 1 = 3 replicas, which keep their log and go on committing",
    source: "Wang et al., §2",
    published: 2,
    ours: failuresTolerated,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];
