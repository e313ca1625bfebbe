// Comparing a run with the one before it: starting, swapping, restoring and ending.
import { describe, expect, it } from "vitest";
import { traceHash } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos, raft } from "#simulations/index";
import {
  compareWithReplacedRun,
  compareWithRulesOn,
  comparedRunOf,
  swapComparedRuns,
  titleByDifference,
  toggleComparison,
} from "#programs/webview/player/compare/comparing";
import { comparisonOf } from "#programs/webview/player/state/selectors";
import { openTarget, restartScenario } from "#programs/webview/player/state/opening";
import { seek } from "#programs/webview/player/state/moves";
import { type PlayerState, recordingOf, withStory } from "#programs/webview/player/state/player-state";
import { fromSavedLab, toSavedLab } from "#programs/webview/player/state/saved-state";
import { savedLabSchema } from "#programs/wire/run";

const lab = paxos as Lab;
const b3 = (): PlayerState => withStory(openTarget(lab, { lab: "paxos", scenario: "b3-bites" }), { asking: false });

const hashes = (state: PlayerState): readonly string[] =>
  [recordingOf(state), comparedRunOf(state)?.recording].map((run) => (run ? traceHash(run) : ""));

const kept = (state: PlayerState): PlayerState =>
  fromSavedLab(lab, savedLabSchema.parse(JSON.parse(JSON.stringify(toSavedLab(state)))));

it("shows a hint if there is no other run", () => {
  expect(toggleComparison(b3()).notice?.text).toBe("No other run to compare with. Act or change a setting first.");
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

  it("swaps at the same simulated time", () => {
    const on = seek(toggleComparison(without()), 14);
    const there = swapComparedRuns(on);
    const now = on.recording.schedules[on.cursor]!.now;
    expect(there.cursor).toBeGreaterThan(0);
    expect(there.recording.schedules[there.cursor]?.now).toBeLessThanOrEqual(now);
    expect(toggleComparison(there).compared).toBeUndefined();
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
