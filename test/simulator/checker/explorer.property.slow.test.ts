// Differential tests of the optimised explorer against a naive one on random protocols.
import { describe, expect, it } from "vitest";
import { exploreAll } from "#simulator/checker/search/explore";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { replayPath } from "#simulator/checker/search/replay-path";
import { canonicalJson } from "#simulator/kernel/canonical";
import { Recording } from "#simulator/kernel/recording";
import { zeroFaultRates } from "#simulator/kernel/timing";
import type { NetworkModel } from "#simulator/kernel/network";
import { randomModel, recordingModel } from "./random-model";
import { exploreSlowly } from "./slow-explorer";
import { symmetricModel } from "./symmetric-model";

/** Set FUZZ_RUNS for more protocols; 10000 takes a few minutes. */
const runs = Number(process.env["FUZZ_RUNS"] ?? 60);
const bounds = { statesMax: 1000, bytesMax: 2 ** 22 };
const timing = { latency: { kind: "constant", each: 1 }, faults: zeroFaultRates, plan: [] } as const;

/** Returns the results of both explorers, or undefined if the model is too large to compare. */
function compare(model: NetworkModel<number, string, string>, seed: number) {
  const fast = exploreAll(packNetwork(model), { bounds });
  if (!fast.complete) return undefined;
  const slow = exploreSlowly(model);
  const decided = [...fast.violations, ...fast.witnesses].map(({ property, path }) => [property, path.length] as const);
  const replayed = [...fast.violations, ...fast.witnesses].map(({ property, path }) => {
    const run = replayPath(new Recording(model, timing, seed), path);
    return [property, run.verdicts().find((one) => one.property === property)?.decidedAt] as const;
  });
  return {
    found: {
      states: fast.states,
      depth: fast.depth,
      decided: Object.fromEntries(decided),
      replayed: Object.fromEntries(replayed),
    },
    truth: {
      states: slow.states,
      depth: slow.depth,
      decided: Object.fromEntries(slow.first),
      replayed: Object.fromEntries(slow.first),
    },
    violated: fast.violations.length > 0,
  };
}

const comparedTo = (model: typeof randomModel) =>
  Array.from({ length: runs }, (_, index) => ({ seed: index + 1, ...compare(model(index + 1), index + 1) })).filter(
    ({ truth }) => truth,
  );

describe("explorer compared with a naive explorer", () => {
  it("finds the same state counts, depths, verdicts and shortest path lengths, and its paths replay", () => {
    const compared = comparedTo(randomModel);
    expect(compared.filter(({ found, truth }) => canonicalJson(found) !== canonicalJson(truth))).toEqual([]);
    expect(compared.length).toBeGreaterThan(runs / 3);
    expect(compared.filter(({ violated }) => violated).length).toBeGreaterThan(runs / 20);
  });

  it("distinguishes states by their client histories, up to the real-time order of operations", () => {
    const compared = comparedTo(recordingModel);
    expect(compared.filter(({ found, truth }) => canonicalJson(found) !== canonicalJson(truth))).toEqual([]);
    expect(compared.length).toBeGreaterThan(runs / 4);
    expect(compared.filter(({ truth }) => truth?.decided["apart"]).length).toBeGreaterThan(runs / 20);
  });

  it("finds the same verdicts and shortest path lengths with symmetry reduction", () => {
    const compared = Array.from({ length: runs / 2 }, (_, index) => {
      const seed = index + 1;
      const model = symmetricModel(seed);
      const { symmetry: _symmetry, ...plain } = model;
      const reduced = explored(model, seed);
      const whole = explored(plain, seed);
      return { seed, reduced, whole };
    }).filter(({ whole }) => whole.complete);
    expect(
      compared.filter(
        ({ reduced, whole }) =>
          canonicalJson(reduced.decided) !== canonicalJson(whole.decided) ||
          canonicalJson(reduced.replayed) !== canonicalJson(reduced.decided) ||
          reduced.depth !== whole.depth ||
          !reduced.complete,
      ),
    ).toEqual([]);
    expect(compared.length).toBeGreaterThan(runs / 8);
    const total = (kind: "reduced" | "whole"): number => compared.reduce((sum, one) => sum + one[kind].states, 0);
    expect(total("whole")).toBeGreaterThan(2 * total("reduced"));
  });
});

/** Returns the explorer's verdicts on a model, and the verdicts obtained by replaying its paths. */
function explored<S, M, I>(model: NetworkModel<S, M, I>, seed: number) {
  const { states, depth, complete, violations, witnesses } = exploreAll(packNetwork(model), {
    bounds: { ...bounds, statesMax: 4000 },
  });
  const found = [...violations, ...witnesses];
  return {
    states,
    depth,
    complete,
    decided: Object.fromEntries(found.map(({ property, path }) => [property, path.length])),
    replayed: Object.fromEntries(
      found.map(({ property, path }) => {
        const run = replayPath(new Recording(model, timing, seed), path);
        return [property, run.verdicts().find((one) => one.property === property)?.decidedAt];
      }),
    ),
  };
}
