// Importing a group's page as session files, and exporting it again.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { writeGroupPage } from "#reading/importer/write-page";
import { publicSeason } from "#reading/publishing/privacy";
import type { ParsedSeason } from "#reading/season/read-season";
import { summer } from "../session/shipped-sessions";
import { imported, parse } from "./imported";
import { linesToCheck, warningsOf } from "./findings";

const source = readFileSync(new URL("group-page.md", import.meta.url), "utf8");
const autumn = parse(imported(source));
const session = (number: number): ParsedSeason["season"]["sessions"][number] => {
  const found = autumn.season.sessions.find((each) => each.number === number);
  if (!found) throw new Error(`There is no session ${number}.`);
  return found;
};

describe("an imported page", () => {
  it("produces valid files", () => {
    expect(imported(source).map(({ name }) => name)).toEqual([
      "season.md",
      "1-queues-that-lose-nothing.md",
      "2-old-letters.md",
      "3-choosing-a-clock.md",
      "4-not-yet.md",
    ]);
    expect([...autumn.problems, ...autumn.sessions.flatMap(({ problems }) => problems)]).toEqual([]);
  });

  it("gives the season its title, date, zones and text", () => {
    const { season } = autumn;
    expect(season).toMatchObject({
      id: "autumn-2031",
      title: "Autumn 2031",
      group: "The Friday Paper Club",
      published: "2031-09-08T18:05:09-04:00",
      description: "What a small group means to read in the autumn.",
      zones: [
        { name: "EDT", zone: "America/New_York" },
        { name: "HKT", zone: "Asia/Hong_Kong" },
      ],
    });
    expect(season.body).toContain("Anyone may propose a paper.");
    expect(season.body).toContain("## House rules\nNobody has to have read the appendix.");
    expect(season.body).not.toContain("tags: [queues, clocks]");
  });

  it("resolves meetings in the page's year, and keeps wording that is not a date", () => {
    expect([1, 2, 3, 4].map((number) => [session(number).meeting, session(number).when])).toEqual([
      ["2031-09-13T00:30:00Z", undefined],
      [undefined, "some Friday in October, after the holidays"],
      ["2031-10-25T00:30:00Z", "Friday, October 24, 2031 at 20:30 EDT"],
      [undefined, "tbd"],
    ]);
  });

  it("reads several citation styles, and keeps an unrecognised line intact", () => {
    expect(
      session(1).readings.map(({ role, title, authors, year, link }) => [role, title, authors, year, link]),
    ).toEqual([
      [
        "primary",
        "A Queue for the Patient: Delivery without Doubt",
        ["Okafor", "et al."],
        2029,
        "https://papers.example/queue(2).pdf",
      ],
      ["related", "Counting to One", ["Brandt", "Silva"], 2027, "https://papers.example/one"],
      ["related", "Idempotence, Slowly", ["Ito", "Ruiz", "Weiss"], 2030, "https://papers.example/idem"],
    ]);
    expect(session(2).readings).toMatchObject([
      {
        title: "On the post as a network",
        authors: ["Anna Meyer"],
        year: 2019,
        venue: "Letters and Systems. 2019. 17-41.",
      },
    ]);
    expect(session(3).readings.map(({ role, kind, title, venue }) => [role, kind, title, venue])).toEqual([
      ["choose-one", "paper", "Clocks for Cheap", undefined],
      ["choose-one", "paper", "Clocks for the Rich", "OSDI"],
      ["related", "podcast", "Episode 12: What Time Is It", undefined],
      ["related", "lecture", "Lecture notes, no link, found by Anna", undefined],
    ]);
    expect(session(4).readings).toEqual([]);
  });

  it("preserves the groups, order and nesting of points", () => {
    expect(session(1).points.map(({ id, under, text }) => [id, under, text])).toEqual([
      ["s1.delivery.1", undefined, "What would “exactly once” have to mean at the edge of a system?"],
      ["s1.delivery.2", undefined, "Three stories of a message that came twice:"],
      ["s1.delivery.3", "s1.delivery.2", "The ticket that was paid for two times."],
      ["s1.delivery.4", "s1.delivery.2", "A parcel, and then its twin."],
      ["s1.delivery.5", "s1.delivery.4", "Who noticed first?"],
      ["s1.delivery.6", undefined, "Is a queue a log with a short memory?"],
      ["s1.good-queues.1", undefined, "How long may a consumer be silent before it counts as gone?"],
      ["s1.good-queues.2", undefined, "Does a before b at the producer oblige anyone?"],
    ]);
    expect(session(2).groups).toMatchObject([{ id: "points", title: "Points" }]);
    expect(session(3).groups.map(({ title }) => title)).toEqual(["Bounds", "Money"]);
    expect(session(3).points.map(({ text }) => text)[1]).toBe("# is not a heading here, and ::: is no fence");
    expect(session(4).open).toBe(true);
  });

  it("keeps unplaced text verbatim and reports its line", () => {
    expect(session(2).body).toContain("```page\nA paragraph that belongs to no group");
    expect(session(2).where).toBe("The room behind the library bring a lamp");
    expect(linesToCheck(readGroupPage(source, "page"))).toEqual(
      expect.arrayContaining([
        { line: 40, warning: "No date found." },
        { line: expect.any(Number), warning: "Not used: “some Friday in October, after the holidays”" },
        { line: expect.any(Number), warning: expect.stringContaining("A paragraph that belongs to no group") },
      ]),
    );
  });

  it("renumbers a duplicate session number with a warning", () => {
    const page = readGroupPage("## Session 2: One\n\n## Session 2: Two\n\n## Session 1: Three\n", "page");
    expect(page.sessions.map(({ number, title }) => [number, title])).toEqual([
      [1, "Three"],
      [2, "One"],
      [3, "Two"],
    ]);
    expect(linesToCheck(page)).toMatchObject([
      { line: 2, warning: expect.stringContaining("There are two sessions 2. This one became session 3.") },
    ]);
  });
});

describe("a season exported as a page", () => {
  it.each([
    ["## Week 3: January 9, 2026", "Raft"],
    ["## January 9, 2026", "Raft"],
  ])("does not turn the heading %s into a session titled with a date", (heading, title) => {
    const page = readGroupPage(`# Us\n\n${heading}\n\n- [Raft](https://papers.example/raft.pdf)\n`, "us");
    expect(page.sessions.map((session) => [session.title, session.meeting?.slice(0, 10)])).toEqual([
      [title, "2026-01-09"],
    ]);
  });

  it("is imported as the same sessions", () => {
    expect(imported(writeGroupPage(publicSeason(autumn.season)))).toEqual(imported(source));
  });

  it("contains everything on the bundled season's original page", () => {
    const page = writeGroupPage(publicSeason(summer.season));
    const again = parse(imported(page)).season.sessions;
    expect(warningsOf(readGroupPage(page, "page"))).toEqual([]);
    const facts = (sessions: typeof again): unknown =>
      sessions.map(({ number, title, meeting, readings, groups, points, open }) => [
        number,
        title,
        meeting,
        open,
        readings.map(({ role, title: name, year, link }) => [role, name, year, link]),
        groups.flatMap(({ title: name, ours }) => (ours ? [] : name)),
        points.flatMap(({ text, group }) => (groups.some(({ id, ours }) => ours && id === group) ? [] : text)),
      ]);
    expect(facts(again)).toEqual(facts(summer.season.sessions.filter(({ closing }) => !closing)));
  });
});
