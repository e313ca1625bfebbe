// Parsing single citations, dates and times.
import { describe, expect, it } from "vitest";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";

describe("a line that cites a reading", () => {
  const read = (line: string): unknown => {
    const { title, authors, year, venue, link } =
      readGroupPage(`## Session 1: A\n**Reading**:\n${line}\n`, "p").sessions[0]?.readings[0] ?? {};
    return [title, authors, year, venue, link];
  };
  const link = "https://x.example/5";

  it("yields the authors and year in any position", () => {
    for (const line of [
      `[Simple Votes](${link}) (Vale, 2001)`,
      `Vale (2001) [Simple Votes](${link})`,
      `[Simple Votes](${link}) by Vale, 2001`,
      `[Simple Votes](${link}), Vale (2001)`,
    ])
      expect(read(line), line).toEqual(["Simple Votes", ["Vale"], 2001, undefined, link]);
    expect(read(`[Hard Votes](${link}) - Robin Vale and Sam Ode, OSDI 2004`)).toEqual([
      "Hard Votes",
      ["Robin Vale", "Sam Ode"],
      2004,
      "OSDI 2004",
      link,
    ]);
  });

  it.each(["[^1]", "*", " †", "<sup>2</sup>", " [3]"])("does not take the footnote mark %s for a venue", (mark) => {
    expect(read(`[Simple Votes](${link})${mark}`)).toEqual(["Simple Votes", [], undefined, undefined, link]);
    const page = readGroupPage(`## Session 1: A\n**Reading**:\n[Simple Votes](${link})${mark}\n`, "p");
    expect(page.sessions[0]?.readings).toMatchObject([{ title: "Simple Votes", venue: undefined }]);
  });

  it("becomes a title without authors if it is a sentence", () => {
    for (const [line, title] of [
      [`Please read [chapter 5](${link}) before we meet`, "Please read chapter 5 before we meet"],
      [`**Raft**: [X](${link})`, "Raft: X"],
      [`Watch [this](${link})`, "Watch this"],
      [`Sections 1–3 of [Dynamo](${link})`, "Sections 1–3 of Dynamo"],
      [`Simple Votes [pdf](${link})`, "Simple Votes"],
      [`Simple Votes ${link}`, "Simple Votes"],
    ] as const)
      expect(read(line), line).toEqual([title, [], undefined, undefined, link]);
  });
});

describe("a date", () => {
  const page = (words: string): GroupPage =>
    readGroupPage(`---\ntitle: Winter 2030\n---\n## Session 1: A\n**Date**: ${words}\n`, "p");
  const read = (words: string): string | undefined => page(words).sessions[0]?.meeting;
  const warning = (words: string): string | undefined => page(words).sources[0]?.warning;

  it("may be written in several ways", () => {
    for (const words of [
      "June 16 8:30PM EDT",
      "Sunday, June 16, 2030 at 8:30 p.m. (EDT)",
      "16 June 2030, 20:30 EDT",
      "Jun. 16th 8:30 pm ET",
      "June 17 8:30AM HKT",
      "June 17 12:30AM UTC/June 17 8:30AM HKT",
      "2030-06-17T00:30:00Z",
      "2030-06-16 20:30 EDT",
      "June 16 5:30PM PT / 8:30PM ET",
      "6/16/2030, 8:30 PM ET",
      "16.06.2030 20:30 EDT",
      "8:30pm ET on Jun 16",
      "17. Juni 2030, 2:30 Uhr CEST",
      "17 juin 2030, 2h30 CEST",
      "lunes, 17 de junio de 2030, 2:30 CEST",
      "segunda-feira, 17 de junho de 2030, 2h30 CEST",
    ])
      expect(read(words), words).toBe("2030-06-17T00:30:00Z");
    expect(read("January 5 8PM EST")).toBe("2030-01-06T01:00:00Z");
  });

  it("drops a time whose zone is missing or out of season, or that contradicts another time", () => {
    expect(read("June 16 EDT")).toBe("2030-06-16");
    for (const words of ["June 16 8:30PM", "June 16 8:30PM EDT/June 17 9:30AM HKT"]) {
      expect([read(words), warning(words)], words).toEqual([
        "2030-06-16",
        expect.stringMatching(/^Only the date was used/),
      ]);
    }
    expect([read("January 5 8PM EDT"), warning("January 5 8PM EDT")]).toEqual([
      "2030-01-05",
      expect.stringContaining("no clock shows EDT"),
    ]);
  });

  it("is reported with a reason if it cannot be read", () => {
    for (const words of ["June 31 8PM EDT", "June 16 14PM EDT", "soon", "June 16 or June 23", "Friday, June 16"]) {
      expect([read(words), warning(words)], words).toEqual([undefined, expect.any(String)]);
    }
    expect(readGroupPage("## Session 1: A\n**Date**: June 16\n", "p").sources[0]?.warning).toMatch(
      /the page does not mention a year/,
    );
  });

  it("yields the meeting's length from a time range", () => {
    const { meeting, minutes } =
      readGroupPage("## Session 1: A\n**Date**: Friday, Nov 20, 2026, 2:00pm-3:30pm PST\n", "p").sessions[0] ?? {};
    expect([meeting, minutes]).toEqual(["2026-11-20T22:00:00Z", 90]);
  });
});
