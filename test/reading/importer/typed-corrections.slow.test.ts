// Titles, dates and presenters typed in the preview.
import { describe, expect, it } from "vitest";
import {
  type Corrections,
  noCorrections,
  readCorrections,
  type EditableField,
  writeCorrections,
} from "#reading/importer/corrections";
import { mergeThreeWay } from "#reading/importer/merge/merge";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { parse } from "./imported";
import { table, writtenDown } from "./written-down";
import { linesToCheck, warningsOf } from "./findings";

const read = (lines: readonly string[], corrections = noCorrections): GroupPage =>
  readGroupPage(lines.join("\n"), "page", { today: "2026-12-24", place: "UTC", corrections });

/** As the preview makes them and the season keeps them. */
function typing(lines: readonly string[], at: number, texts: Partial<Record<EditableField, string>>): Corrections {
  const source = read(lines).sources[at];
  const typed = Object.entries(texts).map(([field, text]) => ({
    line: source?.line,
    field,
    read: source?.read[field as EditableField],
    text,
  }));
  return readCorrections(writeCorrections(readCorrections(JSON.stringify({ typed }))));
}

const header = "| Date | Topic | Presenter |";
const rows = ["| Dec 15 | Clocks Ada | Room B |", "| Dec 22 | Logs | Bo |", "| Jan 5 | Locks | Cy |"];
const club = table(header, ...rows);

describe("a typed correction", () => {
  it("replaces the title, date and presenter, and leaves no warning", () => {
    const corrections = typing(club, 0, { title: "Clocks", date: "16 Dec, 18:00", presenter: "Ada" });
    expect(writtenDown(club, corrections)[0]).toBe("2026-12-16T18:00 | Clocks | Ada");
    expect(read(club, corrections).sessions[0]?.when).toBeUndefined();
    expect(warningsOf(read(club, corrections))).toEqual([]);
  });

  it("removes a date or a presenter when it is empty", () => {
    expect(writtenDown(club, typing(club, 1, { date: "", presenter: "" }))[1]).toBe(" | Logs | ");
  });

  it.each(["12 Jan", "2027-01-12"])("moves the session to %s without changing the year of any other", (date) => {
    expect(writtenDown(club, typing(club, 0, { date }))).toEqual([
      "2026-12-22 | Logs | Bo",
      "2027-01-05 | Locks | Cy",
      "2027-01-12 | Clocks Ada | Room B",
    ]);
  });

  it.each([
    ["soonish", "No date found."],
    ["30 February", "This date does not exist."],
  ])("rejects %s as a date and keeps the page's", (date, reason) => {
    const page = read(club, typing(club, 0, { date }));
    expect(page.sessions[0]?.meeting).toBe("2026-12-15");
    expect(page.sources[0]?.warning).toBe(`“${date}” was not used. ${reason}`);
    expect(linesToCheck(page).map(({ line }) => line)).toEqual([2]);
  });

  it("clears the warning about a date", () => {
    const lines = table(header, "| Dec 15 | Clocks | Ada |", "| Dec 22 or Dec 23 | Logs | Bo |");
    expect(warningsOf(read(lines))).toHaveLength(1);
    expect(warningsOf(read(lines, typing(lines, 1, { date: "Dec 23" })))).toEqual([]);
  });

  it("stays with its session when lines are added above and within it", () => {
    const lines = ["## Session 1: Talk", "Date: 5 January 2027"];
    const longer = ["## Session 1: Talk", "Date: 2 January 2027", lines[0] ?? "", "Where: Attic", lines[1] ?? ""];
    expect(writtenDown(longer, typing(lines, 0, { title: "Clocks" }))).toEqual([
      "2027-01-02 | Talk | ",
      "2027-01-05 | Clocks | ",
    ]);
  });

  it("lapses when the page changes that field", () => {
    const lines = ["## Session 1: Talk", "Date: 5 January 2027"];
    const corrections = typing(lines, 0, { title: "Clocks", presenter: "Ada" });
    expect(writtenDown([...lines, "Presenter: Bo"], corrections)).toEqual(["2027-01-05 | Clocks | Bo"]);
  });

  it.each([
    ["rows that are alike", table(header, "| Dec 15 | Clocks | Ada |", "| TBD | Open | |", "| TBD | Open | |")],
    ["a row with two sessions", ["date1,title1,date2,title2", "Dec 1,A,Dec 2,B", "Dec 8,C,Dec 9,D"]],
  ])("applies to only one session in %s", (_, lines) => {
    for (const at of [1, 2]) {
      const { sessions } = read(lines, typing(lines, at, { presenter: "Kim" }));
      expect(sessions.flatMap(({ presenter }, nth) => (presenter === "Kim" ? [nth] : []))).toEqual([at]);
    }
  });

  it("applies to a session that was imported earlier", () => {
    const files = seasonFiles(read(club));
    const corrected = read(club, typing(club, 0, { title: "Ada", date: "Dec 16", presenter: "" }));
    const [before, next] = [files, seasonFiles(corrected, parse(files).season)].map((all) => all[1]);
    expect(next?.name).toBe(before?.name);
    expect(mergeThreeWay({ before: before?.text, now: before?.text, next: next?.text ?? "" }).text).toBe(next?.text);
  });

  it("may be missing or invalid in the corrections file", () => {
    for (const typed of [undefined, 7, [null, { field: "title" }, { line: "a", field: "room", read: "", text: "b" }]])
      expect(readCorrections(JSON.stringify({ lines: { a: "off" }, typed }))).toEqual({
        columns: {},
        lines: { a: "off" },
      });
  });
});
