// Realistic schedules yield the expected dates, papers and links.
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { writeGroupPage } from "#reading/importer/write-page";
import { publicSeason } from "#reading/publishing/privacy";
import { imported, parse } from "../imported";
import { schedules } from "./schedules";
import { linesToCheck } from "../findings";

describe("a realistic schedule", () => {
  it.each(schedules)("$name: yields its dates, papers and links", ({ text, sessions }) => {
    const page = readGroupPage(text, "page");
    expect(
      page.sessions.map(({ meeting, readings: [first] }) => [
        meeting,
        first?.title,
        ...(first?.link === undefined ? [] : [first.link]),
      ]),
    ).toEqual(sessions);
    const files = seasonFiles(page);
    const { season, problems, sessions: read } = parse(files);
    expect([...problems, ...read.flatMap((each) => each.problems)]).toEqual([]);
    expect(imported(writeGroupPage(publicSeason(season)))).toEqual(files);
  });

  it("reports unrecognised text and finds the presenters", () => {
    const warnings = (name: string): readonly (string | undefined)[] =>
      linesToCheck(readGroupPage(schedules.find((each) => each.name === name)?.text ?? "", "page")).map(
        ({ warning }) => warning,
      );
    expect(warnings("no year anywhere").filter((warning) => warning?.includes("does not mention a year"))).toHaveLength(
      2,
    );
    expect(warnings("canceled rows and a break")).toEqual([]);
    const presenters = schedules
      .filter(({ name }) => /^a table with a date|^paragraphs/.test(name))
      .map(({ text }) => readGroupPage(text, "page").sessions.map(({ presenter }) => presenter));
    expect(presenters).toEqual([
      ["Ada", "Ben"],
      ["Kim", "Lee"],
    ]);
  });
});

describe("a list of papers", () => {
  it.each([
    ["a month", "- Jan: Paxos Made Simple\n- Feb 2027: Old Logs", ["Jan", "Feb 2027"]],
    [
      "a month before links",
      "- **Jan**: [Paxos Made Simple](https://papers.example/p)\n- **Feb** – [Old Logs](https://papers.example/l)",
      ["Jan", "Feb"],
    ],
    ["a day", "- Jan 5: Paxos Made Simple\n- Feb 2: Old Logs", ["2027-01-05", "2027-02-02"]],
  ])("may begin its items with %s", (_, list, days) => {
    const { sessions } = readGroupPage(`# Reading 2027\n\n${list}\n`, "page");
    expect(sessions.map(({ meeting, when }) => meeting ?? when)).toEqual(days);
    expect(sessions.map(({ readings }) => readings.map(({ title }) => title))).toEqual([
      ["Paxos Made Simple"],
      ["Old Logs"],
    ]);
  });

  it("does not mistake a title for a month", () => {
    expect(readGroupPage("# Papers 2027\n\n- May I Interrupt?\n- March of the Logs\n", "page").sessions).toMatchObject([
      { title: "May I Interrupt?", when: undefined },
      { title: "March of the Logs", when: undefined },
    ]);
  });
});

describe("the season of an imported page", () => {
  it.each([
    ["# Night School 2025", "Night School 2025"],
    ["# Night School", "Night School"],
    ["# Schedule", "papers"],
  ])("takes its title from %s, or else from the file name", (heading, title) => {
    const text = `${heading}\n\n| Date | Paper |\n|---|---|\n| 2025-03-04 | [Disks](https://papers.example/disks) |\n`;
    expect(readGroupPage(text, "papers").season.title).toBe(title);
  });
});
