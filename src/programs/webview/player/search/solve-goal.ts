// Asks the checker whether a goal can be reached, and shows the run that reaches it.
import { formatCount } from "#base/text";
import type { SafetyResult } from "#simulator/lab-kit/checks/ablation";
import type { ScenarioGoal } from "#simulator/lab-kit/lab";
import { challengeOf } from "#simulator/lab-kit/play/turn";
import { turnIn } from "../state/player-state";
import type { PlayerAccess } from "./break-rule";
import {
  describeSearchEffort,
  goalSearchId,
  pathLengthQualifier,
  reachabilityRequest,
  showSearchPath,
} from "./searches";

export const pathToGoal = (
  { violations, witnesses }: SafetyResult,
  { property }: Pick<ScenarioGoal, "property">,
): SafetyResult["violations"][number]["path"] | undefined =>
  [...violations, ...witnesses].find((found) => found.property === property)?.path;

function describeFailure(result: SafetyResult, seconds: number): string {
  const spent = describeSearchEffort(result, seconds);
  if (result.undecided) return `Undecided: the times are too coarse. ${spent}.`;
  if (result.complete) return `Impossible with these settings. All ${spent}.`;
  return `Not found. The search reached its limit: ${spent}.`;
}

/** If the checker finds no such run, a notice says what it searched. */
export function solveGoal({ state, setState, search }: PlayerAccess): void {
  const { scenario, setup } = state;
  const turn = turnIn(state);
  const { title, property } = (turn && challengeOf(turn)) ?? scenario.goal ?? {};
  if (property === undefined) return;
  search.start(goalSearchId, reachabilityRequest(setup, property), (result, seconds) =>
    setState((prev) => {
      const path = pathToGoal(result, { property });
      if (!path) return { ...prev, notice: { text: describeFailure(result, seconds) } };
      const solution = `${pathLengthQualifier(result)} solution`;
      const text = `${solution} takes ${formatCount(path.length, "step")}.`;
      return showSearchPath(prev, setup, path, `${solution}: ${title}`, text);
    }),
  );
}
