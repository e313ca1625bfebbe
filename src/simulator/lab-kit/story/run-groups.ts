// Sorts a simulation's scenarios by the kind of fault in their runs.
import { memoize, uniqueBy } from "#base/maps";
import type { NetStep } from "#simulator/kernel/recording";
import type { Lab, Scenario } from "../lab";
import { ScriptRunner } from "../runs/script-runner";
import { openScenario, setupFor } from "../settings";

/** In the order of the menu. */
export const runGroupTitles = {
  featured: "Start here",
  node: "A node crashes or pauses",
  link: "The network is partitioned",
  message: "Messages are lost, late or repeated",
  clock: "A clock is wrong",
  rule: "A rule is off",
  other: "Other runs",
} as const;

type RunGroup = keyof typeof runGroupTitles;

const faultGroups: Partial<Record<NetStep<unknown>["action"]["type"], RunGroup>> = {
  crash: "node",
  pause: "node",
  cut: "link",
  drop: "message",
  delay: "message",
  duplicate: "message",
  skew: "clock",
  drift: "clock",
};

/** Only this many steps are played, so that the menu opens at once. Later faults are read from the schedule. */
const STEPS_MAX = 80;

/** A script often drops a message or cuts a link only to prepare a crash, so the gravest fault decides. */
function groupOf(lab: Lab, scenario: Scenario): RunGroup {
  if (scenario.off.length > 0) return "rule";
  const run = openScenario(lab, scenario, setupFor(lab, scenario));
  new ScriptRunner(scenario).prepare(run, STEPS_MAX);
  const found = [...run.steps, ...scenario.schedule].map(({ action }) => faultGroups[action.type]);
  return Object.values(faultGroups).find((group) => found.includes(group)) ?? "other";
}

interface ListedRun {
  readonly scenario: Scenario;
  readonly group: RunGroup;
  readonly title: string;
}

/** Lists the featured runs by title, and then the others by the questions that they answer, once for each question. */
export const listedRuns = memoize((lab: Lab): readonly ListedRun[] => {
  // A scenario with a goal is listed as a challenge.
  const runs = lab.scenarios.filter(({ goal }) => !goal);
  const featured = lab.featured?.flatMap((id) => runs.filter((one) => one.id === id)) ?? runs;
  // “About this simulation” lists the rest, unless the author's own guide takes their place there.
  const hasGuide = lab.guide.length > 0;
  const others = uniqueBy([...featured, ...runs], ({ id, question }) => (hasGuide ? id : question))
    .filter((one) => !featured.includes(one) && (hasGuide || one.question))
    .map((scenario) => ({
      scenario,
      group: groupOf(lab, scenario),
      title: (!hasGuide && scenario.question) || scenario.title,
    }));
  return [
    ...featured.map((scenario): ListedRun => ({ scenario, group: "featured", title: scenario.title })),
    ...Object.keys(runGroupTitles).flatMap((group) => others.filter((one) => one.group === group)),
  ];
});
