// The guess that a PDF is a different paper from the reading.
import { expect, test } from "vitest";
import { lacksTitle } from "#reading/papers/identity/lacks-title";
import { otherPaperIn } from "#reading/papers/identity/other-paper";
import { buildPaperText } from "#reading/papers/text/paper-text";

const prose = "The clerk counts the ferries. ".repeat(20);
const paperOf = (pages: readonly string[]) =>
  buildPaperText(pages.map((text) => [{ text, x: 54, y: 400, width: 400, height: 10, font: "", endsLine: true }]));

test.each([
  ["another title", ["Counting Sheep", prose], true],
  ["the title only among the references", ["Counting Sheep", prose, "", "", "Efficient Office Files"], true],
  ["cover pages", ["Technical report", "", "Efficient Office Files", prose], false],
  ["ligatures", ["Eﬃcient Oﬃce ﬁles", prose], false],
  ["misread letters", ["EFF1CIENT 0FFICE F I L E S", prose], false],
  ["a scan with a cover", ["Downloaded from the library", "", ""], false],
  ["a garbled font", ["Wkh fohun frxqwv ".repeat(200)], false],
])("%s", (_, pages, expected) => {
  for (const suffix of ["", " (Extended Version)", ": A Study of Island Records"])
    expect(lacksTitle(paperOf(pages), `Efficient Office Files${suffix}`)).toBe(expected);
});

const parliament = "The Part-Time Parliament";

test.each([
  ["names another paper", "Counting Sheep", prose, { title: "Counting Sheep" }],
  ["has no name for an illegible title", "", prose, { title: "" }],
  ["knows a successor that mentions the title", "PAXOS MADE SIMPLE", parliament, { title: "Paxos Made Simple" }],
  ["accepts the paper itself", parliament, prose, undefined],
  ["accepts a misread title if the right one occurs", "Transactions on Computers", parliament, undefined],
])("otherPaperIn %s", (_, found, more, expected) =>
  expect(otherPaperIn(paperOf([found, more, prose]), found, parliament)).toEqual(expected),
);
