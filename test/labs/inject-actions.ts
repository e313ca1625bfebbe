// Injects faults into a scenario that, unlike free play, keeps its settings and the rest of its plan.
import { parseInjection } from "../../src/cli/injection";
import { findMove } from "../../src/lab-kit/direct/find-move";
import { simulate } from "../../src/kernel/step-choosers";
import { actionTime } from "../../src/kernel/timing";
import { actionsOf, type LabPosition } from "../../src/lab-kit/moves/moves";
import type { ScriptRunner } from "../../src/lab-kit/runs/script-runner";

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
