import type { Lab } from "#simulator/lab-kit/lab";
import { openTarget } from "#programs/webview/player/state/opening";
import { plainStory, type PlayerState } from "#programs/webview/player/state/player-state";
import { advanceBackgroundWork } from "#programs/webview/player/state/work";
import type { LabTarget } from "#programs/wire/run";

/** Opens a whole run at the step that its target names, without the scenario's title screen and questions. */
export function openRun(lab: Lab, target: LabTarget): PlayerState {
  let state = openTarget(lab, target);
  while (state.work) state = advanceBackgroundWork(state, 1000);
  return { ...state, mode: state.mode.kind === "story" ? plainStory : state.mode, selected: undefined };
}
