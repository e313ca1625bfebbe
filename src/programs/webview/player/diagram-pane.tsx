// The diagram: an animated drawing of the system's current state, overlaid with stationary elements for pointer and
// keyboard input.
import type { JSX } from "preact";
import { useContext, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Move } from "#simulator/lab-kit/contract/contract";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import { beatMotion } from "#simulator/lab-kit/story/keyframes";
import { crossFade, type DiagramAnimation } from "#simulator/views/diagram/animation";
import { lerp } from "#simulator/views/draw/geometry";
import { HitTargetsView } from "#simulator/views/diagram/hit-targets-view.tsx";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import type { Frame } from "#simulator/views/diagram/frame";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import type { InteractionHandlers, SelectionTarget } from "#simulator/views/selection";
import { prefersReducedMotion } from "../platform/reduced-motion";
import { useProgress } from "../platform/ticker";
import { useSize } from "../ui/use-size";
import { AnimatedShapes } from "./animated-shapes";
import { submitAnswer } from "./asking/asking";
import { clickActionsOf, moveSourceOf } from "./clicks";
import { FirstLayoutContext, fitDiagramToPane, stageStyle } from "./first-layout";
import { MarkKey } from "./mark-key";
import type { Playhead } from "./playhead";
import { recordingOf } from "./state/player-state";
import { finishAnimation, animateMove, animationOf } from "./state/animation";
import { framingOf, keyframeAt, type KeyframeOptions } from "./story/keyframe-at";
import { storyOf } from "./story/story";
import { type Pacing, useStillBeat } from "./story/beat-timers";
import { useKeyframe } from "./story/use-keyframe";
import { useIsChangingRapidly } from "./use-deferred";
import { soleOwnerAt } from "./turn/live-buttons";
import { RequestRow } from "./turn/request-row";
import { useDiagramKeyNavigation } from "./use-stage-keys";

interface AnimationProps extends Pacing {
  readonly context: RenderContext;
  readonly playhead: Playhead;
}

interface DiagramPaneProps extends AnimationProps {
  readonly showsLegend: boolean;
  readonly namesMarks: boolean;
  readonly hovered: SelectionTarget | undefined;
  readonly take: (move: Move) => void;
}

export function DiagramPane(props: DiagramPaneProps): JSX.Element {
  const { hovered, take, showsLegend, namesMarks, ...animation } = props;
  const { state, setState, context } = animation;
  const { presenter } = context;
  const firstLayout = useContext(FirstLayoutContext);
  const [ref, pane] = useSize<HTMLDivElement>(firstLayout?.pane ?? { width: 0, height: 0 });
  const { size, scale } = useMemo(() => fitDiagramToPane(pane, firstLayout), [pane]);
  const { stop, keys } = useDiagramKeyNavigation(ref);
  const focus = hovered?.kind === "node" ? hovered.node : undefined;
  const options = useMemo(() => ({ presenter, size, showsLegend, focus }), [presenter, size, showsLegend, focus]);
  // Laying out the diagram is the slowest part of the first paint, so it waits until the pane has been measured.
  const diagram = useKeyframe(state, pane.width > 0 ? options : undefined);
  const clickActions = useMemo(() => diagram && clickActionsOf(state, presenter), [diagram]);
  const source = moveSourceOf(state);
  const requests = presenter.alone && (
    <RequestRow {...{ source, scale, take }} owners={[soleOwnerAt(source, presenter)]} width={pane.width} />
  );
  const key = namesMarks && <MarkKey {...{ diagram, presenter }} />;
  if (!diagram || !clickActions)
    return (
      <>
        <div class="pane stage-pane" ref={ref} />
        {requests}
        {key}
      </>
    );
  const gestures: InteractionHandlers = {
    ...context.gestures,
    act: (subject, anchor) => {
      const direct = clickActions.direct(subject);
      if (!direct) context.gestures?.act?.(subject, anchor);
      else if (direct.kind === "move") take(direct.move);
      else setState((prev) => animateMove(prev, (from) => submitAnswer(from, recordingOf(from), direct.answer)));
    },
  };
  // The diagram marks the current step itself, so only the user's own selection is outlined.
  const highlights = hovered === undefined && state.selected?.isAutomatic === true ? undefined : context.highlights;
  const placement = stageStyle(pane, { size, scale }, firstLayout);
  return (
    <>
      <div class="pane stage-pane" ref={ref}>
        <div class="stage" style={placement} role="group" aria-label="Nodes and messages" {...keys}>
          <Drawing {...animation} diagram={diagram} options={options} />
          <HitTargetsView
            diagram={diagram}
            context={{ ...context, highlights, gestures }}
            actions={clickActions}
            selected={state.selected}
            stop={stop}
          />
        </div>
      </div>
      {requests}
      {key}
    </>
  );
}

/** The last frame on screen, from which the next animation starts. */
interface RenderedDiagram {
  readonly diagram: Keyframe;
  readonly cursor: number;
  readonly shapes: Frame;
  readonly isAtRest: boolean;
}

/** Re-renders on every animation frame, without re-rendering its parents. */
function Drawing(
  props: AnimationProps & { readonly diagram: Keyframe; readonly options: KeyframeOptions },
): JSX.Element {
  const { state, setState, speed, playhead, diagram, options } = props;
  const { tints } = props.context;
  const { size } = diagram;
  const lastRendered = useRef<RenderedDiagram | undefined>(undefined);
  const isScrubbing = useIsChangingRapidly(state.cursor);
  const beat = animationOf(state);
  const animation = useMemo((): DiagramAnimation | undefined => {
    const before = lastRendered.current;
    if (before?.diagram.size !== size || prefersReducedMotion()) return undefined;
    if (!beat)
      return isScrubbing || (before.isAtRest && before.diagram === diagram)
        ? undefined
        : crossFade(before.shapes, diagramShapes(diagram));
    const start = before.cursor === beat.from ? before.diagram : keyframeAt({ ...state, cursor: beat.from }, options);
    return beatMotion(storyOf(state), beat, [start, diagram], framingOf(state, options));
  }, [beat ?? diagram, size]);
  const [progress] = useProgress(animation, animation?.duration ?? 0, speed);
  const isOver = !animation || progress === 1;
  useStillBeat(props, !animation);
  useLayoutEffect(() => {
    if (animation && isOver && beat) setState((prev) => (prev.animation === beat ? finishAnimation(prev) : prev));
  }, [isOver, beat]);
  useLayoutEffect(() => playhead.dispatch(beat && !isOver ? lerp(beat.from, beat.to, progress) : undefined));
  useLayoutEffect(() => () => playhead.dispatch(undefined), []);
  const shapes = isOver ? diagramShapes(diagram) : animation.frame(progress * animation.duration);
  lastRendered.current = { diagram, shapes, cursor: state.cursor, isAtRest: isOver };
  return (
    <svg
      class="scene"
      width={size.width}
      height={size.height}
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={diagram.description || "Nodes"}
    >
      <AnimatedShapes shapes={shapes} tints={tints} />
    </svg>
  );
}
