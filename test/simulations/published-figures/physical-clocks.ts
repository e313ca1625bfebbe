import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { physicalClocks as clocksLab } from "#simulations/index";
import { type Settings, skewBound } from "#simulations/protocols/physical-clocks/state";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import type { Figure } from "./figure";

const lab = clocksLab as Lab;
const numbers = Object.fromEntries(lab.parameters.map(({ id, initial }) => [id, initial])) as unknown as Settings;

/** Returns the maximum skew between two clocks after settling, over seeds 1 to 20. */
function mostApart(parameters: Readonly<Record<string, number | string>>): number {
  const scenario = lab.scenarios.find(({ id }) => id === "together");
  const measure = lab.measures.find(({ id }) => id === "settled");
  if (!scenario || !measure)
    throw new Error("The lab of physical clocks has no scenario together, or no measure settled.");
  return Math.max(
    ...Array.from({ length: 20 }, (_, at) => {
      const setup = setupFor(lab, scenario, { parameters: { apart: 0, messages: 40, ...parameters }, seed: at + 1 });
      return evaluateMeasure(measure, simulate(openScenario(lab, scenario, setup), chooseBySeed, 2000), setup) ?? NaN;
    }),
  );
}

/** Returns the shortest phone call, in whole milliseconds, that causes no anomaly when the clocks are 80 ms apart. */
function longEnough(): number {
  const scenario = lab.scenarios.find(({ id }) => id === "telephone");
  if (!scenario) throw new Error("The lab of physical clocks has no scenario telephone.");
  for (let least = 0; least < 1000; least++) {
    const { model, last } = simulate(
      openScenario(lab, scenario, setupFor(lab, scenario, { parameters: { least, spread: 0 } })),
      chooseBySeed,
      10,
    );
    if (model.properties.find(({ id }) => id === "no-anomaly")?.holds(last)) return least;
  }
  return NaN;
}

const source = "Time, Clocks, § Physical Clocks: d(2κτ + ξ)";

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const physicalClocks: readonly Figure[] = [
  {
    what: "The bound on the difference, κ = 10⁻⁶ (the paper's crystal), τ = 30 s, ξ = 1 ms, d = 1, in ms",
    source,
    published: 1.06,
    ours: () => skewBound({ ...numbers, drift: 1 }, 2),
    within: { amount: 1e-9 },
    differs: "Ours is the same.",
  },
  {
    what: "Two clocks apart at most, with crystals as bad as TrueTime assumes, κ = 2 · 10⁻⁴, in ms",
    source,
    published: 13,
    ours: () => mostApart({ processes: 2 }),
    within: { share: 0.25 },
    differs:
      "The formula is a bound. Chance seldom brings the fastest crystal, the slowest and the longest delay together.",
  },
  {
    what: "How long a call outside the system takes so that it turns no timestamps round, clocks 80 ms apart, in ms",
    source: "Time, Clocks, § Physical Clocks: ε/(1 − κ) ≤ µ",
    published: 80,
    ours: longEnough,
    within: { amount: 1 },
    differs: "It does not, but for the next whole millisecond.",
  },
];
