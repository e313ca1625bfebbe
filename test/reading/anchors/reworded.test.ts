// Notes follow their passage through a copy edit, but are never moved to unrelated text.
import { expect, it } from "vitest";
import { buildQuery, wasInContext } from "#reading/anchors/anchor-evidence";
import { findQuote, quoteOf } from "#reading/anchors/anchors";
import { searchableText } from "#reading/anchors/searchable-text";
import { findQuoteOrRewording } from "#reading/anchors/reworded";

const before = `Ballots
Before ballot 27, α has three votes. The president does not see the whole figure, only the answers of three priests.
If members of the quorum have voted in earlier ballots, their latest vote decides the decree. Messengers are slow.
Leases
A lease ends at a set time.`;
const after = `Ballots
α leads by three votes before ballot 27. Replies from three priests are all that the president sees of the figure.
The decree is determined by the latest of any votes that quorum members cast in an earlier ballot.
Leases
A lease expires at a fixed time. Slow messengers cannot extend it.`;
const page = searchableText(after);
const ballots = { start: 0, end: after.indexOf("Leases") };

function quote(exact: string): ReturnType<typeof quoteOf> {
  const start = before.indexOf(exact);
  return quoteOf(searchableText(before), { start, end: start + exact.length });
}

it.each([
  [
    "If members of the quorum have voted in earlier ballots, their latest vote decides the decree.",
    "The decree is determined by the latest of any votes that quorum members cast in an earlier ballot.",
  ],
  ["does not see the whole figure", "Replies from three priests are all that the president sees of the figure."],
])("findQuoteOrRewording moves “%s” to the sentence that replaced it", (exact, reworded) => {
  expect(findQuote(page, quote(exact)).kind).toBe("lost");
  const start = after.indexOf(reworded);
  expect(findQuoteOrRewording(page, quote(exact), () => ballots)).toEqual({
    kind: "reworded",
    span: { start, end: start + reworded.length },
  });
});

it("findQuoteOrRewording does not match a deleted sentence with similar words in another section", () => {
  expect(findQuoteOrRewording(page, quote("Messengers are slow."), () => ballots).kind).toBe("lost");
});

it("findQuoteOrRewording reports the text of a retired point as lost", () => {
  const retired = { ...quote("does not see the whole figure"), gone: true };
  expect(findQuoteOrRewording(page, retired, () => ballots).kind).toBe("lost");
});

it("never moves a removed sentence to a heading, nor offers one in its place", () => {
  const old = "Steps\nThe leader also stores a new entry, which nobody else has. Then it crashes.";
  const text = "A new entry that the leader stores\nThen it crashes.";
  const found = findQuoteOrRewording(
    searchableText(text),
    quoteOf(searchableText(old), { start: 6, end: old.indexOf(",") }),
    () => ({ start: 0, end: text.length }),
  );
  expect(found).toEqual({ kind: "lost" });
});

it("prefers the rewording that has the passage's old neighbours", () => {
  const sentence = "Replies from three priests are all that the president sees of the figure.";
  const old = `Messengers travel slowly. The president does not see the whole figure, only the answers of three priests. Ledgers record votes.`;
  const text = `Leases expire early. ${sentence} Clocks drift apart, and they do so a little further with every day that passes on the island. Nobody minds that very much.\nMessengers travel slowly. ${sentence} Ledgers record votes.`;
  const passage = quoteOf(searchableText(old), { start: old.indexOf("The"), end: old.indexOf(" Ledgers") });
  const found = findQuoteOrRewording(searchableText(text), passage, () => ({ start: 0, end: text.length }));
  expect(found).toMatchObject({ kind: "reworded", span: { start: text.lastIndexOf(sentence) } });
});

it.each([
  ["just before the passage", "A long sentence that ends with these very words.", true],
  ["just after the passage", "The next one begins like this and goes on.", true],
  ["anywhere else", "Another sentence that ends with these very words.", false],
])("a sentence that stood %s counts as its context: $2", (_, sentence, isContext) => {
  const prefix = "ng sentence that ends with these very words. ";
  const suffix = " The next one begins like this a";
  expect(wasInContext(buildQuery({ exact: "Gone.", prefix, suffix, start: 0 }), sentence)).toBe(isContext);
});
