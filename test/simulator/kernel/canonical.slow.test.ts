// Equal values serialise to the same canonical JSON, whatever their keys' order, number or content.
import { describe, expect, it } from "vitest";
import { canonicalJson, deepEqual } from "#simulator/kernel/canonical";

const many = Array.from({ length: 40 }, (_, at) => [`key ${(at * 7) % 40}`, at] as const);
const few = [
  ["b", 1],
  ["a", [2, "two", null]],
  ["c", { z: true, y: -0.5 }],
] as const;

describe("canonicalJson", () => {
  it.each([
    ["few", few],
    ["many", many],
  ])("sorts the keys of an object with %s keys", (_, entries) => {
    const one = Object.fromEntries(entries);
    const other = Object.fromEntries(entries.toReversed());
    expect(canonicalJson(one)).toBe(canonicalJson(other));
    expect(Object.keys(JSON.parse(canonicalJson(other)) as object)).toEqual(entries.map(([key]) => key).toSorted());
    expect(deepEqual(one, other)).toBe(true);
  });

  it.each(["", '"', "back\\slash", "line\nend", "β", "\ud800", "x".repeat(1000), "__proto__"])(
    "encodes %j as JSON.stringify does, on the first call and from the cache",
    (text) => {
      for (let times = 0; times < 2; times++) {
        expect(canonicalJson(text)).toBe(JSON.stringify(text));
        expect(canonicalJson([{ [text]: text }])).toBe(JSON.stringify([{ [text]: text }]));
      }
    },
  );

  it("distinguishes similar values of different types, and ignores undefined fields", () => {
    const different = [1, "1", true, "true", null, "null", [], {}, [1], { 0: 1 }, "[]"];
    expect(new Set(different.map(canonicalJson)).size).toBe(different.length);
    expect(canonicalJson({ a: undefined, b: 1 })).toBe(canonicalJson({ b: 1 }));
  });

  it("stays correct after its string cache overflows", () => {
    for (let at = 0; at < 10_000; at++) expect(canonicalJson({ [`k${at}`]: `v${at}` })).toBe(`{"k${at}":"v${at}"}`);
  });
});
