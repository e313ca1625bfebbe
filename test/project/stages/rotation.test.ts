// No sweep is left out for good, and a simulation that has changed gets all of its own.
import { afterEach, describe, expect, it, vi } from "vitest";
import { labs } from "#simulations/index";
import type * as Selection from "#test/simulations/selection";
import { isExhaustive } from "#test/support/sample";
import { selectedIds } from "#test/tools/stages/selected-labs";

afterEach(() => vi.unstubAllEnvs());

function selectionAt(rotation: number, changed: string): Promise<typeof Selection> {
  vi.stubEnv("ROTATION", String(rotation));
  vi.stubEnv("CHANGED", changed);
  // The query gives each call a module of its own.
  const path = `../../labs/selection.ts?${rotation}-${changed}`;
  return import(path);
}

async function sweptAt(rotation: number, changed: string): Promise<readonly string[]> {
  const { isSwept } = await selectionAt(rotation, changed);
  return labs.map(({ id }) => id).filter((id) => isSwept(id, 2, 0));
}

describe.skipIf(isExhaustive || selectedIds !== undefined)("an ordinary run", () => {
  it("sweeps each protocol in one of two consecutive rotations", async () => {
    const both = [...(await sweptAt(7, "engine")), ...(await sweptAt(8, "engine"))];
    expect(both.toSorted()).toEqual(labs.map(({ id }) => id).toSorted());
  });

  it("sweeps a changed protocol every time, and every other in its turn", async () => {
    const both = [...(await sweptAt(7, "raft,ledger")), ...(await sweptAt(8, "raft,ledger"))];
    const turns = ["raft", "ledger", "zab", "epaxos"].map((id) => both.filter((each) => each === id).length);
    expect(turns).toEqual([2, 2, 1, 1]);
  });

  it("visits all of a changed simulation's cases, and a share of another's", async () => {
    const { sampleOf } = await selectionAt(7, "raft");
    expect(["raft", "zab"].map((id) => sampleOf(id, 3, [..."abcdef"], 0).join(""))).toEqual(["abcdef", "be"]);
  });
});
