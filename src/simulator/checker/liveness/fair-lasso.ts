// Finds an infinite run that is weakly fair: every class of actions (`PackedModel.fairnessKey`) that stays enabled is
// eventually taken. Such a run ends up in one strongly connected component of *timely* steps, in which no timeout is
// premature. If part of a component is fair then so is the whole, so only whole components are tested.
import { forEachStrongComponent, type ComponentVisitor } from "#base/strong-components";
import type { ShortestPaths } from "./shortest-paths";
import { noFairnessClass, type StateGraph, stepKinds } from "./state-graph";

/**
 * A path to the state `entry` and a cycle through it, as step numbers. If the loop is empty, the run stalls in `entry`.
 */
export interface Lasso {
  readonly entry: number;
  readonly prefix: readonly number[];
  readonly loop: readonly number[];
}

interface FairComponent {
  /** The nearest states at which a loop may start. */
  readonly entries: readonly number[];
  readonly contains: (state: number) => boolean;
  /** The fairness classes that a loop need not take. */
  readonly exempt: ReadonlySet<number>;
}

/** The number of entry states to try when looking for a short lasso. */
const entriesMax = 24;

/**
 * Returns a short fair lasso, if there is one, whose loop stays within the states that satisfy `isIncluded` and starts
 * at one that satisfies `isEntry`.
 */
export function findFairLasso(
  graph: StateGraph,
  paths: ShortestPaths,
  isIncluded: (state: number) => boolean,
  isEntry: (state: number) => boolean,
): Lasso | undefined {
  let nearest: FairComponent | undefined;
  const consider: ComponentVisitor = (members, contains) => {
    const candidates = members.filter(isEntry);
    if (candidates.length === 0) return;
    const nearestEntry = candidates.reduce((best, state) => (paths.compare(state, best) < 0 ? state : best));
    if (nearest && paths.compare(nearest.entries[0] as number, nearestEntry) <= 0) return;
    // A timeout that is never timely in the component cannot be required to expire there.
    const exempt = starvedClasses(graph, members, contains);
    if (exempt.size > 0 && members.some((state) => hasTimelyStepIn(graph, state, exempt))) return;
    const distanceMax = (paths.distance[nearestEntry] as number) + 2;
    const entries = Array.from(candidates.filter((state) => (paths.distance[state] as number) <= distanceMax)).sort(
      paths.compare,
    );
    nearest = { entries: entries.slice(0, entriesMax), contains, exempt };
  };
  forEachStrongComponent(graph, isIncluded, consider, (step) => isTimely(graph, step));
  const lassosIn = (component: FairComponent): readonly Lasso[] =>
    component.entries.map((entry) => ({ entry, prefix: paths.to(entry), loop: fairLoop(graph, entry, component) }));
  const lassos = nearest && lassosIn(nearest);
  const length = ({ prefix, loop }: Lasso): number => prefix.length + loop.length;
  return lassos?.reduce((best, lasso) => (length(lasso) < length(best) ? lasso : best));
}

const isTimely = (graph: StateGraph, step: number): boolean => graph.kind(step) !== stepKinds.premature;

/** Returns the fairness classes that are enabled throughout a component but never taken within it. */
function starvedClasses(
  graph: StateGraph,
  members: Int32Array,
  contains: (state: number) => boolean,
): ReadonlySet<number> {
  const pending = enabledClasses(graph, members[0] as number);
  for (let at = 0; at < members.length && pending.size > 0; at++) {
    const state = members[at] as number;
    removeDisabled(graph, state, pending);
    for (let step = graph.firstStep(state); step < graph.endOfSteps(state); step++)
      if (contains(graph.target(step)) && isTimely(graph, step)) pending.delete(graph.fairnessClass(step));
  }
  return pending;
}

function hasTimelyStepIn(graph: StateGraph, state: number, classes: ReadonlySet<number>): boolean {
  for (let step = graph.firstStep(state); step < graph.endOfSteps(state); step++)
    if (graph.kind(step) === stepKinds.timely && classes.has(graph.fairnessClass(step))) return true;
  return false;
}

/**
 * Returns the fairness classes that are enabled in a state. A running timer counts even while its timeout would be
 * premature, because busy peers could otherwise starve it.
 */
function enabledClasses(graph: StateGraph, state: number): Set<number> {
  const classes = new Set<number>();
  for (let step = graph.firstStep(state); step < graph.endOfSteps(state); step++)
    if (graph.kind(step) !== stepKinds.postponing) classes.add(graph.fairnessClass(step));
  classes.delete(noFairnessClass);
  return classes;
}

/** Removes from `pending` the fairness classes that are disabled in a state. */
function removeDisabled(graph: StateGraph, state: number, pending: Set<number>): void {
  const enabled = enabledClasses(graph, state);
  for (const fairnessClass of pending) if (!enabled.has(fairnessClass)) pending.delete(fairnessClass);
}

/**
 * Builds a fair cycle through `entry` by repeatedly walking to the nearest step that takes or disables a fairness class
 * that is still pending.
 */
function fairLoop(graph: StateGraph, entry: number, { contains, exempt }: FairComponent): readonly number[] {
  const loop: number[] = [];
  const pending = new Set([...enabledClasses(graph, entry)].filter((fairnessClass) => !exempt.has(fairnessClass)));
  let state = entry;
  while (pending.size > 0) {
    const path = shortestPathToStep(graph, state, contains, (step) => {
      if (classesTakenBy(graph, step).some((fairnessClass) => pending.has(fairnessClass))) return true;
      const enabled = enabledClasses(graph, graph.target(step));
      return [...pending].some((fairnessClass) => !enabled.has(fairnessClass));
    });
    for (const step of path) {
      state = graph.target(step);
      removeDisabled(graph, state, pending);
      for (const fairnessClass of classesTakenBy(graph, step)) pending.delete(fairnessClass);
    }
    loop.push(...path);
  }
  return state === entry
    ? loop
    : [...loop, ...shortestPathToStep(graph, state, contains, (step) => graph.target(step) === entry)];
}

/**
 * Returns a step's fairness class and the classes of any timers that it resets. The graph stores each reset as a
 * "postponing" step directly after the step itself.
 */
function classesTakenBy(graph: StateGraph, step: number): readonly number[] {
  const classes = [graph.fairnessClass(step)];
  const end = graph.endOfSteps(graph.source(step));
  for (let next = step + 1; next < end && graph.kind(next) === stepKinds.postponing; next++)
    classes.push(graph.fairnessClass(next));
  return classes;
}

/** Returns the shortest path within the component whose last step satisfies `isTarget`. */
function shortestPathToStep(
  graph: StateGraph,
  from: number,
  contains: (state: number) => boolean,
  isTarget: (step: number) => boolean,
): readonly number[] {
  const incomingStep = new Map<number, number>([[from, -1]]);
  for (const state of incomingStep.keys())
    for (let step = graph.firstStep(state); step < graph.endOfSteps(state); step++) {
      const target = graph.target(step);
      if (!contains(target) || !isTimely(graph, step) || graph.kind(step) === stepKinds.postponing) continue;
      if (isTarget(step)) {
        const path = [step];
        for (let at = state; at !== from; at = graph.source(path[0] as number))
          path.unshift(incomingStep.get(at) as number);
        return path;
      }
      if (!incomingStep.has(target)) incomingStep.set(target, step);
    }
  throw new Error("The component is not strongly connected.");
}
