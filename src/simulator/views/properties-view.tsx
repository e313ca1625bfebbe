// Lists a simulation's properties, with the verdict for the run so far and the value at the current step.
import type { JSX } from "preact";
import { type RenderContext, PhraseView } from "./phrase-view";
import type { PropertyReport } from "./property-reports";
import type { VerdictStatus } from "./verdicts";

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
