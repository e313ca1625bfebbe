// Where a column is opened for a note, and when one column is the default.
import { expect, it } from "vitest";
import { cutUnder, lineAboveNote } from "#reading/papers/layout/gaps";
import { inkRows } from "#reading/papers/layout/ink";
import type { PageBox } from "#reading/papers/layout/page-box";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { fromStack, stackSlices, toStack, withGaps } from "#reading/papers/layout/stack";
import { prefersStream } from "#programs/webview/pdf/stream/stream-choice";

const box = (top: number, bottom: number, left = 0, right = 96): PageBox => ({ left, top, right, bottom });
const slice = { ...box(0, 96), kind: "left" } as const;

/** Draws lines of 10-unit type on baselines 20, 32 and 44, each with a descender and an ascender, and any other ink. */
function page(...more: readonly PageBox[]) {
  const levels = new Uint8ClampedArray(96 * 96);
  const lines = [20, 32, 44].flatMap((y) => [box(y - 5, y), box(y, y + 2, 10, 14), box(y - 7, y, 50, 54)]);
  for (const { left, top, right, bottom } of [...lines, ...more])
    for (let y = top; y < bottom; y++) levels.fill(255, 96 * y + left, 96 * y + right);
  return inkRows({ levels, width: 96, height: 96 });
}

it.each([
  ["ordinary type", box(22, 32), page()],
  ["a scan whose hidden text sits too high", box(16, 26), page()],
  ["lines that touch", box(22, 32), page(box(30, 42, 70, 71))],
])("the cut runs between a line and the next in %s", (_, line, rows) => {
  const { at, textAt } = cutUnder(line, slice, rows);
  expect(at).toBe(35.5);
  expect(textAt - line.bottom).toBeLessThanOrEqual(3);
});

it("a cut goes below a drawing rather than through it", () => {
  expect(cutUnder(box(22, 32), slice, page(box(25, 70, 60, 90))).at).toBe(73);
});

it("a gap moves only what lies below it, and places map back", () => {
  const closed = stackSlices([slice], 120)!;
  const open = withGaps(closed, () => [{ id: "", at: 35.5, textAt: 35, height: 50 }]);
  const drop = (line: PageBox) => toStack(open, line).top - toStack(closed, line).top;
  expect([drop(box(22, 32)), drop(box(34, 44)), open.height - closed.height]).toEqual([0, 50, 50]);
  expect(fromStack(open, toStack(open, box(60, 70)))).toEqual(box(60, 70));
});

/** Lines of one paragraph. Only the third and the sixth have a full stop, and only the sixth ends with it. */
const running = (count: number, x = 50) =>
  Array.from({ length: count }, (_, at) => {
    const text =
      { 2: "and is put out at dawn. Then the keeper", 5: "sleeps until noon.", 6: "Then he wakes and" }[at] ??
      `the lamp burns ${"on and ".repeat(at)}on`;
    return { text, x, y: 700 - 12 * at, width: 240, height: 10, font: "serif", endsLine: true };
  });

it.each([
  [10, 9],
  [30, 29],
  [50, 5],
])("a note on the first of %i lines goes under line %i, and never into a sentence", (count, row) => {
  expect(lineAboveNote(buildPaperText([running(count)]), [], { start: 0, end: 8 })?.piece).toBe(row);
});

it.each([
  ["column", [[...running(10), ...running(4, 320)]], { page: 1, piece: 13 }],
  ["page", [running(10), running(4).map((each) => ({ ...each, text: `so ${each.text} too` }))], { page: 2, piece: 3 }],
])("a note follows its paragraph into the next %s", (_, pages, end) => {
  expect(lineAboveNote(buildPaperText(pages), [], { start: 30, end: 38 })).toMatchObject(end);
});

it("one column is the default where whole pages would be too small", () => {
  const paper = { textSize: 10, width: 500, columnWidth: 260 };
  const defaults = (hasGuide: boolean) => [500, 700, 900].map((pixels) => prefersStream(paper, pixels, hasGuide));
  expect(defaults(true)).toEqual([true, true, false]);
  expect(defaults(false), "beside its figures").toEqual([true, true, false]);
  expect(prefersStream({ textSize: 10, width: 500 }, 700, false), "a paper printed in one column").toBe(false);
  expect(prefersStream({ textSize: 10, width: 380 }, 900, true), "notes need the stream beside a guide").toBe(true);
});

it("the cut clears a lone descender, which is too faint to count as ink", () => {
  const faint = (y: number): number => (y % 12 >= 1 && y % 12 < 8 ? 40 : 0);
  expect(cutUnder(box(22, 32), slice, faint).at).toBeGreaterThanOrEqual(35);
});

it("the cut clears the descenders of a footnote, whose box ends at the baseline of its raised mark", () => {
  // The letters stand on 36. The stem of a "y" is too faint to count as ink, but its tail is not.
  const footnote = (y: number): number => (y >= 32 && y < 36 ? 60 : y === 37 ? 2 : 0);
  expect(cutUnder(box(25, 33), slice, footnote).at).toBeGreaterThanOrEqual(38);
});
