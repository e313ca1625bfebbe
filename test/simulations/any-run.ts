// Generates runs as a user would: a scenario with occasional manual actions.
import { uniformIndex, keyedRandom, randomPurpose } from "#simulator/kernel/random";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { openScenario, type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";
import type { DisplayedRun } from "#simulator/lab-kit/runs/write-run";
import { actionTime } from "#simulator/kernel/timing";

/** Returns a run of up to `length` steps. The seed decides where the user intervenes, and how. */
export function anyRun(
  lab: Lab,
  scenario: Scenario,
  seed: number,
  length: number,
  overrides: SetupOverrides = {},
): DisplayedRun {
  const setup = setupFor(lab, scenario, overrides);
  const recording = openScenario(lab, scenario, setup);
  const course = new ScriptRunner(scenario);
  while (recording.length < length) {
    const chance = keyedRandom(seed, randomPurpose.which, recording.length);
    const enabled = recording.model.enabled(recording.last);
    const action =
      chance < 0.15
        ? enabled[uniformIndex(keyedRandom(seed, randomPurpose.fault, recording.length), enabled.length)]
        : undefined;
    if (action) course.interfered();
    const step = action ? { action, at: actionTime(recording.schedule, action) } : course.next(recording);
    if (!step) break;
    recording.append(step);
  }
  return { lab, scenario, setup, recording, step: Math.floor(recording.length / 2) };
}
