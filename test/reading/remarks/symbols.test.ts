// Where a paper and its remarks use a symbol.
import { expect, test } from "vitest";
import type { Remark } from "#reading/remarks/remark";
import { findSymbols, keyOf } from "#reading/remarks/symbols";

const found = (text: string, term: string) =>
  findSymbols(text, [{ term, meaning: "", start: 0 }]).map(({ start, end }) => text.slice(start, end));

test.each([
  ["PC1", "by PC1, PC I and PC l, but not PC1′, PC12 or EPC1", ["PC1", "PC I", "PC l"]],
  ["IR2′", "IR2 becomes IR2' or IR 2′", ["IR2'", "IR 2′"]],
  ["C1", "C1(t) is a clock, and C1's point is C1.", ["C1", "C1"]],
  ["MaxVote(b, Q)", "MaxVote(b, p) and MaxVotes", ["MaxVote"]],
  ["→", "a→b", ["→"]],
  ["a", "a priest", []],
])("%s is found as a paper prints it", (term, text, uses) => expect(found(text, term)).toEqual(uses));

test("a symbol that changes its meaning has the one in force, and before any, the first", () => {
  const definitions = [
    { term: "μ", meaning: "any news", start: 4 },
    { term: "μ", meaning: "a message", start: 8 },
  ];
  const meanings = findSymbols("μ … μ … μ", definitions).map(({ symbol }) => symbol.meaning);
  expect(meanings).toEqual(["any news", "any news", "a message"]);
});

test("a remark's key is its own table, or else the latest meaning of the earlier symbols that it uses", () => {
  const remark = (text: string, ...symbols: readonly (readonly [string, string])[]) =>
    ({
      text,
      scene: { headline: "" },
      symbols: symbols.map(([term, meaning]) => ({ term, meaning })),
    }) as unknown as Remark;
  const third = remark("Both ε and κ matter, as τ will.");
  const last = remark("So does ε.", ["τ", "later"]);
  const all = [remark("", ["ε", "old"], ["μ", "unused"], ["κ", "drift"]), remark("", ["ε", "skew"]), third, last];
  expect(keyOf(third, all).map(({ meaning }) => meaning)).toEqual(["skew", "drift"]);
  expect(keyOf(last, all).map(({ meaning }) => meaning)).toEqual(["later"]);
});
