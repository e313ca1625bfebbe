// What the player shows before and after a guess on a proposal, and where it starts a run that fails.
import { expect, it } from "vitest";
import { outlookOf } from "#simulator/lab-kit/play/turn";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { violationsUpTo } from "#simulator/lab-kit/story/violations";
import { labs } from "#simulations/index";
import { proposalClip, trialRun } from "#programs/webview/player/proposals/proposal-runs";
import { isPlaying } from "#programs/webview/player/state/playback";
import { type PlayerState, recordingOf, turnIn } from "#programs/webview/player/state/player-state";

const failuresIn = (state: PlayerState) => violationsUpTo({ ...state, run: recordingOf(state) });

it.each(labs.filter(({ proposals }) => proposals.length > 0))("$id gives no answer away before the guess", (lab) => {
  for (const proposal of lab.proposals) {
    const still = proposalClip(lab, proposal, undefined);
    expect([still.to - still.from, violationsUpTo({ ...still, cursor: still.to })], proposal.id).toEqual([0, []]);
    expect(reelOf(still, { width: 600, height: 400 }).frame(0)).not.toEqual([]);
    const trial = trialRun(lab, proposal);
    expect([trial.setup.off, isPlaying(trial), failuresIn(trial)], proposal.id).toEqual([[proposal.id], false, []]);
    expect(outlookOf(turnIn(trial)!).tone, proposal.id).not.toBe("bad");
  }
});

it("starts a long run that fails near its end, but before the failure", () => {
  const runs = labs.flatMap((lab) =>
    lab.proposals.flatMap((one) => (one.result?.verdict === "breaks" && proposalClip(lab, one, one.result)) || []),
  );
  for (const run of runs) expect(run.from, run.scenario.id).toBeLessThan(run.to);
  expect(runs.filter((run) => run.from > 0).length).toBeGreaterThan(runs.length / 2);
});
