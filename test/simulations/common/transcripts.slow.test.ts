// Compares each simulation with the generated transcript in its folder. After an intended change, run
// `LABS=paxos npm run transcripts` and review the diff. The assertions in this file hold whatever a transcript
// says, so an update cannot record a violation with every rule on. `../searches` looks for those beyond `smallest`.
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { explore } from "#simulator/checker/search/explore";
import { ablationRequest, modelCheckingSetup, runFromPath } from "#simulator/lab-kit/checks/ablation";
import { claimsOf, isExcused } from "#simulator/lab-kit/checks/survey/claims";
import { beatKeyframe } from "#simulator/lab-kit/story/keyframes";
import { beatLeadingTo, tellRun } from "#simulator/lab-kit/story/story";
import { lacksFailureMark } from "#test/pages/player/marks";
import { explainViolation } from "#simulator/lab-kit/story/explain-violation";
import type { Lab, ProtocolRule, Scenario } from "#simulator/lab-kit/lab";
import { setupFor } from "#simulator/lab-kit/settings";
import { labs } from "#simulations/index";
import { searchAllStates, searchWithoutRule } from "#test/support/searches";
import { defectsOfRun } from "#test/simulator/views/diagram-defects";
import {
  challengeSection,
  counterexampleSection,
  scenarioSection,
  section,
  protocolsFolder,
  transcriptPath,
} from "../transcript";
import { testedLabs } from "../selection";

function finish<T>(search: Generator<unknown, T, void>): T {
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

function checkAllStates(lab: Lab): string {
  const setup = modelCheckingSetup(lab);
  const { states, complete, violations, witnesses } = finish(searchAllStates(lab, setup, defaultSearchBounds));
  expect({ complete, violations }).toEqual({ complete: true, violations: [] });
  const reachable = lab.build(setup).properties.filter(({ kind }) => kind === "reachable");
  expect(witnesses.map(({ property }) => property).sort()).toEqual(reachable.map(({ id }) => id).sort());
  return section(`Check: no violation in ${states} states`, []);
}

function checkWithoutRule(lab: Lab, rule: ProtocolRule): string {
  const { run } = finish(searchWithoutRule(lab, rule, defaultSearchBounds));
  const explained = run && explainViolation(run, rule, lab.presenter);
  if (!explained) throw new Error(`Nothing violates ${rule.protects} without the rule ${rule.id}.`);
  expect(explained.steps).toHaveLength(run.length);
  expect(explained.cause, `the cause without ${rule.id}`).not.toEqual([]);
  const { setup } = ablationRequest(lab, rule, defaultSearchBounds);
  expect(defectsOfRun({ lab, setup, run })).toEqual([]);
  const story = tellRun({ lab, scenario: lab.scenarios[0] as Scenario, setup, run }, { hasKeySteps: false });
  const framing = { presenter: lab.presenter, size: { width: 612, height: 540 }, showsLegend: false };
  expect(
    lacksFailureMark(beatKeyframe(story, beatLeadingTo(story, run.length), framing)),
    `no mark without ${rule.id}`,
  ).toBe(false);
  return counterexampleSection(lab, rule, explained);
}

function checkGoal(lab: Lab, scenario: Scenario, property: string): string {
  const setup = setupFor(lab, scenario);
  const model = lab.build(setup);
  const result = finish(explore(packNetwork(model), { bounds: defaultSearchBounds, until: property }));
  if (setup.off.length === 0 && !model.isWeakened) {
    const unexcused = result.violations.filter((each) => !isExcused(runFromPath(lab, setup, each.path), each.property));
    expect(
      unexcused.map((each) => each.property),
      `violations in ${scenario.id}, with every rule on`,
    ).toEqual([]);
  }
  const found = [...result.violations, ...result.witnesses].find((each) => each.property === property);
  expect(found !== undefined || result.complete, `the search for ${scenario.id} has an answer`).toBe(true);
  const verdict = found ? `possible in ${found.path.length} steps` : `impossible in ${result.states} states`;
  return section(`Goal ${scenario.id}: ${verdict}`, []);
}

/** A scenario may violate an invariant only with a rule off, a weaker design or a broken assumption. */
function checkScenarios(lab: Lab): void {
  const { scenarios, demonstrations } = claimsOf(lab);
  const violations = [...scenarios, ...demonstrations].flatMap(({ scenario, violation }) =>
    violation ? `${scenario.id} violates ${violation.property}` : [],
  );
  expect(violations, "with every rule on").toEqual([]);
}

for (const lab of testedLabs)
  it(`matches the transcript of ${lab.id}`, async () => {
    checkScenarios(lab);
    const sections = [
      checkAllStates(lab),
      ...lab.rules.map((rule) => checkWithoutRule(lab, rule)),
      ...lab.scenarios.flatMap((scenario) => (scenario.goal ? [checkGoal(lab, scenario, scenario.goal.property)] : [])),
      ...lab.scenarios.map((scenario) => scenarioSection(lab, scenario)),
      ...lab.play.challenges.map(({ id }) => challengeSection(lab, id)),
    ];
    await expect(sections.join("\n")).toMatchFileSnapshot(transcriptPath(lab));
  });

it("has one folder of tests for each protocol", () => {
  const folders = readdirSync(protocolsFolder).filter((name) => !name.includes("."));
  expect(folders.toSorted()).toEqual(labs.map(({ id }) => id).toSorted());
});
