// A remark in the commentary that stands in for a missing PDF. It says where its passage is.
import type { JSX, Ref } from "preact";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { openingWords, type Remark, type Remarks } from "#reading/remarks/remark";
import { SimulationLabel } from "../drafted-notice";
import { RemarkWords, SymbolKey } from "./remark-view";
import { pacingOf } from "./use-remarks";

interface Props {
  readonly remark: Remark;
  readonly remarks: Remarks;
  /** Whether the pane shows its picture. */
  readonly isCurrent: boolean;
  /** Set if a link has led to it. */
  readonly target: Ref<HTMLLIElement> | undefined;
  readonly choose: () => void;
}

export const ListedRemark = ({ remark, remarks, isCurrent, target, choose }: Props): JSX.Element => (
  <li
    class="plan-remark"
    data-remark={remark.id}
    aria-current={isCurrent || undefined}
    {...(target && { ref: target, tabIndex: -1 })}
  >
    <h4 {...shadingIf(remark.isPrivate)}>
      <button type="button" onClick={choose}>
        {remark.scene.headline}
      </button>
    </h4>
    <p class="remark-place" {...shadingIf(remark.isPrivate)}>
      {remark.page ? `Page ${remark.page}, at` : "At"} “{openingWords(remark.fragments)}…”
    </p>
    <RemarkWords {...{ remark, choose }} pacing={pacingOf(remark)} />
    <SymbolKey {...{ remark, remarks }} />
    {remark.simulation && <SimulationLabel {...remark} simulation={remark.simulation} />}
  </li>
);
