// Common page layouts import without corrections.
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { writeGroupPage } from "#reading/importer/write-page";
import { publicSeason } from "#reading/publishing/privacy";
import { imported, parse } from "../imported";
import { shapes } from "./shapes";
import { talks } from "./talks";
import { warningsOf } from "../findings";

const today = "2026-12-24";

describe("a page with", () => {
  it.each([...shapes, ...talks])(
    "$name yields the expected sessions without corrections",
    ({ text, sessions, cancelled, doubtedTopics = 0 }) => {
      const page = readGroupPage(text, "page", { today });
      expect(
        page.sessions.map(({ meeting, title, presenter = "", readings }) => [
          meeting,
          title,
          presenter,
          readings.map(({ link, title: name }) => link ?? name).join(" "),
        ]),
      ).toEqual(sessions);
      expect(page.cancelled.map(({ meeting, when }) => meeting ?? when)).toEqual(cancelled);
      // A title that still holds its speaker's name is flagged.
      const unsplit = page.sessions.filter(({ title }) => title.includes(" - "));
      expect(warningsOf(page)).toEqual([
        ...unsplit.map(() => expect.stringContaining("No paper or presenter")),
        ...Array.from({ length: doubtedTopics }, () => expect.stringContaining("taken for a topic")),
      ]);
      const files = seasonFiles(page);
      const { season, problems, sessions: read } = parse(files);
      expect([...problems, ...read.flatMap((each) => each.problems)]).toEqual([]);
      expect(imported(writeGroupPage(publicSeason(season)))).toEqual(files);
    },
  );
});

describe("the year of a page that mentions none", () => {
  it.each([
    ["the coming January in December", "| Date | Paper |\n|---|---|\n| Jan 5 | A |\n| Jan 12 | B |\n", "2027-01-05"],
    ["the one that fits its weekdays", "| Date | Paper |\n|---|---|\n| Fri, Oct 2 | A |\n", "2026-10-02"],
  ])("is %s", (_, text, day) => {
    const page = readGroupPage(text, "page", { today });
    expect(page.sessions[0]?.meeting).toBe(day);
    expect(page.guessedYear).toBe(Number(day.slice(0, 4)));
  });
});

describe("a time without a zone", () => {
  const text = "| Date | Paper |\n|---|---|\n| Jan 5, 2027 18:00 | A |\n| Jan 12, 2027 18:00 | B |\n";

  it("uses the local zone unless another was chosen", () => {
    const page = readGroupPage(text, "page", { place: "Europe/Berlin" });
    expect(page.sessions.map(({ meeting }) => meeting)).toEqual([
      "2027-01-05T18:00:00+01:00",
      "2027-01-12T18:00:00+01:00",
    ]);
    expect(page.place).toBe("Europe/Berlin");
    const files = seasonFiles(page);
    expect(imported(writeGroupPage(publicSeason(parse(files).season)))).toEqual(files);
    const corrections = { columns: {}, lines: {}, place: "Asia/Tokyo" };
    expect(readGroupPage(text, "page", { place: "Europe/Berlin", corrections }).sessions[0]?.meeting).toBe(
      "2027-01-05T18:00:00+09:00",
    );
  });

  it("raises a warning if no zone is known", () => {
    const page = readGroupPage(text, "page");
    expect(page.sessions.map(({ meeting }) => meeting)).toEqual(["2027-01-05", "2027-01-12"]);
    expect(warningsOf(page)[0]).toContain("no time zone");
  });
});
