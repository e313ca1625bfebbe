// Chooses what to compute for a *finding*, one result of a numerical simulation (`study.ts`), and turns the output into
// a drawing. Pages, the terminal and preview images all draw findings this way.
import type { Drawing } from "#simulator/views/chart/drawing";
import { spansOf } from "#simulator/views/draw/rich-text";
import { drawTable } from "#simulator/views/chart/table-marks";
import type { Exhibit } from "#simulator/views/exhibits/exhibit";
import { describeExhibit, exhibitAsTable } from "#simulator/views/exhibits/exhibit-table";
import { readChart } from "./finding-chart";
import type { Study, StudyFinding, StudySettings } from "./study";
import { findingRequest } from "./study-curves";
import type { StudyPicture } from "./study-picture";
import type { StudyResult, StudyTask } from "./study-task";

export const openingSeed = ({ picture }: StudyFinding): number => picture?.seed ?? 1;

/** Returns the computation for a finding's initial view. `seeds` is the number of runs for each point of a chart. */
export function openingTask(
  study: Study,
  finding: StudyFinding,
  settings: StudySettings,
  { seeds, seed = openingSeed(finding) }: { readonly seeds: number; readonly seed?: number | undefined },
): StudyTask {
  if (finding.picture) return { picture: finding.id, settings, seed };
  const { at, over } = finding;
  return over ? { curve: findingRequest(study, { at, over }, settings, seeds) } : { exhibits: settings, seed };
}

/** Moves the table or chart that the finding names to the front, and keeps the order of the rest. */
export const orderExhibits = ({ exhibit }: StudyFinding, all: readonly Exhibit[]): readonly Exhibit[] =>
  exhibit === undefined
    ? all
    : all.toSorted((a, b) => Number(b.title.startsWith(exhibit)) - Number(a.title.startsWith(exhibit)));

/** Draws a study's illustration of one run. `previous` is the data from which its animation starts. */
export const pictureDrawing = (
  picture: StudyPicture<StudySettings, unknown>,
  data: unknown,
  previous?: unknown,
): Drawing => ({
  isPicture: true,
  isFluid: picture.isFluid,
  next: picture.next?.(data),
  card: picture.card?.(data),
  interim: picture.interim?.(data, previous),
  headline: picture.headline(data),
  description: picture.describe(data),
  table: picture.table(data),
  watches: picture.watches?.(data),
  draw: (view) => picture.draw(data, view.progress < 1 ? { ...view, previous } : view),
});

/** Draws a computed result. `settings` determine which x value a chart marks as current. */
export function drawResult(study: Study, finding: StudyFinding, settings: StudySettings, result: StudyResult): Drawing {
  if ("curve" in result) return readChart(study, finding, result.curve, settings);
  if ("picture" in result && finding.picture) return pictureDrawing(finding.picture, result.picture);
  const [exhibit] = "exhibits" in result ? orderExhibits(finding, result.exhibits) : [];
  if (!exhibit) throw new Error(`“${finding.title}” has nothing to draw.`);
  const table = exhibitAsTable(exhibit);
  return {
    headline: spansOf(exhibit.title),
    description: describeExhibit(exhibit),
    table,
    draw: (view) => drawTable(table, view),
  };
}
