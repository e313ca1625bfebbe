// A cancelled day stays in the season's text, so that rescheduling can warn of it.
import { describe, expect, it } from "vitest";
import { seasonFiles } from "#reading/importer/session-files";
import { readGroupPage } from "#reading/importer/read-page";
import { findDayOffLines } from "#reading/schedule/days-off";

const off = (body: string, ...days: readonly string[]): readonly string[] => findDayOffLines({ body }, days);

describe("findDayOffLines", () => {
  it.each([
    ["a list", "- **25 March** – no meeting, Easter holidays", "25 March: no meeting, Easter holidays"],
    ["a list with a named holiday", "- 25 March – Easter", "25 March: Easter"],
  ])("finds the days off after importing %s", (_, item, line) => {
    const paper = (on: string): string => `- **${on}** – [Raft](https://raft.github.io/raft.pdf)`;
    const page = readGroupPage([paper("11 March"), item, paper("8 April"), ""].join("\n"), "group", { year: 2027 });
    const body = seasonFiles(page)[0]?.text ?? "";
    expect(off(body, "2027-03-11", "2027-03-25")).toEqual([line]);
    expect(off(body, "2027-03-11", "2027-04-08")).toEqual([]);
  });

  it.each([
    ["2027-03-25: cancelled", "2027-03-25"],
    ["Feb 2: No meeting (cancelled, exams)", "2027-02-02"],
    ["| 25 March 2027 | Easter |", "2027-03-25"],
    ["| 25/3 | no meeting |", "2027-03-25"],
    ["We do not meet in the holidays,\n  which begin on 25 March.", "2027-03-25"],
    ["22 March – 2 April: Easter holidays", "2027-03-25"],
    ["22–26 March: no meetings", "2027-03-25"],
    ["No meetings March 22-26.", "2027-03-25"],
    ["23 December to 6 January: winter break", "2027-01-05"],
  ])("finds a day off in “%s”", (text, on) => expect(off(text, on)).toHaveLength(1));

  it.each([
    ["25 March 2026: cancelled", "2027-03-25"],
    ["25 March: [Raft](https://raft.github.io/raft.pdf)", "2027-03-25"],
    ["22 March and 2 April: no meeting", "2027-03-25"],
    ["22 March – no meeting", "2027-03-25"],
    ["24 March, 18:30-20:00: cancelled", "2027-03-25"],
  ])("finds no matching day off in “%s”", (text, on) => expect(off(text, on)).toEqual([]));
});
