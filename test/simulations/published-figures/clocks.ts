import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import type { Lab } from "#simulator/lab-kit/lab";
import { clocks as clocksLab } from "#simulations/index";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import type { Figure } from "./figure";

const lab = clocksLab as Lab;

/** Measures the messages per critical section when every process requests the resource. */
function messagesForEachUse(processes: number): number {
  const scenario = lab.scenarios.find(({ id }) => id === "three-ask");
  const measure = lab.measures.find(({ id }) => id === "messages");
  if (!scenario || !measure) throw new Error("The lab of clocks has no scenario three-ask, or no measure messages.");
  const setup = setupFor(lab, scenario, { parameters: { processes } });
  return evaluateMeasure(measure, simulate(openScenario(lab, scenario, setup), chooseBySeed, 5000), setup) ?? NaN;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const clocks: readonly Figure[] = [3, 5, 8].map((processes) => ({
  what: `Messages for each use of the resource, ${processes} processes`,
  source: "Time, Clocks, § Ordering the Events Totally, rules 1 to 4: 3(N − 1)",
  published: 3 * (processes - 1),
  ours: () => messagesForEachUse(processes),
  within: { amount: 0 },
  differs: "Ours is the same.",
}));
