// A scenario's goal, which the user tries to reach by hand. The checker can report whether it is reachable.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { plural } from "../../../base/text";
import { canonicalJson } from "../../../kernel/canonical";
import type { SafetyResult } from "../../../lab-kit/checks/ablation";
import type { Challenge } from "../../../lab-kit/lab";
import { StatusIcon } from "../../../views/properties-view";
import { type PlayerState, recordingOf, type SetState } from "../state/player-state";
import { SearchControl } from "../search/search-control";
import {
  pathLengthQualifier,
  describeSearchEffort,
  goalSearchId,
  reachabilityRequest,
  showSearchPath,
} from "../search/searches";
import type { SearchController } from "../search/use-search";
import { Button } from "../../ui/button";

interface GoalProps {
  readonly state: PlayerState;
  readonly goal: Challenge;
  readonly setState: SetState;
  readonly search: SearchController;
}

interface GoalCheck {
  /** The settings that were checked, in canonical form. */
  readonly setup: string;
  readonly result: SafetyResult;
  readonly seconds: number;
}

export function GoalPanel({ state, goal, setState, search }: GoalProps): JSX.Element {
  const [last, setLast] = useState<GoalCheck>();
  const setup = canonicalJson(state.setup);
  const found = last?.setup === setup ? last : undefined;
  const at = goalReachedAt(state, goal);
  const path = found && pathToGoal(found.result, goal);
  const checkIt = (): void =>
    search.start(goalSearchId, reachabilityRequest(state.setup, goal.property), (result, seconds) =>
      setLast({ setup, result, seconds }),
    );
  return (
    <section class="goal" role="group" aria-label={goal.title}>
      <span role="status">
        <StatusIcon status={at === undefined ? "unreached" : "reached"} />{" "}
        {at === undefined ? "Goal not reached yet." : `Goal reached at step ${at}.`}
      </span>
      <SearchControl id={goalSearchId} search={search}>
        <Button onClick={checkIt}>Check if it is possible</Button>
      </SearchControl>
      {found && <span role="status">{describeVerdict(found, goal)}</span>}
      {path && (
        <Button
          onClick={() =>
            setState((prev) =>
              showSearchPath(
                prev,
                prev.setup,
                path,
                `${pathLengthQualifier(found.result)} solution: ${goal.title}`,
                `${pathLengthQualifier(found.result)} solution takes ${path.length} steps.`,
              ),
            )
          }
        >
          Show me how
        </Button>
      )}
    </section>
  );
}

/**
 * Returns the number of steps after which the goal is reached, or undefined if it is not reached by the current step.
 */
export function goalReachedAt(state: PlayerState, { property }: Challenge): number | undefined {
  const at = recordingOf(state)
    .verdicts()
    .find((verdict) => verdict.property === property)?.decidedAt;
  return at === undefined || at > state.cursor ? undefined : at;
}

export const pathToGoal = (
  { violations, witnesses }: SafetyResult,
  { property }: Challenge,
): SafetyResult["violations"][number]["path"] | undefined =>
  [...violations, ...witnesses].find((found) => found.property === property)?.path;

function describeVerdict({ result, seconds }: GoalCheck, goal: Challenge): string {
  const path = pathToGoal(result, goal);
  const spent = describeSearchEffort(result, seconds);
  if (path)
    return `Possible: ${pathLengthQualifier(result).toLowerCase()} solution takes ${path.length} ${plural(path.length, "step")} (${spent}).`;
  if (result.undecided) return `Undecided: the times are too coarse. ${spent}.`;
  if (result.complete) return `Impossible with these settings. All ${spent}.`;
  return `Not found. The search reached its limit: ${spent}.`;
}
