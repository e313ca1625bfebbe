// Draws the poster of every built-in simulation. The build bundles and runs this module (see posters.mjs).
import { runToEnd } from "#base/generators";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import type { Lab } from "#simulator/lab-kit/lab";
import { posterSvg } from "#simulator/lab-kit/story/poster-svg";
import type { Study } from "#simulator/lab-kit/charts/study";
import { drawResult, openingTask } from "#simulator/lab-kit/charts/study-drawing";
import { runStudyTask } from "#simulator/lab-kit/charts/study-task";
import { labs, studies } from "#simulations/index";
import { type Poster, posterSize } from "#programs/site/posters";
import { chartToSvg } from "#simulator/views/chart/chart-file";

/** Few enough for every build to compute. */
const seeds = 5;

/** Computes the first finding once. A card shows its poster at half size and has a heading of its own. */
function chartPoster(study: Study): (theme: keyof Poster) => string {
  const [finding] = study.findings;
  if (!finding) throw new Error(`${study.title} has nothing to put on a poster.`);
  const settings = resolveStudySettings(study, finding.at);
  const task = openingTask(study, finding, settings, {
    seeds: Math.min(seeds, study.seeds ?? seeds),
  });
  const drawing = drawResult(study, finding, settings, runToEnd(runStudyTask(study, task)));
  return (theme) =>
    chartToSvg(drawing, { size: posterSize, theme, title: study.title, showsHeadline: false, zoom: 1.3 });
}

function drawPoster(lab: Lab | Study): Poster {
  const draw =
    lab.kind === "study"
      ? chartPoster(lab)
      : (theme: keyof Poster): string => posterSvg(lab, { size: posterSize, theme });
  return { light: draw("light"), dark: draw("dark") };
}

export const simulationPosters = (): Readonly<Record<string, Poster>> =>
  Object.fromEntries([...labs, ...studies].map((lab) => [lab.id, drawPoster(lab)]));

export { guidePosters } from "./draw-guide-posters";
