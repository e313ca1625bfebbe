// The Synod's quorum systems: B2 is checked by enumerating all sets, and agreement by model checking.
import { describe, expect, it } from "vitest";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import { paxos } from "#simulations/index";
import { gridRows, type QuorumOptions, quorumSystem } from "#simulations/protocols/paxos/quorums";
import type { QuorumKind } from "#simulations/protocols/paxos/state";
import { quorumSize } from "#simulations/protocols/paxos/protocol";
import { setupFor } from "#simulator/lab-kit/settings";
import { searchAllStates, searchWithoutRule } from "#test/support/searches";

const names = ["A", "B", "Γ", "Δ", "E", "Z", "H"];
const subsets = (ids: readonly string[]): readonly (readonly string[])[] =>
  Array.from({ length: 2 ** ids.length }, (_, bits) => ids.filter((__, at) => (bits >> at) & 1));
const meet = (one: readonly string[], other: readonly string[]): boolean => one.some((id) => other.includes(id));

/** Counts the disjoint pairs of a phase-1 quorum and a phase-2 quorum. */
function misses(options: QuorumOptions): number {
  const system = quorumSystem(options);
  const opening = subsets(options.priests).filter((set) => system.opens(set));
  return opening.flatMap((one) =>
    opening.flatMap((other) => system.passing(other)).filter((passing) => !meet(one, passing)),
  ).length;
}

function finish<T>(search: Generator<SearchProgress, T, void>): T {
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

const kinds: readonly QuorumKind[] = ["majority", "weighted", "grid", "flexible"];
const sizes = [2, 3, 4, 5, 6, 7];

describe.each(kinds)("%s quorums", (kind) => {
  it.each(sizes)("intersect among %i priests, but not without B2", (count) => {
    const priests = names.slice(0, count);
    for (let votes = 1; votes <= (kind === "flexible" ? count : 1); votes++) {
      expect(misses({ kind, priests, votes, meet: true, size: (total) => quorumSize(total, { B2: true }) })).toBe(0);
      const off = misses({ kind, priests, votes, meet: false, size: (total) => quorumSize(total, { B2: false }) });
      // Quorums intersect even without B2 if the grid has a single row, or if every priest must vote.
      if (!(kind === "grid" && gridRows(priests).length === 1) && !(kind === "flexible" && votes === count))
        expect(off).toBeGreaterThan(0);
    }
  });
});

it("a 2×2 grid uses rows as phase-1 quorums and columns as phase-2 quorums", () => {
  const { opens, passing } = quorumSystem({ kind: "grid", priests: names.slice(0, 4), votes: 0, meet: true });
  expect(
    [
      ["A", "B"],
      ["A", "Γ"],
      ["A", "Δ"],
      ["Γ", "Δ"],
    ].map((set) => opens(set)),
  ).toEqual([true, false, false, true]);
  expect(passing([])).toEqual([
    ["A", "Γ"],
    ["B", "Δ"],
  ]);
});

describe("model checking with three priests", () => {
  const small = { priests: 3, presidents: 2, ballotMax: 2, crashes: 0, drops: 0, duplicates: 0, cuts: 0, votes: 1 };

  it.each(["weighted", "grid"] as const)("finds no violation with %s quorums", (quorums) => {
    const setup = setupFor(paxos, paxos.scenarios[0]!, { parameters: { ...small, quorums } });
    const { complete, violations } = finish(searchAllStates(paxos, setup, defaultSearchBounds));
    expect({ complete, violations }).toEqual({ complete: true, violations: [] });
  });

  it.each([
    ["weighted", 5],
    ["flexible", 6],
  ] as const)("finds a counterexample for %s quorums without B2", (quorums, steps) => {
    const b2 = paxos.rules.find(({ id }) => id === "B2")!;
    const { run } = finish(
      searchWithoutRule(paxos, { ...b2, broken: { parameters: { ...small, quorums } } }, defaultSearchBounds),
    );
    expect(run?.length).toBe(steps);
  });
});

it("the `votes` parameter applies only to flexible quorums", () => {
  const votes = paxos.parameters.find(({ id }) => id === "votes");
  expect([votes?.applies?.({ quorums: "majority" }), votes?.applies?.({ quorums: "flexible" })]).toEqual([false, true]);
});
