// An *attack* is a run in which a design violates a property. It is plain data, so that a worker can send it.
import type { RunSetup } from "#simulator/kernel/model";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import type { Lab, Scenario } from "../lab";
import { type ReplayedRun, replaySteps } from "../story/replay-steps";
import { openScenario } from "../settings";
import { leftToItself } from "../story/continuations";
import type { ScenarioRun } from "../story/story";
import { type Design, offIn, type Repair, withRepair } from "./design";

export interface Attack {
  readonly setup: RunSetup;
  readonly steps: readonly NetStep<unknown>[];
  readonly property: string;
  /** The rule or proposal whose configuration the attack uses. */
  readonly target: string;
  /** Whether it is a scenario or a stored counterexample, rather than the result of a search. */
  readonly isStored: boolean;
}

/** Plays some steps in a scenario that plans nothing else. */
export function playSteps(lab: Lab, setup: RunSetup, steps: Attack["steps"]): ScenarioRun {
  const { script: _, ...first } = lab.scenarios[0] as Scenario;
  const scenario = { ...first, schedule: [], moments: [], predictions: [] };
  const run = openScenario(lab, scenario, setup);
  for (const step of steps) run.append(step);
  return { lab, scenario, setup, run };
}

export const violatedAt = (run: Recording, property: string): number | undefined =>
  run.violations().find((one) => one.property === property)?.step;

export interface Rematch {
  readonly original: ScenarioRun;
  /** If the attack is stopped, it ends with the last of the attack's steps that is still possible. */
  readonly replay: ReplayedRun;
  readonly isStopped: boolean;
}

function replayUnder(original: ScenarioRun, design: Design): ReplayedRun {
  const replay = replaySteps(original, offIn(original.lab, design), { additions: "last", awaitsReplies: true });
  return { ...replay, run: replay.run.fork(replay.spans.at(-1)?.[1] ?? 0) };
}

/** Replays an attack against a design with one more repair. */
export function rematch(lab: Lab, { setup, steps, property }: Attack, design: Design, repair: Repair): Rematch {
  const original = playSteps(lab, setup, steps);
  const fails = ({ run }: ScenarioRun): boolean => violatedAt(run, property) !== undefined;
  const replay = replayUnder(original, withRepair(lab, design, repair));
  if (fails(replay)) return { original, replay, isStopped: false };
  // A rival may only postpone the harm. If that follows the paper's rule too, it is due to another missing rule.
  const aftermath = leftToItself(replay);
  const papers = withRepair(lab, design, { ...repair, id: repair.rule.id });
  const isPostponed = fails(aftermath) && !fails(leftToItself(replayUnder(original, papers)));
  return { original, replay: isPostponed ? aftermath : replay, isStopped: !isPostponed };
}
