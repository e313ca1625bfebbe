import type { Experiment } from "#simulations/charts/bandits/experiment";
import { publishedLatencies } from "#simulations/charts/bandits/lab";
import { type RunMetrics, computeMetrics, visibilityByRegion } from "#simulations/charts/bandits/measures";
import { toExperiment, parameters, regionIndex, type Settings } from "#simulations/charts/bandits/settings";
import { BanditSimulation } from "#simulations/charts/bandits/simulation";
import type { Figure } from "./figure";

const initial = Object.fromEntries(
  Object.entries(parameters).map(([id, parameter]) => [id, parameter.initial]),
) as Settings;
const seeds = [1, 2, 3];
const runs = new Map<string, readonly Run[]>();

interface Run {
  readonly run: BanditSimulation;
  readonly of: Experiment;
}

/**
 * Matches the authors' experiments: eight minutes of observed writes or, for rewards, ten minutes of continuous writes
 * with one second between sessions.
 */
function runsOf(strategy: Settings["strategy"], rewards: boolean): readonly Run[] {
  const key = `${strategy} ${rewards}`;
  const of = toExperiment({
    ...initial,
    strategy,
    ...(rewards ? { pause: 1000, idle: 30, learning: 10 } : { watched: 8 }),
  });
  const found = runs.get(key) ?? seeds.map((seed) => ({ run: new BanditSimulation(of, seed).run(), of }));
  runs.set(key, found);
  return found;
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const numbers = (strategy: Settings["strategy"], of: keyof RunMetrics): number =>
  mean(runsOf(strategy, of === "reward").map((one) => computeMetrics(one.of, one.run)[of]));
const secondsFrom = (region: string, strategy: Settings["strategy"]): number =>
  mean(
    runsOf(strategy, false).map(
      ({ of, run }) => visibilityByRegion(of, run)[of.order.indexOf(regionIndex(region))] ?? NaN,
    ),
  );

const named = {
  uniform: "uniform",
  "epsilon-1": "ε = 0.1",
  "epsilon-2": "ε = 0.2",
  "epsilon-5": "ε = 0.5",
  annealing: "annealing",
} as const;
type Named = keyof typeof named;
const strategies = Object.keys(named) as readonly Named[];

/** The total reward of all replicas, averaged over steps 50 to 300. */
const earned: Readonly<Record<Named, number>> = {
  uniform: 27.5,
  "epsilon-1": 26.75,
  "epsilon-2": 31.16,
  "epsilon-5": 31.4,
  annealing: 31.7,
};

/** Visibility latency in seconds with uniform selection and with annealing, read from the chart. */
const byRegion: Readonly<Record<string, readonly [uniform: number, annealing: number]>> = {
  Oregon: [2.35, 2],
  Virginia: [2.25, 1.6],
  Ohio: [2.27, 1.65],
  Canada: [2.28, 1.98],
  "São Paulo": [2.54, 2.14],
  Ireland: [2.33, 1.88],
  Mumbai: [2.39, 1.94],
  Tokyo: [2.38, 1.97],
  Sydney: [2.4, 2.01],
};

/**
 * Returns the first step, in increments of ten, at which the total reward exceeds that of uniform selection. Uses
 * 20-step means, as the authors' chart does.
 */
function overtakes(strategy: Named): number {
  const earning = (of: Named, step: number): number =>
    mean(runsOf(of, true).map(({ run }) => mean(run.tally.earned.slice(step - 20, step))));
  const steps = Array.from({ length: 26 }, (_, index) => 50 + 10 * index);
  return steps.find((step) => earning(strategy, step) > earning("uniform", step)) ?? Infinity;
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const bandits: readonly Figure[] = [
  ...strategies.map((strategy): Figure => ({
    what: `Mean visibility, ${named[strategy]}, seconds`,
    source: "authors' notebook visibility.ipynb",
    published: publishedLatencies[strategy] ?? NaN,
    ours: () => numbers(strategy, "visibility"),
    within: { share: 0.05 },
    differs: `Messages take their mean time every time; a connection takes 1.2 round trips by our choice.${
      strategy === "annealing"
        ? " So ε = 0.2 comes out ahead of annealing; the authors have them 0.02 s apart, the other way round."
        : ""
    }`,
  })),
  ...Object.entries(byRegion).flatMap(([where, seconds]) =>
    (["uniform", "annealing"] as const).map((strategy, index): Figure => ({
      what: `The same for writes from ${where}, ${named[strategy]}`,
      source: "authors' chart visibility_latency.pdf, heights of the bars",
      published: seconds[index] ?? NaN,
      ours: () => secondsFrom(where, strategy),
      within: { share: strategy === "uniform" ? 0.08 : 0.2 },
      differs: "The published figures are one experiment, with whiskers of about 0.06 s.",
    })),
  ),
  ...strategies.map((strategy): Figure => ({
    what: `Reward of all replicas together, steps 50 to 300, ${named[strategy]}`,
    source: "authors' notebook results.ipynb",
    published: earned[strategy],
    ours: () => numbers(strategy, "reward"),
    within: { share: 0.12 },
    differs: "No session of ours fails, and none is slower than the mean.",
  })),
  ...(
    [
      ["epsilon-5", 75],
      ["annealing", 75],
      ["epsilon-2", 100],
      ["epsilon-1", 150],
    ] as const
  ).map(([strategy, step]): Figure => ({
    what: `Step at which the reward overtakes that of uniform choice, ${named[strategy]}`,
    source: "authors' chart rewards.pdf, read off",
    published: step,
    ours: () => overtakes(strategy),
    within: { amount: 50 },
    differs: "The curves cross at a small angle, so that little noise moves the step a good deal.",
  })),
];
