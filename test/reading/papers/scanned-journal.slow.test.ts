// An old journal's scan: its facing pages have very different margins, and its captions are above their figures.
import { expect, it } from "vitest";
import { cropFloat } from "#reading/papers/layout/crop";
import { findFloats } from "#reading/papers/structure/floats";
import { boundsOf, grow, overlaps, type PageBox } from "#reading/papers/layout/page-box";
import { pageContent } from "#reading/papers/layout/page-content";
import { measurePaper } from "#reading/papers/layout/page-geometry";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { slicePage } from "#reading/papers/layout/slices";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { drawing, inkOn, printOf, viewBox } from "#test/support/papers/inked";
import { piece, rows } from "#test/support/papers/pieces";

/** Sets a figure at the top of the left column. OCR has missed the page number, and the last page lies higher. */
function setPage(keeper: string, index: number) {
  const x = index % 2 === 0 ? 20 : 100;
  const column = (left: number, top: number, length: number) =>
    Array.from({ length }, (_, row) => ({
      ...piece(`${keeper} lights the lamp at dusk and writes down the hour.`, left, top - 12 * row),
      height: 9.6 + 0.2 * (row % 4),
      width: 240,
    }));
  const caption = { ...piece(`Fig. ${index + 1}. The route of ${keeper}.`, x, 740, 9), width: 240 };
  const foot = index === 4 ? 80 : 60;
  return {
    caption,
    figure: drawing(x + 10, 620, 200, 105),
    body: [caption, ...column(x, 596, 40), ...column(x + 254, 740, 52)],
    footer: rows(foot, ["Notices July 1978", "of Volume 19", "the Harbour Number 11"], 8, x + 254),
    number: drawing(x, foot, 14, 7),
  };
}
const pages = ["Alice", "Bruno", "Clara", "Dmitri", "Elena"].map(setPage);
const printed = pages.map(({ body, footer }) => [...body, ...footer]);
const inkOf = (index: number, more: readonly PageBox[] = []) =>
  inkOn(printed[index]!, [pages[index]!.figure, pages[index]!.number, ...more]).boxes;

function slicesOf(index: number, more: readonly PageBox[] = [], read: readonly (readonly TextPiece[])[] = printed) {
  const text = buildPaperText(read);
  const paper = { text, geometry: measurePaper(text)!, labels: inferPageLabels(text, undefined) };
  return slicePage(pageContent(paper, index + 1, viewBox, inkOf(index, more)));
}
const isShown = (slices: readonly PageBox[], box: PageBox) => slices.some((slice) => overlaps(slice, box));

it("each figure is cropped with the caption above it, on both sides of the sheet", () => {
  const crops = findFloats(buildPaperText(printed).lines).map((float, at) => cropFloat(float, viewBox, inkOf(at)));
  expect(crops).toMatchObject(
    pages.map(({ caption, figure }) => {
      const { left, right, bottom } = grow(boundsOf([printOf(caption), figure]), 2);
      return { isSure: true, box: { left, right, bottom } };
    }),
  );
});

it.each([1, 4])("the footer and its unread page number are left out of the column: %i", (index) => {
  const { body, footer, number } = pages[index]!;
  const slices = slicesOf(index);
  expect([number, ...footer.map(printOf)].filter((box) => isShown(slices, box))).toEqual([]);
  expect(body.filter((line) => !isShown(slices, printOf(line)))).toEqual([]);
});

it("a drawing that is level with the footer is kept", () => {
  const sketch = drawing(150, 50, 60, 12);
  expect(isShown(slicesOf(1, [sketch]), sketch)).toBe(true);
});

it("a blot in the margin does not widen the column, but a drawing there does", () => {
  expect(slicesOf(1, [drawing(10, 400, 8, 12)])).toEqual(slicesOf(1));
  const sketch = drawing(10, 400, 40, 40);
  expect(isShown(slicesOf(1, [sketch]), sketch)).toBe(true);
});

it("a misread word that reaches across the gutter does not keep its page whole", () => {
  const read = printed.map((page) => page.map((line, at) => (at === 20 ? { ...line, width: 253.5 } : line)));
  expect(slicesOf(1, [], read)).toEqual(slicesOf(1));
});
