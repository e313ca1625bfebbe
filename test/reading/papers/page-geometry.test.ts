// Cropping a paper's margins, and the room that it gets on screen.
import { expect, it } from "vitest";
import { measurePaper } from "#reading/papers/layout/page-geometry";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { placeCards } from "#programs/webview/pdf/notes/card-placement";

let serial = 0;
/** Each line has different words, so that none is taken for a running header. */
const block = (x: number, top: number, width: number, lines: number) =>
  Array.from({ length: lines }, (_, row) => {
    const text = `the keeper lights the lamp ${"again ".repeat(serial++)}`;
    return { text, x, y: top - 12 * row, width, height: 10, font: "serif", endsLine: true };
  });
const columns = (x: number, top = 700) => [...block(x, top, 240, 20), ...block(x + 260, top, 240, 20)];
const measure = (...pages: ReturnType<typeof block>[]) => measurePaper(buildPaperText(pages));

it("each page has its own centre line, which one overlong line does not move", () => {
  const geometry = measure(columns(50), columns(80), [...columns(50), ...block(310, 400, 290, 1)]);
  expect(geometry).toEqual({ textSize: 10, width: 528, columnWidth: 273, middles: [300, 330, 300] });
});

it("a single column is not divided, and slides and scans are not cropped", () => {
  expect(measure(block(120, 700, 360, 30))).toMatchObject({ width: 388, columnWidth: undefined });
  expect([measure(block(50, 700, 500, 4)), measure([])]).toEqual([undefined, undefined]);
});

it("a card is level with its passage or else further down the margin, and an editor stays on screen", () => {
  const card = (top: number) => ({ top, bottom: top + 16, height: 80, use: "resting" }) as const;
  const kinds = placeCards([-90, 100, 400, 410, 580, 590].map(card), 300, 700).map(({ kind }) => kind);
  expect(kinds).toEqual(["away", "below", "level", "below", "level", "pinned"]);
  // In a full margin a card opens beside its passage, and only without a margin over the page.
  expect(placeCards([card(100)], 700, 700)[0]?.top).toBe(100);
  expect(placeCards([card(100)], undefined, 700)[0]?.top).toBeGreaterThan(card(100).bottom);
  expect(placeCards([{ ...card(2000), use: "editing" }], 300, 700)).toEqual([{ kind: "level", top: 620 }]);
});

it.each([
  ["without a margin", undefined, [100, 110]],
  ["in a full margin", 650, [100, 110]],
  ["at the foot of the view", 0, [640, 650, 660]],
])("open editors do not cover each other %s", (_, freeTop, passages) => {
  const editors = passages.map((top) => ({ top, bottom: top + 16, height: 150, use: "editing" }) as const);
  const tops = placeCards(editors, freeTop, 700).map(({ top }) => top);
  expect(Math.min(...tops.slice(1).map((top, index) => top - tops[index]!))).toBeGreaterThanOrEqual(150);
  expect([tops[0]! >= 0, tops.at(-1)! <= 550]).toEqual([true, true]);
});
