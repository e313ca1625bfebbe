import { expect, test } from "vitest";
import { sectionNamedIn } from "#reading/articles/heading-places";
import { crampedListings } from "#reading/articles/listings";
import { findHeadings } from "#reading/papers/structure/headings";
import { measurePaper } from "#reading/papers/layout/page-geometry";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { anchorPlan } from "#reading/papers/plans/plan-anchors";
import type { TextPiece } from "#reading/papers/text/text-piece";

type Line = string | (Partial<TextPiece> & { readonly text: string });

/** The first line is the title. An empty line parts two paragraphs. */
function article(title: string, ...lines: readonly Line[]) {
  const pieces = [{ text: title, heading: 1 }, ...lines]
    .map((line) => (typeof line === "string" ? { text: line } : line))
    .map((line, at) => ({ x: 28, y: 700 - 15 * at, width: 300, height: 11.5, font: "f", endsLine: true, ...line }));
  return buildPaperText([pieces.filter(({ text }) => text !== "")]);
}

test.each([
  [["It is zero-", "copy."], "It is zero-copy."],
  [["It is 2-", "phase and TLS-", "Based."], "It is 2-phase and TLS-Based."],
  [["Both pre-", "and post-paid."], "Both pre- and post-paid."],
  [["Wait—", "then go", "—now -", "or never."], "Wait—then go—now - or never."],
  [["It ends—", "", "Next."], "It ends— Next."],
])("the lines %j are quoted as %j", (lines, expected) => {
  const paper = article("Title", "", ...lines);
  expect(new PassageFinder(paper).plainText({ start: 6, end: paper.text.length })).toBe(expected);
});

test("a heading keeps its hyphen", () => {
  const { lines } = article("Towards zero-", { text: "copy reads", heading: 1 });
  expect(findHeadings(lines).map(({ title }) => title)).toEqual(["Towards zero-copy reads"]);
});

test("a passage that was stored without its hyphen is still found", () => {
  const paper = article("Title", "", "The reads are zero-", "copy on every path.");
  const passages = new PassageFinder(paper);
  const span = passages.findOnPage({ exact: "zerocopy", prefix: "reads are ", suffix: " on every", start: 20 }, 1);
  expect(span && passages.plainText(span)).toBe("zero-copy");
});

test("a question that is placed before the first heading leads to the title", () => {
  const { lines } = article("Ferries", "", "Count them.", "", { text: "Fog", heading: 2 }, "", "Wait.");
  const starts = ["Why? (§ Opening)", "Why? (§ Fog)", "Why this opening?"].map(
    (text) => sectionNamedIn(lines, text)?.start,
  );
  expect(starts).toEqual([0, 2, undefined]);
});

test("however short an article is, it has a column", () => {
  expect(measurePaper(article("Title", "One line."))).toMatchObject({ isArticle: true });
});

test("a listing is cramped if a line wraps, or if an earlier release set it small", () => {
  const code = (text: string, codeGap: string, more = {}): Line => ({ text, codeGap, height: 9, ...more });
  const paper = article(
    "Title",
    code("fits", "\n\n", { language: "go" }),
    code("too", "\n  "),
    code("wraps", "\n\n", { language: "rust" }),
    code("here", " "),
    "Prose.",
    code("small", "\n\n", { height: 7.5 }),
  );
  expect(
    crampedListings(paper).map(({ span, language }) => [paper.text.slice(span.start, span.end), language]),
  ).toEqual([
    ["wraps\nhere", "rust"],
    ["small", undefined],
  ]);
});

test("a plan's step is the section with its title, and not a subsection that repeats it", () => {
  const [inner, outer] = [2, 1].map((heading) => ({ text: "Results", heading }));
  const { lines } = article("Ferries", "", "Count them.", "", inner!, "", "Some.", "", outer!, "", "All.");
  expect(anchorPlan([{ title: "Results" }], lines).map((range) => range?.start)).toEqual([4]);
});
