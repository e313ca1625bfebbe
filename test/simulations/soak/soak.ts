// Judges hostile runs. The common test plays a few of each protocol, and `npm run soak` many.
import { errorMessage } from "#base/errors";
import { formatSteps, formatVerdicts } from "#programs/cli/run";
import { brokenAssumptions, excusesFor } from "#simulator/kernel/assumptions";
import { HostileRun, unfinishedWork } from "#simulator/lab-kit/checks/survey/hostile-run";
import type { Lab } from "#simulator/lab-kit/lab";
import { outlookOf, type Turn } from "#simulator/lab-kit/play/turn";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { accountText } from "#simulator/lab-kit/story/describe-state";
import { labs } from "#simulations/index";
import { drawnBoard } from "../drawn-board";

/** Drawing is the slowest part, so only this many states of a run are drawn, and only some runs are laid out. */
const DRAWN_STATES = 4;
const LAID_OUT_EVERY = 20;

function draw(turn: Turn, seed: number): void {
  const { from, cursor: last } = turn;
  for (let part = 1; part <= DRAWN_STATES && turn.lab.picture; part++)
    drawnBoard({ ...turn, cursor: from + Math.round(((last - from) * part) / DRAWN_STATES) }, true);
  if (seed % LAID_OUT_EVERY === 0) diagramOfRun(turn, { width: 900, height: 560 }, { live: true });
}

function problemsIn(turn: Turn): readonly string[] {
  const { run } = turn;
  const violated = run.violations().filter(({ property, step }) => excusesFor(run, property, step).length === 0);
  if (violated.length > 0) return violated.map(({ property }) => `violates “${property}”`);
  const work = brokenAssumptions(run, run.length).length === 0 ? unfinishedWork(turn) : undefined;
  return work === undefined ? [] : [`does not recover: ${work}`];
}

interface Trial {
  /** Undefined if the run threw before it began. */
  readonly turn: Turn | undefined;
  readonly problems: readonly string[];
}

export function playHostile(lab: Lab, seed: number): Trial {
  let hostile: HostileRun | undefined;
  try {
    hostile = new HostileRun(lab, seed);
    hostile.attack();
    hostile.heal();
    draw(hostile.turn, seed);
    return { turn: hostile.turn, problems: problemsIn(hostile.turn) };
  } catch (error) {
    return { turn: hostile?.turn, problems: [`throws: ${errorMessage(error)}`] };
  }
}

/** Plays the seeds from 1 to `runs`. Returns a line for each kind of problem, with its shortest run's seed. */
export function soak(lab: Lab, runs: number): readonly string[] {
  const failures = new Map<string, { seed: number; steps: number }[]>();
  for (let seed = 1; seed <= runs; seed++) {
    const { turn, problems } = playHostile(lab, seed);
    for (const problem of problems)
      failures.set(problem, [...(failures.get(problem) ?? []), { seed, steps: turn?.cursor ?? 0 }]);
  }
  return [...failures].map(([problem, found]) => {
    const [shortest] = found.toSorted((a, b) => a.steps - b.steps);
    return `${found.length} of ${runs}, such as --seed ${shortest!.seed}: ${problem}`;
  });
}

function describeRun(lab: Lab, seed: number): readonly string[] {
  const { turn, problems } = playHostile(lab, seed);
  if (!turn) return problems;
  const start = `${lab.id}/${turn.scenario.id}, taken over after step ${turn.from}`;
  const ending = [accountText(outlookOf(turn)), ...formatVerdicts(lab, turn.run)];
  return [start, ...formatSteps(lab, turn.run), ...ending, ...problems];
}

/** Prints the results, or one run if a seed is given. Returns whether there was no problem. */
export function reportSoak(ids: readonly string[], runs: number, seed: number | undefined): boolean {
  const unknown = ids.find((id) => !labs.some((lab) => lab.id === id));
  if (unknown !== undefined) throw new Error(`There is no protocol “${unknown}”.`);
  let isClean = true;
  for (const lab of labs.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
    if (seed !== undefined) {
      console.log(describeRun(lab, seed).join("\n"));
      continue;
    }
    const started = performance.now();
    const failures = soak(lab, runs);
    const seconds = ((performance.now() - started) / 1000).toFixed(1);
    console.log([`${lab.id}: ${runs} runs in ${seconds} s`, ...failures].join("\n  "));
    isClean &&= failures.length === 0;
  }
  return isClean;
}
