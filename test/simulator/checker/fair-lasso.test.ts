// Fairness in tiny graphs, where each condition decides the result on its own.
import { expect, it } from "vitest";
import { findFairLasso } from "#simulator/checker/liveness/fair-lasso";
import { shortestPaths } from "#simulator/checker/liveness/shortest-paths";
import { StateGraph, stepKinds } from "#simulator/checker/liveness/state-graph";

type Step = readonly [target: number, fairnessClass: number, kind?: keyof typeof stepKinds];

/** Returns the fairness classes along a loop that avoids the state `goal`. `states` lists each state's steps. */
function loopIn(states: readonly (readonly Step[])[], goal = -1): readonly number[] | undefined {
  const graph = new StateGraph(1, { statesMax: 100, bytesMax: 2 ** 14 });
  for (const state of states.keys()) graph.enqueue(graph.intern(Int32Array.of(state)));
  for (const steps of states) {
    for (const [target, fairnessClass, kind = "timely"] of steps) graph.addStep(target, fairnessClass, stepKinds[kind]);
    graph.finishExpansion();
  }
  const isIncluded = (state: number): boolean => state !== goal;
  const lasso = findFairLasso(graph, shortestPaths(graph, 0, new Set()), isIncluded, isIncluded);
  return lasso?.loop.map((step) => graph.fairnessClass(step));
}

it("does not require a timeout that is always premature", () => {
  expect(
    loopIn([
      [
        [0, 1],
        [0, 2, "premature"],
      ],
    ]),
  ).toEqual([1]);
});

it("does not count a premature timeout as taken", () => {
  const premature: readonly Step[] = [
    [1, 1],
    [0, 2, "premature"],
  ];
  expect(
    loopIn(
      [
        premature,
        [
          [0, 1],
          [2, 2],
        ],
        [],
      ],
      2,
    ),
  ).toBeUndefined();
});

it("rejects a loop that starves a step, unless the step is disabled along the way", () => {
  expect(
    loopIn(
      [
        [
          [1, 1],
          [2, 2],
        ],
        [
          [0, 1],
          [2, 2],
        ],
        [],
      ],
      2,
    ),
  ).toBeUndefined();
  expect(
    loopIn(
      [
        [
          [1, 1],
          [2, 2],
        ],
        [[0, 1]],
        [],
      ],
      2,
    ),
  ).toEqual([1, 1]);
});

it("starts the loop at the state that makes the whole run shortest", () => {
  const far: readonly (readonly Step[])[] = [[[1, 1]], [[2, 3]], [[3, 3]], [[0, 3]]];
  expect(loopIn(far)).toEqual([1, 3, 3, 3]);
  const stalling: readonly (readonly Step[])[] = [
    [[1, 1]],
    [
      [1, 2],
      [2, 0],
    ],
    [[3, 1]],
    [[0, 1]],
  ];
  expect(loopIn(stalling)).toEqual([2]);
});

it("prefers a nearer loop, however far its other states are", () => {
  const ring = [1, 2, 3, 4, 5].map((state): readonly Step[] => [[(state % 5) + 1, 1]]);
  expect(
    loopIn([
      [
        [1, 2],
        [6, 2],
      ],
      ...ring,
      [[7, 3]],
      [[7, 3]],
    ]),
  ).toEqual([1, 1, 1, 1, 1]);
});
