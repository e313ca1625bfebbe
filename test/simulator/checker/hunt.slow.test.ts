// Random search (`hunt`) must find counterexamples that are valid, short and independent of how the seeds are sharded.
import { describe, expect, it } from "vitest";
import { randomSearch, type RandomSearchResult } from "#simulator/checker/random/random-search";
import { replayPath } from "#simulator/checker/search/replay-path";
import { Recording } from "#simulator/kernel/recording";
import {
  searchSafety,
  counterexamplePatterns,
  type SafetyRequest,
  type SafetyResult,
  ablationRequest,
} from "#simulator/lab-kit/checks/ablation";
import { fastPaxos, paxos, spanner } from "#simulations/index";
import {
  counterexampleForSeed,
  adversarialSetup,
  searchShard,
  type RandomSearchPlan,
  serializeSearchShard,
  mergeSearchShards,
  parseSearchShard,
  setupFromPlan,
} from "#simulator/lab-kit/checks/sharded-random-search";
import { grpc } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { shortestCounterexample } from "#test/simulations/transcript";

const bounds = { statesMax: 1_000_000, bytesMax: 2 ** 28 };
const labs: readonly (readonly [string, Lab])[] = [
  ["B3", paxos],
  ["promise", paxos],
  ["choice", fastPaxos],
  ["safe", spanner],
];
const ruleOf = (lab: Lab, id: string) => lab.rules.find((rule) => rule.id === id)!;

/** Five priests, with more faults than an exhaustive search can handle. */
const hostile = paxos.scenarios.find(({ id }) => id === "hostile-messengers")!;
const wide: SafetyRequest = { setup: setupFor(paxos, hostile, { off: ["quorumVoted"] }), bounds, until: "written" };

function whole<T>(work: Generator<unknown, T, void>): T {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}

const hunted = (
  lab: Lab,
  { setup, until = "" }: SafetyRequest,
  seeds: Iterable<number>,
): RandomSearchResult<unknown, unknown> =>
  whole(
    randomSearch(lab.build(setup), {
      until,
      seeds,
      steps: 100,
      patterns: whole(counterexamplePatterns(lab, setup, until)),
    }),
  );

const upTo = (last: number) => Array.from({ length: last }, (_, at) => at + 1);

describe("random search", () => {
  it.each(labs)("finds a counterexample without %s that is at most twice as long as the shortest", (id, lab) => {
    const rule = ruleOf(lab, id);
    const question = ablationRequest(lab, rule, bounds);
    const { caught } = hunted(lab, question, upTo(100));
    expect(caught!.path.length).toBeLessThanOrEqual(2 * shortestCounterexample(lab, id));
    const run = replayPath(
      new Recording(lab.build(question.setup), { ...lab.timing(question.setup), plan: [] }, 1),
      caught!.path,
    );
    // The path has no trailing steps: its last step violates the property.
    expect(run.verdicts().find(({ property }) => property === rule.protects)!.decidedAt).toBe(run.length);
  });

  it("finds a counterexample in a model too large for exhaustive search", () => {
    const { caught } = hunted(paxos, wide, upTo(200));
    expect(replayPath(openScenario(paxos, hostile, wide.setup), caught!.path).verdicts()).toContainEqual({
      property: "written",
      decidedAt: caught!.path.length,
    });
  });

  it("finds the same counterexample from the same seeds, however they are sharded", () => {
    const { parameters, off } = adversarialSetup(grpc, ["commit"]);
    const plan: RandomSearchPlan = { lab: "grpc", parameters, off, seeds: { first: 1, count: 40 }, steps: 100 };
    const first = hunted(
      grpc,
      { setup: setupFromPlan(plan), bounds, until: ruleOf(grpc, "commit").protects },
      upTo(40),
    ).caught;
    const parts = (of: number, from: number) =>
      Array.from({ length: of }, (_, at) =>
        parseSearchShard(serializeSearchShard(whole(searchShard(grpc, plan, { part: at + from, of })))),
      );
    const [all] = parts(1, 0);
    expect(all!.seed).toBe(first!.seed);
    expect(mergeSearchShards(parts(3, 0))).toEqual(all);
    const four = parts(4, 1);
    expect(mergeSearchShards(four)).toEqual(all);
    expect(() => mergeSearchShards(four.toSpliced(1, 1))).toThrow("The hunt is incomplete: part 2/4 is missing.");
    expect(counterexampleForSeed(grpc, plan, all!.seed!)).toEqual(first);
  });

  it("adapts the adversarial setup so that it exercises the disabled rule", () => {
    const setup = adversarialSetup(grpc, ["window"]);
    expect(hunted(grpc, { setup, bounds, until: ruleOf(grpc, "window").protects }, upTo(10)).caught!.path.length).toBe(
      1,
    );
  });

  it("uses the counterexample from a rule's small configuration to find a violation that unguided runs miss", () => {
    const setup = adversarialSetup(grpc, ["commit"]);
    const { protects: until } = ruleOf(grpc, "commit");
    expect(hunted(grpc, { setup, bounds, until }, upTo(40)).caught!.property).toBe(until);
    expect(whole(randomSearch(grpc.build(setup), { until, seeds: upTo(40), steps: 100 }))).toEqual({
      runs: 40,
      steps: expect.any(Number),
    });
  });

  it("finds no counterexample when every rule is on", () => {
    const question = ablationRequest(paxos, ruleOf(paxos, "promise"), bounds);
    expect(hunted(paxos, { ...question, setup: { ...question.setup, off: [] } }, upTo(50))).toEqual({
      runs: 50,
      steps: expect.any(Number),
    });
  });
});

describe("exhaustive search combined with random search", () => {
  const asked = (question: SafetyRequest): SafetyResult => whole(searchSafety(paxos, { ...question, huntAfter: 20 }));

  it("returns the shortest counterexample when exhaustive search finds it quickly", () => {
    const {
      byChance,
      violations: [found],
    } = asked(ablationRequest(paxos, ruleOf(paxos, "promise"), bounds));
    expect({ byChance, steps: found?.path.length }).toEqual({
      byChance: undefined,
      steps: shortestCounterexample(paxos, "promise"),
    });
  });

  it("otherwise returns a random counterexample no longer than the first one found, and the number of runs", () => {
    const {
      byChance,
      runs,
      violations: [found],
    } = asked(wide);
    expect({ byChance, property: found?.property }).toEqual({ byChance: true, property: "written" });
    const first = hunted(paxos, wide, upTo(200));
    expect(runs).toBeGreaterThanOrEqual(first.runs);
    expect(found!.path.length).toBeLessThanOrEqual(first.caught!.path.length);
  });
});
