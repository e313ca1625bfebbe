// A copy of a built-in simulation's source, loaded as a user's file, must behave exactly as the original does.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { traceHash } from "#simulator/kernel/recording";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import { surveyLab } from "#simulator/lab-kit/checks/survey/survey";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { formatSteps } from "#programs/cli/run";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import { asCopyOf, likelyOriginal } from "#simulator/lab-kit/copies";
import { scenarioIds } from "#simulations/descriptions";
import { findLab } from "#simulations/index";
import { labFrom } from "#test/support/own-lab";
import { oneIn } from "#test/support/sample";
import { builtInSources, editedCopy } from "../edited-copy";
import { scenarioOf, scenarioRun } from "../scenario-run";
import { isTested, testedRows } from "../selection";

describe.each(testedRows(Object.entries(builtInSources)))("the source of %s", (id, { entry, modules }) => {
  it("compiles as a user's file, and plays its scenarios as the built-in simulation does", () => {
    const own = labFrom({ [`my-${id}.lab.ts`]: entry, ...modules });
    const original = findLab(id)!;
    expect(likelyOriginal(own, scenarioIds)).toBe(id);
    // The hashes below cover the explanations, so they also show that no step is taken for a departure.
    const copy = asCopyOf(own, original);
    expect(smokeTest(copy)).toBeUndefined();
    expect(copy.smallest).toEqual(original.smallest);
    expect(oneIn(3, copy.scenarios, 0).map((scenario) => traceHash(scenarioRun(copy, scenario)))).toEqual(
      oneIn(3, original.scenarios, 0).map((scenario) => traceHash(scenarioRun(original, scenario))),
    );
  });
});

it.each(
  testedRows([
    ["raft", "a vote that a crash erases", '["role", "votes"', '["votedFor", "role", "votes"', "safety"],
    ["raft", "a candidate that never retries", "resetElectionTimer(candidate, here);", "", "liveness"],
    ["paxos", "a late vote that is counted", '"polling" && ballot === ledger.lastTried', '"polling"', "safety"],
  ]),
)("a survey of a copy of %s finds %s", (id, _, before, after, kind) => {
  expect(runToEnd(surveyLab(editedCopy(id, before, after), defaultSearchBounds)).finding?.kind).toBe(kind);
});

it.each(["ledger", "consistency", "chord", "bitcoin", "crdts", "transaction-commit"].filter(isTested))(
  "a survey does not accuse %s, which sometimes fails by design",
  (id) => {
    expect(runToEnd(surveyLab(findLab(id)!, { ...defaultSearchBounds, statesMax: 2000 })).finding).toBeUndefined();
  },
);

it.runIf(isTested("raft"))("a copy of Raft whose commit rule was changed loses a committed entry", () => {
  const copy = editedCopy("raft", "rules.ownTerm && entry.term", "false && entry.term");
  expect(runToEnd(surveyLab(copy, defaultSearchBounds)).finding).toMatchObject({ property: "leaderCompleteness" });
  // The tutorial suggests this scenario.
  const verdicts = scenarioRun(copy, scenarioOf(copy, "figure-8")).verdicts();
  expect(verdicts.find(({ property }) => property === "leaderCompleteness")?.decidedAt).toBeDefined();
});

describe("an edited copy", () => {
  const stepsOf = (before: string, after: string, scenario: string): string => {
    const copy = asCopyOf(editedCopy("raft", before, after), findLab("raft"));
    return formatSteps(copy, scenarioRun(copy, scenarioOf(copy, scenario)))
      .join("\n")
      .replaceAll(/\s+/g, " ");
  };

  it.runIf(isTested("raft"))("prints the message and both versions' fields, without the original's narration", () => {
    const steps = stepsOf("rules.ownTerm && entry.term", "false && entry.term", "figure-8");
    expect(steps).toMatch(
      / ms S\d receives Appended \{[^}]*success: true[^}]*\} from S\d\. Your version departs from the original here\. executed\[\d\] was absent: yours makes it \{[^}]*\}, and the original leaves it\./,
    );
    expect(steps).not.toContain("is off");
  });

  it.runIf(isTested("raft"))("names a field that only its own crash erases", () => {
    const steps = stepsOf('["role", "votes"', '["votedFor", "role", "votes"', "figure-8");
    expect(steps).toMatch(
      /S\d crashes\. Your version [^.]*\. votedFor was S\d: yours makes it null, and the original leaves it\./,
    );
  });

  it.runIf(isTested("raft"))("names a message that only one version sends", () => {
    const steps = stepsOf(
      'if (server.role === "follower" || withdraws)',
      'here.send(here.self, { type: "Vote", term: 0, granted: false }); if (false)',
      "figure-8",
    );
    expect(steps).toMatch(/Only yours sends Vote \{term: 0, granted: false\} to S\d\./);
  });

  it.runIf(isTested("paxos"))("is checked beyond a lemma, until two values are chosen", () => {
    const copy = editedCopy("paxos", '"trying" && ballot === ledger.lastTried', '"trying"');
    const { finding, lemma } = runToEnd(plainCheck(copy, { ...defaultSearchBounds, statesMax: 100_000 }, () => 0));
    expect({ finding, lemma }).toMatchObject({
      finding: { property: "agreement" },
      lemma: { property: "B3", hasConsequence: true },
    });
  });
});
