// The paper's timings come from 1,800 machines whose task durations are unpublished, so only its counts are compared.
import { findLab } from "#simulations/index";
import type { MapReduceTypes, State } from "#simulations/protocols/mapreduce/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = findLab("mapreduce")!;
const runOf = (scenario: string) => scenarioRun(lab, scenarioOf(lab, scenario));

function sentIn(scenario: string, types: readonly MapReduceTypes["message"]["type"][]): number {
  const messages = runOf(scenario).events.flatMap(({ sent }) =>
    sent.map(({ message }) => message as MapReduceTypes["message"]),
  );
  return messages.filter(({ type }) => types.includes(type)).length;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const mapreduce: readonly Figure[] = [
  {
    what: "Task assignments without failures, M + R, for the five splits and two output files of Figure 1",
    source: "Dean and Ghemawat, §3.1, Figure 1",
    published: 7,
    ours: () => sentIn("figure-1", ["Map", "Reduce"]),
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  {
    what: "Executions whose data is in the output file after a reduce task and its backup have both finished",
    source: "Dean and Ghemawat, §3.3",
    published: 1,
    ours: () => (runOf("straggler").last.nodes["GFS"]!.state as State).output[1]!.split("bee").length - 1,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];
