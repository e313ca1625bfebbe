// The label under a text that an assistant has drafted.
import type { JSX } from "preact";
import { draftedCaveat, draftedLabel } from "#reading/model/drafted";
import type { Remark, SimulationReport } from "#reading/remarks/remark";
import { rendered } from "./step-props";

export const DraftedNotice = (): JSX.Element => (
  <div class="draft-label" title={draftedCaveat}>
    {draftedLabel}
  </div>
);

type SimulationProps = Pick<Remark, "isDrafted"> & { readonly simulation: SimulationReport };

/** Says in one line what was checked of a drafted simulation, and unfolds to the details. */
export const SimulationLabel = ({ isDrafted, simulation: { summary, details } }: SimulationProps): JSX.Element => (
  <details class="draft-label" onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: "nearest" })}>
    <summary>
      {isDrafted && `${draftedLabel}. `}
      <span {...rendered(summary)} />
    </summary>
    <div {...rendered(`<p>${details.join("</p><p>")}</p>`)} />
  </details>
);
