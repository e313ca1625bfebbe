// The list of notes beside a paper's pages, and the tags by which it is filtered.
import { expect, it } from "vitest";
import { indexNearPage, listAnnotations } from "#reading/notes/annotation-list";
import type { HighlightColour, Note } from "#reading/model/note";
import { tagCompletions } from "#reading/markdown/notes-tags";

const blank = { kind: "note", done: false, body: "", target: { session: "s" }, created: "", modified: "" } as const;
const note = (id: string, page: string, start: number, fields: Partial<Note>): Note => ({
  ...blank,
  id,
  citation: { reading: "r", page, quotation: `Passage ${id}`, around: { prefix: "", suffix: "", start } },
  ...fields,
});
const notes = [
  note("d4", "10", 0, { kind: "todo", body: "Check the lease" }),
  note("c3", "9", 50, { colour: "pink", body: "A long lease", author: "Member" }),
  note("b2", "9", 7, { kind: "highlight" }),
  note("a1", "2", 90, { kind: "highlight", colour: "green" }),
];

it("lists an area where its caption is or, if that is unknown, after its page's passages", () => {
  const citation = { reading: "r", page: "9", quotation: "", area: { left: 0, bottom: 0, right: 1, top: 1 } };
  const figure = { ...citation, landmark: { text: "Figure 4: Lamps", left: 0, top: 0, start: 20 } };
  const areas = [note("area", "9", 0, { citation }), note("figure", "9", 0, { citation: figure })];
  const listed = listAnnotations([...areas, ...notes], { query: "", colours: [] });
  expect(listed.map(({ id }) => id)).toEqual(["a1", "b2", "figure", "c3", "area", "d4"]);
});

it.each<[string, HighlightColour[], string]>([
  ["", [], "a1 b2 c3 d4"],
  ["LEASE", [], "c3 d4"],
  ["lease long", [], "c3"],
  ["passage b2", [], "b2"],
  ["member", [], "c3"],
  ["to-do", [], "d4"],
  ["highlight", [], "a1 b2"],
  ["", ["yellow"], "b2 d4"],
  ["", ["pink", "green"], "a1 c3"],
  ["lease", ["pink", "green"], "c3"],
])("the query “%s” with the colours %j lists %s, by page and position", (query, colours, listed) =>
  expect(listAnnotations(notes, { query, colours }).map(({ id }) => id)).toEqual(listed.split(" ")),
);

it("follows the first note on a page, or else the next, or else the last", () => {
  const pages = [6, 9, 9, 14, undefined, 7];
  expect([1, 7, 8, 9, 14, 20].map((page) => indexNearPage(pages, page))).toEqual([0, 5, 1, 1, 3, 3]);
  expect(indexNearPage([undefined], 1)).toBe(-1);
});

it.each([
  ["A #cl", ["claim", "clock", "clocks"]],
  ["#CLA", ["claim"]],
  ["#clock", []],
  ["#priv", ["private-eye"]],
  ["#private", []],
  ["#cl ", undefined],
  ["#", undefined],
  ["https://example.org/#cl", undefined],
  ["```\n#cl", undefined],
])("completes the tag at the end of %j", (text, expected) => {
  const known = ["clocks", "claim", "clock", "claim", "private/start", "private-eye"];
  expect(tagCompletions(text, () => known)?.tags).toEqual(expected);
});
