// Animates moves of the cursor (the current position in the run). The cursor jumps to its target immediately, so that
// no other code waits for an animation. Only the drawing lags behind.
import { BEAT_EVENTS_MAX } from "#simulator/views/diagram/beats";
import { withPlayback } from "./playback";
import { type PlayerState, pastPoster } from "./player-state";

/** Returns the beat (the steps under one caption) being animated. Any other cursor move ends the animation. */
export const animationOf = ({ animation, cursor }: PlayerState): PlayerState["animation"] =>
  animation?.to === cursor ? animation : undefined;

export const finishAnimation = (state: PlayerState): PlayerState =>
  state.animation ? { ...state, animation: undefined } : state;

/** Applies `move`, and animates it as a single beat if it moves the cursor forward. */
export function animateMove(state: PlayerState, move: (prev: PlayerState) => PlayerState): PlayerState {
  const next = move(state);
  const beat = { from: Math.max(state.cursor, next.cursor - BEAT_EVENTS_MAX), to: next.cursor };
  return beat.to > state.cursor ? { ...pastPoster(next), animation: beat, told: beat } : next;
}

/** Plays from the cursor, up to state `until` if that is given. */
export const play = (state: PlayerState, until?: number): PlayerState => ({
  ...withPlayback(pastPoster(finishAnimation(state)), { kind: "play", until }),
  notice: undefined,
});
