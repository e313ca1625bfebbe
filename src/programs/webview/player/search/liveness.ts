// The liveness check in the player: its verdict, and the buttons that show its counterexamples.
import { formatCount, plural } from "#base/text";
import type { RunSetup } from "#simulator/kernel/model";
import {
  loopRaisesBallots,
  type LabGoalResult,
  goalTitle,
  type LabLivenessResult,
  type LivenessRequest,
} from "#simulator/lab-kit/checks/liveness";
import { runFromPath } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { livenessVerdict } from "#simulator/lab-kit/checks/search-scope";
import { type PlayerState, recordingOf } from "../state/player-state";
import { panelSearchBounds, showSearchPath } from "./searches";

export const livenessSearchId = "check progress";

export const livenessRequest = (setup: RunSetup): LivenessRequest => ({
  goals: true,
  setup,
  bounds: panelSearchBounds,
});

export interface LivenessCheckResult {
  /** The settings, in canonical form, of the run that was shown when the check started. */
  readonly shown: string;
  readonly setup: RunSetup;
  readonly progress: LabLivenessResult;
  readonly seconds: number;
}

const formatStepCount = ({ length }: readonly unknown[]): string => `${length} ${plural(length, "step")}`;

export function describeLivenessResult(
  lab: Lab,
  { setup, progress, seconds }: Omit<LivenessCheckResult, "shown">,
): string {
  const verdict = livenessVerdict(lab, setup, progress, "titles").replace(/\.?$/, ".");
  return `${verdict} ${formatCount(progress.states, "state")}, ${seconds.toFixed(1)} s.`;
}

interface Offer {
  readonly title: string;
  readonly show: (state: PlayerState) => PlayerState;
}

/** Returns a button for each run that misses a goal. */
export function missedGoalButtons(
  state: PlayerState,
  { setup, progress }: Pick<LivenessCheckResult, "setup" | "progress">,
): readonly Offer[] {
  const titles = recordingOf(state).model.progress?.goals ?? [];
  return progress.goals.flatMap((goal) => {
    const title = goalTitle(titles, goal);
    return [...deadEndOffers(goal, title, setup), ...showEndless(goal, title, setup)];
  });
}

function deadEndOffers({ noWayOut, instead }: LabGoalResult, goal: string, setup: RunSetup): readonly Offer[] {
  if (!noWayOut || instead) return [];
  const text = `After ${formatStepCount(noWayOut)}, this goal can no longer be reached: ${goal}.`;
  return [
    {
      title: `Show the shortest run to a dead end (${formatStepCount(noWayOut)}): ${goal}`,
      show: (state) => showSearchPath(state, setup, noWayOut, "The shortest run to a dead end", text, true),
    },
  ];
}

function showEndless({ instead, endless = instead }: LabGoalResult, goal: string, setup: RunSetup): readonly Offer[] {
  if (!endless) return [];
  const { beginning, loop } = endless;
  const repeats = loop.length > 0;
  return [
    {
      title: `Show a run that never gets there (${formatStepCount(beginning)}, then ${repeats ? `${loop.length} that repeat` : "it waits"}): ${goal}`,
      show: (state) => {
        const from = runFromPath(state.lab, setup, beginning, state.scenario).length;
        const run = runFromPath(state.lab, setup, [...beginning, ...loop], state.scenario);
        const why = repeats
          ? `From step ${from + 1} on, the run repeats for ever${loopRaisesBallots(run, from) ? ", with higher numbers each time" : ""}`
          : "The run can stay here for ever, because only a restart or a fault could follow";
        const text = `${why}. This goal is never reached: ${goal}.`;
        const next = showSearchPath(state, setup, [...beginning, ...loop], "A run that never ends", text, true);
        const { length } = next;
        return repeats ? { ...next, repeats: { from, to: length } } : next;
      },
    },
  ];
}
