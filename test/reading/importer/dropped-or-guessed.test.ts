// A written year is kept, and a row that may have lost its reading says so.
import { describe, expect, it } from "vitest";
import { noCorrections } from "#reading/importer/corrections";
import { mergeThreeWay } from "#reading/importer/merge/merge";
import type { GroupPage } from "#reading/importer/page";
import { imported } from "./imported";
import { link, marked, read, summary } from "./previewed";

const warnings = ({ sources }: GroupPage) => sources.map(({ warning }) => warning);

describe("a written year", () => {
  const list = (date: string) =>
    read([
      "# Past events",
      `* 6 March 2023 - ${link("Old Queues")}`,
      `* ${date} - ${link("Lying Clocks")}`,
      `* 4 November 2025 - ${link("Long Logs")}`,
    ]);

  it.each([
    "9 Jan 2024(tentative)",
    "9 Jan 2024 (tentative)",
    "January 9, 2024[tbc]",
    "9 Jan 2024（暂定）",
    "9 Jan 2024?",
    "9 Jan 2024*",
    "9 Jan (2024)",
    "Jan 9th, '24",
  ])("is kept in “%s”", (date) => expect(summary(list(date))[1]).toBe("2024-01-09 | Lying Clocks"));

  it.each(["9 Jan 2024tbc", "9 Jan [2024]"])("gets a warning if it was not read, as in “%s”", (date) =>
    expect(warnings(list(date))).toContain("“2024” was not taken for the meeting’s year. Check the date."),
  );

  it("is not taken from the title after the date", () => {
    const page = read(["# Spring 2027", `* 9 Jan: ${link("2024 in Review")}`, `* 16 Jan: ${link("Long Logs")}`]);
    expect([summary(page)[0], warnings(page)[0]]).toEqual(["2027-01-09 | 2024 in Review", undefined]);
  });
});

it.each(["paper：", "paper:", "paper: ", "paper： ", "**Paper**："])("reads the paper after “%s”", (label) => {
  const rows = ["Old Queues", "Long Logs"].map((title, at) => `| 2027/03/0${at + 1} | Ada | ${label}${link(title)} |`);
  const page = read(["| Date | Speaker | Past videos |", "|---|---|---|", ...rows]);
  expect(summary(page)).toEqual(["2027-03-01 | Old Queues", "2027-03-02 | Long Logs"]);
  expect(marked(page), "a row that lost nothing has no mark").toEqual(["Past videos"]);
});

describe("topics without a column of readings", () => {
  const sheet = [
    "Date,Topic,Lead",
    "2027-03-02,Queues That Never Drain,Ada",
    "2027-03-09,Raft,Ben",
    "2027-03-16,Social,Cy",
  ];

  it("are marked if they could be titles", () => {
    const warning = "This was taken for a topic, not for a reading.";
    expect(warnings(read(sheet))).toEqual([warning, warning, undefined]);
  });

  it("become readings with their column", () => {
    const page = read(sheet, { ...noCorrections, columns: { Topic: "paper" } });
    expect([summary(page)[0], warnings(page)[0]]).toEqual(["2027-03-02 | Queues That Never Drain", undefined]);
  });
});

it.each([
  ["Topic", "CH01: Arrivals", "CH02: Waiting", "Chapters 1–2"],
  ["Reading", "Chapter 1", "Chapter 4", "Chapters 1 and 4"],
  ["Reading", "Ferries, ch. 1", "Ferries, ch. 2", "Ferries, chapters 1–2"],
  ["Reading", "Ferries, ch. 1", "Trams, ch. 2", "Ferries, ch. 1"],
])("titles a meeting after both of its chapters: %s, %s, %s", (column, first, second, title) => {
  const rows = [`| 2027-03-02 | ${first} | Ada |`, `| | ${second} | |`, "| 2027-03-09 | Chapter 9 | Ben |"];
  const [session] = read([`| Date | ${column} | Lead |`, "|---|---|---|", ...rows]).sessions;
  expect([session?.title, session?.readings.length]).toEqual([title, 2]);
});

it("still follows the page in a session that was titled after its first chapter", () => {
  const fileOf = (lead: string): string =>
    imported(`Date,Topic,Lead\n2027-03-02,CH01: Arrivals,${lead}\n,CH02: Waiting,\n2027-03-09,CH03: Load,Ben`)[1]!.text;
  const now = fileOf("Ada").replace("Chapters 1–2", "CH01: Arrivals");
  const { text, differences } = mergeThreeWay({ before: fileOf("Ada"), now, next: fileOf("Cy") });
  expect([text, differences.map(({ key }) => key)]).toEqual([now.replace("Ada", "Cy"), ["title"]]);
});
