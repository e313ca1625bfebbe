// Makes the moves of a picture that the reader would otherwise play, for a text that describes its result.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { after } from "../platform/ticker";
import { hasPlayback, type StudyState, withMove, withMoves } from "./study-state";
import type { ComputedDrawing } from "./use-drawings";

export interface Autoplay {
  /** The number of moves after which to stop. Any beyond it are taken back. */
  readonly moves: number;
  /** Whether to skip to the last frame, or to show each frame on the way there. */
  readonly pace: "result" | "playback";
}

/** How long a frame stays once its animation has ended, which is when its caption appears. */
const pauseMs = 2400;

/**
 * Returns whether moves remain to be made, and a function that stops making them. The reader's own move does so too,
 * until there is a new `autoplay`.
 */
export function useAutoplay(
  autoplay: Autoplay | undefined,
  state: StudyState,
  setState: (change: (now: StudyState) => StudyState) => void,
  picture: ComputedDrawing | undefined,
): readonly [isOn: boolean, stop: () => void] {
  const isWanted = autoplay !== undefined && hasPlayback(state);
  const [played, setPlayed] = useState(isWanted ? "" : undefined);
  const moves = state.input?.text ?? "";
  const followed = useRef(autoplay);
  useLayoutEffect(() => {
    // The moves with which a link opens are the reader's own.
    if (!isWanted || followed.current === autoplay) return;
    followed.current = autoplay;
    const kept = moves.slice(0, autoplay.moves);
    setPlayed(kept);
    if (kept !== moves) setState((now) => withMoves(now, kept));
  }, [autoplay]);
  const isOn = played === moves && moves.length < (autoplay?.moves ?? 0);
  const { drawing, run, motion } = picture ?? {};
  const isDue = isOn && drawing !== undefined && !run?.isStale;
  useEffect(() => {
    if (!isDue) return undefined;
    const { next } = drawing;
    if (!next) return setPlayed(undefined);
    return after(autoplay?.pace === "result" ? 0 : (motion?.durationMs ?? 0) + pauseMs, () => {
      setPlayed(played + next.move);
      setState((now) => withMove(now, next.move));
    });
  }, [isDue, played, autoplay?.pace]);
  return [isOn, () => setPlayed(undefined)];
}
