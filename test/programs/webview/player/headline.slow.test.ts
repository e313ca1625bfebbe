import { describe, expect, it } from "vitest";
import { clocks as logicalClocks, labs, paxos } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { searchSafety as searchFor, ablationRequest } from "#simulator/lab-kit/checks/ablation";
import { describeDivergence, describeAffectedNodes } from "#simulator/views/compare/divergence";
import { formatPhrase } from "#simulator/views/presenter";
import { headlineOf } from "#programs/webview/player/story/headline";
import { hasNext } from "#programs/webview/player/story/playback";
import { modifiedRunTitle } from "#programs/webview/player/story/story";
import { submitAnswer } from "#programs/webview/player/asking/asking";
import { explanationAtCursor, explanationsOf } from "#programs/webview/player/explanation";
import { compareWithReplacedRun, compareWithRulesOn, comparedRunOf } from "#programs/webview/player/compare/comparing";
import { highlightedSelection, toggleSelection } from "#programs/webview/player/state/gestures";
import { seek, stepForward } from "#programs/webview/player/state/moves";
import { openTarget, restartScenario } from "#programs/webview/player/state/opening";
import { type PlayerState, recordingOf, withStory, storyIn } from "#programs/webview/player/state/player-state";
import { comparisonOf } from "#programs/webview/player/state/selectors";
import { panelSearchBounds, showRuleCounterexample } from "#programs/webview/player/search/searches";
import { withOtherStep } from "#test/pages/player/other-step";

const lab = paxos as Lab;
const said = (state: PlayerState): string =>
  formatPhrase(headlineOf(state, state.lab.presenter).phrase, state.lab.presenter);
/** Searches for a counterexample with rule `id` off, and returns the player state that shows it. */
function broken(state: PlayerState, id: string): PlayerState {
  const rule = state.lab.rules.find((one) => one.id === id);
  if (!rule) throw new Error(`There is no rule ${id}.`);
  const question = ablationRequest(state.lab, rule, panelSearchBounds);
  const search = searchFor(state.lab, question);
  let step = search.next();
  while (!step.done) step = search.next();
  return showRuleCounterexample(state, rule, question, step.value, 1);
}
const why = (state: PlayerState): string =>
  formatPhrase(headlineOf(state, state.lab.presenter).reason, state.lab.presenter);

describe("headlineOf", () => {
  it("states which decree B3 forces on the president, and why", () => {
    const state = openTarget(lab, { lab: "paxos", scenario: "b3-bites", moment: "b3-bites" });
    expect(said(state)).toBe("Δ wants β but has to propose α.");
    expect(why(state)).toBe(
      "The latest reported vote is for α, in ballot 1. That value may already have been chosen, so “Adopt the latest earlier vote” forbids any other.",
    );
  });

  it("announces a chosen decree and names the quorum", () => {
    const state = openTarget(lab, { lab: "paxos", scenario: "one-president", moment: "chosen" });
    expect(said(state)).toMatch(/^With the votes of [^,]+, [^,]+ and [^,]+, α is now chosen\.$/);
  });

  it("describes causal order relative to an event only if the user selected it, not a link", () => {
    const there = openTarget(lab, { lab: "paxos", scenario: "b3-bites", moment: "b3-bites" });
    const event = there.cursor - 1;
    expect(why(seek(there, event))).not.toMatch(/happened before|concurrent/);
    expect(why(seek(toggleSelection(there, { kind: "event", event }), event))).toMatch(
      /happened before step|concurrent with step/,
    );
  });

  it("states the violation at the step that causes it", () => {
    const state = openTarget(lab, { lab: "paxos", scenario: "without-b3", moment: "violated" });
    const broken = seek(
      state,
      recordingOf(state)
        .verdicts()
        .find(({ property }) => property === "agreement")?.decidedAt ?? 0,
    );
    expect(headlineOf(broken, lab.presenter)).toMatchObject({ kind: "violation" });
    expect(said(broken)).toBe("Two different values were chosen: α and β.");
  });

  it("does not give a reason that depends on a disabled rule", () => {
    const reasons = (of: Lab, scenario: string, off?: readonly string[]): string => {
      const opened = withStory(openTarget(of, { lab: of.id, scenario }), { asking: false });
      const state = off ? withStory(restartScenario(opened, { off }, "Off."), { asking: false }) : opened;
      return Array.from({ length: recordingOf(state).length }, (_, at) => why(seek(state, at + 1))).join("\n");
    };
    expect(reasons(lab, "one-president")).toContain("A quorum has voted for it, so no other value can ever pass");
    expect(reasons(lab, "without-b3")).toContain(
      "A quorum has voted for it, but “Adopt the latest earlier vote” is off, so another value may still pass.",
    );
    expect(reasons(lab, "without-b3")).not.toContain("no other value can");
    expect(reasons(lab, "hostile-messengers", ["ledger"])).not.toMatch(
      /safe in its ledger|so no earlier ballot can still succeed/,
    );
    expect(reasons(logicalClocks as Lab, "early-grant")).not.toContain("nothing earlier can still");
  });

  it("describes a clock-condition violation with its timestamps and its cause", () => {
    const state = restartScenario(
      openTarget(logicalClocks as Lab, { lab: "clocks", scenario: "space-time" }),
      { off: ["IR2"] },
      "Off.",
    );
    const at =
      recordingOf(state)
        .verdicts()
        .find(({ property }) => property === "clock-condition")?.decidedAt ?? 0;
    expect(said(seek(state, at))).toBe("P0 received P2's message at time 4, although it was sent at time 5.");
    expect(why(seek(state, at))).toContain("P0 ignored that timestamp");
  });

  it("reports the weakest consistency model that a history violates", () => {
    const store = labs.find(({ id }) => id === "consistency") as Lab;
    const at = (scenario: string, moment: string): string =>
      said(openTarget(store, { lab: "consistency", scenario, moment }));
    expect(at("nearest-ledger", "old")).toMatch(/^Ben was told .*, although Ann had already been told /);
    expect(at("back-in-time", "back")).toBe(
      "Ben was told “The law is: 5% tax on olives” and later “The law is: no tax on olives”.",
    );
  });

  it("leads with the simulation's narration, or with the reason if the narration is generic", () => {
    const each = labs.find(({ id }) => id === "multi-paxos") as Lab;
    const state = { ...withStory(openTarget(each, { lab: each.id }), { asking: false }), cursor: 1 };
    expect(said(state)).toBe("A asks to become leader with ballot 1.");
    const reason = "One NextBallot covers every entry, including all future ones.";
    expect(why(state)).toBe(`A sends NextBallot to B, C, D and E. ${reason}`);
    const { delivered: _, requested: __, ...generic } = each.presenter;
    const headline = headlineOf(state, generic);
    expect(formatPhrase(headline.phrase, generic)).toBe(reason);
    expect(formatPhrase(headline.reason, generic)).toContain("A tries to become leader.");
  });

  it("does not attribute a clock reading or a message's contents to the node as an action", () => {
    const shown = (id: string, scenario: string): string => {
      const of = labs.find((each) => each.id === id) as Lab;
      const start = openTarget(of, { lab: id, scenario });
      return Array.from(
        { length: start.length },
        (_, at) => `${said(seek(start, at + 1))} ${why(seek(start, at + 1))}`,
      ).join("\n");
    };
    expect(shown("spanner", "one-write")).not.toMatch(/[AB]\d may be/);
    expect(shown("anti-entropy", "two-meet")).not.toMatch(/(Canada|Tokyo) brings nothing/);
  });
});

describe("key step opened by a link", () => {
  const there = openTarget(logicalClocks as Lab, { lab: "clocks", scenario: "space-time", moment: "concurrent" });

  it("highlights the linked event only at its step, whereas a selected node stays highlighted", () => {
    expect(highlightedSelection(there)).toMatchObject({ kind: "event", event: there.cursor - 1 });
    expect(highlightedSelection(seek(there, there.cursor + 1))).toBeUndefined();
    expect(
      highlightedSelection(seek(toggleSelection(there, { kind: "node", node: "P1" }), there.cursor + 1)),
    ).toMatchObject({
      node: "P1",
    });
  });

  it("narrates the step, and leaves the key step's title to the callout", () => {
    expect(headlineOf(there, there.lab.presenter).keyTitle).toBe("Two concurrent events, at P0 and at P1");
    expect(said(there)).toBe("P0 sends a message to P1, and its clock goes from 0 to 1.");
  });
});

describe("pending prediction questions", () => {
  it.each([paxos as Lab, logicalClocks as Lab])("does not reveal the answer in the headline, in $id", (each) => {
    for (const { id, predictions, watch } of each.scenarios) {
      if (!predictions) continue;
      const start = withStory(openTarget(each, { lab: each.id, scenario: id }), { poster: false });
      expect(`${said(start)} ${why(start)}`).not.toContain(watch);
      const shown = recordingOf(start).length;
      const asked = seek(start, shown);
      expect(asked.cursor, "the run stops before the question").toBeLessThan(shown);
      expect(submitAnswer(asked, recordingOf(asked), 0).cursor).toBe(asked.cursor + 1);
    }
  });
});

describe("primary button at the end of a run", () => {
  const end = (scenario: string): PlayerState => {
    const start = withStory(openTarget(lab, { lab: "paxos", scenario }), { asking: false });
    return seek(start, start.length);
  };

  it("has nothing further to offer in an unmodified scenario", () => {
    expect([hasNext(end("one-president")), hasNext(end("without-b3"))]).toEqual([false, false]);
  });

  it("offers to continue a run that was forked at its last step, until the run is complete", () => {
    const before = seek(end("without-b3"), end("without-b3").length - 1);
    const forked = withOtherStep(before, { type: "crash", node: "A" });
    expect([forked.length, hasNext(forked)]).toEqual([before.length, true]);
    expect(recordingOf(forked).length, "only looking adds no step").toBe(forked.length);
    let state = forked;
    for (let step = 0; step < 500 && state.notice?.text.startsWith("The run is complete") !== true; step++)
      state = stepForward(state);
    expect(hasNext(state)).toBe(false);
  });
});

describe("runs with a rule off", () => {
  const start = openTarget(lab, { lab: "paxos", scenario: "without-b3" });

  it("titles the run by the rules that differ from the scenario, using the paper's names", () => {
    expect(modifiedRunTitle(start, lab.presenter)).toBeUndefined();
    expect(modifiedRunTitle(restartScenario(start, { off: ["promise"] }, "Off."), lab.presenter)).toBe(
      "Without B3: two decrees, without “Keep your promise” and with “Adopt the latest earlier vote” on again",
    );
  });

  it("compares a counterexample with the same steps under all rules, not with the previous scenario", () => {
    const found = broken(start, "B1");
    expect(modifiedRunTitle(found, lab.presenter)).toBe(
      "Without “Ballot numbers are unique”: the shortest run that fails",
    );
    const other = comparedRunOf(compareWithReplacedRun(found));
    expect(other?.title).toBe("with “Ballot numbers are unique”");
    const told = (steps: readonly { readonly action: { readonly type: string } }[]): string =>
      steps
        .slice(0, 3)
        .map(({ action }) => action.type)
        .join();
    expect(told(other?.recording.steps ?? [])).toBe(told(recordingOf(found).steps));
    expect(storyIn(found)?.found?.undo?.scenario).toBe(start.scenario);
  });

  it("does not narrate a counterexample with the key steps of the previous scenario", () => {
    const of = labs.find(({ id }) => id === "spanner") as Lab;
    const found = broken(openTarget(of, { lab: of.id, scenario: "leader-dies" }), "wait");
    const all = Array.from({ length: found.length + 1 }, (_, at) => said(seek(found, at)));
    expect(all.join("\n")).not.toContain("A2 leads.");
    expect(all.at(-1)).toMatch(/^Ben's write began after Ann's write ended, but got an earlier timestamp\.$/);
  });

  it("reports the divergence from the run with all rules at the first step whose narration differs", () => {
    const found = compareWithRulesOn(broken(start, "promise"));
    const other = comparedRunOf(found);
    if (!other) throw new Error("There is no other run.");
    const comparison = comparisonOf(recordingOf(found), other.recording, lab.presenter);
    expect(describeDivergence(comparison, lab.presenter)).toMatch(
      /^The runs differ from step 3\. This run: Oslo answers Rome without making a promise\. Other run: Oslo promises/,
    );
    expect(describeAffectedNodes(comparison, lab.presenter)).toMatch(
      /^Oslo behaves differently from step 3; .* Lima behaves the same/,
    );
  });

  it("explains a disabled rule only where it causes a violation", () => {
    const of = labs.find(({ id }) => id === "spanner") as Lab;
    const without = (scenario: string, rule: string): PlayerState =>
      restartScenario(openTarget(of, { lab: of.id, scenario }), { off: [rule] }, "Off.");
    const lucky = without("telephone", "wait");
    expect(explanationsOf(lucky, of.presenter)).toEqual([]);
    const found = broken(lucky, "wait");
    expect(explanationAtCursor(found, of.presenter)?.rule.id).toBe("wait");
    expect(explanationAtCursor(seek(found, 0), of.presenter)).toBeUndefined();
    expect(explanationsOf({ ...found, length: found.length - 1 }, of.presenter), "beyond a question").toEqual([]);
  });
});
