// Replaying a counterexample after the user has changed their own simulation's code.
import { describe, expect, it } from "vitest";
import { searchSafety } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { modifiedRunTitle } from "#programs/webview/player/story/story";
import { breakRuleRequest, showRuleCounterexample } from "#programs/webview/player/search/searches";
import { reopenInNewVersion } from "#programs/webview/player/state/new-version";
import { switchScenario, openTarget } from "#programs/webview/player/state/opening";
import { hasOverdueTimer } from "#programs/webview/player/state/overdue";
import type { PlayerState } from "#programs/webview/player/state/player-state";
import { toSavedLab } from "#programs/webview/player/state/saved-state";
import { labFrom, template } from "#test/support/own-lab";

const commit = template("two-phase-commit");
const version = (text: string): Lab => labFrom({ "own.lab.ts": text }) as Lab;

/** Returns the player state for a counterexample in which a participant breaks its promise. */
function found(lab: Lab): PlayerState {
  const rule = lab.rules.find(({ id }) => id === "promise");
  if (!rule) throw new Error("There is no such rule.");
  const question = breakRuleRequest(lab, rule);
  const search = searchSafety(lab, question);
  let step = search.next();
  while (!step.done) step = search.next();
  return showRuleCounterexample(openTarget(lab, { lab: lab.id }), rule, question, step.value, 1);
}

const before = version(commit);
const shown = found(before);

describe("counterexample replayed in a new version", () => {
  it("gets its own title, which is cleared when the scenario is reopened", () => {
    const after = reopenInNewVersion(
      before,
      version(commit.replace('"waits for the decision"', '"waits"')),
      toSavedLab(shown),
    );
    expect([after.length, after.notice]).toEqual([shown.length, undefined]);
    expect(modifiedRunTitle(after, after.lab.presenter)).toBe("The same steps in the new version");
    const scenario = switchScenario(after, after.scenario.id);
    expect(modifiedRunTitle(scenario, scenario.lab.presenter)).toBeUndefined();
  });

  it("reports the last step that can still be replayed", () => {
    const mended = commit.replace('if (!here.rules.promise) here.setTimer("decision", 300);', "");
    const after = reopenInNewVersion(before, version(mended), toSavedLab(shown));
    expect(after.length).toBe(3);
    expect(after.notice?.text).toBe("With your changes, this run can be replayed only up to step 3.");
  });
});

it("hasOverdueTimer detects a 300 ms timer that fires while a 200 ms timer is still pending", () => {
  expect(hasOverdueTimer(shown)).toBe(true);
  expect(hasOverdueTimer(openTarget(before, { lab: before.id }))).toBe(false);
});
