// Tasks take no time in the simulation, so it cannot produce the paper's iteration times.
import { findLab } from "#simulations/index";
import { rddNameOf } from "#simulations/protocols/spark/lineage";
import type { SparkTypes, State } from "#simulations/protocols/spark/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = findLab("spark")!;

/** The tasks of a stage all compute partitions of its last RDD. */
function stagesOfSecondAction(): number {
  const { events, worlds } = scenarioRun(lab, scenarioOf(lab, "figure-5"));
  const messages = events
    .filter((_, index) => (worlds[index + 1]!.nodes["Driver"]!.state as State).actions === 2)
    .flatMap(({ sent }) => sent.map(({ message }) => message as SparkTypes["message"]));
  return new Set(messages.flatMap((message) => (message.type === "Task" ? rddNameOf(message.partition) : []))).size;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const spark: readonly Figure[] = [
  {
    what: "Stages that the action on G runs while B is in memory",
    source: "Zaharia et al., §5.1, Figure 5",
    published: 2,
    ours: stagesOfSecondAction,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];
