// The timers that advance a story from beat to beat.
import { useEffect, useLayoutEffect } from "preact/hooks";
import { captionOf, readingMsOf } from "#simulator/lab-kit/story/caption";
import { after } from "../../platform/ticker";
import { animationOf, finishAnimation } from "../state/animation";
import { isPlaying } from "../state/playback";
import type { StateProps } from "../state/player-state";
import { openingMs, playBeat } from "./playback";
import { storyOf } from "./story";

export interface Pacing extends StateProps {
  readonly speed: number;
}

/** Starts the next beat (the steps under one caption) whenever playback is on and the previous beat has ended. */
export function useNextBeat({ state, setState, speed }: Pacing): void {
  const isReady = isPlaying(state) && !animationOf(state);
  useEffect(() => {
    if (!isReady) return undefined;
    const delayMs = state.cursor === 0 ? openingMs(state) / speed : 0;
    return after(delayMs, () => setState((prev) => (isPlaying(prev) ? playBeat(prev) : prev)));
  }, [isReady, state.cursor]);
}

/** Ends a beat that is not animated: during playback, after enough time to read its caption; otherwise immediately. */
export function useStillBeat({ state, setState, speed }: Pacing, isStill = true): void {
  const { animation } = state;
  const beat = animationOf(state);
  useLayoutEffect(() => {
    if (!animation || (beat && !isStill)) return undefined;
    const finish = (): void => setState((prev) => (prev.animation === animation ? finishAnimation(prev) : prev));
    if (!beat?.isPaced) return finish();
    const { presenter } = state.lab;
    return after(readingMsOf(captionOf(storyOf(state), beat, presenter), presenter) / speed, finish);
  }, [animation, beat, isStill]);
}
