import { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { setupFor } from "#simulator/lab-kit/settings";
import { pbft as typed } from "#simulations/index";
import { scenarioOf } from "../scenario-run";
import type { Figure } from "./figure";

const lab = typed as Lab;

/** Uses a constant latency, so that no message overtakes another. */
function delays(): number {
  const scenario = scenarioOf(lab, "silent-replica");
  const setup = setupFor(lab, scenario);
  const timing = { ...lab.timing(setup), latency: { kind: "constant", each: 30 }, plan: scenario.schedule } as const;
  const run = new Recording(lab.build(setup), timing, setup.seed);
  new ScriptRunner(scenario).prepare(run);
  const measure = lab.measures.find(({ id }) => id === "delays");
  return (measure && evaluateMeasure(measure, run, setup)) ?? NaN;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const pbft: readonly Figure[] = [
  {
    what: "Message delays until the client has the result",
    source: "Castro and Liskov, §5.1",
    published: 5,
    ours: delays,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];
