// Makes a run that leaves its scenario, as a shared run may.
import { actionTime } from "#simulator/kernel/timing";
import type { NetAction } from "#simulator/kernel/world";
import type { PlayerState } from "#programs/webview/player/state/player-state";
import { fromSavedLab, toSavedLab } from "#programs/webview/player/state/saved-state";

/** Replaces the steps from the cursor onwards with `action`, and opens the result just after that step. */
export function withOtherStep(state: PlayerState, action: NetAction<unknown>): PlayerState {
  const { cursor, recording } = state;
  const saved = toSavedLab(state);
  const steps = [...saved.steps.slice(0, cursor), { action, at: actionTime(recording.schedules[cursor]!, action) }];
  return fromSavedLab(state.lab, { ...saved, steps, cursor: cursor + 1 });
}
