// The clock by which every run plays: in the player, on the stage, in a chart and in a meeting.
import { useEffect, useRef, useState } from "preact/hooks";
import { prefersReducedMotion } from "./reduced-motion";

/**
 * Calls `tick` on each frame with the milliseconds since the last, for as long as it returns true. A hidden tab has no
 * frames, so the next tick reports the whole gap. Returns the function that stops.
 */
export function startTicker(tick: (elapsedMs: number) => boolean): () => void {
  let isStopped = false;
  let before = performance.now();
  let frame = requestAnimationFrame(function advance(now) {
    // The first frame may have begun before the ticker did.
    const elapsedMs = Math.max(now - before, 0);
    before += elapsedMs;
    if (tick(elapsedMs) && !isStopped) frame = requestAnimationFrame(advance);
  });
  return () => {
    isStopped = true;
    cancelAnimationFrame(frame);
  };
}

/** Waits between two steps of a run. This needs no frames, so it also ends in a hidden tab. Returns its canceller. */
export function after(delayMs: number, act: () => void): () => void {
  const timer = setTimeout(act, delayMs);
  return () => clearTimeout(timer);
}

/**
 * Plays the animation that `key` identifies. Returns its progress from 0 to 1, and a function that ends it. A speed of
 * 0 pauses it, and with reduced motion it is over from the start.
 */
export function useProgress(key: unknown, durationMs: number, speed: number): readonly [number, () => void] {
  const [played, setPlayed] = useState({ key, progress: 0 });
  const progress = durationMs === 0 || prefersReducedMotion() ? 1 : played.key === key ? played.progress : 0;
  const isRunning = progress < 1 && speed > 0;
  const rate = useRef(speed);
  rate.current = speed;
  const reach = (next: number): void =>
    setPlayed((before) => (before.key === key && before.progress >= next ? before : { key, progress: next }));
  useEffect(() => {
    if (!isRunning) return undefined;
    let reached = progress;
    return startTicker((elapsedMs) => {
      reached = Math.min(reached + (elapsedMs * rate.current) / durationMs, 1);
      reach(reached);
      return reached < 1;
    });
  }, [key, isRunning]);
  return [progress, () => void (progress < 1 && reach(1))];
}
