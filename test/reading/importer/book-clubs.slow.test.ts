// The schedules of groups that read chapters, articles and talks.
import { expect, it } from "vitest";
import { latexToText } from "#reading/importer/formats/latex";
import { imported, parse } from "./imported";
import { readGroupPage } from "#reading/importer/read-page";
import { findingsOf } from "#reading/importer/marked-source/lines";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";
import { readPlan } from "#reading/planner/read-plan";
import { planChanges } from "#reading/planner/write-plan";
import { publicSeason } from "#reading/publishing/privacy";

const table = (...rows: readonly string[]): string =>
  rows
    .toSpliced(1, 0, rows[0]!.replaceAll(/[^|]+/g, "---"))
    .map((row) => `| ${row} |\n`)
    .join("");
const sessionsOf = (page: string) => parse(imported(page)).season.sessions;
const titlesOf = (page: string) =>
  sessionsOf(page).map(({ readings }) => readings.map(({ title }) => title).join(" + "));

it.each(["TBD", "tba", "?"])("leaves a date that is “%s” undecided, and its row a meeting of its own", (mark) => {
  const rows = ["2027-03-04 | Old Logs", `${mark} | New Logs`, `${mark} | Red Logs`, "2027-04-01 | Wet Logs"];
  const dates = sessionsOf(table("Date | Paper", ...rows)).map(({ meeting }) => meeting);
  expect(dates).toEqual(["2027-03-04", undefined, undefined, "2027-04-01"]);
});

it.each([
  ["Chapter | Title", "2 | Leader election", "Chapter 2: Leader election"],
  ["Ch. | Topic", "2 | Leader election", "Chapter 2: Leader election"],
  ["Book | Chapter | Title", "Shops | 2 | Leader election", "Shops, chapter 2: Leader election"],
  ["Chapters | Room", "3-4 | Kitchen", "Chapters 3-4"],
  ["Chapter | Room", "Leader election | Kitchen", "Leader election"],
])("makes one reading of the columns %s", (names, cells, title) => {
  expect(titlesOf(table(`Date | ${names}`, `2027-03-04 | ${cells}`))).toEqual([title]);
});

it("takes a reading's kind from a column of types", () => {
  const rows = ["Old Logs | Blog post", "New Logs | Talk", "Red Logs | Paper", "Wet Logs | Social"];
  const page = table("Date | Reading | Type", ...rows.map((row, at) => `2027-03-0${at + 1} | ${row}`));
  expect(sessionsOf(page).map(({ readings }) => readings[0]?.kind)).toEqual(["article", "lecture", "paper", "paper"]);
});

it("uses up a type that it has understood", () => {
  const page = readGroupPage(
    table("Date | Reading | Type", "2027-03-02 | [Old Logs](https://a.example/logs) | Blog post"),
    "page",
  );
  expect([page.sessions[0]?.kept, findingsOf(page)]).toEqual([[], []]);
});

/** Returns each week's day of the month, what is read, and who presents it. */
const weeksOf = (page: string): string =>
  sessionsOf(page)
    .map(({ meeting, readings, presenter }) => {
      const labels = readings.map(chapterOf).map((each) => (each ? chapterLabel(each) : "a paper"));
      return [meeting?.slice(8, 10), ...labels, presenter].filter(Boolean).join(" ");
    })
    .join("; ");
const list = (...items: readonly string[]): string =>
  items.map((item, at) => `- 2027-03-0${at + 1}: ${item}\n`).join("");

it.each([
  [list("Chapter 1: _Disks_: Ada", "Chapters 3-4 (Trees and Hashes)"), "01 Chapter 1 Ada; 02 Chapters 3–4"],
  [list("Chapter 1: Disks - Ada Holm", "Chapter 2: Logs - TBD"), "01 Chapter 1 Ada Holm; 02 Chapter 2"],
  [list("Ch. 1 (Ada)", "Ch. 2 (Ben)", "Ch. 3 (Cy)"), "01 Chapter 1 Ada; 02 Chapter 2 Ben; 03 Chapter 3 Cy"],
  [list("Ch. 1 - Types", "Ch. 2 - Recursion", "Ch. 3 - Monad"), "01 Chapter 1; 02 Chapter 2; 03 Chapter 3"],
  ["- Chapter 1 (2 March 2027) @ada\n- Week 2: Chapter 2, due 9 March 2027", "02 Chapter 1 @ada; 09 Chapter 2"],
  ["## 2 March 2027\n\n- Chapter 1: Disks\n- Chapter 2: Logs", "02 Chapter 1 Chapter 2"],
  ["Week 1: Chapter 1\nWeek 2: Chapter 2 & 3 - Logs", "Chapter 1; Chapters 2–3"],
  [
    "Date,Topic,Lead\n2027-03-02,Chapter 1: Disks,Ada\n2027-03-09,Chapters 3-4,Cy",
    "02 Chapter 1 Ada; 09 Chapters 3–4 Cy",
  ],
  [
    table("Week | Due Date | Chapter", "1 | 2027-03-02 | 2. Logs", "2 | 2027-03-09 | 5 - 6"),
    "02 Chapter 2; 09 Chapters 5–6",
  ],
  [table("Date | Reading", "2027-03-02 | 1.1-1.3"), "02 Sections 1.1–1.3"],
  [table("Date | Chapter | Sections", "2027-03-02 | 2 | 2.1-2.3"), "02 Sections 2.1–2.3"],
  [table("Date | Pages", "2027-03-02 | 1-40"), "02 Pages 1–40"],
  [table("Date | Chapter | Pages", "2027-03-02 | [1](notes/1.md) | 31"), "02 Chapter 1"],
  [table("Date | Chapter", "2027-03-02 | [1: Disks]"), "02 Chapter 1"],
  ["## Meeting 7: 23 March 2027\n\n- Book: Chapter 7", "23 Chapter 7"],
  ["### Week of 14 April 2027\n\n* Read Chapter 2 through 2.6", "14 Chapters 2–2.6"],
])("reads the chapters in %j", (page, expected) => expect(weeksOf(page)).toBe(expected));

it("warns of part of a chapter, and of a week without one", () => {
  const { sources } = readGroupPage(list("Chapter 6", "Chapter 7 (first half)", "Epilogue"), "page");
  expect(sources.map(({ warning }) => warning?.slice(0, 27))).toEqual([
    undefined,
    "This opens all of chapter 7",
    "No chapter was found here. ",
  ]);
});

it.each(["Welcome and Chapter 1", "Quiz on Chapter 1", "First half of Chapter 1"])("finds no book in “%s”", (title) => {
  const books = sessionsOf(list(title, "Chapter 2")).map(({ readings }) => chapterOf(readings[0]!)?.book);
  expect(books).toEqual(["", ""]);
});

it("carries a sheet's book down, with each week's pages", () => {
  const sheet = "Date,Book,Chapter,Pages\n2027-03-02,Shops,1-2,1-40\n2027-03-09,,3,41-66";
  expect(titlesOf(sheet)).toEqual(["Shops, chapters 1-2 (pp. 1-40)", "Shops, chapter 3 (pp. 41-66)"]);
});

it("takes the year from a page's date of publication", () => {
  expect(sessionsOf("---\npubDate: 2025-01-22\n---\n\n- Feb 6: Chapter 1")[0]?.meeting).toBe("2025-02-06");
});

it("gives the book that a page names to every chapter but another book's", () => {
  const link = "https://example.org/shops.pdf";
  const page = `# Club\n\nWe are reading [Shops](${link}).\n\n${list("[Chapter 1](notes/1.md)", "Shops, ch. 2", "Ships, ch. 3")}`;
  const sources = sessionsOf(page).flatMap(({ readings }) =>
    readings.map((each) => [chapterOf(each)?.book, each.link]),
  );
  expect(sources).toEqual([
    ["Shops", link],
    ["Shops", link],
    ["Ships", undefined],
  ]);
});

it("stores the planner's book in season.md alone, and keeps a private address off the website", () => {
  const [own, ...sessions] = imported(list("Chapter 1", "Chapter 2"));
  const { season } = parse([own!, ...sessions]);
  const base = readPlan(season, ["UTC"], 0);
  const edited = { ...base, book: "Shops", bookLink: "https://example.org/secret.pdf", bookFile: "../../shops.pdf" };
  const changes = planChanges(base, edited, season, []);
  expect(changes.map(({ name }) => name)).toEqual(["season.md"]);
  const text = changes[0]!.change(own!.text).replace(/^bookLink.*/m, "$& #private");
  const { season: saved } = parse([{ ...own!, text }, ...sessions]);
  expect(saved.sessions[1]?.readings).toMatchObject([{ link: edited.bookLink, file: edited.bookFile }]);
  expect(readPlan(saved, ["UTC"], 0)).toEqual(edited);
  expect(JSON.stringify(publicSeason(saved))).not.toContain("secret");
});

it("never takes a link to a profile for the reading", () => {
  const page = table("Date | Pages | Rep.", "2027-03-04 | Chapter 1,2 | [ana](https://github.com/example-ana)");
  expect(sessionsOf(page)).toMatchObject([{ presenter: "ana", readings: [{ title: "Chapter 1,2" }] }]);
});

it("finds the speaker and the paper in a heading, and never takes a link to the event for the reading", () => {
  const page = `# Paper night

### :star: Ana Silva on "Notes on Retries" by Ben Cole (2027-03-04)

* [Meetup site](https://www.meetup.com/example/events/1/)
`;
  expect(sessionsOf(page)).toMatchObject([
    {
      title: "Notes on Retries",
      presenter: "Ana Silva",
      readings: [{ title: "Notes on Retries", authors: ["Ben Cole"] }],
    },
  ]);
});

it("takes a call for a volunteer for no presenter", () => {
  const page = table("Date | Paper | Volunteer", "2027-03-04 | Old Logs | need a volunteer!");
  expect(sessionsOf(page).map(({ presenter }) => presenter)).toEqual([undefined]);
});

it("drops the tags that Crossref's older BibTeX spells out", () => {
  expect(latexToText(String.raw`$\less$i$\greater$k$\less$/i$\greater$-set agreement`)).toBe("k-set agreement");
});
