// A watchdog that kills the process if a function in the user's simulation hangs, or if its parent has ended.
import type fs from "node:fs";

interface WatchdogOptions {
  readonly path: string;
  /** One heartbeat counter per thread. See `Watchdog` in `call-guard.ts`. */
  readonly beats: Int32Array;
  readonly timeoutMs: number;
  readonly parentId: number;
  readonly lastWordsDescriptor: number;
}

/**
 * Runs in its own thread, because the others may hang. It is started from its source text, so it cannot refer to
 * anything else in this file.
 */
export function runWatchdog({ path, beats, timeoutMs, parentId, lastWordsDescriptor }: WatchdogOptions): void {
  const pollMs = 500;
  const last = Array.from(beats, () => ({ beat: 0, at: 0 }));
  setInterval(() => {
    // An orphan gets a new parent. Windows ends it instead.
    if (process.ppid !== parentId) process.kill(process.pid, "SIGKILL");
    const now = performance.now();
    for (const [thread, { beat, at }] of last.entries()) {
      const current = Atomics.load(beats, thread);
      if (current !== beat || current % 2 === 0) last[thread] = { beat: current, at: now };
      else if (now - at > timeoutMs) {
        const message = `One of its functions was still running after ${timeoutMs / 1000} s, so it was stopped.`;
        (require("node:fs") as typeof fs).writeSync(lastWordsDescriptor, `${path}: ${message}\n`);
        process.kill(process.pid, "SIGKILL");
      }
    }
  }, pollMs);
}
