// Schedules whose layout identifies the sessions and readings.
import { expect, it } from "vitest";
import { writtenDown } from "./written-down";

const logs = "https://example.org/logs";
const locks = "https://example.org/locks";

it("reads a spreadsheet whose last rows lack trailing commas", () => {
  const page = ["Seminar #,Date,Title,Video", "1,5-Jan-27,Logs,", "2,12-Jan-27,Locks,", "3,19-Jan-27,Votes"];
  expect(writtenDown(page)).toEqual([
    "2027-01-05 | Logs |  | Logs",
    "2027-01-12 | Locks |  | Locks",
    "2027-01-19 | Votes |  | Votes",
  ]);
});

it("reads the papers and cancellations below the items of a list", () => {
  const page = [
    " * April 6, 2027: Storage (Discussion lead by Ada Holm)",
    `   * "Old logs" - <${logs}>`,
    '   * Skim: "New',
    `     locks" <${locks}>`,
    `   * Is [this](${logs}) still true?`,
    `   * [Slides](${logs}/slides)`,
    " * April 13, 2027",
    "   * Cancelled",
  ];
  expect(writtenDown(page)).toEqual([
    `2027-04-06 | Storage | Ada Holm | Old logs <${logs}> | New locks <${locks}>`,
    "2027-04-13 off",
  ]);
});

it("treats bold dates above lists as headings", () => {
  const page = [
    "**Jan 5, 2027 1pm-3pm (Ada):**",
    `- [Old logs](${logs})`,
    "- Bring a pen",
    "",
    "**Jan 12, 2027 (?):**",
    `- [New locks](${locks})`,
    "",
    "For later",
    "=========",
    "[Votes](https://example.org/votes)",
  ];
  expect(writtenDown(page)).toEqual([
    `2027-01-05T13:00 | Old logs | Ada | Old logs <${logs}>`,
    `2027-01-12 | New locks |  | New locks <${locks}>`,
  ]);
});

it("uses a day's subheadings as readings on request", () => {
  const talk = (title: string, link: string): readonly string[] => [`#### ${title}`, "", `- [Folien](${link})`, ""];
  const page = ["### Tag 1: 15.06.2027", "", ...talk("Logs", logs), ...talk("Locks", locks)];
  expect(writtenDown(page, { columns: {}, lines: {}, similarLines: { "####": "reading" } })).toEqual([
    "2027-06-15 | Tag 1 |  | Logs | Locks",
  ]);
});

it("reads every paper in the minutes of a meeting, in page order", () => {
  const page = ["## 2027-01-05", "Discussed:", `[Old logs](${logs})`, "", "Presented paper:", `[New locks](${locks})`];
  expect(writtenDown(page)).toEqual([`2027-01-05 | Old logs |  | Old logs <${logs}> | New locks <${locks}>`]);
});

it("reads the labelled list below a paragraph that starts with a date", () => {
  const page = [
    `Jan 5, 2027: [Storage](${logs}/talk) {% include bio.html who="Ada" %}`,
    "",
    "* Readings",
    `    * [Old logs](${logs})`,
    "* Questions (pick one)",
    "    * Who keeps them?",
  ];
  expect(writtenDown(page)).toEqual([`2027-01-05 | Storage |  | Old logs <${logs}>`]);
});

it("uses each line of an item that is marked as a reading", () => {
  const below = ["  Old logs", "  New locks"];
  const page = ["## Schedule", "", "- Jan 5, 2027: Storage", ...below, "- Jan 12, 2027: Votes"];
  const marked = writtenDown(page, { columns: {}, lines: { "Old logs": "reading", "New locks": "reading" } });
  expect(marked[0]).toBe("2027-01-05 | Storage |  | Old logs | New locks");
});
