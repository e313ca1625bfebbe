// Telling footnotes and footers from the running text above them.
import { expect, it } from "vitest";
import { findUnchanged } from "#reading/papers/quotations/follow-passage";
import { findFooterLines, findFootnotes } from "#reading/papers/structure/footnotes";
import type { PaperLine } from "#reading/papers/text/lines";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { footnoted } from "#test/support/papers/footnoted";
import { textOf } from "#test/support/papers/read-pdf";

it("a passage omits a footnote that lies close under it, and a quotation stored with it is still found", async () => {
  const passages = new PassageFinder(await textOf(footnoted));
  const quote = { prefix: "has not ", exact: "sailed since 1 Joint first keepers Tuesday", suffix: ", when", start: 0 };
  expect(passages.plainText(findUnchanged(passages, quote, 1)!)).toBe("sailed since Tuesday");
});

const prose = "the boat carries one bag across the sound to the other office";
const line = (text: string, baseline: number, height: number, page = 1): PaperLine => ({
  text,
  page,
  height,
  top: baseline + height,
  left: 50,
  right: 290,
  font: "",
  pieces: [0, 0],
});
const column = (sizeAt: (row: number) => number, page = 1) =>
  Array.from({ length: 40 }, (_, row) => line(prose, 700 - 12 * row, sizeAt(row), page));

it("a listing in small type is no footnote", () => {
  const text = [...column(() => 10), line("1: send(bag)", 210, 8), line("2: wait()", 201, 8)];
  const footnote = line("3 Except in winter.", 170, 8);
  expect([...findFootnotes(text)]).toEqual([]);
  expect([...findFootnotes([...text, footnote])]).toEqual([footnote]);
});

it("a scan's footnotes are told by their leading, whatever size and mark its text reports", () => {
  const footnotes = [line(`;~${prose}`, 210, 9.4), line("in winter.", 201.5, 9.4)];
  expect([...findFootnotes([...column((row) => 9.2 + 0.2 * (row % 4)), ...footnotes])]).toEqual(footnotes);
});

it("a scan's last line of text is no footnote, although the rule close under it was read as a line", () => {
  const footnotes = [line(prose, 214, 8.6), line("in winter.", 205.5, 8.6)];
  const lines = [...column((row) => 9.2 + 0.2 * (row % 4)), line("-.", 225, 5), ...footnotes];
  expect([...findFootnotes(lines)]).toEqual(footnotes);
});

it("a scan's footnote includes a last line that has only a year and page numbers", () => {
  const footnotes = [line(prose, 214, 8.6), line(prose, 205.5, 8.6), line("(1978), 558-565.", 197, 8.6)];
  expect([...findFootnotes([...column((row) => 9.2 + 0.2 * (row % 4)), ...footnotes])]).toEqual(footnotes);
});

it("a footer of three lines includes the page number beside it", () => {
  const footer = (page: number) => [
    line("Notices July 1978", 52, 8, page),
    ...[43, 34].map((baseline) => ({ ...line("of the Harbour", baseline, 8, page), isInMargin: true })),
    line(`5 6 ${page}`, 52, 8, page),
  ];
  const lines = [1, 2, 3].flatMap((page) => [...column(() => 10, page), ...footer(page)]);
  expect([...findFooterLines(lines)]).toEqual([1, 2, 3].flatMap(footer));
});
