// The sections of a study's side panel: the choice of the chart's axes, and what the study is about.
import type { JSX } from "preact";
import type { Parameter } from "#simulator/lab-kit/lab";
import { GuideText } from "../player/guide-text";
import { LinkedNotes } from "../player/linked-notes";
import type { SharePort } from "../player/share/share";
import { Select, type SelectProps } from "../ui/select";
import type { StudyState } from "./study-state";

interface AxesProps {
  readonly state: StudyState;
  readonly setState: (state: StudyState) => void;
}

export function ChartAxes({ state, setState }: AxesProps): JSX.Element {
  const { study, view } = state;
  return (
    <>
      <OptionDescriptions of={study.parameters.find(({ id }) => id === view?.parameter)} />
      <details>
        <summary>Change the chart</summary>
        <div class="study-controls">
          <SelectField
            title="Measure (y-axis)"
            value={view?.measure}
            options={study.measures}
            choose={(id) =>
              setState({ ...state, view: { parameter: view?.parameter ?? study.parameters[0]?.id ?? "", measure: id } })
            }
          />
          <SelectField
            title="Parameter (x-axis)"
            value={view?.parameter}
            options={study.parameters}
            choose={(id) =>
              setState({ ...state, view: { measure: view?.measure ?? study.measures[0]?.id ?? "", parameter: id } })
            }
          />
        </div>
      </details>
    </>
  );
}

interface AboutProps {
  readonly state: StudyState;
  /** Called with the id of the finding that a link in the study's guide names. */
  readonly goTo: (finding: string) => void;
  readonly port: SharePort | undefined;
}

export function AboutStudy({ state: { study, view }, goTo, port }: AboutProps): JSX.Element {
  const measure = study.measures.find(({ id }) => id === view?.measure);
  return (
    <>
      <p>
        {study.summary} {study.paper}.
      </p>
      {measure?.paper && (
        <p>
          Published value: {measure.paper.figure} ({measure.paper.source}). {measure.paper.differs}
        </p>
      )}
      <details open>
        <summary>Simplifications</summary>
        <ul>
          {study.simplifications.map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      </details>
      <details>
        <summary>Guide</summary>
        <div class="guide">
          <GuideText
            lab={study}
            follow={({ scenario }) => {
              if (scenario !== undefined) goTo(scenario);
            }}
          />
        </div>
      </details>
      <LinkedNotes port={port} />
    </>
  );
}

const SelectField = ({ title, ...select }: SelectProps & { readonly title: string }): JSX.Element => (
  <label>
    <span>{title}</span>
    <Select {...select} />
  </label>
);

/** Lists the descriptions of a choice parameter's options. Renders nothing if no option has one. */
function OptionDescriptions({ of }: { readonly of: Parameter | undefined }): JSX.Element | null {
  const described = of?.kind === "choice" ? of.options.filter(({ says }) => says !== undefined) : [];
  return described.length === 0 ? null : (
    <details class="study-names">
      <summary>What the options mean</summary>
      <dl>
        {described.map(({ title, says }) => (
          <>
            <dt>{title}</dt>
            <dd>{says}</dd>
          </>
        ))}
      </dl>
    </details>
  );
}
