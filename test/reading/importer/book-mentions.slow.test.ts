// Whatever a book club's markup, its dates and chapters are either read or pointed out.
import { expect, it } from "vitest";
import { findingsOf } from "#reading/importer/marked-source/lines";
import { findDateRange, findDates, splitTrailingDate } from "#reading/dates/dated-text";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";
import { read } from "./previewed";

const weeks = (row: string, header = ""): string[] => [
  `# Book club 2027\n\n${header}`,
  ...["Disks", "Logs", "Clocks"].map((name, at) =>
    row
      .replace("DAY", `${13 + 7 * at}`)
      .replace("END", `${17 + 7 * at}`)
      .replaceAll("NUM", `${at + 2}`)
      .replace("NAME", name),
  ),
];
const rowsOf = (lines: string[]): string[] =>
  read(lines).sessions.map(({ meeting, readings }) =>
    [meeting, ...readings.map(chapterOf).map((each) => (each ? each.book + chapterLabel(each) : "?"))].join(" "),
  );
const warnings = (lines: string[]): string =>
  findingsOf(read(lines))
    .map(({ warning }) => warning)
    .join("\n");
const expected = ["2027-03-13 Chapter 2", "2027-03-20 Chapter 3", "2027-03-27 Chapter 4"];

it.each([
  ["## Meeting on March DAY\n\nChapter NUM\n"],
  ["## Chapter NUM: NAME\n\nDiscussed on March DAY.\n"],
  ["## March DAY: NAME\n\n- Homework: read chapter NUM\n"],
  ["- [x] March DAY: NAME (ch. NUM)"],
  ["- [March DAY](notes.md): Chapter NUM"],
  ["- DAYth of March: Chapter NUM"],
  ["- March DAY: [NAME](https://book.example/NUM) (Chapter NUM)"],
  ['- March DAY: "NAME" (Chapter NUM)'],
  ["- 2027年3月DAY日: 第NUM章"],
  ["| March DAY | NUM. NAME |", "| Date | Reading |\n|-|-|"],
  ["| March DAY | NUM |", "| Date | Chapter |"],
  ["| March DAY | NUM |", "| | |\n|-|-|\n| Date | Chapter |"],
])("reads %j", (row, header = "") => {
  expect(rowsOf(weeks(row, header))).toEqual(expected);
});

it.each([
  ["- March DAY - March END: Chapter NUM"],
  ["- March DAY-END: Chapter NUM"],
  ["- DAY–END March: Chapter NUM"],
  ["- Chapter NUM (3/DAY to 3/END)"],
  ["| Mar DAY - Mar END | NUM |", "| Dates | Chapter |\n|-|-|"],
])("takes the first day in %j, and says so", (row, header = "") => {
  expect(rowsOf(weeks(row, header))).toEqual(expected);
  expect(warnings(weeks(row, header)).match(/The first day of/g)).toHaveLength(3);
});

it.each([
  ["Dec 28 - Jan 3, 2027", "Dec 28 2026"],
  ["March 3 - 6:30pm", undefined],
  ["March 3 - 12 Factor Apps", undefined],
  ["Chapters 1-2 March 3", undefined],
])("finds the start of a range in %j to be %j", (text, first) => {
  expect(findDateRange(text)?.first).toBe(first);
});

it("reads numbers after a book's abbreviation only if some are lists or sections", () => {
  const table = (cell: string) => weeks(`| March DAY | ${cell} |`, "| Date | Reading |\n|-|-|");
  expect(read(table("NOS NUM.1")).sessions[0]?.title).toBe("NOS, ch. 2.1");
  expect(warnings(table("NOS NUM"))).toContain("If “NOS” is a book");
});

it.each([
  ["  - We will also need chapter 9.", "mentions chapter 9"],
  ["\n## Afterwards\n\nWe end with chapter 9.", "We end with chapter 9"],
  ["- April 3: Section 5.1\n  - We also need section 5.4.", "mentions section 5.4"],
  ["- April 3: Chapter 5, or else on April 5", "“April 5” was not taken"],
  ["- April 3: [Trees](https://book.example/trees)", "No chapter was found"],
])("points out %j", (line, warning) => {
  const page = weeks("- March DAY: Chapter NUM");
  expect(warnings(page)).toBe("");
  expect(warnings([...page, line])).toContain(warning);
});

const layouts = (text: string): string[][] => [
  [...weeks("- March DAY: Chapter NUM"), `- April 3: ${text}`],
  [...weeks("## March DAY: Chapter NUM\n"), `## April 3: ${text}`],
  [...weeks("## March DAY\nChapter NUM\n"), `## April 3\n${text}`],
  [...weeks("| March DAY | Chapter NUM |", "| Date | Reading |\n|-|-|"), `| April 3 | ${text} |`],
];

it.each([
  "Up to chapter 9",
  "Old Logs, by Ada Holm. Up to chapter 9.",
  "Read to the end of ch. 9",
  "Through chapter 9",
  "Chapter 5 - 7 Habits",
  "Chapter 5 – 6-Way Joins",
  "Chapter 5, 12 Factors",
])("warns that %j is unclear", (text) => {
  for (const lines of layouts(text))
    expect
      .soft(warnings(lines), lines.at(-1))
      .toMatch(/was read as chapter|was taken to mean|opens all of|“Through” was taken/);
});

it.each(["Chapters 5 - 7 Habits", "Chapter 5 - 7", "Chapter 5 through chapter 7"])("does not warn of %j", (text) => {
  for (const lines of layouts(text)) expect(warnings(lines)).toBe("");
});

it.each(["Chapters 4.1.5 - 4.4.3", "Sections 4.1.5 - 4.2.10", "Section 4.2.11"])("finds no date in %j", (text) => {
  expect(findDates(text)).toEqual([]);
  expect(splitTrailingDate(text)).toBeUndefined();
  expect(findDates(`${text} - 13.3.27`)).toEqual(["13.3.27"]);
});

it.each(["canceled due to snow", "Meeting cancelled because of a strike"])("takes %j for a day off", (text) => {
  for (const lines of layouts(text)) expect(rowsOf(lines)).toEqual(expected);
});

it.each(["Chapter 5 (cancelled)", "CANCELLED: Chapter 5", "Chapter 5 - postponed", "No meeting, Ada is away"])(
  "does not silently keep %j",
  (text) => {
    for (const lines of layouts(text))
      expect
        .soft(
          read(lines).cancelled.length === 1 || /the meeting was kept|Not used: “postponed”/.test(warnings(lines)),
          lines.at(-1),
        )
        .toBe(true);
  },
);

it("does not doubt a meeting that was postponed from another day", () => {
  for (const lines of layouts("Chapter 5 (postponed from last week)"))
    expect(warnings(lines)).not.toContain("was kept");
});
