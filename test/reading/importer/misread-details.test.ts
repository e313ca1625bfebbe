// Details that resemble a meeting's date or a reading's link, but are neither.
import { describe, expect, it } from "vitest";
import { noCorrections } from "#reading/importer/corrections";
import { withFieldEdit, withLineRole, withReadings } from "./stored-corrections";
import type { SessionSource } from "#reading/importer/page";
import { marked, link, read, summary } from "./previewed";
import { table } from "./written-down";

/** Returns the first session's source as an earlier release read it. */
function earlierSource(lines: readonly string[], fields: Partial<SessionSource["read"]>): SessionSource {
  const source = read(lines).sources[0]!;
  return { ...source, read: { ...source.read, ...fields } };
}
const retitled = [{ role: "primary", kind: "paper", title: "Older Logs", authors: [] }] as const;

describe("a video call", () => {
  it.each([
    ["Link", "https://campus.zoom-eu.example/j/42"],
    ["zoom_link", "https://redirect.example/?to=42"],
    ["Teams", "https://redirect.example/?to=42"],
    ["Google Meet URL", "https://redirect.example/?to=42"],
  ])("in the column %s is marked, and is not a reading's link", (name, url) => {
    const lines = table(`Date | Paper | ${name}`, `2027-03-04 | Old Logs | ${url}`);
    const page = read(lines);
    expect([page.sessions[0]?.readings.map((each) => each.link), marked(page).at(-1)]).toEqual([[undefined], url]);
    const stored = withReadings(noCorrections, earlierSource(lines, { readings: url }), retitled);
    expect(summary(read(lines, stored))).toEqual(["2027-03-04 | Older Logs"]);
  });
});

describe("a column of publication dates", () => {
  const rows = (name: string): readonly string[] => [
    `Date,Title,${name}`,
    "04-Mar-27,Old logs,Oct-18",
    "11-Mar-27,New locks,2021",
  ];

  it.each(["Date Published", "Publication date", "pub_date"])("named %s does not date the meetings", (name) => {
    const page = read(rows(name));
    expect(summary(page)).toEqual(["2027-03-04 | Old logs", "2027-03-11 | New locks"]);
  });

  it("keeps a date that was typed while the two columns were joined", () => {
    const lines = rows("Date Published");
    const stored = withFieldEdit(
      noCorrections,
      earlierSource(lines, { date: "04-Mar-27 Oct-18" }),
      "date",
      "2027-03-05",
    );
    expect(summary(read(lines, stored))[0]).toBe("2027-03-05 | Old logs");
  });
});

describe("a dated heading above “No Meeting”", () => {
  const heading = "## Week 2 (March 11, 2027)";
  const lines = ["## Week 1 (March 4, 2027)", link("Old Logs"), heading, "", "- No Meeting (exams)"];

  it("is a day off", () => {
    const page = read(lines);
    expect([summary(page), page.cancelled[0]?.meeting]).toEqual([["2027-03-04 | Old Logs"], "2027-03-11"]);
    expect(marked(page)).toEqual([]);
  });

  it("is a session if it has other content, or the user has made it one", () => {
    expect(read([...lines, "- Vik, Amber Routes"]).cancelled).toEqual([]);
    expect(read(lines, withLineRole(noCorrections, heading, "session")).cancelled).toEqual([]);
    const source = read(lines, withLineRole(noCorrections, heading, "session")).sources[1]!;
    expect(summary(read(lines, withReadings(noCorrections, source, retitled)))[1]).toBe("2027-03-11 | Older Logs");
  });
});

describe("two links to one DOI", () => {
  const doi = "https://doi.org/10.1145/12.34";
  const mirror = "https://dl.acm.org/doi/abs/10.1145/12.34";
  const cited = `[Old Logs](${doi})`;
  const bare = `[Paper link](${mirror})`;
  const week = (...lines: readonly string[]): readonly string[] => ["## Week 1 (March 4, 2027)", ...lines];

  it.each([
    [cited, bare],
    [bare, cited],
  ])("are one reading: %s, %s", (...lines) => {
    const page = read(week(...lines));
    expect([summary(page), marked(page)]).toEqual([["2027-03-04 | Old Logs"], []]);
  });

  it("stay apart if each has a title of its own", () => {
    expect(summary(read(week(cited, `[New Locks](${mirror})`)))).toEqual(["2027-03-04 | Old Logs | New Locks"]);
  });

  it("keep a list that was edited while they were two", () => {
    const lines = week(cited, bare);
    const stored = withReadings(noCorrections, earlierSource(lines, { readings: `${doi}\n${mirror}` }), retitled);
    expect(summary(read(lines, stored))).toEqual(["2027-03-04 | Older Logs"]);
  });
});

it.each([
  ["Paper Club ([join us](https://chat.example/join))", "Paper Club"],
  ["Paper Club - [Join us](https://chat.example/join)", "Paper Club"],
  ["Paper Club | [Videos](https://video.example) | [Chat](https://chat.example)", "Paper Club"],
  ["[Home](https://club.example/) › Paper Club", "Paper Club"],
  ["[Paper Club](https://club.example) | [Chat](https://chat.example)", "Paper Club"],
  ["[Paper Club](https://club.example) - Spring", "Paper Club - Spring"],
  ["Paper Club at [Harbour Labs](https://labs.example)", "Paper Club at Harbour Labs"],
])("the heading “%s” names the group and the season %s", (heading, name) => {
  const { season } = read([`# ${heading}`, "", ...table("Date | Paper", "2027-03-04 | Old Logs")]);
  expect([season.group, season.title]).toEqual([name, name]);
});
