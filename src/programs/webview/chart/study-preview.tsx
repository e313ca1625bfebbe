// A static chart of one finding (a result) of a study (an experiment over many runs), for embedding in text. It is
// computed in a worker, or synchronously for export.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { runToEnd } from "#base/generators";
import { chartSeedCount, defaultSeedCount, type Study } from "#simulator/lab-kit/charts/study";
import { drawResult, openingTask, orderExhibits } from "#simulator/lab-kit/charts/study-drawing";
import { type StudyResult, type StudyTask, runStudyTask } from "#simulator/lab-kit/charts/study-task";
import { drawStill } from "#simulator/views/chart/drawing";
import { group } from "#simulator/views/draw/marks";
import { MarksView } from "#simulator/views/draw/marks-view.tsx";
import { plainText } from "#simulator/views/draw/rich-text";
import { ExhibitBody } from "#simulator/views/exhibits/exhibit-view.tsx";
import { Palette } from "#simulator/views/tint";
import type { LabTarget } from "#programs/wire/run";
import { Alert } from "../ui/alert";
import { openStudy, scopeOf, type StudyState } from "./study-state";
import { useStudyWork } from "./use-study-work";

interface StillProps {
  readonly study: Study;
  readonly target: LabTarget;
  readonly width: number;
  /** The height of a thumbnail, which has no headline. */
  readonly height?: number | undefined;
}

/** Wider intervals could change a headline, so only a thumbnail averages over fewer seeds than the study's own page. */
function taskOf({ study, finding, settings, seed }: StudyState, thumbnailHeight: number | undefined): StudyTask {
  const seeds = thumbnailHeight === undefined ? chartSeedCount(study) : (study.seeds ?? defaultSeedCount);
  return openingTask(study, finding, settings, { seed, seeds });
}

/** The placeholder has this height too, so that the page does not jump when the chart arrives. */
const defaultHeight = ({ finding }: StudyState, width: number): number =>
  Math.min(finding.picture ? 634 : 480, width * 1.8);

export function StudyPreview({ study, target, width, height }: StillProps): JSX.Element {
  const state = useMemo(() => openStudy(study, target), [study, target]);
  const { latest, failed } = useStudyWork(state.study, scopeOf(state), taskOf(state, height));
  const result = latest?.result;
  const [exhibit] = result && "exhibits" in result ? orderExhibits(state.finding, result.exhibits) : [];
  return (
    <div class="exhibit" style={{ minBlockSize: `${exhibit ? 0 : (height ?? defaultHeight(state, width))}px` }}>
      {exhibit ? (
        <ExhibitBody exhibit={exhibit} tints={new Palette()} width={width} height={height} />
      ) : result ? (
        <Still {...{ state, result, width, height }} />
      ) : (
        failed === undefined && <p class="hint">Computing…</p>
      )}
      <Alert kind="problem" text={failed} />
    </div>
  );
}

/** Like `StudyPreview`, but synchronous and entirely SVG, for writing the chart to a file. */
export function ExportedStudy({ study, target, width, height }: StillProps): JSX.Element {
  const state = openStudy(study, target);
  return <Still {...{ state, width, height }} result={runToEnd(runStudyTask(state.study, taskOf(state, height)))} />;
}

function Still({
  state,
  result,
  width,
  height,
}: Pick<StillProps, "width" | "height"> & { readonly state: StudyState; readonly result: StudyResult }): JSX.Element {
  const drawing = drawResult(state.study, state.finding, state.settings, result);
  const size = { width, height: height ?? defaultHeight(state, width) };
  const showsHeadline = height === undefined;
  const inset = showsHeadline ? 12 : 0;
  const still = drawStill(
    drawing,
    { width: size.width - 2 * inset, height: size.height - 2 * inset },
    { showsHeadline },
  );
  const label = `${plainText(drawing.headline)} ${drawing.description}`;
  return <MarksView marks={group(still, { x: inset, y: inset })} size={size} label={label} />;
}
