// A protocol that promises to reach its goals despite a crash must also do so with one more node, task or request.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { missesGoal } from "#simulator/checker/liveness/search-liveness";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { knownLimit } from "#simulator/lab-kit/checks/survey/goals";
import { testedLabs } from "../selection";
import { scaledDown, withChange } from "./setups";

const bounds = { ...defaultSearchBounds, statesMax: 100_000 };

/** The goals that are known to be missed, by protocol and raised setting. */
const STALLS: Readonly<Record<string, readonly string[]>> = {
  // A restarted worker is given its map task again, and its earlier report completes it. Both reduce tasks then read
  // before the output exists. Reads are not repeated, and no worker is free for a backup.
  "mapreduce R": ["finished"],
};

const cases = testedLabs.flatMap((lab) => {
  const setup = lab.liveness && modelCheckingSetup(lab, lab.liveness);
  return setup?.parameters["crashes"] ? scaledDown(lab, setup).map(({ id }) => [lab.id, id, lab, setup] as const) : [];
});

describe("despite a crash,", () => {
  it.each(cases)("%s misses no goal but the known ones with “%s” raised by one", (id, setting, lab, declared) => {
    const setup = withChange(lab, declared, { [setting]: Number(declared.parameters[setting]) + 1 });
    const { goals } = runToEnd(searchLabLiveness(lab, { setup, bounds, prematureStates: 0 }));
    const missed = goals.filter((goal) => missesGoal(goal) && knownLimit(lab, setup, goal) === undefined);
    expect(missed.flatMap((goal) => goal.goals)).toEqual(STALLS[`${id} ${setting}`] ?? []);
  });
});
