// Book clubs' pages that spread a meeting's facts over several places.
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";

const read = (text: string) => readGroupPage(text, "club", { today: "2027-01-02" });
const rowsOf = (text: string) =>
  read(text).sessions.map(({ meeting, readings }) => {
    const chapters = readings.flatMap((each) => chapterOf(each) ?? []);
    return [meeting, ...chapters.map((each) => each.book + chapterLabel(each))].join(" ");
  });
const weeks = (row: string): string =>
  ["Disks", "Logs", "Trees"]
    .map((name, at) =>
      row
        .replace("DAY", `March ${7 * at + 2}`)
        .replaceAll("N", `${at + 1}`)
        .replace("TITLE", name),
    )
    .join("\n");
const list = weeks("- DAY: Chapter N");
const expected = ["2027-03-02 Chapter 1", "2027-03-09 Chapter 2", "2027-03-16 Chapter 3"];

it.each([
  "**DAY**\nChapter N\n",
  "- Chapter N: TITLE\n  - DAY",
  "## DAY\nWe will discuss chapter N.\n",
  "## DAY\n### Chapter N: TITLE\n",
  "Week N: DAY\nRead chapter N\n",
  "- DAY @ 6pm: Chapter N",
  "DAY.\nReading: [TITLE - Chapter N](https://book.example/N)\n",
  "**Chapter N: TITLE**\nDate: DAY\n",
  "Chapter N: TITLE\nDAY\n",
  "Chapter N: TITLE\n\nDAY\n",
  "Chapter N: TITLE\nDAY\nHost: Ada\n",
  "**Chapter N: TITLE**\nWe meet on DAY.\n",
  "- Chapter N\n  - We meet on DAY",
])("reads weeks such as %j", (row) => expect(rowsOf(weeks(row))).toEqual(expected));

it.each(
  ["Chapter 1 is free online.", "Please read chapter 1 before we start.", "Chapter 9"].flatMap((start) =>
    ["DAY\nChapter N", "**DAY**\n\nChapter N: TITLE\n", "DAY\nHost: Ada\n- Chapter N\n"].map((row) => [start, row]),
  ),
)("shifts no chapter because %j precedes weeks such as %j", (start, row) => {
  expect(rowsOf(`${start}\n\n${weeks(row)}\nMarch 23\nTBD`).slice(0, 3)).toEqual(expected);
});

it("keeps each chapter under the heading of its date, although an earlier chapter comes first", () => {
  const page = `Chapter 0 is optional.\n\n${weeks("## DAY\nChapter N\n")}\n## March 23\nTBD`;
  expect(rowsOf(page).slice(0, 3)).toEqual(expected);
});

it("pairs each chapter with the date below it, although one of the chapters is a heading", () => {
  const page = weeks("Chapter N: TITLE\nDAY\n").replace("Chapter 3", "## Chapter 3");
  expect(rowsOf(page)).toEqual(expected);
  expect(read(page).sources[0]?.warning).toContain("between two chapters");
});

it("takes “skip” for a day off", () => expect(rowsOf(`${list}\n- March 23: skip`)).toEqual(expected));

it("keeps the paper below a chapter's heading and its date", () => {
  const { sessions } = read(
    weeks("## Chapter N: TITLE\n\n**DAY**\n\n[Paxos Made Simple](https://example.org/N.pdf)\n"),
  );
  expect(sessions[0]?.readings.map(({ title }) => title)).toContain("Paxos Made Simple");
});

it("warns if each date could belong to the chapter above it or to the one below", () => {
  const warnings = (row: string) => read(weeks(row)).sources.flatMap(({ warning }) => warning ?? []);
  expect(warnings("Chapter N: TITLE\nDAY")).toEqual([expect.stringContaining("between two chapters")]);
  expect(warnings("  Chapter N\n  DAY")).toEqual([expect.stringContaining("between two chapters")]);
  expect(warnings("Chapter 1\nDAY")).toEqual([expect.stringContaining("between two chapters")]);
  const underHeading = `# Chapters 1-3\n\n${weeks("DAY\nHost: Ada\n- Chapter N\n")}\nMarch 23\nTBD`;
  expect(read(underHeading).sources[0]?.warning).toContain("between two chapters");
  for (const row of ["DAY\nChapter N", "## Chapter N\nDAY", "- Chapter N\n  - DAY"]) expect(warnings(row)).toEqual([]);
});

it("finds the chapters of a date further down the page", () => {
  const curriculum = weeks("### DAY\n- Chapter N\n- [A talk on TITLE](https://talks.example/N)\n");
  const page = `${weeks("- DAY: See below")}\n- March 23: Party\n- March 30: Vote\n\n## Curriculum\n\n${curriculum}`;
  expect(rowsOf(page).slice(0, 3)).toEqual(expected);
});

it("adds a plan to a log, and warns where they disagree", () => {
  const plan = "| Date | Reading |\n|---|---|\n| March 16 | Chapter 4 |\n| March 23 | Chapter 5 |";
  const page = `${weeks("## Meeting N: DAY\n- Book: Chapter N\n")}\n## Plan\n\n${plan}`;
  expect(rowsOf(page)).toEqual([...expected, "2027-03-23 Chapter 5"]);
  expect(read(page).sources[2]?.warning).toContain("gives chapter 4");
});

it.each([
  ["---\ndate: 2020-01-11\n---", 2020],
  ["---\ndate: 2020-01-11\n---\nThis was last updated in 2022.", 2022],
  ["We meet on Thursdays.", 2028],
])("says which year it assumed after %j", (start, year) => expect(read(`${start}\n\n${list}`).guessedYear).toBe(year));

it.each([
  ["A club featuring Notes on\nStorage by Ada Holm.", "Notes on Storage"],
  ["Here we go through Holm's book Notes on Storage.", "Notes on Storage"],
  ["A group for the Notes on Storage book and its lectures.", "Notes on Storage"],
  ["# Book club: Notes on Storage", "Notes on Storage"],
  ["# New York Book Club", undefined],
])("finds the book in %j", (start, title) => expect(read(`${start}\n\n${list}`).season.book?.title).toBe(title));
