import { expect, it } from "vitest";
import { wordReplacer } from "#simulator/lab-kit/word-replacer";

const today = wordReplacer({ decree: "value", ledger: "log", leaves: "crashes", "comes back": "restarts" });

it("wordReplacer replaces only whole words, including plural and capitalised forms", () => {
  expect(today("Decrees stand in the ledger. A leaves and comes back.")).toBe(
    "Values stand in the log. A crashes and restarts.",
  );
  expect(today("Ledgerdemain, interleaves")).toBe("Ledgerdemain, interleaves");
  expect(wordReplacer({})("A decree.")).toBe("A decree.");
});

it.each([
  ["A prepared server holds its locks.", "A prepared server holds its locks."],
  ["A crashed node may return.", "A crashed node may return."],
  ["A yes is a promise to A.", "A yes is a promise to Shop."],
  ["A no races a yes.", "A no races a yes."],
  ["A no longer commits.", "Shop no longer commits."],
  ["A voted yes, and waits.", "Shop voted yes, and waits."],
  ["A served the reads.", "Shop served the reads."],
  ["A executed eggs at once.", "Shop executed eggs at once."],
])("wordReplacer tells the node A from the article in “%s”", (text, renamed) => {
  expect(wordReplacer({ A: "Shop" })(text)).toBe(renamed);
});
