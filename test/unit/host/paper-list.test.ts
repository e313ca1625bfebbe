import { expect, it } from "vitest";
import { mergePaperLists } from "../../../src/host/library/papers/paper-list";
import { parsePapers } from "../../../src/reading/notes/paper-index";

const listing = (fingerprint: string, details?: object) => ({
  fingerprints: { paper: fingerprint },
  details: { paper: details },
});

const merge = (indexes: Record<string, object>) =>
  mergePaperLists(
    new Map(
      Object.entries(indexes).map(([root, index]) => [root, parsePapers(JSON.stringify({ version: 1, ...index }))]),
    ),
    undefined,
    "home",
  ).map(({ details, roots, foreignRoots }) => [details?.title, roots, foreignRoots]);

it("lists a PDF that two folders know once, with its confirmed details", () => {
  const indexes = { a: listing("1", { title: "Guess" }), b: listing("1", { title: "Tides", confirmed: true }) };
  expect(merge(indexes)).toEqual([["Tides", ["a", "b"], []]]);
});

it("prefers the reader's own correction to the group's", () => {
  const confirmed = (title: string) => listing("1", { title, confirmed: true });
  expect(merge({ group: confirmed("Theirs"), home: confirmed("Mine") })[0]?.[0]).toBe("Mine");
});

it("keeps apart the notes of different PDFs with one name, even if one was removed", () => {
  expect(
    merge({ home: {}, a: listing("1", { title: "Tides" }), b: listing("2", { title: "Fog" }), c: listing("3") }),
  ).toEqual([
    ["Tides", ["a"], ["b", "c"]],
    ["Fog", ["b"], ["home", "a", "c"]],
    [undefined, ["c"], ["home", "a", "b"]],
  ]);
});

it("takes neither a damaged list nor an attached file for another paper", () => {
  const attached = { ...listing("2"), papers: { paper: "second-edition.pdf" } };
  expect(merge({ damaged: { version: 9 }, a: listing("1", { title: "Tides" }), attached })).toEqual([
    ["Tides", ["a"], []],
  ]);
});
