// Renders a session's first screen as HTML, from the components that the page script later attaches to.
import { renderToString } from "preact-render-to-string";
import type { CoverFor, OverviewContent } from "../reading/page/overview";
import { withArticleSteps } from "../reading/path/article-steps";
import { composePage } from "../reading/path/compose-page";
import { outlineOf } from "../reading/path/outline";
import { type PathProgress, resumeStep } from "../reading/path/progress";
import type { LabPlace } from "../reading/route/route";
import type { Session } from "../reading/session/session";
import { loadingForward, overviewBarText, PathBar } from "./path-bar";
import { overviewSlots } from "./slots";

/** The HTML of the built-in guides' pictures, by `coverKey`. The build draws them. */
export type Covers = Readonly<Record<string, string>>;

export const coverKey = ({ lab, scenario, moment, step }: LabPlace): string => [lab, scenario, moment, step].join("/");

export function prerenderOverview(progress: PathProgress, covers: Covers, zone: string): OverviewContent {
  const cover: CoverFor = (target) => covers[coverKey(target)];
  return {
    zone,
    cover,
    slots: (context) => {
      const path = withArticleSteps(composePage(context.full, progress), {}, progress);
      const slots = overviewSlots({ ...context, progress, path, pdfs: {} });
      return (name) => renderToString(slots[name]);
    },
  };
}

/** If a step is open, its empty frame hides the overview, which would otherwise flash before the step has loaded. */
export function prerenderBar(session: Session, progress: PathProgress): string {
  const path = withArticleSteps(composePage(outlineOf(session), progress), {}, progress);
  const step = resumeStep(path.steps, progress);
  if (!step) return "";
  const { label, hint } = overviewBarText(path, progress, step);
  const { isOpen } = progress;
  return renderToString(
    <div class={isOpen ? "path open" : "path"}>
      {isOpen && <div class="path-body" />}
      <PathBar forward={isOpen ? loadingForward : { label, act: () => {} }}>
        <p class="path-hint">{!isOpen && hint}</p>
      </PathBar>
    </div>,
  );
}
