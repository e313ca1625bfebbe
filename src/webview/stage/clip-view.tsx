// Shows a clip (a stretch of a run) with the player's own playback and animation: its picture, and a slider with a
// mark for each step.
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import { clamp, sum } from "../../base/numbers";
import { captionOf, readingMsOf } from "../../lab-kit/story/caption";
import { beatsOf, lineOf, type Clip } from "../../lab-kit/story/clip";
import { fitDiagram } from "../../views/diagram/scale";
import { createPlayhead } from "../player/playhead";
import { Drawing } from "../player/diagram-pane";
import { MarkKey } from "../player/mark-key";
import { animationOf, play } from "../player/state/animation";
import { applyCommand, goTo } from "../player/state/keys";
import { openClip } from "../player/state/opening";
import type { PlayerState, StateProps } from "../player/state/player-state";
import { runIndexOf } from "../player/state/selectors";
import { prefersReducedMotion, usePlayback } from "../player/story/use-playback";
import { useKeyframe } from "../player/story/use-keyframe";
import { IconButton } from "../ui/button";
import { useSize } from "../ui/use-size";
import { Caption } from "./frame";

/** Opens a clip playing, or else at its end. */
export const startClip = (clip: Clip, plays: boolean): PlayerState =>
  plays && clip.from < clip.to && !prefersReducedMotion()
    ? play(openClip(clip))
    : { ...openClip(clip), cursor: clip.to };

export const isResting = (state: PlayerState): boolean => !state.playing && !animationOf(state);

/** Returns the caption of the step that led to the cursor. The clip's first state has none. */
export function captionAt(clip: Clip, cursor: number): string {
  const beat = beatsOf(clip).find(({ to }) => to === cursor);
  return beat ? lineOf(clip, beat) : "";
}

/** The player allows time for a reason under each caption, which the stage omits. A long clip is faster still. */
const SPEED_MIN = 1.3;
const SPEED_MAX = 2.2;
const CLIP_MS = 14_000;

function speedOf(clip: Clip): number {
  const { presenter } = clip.lab;
  const readingMs = sum(beatsOf(clip).map((beat) => readingMsOf(captionOf(clip, beat, presenter), presenter)));
  return clamp(readingMs / CLIP_MS, SPEED_MIN, SPEED_MAX);
}

interface PictureProps extends StateProps {
  readonly clip: Clip;
  /** The clip that sets the speed, if another is played alongside. */
  readonly pace?: Clip;
}

export function ClipPicture({ clip, pace = clip, state, setState }: PictureProps): JSX.Element {
  const { lab, run } = clip;
  const { presenter } = lab;
  const [ref, pane] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const options = useMemo(() => ({ presenter, size: fitDiagram(pane).size, showsLegend: false }), [presenter, pane]);
  const diagram = useKeyframe(state, pane.width > 0 ? options : undefined);
  const [speed, playhead] = useMemo(() => [speedOf(pace), createPlayhead()] as const, [pace]);
  const { tints } = runIndexOf(run, presenter).extend(run);
  usePlayback({ state, setState, speed });
  return (
    <div class="stage-picture" ref={ref} data-step={state.cursor}>
      {diagram && (
        <Drawing {...{ state, setState, speed, playhead, diagram, options }} context={{ presenter, tints }} />
      )}
      {presenter.legend?.dashed !== undefined && <MarkKey {...{ diagram, presenter }} only="pending" />}
    </div>
  );
}

interface TransportProps {
  readonly clip: Clip;
  readonly cursor: number;
  readonly isPlaying: boolean;
  readonly toggle: () => void;
  readonly seek: (cursor: number) => void;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export function Transport({ clip, cursor, isPlaying, toggle, seek, children }: TransportProps): JSX.Element {
  const stops = useMemo(() => [clip.from, ...beatsOf(clip).map(({ to }) => to)], [clip]);
  const position = stops.findLastIndex((stop) => stop <= cursor);
  const last = stops.length - 1;
  const icon = isPlaying ? "pause" : position === last ? "replay" : "play";
  const isDecision = (stop: number): boolean => stop === clip.staging.decision?.at;
  return (
    <div class="stage-controls">
      {last > 0 && (
        <>
          <IconButton name={{ pause: "Pause", replay: "Replay", play: "Play" }[icon]} icon={icon} press={toggle} />
          <div class="stage-steps" style={{ "--played": position / last }}>
            {stops.map((stop, at) => (
              <i key={stop} class={isDecision(stop) ? "decision" : at <= position ? "played" : undefined} />
            ))}
            <input
              type="range"
              aria-label="Position in the run"
              aria-valuetext={`Step ${position} of ${last}. ${captionAt(clip, cursor)}`}
              {...{ min: 0, max: last, value: position }}
              onInput={({ currentTarget }) => seek(stops[currentTarget.valueAsNumber] ?? clip.to)}
            />
          </div>
        </>
      )}
      {children}
    </div>
  );
}

interface ClipProps extends StateProps {
  readonly clip: Clip;
  /** Replaces the caption. */
  readonly problem?: string | undefined;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export const ClipView = ({ clip, state, setState, problem, children }: ClipProps): JSX.Element => (
  <>
    <ClipPicture {...{ clip, state, setState }} />
    <Caption>{problem ?? captionAt(clip, state.cursor)}</Caption>
    <Transport
      clip={clip}
      cursor={state.cursor}
      isPlaying={state.playing}
      toggle={() => setState((prev) => applyCommand(prev, "toggle"))}
      seek={(cursor) => setState((prev) => goTo(prev, cursor))}
    >
      {children}
    </Transport>
  </>
);
