// The worker in which a new version of a workspace simulation first runs. A worker can always be terminated, whereas a
// webview that hangs can freeze the editor if they share a process.
import type { UserLabProblem } from "#programs/wire/lab";
import type { Sandbox, UserLab } from "#simulator/lab-kit/user-lab";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import { toTrialProblem } from "./trial-problem";

export type TrialMessage =
  /** The engine has loaded, so any further delay is due to the author's code. */
  | { readonly kind: "began" }
  /** A scenario begins, which restarts the time limit. */
  | { readonly kind: "scenario" }
  | { readonly kind: "runs" | "fails"; readonly problem: UserLabProblem | undefined };

export function runAndReportTrial(make: () => UserLab, sandbox: Sandbox | undefined): void {
  const post: (message: TrialMessage) => void = postMessage;
  post({ kind: "began" });
  try {
    const thrown = smokeTest(make(), () => post({ kind: "scenario" }));
    post({ kind: "runs", problem: thrown && toTrialProblem(thrown) });
  } catch (error) {
    post({ kind: "fails", problem: toTrialProblem(error, sandbox?.hasHalted()) });
  }
}
