import { expect, it } from "vitest";
import { mergePaperLists, ownsIdIn } from "#programs/host/library/papers/paper-list";
import { parsePapers } from "#reading/notes/paper-index";
import { Uri } from "#test/support/stand-in/basics";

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

it("a paper owns the notes under its id in every folder but those where the id means another", () => {
  const paper = { foreignRoots: ["file:///club"] };
  expect(["/club", "/reader"].map((root) => ownsIdIn(paper, Uri.file(root)))).toEqual([false, true]);
});

it("takes neither a damaged list nor an attached file for another paper", () => {
  const attached = { ...listing("2"), papers: { paper: "second-edition.pdf" } };
  expect(merge({ damaged: { version: 9 }, a: listing("1", { title: "Tides" }), attached })).toEqual([
    ["Tides", ["a"], []],
  ]);
});

it.each([
  [{ a: "2026", b: "2027", c: "2028" }, "abc", "2028"],
  [{ a: "2028", b: "2027", c: "2026" }, "cba", "2028"],
  [{ a: "2027", b: "2028", c: undefined }, "cab", "2028"],
  [{ a: "2027", b: "2027", c: "2026" }, "cab", "2027"],
  [{ a: undefined, b: undefined }, "ab", ""],
])("a paper that was added at the times %j has the folders %s, so that its progress stays", (times, order, added) => {
  const indexes = Object.entries(times).map(([root, paper]) => {
    const index = { version: 1, ...listing("1", { title: "Tides" }), added: { paper } };
    return [root, parsePapers(JSON.stringify(index))] as const;
  });
  expect(mergePaperLists(new Map(indexes))).toMatchObject([{ roots: [...order], added }]);
});

it("a paper that has only been viewed has no folder and no time of addition", () => {
  const viewed = parsePapers(JSON.stringify({ version: 1, ...listing("1", { title: "Tides" }) }));
  expect(mergePaperLists(new Map(), viewed)).toMatchObject([{ roots: [], added: "", isInMyPapers: false }]);
});
