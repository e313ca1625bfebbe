// Long-running work proceeds in slices, can be cancelled, and gives the same result as doing it all at once.
import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { openTarget, restartScenario } from "#programs/webview/player/state/opening";
import { seek } from "#programs/webview/player/state/moves";
import { type PlayerState, recordingOf, INITIAL_STEPS } from "#programs/webview/player/state/player-state";
import { visibleTrace } from "#programs/webview/player/state/selectors";
import { cancelBackgroundWork, advanceBackgroundWork } from "#programs/webview/player/state/work";
import { endlessLab } from "#test/pages/player/endless";
import { scenarioRun } from "#test/simulations/scenario-run";

const long = (steps: number): PlayerState => openTarget(endlessLab(steps), { lab: "endless" });

function finish(state: PlayerState, slice = 500): PlayerState {
  let at = state;
  for (let slices = 0; at.work; slices++) {
    if (slices > 1000) throw new Error("The work does not end.");
    at = advanceBackgroundWork(at, slice);
  }
  return at;
}

describe("preparing a long run", () => {
  it("computes the first steps immediately and the rest in slices", () => {
    const opened = long(2_600);
    expect(opened.length).toBe(INITIAL_STEPS);
    const next = advanceBackgroundWork(opened, 100);
    expect(next.length).toBe(INITIAL_STEPS + 100);
    const all = finish(next);
    expect(all.length).toBe(2_600);
    const [scenario] = all.lab.scenarios;
    if (!scenario) throw new Error("There is no scenario.");
    expect(JSON.stringify(recordingOf(all).steps)).toBe(JSON.stringify(scenarioRun(all.lab, scenario).steps));
  });

  it("seeks to a linked moment once it is computed, unless the user has moved the cursor", () => {
    const endless = endlessLab(2_600);
    const late = { id: "late", title: "Late", when: ({ index }: { readonly index: number }) => index === 2_300 };
    const withLate: Lab = {
      ...endless,
      scenarios: endless.scenarios.map((scenario) => ({ ...scenario, moments: [late] })),
    };
    const opened = openTarget(withLate, { lab: "endless", moment: "late" });
    expect(opened).toMatchObject({ cursor: 0, notice: undefined });
    expect(cancelBackgroundWork(opened), "cancelled before").toMatchObject({
      cursor: 0,
      notice: { text: "Cancelled after 2,000 steps, before “Late” was reached." },
    });
    expect(cancelBackgroundWork(seek(opened, 7)).notice, "cancelled when the reader had moved on").toBeUndefined();
    expect(advanceBackgroundWork(opened, 400)).toMatchObject({ cursor: 2_301, length: 2_400 });
    expect(cancelBackgroundWork(opened), "cancelled when it was found, and not yet shown").toMatchObject({
      cursor: 2_301,
      notice: undefined,
    });
    expect(finish(seek(opened, 7)).cursor).toBe(7);
    const never = { ...late, when: () => false };
    const without: Lab = {
      ...endless,
      scenarios: endless.scenarios.map((scenario) => ({ ...scenario, moments: [never] })),
    };
    expect(finish(openTarget(without, { lab: "endless", moment: "late" })).notice?.text).toBe(
      "“Late” does not happen in this run. Restart the scenario to see it.",
    );
  });

  it("allows seeking while it works, and keeps the computed steps when cancelled", () => {
    const there = seek(advanceBackgroundWork(long(2_600), 300), 1_234);
    expect(advanceBackgroundWork(there, 100).cursor).toBe(1_234);
    const ended = cancelBackgroundWork(there);
    expect(finish(ended).length).toBe(INITIAL_STEPS + 400);
  });

  it("uses the full recording when it is ahead of the player state", () => {
    const told = seek(long(2_600), INITIAL_STEPS);
    advanceBackgroundWork(told, 100);
    expect(cancelBackgroundWork(told).length).toBe(INITIAL_STEPS + 100);
    expect(visibleTrace(told).events).toHaveLength(INITIAL_STEPS);
    expect(visibleTrace(advanceBackgroundWork(told, 0)).events).toHaveLength(INITIAL_STEPS + 100);
  });

  it("starts again on a restart", () => {
    const there = seek(long(2_600), 10);
    expect(restartScenario(there, { seed: 2 }, "").work).toMatchObject({ to: 2_600 });
  });
});
