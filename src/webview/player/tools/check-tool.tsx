// “Check every run”: the safety and liveness checks, this run's verdicts, and the steps that led to a violation.
import type { JSX } from "preact";
import { canonicalJson } from "../../../kernel/canonical";
import type { RunSetup } from "../../../kernel/model";
import { PhraseView } from "../../../views/phrase-view";
import { explanationsOf } from "../explanation";
import { plainCheckRequest } from "../search/plain-check";
import { safetyRequest, safetySearchId, setupToCheck } from "../search/searches";
import { seek } from "../state/moves";
import { snapshotAtCursor } from "../state/selectors";
import { LivenessCheck } from "./liveness-check";
import { SafetyCheck } from "./safety-check";
import type { ToolProps } from "./tool-props";
import { ViolationSteps } from "./violation-steps";

export function CheckTool(props: ToolProps): JSX.Element {
  const { state, setState, context, search, checked: last, setChecked } = props;
  const { lab, setup } = state;
  const setupKey = canonicalJson(setup);
  const checked = last && !("progress" in last) && last.shown === setupKey ? last : undefined;
  const small = setupToCheck(state);
  const check = (setupToRun: RunSetup): void =>
    search.start(safetySearchId, safetyRequest(setupToRun), (result, seconds) =>
      setChecked({ shown: setupKey, setup: setupToRun, small: setupToRun === small, result, seconds }),
    );
  const hasRulesOff = setup.off.length > 0;
  const checkPlainly = (): void =>
    search.start(safetySearchId, plainCheckRequest, (plain) => setChecked({ shown: setupKey, plain }));
  return (
    <>
      <SafetyCheck
        {...{ context, search, checked, lab, hasRulesOff, setState }}
        reports={snapshotAtCursor(state, context.presenter).reports}
        goTo={(at) => setState((prev) => ({ ...seek(prev, at), playing: false, tab: "" }))}
        check={hasRulesOff ? () => check(small) : checkPlainly}
        checkOwn={canonicalJson(small) === setupKey ? undefined : () => check(setup)}
        goals={<LivenessCheck {...props} />}
      />
      {explanationsOf(state, context.presenter).map((explanation) => (
        <div class="what-went-wrong" key={explanation.rule.id}>
          <p>
            <b>
              <PhraseView phrase={explanation.violation} context={context} />
            </b>{" "}
            <PhraseView phrase={explanation.cause} context={context} />
          </p>
          <ViolationSteps {...{ explanation, setState, context }} />
        </div>
      ))}
    </>
  );
}
