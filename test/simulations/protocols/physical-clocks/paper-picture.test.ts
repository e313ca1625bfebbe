// Compares the picture beside the paper with IR2′ and with the inequality ε/(1 − κ) ≤ μ.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { physicalClocks } from "#simulations/index";
import { paperBoard } from "../../paper-board";

it("splits a message's delay, and adds only the minimum to its timestamp", () => {
  expect(paperBoard(physicalClocks as Lab, "one-exchange").watches).toEqual({
    total: "νₘ = 7",
    minimum: "μₘ = 4",
    unpredictable: "ξₘ = 3",
    stamp: "Tₘ = 19",
    maximum: "17 or 23: takes 23",
  });
});

it("evaluates each step of the deduction for a call that takes 16.1 ms", () => {
  const { watches, lines } = paperBoard(physicalClocks as Lab, "slow-news", "called");
  expect(watches).toMatchObject({ goal: "5.9 > 0", gain: "14.9 > 14.5", lag: "ε = 9", inequality: "10 ≤ 16.1" });
  expect(lines).toContain("tick: passes 9");
});
