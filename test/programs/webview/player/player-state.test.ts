import { describe, expect, it } from "vitest";
import type { NetAction } from "#simulator/kernel/world";
import { Recording } from "#simulator/kernel/recording";
import { paxos } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { firstMatchingSteps } from "#simulator/lab-kit/story/step-search";
import { momentIndices } from "#programs/webview/player/state/moments";
import { toggleSelection } from "#programs/webview/player/state/gestures";
import { followLink, openTarget, restartScenario } from "#programs/webview/player/state/opening";
import { goToMoment, goToPreviousMoment, seek, stepForward } from "#programs/webview/player/state/moves";
import { isPlaying } from "#programs/webview/player/state/playback";
import { type PlayerState, recordingOf, withStory } from "#programs/webview/player/state/player-state";
import { showSearchPath } from "#programs/webview/player/search/searches";
import { playToNextPause } from "#programs/webview/player/story/playback";
import { withOtherStep } from "#test/pages/player/other-step";

const lab = paxos as Lab;
const b3 = (): PlayerState => withStory(openTarget(lab, { lab: "paxos", scenario: "b3-bites" }), { asking: false });

/** Returns an action enabled at the cursor that differs from the run's next step. */
function other(state: PlayerState): NetAction<unknown> {
  const recording = recordingOf(state);
  const next = JSON.stringify(recording.steps[state.cursor]?.action);
  const found = recording.model
    .enabled(recording.worlds[state.cursor] as never)
    .find((action) => JSON.stringify(action) !== next);
  if (!found) throw new Error("Nothing else can be done.");
  return found;
}

describe("opening a target", () => {
  it("prepares the scenario's steps and starts paused at the beginning", () => {
    const state = b3();
    expect(state.cursor).toBe(0);
    expect(isPlaying(state)).toBe(false);
    expect(state.length).toBeGreaterThan(12);
    expect(state.notice).toBeUndefined();
  });

  it("opens just after the requested moment, with its event selected", () => {
    const state = openTarget(lab, { lab: "paxos", scenario: "b3-bites", moment: "b3-bites" });
    const event = momentIndices(state).get("b3-bites");
    expect(state.selected).toMatchObject({ kind: "event", event });
    expect(state.cursor).toBe((event ?? NaN) + 1);
  });

  it("seeks to a selected event, and deselects it when it is selected again at its own step", () => {
    const third = { kind: "event", event: 2 } as const;
    const there = toggleSelection(b3(), third);
    expect([there.cursor, there.selected]).toEqual([3, third]);
    const back = toggleSelection(seek(there, 7), third);
    expect([back.cursor, back.selected]).toEqual([3, third]);
    expect(toggleSelection(back, third)).toMatchObject({ cursor: 3, selected: undefined });
  });

  it("opens the requested tab, and keeps the current run unless a scenario is named", () => {
    expect(openTarget(lab, { lab: "paxos", tab: "sweep" }).view).toEqual({ kind: "tool", id: "sweep" });
    const altered = restartScenario(b3(), { seed: 77 }, "Seed 77.");
    expect(followLink(altered, { lab: "paxos", tab: "sweep" })).toEqual({
      ...altered,
      view: { kind: "tool", id: "sweep" },
    });
    expect(followLink(altered, { lab: "paxos", scenario: "b3-bites", tab: "properties" })).toMatchObject({
      view: { kind: "tool", id: "properties" },
      setup: b3().setup,
    });
  });

  it("shows a notice for an unknown moment or scenario", () => {
    expect(openTarget(lab, { lab: "paxos", scenario: "b3-bites", moment: "nope" }).notice?.text).toContain(
      "Step “nope” not found",
    );
    const elsewhere = openTarget(lab, { lab: "paxos", scenario: "nope" });
    expect(elsewhere.scenario).toBe(lab.scenarios[0]);
    expect(elsewhere.notice?.text).toContain("“nope”");
  });
});

describe("stepping and seeking", () => {
  it("moves forward and back, and clamps the cursor to the run", () => {
    const there = stepForward(stepForward(b3()));
    expect(there.cursor).toBe(2);
    expect(seek(there, 1).cursor).toBe(1);
    expect(seek(there, -5).cursor).toBe(0);
    expect(seek(there, 10_000).cursor).toBe(there.length);
  });

  it("extends a run with a seeded step at its end", () => {
    const state = b3();
    const forked = withOtherStep(seek(state, 4), other(seek(state, 4)));
    const on = stepForward(forked);
    expect(on.cursor).toBe(forked.length + 1);
    expect(on.length).toBe(forked.length + 1);
  });

  it("stops playing and shows a notice when the run is complete", () => {
    let state: PlayerState = {
      ...openTarget(lab, { lab: "paxos", scenario: "one-president" }),
      playback: { kind: "playing" },
    };
    for (let step = 0; step < 500 && state.notice === undefined; step++) state = stepForward(state);
    expect(isPlaying(state)).toBe(false);
    expect(state.notice?.text).toContain("The run is complete");
  });

  it("visits the moments in run order", () => {
    const first = playToNextPause(b3(), true);
    const second = playToNextPause(first, true);
    expect(second.cursor).toBeGreaterThan(first.cursor);
    expect(goToPreviousMoment(second).cursor).toBe(first.cursor);
    expect(goToPreviousMoment(first)).toBe(first);
  });
});

describe("firstMatchingSteps", () => {
  it("returns each moment's first occurrence, and picks up steps appended later", () => {
    const often = [
      { id: "any", when: () => true },
      { id: "late", when: ({ index }: { readonly index: number }) => index >= 2 },
    ];
    const { model, timing, seed, steps } = recordingOf(b3());
    const growing = new Recording(model, timing, seed);
    for (const step of steps.slice(0, 2)) growing.append(step);
    expect([...firstMatchingSteps(growing, often)]).toEqual([["any", 0]]);
    for (const step of steps.slice(2, 5)) growing.append(step);
    expect([...firstMatchingSteps(growing, often)]).toEqual([
      ["any", 0],
      ["late", 2],
    ]);
  });
});

describe("following a link in an open player", () => {
  const link = { lab: "paxos", scenario: "b3-bites", moment: "b3-bites" };

  it("restores the scenario's rules, and offers to undo that", () => {
    const changed = restartScenario(b3(), { off: ["B3"] }, "");
    const visited = followLink(changed, link);
    expect(visited.setup.off).toEqual([]);
    expect(visited.selected?.kind).toBe("event");
    expect(visited.notice?.undo?.setup.off).toEqual(["B3"]);
  });
});

describe("following a link from a different run", () => {
  const own = { lab: "paxos", scenario: "one-president", moment: "chosen" };
  const there = openTarget(lab, own);

  it("leaves a shared run even if it has the same scenario and settings, and offers undo", () => {
    const start = openTarget(lab, { lab: "paxos", scenario: "one-president" });
    const shared = openTarget(lab, {
      lab: "paxos",
      scenario: "one-president",
      defaults: lab.formerDefaults?.length,
      steps: [3, { action: { type: "crash", node: "A" } }],
    });
    expect(shared.setup).toEqual(start.setup);
    const after = followLink(shared, own);
    expect([after.cursor, after.selected]).toEqual([there.cursor, there.selected]);
    expect(after.notice?.text).toBe("“One president passes a decree” replaced your previous run.");
    expect(after.notice?.undo?.length).toBe(shared.length);
  });

  it("shows no notice when replacing an unmodified scenario", () => {
    const after = followLink(openTarget(lab, { lab: "paxos", scenario: "two-presidents" }), own);
    expect([after.scenario.id, after.cursor, after.notice]).toEqual(["one-president", there.cursor, undefined]);
  });

  it("leaves a run found by the checker", () => {
    const found = showSearchPath(
      openTarget(lab, { lab: "paxos", scenario: "one-president" }),
      there.setup,
      [],
      "The shortest way",
      "",
    );
    expect(followLink(found, own).cursor).toBe(there.cursor);
  });
});

it("seeking clears a notice that belongs to the previous step", () => {
  let state: PlayerState = openTarget(lab, { lab: "paxos", scenario: "one-president" });
  for (let step = 0; step < 500 && state.notice === undefined; step++) state = stepForward(state);
  expect(state.notice?.text).toContain("The run is complete");
  expect(seek(state, 0).notice).toBeUndefined();
});

describe("switching a rule off", () => {
  it("restarts with the same seed, reports the first step that differs, and can be undone", () => {
    const before = seek(b3(), 7);
    const after = restartScenario(before, { off: ["B3"] }, "B3 is off.");
    expect(after.setup).toEqual({ ...before.setup, off: ["B3"] });
    expect(after.cursor).toBe(0);
    const bites = momentIndices(before).get("b3-bites") ?? NaN;
    expect(after.notice?.text).toBe(`B3 is off. The run changes from step ${bites + 1}.`);
    expect(after.notice?.step).toBe(bites + 1);
    expect(after.notice?.undo?.setup.off).toEqual([]);
    expect(after.notice?.undo?.cursor).toBe(7);
  });

  it("shows a notice when a moment no longer occurs", () => {
    const after = goToMoment(restartScenario(b3(), { off: ["B3"] }, ""), "b3-bites");
    expect(after.notice?.text).toContain("does not happen in this run");
  });

  it("continues from the seed when new settings invalidate the script", () => {
    const after = restartScenario(b3(), { parameters: { ...b3().setup.parameters, priests: 4 } }, "Priests: 4.");
    expect(after.notice?.text).toContain("The remaining steps are random.");
    expect(recordingOf(after).model.nodes).toHaveLength(4);
    const fitted = Number(/applies only up to step (\d+)/.exec(after.notice?.text ?? "")?.[1]);
    expect(after.length).toBeGreaterThan(fitted);
  });
});
