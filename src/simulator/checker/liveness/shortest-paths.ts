// Shortest paths from the initial state that avoid a set of goals. Ties go to the path that is easiest to understand:
// the one with the fewest requests, and then with the latest faults and premature timeouts.
import { noFairnessClass, type StateGraph, stepKinds } from "./state-graph";

export interface ShortestPaths {
  /** Each state's distance in steps, or `unreachedDistance` if every path to it includes a goal state. */
  readonly distance: Int32Array;
  /** Returns the steps that lead to a state. */
  to(state: number): readonly number[];
  /** Returns a negative number if the path to `one` is preferable. */
  compare(one: number, other: number): number;
  /** The states that were reached, nearest first. */
  readonly states: Int32Array;
}

export const unreachedDistance = -1;

/** The tie-breaking cost of a request, which outweighs any number of steps after a fault (each costs 1 per fault). */
const requestCost = 2 ** 16;

/**
 * Runs a breadth-first search that avoids states with a label in the mask `goals`. `requests` holds the fairness
 * classes of requests from outside the system.
 */
export function shortestPaths(
  graph: StateGraph,
  goals: number,
  requests: ReadonlySet<number>,
  allowFaults = true,
): ShortestPaths {
  const { count } = graph;
  const distance = new Int32Array(count).fill(unreachedDistance);
  const incomingStep = new Int32Array(count);
  const cost = new Int32Array(count);
  const faults = new Uint8Array(count);
  const queue = new Int32Array(count);
  let end = 0;
  const relax = (state: number, from: number, step: number): void => {
    const kind = graph.kind(step);
    // Skip simultaneous and postponing steps. The graph also contains their actions as single steps, which give the
    // true distance.
    if ((graph.labels(state) & goals) !== 0 || (kind !== stepKinds.timely && kind !== stepKinds.premature)) return;
    const newDistance = (distance[from] as number) + 1;
    const fairnessClass = kind === stepKinds.premature ? noFairnessClass : graph.fairnessClass(step);
    if (!allowFaults && fairnessClass === noFairnessClass && kind === stepKinds.timely) return;
    const newCost =
      (cost[from] as number) +
      (fairnessClass === noFairnessClass ? 0 : (faults[from] as number)) +
      (requests.has(fairnessClass) ? requestCost : 0);
    if (distance[state] === unreachedDistance) queue[end++] = state;
    else if (distance[state] !== newDistance || (cost[state] as number) <= newCost) return;
    distance[state] = newDistance;
    cost[state] = newCost;
    faults[state] = (faults[from] as number) + (fairnessClass === noFairnessClass ? 1 : 0);
    incomingStep[state] = step;
  };
  if ((graph.labels(0) & goals) === 0) {
    distance[0] = 0;
    queue[end++] = 0;
  }
  for (let at = 0; at < end; at++) {
    const state = queue[at] as number;
    for (let step = graph.firstStep(state); step < graph.endOfSteps(state); step++)
      relax(graph.target(step), state, step);
  }
  return {
    distance,
    states: queue.subarray(0, end),
    compare: (one, other) =>
      (distance[one] as number) - (distance[other] as number) || (cost[one] as number) - (cost[other] as number),
    to: (state) => {
      const steps: number[] = [];
      for (let at = state; at !== 0; at = graph.source(steps.at(-1) as number)) steps.push(incomingStep[at] as number);
      return steps.toReversed();
    },
  };
}
