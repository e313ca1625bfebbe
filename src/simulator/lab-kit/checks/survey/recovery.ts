// The last part of a survey: long runs in free play, whose faults are then healed. Each must stay safe and finish its
// work. A simulation promises that only by declaring its assumptions.
import { brokenAssumptions } from "#simulator/kernel/assumptions";
import type { Lab } from "../../lab";
import { type Claims, isExcused } from "./claims";
import { distinctSetups, isFault } from "./configurations";
import type { RecoveryFinding } from "./findings";
import { scenarioGoalSetups } from "./goals";
import { HostileRun, startingScenarios, unfinishedWork } from "./hostile-run";

const SCENARIO_RUNS = 12;
/** The number of runs that lose a node, for each combination of features. */
const SURVIVOR_RUNS = 8;
/** A stalled run is shown for this many steps after the repairs. */
const STALL_STEPS_SHOWN = 60;

function judge(hostile: HostileRun, losesNode: boolean): RecoveryFinding | undefined {
  if (losesNode) hostile.outage();
  else hostile.attack();
  hostile.heal(losesNode);
  const { turn, healedAt } = hostile;
  const { run, setup } = turn;
  const [violation] = run
    .violations()
    .filter(({ property, step }) => !isExcused(run, property, step))
    .toSorted((a, b) => a.step - b.step);
  if (violation)
    return { kind: "recovery", setup, property: violation.property, steps: run.steps.slice(0, violation.step) };
  const stall = brokenAssumptions(run, run.length).length === 0 ? unfinishedWork(turn) : undefined;
  const steps = run.steps.slice(0, healedAt + STALL_STEPS_SHOWN);
  return stall === undefined ? undefined : { kind: "recovery", setup, property: "recovery", steps, stall };
}

/** Yields the outcome of each run. If the goals are claimed despite a crash, further runs lose a node. */
export function* playHealedRuns(lab: Lab, claims: Claims): Generator<RecoveryFinding | undefined, void, void> {
  if (!lab.statesAssumptions || startingScenarios(lab).length === 0) return;
  for (let seed = 1; seed <= SCENARIO_RUNS; seed++) yield judge(new HostileRun(lab, seed), false);
  const { parameters: declared } = lab.liveness ?? {};
  if (!declared?.["crashes"]) return;
  const features = scenarioGoalSetups(lab, claims).map((setup) => ({
    ...setup,
    parameters: { ...setup.parameters, ...Object.fromEntries(Object.entries(declared).filter(([id]) => isFault(id))) },
  }));
  for (const { parameters } of distinctSetups(lab, features).filter(claims.covers))
    for (let seed = 1; seed <= SURVIVOR_RUNS; seed++) yield judge(new HostileRun(lab, seed, parameters), true);
}
