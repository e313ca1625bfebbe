// The schedules of groups that read chapters, articles and talks.
import { expect, it } from "vitest";
import { latexToText } from "../../../src/importer/formats/latex";
import { imported, parse } from "./imported";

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
