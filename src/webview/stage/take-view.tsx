// Shows a take (a stretch of a run) with the player's own playback and animation: its picture, and a slider with a
// mark for each step.
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import { clamp, sum } from "../../base/numbers";
import { captionOf, readingMsOf } from "../../lab-kit/story/caption";
import { beatsOf, lineOf, type Take } from "../../lab-kit/story/take";
import { fitScene } from "../../views/scene/scale";
import { createPlayhead } from "../player/playhead";
import { Drawing } from "../player/scene-pane";
import { animationOf, play } from "../player/state/animation";
import { applyCommand, goTo } from "../player/state/keys";
import { openTake } from "../player/state/opening";
import type { PlayerState, StateProps } from "../player/state/player-state";
import { runIndexOf } from "../player/state/selectors";
import { prefersReducedMotion, usePlayback } from "../player/story/use-playback";
import { useShot } from "../player/story/use-shot";
import { IconButton } from "../ui/button";
import { useSize } from "../ui/use-size";
import { Caption } from "./frame";

/** Opens a take playing, or else at its end. */
export const startTake = (take: Take, plays: boolean): PlayerState =>
  plays && take.from < take.to && !prefersReducedMotion()
    ? play(openTake(take))
    : { ...openTake(take), cursor: take.to };

export const isResting = (state: PlayerState): boolean => !state.playing && !animationOf(state);

/** Returns the caption of the step that led to the cursor. The take's first state has none. */
export function captionAt(take: Take, cursor: number): string {
  const beat = beatsOf(take).find(({ to }) => to === cursor);
  return beat ? lineOf(take, beat) : "";
}

/** The player allows time for a reason under each caption, which the stage omits. A long take is faster still. */
const SPEED_MIN = 1.3;
const SPEED_MAX = 2.2;
const TAKE_MS = 14_000;

function speedOf(take: Take): number {
  const { presenter } = take.lab;
  const readingMs = sum(beatsOf(take).map((beat) => readingMsOf(captionOf(take, beat, presenter), presenter)));
  return clamp(readingMs / TAKE_MS, SPEED_MIN, SPEED_MAX);
}

interface PictureProps extends StateProps {
  readonly take: Take;
  /** The take that sets the speed, if another is played alongside. */
  readonly pace?: Take;
}

export function TakePicture({ take, pace = take, state, setState }: PictureProps): JSX.Element {
  const { lab, run } = take;
  const { presenter } = lab;
  const [ref, pane] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const options = useMemo(() => ({ presenter, size: fitScene(pane).size, showsLegend: false }), [presenter, pane]);
  const scene = useShot(state, pane.width > 0 ? options : undefined);
  const [speed, playhead] = useMemo(() => [speedOf(pace), createPlayhead()] as const, [pace]);
  const { tints } = runIndexOf(run, presenter).extend(run);
  usePlayback({ state, setState, speed });
  return (
    <div class="stage-picture" ref={ref} data-step={state.cursor}>
      {scene && <Drawing {...{ state, setState, speed, playhead, scene, options }} context={{ presenter, tints }} />}
    </div>
  );
}

interface TransportProps {
  readonly take: Take;
  readonly cursor: number;
  readonly isPlaying: boolean;
  readonly toggle: () => void;
  readonly seek: (cursor: number) => void;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export function Transport({ take, cursor, isPlaying, toggle, seek, children }: TransportProps): JSX.Element {
  const stops = useMemo(() => [take.from, ...beatsOf(take).map(({ to }) => to)], [take]);
  const position = stops.findLastIndex((stop) => stop <= cursor);
  const last = stops.length - 1;
  const icon = isPlaying ? "pause" : position === last ? "replay" : "play";
  const isDecision = (stop: number): boolean => stop === take.staging.decision?.at;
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
              aria-valuetext={`Step ${position} of ${last}. ${captionAt(take, cursor)}`}
              {...{ min: 0, max: last, value: position }}
              onInput={({ currentTarget }) => seek(stops[currentTarget.valueAsNumber] ?? take.to)}
            />
          </div>
        </>
      )}
      {children}
    </div>
  );
}

interface TakeProps extends StateProps {
  readonly take: Take;
  /** Replaces the caption. */
  readonly problem?: string | undefined;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export const TakeView = ({ take, state, setState, problem, children }: TakeProps): JSX.Element => (
  <>
    <TakePicture {...{ take, state, setState }} />
    <Caption>{problem ?? captionAt(take, state.cursor)}</Caption>
    <Transport
      take={take}
      cursor={state.cursor}
      isPlaying={state.playing}
      toggle={() => setState((prev) => applyCommand(prev, "toggle"))}
      seek={(cursor) => setState((prev) => goTo(prev, cursor))}
    >
      {children}
    </Transport>
  </>
);
