// The settings that hold the fault budget.
import type { FaultKind } from "#simulator/kernel/world";

const budgetHelp = (faults: string): string =>
  `How many ${faults} the scenario, the seed or the checker may inject into one run. You can always add more by hand.`;

export const faultParameters: Readonly<Record<FaultKind, readonly [id: string, title: string, help: string]>> = {
  crash: ["crashes", "Maximum crashes", budgetHelp("crashes")],
  drop: ["drops", "Maximum lost messages", budgetHelp("message losses")],
  duplicate: ["duplicates", "Maximum duplicated messages", budgetHelp("duplicates")],
  cut: ["cuts", "Maximum link cuts", budgetHelp("link cuts")],
  oneWayCut: ["oneWayCuts", "Maximum one-way cuts", budgetHelp("one-way cuts")],
  skew: [
    "skews",
    "Maximum clock jumps",
    "How many clock jumps the scenario or the seed may inject. At 0, clocks never jump.",
  ],
  drift: [
    "drifts",
    "Maximum clock speed changes",
    "How many speed changes the scenario or the seed may inject. At 0, clocks never change speed.",
  ],
};
