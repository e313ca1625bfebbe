// Liveness checking: whether a goal (a `reachable` property) stays reachable, and whether every fair run reaches it.
import { forEachStrongComponent } from "#base/strong-components";
import { type PackedModel, propertiesMax } from "../encoding/packed";
import type { SearchBounds } from "../search/bounds";
import type { SearchProgress } from "../search/exploration";
import { findFairLasso, type Lasso } from "./fair-lasso";
import { GraphExplorer, type SearchStats } from "./explore-graph";
import { type ShortestPaths, shortestPaths, unreachedDistance } from "./shortest-paths";
import type { StateGraph } from "./state-graph";

/** A lasso: a prefix followed by a loop that repeats for ever. The loop is empty if the run stalls. */
export interface LassoRun<A> {
  readonly beginning: readonly A[];
  readonly loop: readonly A[];
}

export interface GoalResult<A> {
  /** Property ids. Several mutually exclusive goals count as alternatives, any one of which is enough. */
  readonly goals: readonly string[];
  /** A shortest run to a dead end: a state from which none of the goals can be reached. */
  readonly noWayOut?: readonly A[];
  /** A fair run that misses the goals without entering a known dead end. */
  readonly endless?: LassoRun<A>;
  /** If no run reaches the goals, so that `noWayOut` is empty, a fair run that shows what happens instead. */
  readonly instead?: LassoRun<A>;
  /**
   * The search bounds (`LivenessOptions.boundIds`) that stopped a fair run short of the goals. Such a run is not a
   * counterexample.
   */
  readonly cutOffBy?: readonly string[];
  /** Set if the goal needs to hold only once and already holds in the initial state, which makes the check vacuous. */
  readonly holdsInitially?: true;
}

/**
 * The result of a liveness check. If the search is incomplete, its counterexamples are real, but there may be others,
 * including shorter ones.
 */
export interface LivenessResult<A> extends SearchStats {
  readonly goals: readonly GoalResult<A>[];
  /** A shortest run to a state that has no successors and satisfies no goal. */
  readonly deadlock?: readonly A[];
  /** The number of premature timeouts per run that were searched exhaustively. Absent if every state was searched. */
  readonly prematureMax?: number;
}

interface LivenessOptions {
  /** Ids of `always` properties that turn false once a search bound has changed the model's behaviour. */
  readonly boundIds?: readonly string[];
  /**
   * Skips the successors of states in which every goal has been reached. Deadlocks after that point are then missed.
   */
  readonly stopAtGoals?: boolean;
  /** The number of additional states to spend on runs with premature timeouts. Unlimited by default. */
  readonly prematureStates?: number;
}

/** A label bit that no property uses. It marks states from which the search did not follow every run. */
const unexploredBit = 1 << propertiesMax;

/** The number of states after which a search first pauses to look for counterexamples. */
const firstPauseStates = 100_000;

export const missesGoal = ({ noWayOut, endless }: GoalResult<unknown>): boolean =>
  noWayOut !== undefined || endless !== undefined;

export function* searchLiveness<S, A>(
  packed: PackedModel<S, A>,
  bounds: SearchBounds,
  { boundIds = [], stopAtGoals = false, prematureStates = Infinity }: LivenessOptions = {},
): Generator<SearchProgress, LivenessResult<A>, void> {
  const { properties } = packed;
  const goalBits = bitsOf(indicesOf(properties, ({ kind }) => kind === "reachable"));
  const boundBits = bitsOf(indicesOf(properties, ({ id }) => boundIds.includes(id)));
  const canStop = stopAtGoals && properties.every(({ recurrence }) => recurrence === undefined);
  const explorer = new GraphExplorer(
    packed,
    bounds,
    (ids) => (packed.verdicts(ids) ^ boundBits) & (goalBits | boundBits),
    (labels) => canStop && (labels & goalBits) === goalBits,
  );
  const { graph } = explorer;
  const analyse = (complete: boolean) => analyseGoals(explorer, boundBits, complete);
  let end: SearchStats["end"] | "paused" = "paused";
  let goals: readonly GoalResult<A>[] | undefined;
  // A model that livelocks often has infinitely many states, so a long search looks for counterexamples on the way.
  for (let pauseAt = firstPauseStates; end === "paused"; pauseAt *= 4) {
    end = yield* explorer.explore(bounds.statesMax, pauseAt);
    // Ballot renumbering is exact only for runs without premature timeouts, so prefer a counterexample that has none.
    goals = end === "paused" || packed.renumber ? yield* analyse(end === "complete") : undefined;
    if (end === "paused" && goals?.some(missesGoal)) end = "found";
  }
  const complete = end === "complete";
  let prematureMax = 0;
  if (complete && !goals?.some(missesGoal)) {
    const statesMax = Math.min(bounds.statesMax, graph.count + prematureStates);
    for (; graph.expanded < graph.count; prematureMax++) {
      goals = undefined;
      explorer.beginStage();
      if ((yield* explorer.explore(statesMax)) !== "complete") break;
    }
  }
  goals ??= yield* analyse(complete);
  const deadlock = stepsToDeadlock(explorer);
  return {
    states: graph.count,
    depth: explorer.depth,
    bytes: explorer.bytes,
    complete,
    end,
    goals,
    ...(deadlock && { deadlock: actionsAlong(explorer, deadlock).flat() }),
    ...(graph.expanded < graph.count && { prematureMax }),
  };
}

const indicesOf = <T>(items: readonly T[], matches: (item: T) => boolean): readonly number[] =>
  items.flatMap((item, index) => (matches(item) ? [index] : []));

const bitsOf = (indices: readonly number[]): number => indices.reduce((bits, index) => bits | (1 << index), 0);

function* analyseGoals<A>(
  explorer: GraphExplorer<A>,
  boundBits: number,
  complete: boolean,
): Generator<SearchProgress, readonly GoalResult<A>[], void> {
  const { graph, packed, steps, depth } = explorer;
  const { properties } = packed;
  const reachable = reachableLabels(graph, boundBits);
  const oneOffGoals = indicesOf(properties, ({ kind, recurrence }) => kind === "reachable" && recurrence === undefined);
  const recurring = indicesOf(properties, ({ recurrence }) => recurrence !== undefined).map((index) => [index]);
  const idsOf = (bits: number) => properties.filter((_, index) => (bits & (1 << index)) !== 0).map(({ id }) => id);
  const results: GoalResult<A>[] = [];
  for (const group of [...groupExclusiveGoals(graph, reachable, oneOffGoals, complete), ...recurring]) {
    yield { states: graph.count, depth };
    const goals = bitsOf(group);
    const recurrence = properties[group[0] ?? 0]?.recurrence;
    const avoided = recurrence ? 0 : goals;
    const allPaths = shortestPaths(graph, avoided, steps.requests);
    const isDeadEnd = (state: number): boolean => ((reachable[state] as number) & (goals | unexploredBit)) === 0;
    const lacksGoal = (state: number): boolean => (graph.labels(state) & goals) === 0;
    const isAtBound = (state: number): boolean => (graph.labels(state) & boundBits) !== 0;
    const lassoAmong = (isIncluded: (state: number) => boolean, paths = allPaths): Lasso | undefined =>
      findFairLasso(
        graph,
        paths,
        (state) =>
          graph.isExpanded(state) &&
          paths.distance[state] !== unreachedDistance &&
          (recurrence === "eventually always" || lacksGoal(state)) &&
          isIncluded(state),
        lacksGoal,
      );
    const deadEnd = nearestState(allPaths, isDeadEnd);
    const canStillSucceed = (state: number): boolean => !isDeadEnd(state) && !isAtBound(state);
    const anyLasso = lassoAmong(canStillSucceed);
    // Prefer a prefix without faults, because a needless fault would look like the cause of the loop.
    const endless =
      anyLasso && (lassoAmong(canStillSucceed, shortestPaths(graph, avoided, steps.requests, false)) ?? anyLasso);
    const boundsAhead = (state: number): number => (reachable[state] as number) & boundBits;
    const cutOff = boundBits === 0 || endless ? undefined : lassoAmong((state) => boundsAhead(state) !== 0);
    const instead =
      deadEnd === 0 &&
      (lassoAmong(isDeadEnd, shortestPaths(graph, avoided, steps.requests, false)) ?? lassoAmong(isDeadEnd));
    results.push({
      goals: idsOf(goals),
      ...(deadEnd !== undefined && { noWayOut: actionsAlong(explorer, allPaths.to(deadEnd)).flat() }),
      ...(endless && { endless: lassoActions(explorer, endless) }),
      ...(instead && { instead: lassoActions(explorer, instead) }),
      ...(cutOff && { cutOffBy: idsOf(boundsAhead(cutOff.entry)) }),
      ...(!recurrence && !lacksGoal(0) && { holdsInitially: true }),
    });
  }
  return results;
}

function nearestState(paths: ShortestPaths, matches: (state: number) => boolean): number | undefined {
  let best: number | undefined;
  for (const state of paths.states) {
    if (best !== undefined && (paths.distance[state] as number) > (paths.distance[best] as number)) break;
    if (matches(state) && (best === undefined || paths.compare(state, best) < 0)) best = state;
  }
  return best;
}

/**
 * Returns, for each state, the union of the labels of all states reachable from it. A state that can reach a search
 * bound also gets `unexploredBit`, because the behaviour beyond the bound is unknown.
 */
function reachableLabels(graph: StateGraph, boundBits: number): Int32Array {
  const reachable = new Int32Array(graph.count);
  forEachStrongComponent(
    graph,
    () => true,
    (members) => {
      let labels = 0;
      for (const state of members) {
        labels |= graph.labels(state) | (graph.isExpanded(state) ? 0 : unexploredBit);
        for (let step = graph.firstStep(state); step < graph.endOfSteps(state); step++)
          labels |= reachable[graph.target(step)] as number;
      }
      for (const state of members) reachable[state] = (labels & boundBits) === 0 ? labels : labels | unexploredBit;
    },
  );
  return reachable;
}

/** Groups goals that never occur in the same run, such as a commit and an abort. */
function groupExclusiveGoals(
  graph: StateGraph,
  reachable: Int32Array,
  goals: readonly number[],
  complete: boolean,
): readonly (readonly number[])[] {
  /** For each goal, the goals reachable once it holds, itself included. 0 for a goal that is never reached. */
  const reachableAfter = new Int32Array(propertiesMax);
  for (let state = 0; state < graph.count; state++) {
    const labels = graph.labels(state);
    for (const at of goals)
      if ((labels & (1 << at)) !== 0)
        reachableAfter[at] = (reachableAfter[at] as number) | (reachable[state] as number);
  }
  /** In an incomplete search, a goal that has not been reached may still turn out to exclude the others. */
  const mayExclude = (goal: number): boolean => reachableAfter[goal] !== 0 || !complete;
  const excludes = (one: number, other: number): boolean =>
    mayExclude(one) &&
    mayExclude(other) &&
    ((reachableAfter[one] as number) & (1 << other)) === 0 &&
    ((reachableAfter[other] as number) & (1 << one)) === 0;
  const groups: number[][] = [];
  for (const at of goals) {
    const group = groups.find((others) => others.every((other) => excludes(at, other)));
    if (group) group.push(at);
    else groups.push([at]);
  }
  return groups;
}

function stepsToDeadlock({ graph, steps }: GraphExplorer<unknown>): readonly number[] | undefined {
  for (let state = 0; state < graph.count; state++) {
    if (!graph.isExpanded(state) || graph.labels(state) !== 0) continue;
    let isStuck = true;
    for (let step = graph.firstStep(state); isStuck && step < graph.endOfSteps(state); step++)
      isStuck = graph.target(step) === state;
    if (isStuck) return shortestPaths(graph, 0, steps.requests).to(state);
  }
  return undefined;
}

function lassoActions<A>(explorer: GraphExplorer<A>, { prefix, loop }: Lasso): LassoRun<A> {
  const actions = actionsAlong(explorer, [...prefix, ...loop]);
  return { beginning: actions.slice(0, prefix.length).flat(), loop: actions.slice(prefix.length).flat() };
}

/**
 * Replays a path from the initial state and returns the actions of each step. The replay uses real ballot numbers,
 * which may be higher than those of the representative states in the graph.
 */
function actionsAlong<A>({ packed, graph, steps }: GraphExplorer<A>, path: readonly number[]): readonly A[][] {
  const targetIds = new Int32Array(graph.fields);
  const representative = new Int32Array(graph.fields);
  let ids = packed.init;
  return path.map((step) => {
    const target = graph.target(step);
    graph.read(target, targetIds);
    /** The number of earlier steps of the same kind that lead to the same state. */
    let skip = 0;
    for (let other = graph.firstStep(graph.source(step)); other < step; other++)
      if (graph.target(other) === target && graph.kind(other) === graph.kind(step)) skip++;
    let found: { readonly actions: A[]; readonly next: Int32Array } | undefined;
    steps.forEachStep(ids, (kind, _, next, action, preceding) => {
      if (found || kind !== graph.kind(step)) return;
      representative.set(next);
      packed.renumber?.(representative);
      if (representative.every((id, field) => id === targetIds[field]) && skip-- === 0)
        found = { actions: [...preceding, action], next: next.slice() };
    });
    if (!found)
      throw new Error("A step that was enabled earlier is no longer enabled. The model must be deterministic.");
    ids = found.next;
    return found.actions;
  });
}
