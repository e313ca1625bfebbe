// “Check every run”: the safety and liveness checks, this run's verdicts, and the steps that led to a violation.
import type { JSX } from "preact";
import { PhraseView } from "#simulator/views/phrase-view.tsx";
import { PropertiesView } from "#simulator/views/properties-view.tsx";
import { explanationsOf } from "../explanation";
import { seek } from "../state/moves";
import { snapshotAtCursor } from "../state/selectors";
import { LivenessCheck } from "./liveness-check";
import { SafetyCheck } from "./safety-check";
import type { ToolProps } from "./tool-props";
import { ViolationSteps } from "./violation-steps";
import { pause } from "../state/playback";
import { runView } from "../state/player-state";

export function CheckTool(props: ToolProps): JSX.Element {
  const { state, setState, context } = props;
  return (
    <>
      <SafetyCheck {...props} />
      <LivenessCheck {...props} />
      <PropertiesView
        reports={snapshotAtCursor(state, context.presenter).reports}
        context={context}
        goTo={(at) => setState((prev) => ({ ...pause(seek(prev, at)), view: runView }))}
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
