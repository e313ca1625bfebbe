// A strategy keeps its colour from chart to chart, whichever of them wins.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { readChart } from "#simulator/lab-kit/charts/finding-chart";
import type { StudySettings } from "#simulator/lab-kit/charts/study";
import { findingRequest, sampleCurves } from "#simulator/lab-kit/charts/study-curves";
import { contenderHues } from "#simulations/charts/bandits/bench";
import bandits from "#simulations/charts/bandits/lab";

/** The charts that set learned peers against random ones. */
const comparisons = bandits.findings.filter(
  ({ over }) =>
    over?.by === "strategy" || (over?.parameter === "strategy" && (over.values?.includes("uniform") ?? true)),
);

/** Invented results: learning beats random peers, learning beats every rival, and learning loses. */
const outcomes: readonly Readonly<Record<string, number>>[] = [
  { uniform: 3, annealing: 1.5, distance: 1 },
  { uniform: 3, annealing: 1 },
  { uniform: 1, annealing: 3 },
];

it.each(comparisons)("$id colours random and learned peers as the closing experiment does", (finding) => {
  for (const seconds of outcomes) {
    const of = (settings: StudySettings): number => seconds[String(settings["strategy"])] ?? 2;
    const study = { ...bandits, measures: bandits.measures.map((measure) => ({ ...measure, of })) };
    const settings = resolveStudySettings(study, finding.at);
    const request = findingRequest(study, { at: finding.at, over: finding.over! }, settings, 1);
    const { headline } = readChart(study, finding, runToEnd(sampleCurves(study, request)));
    const colours = Object.fromEntries(headline.map(({ subject, colour }) => [subject?.series ?? subject?.x, colour]));
    expect(colours).toMatchObject({ uniform: contenderHues.random, annealing: contenderHues.learner });
  }
});
