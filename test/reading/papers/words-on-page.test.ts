// Finding, marking and naming the words of a page.
import { expect, it } from "vitest";
import { readBody } from "#reading/papers/structure/body";
import { citedSection } from "#reading/papers/quotations/cited-section";
import { isEverydayUse } from "#reading/papers/references/everyday-use";
import { findText } from "#reading/papers/quotations/find-text";
import { baselineDrop, inkBoxes, shadesOf } from "#reading/papers/layout/ink";
import { shareBefore } from "#reading/papers/text/letter-places";
import { dominantTextStyle } from "#reading/papers/text/lines";
import { outlineRows } from "#reading/papers/plans/outline-rows";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { inkOn } from "#test/support/papers/inked";
import { piece, prose, rows, sentence } from "#test/support/papers/pieces";

it("run-in and lettered headings are in the contents, and name the notes under them", () => {
  const paper = buildPaperText([
    [
      piece("1 Lamps", 54, 740, 12),
      ...prose(720),
      piece("1.1 Wicks", 54, 580, 12),
      piece("1.1.1 ", 54, 560, 10, false),
      { ...piece("Trimming the Wick", 80, 560, 10, false), font: "italic" },
      piece(" A goat once ate a wick.", 152, 560),
      piece("2 Ledgers", 54, 530, 12),
      ...prose(510),
      piece("Appendix: The Proof", 54, 370, 12),
      piece("A1 The Protocol", 54, 345, 12),
      ...prose(325),
      piece("A2 Consistency", 54, 190, 12),
      piece("No ledger is ever lost.", 54, 170),
      piece("References", 54, 140, 12),
    ],
  ]);
  const contents = outlineRows([], [], paper.lines).map(({ number, title }) => number ?? title);
  expect(contents).toEqual(["1", "1.1", "1.1.1", "2", "Appendix: The Proof", "A1", "A2", "References"]);
  const filed = (quotation: string) =>
    citedSection(new PassageFinder(paper), { reading: "", page: "1", quotation })?.label;
  expect(["A goat once ate", "No ledger is ever lost"].map(filed)).toEqual(["§1.1.1", "§A2"]);
  expect(readBody(paper).sectionAt(paper.lines.length - 2)?.label).toBe("§A2");
});

it.each([
  ["BLANK", 1],
  ["nextBal", 1],
  ["nextbal", 2],
  ["vote", 2],
  ['"vote"', 1],
])("Find has for %s %i matches", (query, count) => {
  const paper = buildPaperText([
    rows(700, ["On NextBallot a voter sets nextBal, and his vote is blank as a blanket."]),
  ]);
  expect(findText(new PassageFinder(paper), query)).toHaveLength(count);
});

it.each([
  ["explain it in simpler *terms*", true],
  ["entries in later *terms* of office", false],
  ["and call *attention* to it", true],
  ["in terms of *attention* heads", false],
])("%s is everyday English: %s", (text, expected) => {
  const span = { start: text.indexOf("*"), end: text.lastIndexOf("*") - 1 };
  expect(isEverydayUse(text.replaceAll("*", ""), span)).toBe(expected);
});

it("a mark's ends follow the printed glyphs, and justification stretches only the spaces", () => {
  const widths = new Map(Object.entries({ i: 0.25, m: 1 }));
  const line = { text: "ii m", width: 20, height: 10 };
  expect([2, 3].map((at) => shareBefore(line, at, widths))).toEqual([0.25, 0.5]);
  expect(shareBefore({ ...line, text: "ii x" }, 2, widths)).toBeUndefined();
});

it("a mark on a scan drops from the hidden text to the print", () => {
  expect(baselineDrop(inkOn(prose(692)).rows, 97, { left: 60, right: 200 })).toBe(3);
});

it("a scan's running text outweighs its small print, although its sizes vary", () => {
  const text = [10, 10.3, 10.6, 10.9, 8, 8].map((size, at) => piece(sentence, 54, 700 - 20 * at, size));
  expect(dominantTextStyle(buildPaperText([text]).lines).height).toBe(10);
});

it("a hairline on a dense canvas is ink at its place on the page", () => {
  const data = new Uint8ClampedArray(4 * 35 * 35).fill(255).fill(0, 4 * 35 * 15, 4 * 35 * 16);
  expect(inkBoxes(shadesOf({ data, width: 35, height: 35 }, 3.5))).toEqual([{ left: 0, right: 10, top: 4, bottom: 5 }]);
});

it("a pale fill is ink at any density", () => {
  const data = new Uint8ClampedArray(4 * 20 * 20).fill(248);
  expect([1, 4, 5].map((density) => inkBoxes(shadesOf({ data, width: 20, height: 20 }, density)).length)).toEqual([
    1, 1, 1,
  ]);
});

it("the hidden pages behind a figure's clippings are no lines of the paper, but a repetitive listing is", () => {
  const clipping = (font: string) => [...prose(500), ...prose(380)].map((line) => ({ ...line, font }));
  const count = (...fonts: string[]) =>
    buildPaperText([prose(720), [...prose(700), ...fonts.flatMap(clipping)]]).lines.length;
  expect([count("first", "second"), count("code", "code")]).toEqual([20, 60]);
});
