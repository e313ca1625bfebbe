// A copy of a built-in simulation's source, loaded as a user's file, must behave exactly as the original does.
import { describe, expect, it } from "vitest";
import { runToEnd } from "../../../src/base/generators";
import { traceHash } from "../../../src/kernel/recording";
import { smokeTest } from "../../../src/lab-kit/public/smoke-test";
import { surveyLab } from "../../../src/lab-kit/checks/survey/survey";
import { defaultSearchBounds } from "../../../src/checker/search/bounds";
import { findLab } from "../../../src/labs/index";
import { labFrom } from "../../own-lab";
import { builtInSources, editedCopy } from "../edited-copy";
import { scenarioOf, scenarioRun } from "../scenario-run";

describe.each(Object.entries(builtInSources))("the source of %s", (id, { entry, modules }) => {
  it("compiles as a user's file, and plays every scenario as the built-in simulation does", () => {
    const [copy, original] = [labFrom({ [`my-${id}.lab.ts`]: entry, ...modules }), findLab(id)!];
    expect(smokeTest(copy)).toBeUndefined();
    expect(copy.checked).toEqual(original.checked);
    expect(copy.scenarios.map((scenario) => traceHash(scenarioRun(copy, scenario)))).toEqual(
      original.scenarios.map((scenario) => traceHash(scenarioRun(original, scenario))),
    );
  });
});

it.each([
  ["raft", "a vote that a crash erases", '["role", "votes"', '["votedFor", "role", "votes"', "safety"],
  ["raft", "a candidate that never retries", "resetElectionTimer(candidate, here);", "", "liveness"],
  ["paxos", "a stale promise that is counted", '"trying" && number === ledger.lastTried', '"trying"', "random"],
])("a survey of a copy of %s finds %s", (id, _, before, after, kind) => {
  expect(runToEnd(surveyLab(editedCopy(id, before, after), defaultSearchBounds)).finding?.kind).toBe(kind);
});

it.each(["ledger", "consistency", "chord", "bitcoin", "crdts", "transaction-commit"])(
  "a survey does not accuse %s, which sometimes fails by design",
  (id) => {
    expect(runToEnd(surveyLab(findLab(id)!, { ...defaultSearchBounds, statesMax: 2000 })).finding).toBeUndefined();
  },
);

it("a copy of Raft whose commit rule was changed loses a committed entry", () => {
  const copy = editedCopy("raft", "entry.term === term || !rules.ownTerm", "true");
  expect(runToEnd(surveyLab(copy, defaultSearchBounds)).finding).toMatchObject({ property: "leaderCompleteness" });
  // The tutorial suggests this scenario.
  const verdicts = scenarioRun(copy, scenarioOf(copy, "figure-8")).verdicts();
  expect(verdicts.find(({ property }) => property === "leaderCompleteness")?.decidedAt).toBeDefined();
});
