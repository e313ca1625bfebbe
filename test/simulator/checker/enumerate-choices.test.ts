import { describe, expect, it } from "vitest";
import { enumerateChoices } from "#simulator/checker/encoding/enumerate-choices";

describe("enumerateChoices", () => {
  it("enumerates each permutation of four items once", () => {
    const permutations = enumerateChoices((pick) => {
      const rest = ["a", "b", "c", "d"];
      return Array.from({ length: 4 }, () => rest.splice(rest.indexOf(pick(rest)), 1)[0]).join("");
    });
    expect(new Set(permutations.map(({ result }) => result)).size).toBe(24);
    expect(permutations).toHaveLength(24);
  });

  it("follows picks that depend on earlier picks, and skips options of weight zero", () => {
    const runs = enumerateChoices((pick) => (pick([true, false]) ? pick(["x", "y", "z"], [1, 0, 2]) : "none"));
    expect(runs).toEqual([
      { result: "x", picks: [0, 0] },
      { result: "z", picks: [0, 2] },
      { result: "none", picks: [1] },
    ]);
  });

  it("runs a function that makes no picks once", () => {
    expect(enumerateChoices(() => 7)).toEqual([{ result: 7, picks: [] }]);
  });
});
