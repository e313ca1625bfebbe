// Lists a simulation's properties, with the verdict for the run so far and the value at the current step.
import type { JSX } from "preact";
import type { Property } from "../kernel/model";
import type { Phrase } from "../kernel/phrase";
import type { PropertyVerdict } from "../kernel/recording";
import type { World } from "../kernel/world";
import { type RenderContext, PhraseView } from "./phrase-view";
import { applyVocabulary, type Presenter, type ViolatingRun } from "./presenter";
import { type RunVerdict, type VerdictStatus, verdictsAt, verdictText } from "./verdicts";

export interface PropertyReport {
  readonly id: string;
  readonly title: string;
  readonly kind: Property<unknown>["kind"];
  readonly status: VerdictStatus;
  /** Such as "holds so far" or "violated at step 9". */
  readonly verdict: string;
  /** The step that decided the property or ended its checking; otherwise undefined. */
  readonly step: number | undefined;
  readonly caveat: string | undefined;
  readonly here: boolean;
  /** Describes the violation, if the property is false in this state. */
  readonly violation: Phrase;
}

/** Reports on the properties as of `state`, without revealing verdicts from later steps. */
export function propertyReports<S, M>(
  run: ViolatingRun<S, M>,
  decided: readonly PropertyVerdict[],
  state: number,
  presenter: Presenter<S, M>,
): readonly PropertyReport[] {
  const { model, worlds } = run;
  const verdicts = verdictsAt(run, decided, state);
  return model.properties.map((property, index) => {
    const { id, title, kind, checkHistory } = property;
    const { status, step, caveat } = verdicts[index] as RunVerdict;
    // A verdict on the client history is permanent.
    const holdsNow = checkHistory
      ? status !== "violated" && status !== "unreached"
      : property.holds(worlds[state] as World<S, M>);
    const violation = holdsNow || status !== "violated" || step === undefined ? [] : presenter.violation(id, run, step);
    return {
      id,
      title: applyVocabulary(title, presenter),
      kind,
      here: holdsNow,
      violation,
      status,
      step,
      caveat: caveat && applyVocabulary(caveat, presenter),
      verdict: verdictSoFar(status, step),
    };
  });
}

/** Words a verdict for a run that may still continue. */
function verdictSoFar(status: VerdictStatus, step: number | undefined): string {
  switch (status) {
    case "holds":
      return "holds so far";
    case "unreached":
      return "not yet reached";
    case "unchecked":
      return verdictText({ status, step });
    case "violated":
    case "reached":
      return `${status} ${step === 0 ? "at the start" : `at step ${step}`}`;
  }
}

const statusIconPaths: Readonly<Record<VerdictStatus, string>> = {
  holds: "M-4 0l3 3.5l5.5 -7",
  violated: "M-4 -4l8 8m0 -8l-8 8",
  unchecked: "M-4 0h8",
  reached: "M-3.5 5v-10h7l-2 2.5l2 2.5h-7",
  unreached: "M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0",
};

export const StatusIcon = ({ status }: { readonly status: VerdictStatus }): JSX.Element => (
  <svg class={`standing ${status}`} viewBox="-7 -7 14 14" aria-hidden="true">
    <path d={statusIconPaths[status]} />
  </svg>
);

interface PropertiesProps {
  readonly reports: readonly PropertyReport[];
  readonly context: RenderContext;
  readonly goTo?: (state: number) => void;
}

export const PropertiesView = ({ reports, context, goTo }: PropertiesProps): JSX.Element => (
  <table class="properties">
    <thead>
      <tr>
        <th scope="col">Property</th>
        <th scope="col">In this run</th>
        <th scope="col">At this step</th>
      </tr>
    </thead>
    <tbody>
      {reports.map(({ id, title, kind, status, verdict, step, caveat, here, violation }) => (
        <tr key={id} class={status}>
          <th scope="row">
            {title} <span class="quiet">{kind === "always" ? "always" : "can happen"}</span>
          </th>
          <td>
            <StatusIcon status={status} />{" "}
            {step !== undefined && goTo ? (
              <button type="button" class="link" onClick={() => goTo(step)}>
                {verdict}
              </button>
            ) : (
              verdict
            )}
            {caveat && <span class="caveat">{caveat}</span>}
          </td>
          <td>
            {status === "unchecked" ? "–" : String(here)}
            {violation.length > 0 && (
              <span class="breach">
                <PhraseView phrase={violation} context={context} />
              </span>
            )}
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);
