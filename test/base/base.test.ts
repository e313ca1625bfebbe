// Edge cases of the shared utility functions, on which many callers rely.
import { describe, expect, it } from "vitest";
import { bisect } from "#base/binary-search";
import { mapProgress, runToEnd } from "#base/generators";
import { clamp } from "#base/numbers";
import { ellipsise, matchesWords, capitalise, formatCount, joinList } from "#base/text";

describe("the base layer", () => {
  it("bisects to the first match without probing outside the range", () => {
    for (let high = 2; high < 9; high++) {
      for (let first = 2; first <= high; first++) {
        const probed: number[] = [];
        expect(bisect(2, high, (index) => probed.push(index) > 0 && index >= first)).toBe(first);
        expect(probed.filter((index) => index < 2 || index >= high)).toEqual([]);
      }
    }
  });

  it("clamps to the minimum when the range is empty", () => {
    expect([clamp(-1, 0, 5), clamp(3, 0, 5), clamp(9, 0, 5), clamp(3, 4, 2)]).toEqual([0, 3, 5, 4]);
  });

  it("writes counts and lists in English", () => {
    expect([0, 1, 999, 1000].map((count) => formatCount(count, "step"))).toEqual([
      "0 steps",
      "1 step",
      "999 steps",
      "1,000 steps",
    ]);
    expect([[], ["A"], ["A", "B", "C"]].map((items) => joinList(items, "or"))).toEqual(["", "A", "A, B or C"]);
  });

  it("reports a generator's progress and returns its result", () => {
    function* work(): Generator<number, string, void> {
      yield* [1, 2];
      return "done";
    }
    const seen: string[] = [];
    expect(runToEnd(mapProgress(work(), String), (progress) => seen.push(progress))).toBe("done");
    expect(seen).toEqual(["1", "2"]);
  });
});

it("capitalise leaves names in their own case", () => {
  expect(["f4 Fault Tolerance", "gRPC on HTTP/2", "the RPC layer"].map(capitalise)).toEqual([
    "f4 Fault Tolerance",
    "gRPC on HTTP/2",
    "The RPC layer",
  ]);
});

it.each([
  ["godel", true],
  ["LEAS göd", true],
  ["ease", false],
  ["lease paxos", false],
  ["共识", true],
  ["", true],
])("the query %j matches the starts of words, without case or accents", (query, isMatch) =>
  expect(matchesWords(query, ["Gödel's leases", undefined, "讨论共识算法"])).toBe(isMatch),
);

it.each([
  ["short", "short"],
  ["one more word", "one…"],
  ["abc😀def", "abc…"],
])("%j is cut to five characters as %j", (text, cut) => expect(ellipsise(text, 5)).toBe(cut));
