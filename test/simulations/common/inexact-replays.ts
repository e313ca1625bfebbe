// Checks that a replay with no rule changed is the same run.
import { deepEqual } from "#simulator/kernel/canonical";
import { replaySteps } from "#simulator/lab-kit/story/replay-steps";
import type { ScenarioRun } from "#simulator/lab-kit/story/story";

/** Returns the ways of replaying that change an action, a time or a random choice among the first `length` steps. */
export function inexactReplays(played: ScenarioRun, length = played.run.length): readonly string[] {
  const steps = played.run.steps.slice(0, length);
  return (["when due", "at once", "last"] as const).filter(
    (additions) => !deepEqual(replaySteps(played, played.setup.off, { additions, length }).run.steps, steps),
  );
}
