import { describe, expect, it } from "vitest";
import type { NetAction } from "#simulator/kernel/world";
import { paxos } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { openTarget } from "#programs/webview/player/state/opening";
import { seek, stepForward } from "#programs/webview/player/state/moves";
import { type PlayerState, recordingOf, withStory, toolIn } from "#programs/webview/player/state/player-state";
import { fromSavedLab, toSavedLab } from "#programs/webview/player/state/saved-state";
import { savedLabSchema } from "#programs/wire/run";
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

describe("saved player state", () => {
  const forked = (): PlayerState => {
    const one = withOtherStep(seek(b3(), 5), other(seek(b3(), 5)));
    return seek({ ...stepForward(one), view: { kind: "tool", id: "branches" } }, 4);
  };

  it.each(["events", "state", "actions", "rules"])("opens a run whole that was saved on the former %s tab", (tab) => {
    const saved = toSavedLab(forked());
    const back = fromSavedLab(lab, savedLabSchema.parse({ ...saved, tab, pictures: 30, picture: "now" }));
    expect(toSavedLab(back)).toEqual({ ...saved, tab: "", ...(tab === "events" && { picture: "history" }) });
  });

  it("round-trips the steps, cursor and tab through JSON", () => {
    const state = forked();
    const wire = savedLabSchema.parse(JSON.parse(JSON.stringify(toSavedLab(state))));
    const back = fromSavedLab(lab, wire);
    expect([back.cursor, toolIn(back), back.length]).toEqual([state.cursor, "branches", state.length]);
    expect(JSON.stringify(recordingOf(back).last)).toBe(JSON.stringify(recordingOf(state).last));
    expect(toSavedLab(back)).toEqual(toSavedLab(state));
  });

  it("throws a descriptive error for an unknown scenario or an impossible step", () => {
    const saved = toSavedLab(forked());
    expect(() => fromSavedLab(lab, { ...saved, scenario: "gone" })).toThrow(/scenario “gone”/);
    const steps = [{ action: { type: "deliver" as const, packet: 999 }, at: 0 }];
    expect(() => fromSavedLab(lab, { ...saved, steps })).toThrow(/Step 1 is not possible here/);
  });
});
