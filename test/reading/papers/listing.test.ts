// A tall listing in the pane.
import { expect, it } from "vitest";
import { fitFigures, legibilityOf } from "#reading/papers/references/beside";
import type { PaperFigure } from "#reading/papers/plans/first-look";
import { offsetOfNamedPart } from "#reading/papers/structure/listing";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { piece, rows } from "#test/support/papers/pieces";

const body = Array<string>(12).fill("send txn to ReceiveBatch(txn) of that region");
const code = ["function ReceiveNewTxn(txn):", "function ReceiveBatch(batch):", "Lock manager thread:"].flatMap(
  (head) => [head, ...body],
);

function figureOf(texts: readonly string[]): PaperFigure {
  const pieces = texts.map((text, row) => piece(text, text.endsWith(":") ? 60 : 70, 740 - 10 * row, 8));
  const box = { left: 50, right: 300, top: 750, bottom: 340 };
  return { name: "Figure 2", of: "figure", content: buildPaperText([pieces]).lines, box } as unknown as PaperFigure;
}

it("fits a tall listing to the pane's width, and a tall chart to its height", () => {
  const scaleOf = (figure: PaperFigure): number | undefined =>
    fitFigures([{ width: 250, height: 560, ...legibilityOf(figure) }], 1, { width: 450, height: 500 }, 40)[0];
  expect(scaleOf(figureOf(code))).toBe(450 / 250);
  expect(scaleOf(figureOf(code.map((_, at) => `${at} ms`)))).toBeLessThan(1);
});

it.each([
  [["This is shown in the Re-", "ceiveBatch function in Figure 2."], 130],
  [["Locks are granted in order (see the", "lock manager code in Figure 2)."], 260],
  [["The whole protocol is", "shown in Figure 2."], 0],
])("scrolls to the part that %j names", (text, offset) =>
  expect(offsetOfNamedPart(figureOf(code), buildPaperText([rows(700, text)]).lines, 1)).toBeCloseTo(offset),
);
