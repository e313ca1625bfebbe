import { expect, it } from "vitest";
import { outlineRows } from "#reading/papers/plans/outline-rows";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { publicationIn } from "#reading/papers/identity/publication";
import { suggestPlan } from "#reading/papers/plans/suggested-plan";
import { piece, prose, rows } from "#test/support/papers/pieces";

it("a passage across a page break omits the publisher's stamps and the small print", () => {
  const page = (number: number, first: string, last: string) => [
    ...rows(700, [first, `The keeper of lamp ${"abc"[number]} writes down the hour.`]),
    ...prose(676),
    piece(last, 54, 556, 10, false),
    piece("Industry 3: Cloud Databases", 54, 760, 10, false),
    piece(String(1493 + number), 300, 30, 10, number === 0),
    ...(number === 0 ? [piece("This work is licensed under a Creative Commons licence.", 54, 60, 7)] : []),
  ];
  const passages = new PassageFinder(
    buildPaperText([
      page(0, "One.", "It supports many"),
      page(1, "transactions at once.", "Two."),
      page(2, "A.", "B."),
    ]),
  );
  const { text } = passages.paper;
  const span = { start: text.indexOf("It supports"), end: text.indexOf(" at once") };
  expect(text.slice(span.start, span.end)).toContain("Industry 3");
  expect(passages.plainText(span)).toBe("It supports many transactions");
  expect(passages.findAnywhere(passages.quote(span))).toEqual(span);
});

it("a chapter may start with its number on a line of its own", () => {
  const opening = (number: string, ...title: string[]) => [
    piece(number, 54, 740, 24),
    ...rows(700, title, 18),
    ...prose(600),
  ];
  const { lines } = buildPaperText([
    prose(700),
    prose(690),
    opening("1", "Introduction"),
    prose(680),
    prose(670),
    [...opening("Chapter 2", "History, Trends and", "Performance"), piece("2.1 History", 54, 440, 12), ...prose(420)],
    opening("CHAPTER 3", "Internals"),
  ]);
  expect(suggestPlan(lines).map(({ number, title }) => `${number} ${title}`)).toEqual([
    "1 Introduction",
    "2 History, Trends and Performance",
    "3 Internals",
  ]);
});

it("the outline ends a run-in heading at its paragraph, lists lettered appendices, and has no titles in capitals", () => {
  const bold = (text: string, y: number, endsLine = true) => ({ ...piece(text, 54, y, 10, endsLine), font: "bold" });
  const section = (title: string) => [bold(title, 720), ...prose(700)];
  const { lines } = buildPaperText([
    section("1 Introduction"),
    section("2 THE KEEPER"),
    [bold("2.1 Lamps", 712, false), piece(" Lamps are lit at dusk, and the", 100, 712), ...prose(700)],
    [...prose(700), bold("2.2 Oil", 400, false), piece(" Whale oil was banned in 1986. Since then,", 90, 400)],
    section("3 Conclusion"),
    [bold("References", 720), ...rows(700, ["A. Keeper and B. Wick. Lamps of the north.", "B. Wick. Oil."])],
    section("A Proofs"),
    section("B Tide Tables"),
  ]);
  expect(outlineRows([], [], lines).map(({ number = "", title }) => `${number} ${title}`.trim())).toEqual([
    "1 Introduction",
    "2 The keeper",
    "2.1 Lamps",
    "2.2 Oil",
    "3 Conclusion",
    "References",
    "A Proofs",
    "B Tide Tables",
  ]);
});

it("a paper's year may come from its ACM reference alone", () => {
  const { lines } = buildPaperText([rows(700, ["ACM Reference Format:", "Paper 408. 2025. Lamps of the North."])]);
  expect(publicationIn(lines).year).toBe(2025);
});
