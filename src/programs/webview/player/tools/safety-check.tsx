// The search for a run that violates a property.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import type { PlainCheckResult } from "#simulator/lab-kit/checks/plain-check";
import type { Lab } from "#simulator/lab-kit/lab";
import { isUserLab } from "#simulator/lab-kit/user-lab";
import { safetyScope } from "#simulator/lab-kit/checks/search-scope";
import type { PropertyReport } from "#simulator/views/property-reports";
import {
  describePlainCheck,
  failureOf,
  plainCheckRequest,
  plainCheckSections,
  showFailure,
} from "../search/plain-check";
import { ScopeSectionsView, SearchScopeView } from "../search/scope-view";
import { SearchControl } from "../search/search-control";
import {
  describeSafetyResult,
  pathLengthQualifier,
  safetyRequest,
  safetySearchId,
  setupToCheck,
  showPropertyCounterexample,
} from "../search/searches";
import type { SearchController } from "../search/use-search";
import type { SetState } from "../state/player-state";
import { Button } from "../../ui/button";
import { snapshotAtCursor } from "../state/selectors";
import type { OneConfiguration, SafetyCheckResult, ToolProps } from "./tool-props";
import { shortTitle } from "#simulator/views/presenter";

export function SafetyCheck({ state, setState, context, search, checked: last, setChecked }: ToolProps): JSX.Element {
  const { lab, setup } = state;
  const { reports } = snapshotAtCursor(state, context.presenter);
  const setupKey = canonicalJson(setup);
  const checked = last && !("progress" in last) && last.shown === setupKey ? last : undefined;
  // If a rule is off, this is the small configuration in which that rule matters.
  const small = setupToCheck(state);
  const check = (setupToRun: RunSetup): void =>
    search.start(safetySearchId, safetyRequest(setupToRun), (result, seconds) =>
      setChecked({ shown: setupKey, setup: setupToRun, small: setupToRun === small, result, seconds }),
    );
  const hasRulesOff = setup.off.length > 0;
  const checkPlainly = (): void =>
    search.start(safetySearchId, plainCheckRequest, (plain) => setChecked({ shown: setupKey, plain }));
  const isClean =
    checked &&
    ("plain" in checked ? !failureOf(lab, checked.plain) : checked.small && checked.result.violations.length === 0);
  return (
    <div class="check-all">
      <SearchControl id={safetySearchId} search={search}>
        <Button onClick={hasRulesOff ? () => check(small) : checkPlainly}>Search for a violation</Button>{" "}
        <span class="quiet-text">
          {hasRulesOff
            ? "Searches every state of a small configuration, with the same rules off."
            : "Searches every state of a small configuration, then tries other settings, faults and random runs."}
        </span>
      </SearchControl>
      {checked &&
        ("plain" in checked ? (
          <PlainCheckView lab={lab} result={checked.plain} setState={setState} />
        ) : (
          <OneConfigurationView {...{ lab, checked, reports, setState }} />
        ))}
      {isUserLab(lab) && searchedStates(search, checked) >= manyStates && (
        <p>
          A counter or a list in the state may be growing without limit, and then the check never ends. Set a limit, for
          example two requests for each client.
        </p>
      )}
      {isClean && canonicalJson(small) !== setupKey && search.running === undefined && (
        <p>
          <Button variant="link" onClick={() => check(setup)}>
            Also check the settings of this run
          </Button>{" "}
          <span class="quiet-text">This check may be incomplete.</span>
        </p>
      )}
    </div>
  );
}

interface ResultProps {
  readonly lab: Lab;
  readonly setState: SetState;
}

function PlainCheckView({ lab, result, setState }: ResultProps & { readonly result: PlainCheckResult }): JSX.Element {
  // Both replay or rebuild the model, and this view is rendered at every step.
  const [verdict, sections] = useMemo(
    () => [describePlainCheck(lab, result), plainCheckSections(lab, result)] as const,
    [lab, result],
  );
  const failure = failureOf(lab, result);
  return (
    <>
      <p role="status">{verdict}</p>
      {failure && (
        <Button variant="primary" onClick={() => setState((prev) => showFailure(prev, failure))}>
          Show the run
        </Button>
      )}
      <ScopeSectionsView sections={sections} />
    </>
  );
}

interface OneConfigurationProps extends ResultProps {
  readonly checked: OneConfiguration;
  readonly reports: readonly PropertyReport[];
}

function OneConfigurationView({ lab, checked, reports, setState }: OneConfigurationProps): JSX.Element {
  const { setup, result, seconds } = checked;
  return (
    <>
      <p role="status">{describeSafetyResult(result, seconds)}</p>
      {result.violations.map(({ property, path }) => (
        <Button key={property} onClick={() => setState((prev) => showPropertyCounterexample(prev, property, checked))}>
          {`Show ${pathLengthQualifier(result).toLowerCase()} run that breaks “${shortTitle(
            reports.find(({ id }) => id === property)?.title ?? property,
          )}” (${path.length} steps)`}
        </Button>
      ))}
      <SearchScopeView lab={lab} scope={safetyScope(lab, setup, result)} />
    </>
  );
}

/** With this many states, a user's own protocol is more likely to be unbounded than just large. */
const manyStates = 200_000;

/**
 * Returns the number of states that one search has visited if it is running, cancelled or inconclusive, or else 0.
 * The later stages of a plain check have limits of their own.
 */
function searchedStates({ running, stopped }: SearchController, checked: SafetyCheckResult | undefined): number {
  const unfinished = running ? { ...running.progress, id: running.id } : stopped;
  if (unfinished?.id === safetySearchId)
    return (unfinished.stage ?? "smallest") === "smallest" ? (unfinished.states ?? 0) : 0;
  if (running || !checked || ("plain" in checked && checked.plain.finding)) return 0;
  const { complete, violations, states } = "plain" in checked ? checked.plain.smallest : checked.result;
  return complete || violations.length > 0 ? 0 : states;
}
