// Checks that every fair run reaches the goals, and prints the runs that do not.
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { RunSetup } from "#simulator/kernel/model";
import type { Lab } from "#simulator/lab-kit/lab";
import {
  loopRaisesBallots,
  goalTitle,
  type LabLivenessResult,
  type LivenessCounterexample,
  livenessCounterexamples,
} from "#simulator/lab-kit/checks/liveness";
import { livenessOutcome, livenessScope, livenessVerdict } from "#simulator/lab-kit/checks/search-scope";
import { UsageError } from "../arguments";
import { formatSteps } from "../run";
import { formatSearchSummary } from "../timed-search";
import { type CheckEnvironment, type CheckReport, formatScope, formatStepCount, type Timed } from "./report";

const exitCodes = { holds: 0, fails: 1, incomplete: 2, bounded: 2 } as const;

export async function checkLiveness(
  lab: Lab,
  setup: RunSetup,
  bounds: SearchBounds,
  environment: CheckEnvironment,
): Promise<CheckReport> {
  if (!lab.liveness) throw new UsageError(`${lab.title} has no goal that every run should reach.`);
  return reportLiveness(lab, setup, await environment.liveness({ setup, bounds }), environment);
}

export function reportLiveness(
  lab: Lab,
  setup: RunSetup,
  [result, seconds]: Timed<LabLivenessResult>,
  { print }: CheckEnvironment,
): CheckReport {
  const declared = lab.build(setup).progress?.goals ?? [];
  const { states, depth, complete, boundsReached, prematureMax = null } = result;
  const searched = livenessScope(lab, setup, result);
  const verdict = livenessVerdict(lab, setup, result, "ids");
  const counterexamples = result.goals.map((goal) => ({ goal, runs: livenessCounterexamples(lab, setup, goal) }));
  const lines = counterexamples.flatMap(({ goal, runs }) => {
    const title = goalTitle(declared, goal);
    if (runs.length === 0) return complete && !goal.cutOffBy ? [`always reached: ${title}`] : [];
    return runs.flatMap((counterexample) => [
      `${headline(counterexample)}: ${title}`,
      ...formatLivenessCounterexample(lab, counterexample),
    ]);
  });
  for (const line of [
    `${lab.title}: ${formatSearchSummary(result, seconds)}`,
    ...formatScope(lab, searched),
    ...lines,
    verdict,
  ])
    print(line);
  const goals = result.goals.map(({ goals: ids, noWayOut, endless }) => ({
    goals: ids,
    noWayOut: noWayOut?.length ?? null,
    endless: endless ? { beginning: endless.beginning.length, loop: endless.loop.length } : null,
  }));
  const [example] = counterexamples.flatMap(({ goal, runs }) =>
    runs.map((counterexample) => ({
      ...counterexample,
      setup,
      title: `Not always reached: ${goalTitle(declared, goal)}`,
      caption: [describeEnding(counterexample)],
    })),
  );
  return {
    code: exitCodes[livenessOutcome(result)],
    json: { setup, states, depth, complete, seconds, goals, verdict, boundsReached, prematureMax, searched },
    ...(example && { example }),
  };
}

function headline({ run, repeatsFrom, isUnreachable }: LivenessCounterexample): string {
  if (isUnreachable) return "no run reaches the goal";
  return repeatsFrom === undefined
    ? `no longer reachable after ${formatStepCount(run.length)}`
    : "never reached in an endless run";
}

const stallSentence = "The run can stay here for ever: only a restart or a fault could follow.";
const ballotNote = (run: LivenessCounterexample["run"], repeatsFrom: number): string =>
  loopRaisesBallots(run, repeatsFrom) ? ", with higher numbers each time" : "";

function describeEnding({ run, repeatsFrom }: LivenessCounterexample): string {
  if (repeatsFrom === undefined) return "From here, the goal can no longer be reached, whatever happens next.";
  if (repeatsFrom === run.length) return stallSentence;
  return `The steps from ${repeatsFrom + 1} on repeat for ever${ballotNote(run, repeatsFrom)}.`;
}

/** Returns the steps of a counterexample, with the start of its loop marked. */
export function formatLivenessCounterexample(
  lab: Lab,
  { run, repeatsFrom }: LivenessCounterexample,
): readonly string[] {
  const lines = formatSteps(lab, run);
  if (repeatsFrom === undefined) return lines;
  if (repeatsFrom === run.length) return [...lines, `      ${stallSentence}`];
  return lines.toSpliced(
    repeatsFrom,
    0,
    `      The steps from here on repeat for ever${ballotNote(run, repeatsFrom)}:`,
  );
}
