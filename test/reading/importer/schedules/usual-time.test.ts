// Where a meeting's time comes from.
import { describe, expect, it } from "vitest";
import type { PageSession } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { linesToCheck, warningsOf } from "../findings";

const place = "Europe/Berlin";
const facts = ({ meeting, minutes, where }: PageSession): readonly unknown[] => [meeting, minutes, where];

it("takes a time from the row alone, and marks the page's other times as unused", () => {
  const term = (name: string, time: string, ...rows: readonly string[]): string =>
    `**${name}**\n\n- ${time} on Friday of every week, in room 2.14.\n\n| Date | Paper |\n|---|---|\n${rows.join("\n")}\n`;
  const spring = term("Spring 2027", "10:00 am", "| 2027-03-05 | Raft |", "| 2027-03-12 11:00 | Dynamo |");
  const page = readGroupPage(`${spring}\n${term("Autumn 2026", "4:30 pm", "| 2026-10-02 | Chord |")}`, "page", {
    place,
  });
  expect(page.sessions.map(facts)).toEqual(
    ["2026-10-02", "2027-03-05", "2027-03-12T11:00:00+01:00"].map((meeting) => [meeting, undefined, undefined]),
  );
  expect(
    linesToCheck(page)
      .map(({ warning }) => warning)
      .join(),
  ).toMatch(/10:00[^]*4:30/);
});

describe("the columns of a spreadsheet", () => {
  it.each([
    ["Day,Start,End,Reading", "14/01/2027,17:30,19:00,Dynamo"],
    ["Date,Start time,End time,Paper", "2027-01-14,5:30 PM,7:00 PM,Dynamo"],
    ["Start,End,Paper", "2027-01-14 17:30,2027-01-14 19:00,Dynamo"],
    ["Datum,Beginn,Ende,Titel", "14.01.2027,17:30:00,19:00:00,Dynamo"],
  ])("give a meeting's start and end: %s", (header, row) => {
    const read = readGroupPage(`${header}\n${row}\n`, "page", { place });
    expect(read.sessions.map(facts)).toEqual([["2027-01-14T17:30:00+01:00", 90, undefined]]);
    expect(warningsOf(read)).toEqual([]);
  });

  it("may have any names once the user has assigned them", () => {
    const corrections = { columns: { Doors: "time", Curfew: "end" }, lines: {} } as const;
    const read = readGroupPage("Day,Doors,Curfew,Paper\n2027-01-14,17:30,19:00,Dynamo\n", "page", {
      place,
      corrections,
    });
    expect(read.sessions.map(facts)).toEqual([["2027-01-14T17:30:00+01:00", 90, undefined]]);
  });
});

it("a single wrong weekday is flagged and does not move its meeting to another year", () => {
  const days = ["Friday, August 30", "Friday, September 5", "Friday, September 12", "Friday, September 19"];
  const page = readGroupPage(
    `# Talks 2025\n\n| Date | Paper |\n|---|---|\n${days.map((on) => `| ${on} | Old Logs |`).join("\n")}\n`,
    "page",
  );
  expect(page.sessions.map(({ meeting }) => meeting)).toEqual([undefined, "2025-09-05", "2025-09-12", "2025-09-19"]);
  expect(linesToCheck(page).map(({ warning }) => warning)).toEqual([
    "August 30 is not a Friday.",
    "Not used: “Friday, August 30”",
  ]);
});
