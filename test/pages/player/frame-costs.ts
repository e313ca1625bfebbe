// Measures the main thread's CPU time per animation frame, from a Chromium trace.
import type { Browser, Page } from "playwright-core";

interface TraceEntry {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** The start and wall-clock duration, and the duration in thread time, in microseconds. */
  readonly ts: number;
  readonly dur?: number;
  readonly tdur?: number;
}

/** Returns each frame's main-thread CPU time in milliseconds: all tasks from one animation callback to the next. */
function frameCosts(entries: readonly TraceEntry[]): readonly number[] {
  const callbacks = entries.filter(({ name }) => name === "FireAnimationFrame");
  const tasks = entries
    .filter(({ name, pid, tid }) => name === "RunTask" && pid === callbacks[0]?.pid && tid === callbacks[0].tid)
    .toSorted((a, b) => a.ts - b.ts);
  const costs: number[] = [];
  for (const { ts, dur = 0, tdur = 0 } of tasks) {
    const startsFrame = callbacks.some((callback) => callback.ts >= ts && callback.ts < ts + dur);
    costs.push((startsFrame ? 0 : (costs.pop() ?? 0)) + tdur / 1000);
  }
  return costs;
}

export async function traceFrames(
  browser: Browser,
  page: Page,
  during: () => Promise<void>,
): Promise<readonly number[]> {
  await browser.startTracing(page, { categories: ["devtools.timeline", "disabled-by-default-devtools.timeline"] });
  await during();
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { readonly traceEvents: TraceEntry[] };
  return frameCosts(traceEvents).toSorted((a, b) => a - b);
}

export function reportFrames(what: string, costs: readonly number[]): void {
  const percentile = (share: number): string => (costs[Math.ceil(costs.length * share) - 1] ?? Number.NaN).toFixed(1);
  console.log(
    `${what}, ${costs.length} frames. Main thread per frame: median ${percentile(0.5)} ms, ` +
      `95th percentile ${percentile(0.95)} ms (target: under 8 ms), longest ${percentile(1)} ms (target: under 50 ms).`,
  );
}
