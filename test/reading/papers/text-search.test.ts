// Search in the text of the user's PDFs.
import { expect, it } from "vitest";
import { PaperTextIndex } from "#reading/search/paper-text-index";

const pages = (...texts: readonly string[]) => texts.map((text, index) => ({ label: String(307 + index), text }));

it("finds the page that has all the words, whatever their accents, and forgets removed papers", () => {
  const index = new PaperTextIndex();
  index.add("a", pages("Clients talk to servers.", "Object storage with EBOFS. Hölzle measured the servers."));
  index.add("b", pages(...Array<string>(9).fill("Many servers.")));
  const found = (query: string): readonly string[] => index.search(query).map(({ paper, page }) => `${paper} ${page}`);
  for (const query of ["EBOFS", "ebo", "holzle", "Hölzle server", "what is EBOFS?"])
    expect(found(query)).toEqual(["a 308"]);
  expect(found("clients EBOFS")).toEqual([]);
  expect(found("many")).toHaveLength(3);
  index.keepOnly(new Set(["b"]));
  expect([found("EBOFS"), index.has("a")]).toEqual([[], false]);
});

it("quotes a sentence rather than a chart's labels", () => {
  const index = new PaperTextIndex();
  index.add("a", pages("0 10 20 30 40 Seal latency. A seal stops all appends."));
  expect(index.search("seal", 45)[0]?.excerpt).toBe("A seal stops all appends.");
});

it("completes the last word as it was typed, not its stem", () => {
  const index = new PaperTextIndex();
  index.add("a", pages("Least Attained Service.", "A lease expires.", "Consistent hashing."));
  const found = (query: string): readonly string[] => index.search(query).map(({ page }) => page);
  expect(["which papers use leases?", "consis", "the", ""].map(found)).toEqual([["308"], ["309"], [], []]);
});

it("leads to the sentence that the query quotes, on the page that quotes it, and then prefers the open paper", () => {
  const index = new PaperTextIndex();
  index.add("a", pages("Deleted keys. The key is not deleted, and neither is the encryption key, nor a deleted key."));
  index.add("b", pages("A key and its encryption are deleted."));
  const filler = "Encryption of a deleted key is slow.".repeat(3);
  index.add("c", pages(`${filler} Deletes happen elsewhere: an encryption key is deleted. Nothing else changes.`));
  expect(index.search("encryption key is deleted", 110, ["b"])).toMatchObject([
    { paper: "c", isExact: true, passage: "Deletes happen elsewhere: an encryption key is deleted." },
    { paper: "b", isExact: false },
    { paper: "a", isExact: false },
  ]);
  expect(index.search("encryption key is deleted", 60)[0]?.passage).toMatch(/^Deletes happen .*\bdeleted\.$/);
  expect(index.search("happen elsewhere", 40)[0]?.passage).toBe("Deletes happen elsewhere: an");
});
