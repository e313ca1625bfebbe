// With every rule on, no protocol may violate an invariant. Nothing is recorded, so no update can accept a failure.
import { describe, expect, it } from "vitest";
import { getOrInsert } from "#base/maps";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { claimsOf } from "#simulator/lab-kit/checks/survey/claims";
import {
  declaredSetups,
  variedSetups,
  withBoundsRaised,
  withValues,
} from "#simulator/lab-kit/checks/survey/configurations";
import { testedLabs } from "../selection";
import { CONTROL_STATES, DEAR, DEAR_STATES, playTimed, playUntimed, searchStates } from "./search";
import { clusterSizes, singleSteps, withChange } from "./setups";
import { watchedLab } from "./watched-lab";

/** A timed run of more nodes than this takes most of a second. */
const TIMED_NODES_MAX = 12;

const STEP_STATES = 8000;
const RAISED_BOUNDS_STATES = 200_000;
const RUNS_PER_STEP = 6;
const RUNS_PER_SIZE = 2;

/** The handlers that run only with a rule off: under a proposal, or with Dynamo's sloppy quorum. */
const WITH_A_RULE_OFF: Readonly<Record<string, readonly string[]>> = {
  dynamo: ["onMessage.Handoff", "onMessage.HandedOff"],
  memcache: ["onMessage.Put", "onMessage.Stored"],
  "multi-paxos": ["onMessage.Passed"],
};

const seedsFrom = (first: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_, at) => first + at);

describe.each(testedLabs)("$id, with every rule on,", async (original) => {
  const { lab, unreached } = await watchedLab(original.id);
  const smallest = modelCheckingSetup(lab);
  // The claims come from playing the scenarios, which must not count as reaching a handler.
  const subject = { lab, claims: claimsOf(original) };
  const variedSetup = variedSetups(original, subject.claims);

  const searches = {
    "is safe under the settings of each rule's counterexample": () => {
      const states = DEAR.has(lab.id) ? DEAR_STATES : CONTROL_STATES;
      // The transcript's test searches `smallest` in full.
      return declaredSetups(lab)
        .slice(1)
        .flatMap((setup) => searchStates(subject, setup, states));
    },
    "is safe one step beyond its smallest settings": () => [
      ...singleSteps(lab).flatMap((step) => searchStates(subject, withChange(lab, smallest, step), STEP_STATES)),
      ...(lab.bounds?.length ? searchStates(subject, withBoundsRaised(lab, smallest, 1), RAISED_BOUNDS_STATES) : []),
    ],
    "is safe in random runs with each of those steps": () =>
      singleSteps(lab).flatMap((step, at) =>
        seedsFrom(100 * at + 1, RUNS_PER_STEP).flatMap((seed) =>
          playUntimed(subject, withChange(lab, variedSetup(seed), step), seed),
        ),
      ),
    "is safe in hostile runs at every cluster size": () =>
      clusterSizes(lab).flatMap((size, at) => {
        const isSmall = lab.build(withValues(smallest, size)).nodes.length <= TIMED_NODES_MAX;
        const seeds = seedsFrom(100 * at + 1, isSmall ? RUNS_PER_SIZE : 1);
        return seeds.flatMap((seed) => [
          ...playUntimed(subject, withChange(lab, variedSetup(seed), size), seed),
          ...(isSmall ? playTimed(subject, size, seed) : []),
        ]);
      }),
  };
  const results = new Map<unknown, readonly string[]>();
  const resultOf = (search: () => readonly string[]): readonly string[] => getOrInsert(results, search, search);

  for (const [title, search] of Object.entries(searches))
    it(title, () => {
      expect(resultOf(search)).toEqual([]);
    });

  it("has no handler that these searches never reach", () => {
    // The random runs come last in the list, and reach the most for their cost.
    for (const search of Object.values(searches).toReversed()) if (unreached.size > 0) resultOf(search);
    expect([...unreached]).toEqual(WITH_A_RULE_OFF[lab.id] ?? []);
  });
});
