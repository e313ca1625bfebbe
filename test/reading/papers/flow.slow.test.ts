// One column, from a page's text and ink to the strips that are drawn.
import { expect, it } from "vitest";
import { cropFloat } from "#reading/papers/layout/crop";
import { findFloats } from "#reading/papers/structure/floats";
import { placeInserts } from "#reading/papers/layout/flow";
import { cutUnder, lineAboveAreaNote } from "#reading/papers/layout/gaps";
import { fromPdf, holds, overlaps, type PageBox } from "#reading/papers/layout/page-box";
import { pageContent } from "#reading/papers/layout/page-content";
import { measurePaper } from "#reading/papers/layout/page-geometry";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { slicePage } from "#reading/papers/layout/slices";
import { partAt, stackSlices, stripsOf, toStack, withGaps } from "#reading/papers/layout/stack";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { contains, drawing, inkOn, printOf, viewBox } from "#test/support/papers/inked";
import { piece, prose } from "#test/support/papers/pieces";

/** All but `length`, which is a paragraph's, are indexes of the page's 60 lines. */
interface Layout {
  readonly length: number;
  readonly figureAt: number;
  readonly citedAt: number;
  readonly marksAt: readonly number[];
  /** Short lines that take the place of others. */
  readonly items?: Readonly<Record<number, string>>;
}

/** Sets two columns of 30 lines, with a figure above one line, and the footnotes under the left column. */
function setPage({ length, figureAt, citedAt, marksAt, items = {} }: Layout) {
  const pieces: TextPiece[] = [];
  const lines: PageBox[] = [];
  const figure: PageBox[] = [];
  const footnotes = marksAt.map((_, at) => piece(`${at + 1} Except in winter.`, 54, 200 - 12 * at, 8));
  for (let at = 0, y = 0; at < 60; at++, y -= 12) {
    const x = at < 30 ? 54 : 320;
    if (at % 30 === 0) y = 720;
    if (at === 30) pieces.push(...footnotes);
    if (at === figureAt) {
      pieces.push(piece("Figure 1: The route.", x + 80, y - 85, 9));
      figure.push(drawing(x + 20, y - 70, 200, 65), printOf(pieces.at(-1)!));
      y -= 110;
    }
    const words = `boat carries ${at === citedAt ? "Figure 1" : "the mail"} across the sound to the other side`;
    const indent = at % length === 0 ? 10 : 0;
    const mark = marksAt.indexOf(at) + 1;
    const short = items[at] ?? (at % length === length - 1 ? "and then returns." : undefined);
    const line = short
      ? piece(short, x, y)
      : { ...piece(`${indent ? "A" : "a"} ${words}`, x + indent, y, 10, mark === 0), width: 235 - indent };
    pieces.push(line, ...(line.endsLine ? [] : [piece(String(mark), x + 235, y + 3, 6)]));
    lines.push(printOf(line));
  }
  const text = buildPaperText([pieces]);
  const { boxes, rows } = inkOn(pieces, figure);
  const paper = { text, geometry: measurePaper(text)!, labels: inferPageLabels(text, undefined) };
  const content = pageContent(paper, 1, viewBox, boxes);
  const stack = stackSlices(placeInserts(slicePage(content), content, rows), 280)!;
  /** Returns the index of the line that something follows in the column. */
  const lineBefore = (box: PageBox) =>
    lines.findLastIndex((line) => toStack(stack, line).top < toStack(stack, box).top);
  return { text, lines, figure, footnotes: footnotes.map(printOf), stack, rows, lineBefore };
}

const layouts = [5, 8, 70].flatMap((length) =>
  [0, 13, 30, 43].flatMap((figureAt) => [2, 57].map((citedAt) => ({ length, figureAt, citedAt, marksAt: [3, 26] }))),
);

it.each(layouts)("every line is drawn exactly once, whole and in order, also around notes: %j", (layout) => {
  const { lines, figure, footnotes, stack, rows } = setPage(layout);
  const opened = withGaps(stack, ({ slice }) =>
    lines
      .filter((line, at) => at % 7 === 0 && holds(slice, line))
      .map((line) => ({ ...cutUnder(line, slice, rows), id: "", height: 40 })),
  );
  const strips = opened.parts.flatMap(stripsOf).map(({ slice }) => slice);
  const all = [...lines, ...figure, ...footnotes];
  const copies = all.map((box) => strips.filter((strip) => overlaps(strip, box)).map((strip) => contains(strip, box)));
  expect(copies).toEqual(all.map(() => [true]));
  const tops = lines.map((line) => toStack(opened, line).top);
  expect(tops).toEqual(tops.toSorted((one, other) => one - other));
});

it.each([
  ["later on its page", 42, 47],
  ["earlier on its page", 10, 15],
  ["in a paragraph that ends on the next page", 57, 55],
])("a figure that is cited %s lies between paragraphs, next to the citing one", (_, citedAt, expected) => {
  const { figure, lineBefore } = setPage({ length: 8, figureAt: 30, citedAt, marksAt: [] });
  expect(figure.map(lineBefore)).toEqual([expected, expected]);
});

it("each footnote follows the paragraph with its mark, or precedes one that runs on overleaf", () => {
  const { footnotes, lineBefore } = setPage({ length: 8, figureAt: -1, citedAt: -1, marksAt: [3, 26, 57] });
  expect(footnotes.map(lineBefore)).toEqual([7, 31, 55]);
});

it.each([
  ["definitions of a line each", { 13: "and then returns.", 14: "Port A place to land.", 15: "Fare What it costs." }],
  ["steps with any numbers", { 13: "and then returns.", 14: "14. Cast off", 15: "and wait." }],
])("a footnote does not interrupt %s", (_, items) => {
  const { footnotes, lineBefore } = setPage({ length: 8, figureAt: -1, citedAt: -1, marksAt: [10], items });
  expect(footnotes.map(lineBefore)).toEqual([15]);
});

it("a note on a figure goes into the figure's slice, wherever that has moved", () => {
  const { text, stack } = setPage({ length: 8, figureAt: 30, citedAt: 10, marksAt: [] });
  const { caption } = lineAboveAreaNote(text, findFloats(text.lines), 1, {
    left: 450,
    right: 500,
    top: 700,
    bottom: 660,
  });
  expect(partAt(stack, fromPdf(viewBox, caption!)).slice.kind).toBe("float");
});

it.each([
  ["a single column", [54], [54]],
  ["a wide figure", [54, 320], [54]],
  ["twin figures, which stay together", [54, 320], [54, 320]],
])("a later page loses its running head and nothing else, with %s", (_, columns, captionsAt) => {
  const head = piece("Notices of the Harbour", 54, 760, 8);
  const emblem = drawing(135, 759, 9, 9);
  const paragraphs = (top: number) => columns.flatMap((x) => [top, top - 135].flatMap((y) => prose(y, x)));
  const width = (266 * columns.length) / captionsAt.length - 30;
  const drawings = captionsAt.map((x) => drawing(x, 630, width, 100));
  const captions = captionsAt.map((x, at) => piece(`Figure ${at + 1}: The route.`, x + width / 2 - 40, 615));
  const body = [...captions, piece("see Figure 1.", 54, 580), ...paragraphs(560)];
  const text = buildPaperText([
    [head, ...paragraphs(720)],
    [head, ...body],
  ]);
  const { boxes, rows } = inkOn([head, ...body], [emblem, ...drawings]);
  const content = pageContent(
    { text, geometry: measurePaper(text)!, labels: inferPageLabels(text, undefined) },
    2,
    viewBox,
    boxes,
  );
  const slices = placeInserts(slicePage(content), content, rows);
  const copies = (box: PageBox) => slices.filter((slice) => overlaps(slice, box)).map((slice) => contains(slice, box));
  const all = [...body.map(printOf), ...drawings];
  expect([printOf(head), emblem, ...all].map(copies)).toEqual([[], [], ...all.map(() => [true])]);
  expect(slices.flatMap(({ kind }, at) => (kind === "float" ? at : []))).toEqual(captionsAt.map((__, at) => at + 1));
});

/** Returns the first page of a paper as one column, and the order in which it shows some boxes. */
function streamOf(
  pieces: readonly TextPiece[],
  drawings: readonly PageBox[] = [],
  others: readonly TextPiece[][] = [],
) {
  const text = buildPaperText([pieces, ...others]);
  const { boxes, rows } = inkOn(pieces, drawings);
  const paper = { text, geometry: measurePaper(text)!, labels: inferPageLabels(text, undefined) };
  const content = pageContent(paper, 1, viewBox, boxes);
  const slices = placeInserts(slicePage(content), content, rows);
  const sliceOf = (box: PageBox) => slices.findIndex((slice) => contains(slice, box));
  return { text, boxes, slices, sliceOf };
}

const runningOn = (x: number, y: number, count: number): TextPiece[] =>
  Array.from({ length: count }, (_, at) => ({
    ...piece("the boat carries the mail across the sound to the other side", x, y - 12 * at),
    width: 235,
  }));
/** Ends the sentence that runs on from the left column, and is followed by more paragraphs. */
const rightColumn = (y: number) => [
  ...runningOn(320, y, 3),
  piece("and then returns.", 320, y - 36),
  ...prose(y - 60, 320),
  ...prose(y - 195, 320),
];
const leftColumn = [...prose(720), ...runningOn(54, 585, 30)];

it("a table whose crop is doubtful still leaves the sentence that it interrupts", () => {
  const caption = piece("Table 1: The fares.", 380, 720);
  const cells = [piece("Adult 4", 380, 690), piece("Child 2", 380, 676)];
  const ending = piece("on each side.", 320, 642);
  const pieces = [...leftColumn, caption, ...cells, ending, ...prose(632, 320), ...prose(497, 320)];
  const rules = [703, 668].map((y) => drawing(340, y, 190, 1));
  const { text, boxes, slices, sliceOf } = streamOf(pieces, rules);
  expect(cropFloat(findFloats(text.lines)[0]!, viewBox, boxes).isSure).toBe(false);
  const table = new Set([...[caption, ...cells].map(printOf), ...rules].map(sliceOf));
  expect([...table].map((at) => slices[at]?.kind)).toEqual(["float"]);
  expect(sliceOf(printOf(ending))).toBe(sliceOf(printOf(leftColumn.at(-1)!)) + 1);
});

it("a footnote in the size of the text leaves the sentence that it interrupts", () => {
  const marked = [{ ...runningOn(54, 225, 1)[0]!, endsLine: false }, piece("1", 289, 228, 6)];
  const footnote = piece("1Except in winter.", 54, 200);
  const right = rightColumn(720);
  const { sliceOf } = streamOf([...leftColumn, ...marked, footnote, ...right]);
  expect(sliceOf(printOf(footnote))).toBe(sliceOf(printOf(right[3]!)) + 1);
});

it("two figures that touch move together", () => {
  const captions = [piece("Figure 1: The route.", 390, 630), piece("Figure 2: The tides.", 390, 520)];
  const right = rightColumn(490);
  const { sliceOf } = streamOf(
    [...leftColumn, ...captions, ...right],
    [drawing(340, 645, 200, 80), drawing(340, 535, 200, 96)],
  );
  expect(sliceOf(printOf(right[0]!))).toBe(sliceOf(printOf(leftColumn.at(-1)!)) + 1);
});

it("an overhanging table does not widen the text of its column", () => {
  const table = [piece("Table 1: The fares.", 120, 640)];
  const pieces = [...table, ...prose(610), ...prose(475), ...rightColumn(720)].map((each) => ({
    ...each,
    width: Math.min(each.width, 235),
  }));
  const { slices } = streamOf(pieces, [drawing(54, 655, 262, 70)]);
  const widest = (kind: string) => Math.max(...slices.flatMap((slice) => (slice.kind === kind ? slice.right : [])));
  expect([widest("left"), widest("float")]).toEqual([292, 318]);
});

it("the proceedings' footer is left out, and so is a running head that a figure's hidden label lies above", () => {
  const footer = piece("Proceedings of the Harbour Conference, pages 1–12", 200, 40, 9);
  const head = piece("Notices of the Harbour", 54, 760, 8);
  const body = [...leftColumn, ...rightColumn(720)];
  const labels = [piece("a", 54, 1000), piece("b", 54, 900)];
  const { sliceOf } = streamOf(
    [...labels, head, ...body, footer],
    [],
    [
      [head, ...body],
      [head, ...body],
    ],
  );
  expect([footer, head].map(printOf).map(sliceOf)).toEqual([-1, -1]);
  expect(body.map(printOf).map(sliceOf)).not.toContain(-1);
});

it("a footnote follows its mark in the text, and not an author's affiliation with the same number", () => {
  const byline = [piece("Ada Ferry", 270, 765, 12, false), piece("1", 316, 769, 7)];
  const marked = [{ ...runningOn(54, 585, 1)[0]!, endsLine: false }, piece("1", 289, 588, 6)];
  const footnote = piece("1 Except in winter.", 54, 380, 8);
  const left = [
    piece("Abstract", 54, 738, 12),
    ...prose(720),
    ...marked,
    piece("and returns.", 54, 573),
    ...prose(550),
  ];
  const right = [
    piece("1 Boats", 320, 738, 12),
    ...prose(720, 320),
    piece("2 Tides", 320, 585, 12),
    ...prose(565, 320),
  ];
  const { sliceOf } = streamOf([...byline, ...left, footnote, ...right]);
  expect(sliceOf(printOf(footnote))).toBe(sliceOf(printOf(marked[0]!)) + 1);
  expect(sliceOf(printOf(left.at(-1)!))).toBeGreaterThan(sliceOf(printOf(footnote)));
});
