// The label under a text that an assistant has drafted.
import type { JSX } from "preact";
import { draftCaveat, draftLabel } from "#reading/model/draft-mark";
import type { Remark, SimulationReport } from "#reading/remarks/remark";
import { rendered } from "./step-props";

export const DraftLabel = (): JSX.Element => (
  <div class="draft-label" title={draftCaveat}>
    {draftLabel}
  </div>
);

type SimulationProps = Pick<Remark, "isDraft"> & { readonly simulation: SimulationReport };

/** Says in one line what was checked of a drafted simulation, and unfolds to the details. */
export const SimulationLabel = ({ isDraft, simulation: { summary, details } }: SimulationProps): JSX.Element => (
  <details class="draft-label" onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: "nearest" })}>
    <summary>
      {isDraft && `${draftLabel}. `}
      <span {...rendered(summary)} />
    </summary>
    <div {...rendered(`<p>${details.join("</p><p>")}</p>`)} />
  </details>
);
