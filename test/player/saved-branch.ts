// Gives a run a branch in the only way that a user can still get one: by opening a saved run that has it.
import { actionTime } from "../../src/kernel/timing";
import type { NetAction } from "../../src/kernel/world";
import { type PlayerState, recordingOf } from "../../src/webview/player/state/player-state";
import { fromSavedLab, toSavedLab } from "../../src/webview/player/state/saved-state";

/** Saves the player, adds a branch that takes `action` at the cursor, and opens the result just after that step. */
export function withSavedBranch(state: PlayerState, action: NetAction<unknown>): PlayerState {
  const { cursor, current } = state;
  const saved = toSavedLab(state);
  const id = Math.max(...saved.branches.map((branch) => branch.id)) + 1;
  const step = { action, at: actionTime(recordingOf(state).schedules[cursor]!, action) };
  const branch = { id, parent: current, at: cursor, title: `Another action, after step ${cursor}`, steps: [step] };
  return fromSavedLab(state.lab, { ...saved, branches: [...saved.branches, branch], current: id, cursor: cursor + 1 });
}
