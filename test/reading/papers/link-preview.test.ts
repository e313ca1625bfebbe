// A link's preview is the whole bibliography entry, and nothing from the next one.
import { expect, it } from "vitest";
import type { PaperLine } from "#reading/papers/text/lines";
import { textAtDestination } from "#reading/papers/structure/bibliography";

const lines = (texts: readonly (readonly [text: string, left: number])[]): readonly PaperLine[] =>
  texts.map(([text, left], row) => ({
    page: 9,
    text,
    left,
    right: 300,
    pieces: [row, row],
    top: 700 - 12 * row,
    height: 10,
    font: "body",
  }));

it("ends a numbered entry at the next number", () => {
  const list = lines([
    ["[1] L. Lamport. The part-time parlia-", 54],
    ["ment. TOCS, 1998.", 70],
    ["[2] D. Ongaro. Raft.", 54],
  ]);
  expect(textAtDestination(list, { page: 9, top: 704, left: 54 })).toBe(
    "[1] L. Lamport. The part-time parliament. TOCS, 1998.",
  );
  expect(textAtDestination(list, { page: 9, top: 678, left: 54 })).toBe("[2] D. Ongaro. Raft.");
});

it("ends an unnumbered entry where its hanging indent ends", () => {
  const list = lines([
    ["Lamport, L. 1998. The part-time", 54],
    ["parliament. TOCS.", 66],
    ["Ongaro, D. 2014. Raft.", 54],
  ]);
  expect(textAtDestination(list, { page: 9, top: 704, left: 54 })).toBe(
    "Lamport, L. 1998. The part-time parliament. TOCS.",
  );
});

it("returns an empty preview where the page has no text", () => {
  expect(textAtDestination(lines([["Far below", 54]]), { page: 9, top: 790, left: 54 })).toBe("");
  expect(textAtDestination([], { page: 1, top: 700, left: 0 })).toBe("");
});
