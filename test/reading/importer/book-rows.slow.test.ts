// Rows of a book club's schedule that are easily mistaken for something else.
import { expect, it } from "vitest";
import { describeDoubts } from "#reading/importer/page";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";
import { marked, read, summary } from "./previewed";

const days = ["2027-03-02", "2027-03-09", "2027-03-16"];
const table = (header: string, ...rows: string[]) => [
  `| Date | ${header} |`,
  "|-|-|",
  ...rows.map((row, at) => `| ${days[at]} | ${row} |`),
];
const signed = (...names: string[]) => names.map((name, at) => `- ${days[at]}: ${name} - Chapter ${at + 1}`);
const chapters = (lines: string[]) =>
  read(lines).sessions.map(({ readings }) =>
    readings
      .flatMap((each) => chapterOf(each) ?? [])
      .map((each) => `${each.book} ${chapterLabel(each)}`.trim())
      .join(" + "),
  );

it("does not split a pipe table at its semicolons", () => {
  const rows = days.map((day, at) => `${day} | 18:00&ndash;19:00 | Chapter ${at + 1}, led by Ada`);
  expect(chapters(["Date|Time|Chapter", "-|-|-", ...rows])).toEqual(["Chapter 1", "Chapter 2", "Chapter 3"]);
});

it.each([
  ["header", "Day one is 2027-03-02;Chapter 1\n2027-03-09;Chapter 2\n2027-03-16;Chapter 3"],
  ["title", "2027-03-02 Chapter 1\nDate;Reading\n2027-03-09;Chapter 2\n2027-03-16;Chapter 3"],
])("reads or marks a dated row that looks like a %s", (_, text) => {
  const page = read([text]);
  expect([...summary(page), ...marked(page)].join()).toContain("2027-03-02");
});

it.each([
  ["Ada", "Ada", "Ada"],
  ["Ada", "Ben", "Ada"],
  ["Ada Holm", "Ben Roth", "Eva Lind"],
])("takes %s, %s and %s before the chapters for presenters, and says so", (...names) => {
  const { sessions, season, sources } = read(signed(...names));
  expect(sessions.map(({ presenter }) => presenter)).toEqual(names);
  expect(chapters(signed(...names))).toEqual(["Chapter 1", "Chapter 2", "Chapter 3"]);
  expect(season.book).toBeUndefined();
  expect(sources[0]?.warning).toContain("taken for the presenter");
});

it("takes no presenter from a word that precedes only a few chapters", () => {
  const others = [4, 5, 6].map((at) => `- 2027-0${at}-06: Chapter ${at}`);
  expect(read([...signed("Project", "Project"), ...others]).sessions[0]?.presenter).toBeUndefined();
});

it("finds the presenter before a linked chapter", () => {
  const page = days.map((day, at) => `- ${day}: Ada - [Chapter ${at + 1}](https://book.example/${at})`);
  expect(chapters(page)).toEqual(["Chapter 1", "Chapter 2", "Chapter 3"]);
});

it("doubts a book whose title could be a name, unless the page confirms it", () => {
  expect(read(signed("Tidy Code", "Tidy Code")).sources[0]?.warning).toContain("taken for a book");
  for (const page of [read(signed("SICP", "SICP")), read(["# Reading Emma", "", ...signed("Emma", "Emma")])]) {
    expect(page.season.book).toBeDefined();
    expect(describeDoubts(page.sources[0]!)).toBeUndefined();
  }
});

it("reads sections of a book, and asks if the work may be a paper", () => {
  const rows = table("Reading", "Notes on Storage, Sections 2.1 - 2.3", "Notes on Storage, Section 3.1");
  const page = ["We take half a chapter each week.", "", ...rows];
  expect(chapters(page)).toEqual(["Notes on Storage Sections 2.1–2.3", "Notes on Storage Section 3.1"]);
  expect(read(page).season.book?.title).toBe("Notes on Storage");
  expect(marked(read(page))).not.toContain("Sections");
  expect(chapters(rows)).toEqual(["", ""]);
  expect(read(rows).sources[0]?.warning).toContain("taken for a paper");
});

it("gives each track in a cell its chapter", () => {
  const rows = [1, 2].map((at) => `Slow group: Chapter ${at}<br>Fast group: Chapter ${at + 6}`);
  expect(chapters(table("Chapter", ...rows))).toEqual(["Chapter 1 + Chapter 7", "Chapter 2 + Chapter 8"]);
});

it("reads the second date below an unlinked chapter", () => {
  const page = ["# Club", "", "- Chapter 1", "  - 2027-03-02", "- Chapter 2", "  - 2027-03-09", "  - 2027-03-16"];
  expect(chapters(page)).toEqual(["Chapter 1", "Chapter 2", "Chapter 2"]);
});

it("makes a meeting of every date below a reading", () => {
  const page = read([
    "## Our meetups",
    "1. [Welcome](https://book.example/welcome.html)",
    "2. [Disks](https://book.example/disks.html)",
    "    - 2027-03-02",
    "3. [Logs](https://book.example/logs.html)",
    "    - 2027-03-09 [video](https://videos.example/1)",
    "    - 2027-03-16 (not recorded)",
    "    - 2027-03-23 (cancelled)",
  ]);
  expect(summary(page)).toEqual(["2027-03-02 | Disks", "2027-03-09 | Logs", "2027-03-16 | Logs"]);
  expect(marked(page).join()).toContain("Welcome");
});

it.each([
  ["날짜|챕터|발표자", "〃"],
  ["日付|章|担当", "同上"],
  ["Date|Chapter|Who", '"'],
])("repeats the cell above under %s for %s", (header, mark) => {
  const rows = ["2027-03-02|1|Ada", `${mark}|2|Ben`, `2027-03-09|3|${mark}`];
  const page = [header, "-|-|-", ...rows];
  expect(chapters(page)).toEqual(["Chapter 1 + Chapter 2", "Chapter 3"]);
  expect(read(page).sessions[1]?.presenter).toBe("Ben");
});

it("does not mark a header's plural", () => expect(marked(read(table("Topic(s)", "Disks", "Logs")))).toEqual([]));

it("does not ask for pages that are given", () =>
  expect(read(table("Reading", "Chapters 1-2: Part I (pp. 1-30)")).sources[0]?.warning).toBeUndefined());

it("makes no reading of an opening meeting", () => {
  const [first] = read(table("Reading", "First meeting - say hello", "Chapter 1", "Chapter 2")).sessions;
  expect([first?.title, first?.readings]).toEqual(["First meeting - say hello", []]);
});
