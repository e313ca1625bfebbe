// Course pages mix readings with speakers, deadlines, calls and slides. None of these may hide a meeting or a paper.
import { describe, expect, it } from "vitest";
import { type Corrections, noCorrections } from "#reading/importer/corrections";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { writeGroupPage } from "#reading/importer/write-page";
import { publicSeason } from "#reading/publishing/privacy";
import { linesToCheck } from "./findings";
import { parse } from "./imported";
import { table } from "./written-down";

const read = (lines: readonly string[], corrections: Corrections = noCorrections): GroupPage =>
  readGroupPage(lines.join("\n"), "page", { today: "2026-12-24", place: "UTC", corrections });
const summary = ({ sessions }: GroupPage): readonly string[] =>
  sessions.map(({ meeting = "-", readings }) =>
    [meeting.slice(0, 16), ...readings.map(({ title }) => title)].join(" | "),
  );
const findings = (lines: readonly string[]): readonly string[] =>
  linesToCheck(read(lines)).map(({ warning }) => warning);

const logs = "[Old Logs](https://papers.example/logs.pdf)";
const locks = "[New Locks](https://papers.example/locks.pdf)";
const first = table("Date | Paper", `2027-01-05 | ${logs}`);

describe("the parser", () => {
  it.each([
    [
      "readings below an abstract",
      ["5 January 2027 Storage", "", "<blockquote>A talk.</blockquote>", "", "", "* Readings", `  * ${logs}`],
      ["2027-01-05 | Old Logs"],
    ],
    [
      "a linked speaker",
      ["5 January 2027 Storage - [Ada Holm](https://ada.example/), Delft", "", "* Readings", `  * ${logs}`],
      ["2027-01-05 | Old Logs"],
    ],
    [
      "dated items between rules",
      [`* Jan 5, 2027: ${logs}`, "", "---", "", "* Jan 12, 2027: Designs Due", "  * Bring yours"],
      ["2027-01-05 | Old Logs", "2027-01-12"],
    ],
    [
      "a rule between notices and dated items",
      ["# Schedule", "- Posted", "---", "* Jan 5, 2027 - Layers", `* Jan 12, 2027 - ${logs}`],
      ["2027-01-05", "2027-01-12 | Old Logs"],
    ],
    [
      "HTML in a CSV cell",
      ["Date,Readings", "2027-01-05,<b>Storage</b><ul><li><a href='a.pdf'>Old Logs</a></li><li>“New Locks”</li></ul>"],
      ["2027-01-05 | Old Logs | New Locks"],
    ],
    [
      "a tag before the paper and a call after it",
      [`- 2027-01-05: [Paper] ${logs}; [Join us](https://teams.microsoft.com/l/1)`],
      ["2027-01-05 | Old Logs"],
    ],
    [
      "a call in the column of papers",
      [...first, "| 2027-01-12 | https://meet.google.com/a-b-c |"],
      ["2027-01-05 | Old Logs", "2027-01-12"],
    ],
    [
      "a file with digits in its path",
      ["- 2027-01-05: [A Study of Trees](/talks/2027/trees.pdf)"],
      ["2027-01-05 | A Study of Trees"],
    ],
    [
      "a deadline among the readings",
      ["## 2027-01-05", "Readings:", `- ${logs}`, "- __Homework 1 due Friday__ on [our site](https://lms.example/)"],
      ["2027-01-05 | Old Logs"],
    ],
  ])("handles %s", (_, lines, expected) => {
    expect(summary(read(lines))).toEqual(expected);
  });

  it.each([
    ["Europe/Berlin", "2027-01-05T17:00:00Z"],
    ["America/New_York", "2027-01-05T23:00:00Z"],
  ])("reads times in %s, and writes them so that they can be read again", (zone, meeting) => {
    const page = read(table("Date | Paper", `Jan 5, 2027, 18:00 ${zone} | ${logs}`));
    expect(page.sessions[0]?.meeting).toBe(meeting);
    const { season } = parse(seasonFiles(page));
    expect(read([writeGroupPage(publicSeason(season))]).sessions[0]?.meeting).toBe(meeting);
  });

  it("applies “optional:” to the paper that follows it", () => {
    const [session] = read(table("Date | Paper", `2027-01-05 | ${logs}, optional: ${locks}`)).sessions;
    expect(session?.readings).toMatchObject([
      { title: "Old Logs", role: "primary", venue: undefined },
      { title: "New Locks", role: "related" },
    ]);
  });
});

describe("the unused text", () => {
  const session = (line: string): readonly string[] => ["## 2027-01-05", logs, line];
  it.each([
    ["a meeting with a deadline in its title", [...first, "", "Jan 12: Designs Due"], "Jan 12"],
    ["a meeting whose quiz is cancelled", [...first, "", "Jan 12: Paxos (quiz cancelled)"], "Jan 12"],
    ["a project's home page", session("https://quiet.github.io/"), "quiet.github.io"],
    ["a list below the last session", [...first, "", "- https://quiet.example/leaders"], "quiet.example"],
    ["a paper in an instruction", session("Go through [Quiet leaders](https://a.example/q)"), "Quiet leaders"],
    [
      "a paper among the slides",
      table("Date | Topic | Slides", "2027-01-05 | Plans | [Acting in uncertain domains](https://a.example/1)"),
      "Acting in uncertain domains",
    ],
  ])("names %s", (_, lines, text) => {
    expect(findings(lines).join()).toContain(text);
  });
});
