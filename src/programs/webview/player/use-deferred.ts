// Defers updates of text views to idle time while the user scrubs, so that the diagrams can update every frame.
import { whenIdle } from "../platform/idle";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

/** Changes less than this many milliseconds apart count as continuous scrubbing. */
const MOVEMENT_MS = 60;
/** The minimum time in milliseconds between updates while the user scrubs. */
const MIN_DELAY_MS = 150;
/** The approximate maximum age in milliseconds of the value shown. */
const MAX_DELAY_MS = 250;

/** Returns whether the last two changes of `value` came in quick succession. */
export function useIsChangingRapidly(value: unknown): boolean {
  const memory = useRef({ value, changed: 0, moving: false });
  if (memory.current.value !== value) {
    const at = performance.now();
    memory.current = { value, changed: at, moving: at - memory.current.changed < MOVEMENT_MS };
  }
  return memory.current.moving;
}

/**
 * Returns `value`, or a recent earlier value while it is changing rapidly. Only changes for which `moved` returns true
 * are deferred.
 */
export function useDeferred<T>(value: T, moved: (from: T, to: T) => boolean): T {
  const quick = useIsChangingRapidly(value);
  const memory = useRef({ value, shown: value, waiting: false });
  const [, draw] = useState(0);
  const mounted = useRef(true);
  const drawing = useRef<{ began: number; took: number }>({ began: 0, took: 0 });
  useEffect(
    () => () => {
      mounted.current = false;
    },
    [],
  );
  const now = memory.current;
  if (now.value !== value)
    memory.current = { ...now, value, shown: quick && moved(now.value, value) ? now.shown : value };
  useEffect(() => {
    const { shown, waiting } = memory.current;
    if (shown === value || waiting) return;
    memory.current.waiting = true;
    setTimeout(
      () =>
        whenIdleFor(drawing.current.took, MAX_DELAY_MS - MIN_DELAY_MS, () => {
          memory.current = { ...memory.current, shown: memory.current.value, waiting: false };
          drawing.current.began = performance.now();
          if (mounted.current) draw((count) => count + 1);
        }),
      MIN_DELAY_MS,
    );
  });
  // Measure the render time. The children have been rendered, and their layout effects have run.
  useLayoutEffect(() => {
    const { began } = drawing.current;
    if (began > 0) drawing.current = { began: 0, took: performance.now() - began };
  });
  return memory.current.shown;
}

/** Calls `callback` in an idle period of at least `needed` milliseconds, or after `latest` milliseconds at most. */
function whenIdleFor(needed: number, latest: number, callback: () => void): void {
  const until = performance.now() + latest;
  whenIdle((pause) => {
    if (pause.didTimeout || pause.timeRemaining() >= needed) callback();
    else whenIdleFor(needed, Math.max(until - performance.now(), 1), callback);
  }, latest);
}
