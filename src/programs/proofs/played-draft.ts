// Plays a draft's scenarios, and tells its runs in plain sentences, for the model that is to mend or review it.
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { formatPhrase } from "#simulator/views/presenter";
import { narrationOf } from "./transcript";

export type PlayedRun = Pick<Clip, "lab" | "setup" | "run">;

export function playScenario(lab: Lab, scenario: Scenario): PlayedRun {
  const setup = setupFor(lab, scenario);
  const run = openScenario(lab, scenario, setup);
  new ScriptRunner(scenario).prepare(run);
  return { lab, setup, run };
}

/** Returns one sentence for each step up to state `to`, and then one for each violation so far. */
export function tell(played: PlayedRun, to = played.run.length): readonly string[] {
  const { lab, run } = played;
  const harms = run
    .violations()
    .filter(({ step }) => step <= to)
    .map(({ property, step }) => formatPhrase(lab.presenter.violation(property, run, step), lab.presenter));
  return [...narrationOf({ ...played, to }, 0).slice(0, to), ...harms].map((sentence) => sentence.trim());
}

/** Returns a run as one line of a finding. */
export const tellInLine = (played: PlayedRun, to = played.run.length): string =>
  tell(played, to)
    .map((sentence, at) => (at < to ? `(${at + 1}) ${sentence}` : `Result: ${sentence}`))
    .join(" ");
