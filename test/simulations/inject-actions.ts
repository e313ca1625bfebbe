// Injects faults into a scenario that, unlike free play, keeps its settings and the rest of its plan.
import { parseInjection } from "#programs/cli/injection";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { simulate } from "#simulator/kernel/step-choosers";
import { actionTime } from "#simulator/kernel/timing";
import { actionsOf, type LabPosition } from "#simulator/lab-kit/moves/moves";
import type { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";

/** Plays up to the last of these values of `--after`. */
export function injectActions(
  source: Pick<LabPosition, "lab" | "setup" | "run">,
  script: ScriptRunner,
  after: readonly string[],
): void {
  const { run } = source;
  for (const { afterStep, action: name } of after.map(parseInjection)) {
    simulate(run, () => script.next(run), afterStep);
    const at = { ...source, from: 0, cursor: run.length };
    for (const action of actionsOf(at, findMove(at, name)))
      run.append({ action, at: actionTime(run.schedule, action) });
    script.interfered();
  }
}
