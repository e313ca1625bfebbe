// A remark's chart while its switch is off: the same picture, with the settings that the switch names.
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { withFullStop } from "#base/text";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { type Switch, withSettingsOf } from "#reading/model/scene";
import type { Remark, Remarks } from "#reading/remarks/remark";
import type { RemarkPacing } from "../../pdf/remarks/remark-pacing";
import { WatchContext } from "../../player/watches";
import { useNarration } from "../../ui/narrate";
import { withBrokenRule } from "../notes/broken-rules";
import { PathScene } from "../path-scene";
import type { PaperProps } from "../step-props";

interface Props extends Pick<PaperProps, "paper" | "host" | "update"> {
  readonly remark: Remark;
  readonly remarks: Remarks;
  readonly rule: Switch;
  readonly pacing: RemarkPacing;
}

export function BrokenChartWords({ paper, remark, rule: { decisions, cause } }: Props): JSX.Element {
  const harm = `Without the rule${decisions ? `: ${withFullStop(decisions[1])}` : "."}`;
  useNarration(`${harm} ${cause ?? ""}`);
  return (
    <>
      <div class="remark" {...shadingIf(remark.isPrivate)}>
        <div>
          <p class="remark-harm">{harm}</p>
          <p>{cause}</p>
        </div>
      </div>
      <div class="walkthrough-controls">
        <button type="button" onClick={paper.actions.release}>
          Put the rule back
        </button>
      </div>
    </>
  );
}

export function BrokenChart({ host, update, remark, remarks, rule, pacing }: Props): JSX.Element {
  const scene = useMemo(() => withSettingsOf(remark.scene, rule), [remark, rule]);
  useEffect(() => void update((before) => withBrokenRule(before, rule)), [rule]);
  return (
    <div class="remark-picture">
      <WatchContext.Provider value={pacing.watches.dispatch}>
        <PathScene key={rule.id} path={remarks} {...{ host, scene }} isStill />
      </WatchContext.Provider>
    </div>
  );
}
