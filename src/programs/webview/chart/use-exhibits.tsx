// Computes a study's exhibits (tables, heat maps and small charts), and renders them for the main view and for the side
// panel.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { canonicalJson } from "#simulator/kernel/canonical";
import { orderExhibits } from "#simulator/lab-kit/charts/study-drawing";
import type { Exhibit } from "#simulator/views/exhibits/exhibit";
import { Palette } from "#simulator/views/tint";
import { Alert } from "../ui/alert";
import { ExhibitPane } from "../player/exhibit-pane";
import type { RealProgramPaneProps } from "./real-program-pane";
import { scopeOf, type StudyState } from "./study-state";
import { useStudyWork } from "./use-study-work";

interface RenderedExhibits {
  /** The exhibits for the main view. Undefined if the finding shows only a diagram or a chart there. */
  readonly leading: JSX.Element | undefined;
  readonly others: JSX.Element;
}

/** `Real` runs the study's real program. It wraps the exhibits that the program's results replace. */
export function useExhibits(
  state: StudyState,
  wantsAll: boolean,
  Real: ((props: RealProgramPaneProps) => JSX.Element) | undefined,
): RenderedExhibits {
  const { study, finding, settings, seed } = state;
  const tints = useMemo(() => new Palette(), [study, finding]);
  const leads = !finding.picture && (finding.exhibit !== undefined || !finding.over);
  const task = study.exhibits && (leads || wantsAll) ? { exhibits: settings, seed } : undefined;
  const { latest, share, failed } = useStudyWork(study, scopeOf(state), task);
  const all = orderExhibits(finding, latest && "exhibits" in latest.result ? latest.result.exhibits : []);
  const panes = (exhibits: readonly Exhibit[]): readonly JSX.Element[] =>
    exhibits.map((exhibit) => <ExhibitPane key={exhibit.title} exhibit={exhibit} tints={tints} />);
  const count = leads && finding.exhibit !== undefined ? 1 : all.length;
  const first = (
    <div class="exhibits">
      {panes(all.slice(0, count))}
      {share !== undefined && !latest && <p class="hint study-waiting">Computing…</p>}
      <Alert kind="problem" text={failed} />
    </div>
  );
  const withReal =
    study.real && Real ? (
      <Real key={canonicalJson(settings)} real={study.real} settings={settings} tints={tints}>
        {first}
      </Real>
    ) : (
      first
    );
  return leads
    ? { leading: withReal, others: <div class="exhibits">{panes(all.slice(count))}</div> }
    : { leading: undefined, others: withReal };
}
