import { describe, expect, it } from "vitest";
import { clocks as logicalClocks, paxos } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import {
  submitAnswer,
  setQuestionsEnabled,
  revealableSteps,
  questionAt,
  answeredQuestionAt,
} from "#programs/webview/player/asking/asking";
import { openTarget, restartScenario } from "#programs/webview/player/state/opening";
import { goToMoment, seek, stepForward } from "#programs/webview/player/state/moves";
import { isPlaying } from "#programs/webview/player/state/playback";
import { type PlayerState, recordingOf } from "#programs/webview/player/state/player-state";
import { withOtherStep } from "#test/pages/player/other-step";

const lab = paxos as Lab;
const b3 = (): PlayerState => openTarget(lab, { lab: "paxos", scenario: "b3-bites" });
const questionOf = (state: PlayerState) => questionAt(state, recordingOf(state));
const answered = (state: PlayerState, said: number | undefined): PlayerState =>
  submitAnswer(state, recordingOf(state), said);

describe("prediction questions", () => {
  it("stops stepping, playing, seeking and jumping at an unanswered question", () => {
    let state: PlayerState = { ...b3(), playback: { kind: "playing" } };
    for (let steps = 0; steps < 40; steps++) state = stepForward(state);
    const place = revealableSteps(state, recordingOf(state));
    expect(isPlaying(state)).toBe(false);
    expect(state.cursor).toBe(place);
    expect(questionOf(state)?.prediction.id).toBe("which-decree");
    expect(seek(b3(), Infinity).cursor).toBe(place);
    const jumped = goToMoment(b3(), "passed");
    expect([jumped.cursor, jumped.selected]).toEqual([place, undefined]);
  });

  it("derives the correct answer from the run, and asks nothing once a rule is off", () => {
    const said = answered(seek(b3(), Infinity), 0);
    expect(answeredQuestionAt(said, recordingOf(said))).toMatchObject({ chosen: 0, correct: 1 });
    expect(said.selected).toMatchObject({ kind: "event", event: said.cursor - 1 });
    const without = restartScenario(b3(), { off: ["B3"] }, "");
    expect(seek(without, Infinity).cursor).toBe(without.length);
  });

  it("does not repeat a skipped question, and unlocks the rest of the run", () => {
    const said = answered(seek(b3(), Infinity), undefined);
    expect(questionOf(seek(said, said.cursor - 1))).toBeUndefined();
    expect(seek(said, Infinity).cursor).toBe(said.length);
    expect(answeredQuestionAt(said, recordingOf(said))?.chosen).toBeUndefined();
  });

  it("asks again when questions are turned back on, and not at all when they are off", () => {
    const said = answered(seek(b3(), Infinity), 1);
    expect(questionOf(seek(setQuestionsEnabled(seek(said, 0), true), Infinity))).toBeDefined();
    expect(seek(setQuestionsEnabled(b3(), false), Infinity).cursor).toBe(b3().length);
  });

  it("does not ask when a link opens a key step, or in a run that leaves the scenario", () => {
    expect(openTarget(lab, { lab: "paxos", scenario: "b3-bites", moment: "passed" }).mode).toMatchObject({
      asking: false,
    });
    const before = seek(b3(), 3);
    const next = JSON.stringify(recordingOf(before).steps[3]?.action);
    const other = recordingOf(before)
      .model.enabled(recordingOf(before).worlds[3] as never)
      .find((action) => JSON.stringify(action) !== next);
    if (!other) throw new Error("Nothing else can be done.");
    const away = withOtherStep(before, other);
    expect(revealableSteps(away, recordingOf(away))).toBe(away.length);
  });

  it("marks the right answer as correct in the Lamport clocks scenario", () => {
    const state = openTarget(logicalClocks as Lab, { lab: "clocks", scenario: "against-the-wall" });
    const asked = seek(state, Infinity);
    const told = answered(asked, 2);
    expect(answeredQuestionAt(told, recordingOf(told))).toMatchObject({ chosen: 2, correct: 2 });
  });
});
