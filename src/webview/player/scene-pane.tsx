// The scene: an animated drawing of the system's current state, overlaid with stationary elements for pointer and
// keyboard input.
import type { JSX } from "preact";
import { useContext, useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Move } from "../../lab-kit/public/contract";
import type { RenderContext } from "../../views/phrase-view";
import { beatMotion } from "../../lab-kit/story/shots";
import { crossFade, type SceneAnimation } from "../../views/scene/animation";
import { lerp } from "../../views/draw/geometry";
import { HitTargetsView } from "../../views/scene/hit-targets-view";
import { sceneShapes } from "../../views/scene/scene";
import type { Shape } from "../../views/scene/shapes";
import type { Shot } from "../../views/scene/shot";
import type { InteractionHandlers, SelectionTarget } from "../../views/selection";
import { useSize } from "../ui/use-size";
import { AnimatedShapes } from "./animated-shapes";
import { submitAnswer } from "./asking/asking";
import { clickActionsOf } from "./clicks";
import { FirstLayoutContext, fitSceneToPane, stageStyle } from "./first-layout";
import { MarkKey } from "./mark-key";
import type { Playhead } from "./playhead";
import { recordingOf } from "./state/player-state";
import { finishAnimation, animateMove, animationOf } from "./state/animation";
import { framingOf, shotAt, type ShotOptions } from "./story/shot-at";
import { storyOf } from "./story/story";
import { type Pacing, prefersReducedMotion, useStillBeat } from "./story/use-playback";
import { useShot } from "./story/use-shot";
import { useIsChangingRapidly } from "./use-deferred";
import { useSceneKeyNavigation } from "./use-stage-keys";

interface AnimationProps extends Pacing {
  readonly context: RenderContext;
  readonly playhead: Playhead;
}

interface ScenePaneProps extends AnimationProps {
  readonly showsLegend: boolean;
  readonly namesMarks: boolean;
  readonly hovered: SelectionTarget | undefined;
  readonly take: (move: Move) => void;
}

export function ScenePane(props: ScenePaneProps): JSX.Element {
  const { hovered, take, showsLegend, namesMarks, ...animation } = props;
  const { state, setState, context } = animation;
  const { presenter } = context;
  const firstLayout = useContext(FirstLayoutContext);
  const [ref, pane] = useSize<HTMLDivElement>(firstLayout?.pane ?? { width: 0, height: 0 });
  const { size, scale } = useMemo(() => fitSceneToPane(pane, firstLayout), [pane]);
  const { stop, ...keys } = useSceneKeyNavigation(ref);
  const focus = hovered?.kind === "node" ? hovered.node : undefined;
  const options = useMemo(() => ({ presenter, size, showsLegend, focus }), [presenter, size, showsLegend, focus]);
  // Laying out the scene is the slowest part of the first paint, so it waits until the pane has been measured.
  const scene = useShot(state, pane.width > 0 ? options : undefined);
  const clickActions = useMemo(() => scene && clickActionsOf(state, presenter), [scene]);
  const key = namesMarks && <MarkKey {...{ scene, presenter }} />;
  if (!scene || !clickActions)
    return (
      <>
        <div class="pane stage-pane" ref={ref} />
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
  // The scene marks the current step itself, so only the user's own selection is outlined.
  const highlights = hovered === undefined && state.selected?.isAutomatic === true ? undefined : context.highlights;
  const placement = stageStyle(pane, { size, scale }, firstLayout);
  return (
    <>
      <div class="pane stage-pane" ref={ref}>
        <div class="stage" style={placement} role="group" aria-label="Nodes and messages" {...keys}>
          <Drawing {...animation} scene={scene} options={options} />
          <HitTargetsView
            scene={scene}
            context={{ ...context, highlights, gestures }}
            actions={clickActions}
            selected={state.selected}
            stop={stop}
          />
        </div>
      </div>
      {key}
    </>
  );
}

/** The last frame on screen, from which the next animation starts. */
interface RenderedScene {
  readonly scene: Shot;
  readonly cursor: number;
  readonly shapes: readonly Shape[];
  readonly isAtRest: boolean;
}

/** Re-renders on every animation frame, without re-rendering its parents. */
export function Drawing(props: AnimationProps & { readonly scene: Shot; readonly options: ShotOptions }): JSX.Element {
  const { state, setState, speed, playhead, scene, options } = props;
  const { tints } = props.context;
  const { size } = scene;
  const lastRendered = useRef<RenderedScene | undefined>(undefined);
  const isScrubbing = useIsChangingRapidly(state.cursor);
  const beat = animationOf(state);
  const animation = useMemo((): SceneAnimation | undefined => {
    const before = lastRendered.current;
    if (before?.scene.size !== size || prefersReducedMotion()) return undefined;
    if (!beat)
      return isScrubbing || (before.isAtRest && before.scene === scene)
        ? undefined
        : crossFade(before.shapes, sceneShapes(scene));
    const start = before.cursor === beat.from ? before.scene : shotAt({ ...state, cursor: beat.from }, options);
    return beatMotion(storyOf(state), beat, [start, scene], framingOf(state, options));
  }, [beat ?? scene, size]);
  const time = useAnimationTime(animation, speed);
  const isOver = !animation || time >= animation.duration;
  useStillBeat(props, !animation);
  useLayoutEffect(() => {
    if (animation && isOver && beat) setState((prev) => (prev.animation === beat ? finishAnimation(prev) : prev));
  }, [isOver, beat]);
  useLayoutEffect(() =>
    playhead.dispatch(beat && !isOver ? lerp(beat.from, beat.to, time / animation.duration) : undefined),
  );
  useLayoutEffect(() => () => playhead.dispatch(undefined), []);
  const shapes = isOver ? sceneShapes(scene) : animation.frame(time);
  lastRendered.current = { scene, shapes, cursor: state.cursor, isAtRest: isOver };
  return (
    <svg
      class="scene"
      width={size.width}
      height={size.height}
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={scene.description || "Nodes"}
    >
      <AnimatedShapes shapes={shapes} tints={tints} />
    </svg>
  );
}

/** Returns the position in the animation, in milliseconds at normal speed. */
function useAnimationTime(animation: SceneAnimation | undefined, speed: number): number {
  const [elapsed, setElapsed] = useState({ animation, time: 0 });
  const rate = useRef(speed);
  rate.current = speed;
  useEffect(() => {
    if (!animation) return undefined;
    let time = 0;
    let before = performance.now();
    let frame = requestAnimationFrame(function tick(now) {
      time += Math.max(now - before, 0) * rate.current;
      before = now;
      setElapsed({ animation, time });
      if (time < animation.duration) frame = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(frame);
  }, [animation]);
  return elapsed.animation === animation ? elapsed.time : 0;
}
