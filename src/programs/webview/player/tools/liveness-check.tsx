// “Check liveness”, below the properties: whether every run reaches its goals, and the runs that do not.
import type { JSX } from "preact";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { livenessScope } from "#simulator/lab-kit/checks/search-scope";
import { missedGoalButtons, livenessSearchId, livenessRequest, describeLivenessResult } from "../search/liveness";
import { setupToCheck } from "../search/searches";
import { SearchScopeView } from "../search/scope-view";
import { SearchControl } from "../search/search-control";
import { recordingOf } from "../state/player-state";
import { Button } from "../../ui/button";
import type { ToolProps } from "./tool-props";

export function LivenessCheck({ state, setState, search, checked, setChecked }: ToolProps): JSX.Element | null {
  const goals = recordingOf(state).model.progress?.goals ?? [];
  if (goals.length === 0) return null;
  const setupKey = canonicalJson(state.setup);
  const found = checked && "progress" in checked && checked.shown === setupKey ? checked : undefined;
  const missed = found ? missedGoalButtons(state, found) : [];
  const scope = found && livenessScope(state.lab, found.setup, found.progress);
  const check = (setup: RunSetup): void =>
    search.start(livenessSearchId, livenessRequest(setup), (progress, seconds) =>
      setChecked({ shown: setupKey, setup, progress, seconds }),
    );
  return (
    <div class="check-all">
      <SearchControl id={livenessSearchId} search={search}>
        <Button onClick={() => check(setupToCheck(state, "liveness"))}>Check liveness</Button>
        <span class="quiet-text">
          {" "}
          Does this eventually happen in every run? {goals.map(({ title }) => `${title}.`).join(" ")}
        </span>
      </SearchControl>
      {found && <p role="status">{describeLivenessResult(state.lab, found)}</p>}
      {missed.map(({ title, show }) => (
        <Button key={title} onClick={() => setState(show)}>
          {title}
        </Button>
      ))}
      {scope && <SearchScopeView lab={state.lab} scope={scope} />}
      {found && missed.length === 0 && canonicalJson(found.setup) !== setupKey && search.running === undefined && (
        <p>
          <Button variant="link" onClick={() => check(state.setup)}>
            Also check liveness with the settings of this run
          </Button>{" "}
          <span class="quiet-text">This check may be incomplete.</span>
        </p>
      )}
    </div>
  );
}
