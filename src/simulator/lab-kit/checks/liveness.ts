// Liveness checks of a simulation: the request, the search, and its counterexamples as runs.
import type { SearchAction } from "#simulator/checker/encoding/node-states";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import {
  searchLiveness,
  type GoalResult,
  type LassoRun,
  type LivenessResult,
} from "#simulator/checker/liveness/search-liveness";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import type { NetworkModel } from "#simulator/kernel/network";
import type { Recording } from "#simulator/kernel/recording";
import { runFromPath } from "./ablation";
import { type UserCodeFindings, collectUserCodeFindings } from "./user-code-findings";
import { boundPropertyId, trackBounds } from "./bound-tracking";
import type { Lab } from "../lab";

type Action = SearchAction<unknown, unknown>;
export type LabGoalResult = GoalResult<Action>;

export interface LabLivenessResult extends LivenessResult<Action>, UserCodeFindings {
  /** The ids of the settings in `Lab.bounds` that stopped a run before it reached a goal. */
  readonly boundsReached: readonly string[];
  /** The kinds of timeout that expired during the search, which decide the timing assumption behind the result. */
  readonly timeouts: { readonly fixed: boolean; readonly randomised: boolean };
}

/** A liveness request, as data that can be sent to a worker. */
export interface LivenessRequest {
  readonly goals: true;
  readonly setup: RunSetup;
  readonly bounds: SearchBounds;
  /** See `LivenessOptions.prematureStates`. */
  readonly prematureStates?: number;
}

/** A run that misses a goal. */
export interface LivenessCounterexample {
  readonly run: Recording;
  /** The index of the first step of the loop. Absent if the run ends in a dead end. */
  readonly repeatsFrom?: number;
  /** Set if no run reaches the goal, so that this one is only an example. */
  readonly isUnreachable?: true;
}

/** Returns the default for `prematureStates`. It is lower with ballot renumbering, whose state space has no bound. */
const prematureStatesFor = (renumbers: boolean): number => (renumbers ? 100_000 : 400_000);
/** The amount added to a search bound so that it no longer has any effect. */
const boundIncrease = 1000;

export function* searchLabLiveness(
  lab: Lab,
  { setup, bounds, prematureStates }: Omit<LivenessRequest, "goals">,
): Generator<SearchProgress, LabLivenessResult, void> {
  const boundIds = lab.bounds ?? [];
  const renumbers = usesBallotRenumbering(lab, setup);
  const lifted = boundIds.map((id) => {
    const parameters = { ...setup.parameters, [id]: Number(setup.parameters[id]) + boundIncrease };
    return [id, livenessModel(lab.build({ ...setup, parameters }))] as const;
  });
  const { renumber, ...packed } = packNetwork(trackBounds(livenessModel(lab.build(setup)), new Map(lifted)));
  const timeouts = { fixed: false, randomised: false };
  const timing: typeof packed.timing = (ids, step) => {
    const found = packed.timing?.(ids, step) ?? "timely";
    if (found === "fixed timeout") timeouts.fixed = true;
    else if (found === "timely" && step.action.type === "fire") timeouts.randomised = true;
    return found;
  };
  const result = yield* searchLiveness({ ...packed, timing, ...(renumbers && renumber && { renumber }) }, bounds, {
    boundIds: boundIds.map(boundPropertyId),
    stopAtGoals: true,
    prematureStates: prematureStates ?? prematureStatesFor(renumbers),
  });
  const cutOffBy = result.goals.flatMap((goal) => goal.cutOffBy ?? []);
  return {
    ...result,
    ...collectUserCodeFindings(lab),
    timeouts,
    boundsReached: boundIds.filter((id) => cutOffBy.includes(boundPropertyId(id))),
  };
}

/**
 * Whether the search renumbers ballots, which lets it follow runs past every bound. It does not if the user has lowered
 * a bound, because a renumbered run would then go on where the real one stops.
 */
export const usesBallotRenumbering = (lab: Lab, setup: RunSetup): boolean =>
  lab.build(setup).progress?.compared !== undefined &&
  (lab.bounds ?? []).every((id) => Number(setup.parameters[id]) >= Number(lab.liveness?.parameters[id] ?? 0));

/** Returns the model with its goals as the only properties, and without the fields that no goal depends on. */
export function livenessModel<S, M, I>(model: NetworkModel<S, M, I>): NetworkModel<S, M, I> {
  const { progress, protocol } = model;
  if (!progress) return { ...model, properties: [] };
  const on: typeof protocol.on = (state, event, env) => {
    const [after, ...effects] = protocol.on(state, event, env);
    return [progress.forget(after, env.self), ...effects];
  };
  return { ...model, properties: progress.goals, protocol: { ...protocol, on } };
}

/** Replays the counterexamples for a goal: the run to a dead end, then the endless run. */
export function livenessCounterexamples(
  lab: Lab,
  setup: RunSetup,
  { noWayOut, endless, instead }: LabGoalResult,
): readonly LivenessCounterexample[] {
  const replay = ({ beginning, loop }: LassoRun<Action>): LivenessCounterexample => ({
    run: runFromPath(lab, setup, [...beginning, ...loop]),
    repeatsFrom: runFromPath(lab, setup, beginning).length,
  });
  if (instead) return [{ ...replay(instead), isUnreachable: true }];
  return [...(noWayOut ? [{ run: runFromPath(lab, setup, noWayOut) }] : []), ...(endless ? [replay(endless)] : [])];
}

/** Whether the loop that starts at step `from` uses higher ballots on each iteration. */
export const loopRaisesBallots = ({ model, worlds, last }: Recording, from: number): boolean =>
  model.progress?.compared !== undefined && !deepEqual(worlds[from]?.nodes, last.nodes);

/** Returns the title of a goal, or of a group of alternatives. */
export const goalTitle = (
  properties: readonly { readonly id: string; readonly title: string }[],
  { goals }: Pick<GoalResult<never>, "goals">,
): string => {
  const titles = goals.map((goal) => properties.find(({ id }) => id === goal)?.title ?? goal);
  return titles.length === 1 ? (titles[0] ?? "") : titles.map((title) => `“${title}”`).join(" or ");
};
