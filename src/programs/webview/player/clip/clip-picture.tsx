// Draws a clip at the position that its playback has reached.
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { type Reel, reelOf } from "#simulator/lab-kit/story/reel";
import type { Diagram } from "#simulator/views/diagram/diagram";
import type { HitTarget } from "#simulator/views/diagram/layout";
import { fitDiagram } from "#simulator/views/diagram/scale";
import type { Rect } from "#simulator/views/draw/geometry";
import type { Presenter } from "#simulator/views/presenter";
import { whenIdle } from "../../platform/idle";
import { useStore } from "../../platform/store";
import { useSize } from "../../ui/use-size";
import { AnimatedShapes } from "../animated-shapes";
import { MarkKey } from "../mark-key";
import { runIndexOf } from "../state/selectors";
import { useWatches } from "../watches";
import type { ClipPlayback } from "./clip-playback";

/** The reader's wish to play on from a state of a clip. */
export interface Takeover {
  readonly clip: Clip;
  readonly state: number;
  /** The part of the picture that they pressed. */
  readonly target?: HitTarget | undefined;
}

interface PictureProps {
  readonly playback: ClipPlayback;
  /** Draws the clip in another vocabulary. */
  readonly presenter?: Presenter;
  /** The names of the marks to light. */
  readonly lit?: readonly string[] | undefined;
  /** Called when the reader clicks a node, or a part of the picture that makes a move. */
  readonly takeOver?: ((takeover: Takeover) => void) | undefined;
}

/** How long laying out the next keyframe waits for an idle moment. */
const PREPARE_WITHIN_MS = 500;

export function ClipPicture({
  playback,
  lit,
  takeOver,
  presenter = playback.clip.lab.presenter,
}: PictureProps): JSX.Element {
  const { clip, stops } = playback;
  const [ref, pane] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const reel = useMemo(
    () => (pane.width > 0 ? reelOf(clip, fitDiagram(pane).size, presenter) : undefined),
    [clip, pane, presenter],
  );
  const { state, isMoving } = useStore(playback.status);
  const stop = stops.indexOf(state);
  useWatches(reel?.keyframe(stop).watches);
  useEffect(
    () => whenIdle(() => reel?.keyframe(Math.min(stop + 1, stops.length - 1)), PREPARE_WITHIN_MS),
    [reel, stop],
  );
  return (
    <div class="stage-picture" ref={ref} data-step={state} data-moving={isMoving || undefined}>
      {reel && <ReelDrawing {...{ playback, lit, reel, stop }} />}
      {reel && takeOver && !isMoving && (
        <TouchAreas keyframe={reel.keyframe(stop)} touch={(target) => takeOver({ clip, state, target })} />
      )}
      {presenter.legend?.dashed !== undefined && (
        <MarkKey diagram={reel?.keyframe(stop)} presenter={presenter} only="pending" />
      )}
    </div>
  );
}

interface TouchProps {
  readonly keyframe: Diagram;
  readonly touch: (target: HitTarget | undefined) => void;
}

/** Only a pointer needs these areas, because the keyboard has “Take the controls”. */
function TouchAreas({ keyframe: { size, nodes, targets }, touch }: TouchProps): JSX.Element {
  const area = ({ x, y, width, height }: Rect, target?: HitTarget): JSX.Element => (
    <rect x={x - width / 2} y={y - height / 2} {...{ width, height }} onClick={() => touch(target)} />
  );
  return (
    <svg class="touch-areas" viewBox={`0 0 ${size.width} ${size.height}`} aria-hidden="true">
      {nodes.map(({ anchor }) => area(anchor))}
      {targets.map((target) => area(target.rect, target))}
    </svg>
  );
}

/** Renders on every animation frame, without rendering its parents. */
function ReelDrawing(props: PictureProps & { readonly reel: Reel; readonly stop: number }): JSX.Element {
  const { playback, lit, reel, stop } = props;
  const { run, lab } = playback.clip;
  const position = useStore(playback.position);
  const { size, description } = reel.keyframe(stop);
  const { tints } = runIndexOf(run, lab.presenter).extend(run);
  return (
    <svg
      class="scene"
      {...size}
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={description || "Nodes"}
    >
      <AnimatedShapes shapes={reel.frame(position, position === stop ? lit : [])} tints={tints} />
    </svg>
  );
}
