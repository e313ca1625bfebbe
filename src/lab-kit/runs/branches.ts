// Replays the branches of a saved run. A branch that no longer replays in full is reported by name, and keeps its saved
// steps so that saving again loses nothing.
import { canonicalJson } from "../../kernel/canonical";
import type { NetStep, Recording } from "../../kernel/recording";
import type { Lab } from "../lab";
import { type Replay, replayBranch } from "./replay";
import type { SavedRun, RunBranch, TimedStep } from "./run";

type Steps = readonly NetStep<unknown>[];

interface OpenedBranch extends RunBranch {
  readonly steps: Steps;
}

interface OpenedBranches {
  readonly branches: readonly OpenedBranch[];
  /** The id of the displayed branch. */
  readonly shown: number;
  /** The branches that replayed unchanged. Those that changed or exceeded the step budget have only their steps. */
  readonly recordings: ReadonlyMap<number, Recording>;
  /** One sentence for each change. */
  readonly changes: readonly string[];
}

/** The number of steps to replay immediately for branches that are not displayed. The rest are replayed when opened. */
const stepsAtOnce = 1_000;

/** Replays a run's branches. A run without forks has a single branch. */
export function replayBranches(lab: Lab, run: SavedRun, replay: Replay): OpenedBranches {
  const { branches: savedBranches = [], shown = 0 } = run;
  if (!savedBranches.some(({ id }) => id === shown)) {
    return savedBranches.length === 0
      ? singleBranch(replay, [])
      : singleBranch(replay, ["This run does not say which of its branches to show, so only one was opened."]);
  }
  const recordings = new Map([[shown, replay.recording]]);
  const branches: OpenedBranch[] = [];
  const changes: string[] = [];
  /** Each branch's saved steps from the start, and how many of them still replay. */
  const fullSteps = new Map<number, Steps>();
  const replayedLengths = new Map<number, number>();
  let stepBudget = stepsAtOnce;
  for (const branch of inOrder(savedBranches)) {
    const steps = branch.id === shown ? stepsOfDisplayedBranch(run, replay) : stepsFrom(branch, fullSteps);
    if (steps === undefined) {
      changes.push(`Branch “${branch.title}” cannot be opened: its parent branch is missing.`);
      continue;
    }
    const replayed =
      branch.id === shown
        ? { recording: replay.recording, changes: [] }
        : steps.length <= stepBudget
          ? replayBranch(lab, replay.scenario, replay.setup, { steps, check: branch.check })
          : undefined;
    if (branch.id !== shown) stepBudget -= steps.length;
    if (replayed?.changes.length === 0) recordings.set(branch.id, replayed.recording);
    else changes.push(...(replayed ? [`Branch “${branch.title}”: ${replayed.changes.join(" ")}`] : []));
    const parent = branches.find(({ id }) => id === branch.parent)?.id ?? null;
    const at =
      parent === null
        ? 0
        : commonPrefixLength(fullSteps.get(parent) ?? [], steps, Math.min(branch.at, replayedLengths.get(parent) ?? 0));
    fullSteps.set(branch.id, steps);
    replayedLengths.set(branch.id, replayed?.recording.length ?? steps.length);
    branches.push({ ...branch, parent, at, steps: steps.slice(at) });
  }
  return { branches, shown, recordings, changes };
}

const singleBranch = ({ scenario, recording }: Replay, changes: readonly string[]): OpenedBranches => ({
  branches: [{ id: 0, parent: null, at: 0, title: scenario.title, steps: [] }],
  shown: 0,
  recordings: new Map([[0, recording]]),
  changes,
});

/** Sorts parents before children, and removes duplicate ids. */
const inOrder = (branches: readonly RunBranch[]): readonly RunBranch[] =>
  [...new Map(branches.map((branch) => [branch.id, branch])).values()].sort((a, b) => a.id - b.id);

/**
 * Returns the saved steps, because child branches forked from them. If the file has only step counts, returns the
 * replayed steps.
 */
const stepsOfDisplayedBranch = ({ steps = [] }: SavedRun, { recording }: Replay): Steps => {
  const allSteps = steps.flatMap((step) =>
    typeof step === "number" || step.at === undefined ? [] : [toNetStep({ ...step, at: step.at })],
  );
  return allSteps.length === steps.length && steps.length > 0 ? allSteps : recording.steps;
};

/** Returns a branch's steps, including the prefix that it shares with its parent. */
function stepsFrom({ parent, at, steps = [] }: RunBranch, fullSteps: ReadonlyMap<number, Steps>): Steps | undefined {
  const branchSteps = steps.map(toNetStep);
  if (parent === null) return fullSteps.size === 0 ? branchSteps : undefined;
  const before = fullSteps.get(parent);
  return before && at >= 0 && at <= before.length ? [...before.slice(0, at), ...branchSteps] : undefined;
}

const toNetStep = ({ action, at, picks }: TimedStep): NetStep<unknown> =>
  picks === undefined ? { action, at } : { action, at, picks };

/** Returns the length of two branches' common prefix, up to `max`. */
function commonPrefixLength(one: Steps, other: Steps, max: number): number {
  let same = 0;
  while (
    same < max &&
    same < one.length &&
    same < other.length &&
    canonicalJson(one[same]?.action) === canonicalJson(other[same]?.action)
  )
    same++;
  return same;
}
