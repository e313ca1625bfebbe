// A simulation figure's still image.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import type { Presenter } from "#simulator/views/presenter";
import type { Study } from "#simulator/lab-kit/charts/study";
import { StaticDiagram } from "#simulator/views/diagram/shapes-view.tsx";
import { StaticSpaceTime, spaceTimeAltText } from "#simulator/views/static-space-time.tsx";
import type { FigureTarget, LabTarget } from "#programs/wire/run";
import { stillAt } from "../player/story/keyframe-at";
import { openTarget } from "../player/state/opening";
import { type PlayerState, recordingOf, withStory } from "../player/state/player-state";
import { runIndexOf } from "../player/state/selectors";
import { ExportedStudy, StudyPreview } from "../chart/study-preview";
import { useSize } from "../ui/use-size";

interface FigureProps {
  readonly lab: Lab | Study;
  readonly target: LabTarget;
  readonly view: FigureTarget["view"];
  /** The height of a diagram in pixels. */
  readonly height?: number | undefined;
  /** Replaces a protocol's own terms. */
  readonly presenter?: Presenter | undefined;
}

export function StaticFigureView({ lab, target, view, height, presenter }: FigureProps): JSX.Element {
  const [ref, { width }] = useSize<HTMLDivElement>({ width: 600, height: 300 });
  const props = { target, width };
  const still =
    lab.kind === "study" ? (
      <StudyPreview study={lab} height={height} {...props} />
    ) : (
      <RunStill {...{ lab, view, height, presenter }} {...props} />
    );
  return (
    <div class="still-place" ref={ref}>
      {still}
    </div>
  );
}

/** The figure for an exported file: rendered synchronously, and entirely as SVG. */
export function ExportedFigure({ lab, view, ...props }: FigureProps & { readonly width: number }): JSX.Element {
  if (lab.kind === "study") return <ExportedStudy study={lab} {...props} />;
  return <RunStill lab={lab} view={view} {...props} />;
}

interface RunProps extends FigureProps {
  readonly lab: Lab;
  readonly width: number;
}

/** Returns the index of the first hand-chosen event in a shared run, which is presumably why it was shared. */
function firstChosenEvent({ steps = [] }: LabTarget): number | undefined {
  const chosen = steps.findIndex((step) => typeof step !== "number");
  return chosen < 0
    ? undefined
    : steps.slice(0, chosen).reduce<number>((sum, step) => sum + (typeof step === "number" ? step : 1), 0);
}

/** Opens the run at the figure's key step or step. A figure that names neither shows the end of the run. */
function openFigure(lab: Lab, target: LabTarget): PlayerState {
  const state = openTarget(lab, target);
  const placed = target.moment !== undefined || target.step !== undefined;
  return { ...withStory(state, { asking: false, poster: false }), cursor: placed ? state.cursor : state.length };
}

function RunStill({
  lab,
  target,
  view,
  width,
  height = DIAGRAM_HEIGHT,
  presenter = lab.presenter,
}: RunProps): JSX.Element {
  const state = useMemo(() => openFigure(lab, target), [lab, target]);
  return (
    <>
      {/* A notice appears if a shared run can no longer be replayed in full. */}
      {state.notice !== undefined && <p class="still-notice">{state.notice.text}</p>}
      {view === "space-time" ? (
        <StaticSpaceTime
          trace={recordingOf(state)}
          presenter={presenter}
          state={state.cursor}
          width={width}
          selected={state.selected?.kind === "event" ? state.selected.event : firstChosenEvent(target)}
        />
      ) : (
        <DiagramFigure {...{ state, presenter, width, height }} />
      )}
    </>
  );
}

/** Below this width, in pixels, a diagram is scaled down instead of being laid out more tightly. */
const DIAGRAM_WIDTH_MIN = 336;
/** The stylesheet reserves the same height, so that the text does not move when the diagram arrives. */
const DIAGRAM_HEIGHT = 480;

function DiagramFigure({
  state,
  presenter,
  width,
  height,
}: {
  readonly state: PlayerState;
  readonly presenter: Presenter;
  readonly width: number;
  readonly height: number;
}): JSX.Element {
  const recording = recordingOf(state);
  const size = { width: Math.max(width, DIAGRAM_WIDTH_MIN), height };
  const diagram = stillAt(state, { presenter, size });
  // The diagram's own description covers only the state, so start its alt text with the step that led there.
  const step = spaceTimeAltText(recording, presenter, state.cursor, Math.max(state.cursor - 1, 0));
  return (
    <StaticDiagram
      diagram={{ ...diagram, description: `${step} ${diagram.description}` }}
      tints={runIndexOf(recording, presenter).extend(recording).tints}
    />
  );
}
