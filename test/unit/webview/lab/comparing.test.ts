// Comparing a run with another branch, or with the run before a settings change: starting, swapping, restoring and
// ending.
import { describe, expect, it } from "vitest";
import { traceHash } from "../../../../src/kernel/recording";
import type { Lab } from "../../../../src/lab-kit/lab";
import { paxos, raft } from "../../../../src/labs/index";
import { switchBranch } from "../../../../src/webview/player/state/branching";
import {
  compareWithReplacedRun,
  compareWith,
  compareWithRulesOn,
  comparedRunOf,
  swapComparedRuns,
  titleByDifference,
  toggleComparison,
} from "../../../../src/webview/player/compare/comparing";
import { comparisonOf } from "../../../../src/webview/player/state/selectors";
import { openTarget, restartScenario } from "../../../../src/webview/player/state/opening";
import { seek, stepForward } from "../../../../src/webview/player/state/moves";
import { type PlayerState, recordingOf, withStory } from "../../../../src/webview/player/state/player-state";
import { fromSavedLab, toSavedLab } from "../../../../src/webview/player/state/saved-state";
import { savedLabSchema } from "../../../../src/wire/run";
import { withSavedBranch } from "../../../player/saved-branch";

const lab = paxos as Lab;
const b3 = (): PlayerState => withStory(openTarget(lab, { lab: "paxos", scenario: "b3-bites" }), { asking: false });

/** A branch on which A crashes after step 5, followed by three more steps. */
const forked = (): PlayerState =>
  stepForward(stepForward(stepForward(withSavedBranch(seek(b3(), 5), { type: "crash", node: "A" }))));

const hashes = (state: PlayerState): readonly string[] =>
  [recordingOf(state), comparedRunOf(state)?.recording].map((run) => (run ? traceHash(run) : ""));

const kept = (state: PlayerState): PlayerState =>
  fromSavedLab(lab, savedLabSchema.parse(JSON.parse(JSON.stringify(toSavedLab(state)))));

describe("comparing with a branch", () => {
  it("toggles a comparison with the parent or child branch", () => {
    const on = toggleComparison(forked());
    expect(comparedRunOf(on)).toMatchObject({ title: "A later president is bound by an earlier vote" });
    expect(comparedRunOf(on)?.recording).toBe(recordingOf(switchBranch(on, 0)));
    expect(toggleComparison(on).compared).toBeUndefined();
    expect(toggleComparison(switchBranch(forked(), 0)).compared).toEqual({ kind: "branch", id: 1 });
  });

  it("shows a hint if there is no other run, and ignores the current or an unknown branch", () => {
    expect(toggleComparison(b3())).toMatchObject({
      notice: { text: "No other run to compare with. Act or change a setting first." },
    });
    expect(compareWith(forked(), 1).compared).toBeUndefined();
    expect(compareWith(forked(), 7).compared).toBeUndefined();
  });

  it("swaps the two runs at the same simulated time, and swaps them back", () => {
    const on = toggleComparison(forked());
    const there = swapComparedRuns(on);
    expect(hashes(there)).toEqual(hashes(on).toReversed());
    const ours = recordingOf(on);
    const theirs = recordingOf(there);
    expect(theirs.schedules[there.cursor]?.now).toBeLessThanOrEqual(ours.schedules[on.cursor]?.now ?? 0);
    expect(theirs.events[there.cursor]?.at).toBeGreaterThan(ours.schedules[on.cursor]?.now ?? 0);
    expect(hashes(swapComparedRuns(there))).toEqual(hashes(on));
  });

  it("continues the comparison after a new fork or a switch to the compared branch", () => {
    const on = toggleComparison(forked());
    const again = withSavedBranch(seek(on, 6), { type: "restart", node: "A" });
    expect([again.current, again.compared]).toEqual([2, { kind: "branch", id: 0 }]);
    expect(switchBranch(on, 0).compared).toEqual({ kind: "branch", id: 1 });
  });

  it("survives a reload", () => {
    const on = seek(toggleComparison(forked()), 7);
    const back = kept(on);
    expect(back.compared).toEqual(on.compared);
    expect(hashes(back)).toEqual(hashes(on));
    expect(toSavedLab(back)).toEqual(toSavedLab(on));
    expect(kept(forked()).compared).toBeUndefined();
    expect(fromSavedLab(lab, { ...toSavedLab(on), compared: { branch: 9 } }).compared).toBeUndefined();
  });
});

describe("comparing with the run before a settings change", () => {
  const without = (): PlayerState => restartScenario(b3(), { off: ["B3"] }, "B3 is off.");

  it("titles the other run by the rule or seed that differs", () => {
    const on = compareWithReplacedRun(without());
    expect(comparedRunOf(on)?.title).toBe("with “Adopt the latest earlier vote”");
    expect(titleByDifference(without(), b3())).toBe("without “Adopt the latest earlier vote”");
    expect(titleByDifference({ ...b3(), setup: { ...b3().setup, seed: 99 } }, b3())).toBe("with seed 99");
  });

  it("swaps to the earlier run and its settings, and back", () => {
    const on = toggleComparison(without());
    const there = swapComparedRuns(on);
    expect([there.setup.off, comparedRunOf(there)?.title]).toEqual([[], "without “Adopt the latest earlier vote”"]);
    expect(hashes(there)).toEqual(hashes(on).toReversed());
    expect(hashes(swapComparedRuns(there))).toEqual(hashes(on));
  });

  it("survives a reload, and keeps the current run if the other cannot be restored", () => {
    const on = compareWithReplacedRun(without());
    expect(hashes(kept(on))).toEqual(hashes(on));
    const saved = toSavedLab(on);
    const lost = { ...saved, compared: { before: { ...toSavedLab(b3()), scenario: "gone" } } };
    const back = fromSavedLab(lab, lost);
    expect([back.compared, back.setup.off]).toEqual([undefined, ["B3"]]);
    expect(back.notice?.text).toBe(
      "The other run of the comparison could not be restored. The scenario “gone” no longer exists.",
    );
  });
});

it("“Same run with the rule on” keeps a late message late, so that the runs part where the rule acts", () => {
  const state = compareWithRulesOn(openTarget(raft as Lab, { lab: "raft", scenario: "late-heartbeat" }));
  const { shared } = comparisonOf(recordingOf(state), comparedRunOf(state)!.recording, state.lab.presenter);
  expect(shared).toBe(8);
});
