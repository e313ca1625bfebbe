// An import flags the values that it inferred, and none that the source labels.
import { describe, expect, it } from "vitest";
import { guessesOf } from "#reading/importer/guesses";
import { findingsOf } from "#reading/importer/marked-source/lines";
import { readGroupPage } from "#reading/importer/read-page";
import { link, read } from "./previewed";
import { table } from "./written-down";

const guesses = (lines: readonly string[]): readonly string[] => guessesOf(read(lines)).map(({ text }) => text);
const list = (...items: readonly string[]): readonly string[] => ["# Club", "", "We meet in Room 12.", "", ...items];
const titles = ["Leases without clocks", "Smaller quorums at sea", "Logs all the way down", "Gossip on a budget"];
const each = (format: (title: string, day: string) => string): readonly string[] =>
  titles.map((title, at) => format(title, `2027-02-1${at}`));
const logs = link("Logs all the way down");

describe("a source that labels its values", () => {
  it.each([
    ["linked titles", table("Date | Paper | Presenter", ...each((title, day) => `${day} | ${link(title)} | Ada`))],
    ["bare titles", ["Date,Paper,Presenter", ...each((title, day) => `${day},${title},Ada Marsh`)]],
    ["a column of weekdays", table("Date | Day | Title", `2027-02-05 | Fri | ${logs}`)],
    ["venues", table("Date | Paper", ...each((title, day) => `${day} | ${link(title)} (OSDI '20)`))],
    ["one year for all", table("Date | Paper", `25 Jan 2027 | ${logs}`, `1 Feb | ${link("Fog at sea")}`)],
    ["fields", list("## 2027-02-05", "Presenter: Ada Marsh", "", `Reading: ${logs}`)],
    ["“presented by”", list(`- 2027-02-05: ${logs}, presented by Ada Marsh`)],
  ])("raises no flag with %s", (_, lines) => {
    const page = read(lines);
    expect([page.sessions.length > 0, findingsOf(page)]).toEqual([true, []]);
  });
});

it("flags each row of a list whose title or link was a guess", () => {
  const page = read(
    list(
      "- 2027-02-05: Chain Replication ([talk](https://example.org/talk-chain.pdf)), Presenter A",
      "- 2027-02-12: [Deck](https://example.org/deck.pdf) for Secure Untrusted Data Repository, Presenter B",
      `- 2027-02-19: ${logs}`,
    ),
  );
  expect(findingsOf(page).map(({ line, warning }) => `${line}: ${warning}`)).toEqual([
    "5: “Chain Replication (talk), Presenter A” was taken for the title.",
    "5: “talk” was taken for the link to the paper.",
    "6: “Deck” was taken for the title.",
    "6: “for Secure Untrusted Data Repository, Presenter B” was taken for the venue.",
  ]);
});

it.each([
  ["“Ada Marsh” was taken for the presenter.", list(`- 2027-02-05: ${logs} - Ada Marsh`)],
  ["“We” was taken for the presenter.", list(`- 2027-02-05: ${logs} Logs are long. We present a shorter one.`)],
  ["“Ada Marsh” was taken for the authors", table("Date | Paper", `2027-02-05 | ${logs} - Ada Marsh`)],
  ["“Ada Marsh” was taken for a discussion point", list(`- 2027-02-05: ${logs}`, "  - Ada Marsh")],
  ["“Ada Marsh” was taken for the title.", list("## 2027-02-05: Ada Marsh", logs)],
  ["“Meetup #4: Fog” was taken for the title.", list("## 2027-02-05 Meetup #4: Fog", "[pdf](https://a.example/f.pdf)")],
  ["“Section 4” was taken for the venue.", table("Date | Paper", `2027-02-05 | ${logs} Section 4`)],
  ["“Our new lab” was taken for a paper.", list("- 2027-02-05: [Our new lab](https://a.example/)")],
  [
    "“5 May 2019” was taken for the meeting’s date.",
    list("## Papers", `- ${logs} – 5 May 2019`, `- ${logs} – 6 May 2019`),
  ],
  [
    "“2027-02-05” was taken for the meeting’s date.",
    ["Date,Topic,Paper", "2027-02-05,A,Fog", ",B,Ice", "2027-02-12,C,Sun"],
  ],
  ["“Ice” has no date, and was added", ["Date,Paper", "2027-02-05,Fog", ",Ice", "2027-02-12,Sun"]],
  ["“5 March” was given its year", list(`- 5 March: ${logs}`, "", "## 2019", `- 7 May: ${logs}`)],
])("says %s", (text, lines) => expect(guesses(lines)).toContainEqual(expect.stringContaining(text)));

it.each([
  "Fog at sea, EuroSys '23",
  "Fog at sea (Holm, CACM 1978)",
  'Holm "Fog at sea" (2006)',
  "Holm et al.",
  "Fog at sea (In submission)",
  "Holm, Lind, and Berg",
  "Fog at sea by Ada Marsh",
])("doubts that a link's text is only a title: %s", (text) =>
  expect(guesses(table("Date | Paper", `2027-02-05 | [${text}](https://a.example/f.pdf)`))).toEqual([
    `“${text}” may include more than a title.`,
  ]),
);

describe("a row with more cells than headings", () => {
  const others = each((title, day) => `${day},${title},Ben Holm`);
  it.each([
    ["a comma", ["Date,Paper,Presenter", "2027-02-01,Time, Tides and Logs,Ada Marsh", ...others]],
    [
      "an empty last heading",
      ["Date,Paper,Presenter,", "2027-02-01,Cy Lind,Fog,Ada Marsh", ...others.map((row) => `${row},`)],
    ],
    ["a bar", table("Date | Paper | Presenter", "2027-02-01 | Time | Tides | Ada Marsh", `2027-02-08 | ${logs} | Cy`)],
  ])("is flagged, and keeps its last cell: %s", (_, lines) => {
    const page = read(lines);
    expect(guessesOf(page)).toEqual([
      { text: "“Ada Marsh” has no heading, so this row’s cells may be in the wrong columns.", sessions: [0] },
    ]);
    expect(JSON.stringify(page.sessions[0])).toContain("Column 4: Ada Marsh");
  });
});

it.each([
  ["Topic", "[[Smaller quorums](#quorums)]", "Smaller quorums"],
  ["Paper", "[[Smaller quorums](#quorums)]", "Smaller quorums"],
  ["Topic", "Smaller quorums ([Ada Marsh](#ada))", "Ada Marsh"],
  ["Paper", `${logs} ([part two](#two))`, "part two"],
])("keeps the text of a link within the page, under “%s”: %s", (name, cell, text) =>
  expect(JSON.stringify(read(table(`Date | ${name}`, `2027-02-05 | ${cell}`)).sessions)).toContain(text),
);

describe("a guess that covers the page", () => {
  it("is said once", () =>
    expect(guessesOf(read(list(...each((title, day) => `- ${day}: ${link(title)} - Ada Marsh`))))).toEqual([
      { text: "The presenters are not labelled, as with “Ada Marsh”. Check them.", sessions: [0, 1, 2, 3] },
    ]));

  it("names the columns that were chosen by their contents, until the user has chosen them", () => {
    const lines = ["Date,Item,Name", ...each((title, day) => `${day},${title},Ada Marsh`)];
    expect(guesses(lines)).toEqual([
      "Columns were chosen by their contents: “Item” for the papers and “Name” for the presenters.",
    ]);
    expect(guessesOf(read(lines, { columns: { Item: "paper", Name: "presenter" }, lines: {} }))).toEqual([]);
  });

  it("includes a year from the page's description", () =>
    expect(read(["---", "description: Founded in 2019", "---", `- 5 March: ${logs}`]).guessedYear).toBe(2019));
});

it.each(["Talk", "Topic"])("reads a seminar's table whose column “%s” has links in escaped brackets", (name) => {
  const rows = table(
    `Date | Speaker | ${name}`,
    String.raw`2/7 | Ada Marsh, _North College_ | Leases without clocks \[[Details](#ada)\] \[[Video](https://example.org/v1)\]`,
    String.raw`2/14 | ben__ortiz | Smaller quorums \[[Details](#ben)\]`,
    "2/21 | (Break) | ",
  );
  const page = readGroupPage(rows.join("\n"), "talks-spring22", { today: "2027-01-10" });
  expect(page.sessions.map(({ meeting, title, presenter }) => [meeting, title, presenter])).toEqual([
    ["2022-02-07", "Leases without clocks", "Ada Marsh, North College"],
    ["2022-02-14", "Smaller quorums", "ben__ortiz"],
  ]);
  expect(page.cancelled).toMatchObject([{ meeting: "2022-02-21", title: "Break" }]);
});

it.each([
  ["Dec.9.2020", "Nov.25.2020"],
  ["9.Dec.2020", "25.Nov.2020"],
])("reads and orders dates such as %s, in a table and in a list", (...days) => {
  const rows = table("Date | Paper", ...days.map((day) => `${day} | ${logs}`));
  for (const page of [rows, list(...days.map((day) => `- ${day}: ${logs}`))].map((lines) => read(lines)))
    expect([page.sessions.map(({ meeting }) => meeting), findingsOf(page)]).toEqual([["2020-11-25", "2020-12-09"], []]);
});

it("takes “To be announced” for no paper, as it does “TBA”", () => {
  const [spelt, short] = ["To be announced", "TBA"].map(
    (title) => read(["Date,Title,Presenter", `2027-02-05,${title},Ada Marsh`]).sessions,
  );
  expect([spelt, spelt?.[0]?.readings]).toEqual([short, []]);
});
