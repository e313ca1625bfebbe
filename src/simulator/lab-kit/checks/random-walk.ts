// Samples the states that a search visits.
import type { RunSetup } from "#simulator/kernel/model";
import { keyedRandom, randomPurpose, uniformIndex } from "#simulator/kernel/random";
import type { Recording } from "#simulator/kernel/recording";
import { simulate } from "#simulator/kernel/step-choosers";
import { actionTime } from "#simulator/kernel/timing";
import type { Lab } from "../lab";
import { runFromPath } from "./ablation";

const stepsMax = 60;

/** Plays a run in which every possible step is equally likely, whenever it falls due. */
export function randomWalk(lab: Lab, setup: RunSetup, seed: number): Recording {
  const anyStep = ({ model, last, length, schedule }: Recording) => {
    const actions = model.enabled(last);
    const action = actions[uniformIndex(keyedRandom(seed, randomPurpose.which, length), actions.length)];
    return action && { action, at: Math.max(actionTime(schedule, action), schedule.now) };
  };
  return simulate(runFromPath(lab, setup, []), anyStep, stepsMax);
}
