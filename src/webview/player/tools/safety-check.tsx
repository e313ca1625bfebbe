// The verdicts for this run, and the search for a run that violates a property.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { RunSetup } from "../../../kernel/model";
import type { SafetyResult } from "../../../lab-kit/checks/ablation";
import type { PlainCheckResult } from "../../../lab-kit/checks/plain-check";
import type { Lab } from "../../../lab-kit/lab";
import { isUserLab } from "../../../lab-kit/public/user-lab";
import { safetyScope } from "../../../lab-kit/checks/search-scope";
import type { RenderContext } from "../../../views/phrase-view";
import { PropertiesView, type PropertyReport } from "../../../views/properties-view";
import { describePlainCheck, failureOf, plainCheckSections, showFailure } from "../search/plain-check";
import { ScopeSectionsView, SearchScopeView } from "../search/scope-view";
import { SearchControl } from "../search/search-control";
import {
  pathLengthQualifier,
  safetySearchId,
  describeSafetyResult,
  showPropertyCounterexample,
} from "../search/searches";
import type { SearchController } from "../search/use-search";
import type { SetState } from "../state/player-state";
import { Button } from "../../ui/button";

/** The result of the last safety check. It is shown while the run's settings are unchanged. */
export type SafetyCheckResult = {
  /** The settings, in canonical form, of the run that was shown when the check started. */
  readonly shown: string;
} & ({ readonly plain: PlainCheckResult } | OneConfiguration);

interface OneConfiguration {
  /** The setup that was searched. */
  readonly setup: RunSetup;
  /** Whether that was a small configuration in which a disabled rule matters, rather than the run's own. */
  readonly small: boolean;
  readonly result: SafetyResult;
  readonly seconds: number;
}

interface PropertiesProps {
  readonly lab: Lab;
  readonly reports: readonly PropertyReport[];
  readonly context: RenderContext;
  readonly goTo: (state: number) => void;
  readonly search: SearchController;
  readonly checked: SafetyCheckResult | undefined;
  readonly hasRulesOff: boolean;
  /** Runs a plain check or, if a rule is off, searches the small configuration in which that rule matters. */
  readonly check: () => void;
  /** Checks the run's own configuration, which may not finish. Undefined if that is the small configuration. */
  readonly checkOwn: (() => void) | undefined;
  readonly setState: SetState;
  /** The controls for the liveness check. */
  readonly goals: JSX.Element;
}

export function SafetyCheck(props: PropertiesProps): JSX.Element {
  const { lab, reports, context, goTo, search, checked, hasRulesOff, check, checkOwn, setState, goals } = props;
  const isClean =
    checked &&
    ("plain" in checked ? !failureOf(lab, checked.plain) : checked.small && checked.result.violations.length === 0);
  return (
    <>
      <div class="check-all">
        <SearchControl id={safetySearchId} search={search}>
          <Button onClick={check}>Search for a violation</Button>{" "}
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
            A counter or a list in the state may be growing without limit, and then the check never ends. Set a limit,
            for example two requests for each client.
          </p>
        )}
        {isClean && checkOwn && search.running === undefined && (
          <p>
            <Button variant="link" onClick={checkOwn}>
              Also check the settings of this run
            </Button>{" "}
            <span class="quiet-text">This check may be incomplete.</span>
          </p>
        )}
      </div>
      {goals}
      <PropertiesView reports={reports} context={context} goTo={goTo} />
    </>
  );
}

function PlainCheckView({
  lab,
  result,
  setState,
}: Pick<PropertiesProps, "lab" | "setState"> & { readonly result: PlainCheckResult }): JSX.Element {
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

function OneConfigurationView({
  lab,
  checked,
  reports,
  setState,
}: Pick<PropertiesProps, "lab" | "reports" | "setState"> & { readonly checked: OneConfiguration }): JSX.Element {
  const { setup, result, seconds } = checked;
  return (
    <>
      <p role="status">{describeSafetyResult(result, seconds)}</p>
      {result.violations.map(({ property, path }) => (
        <Button key={property} onClick={() => setState((prev) => showPropertyCounterexample(prev, property, checked))}>
          {`Show ${pathLengthQualifier(result).toLowerCase()} run that breaks “${
            reports.find(({ id }) => id === property)?.title.split(":")[0] ?? property
          }” (${path.length} steps)`}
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
