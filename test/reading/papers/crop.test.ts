// A crop holds all of its float and nothing else, or says that it is unsure.
import { expect, it } from "vitest";
import { cropFloat } from "#reading/papers/layout/crop";
import { findFloats } from "#reading/papers/structure/floats";
import { overlaps, type PageBox } from "#reading/papers/layout/page-box";
import { buildPaperText } from "#reading/papers/text/paper-text";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { contains, drawing, inkOn, printOf, viewBox } from "#test/support/papers/inked";
import { piece, prose, rows, sentence } from "#test/support/papers/pieces";

const column = (x: number) => [720, 600, 480, 360, 240].flatMap((y) => prose(y, x));
const cells = (y: number, count: number) =>
  rows(y, Array<string>(count).fill("Leader election 39.7%")).map((row) => ({ ...row, width: 230 }));

/** Crops the first float in `own`, on the second page of a paper. */
function judge(
  own: readonly TextPiece[],
  drawings: readonly PageBox[],
  others: readonly TextPiece[],
  otherInk: readonly PageBox[] = [],
) {
  const pieces = [...own, ...others];
  const first = [...column(54), ...column(320)].map((line) => ({ ...line, text: line.text.replace("dusk", "dawn") }));
  const [float] = findFloats(buildPaperText([first, pieces]).lines);
  const { box, isSure } = cropFloat(float!, viewBox, inkOn(pieces, [...drawings, ...otherInk]).boxes);
  return {
    isSure,
    isWhole: [...own.map(printOf), ...drawings].every((each) => contains(box, each)),
    isAlone: ![...others.map(printOf), ...otherInk].some((each) => overlaps(box, each)),
  };
}
const exact = { isSure: true, isWhole: true, isAlone: true };

it("a table that starts right under its caption keeps every row, and takes no text", () => {
  const table = [
    piece("Table 3. The share of the failures that involve each mechanism.", 54, 720, 9),
    ...cells(708, 4),
  ];
  expect(judge(table, [], [...prose(645), ...column(320)])).toEqual(exact);
});

it("an algorithm runs to its closing rule, past steps that read like prose", () => {
  const steps = [
    piece("Algorithm 1: Delete", 54, 720),
    ...rows(702, ["Find x", "if x:", "stop", sentence, sentence, "end"]),
  ];
  const rules = [drawing(54, 714, 252, 1), drawing(54, 635, 252, 1)];
  expect(judge(steps, rules, [...prose(610), ...column(320)])).toEqual(exact);
});

it("a figure leaves out the footnotes of the next column", () => {
  const footnotes = rows(200, Array<string>(6).fill(`${sentence} He then rests.`), 8, 320);
  const text = [...prose(370), ...prose(370, 320), ...footnotes];
  expect(judge([piece("Figure 1: The lamp.", 54, 135)], [drawing(70, 150, 200, 90)], text)).toEqual(exact);
});

it("a crop is unsure if it takes in part of a table whose caption was not recognised", () => {
  const table = rows(720, Array<string>(16).fill("Bus 4 same"), 8, 340);
  const caption = piece("Figure 1: The coast.", 54, 620);
  expect(judge([caption], [drawing(60, 635, 200, 90)], [...prose(590), ...table, ...prose(400, 320)])).toMatchObject({
    isSure: false,
    isWhole: true,
  });
});

it("a drawing that reaches into the next column is not cut at the gutter", () => {
  const text = [...prose(560), ...prose(560, 320)];
  expect(judge([piece("Figure 1: The coast.", 54, 590)], [drawing(60, 610, 480, 110)], text)).toEqual(exact);
});

it("a crop is unsure if it has nothing but a caption and what is level with it", () => {
  const formula = piece("x = y + z, for each y and z", 340, 720);
  const caption = piece("Figure 1: The coast.", 54, 720, 9);
  expect(judge([caption], [], [formula, ...prose(695), ...prose(695, 320)]).isSure).toBe(false);
});

it("a label without a title does not take the text under it for its caption", () => {
  const text = rows(572, Array<string>(10).fill(sentence.toLowerCase()));
  const label = piece("Figure 1", 160, 590);
  expect(judge([label], [drawing(60, 610, 200, 110)], [...text, ...column(320)])).toEqual(exact);
});

it("a figure is taken out of its row, unless a legend spans the row", () => {
  const own = [piece("Figure 1: Reads.", 70, 590)];
  const others = [piece("Figure 2: Writes.", 205, 590), ...prose(560), ...column(320)];
  const [left, right] = [drawing(54, 610, 115, 90), drawing(185, 610, 115, 90)];
  expect(judge(own, [left], others, [right])).toEqual(exact);
  expect(judge(own, [left, drawing(100, 710, 160, 8)], others, [right])).toMatchObject({ isWhole: true });
});

it("a figure of sentences, whose top cannot be told, is shown whole and called unsure", () => {
  const step = "Send the ledger to every other keeper, and then wait.";
  const steps = [...rows(570, [step, step, step], 10, 75), ...rows(520, ["On a reply", "count it", "and stop"])];
  const crop = judge(
    [...steps, piece("Figure 1: The protocol.", 130, 470)],
    [],
    [...prose(720), ...prose(440), ...column(320)],
  );
  expect(crop).toMatchObject({ isSure: false, isWhole: true });
});

const wordy = [
  piece("Table 1: Lamps.", 54, 720),
  ...cells(702, 3),
  ...rows(660, [sentence, sentence, sentence]),
  ...cells(618, 2),
];
it.each([
  ["a table", wordy, []],
  ["a ruled table", wordy, [drawing(54, 714, 252, 1), drawing(54, 600, 252, 1)]],
  [
    "two panels",
    [...rows(570, [sentence, sentence, sentence]), piece("Figure 1: Lamps.", 130, 440)],
    [drawing(70, 590, 200, 100), drawing(70, 455, 200, 75)],
  ],
])("sentences within %s do not end the crop", (_, own, drawings) => {
  expect(judge(own, drawings, [...prose(400), ...column(320)])).toMatchObject({ isSure: false, isWhole: true });
});
