// State counts and depths that TLC found for the same specifications without symmetry reduction: TLC 2.19, or for
// Multi-Paxos and Fast Paxos a build from its April 2026 source.
import { describe, expect, it } from "vitest";
import { exploreAll } from "#simulator/checker/search/explore";
import { packModel } from "#simulator/checker/encoding/pack-model";
import { packPartsModel } from "#simulator/checker/encoding/pack-parts";
import type { PartsModel } from "#simulator/kernel/parts";
import { multiPaxosSmr } from "#test/simulations/oracles/multi-paxos-smr";
import { mutualExclusion } from "#test/simulations/oracles/mutual-exclusion";
import { raftLogs } from "#test/simulations/oracles/raft-logs";
import { simplifiedFastPaxos } from "#test/simulations/oracles/simplified-fast-paxos";
import { tlaPaxos } from "#test/simulations/oracles/tla-paxos";
import { twoPhaseCommit } from "#test/simulations/oracles/two-phase-commit";
import { twoPhaseModel } from "#test/simulations/oracles/two-phase-model";

function count<V>(model: PartsModel<V>): readonly [number, number] {
  const { states, depth, complete, violations } = exploreAll(packPartsModel(model));
  expect(complete).toBe(true);
  expect(violations).toEqual([]);
  return [states, depth];
}

describe("the explorer's state count and depth match TLC's", () => {
  it.each([
    [3, 288, 11],
    [4, 1568, 14],
    [5, 8832, 17],
    [6, 50_816, 20],
    [7, 296_448, 23],
  ])("two-phase commit with %i resource managers", (managers, states, depth) => {
    expect(count(twoPhaseCommit(managers))).toEqual([states, depth]);
  });

  it.each([
    [3, 288, 11],
    [4, 1568, 14],
    [5, 8832, 17],
  ])("two-phase commit with %i resource managers, as a plain model", (managers, states, depth) => {
    const found = exploreAll(packModel(twoPhaseModel(managers)));
    expect([found.states, found.depth, found.complete, found.violations]).toEqual([states, depth, true, []]);
  });

  it.each([
    [3, 2, 2, 3921, 17],
    [3, 2, 3, 185_369, 25],
  ])("Paxos with %i acceptors, %i values, %i ballots", (acceptors, values, ballots, states, depth) => {
    expect(count(tlaPaxos(acceptors, values, ballots))).toEqual([states, depth]);
  });

  // tlaplus/Examples also publishes TLC's results for larger models with symmetry reduction: 343,796 states at depth 28
  // for 3 replicas, 1 write, 1 read and 2 ballots, and 25,617 states at depth 22 for Fast Paxos with 4 acceptors, 3
  // values and ballots up to 4. Without symmetry reduction they take minutes here.
  it.each([
    [2, 1, 1, 2, 1163, 20],
    [3, 1, 0, 2, 15_709, 19],
    [2, 2, 1, 2, 12_663, 26],
    [2, 1, 1, 3, 20_139, 27],
  ])(
    "Multi-Paxos with %i replicas, %i writes, %i reads, ballots to %i",
    (replicas, writes, reads, ballotMax, states, depth) => {
      expect(count(multiPaxosSmr(replicas, writes, reads, ballotMax))).toEqual([states, depth]);
    },
  );

  it.each([
    [{ acceptors: 4, values: 2, ballotMax: 2, fast: [1], quorum: 3, fastQuorum: 3 }, 1112, 12],
    [{ acceptors: 4, values: 3, ballotMax: 2, fast: [1], quorum: 3, fastQuorum: 3 }, 7112, 12],
    [{ acceptors: 3, values: 2, ballotMax: 4, fast: [1, 3], quorum: 2, fastQuorum: 3 }, 8382, 18],
  ])("Fast Paxos with %o", (sizes, states, depth) => {
    expect(count(simplifiedFastPaxos(sizes))).toEqual([states, depth]);
  });

  it.each([
    [2, 2, 1288, 11],
    [3, 2, 5956, 12],
  ])("Raft without messages, terms to %i, logs to %i", (termMax, lengthMax, states, depth) => {
    const found = exploreAll(packModel(raftLogs({ servers: 3, termMax, lengthMax })));
    expect([found.states, found.depth, found.complete, found.violations]).toEqual([states, depth, true, []]);
  });

  it.each([
    [2, 5, 685, 34],
    [2, 10, 3215, 64],
    [2, 20, 13_825, 124],
    [3, 4, 70_472, 41],
  ])("mutual exclusion with %i processes, clocks to %i", (processes, clockMax, states, depth) => {
    expect(count(mutualExclusion(processes, clockMax))).toEqual([states, depth]);
  });
});

it("the explorer rejects a rule that changes a part not listed in `changes`", () => {
  const parts = ["told", "kept"].map((name) => ({ name, init: 0 }));
  const rule = {
    name: "tell",
    parts: ["told", "kept"],
    changes: ["kept"],
    next: ([told = 0, kept = 0]: readonly number[]) => [[told + 1, kept]],
  };
  expect(() => exploreAll(packPartsModel<number>({ parts, rules: [rule], properties: [] }))).toThrow(
    'The rule "tell" changes "told"',
  );
});
