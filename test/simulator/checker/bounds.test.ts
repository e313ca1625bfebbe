// A search stops within its bounds, without throwing, and reports which bound it reached.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { exploreAll } from "#simulator/checker/search/explore";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { packPartsModel } from "#simulator/checker/encoding/pack-parts";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { paxos } from "#simulations/index";
import { twoPhaseCommit } from "#test/simulations/oracles/two-phase-commit";

const synod = () => packNetwork(paxos.build(modelCheckingSetup(paxos)));
const roomy = { statesMax: 1_000_000, bytesMax: 2 ** 28 };

it("names the option that helps when a limit on the address space refuses any memory", () => {
  const memory = vi.spyOn(WebAssembly, "Memory").mockImplementation(function () {
    throw new RangeError("WebAssembly.Memory(): could not allocate memory");
  });
  onTestFinished(() => memory.mockRestore());
  expect(() => exploreAll(synod(), { bounds: roomy })).toThrow("NODE_OPTIONS=--disable-wasm-trap-handler");
});

describe("search bounds", () => {
  it.each([2 ** 10, 2 ** 13, 2 ** 16, 2 ** 18, 2 ** 20])(
    "stop a search at %i bytes, with no more states than fit",
    (bytesMax) => {
      const { end, complete, states, depth } = exploreAll(synod(), { bounds: { ...roomy, bytesMax } });
      expect({ end, complete }).toEqual({ end: "bytes", complete: false });
      // A state needs at least two words and a parent pointer.
      expect(states * 12).toBeLessThan(bytesMax);
      expect(depth).toBeLessThan(18);
    },
  );

  it.each([1, 100, 10_000])(
    "stop a search at %i states, plus the successors of the last state expanded",
    (statesMax) => {
      const { end, complete, states } = exploreAll(synod(), { bounds: { statesMax, bytesMax: 2 ** 23 } });
      expect({ end, complete }).toEqual({ end: "states", complete: false });
      expect(states).toBeGreaterThan(statesMax);
      expect(states).toBeLessThan(statesMax + 50);
    },
  );

  it("stop a search when its hash index is half full, even with memory left, to avoid overwriting other data", () => {
    // Just under 2 MB gives an index of 2^16 slots.
    const { end, states } = exploreAll(packPartsModel(twoPhaseCommit(7)), {
      bounds: { ...roomy, bytesMax: 2 ** 21 - 2 ** 12 },
    });
    expect({ end, full: states > 2 ** 15 - 64 && states <= 2 ** 15 }).toEqual({ end: "bytes", full: true });
  });

  it.each([2 ** 33, 2 ** 34])(
    "accept a limit of %i bytes, whose word count overflows a signed 32-bit integer",
    (bytesMax) => {
      expect(exploreAll(packPartsModel(twoPhaseCommit(3)), { bounds: { ...roomy, bytesMax } })).toMatchObject({
        complete: true,
        states: 288,
      });
    },
  );

  it("fit two-phase commit with 6 managers into 2 MB", () => {
    const { complete, bytes, states } = exploreAll(packPartsModel(twoPhaseCommit(6)), {
      bounds: { ...roomy, bytesMax: 2 ** 22 },
    });
    expect({ complete, states }).toEqual({ complete: true, states: 50_816 });
    expect(bytes).toBeLessThan(2 * 2 ** 20);
  });
});
