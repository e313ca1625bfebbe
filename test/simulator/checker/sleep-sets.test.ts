// Tests which rules sleep sets may skip. oracles.slow.test.ts and the random-protocol tests check that no state
// is lost.
import { describe, expect, it } from "vitest";
import { SleepSets } from "#simulator/checker/search/sleep-sets";
import type { TransitionRule } from "#simulator/checker/encoding/transition-rule";

const rule = (fields: readonly number[], more: Partial<TransitionRule> = {}): TransitionRule => ({
  fields,
  outcomes: () => [],
  ...more,
});
const passed = (...rules: readonly TransitionRule[]): readonly number[] => [
  ...new SleepSets(rules, 4, 32).earlierIndependent,
];

describe("SleepSets", () => {
  it("marks each earlier independent rule with its bit", () =>
    expect(passed(rule([0]), rule([1]), rule([2]))).toEqual([0, 0b1, 0b11]));

  it("treats rules as dependent if one may change a field that the other reads", () => {
    expect(passed(rule([0, 1]), rule([1]))).toEqual([0, 0]);
    expect(passed(rule([0, 1], { changes: [1] }), rule([1, 2]))).toEqual([0, 0]);
    expect(passed(rule([0, 1], { changes: [0] }), rule([1, 2]))).toEqual([0, 0b1]);
  });

  it("treats a rule marked `alone` as dependent even without shared fields", () =>
    expect(passed(rule([0], { conflictsWithAll: true }), rule([1]))).toEqual([0, 0]));

  it("maps each field to the rules that read it, which wake when it changes", () =>
    expect([...new SleepSets([rule([0, 3]), rule([1]), rule([3, 2])], 4, 32).readers]).toEqual([
      0b1, 0b10, 0b100, 0b101,
    ]));

  it("assigns no bit to rules beyond the available number of bits", () =>
    expect([...new SleepSets([rule([0]), rule([1]), rule([2])], 3, 2).bit]).toEqual([0b1, 0b10, 0]));
});
