// A plain check ends with runs whose faults are healed, and reports a protocol that then fails to finish its work.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { claimsOf } from "#simulator/lab-kit/checks/survey/claims";
import { describeFinding } from "#simulator/lab-kit/checks/survey/describe";
import { playHealedRuns } from "#simulator/lab-kit/checks/survey/recovery";
import { surveyLab } from "#simulator/lab-kit/checks/survey/survey";
import type { Lab } from "#simulator/lab-kit/lab";
import { builtInSources, editedCopy } from "../edited-copy";
import { isTested, testedLabs } from "../selection";

function firstFinding(lab: Lab): string | undefined {
  for (const finding of playHealedRuns(lab, claimsOf(lab))) if (finding) return describeFinding(lab, finding);
  return undefined;
}

// The others play only the runs of `hostile.slow.test.ts`.
it.each(testedLabs.filter(({ liveness }) => liveness?.parameters["crashes"]))(
  "$id recovers with one node lost",
  (lab) => {
    expect(firstFinding(lab)).toBeUndefined();
  },
);

it.runIf(isTested("raft"))("finds the endless election of a Pre-Vote that ignores a lagging voter", () => {
  const source = Object.values(builtInSources["raft"]!.modules).join("");
  const [before] = /term: granted \? term : server\.currentTerm.*?term !== server\.currentTerm \+ 1/s.exec(source)!;
  const after = before
    .replace("granted ? term : server.currentTerm", "server.currentTerm")
    .replace("return adoptTerm(server, term, here)", "return server")
    .replace("term !== server.currentTerm + 1", "term < server.currentTerm");
  expect(firstFinding(editedCopy("raft", before, after))).toMatch(/does not recover.*no leader/);
});

it.runIf(isTested("cops"))("finds a COPS node that ignores the replies to its dep_checks", () => {
  const silent = editedCopy("cops", "needs.filter((one) => one.version !== version)", "needs");
  expect(firstFinding(silent)).toContain("does not recover");
});

it.runIf(isTested("one-copy"))("checks the guarantee of local reads, although they are not linearizable", () => {
  const careless = editedCopy("one-copy", "state.sydney >= highestSeen(state.calls, who)", "true");
  expect(runToEnd(surveyLab(careless, defaultSearchBounds)).finding).toMatchObject({ property: "monotonic" });
});
