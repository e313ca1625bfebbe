// Lays out the diagram for the player's current step. While nothing moves, it also lays out the one that playback will
// show next, so that the first beat after a pause starts without a hitch.
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import { whenIdle } from "../../platform/idle";
import { animationOf, play } from "../state/animation";
import { isPlaying } from "../state/playback";
import { isInspecting, type PlayerState, recordingOf, storyIn } from "../state/player-state";
import { useIsChangingRapidly } from "../use-deferred";
import { playBeat } from "./playback";
import { keyframeAt, type KeyframeOptions } from "./keyframe-at";
import { beatAtCursor, pauseAtCursor, showsPoster, storyOf } from "./story";

/** How long the next diagram waits for an idle period. */
const IDLE_TIMEOUT_MS = 1000;

interface PreparedKeyframe {
  readonly inputs: readonly unknown[];
  readonly length: number;
  readonly keyframe: Keyframe;
}

/** Returns everything that a diagram depends on. */
const inputsOf = (state: PlayerState, options: KeyframeOptions | undefined): readonly unknown[] => [
  options,
  recordingOf(state),
  storyIn(state)?.asking,
  storyIn(state)?.answers,
  state.cursor,
  storyOf(state).violations.join(),
  beatAtCursor(state)?.from,
  pauseAtCursor(state)?.kind,
  showsPoster(state),
  isInspecting(state),
];

/** Returns undefined, and lays out nothing, until there are `options`. */
export function useKeyframe(state: PlayerState, options: KeyframeOptions | undefined): Keyframe | undefined {
  const prepared = useRef<PreparedKeyframe | undefined>(undefined);
  const inputs = inputsOf(state, options);
  const keyframe = useMemo(() => {
    const ready = prepared.current;
    // A timer's ring depends on the steps that follow, so the run must not have grown either.
    const fits = ready?.length === state.length && ready.inputs.every((input, at) => input === inputs[at]);
    return fits ? ready.keyframe : options && keyframeAt(state, options);
  }, inputs);
  const isScrubbing = useIsChangingRapidly(state.cursor);
  // At the end of the run, the next beat would append steps to it.
  const hasNextBeat = state.cursor < recordingOf(state).length;
  const isAtRest = !isPlaying(state) && !animationOf(state) && !isScrubbing && !state.work;
  useEffect(() => {
    if (!options || options.focus !== undefined || !isAtRest || !hasNextBeat || isInspecting(state)) return undefined;
    return whenIdle(() => {
      const next = playBeat(play(state));
      if (next.cursor > state.cursor)
        prepared.current = {
          inputs: inputsOf(next, options),
          length: next.length,
          keyframe: keyframeAt(next, options),
        };
    }, IDLE_TIMEOUT_MS);
  }, [keyframe, isAtRest]);
  return keyframe;
}
