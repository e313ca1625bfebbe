// Loads a simulation, and prepares the screen for a link or a saved run.
import { errorMessage } from "#base/errors";
import type { Lab } from "#simulator/lab-kit/lab";
import { scenarioIds } from "#simulations/descriptions";
import type { LabTarget, SavedLab } from "#programs/wire/run";
import { fromSavedStudy } from "../../chart/study-state";
import { guideLab } from "../../player/code/cast-lab";
import { loadLab } from "../../player/code/lab-code";
import { openTarget } from "../../player/state/opening";
import type { PlayerState } from "../../player/state/player-state";
import { fromSavedLab } from "../../player/state/saved-state";
import type { SimulationScreen } from "./state";

export async function screenAt(target: LabTarget): Promise<SimulationScreen> {
  const lab = await loadLab(target.lab);
  if (lab.kind === "study") return { kind: "chart", lab, target };
  // A user's simulation gets no cast, because each new version would drop it again.
  const casts = Object.hasOwn(scenarioIds, target.lab) ? target.casts : undefined;
  return { kind: "player", lab: casts ? guideLab(lab, casts) : lab, target };
}

export async function restoredScreen(saved: SavedLab): Promise<SimulationScreen> {
  const screen = await screenAt({ ...targetOf(saved), casts: saved.casts });
  return screen.kind === "chart"
    ? { ...screen, restored: fromSavedStudy(screen.lab, saved) }
    : { ...screen, restored: restoreOrRestart(screen.lab, saved) };
}

/** Falls back to the first simulation when the saved state is unreadable, to avoid an empty panel. */
export async function fallbackScreen(): Promise<SimulationScreen> {
  const [lab] = Object.keys(scenarioIds);
  if (lab === undefined) throw new Error("No simulations found.");
  const screen = await screenAt({ lab });
  const notice = { text: "The saved run could not be read, so the simulation was restarted." };
  return screen.kind === "chart" ? screen : { ...screen, restored: { ...openTarget(screen.lab, { lab }), notice } };
}

/** Restores a saved run. If it no longer fits the simulation, restarts the scenario with a notice. */
function restoreOrRestart(lab: Lab, saved: SavedLab): PlayerState {
  try {
    return fromSavedLab(lab, saved);
  } catch (error) {
    const reason = errorMessage(error);
    return {
      ...openTarget(lab, targetOf(saved)),
      unknownFields: saved.more,
      notice: { text: `The saved run could not be restored, so the scenario was restarted. ${reason}` },
    };
  }
}

function targetOf({ setup: { lab }, scenario }: SavedLab): LabTarget {
  return scenarioIds[lab]?.includes(scenario) === false ? { lab } : { lab, scenario };
}
