// Plays a run through the player's own state machine, without a browser, and returns every frame at which it pauses.
import { beatMotion } from "#simulator/lab-kit/story/keyframes";
import type { DiagramAnimation } from "#simulator/views/diagram/animation";
import type { Size } from "#simulator/views/draw/geometry";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import { submitAnswer } from "#programs/webview/player/asking/asking";
import { animateMove, animationOf, finishAnimation, play } from "#programs/webview/player/state/animation";
import { pause } from "#programs/webview/player/state/playback";
import { type PlayerState, recordingOf } from "#programs/webview/player/state/player-state";
import { type Headline, headlineOf } from "#programs/webview/player/story/headline";
import { hasNext, openingMs, playBeat } from "#programs/webview/player/story/playback";
import { framingOf, keyframeAt } from "#programs/webview/player/story/keyframe-at";
import { pauseAtCursor, showsPoster, storyOf } from "#programs/webview/player/story/story";

export interface FilmFrame {
  readonly state: PlayerState;
  readonly headline: Headline;
  readonly keyframe: Keyframe;
  /** The motion that leads to the frame; undefined if the player cuts to it. */
  readonly motion: DiagramAnimation | undefined;
}

/** Plays the prepared steps as a user would who presses Play at every stop and “Show me” at every question. */
export function filmOf(start: PlayerState, size: Size, framesMax = 200): readonly FilmFrame[] {
  const { presenter } = start.lab;
  const options = { presenter, size, showsLegend: false };
  const frames: FilmFrame[] = [];
  const show = (state: PlayerState): PlayerState => {
    const beat = animationOf(state);
    const before = frames.at(-1)?.keyframe;
    const keyframe = keyframeAt(state, options);
    const motion = beat && before && beatMotion(storyOf(state), beat, [before, keyframe], framingOf(state, options));
    frames.push({ state, keyframe, motion, headline: headlineOf(state, presenter) });
    const rested = finishAnimation(state);
    return beat && pauseAtCursor(rested) ? show(rested) : rested;
  };
  if (showsPoster(start)) show(start);
  let state = show(play(start));
  while (frames.length < framesMax && state.cursor < start.length) {
    const isAsked = pauseAtCursor(pause(state))?.kind === "question";
    if (!isAsked && !hasNext(state)) break;
    state = show(
      isAsked
        ? animateMove(pause(state), (from) => submitAnswer(from, recordingOf(from), undefined))
        : playBeat(play(state)),
    );
  }
  return frames;
}

/** Returns how long a film plays, without the time that the user takes at its stops. */
export const secondsOf = (frames: readonly FilmFrame[]): number =>
  frames.reduce(
    (sum, { motion, headline, state }) =>
      sum + (motion?.duration ?? (headline.kind === "opening" ? openingMs(state) : 0)),
    0,
  ) / 1000;
