// Idle callbacks. Falls back to a timer in WebKit, which lacks `requestIdleCallback`.

/** The length of the idle period that the fallback timer reports: half a frame. */
const sliceMs = 8;

/** Calls `work` in the next idle period, or after `timeout` milliseconds. Returns a function that cancels the call. */
export function whenIdle(work: (deadline: IdleDeadline) => void, timeout: number): () => void {
  if (typeof requestIdleCallback === "function") {
    const handle = requestIdleCallback(work, { timeout });
    return () => cancelIdleCallback(handle);
  }
  const timer = setTimeout(() => {
    const end = performance.now() + sliceMs;
    work({ didTimeout: true, timeRemaining: () => Math.max(end - performance.now(), 0) });
  });
  return () => clearTimeout(timer);
}
