// Queries chrony for the error bound of this computer's clock. `chronyc` only reads from the local daemon.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import type { ClockReading } from "#simulator/lab-kit/charts/clock-reading";
import type { RunningProgram } from "../running";
import { parseChronyTracking } from "./tracking";

const timeoutMs = 5000;

export function queryClockErrorBound(): RunningProgram<ClockReading> {
  let stopped = false;
  let stop = (): void => {};
  const result = new Promise<ClockReading>((resolve, reject) => {
    const program = execFile(
      "chronyc",
      ["-c", "tracking"],
      { timeout: timeoutMs, maxBuffer: 10_000, windowsHide: true },
      (error, stdout) => {
        try {
          if (stopped) throw new Error("Stopped reading the clock.");
          if (error) throw new Error(explainFailure(error, existsSync("/run/systemd/timesync")));
          resolve(parseChronyTracking(stdout, Date.now() / 1000));
        } catch (problem) {
          reject(problem as Error);
        }
      },
    );
    stop = () => {
      stopped = true;
      // A process that failed to spawn has no pid, and killing it would signal our own process group.
      if (program.pid !== undefined) program.kill();
    };
  });
  return { result, stop: () => stop() };
}

/** Explains why chronyc failed. `timesyncd` says whether systemd-timesyncd manages the clock. */
export function explainFailure(
  { code, killed }: { readonly code?: unknown; readonly killed?: boolean },
  timesyncd: boolean,
): string {
  if (killed) return "chrony did not answer within five seconds.";
  if (code !== "ENOENT")
    return "chrony is installed but not responding, so the accuracy of this clock is unknown. Start chrony, then try again.";
  // timesyncd resets the kernel's `maxerror` to 0 at every correction (timesyncd-manager.c), so that is no bound.
  if (timesyncd)
    return "This clock is set by systemd-timesyncd, which does not report its accuracy. Install chrony to see it.";
  return "chrony is not installed. Only the figures of chrony can be read, not those of other software such as ntpd.";
}
