// The importer may guess, but it must flag every guess that could lose a meeting or misdate one.
import { describe, expect, it } from "vitest";
import { type Corrections, noCorrections } from "#reading/importer/corrections";
import { withFieldEdit, withLineRole, withAddedSessions } from "./stored-corrections";
import { describeDoubts, type GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { table, writtenDown } from "./written-down";
import { linesToCheck } from "./findings";

const read = (lines: readonly string[], corrections: Corrections = noCorrections): GroupPage =>
  readGroupPage(lines.join("\n"), "page", { today: "2026-12-24", corrections });
const meetings = ({ sessions }: GroupPage): readonly (string | undefined)[] => sessions.map(({ meeting }) => meeting);
const warnings = (page: GroupPage): string => linesToCheck(page).reduce((all, { warning }) => `${all}${warning}\n`, "");

describe("a day off", () => {
  const item = (text: string): readonly string[] => ["- 2027-01-05: [Logs](https://example.org/a.pdf)", text];
  it.each([
    [table("Date | Part A | Part B", "2027-01-05 | Old logs | New logs", "2027-01-12 | Holiday | Paxos")],
    [table("Date | Topic", "2027-01-12 | Mon: no class<br>Wed: Paxos")],
    [table("Date | Topic", "2027-01-12 | Paxos (quiz cancelled)")],
    [table("Date | Topic", "2027-01-12 | Paxos over the holidays")],
    [table("Date | Paper | Notes", "2027-01-12 | Paxos | Holiday")],
    [item("- 2027-01-12: No class on Monday, Paxos on Wednesday")],
    [item("- 2027-01-12: Cancelled ballots in Paxos")],
    [item("- 2027-01-12\n  - Holiday\n  - Paxos")],
  ])("is flagged if it may hide a meeting: %j", (lines) => {
    expect(warnings(read(lines))).toMatch(/Not used: .*Paxos/);
  });

  it.each(["Spring break", "No class (Ada is away)", "No reading group this week"])("is certain for %s", (text) => {
    const page = read(table("Date | Topic", `2027-01-12 | ${text}`));
    expect([page.cancelled.length, page.sessions]).toEqual([1, []]);
  });

  it.each(["off", "session"] as const)("is no longer flagged once its line is marked as %s", (role) => {
    const row = "2027-01-12 | Paxos over the holidays";
    const page = read(table("Date | Paper", row), withLineRole(noCorrections, row, role));
    expect([page.cancelled.length, warnings(page)]).toEqual([role === "off" ? 1 : 0, ""]);
  });
});

describe("the date order", () => {
  const tables = (...columns: readonly (readonly string[])[]): readonly string[] =>
    columns.flatMap((dates) => [...table("Date | Topic", ...dates.map((date) => `${date} | Logs`)), ""]);
  const mixed = tables(["1/19/2027", "1/26/2027", "2/3/2027"], ["27/4/2027", "4/5/2027"]);

  it("is decided for each column", () => {
    const expected = ["2027-01-19", "2027-01-26", "2027-02-03", "2027-04-27", "2027-05-04"];
    expect(writtenDown(mixed).map((line) => line.slice(0, 10))).toEqual(expected);
    expect([read(mixed).dateOrder, warnings(read(mixed))]).toEqual([undefined, ""]);
  });

  it("is asked for an ambiguous column, and the answer leaves the other columns alone", () => {
    const lines = tables(["1/19/2027", "2/3/2027"], ["4/5/2027", "11/5/2027"]);
    expect(read(lines).dateOrder).toMatchObject({ example: "4/5/2027", isGuess: true });
    const answered = read(lines, { ...noCorrections, dayFirst: true });
    expect(meetings(answered)).toEqual(["2027-01-19", "2027-02-03", "2027-05-04", "2027-05-11"]);
    expect(warnings(answered)).toBe("");
  });

  it("applies to a date typed into that column", () => {
    const corrections = withFieldEdit(noCorrections, read(mixed).sources[4]!, "date", "6/5/2027");
    expect(meetings(read(mixed, corrections)).at(-1)).toBe("2027-05-06");
  });
});

describe("a correction", () => {
  it("that adds a session does not move the others to its year", () => {
    const added = withAddedSessions(noCorrections, [{ meeting: "2021-02-19" }]);
    const rows = table("Date | Topic", "Dec 18 | Logs", "Nov 27 | Locks", "Nov 20 | Votes");
    expect(meetings(read(["## Fall 2020", "", ...rows], added)).slice(0, 2)).toEqual(["2020-11-20", "2020-11-27"]);
    expect(meetings(read(rows, added)).slice(1)).toEqual(meetings(read(rows)));
  });

  it("that adds a date without a year to an undated list gets a guessed year", () => {
    const added = withAddedSessions(noCorrections, [{ meeting: "Jan 5" }]);
    expect(meetings(read(["- [Old logs](https://example.org/a.pdf)"], added))).toEqual([undefined, "2027-01-05"]);
  });

  it("that starts a session at a line does not swallow the dated list below it", () => {
    const lines = ["Warm-up", "", "- 2027-01-05: [Logs](https://example.org/a)", "- 2027-01-12: Locks"];
    const page = read(lines, withLineRole(noCorrections, "Warm-up", "session"));
    expect(meetings(page)).toEqual([undefined, "2027-01-05", "2027-01-12"]);
  });
});

it("flags assigned reading outside the sessions, whatever its URL", () => {
  const lines = [
    "**Reading for week 1**: [Basics](https://example.org/b.html)",
    "",
    ...table("Date | Topic", "2027-01-05 | Logs"),
  ];
  expect(warnings(read(lines))).toMatch(/Not used: .*Basics/);
});

it("flags a dated row that is dropped although an unrecognised column has text", () => {
  const page = read(
    table(
      "Day | Date | Turn | Paper",
      "Tue | 2027-01-05 | Ada | Logs",
      "Tue | 2027-01-12 | Bo | |",
      "Tue | 2027-01-19 | | |",
    ),
  );
  expect(warnings(page)).toContain("“Bo”");
});

it("does not take a link to the slides for the paper", () => {
  expect(writtenDown(["## 2027-01-05: Logs", "[View presentation (PDF)](/a.pdf)"])).toEqual(["2027-01-05 | Logs | "]);
});

it("drops the doubt about a confirmed book, and keeps the row's other warning", () => {
  const page = read(["Date,Reading", "March 2-8 2037,Corner Shops ch. 2 and 5", "2037-03-09,Chapter 6: Logs"]);
  const onDate = "The first day of “March 2-8 2037” was used. Change the date if you meet on another.";
  expect(warnings(page)).toContain(`${onDate} “Corner Shops” was taken for a book.`);
  expect(describeDoubts(page.sources[0]!, "Shops")).toContain("taken for a book");
  expect(describeDoubts(page.sources[0]!, "Corner Shops")).toBe(onDate);
});
