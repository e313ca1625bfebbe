// Which lines of a book belong to a reading's chapters.
import { expect, it } from "vitest";
import { type PlacedEntry, withChapterMarked } from "#reading/papers/books/chapter-extent";
import type { PaperLine } from "#reading/papers/text/lines";

const titles = ["Clocks", "Quorums", "Leases", "Gossip"];

/** Each chapter starts in the middle of the page of its number, below the end of the last. */
const lines = titles.flatMap((title, at) =>
  ["So it ends.", title, "So it begins."].map((text, row): PaperLine => ({
    page: at + 1,
    text,
    top: 700 - 200 * row,
    left: 72,
    right: 500,
    height: 10,
    font: "",
    pieces: [row, row],
  })),
);

const chapter = (page: number): PlacedEntry => ({
  title: titles[page - 1]!,
  number: `${page}`,
  depth: 1,
  page,
  top: 500,
  left: 0,
});

// A heading is shown as its number, a line of the reading as "+", and any other as ".".
it.each([
  ["a chapter that shares its first and last pages", [2], [3], "....2++....."],
  ["two chapters with a gap", [1, 3], [2, 4], ".1++...3++.."],
  ["a chapter that starts where another stops", [1, 2], [2, 3], ".1++2++....."],
  ["the last chapter", [4], [], "..........4+"],
  ["a range of pages", [], [], "++++++++++++"],
])("marks %s", (_, headings, stops, expected) => {
  const extent = { first: 1, last: 4, pages: [1, 2, 3, 4], headings: headings.map(chapter), stops: stops.map(chapter) };
  const marks = withChapterMarked(lines, extent).map(
    (line) => line.bookHeading?.number ?? (line.isOutsideChapter ? "." : "+"),
  );
  expect(marks.join("")).toBe(expected);
});
