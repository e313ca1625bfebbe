// Reports on a simulation's properties at one step. The engine uses this too, so it must not import a view.
import type { Property } from "#simulator/kernel/model";
import type { Phrase } from "#simulator/kernel/phrase";
import type { PropertyVerdict } from "#simulator/kernel/recording";
import type { World } from "#simulator/kernel/world";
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
