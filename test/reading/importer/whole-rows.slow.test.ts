// Values that depend on more than their own cell: a year on another row, and a talk that is spread over keys or lines.
import { expect, it } from "vitest";
import { describeMisreading } from "#reading/importer/marked-source/misreading";
import { readGroupPage } from "#reading/importer/read-page";

const read = (text: string, today = "2027-01-09") => readGroupPage(text, "page", { today });
const sheet = (dates: readonly string[]): string =>
  ["Date,Paper", ...dates.map((date, at) => `${date},Tides ${at}`)].join("\n");
const daysOf = (text: string, today?: string): string =>
  read(text, today)
    .sessions.map(({ meeting }) => meeting)
    .join(" ");

it.each([
  ["a sheet", sheet(["15 Dec", "22 Dec", "5 Jan 2027", "12 Jan"])],
  ["a sheet with the newest first", sheet(["12 Jan", "5 Jan 2027", "22 Dec", "15 Dec"])],
  ["a page named after the later year", "# Winter 2027\n\n- 15 Dec: A\n- 22 Dec: B\n- 5 Jan 2027: C\n- 12 Jan: D"],
])("counts backwards from the first year in %s", (_, text) => {
  expect(daysOf(text)).toBe("2026-12-15 2026-12-22 2027-01-05 2027-01-12");
});

it.each([
  [["10 Nov", "17 Nov", "1 Jun 2027", "8 Jun"], "2026-11-10 2026-11-17 2027-06-01 2027-06-08"],
  [["10 Nov", "17 Nov", "1 Jun", "8 Jun 2027"], "2026-11-10 2026-11-17 2027-06-01 2027-06-08"],
  [["10 Nov 2026", "17 Nov", "1 Jun", "8 Jun"], "2026-06-01 2026-06-08 2026-11-10 2026-11-17"],
])("warns of the year where %j step back by several months", (dates, expected) => {
  expect(daysOf(sheet(dates))).toBe(expected);
  expect(read(sheet(dates)).sources.filter(({ warning }) => warning?.includes("Check the year"))).toHaveLength(1);
});

it.each([
  [["16 Jan", "23 Jan"], "2027-01-16 2027-01-23"],
  [["7 Mar", "14 Mar"], "2027-03-07 2027-03-14"],
  [["19 Dec", "2 Jan", "16 Jan"], "2026-12-19 2027-01-02 2027-01-16"],
])("puts a weekend group's %j around today", (dates, expected) => {
  expect(daysOf(sheet(dates))).toBe(expected);
});

it.each(["Xmas break", "New Year break", "Christmas/New Year break", "SOSP break", "Easter holidays", "Bank holiday"])(
  "takes “%s” for a day off",
  (notice) => {
    const { sessions, cancelled } = read(`Date,Paper\n2026-12-16,Raft\n2026-12-23,${notice}\n2027-01-06,GFS`);
    expect([sessions.length, cancelled.map(({ meeting }) => meeting)]).toEqual([2, ["2026-12-23"]]);
  },
);

it.each(["When Clocks Break", "Clocks Break", "Prison Break", "EID", "Term Closure in Rewriting"])(
  "takes the title “%s” for a paper",
  (title) => {
    expect(read(`Date,Paper\n2026-12-16,Raft\n2026-12-23,${title}`).sessions).toHaveLength(2);
  },
);

const secondRow = (cells: string): string => `Date,Paper,Presenter,Link\n2026-12-16,Raft,,\n2026-12-23,${cells}`;

it.each([
  ["a presenter", secondRow("Passover,Member Alpha,")],
  ["a link", secondRow("Passover,,https://p.example/p.pdf")],
  ["a link in a list", "- 16 December 2026: Raft\n- 23 December 2026: [Passover](https://p.example/p.pdf)"],
  [
    "a speaker on its own line",
    "16 December 2026\nMember Alpha\nLogs of the sea\n\n23 December 2026\nMember Beta\nPassover",
  ],
])("keeps a meeting that is named like a holiday but has %s, and warns", (_, text) => {
  const { sessions, sources } = read(text);
  expect([sessions[1]?.title, sources[1]?.warning]).toEqual(["Passover", expect.stringMatching(/takes place/)]);
});

it.each(["Cancelled,Member Alpha,", "Postponed,Member Alpha,", "Eid,TBD,", "Winter closure,,", "Easter,Holiday,"])(
  "takes the row “%s” for a day off",
  (cells) => {
    expect(read(secondRow(cells)).cancelled).toHaveLength(1);
  },
);

const main = [
  "title: Berths by Vote",
  "authors: A. Moor, B. Weiss",
  "venue: OSDI 2024",
  "paper_url: https://p.example/b",
];
const further = ["readings:", "  - title: Fares Without a Plan", "    url: https://p.example/f"];
const entry = (date: string, keys: readonly string[]): string => [`- date: ${date}`, ...keys].join("\n  ");

it.each([
  ["before", [...main, ...further]],
  ["after", [...further, ...main]],
])("describes the main reading by the keys %s a list of further ones", (_, keys) => {
  const text = [entry("2027-02-03", keys), entry("2027-02-10", ["title: Harbours", ...further])].join("\n");
  const [paper, lecture] = read(text).sessions;
  expect(paper?.readings.map(({ role, title, authors, venue, link }) => [role, title, authors, venue, link])).toEqual([
    ["primary", "Berths by Vote", ["A. Moor", "B. Weiss"], "OSDI 2024", "https://p.example/b"],
    ["related", "Fares Without a Plan", [], undefined, "https://p.example/f"],
  ]);
  expect(paper?.kept).toEqual([]);
  expect(lecture).toMatchObject({ title: "Harbours", readings: [{ role: "primary", title: "Fares Without a Plan" }] });
});

it.each([
  ["a sheet", "Date,Title,Venue,Readings\n2027-02-03,Harbours,Room 101,Fares Without a Plan"],
  ["a data file", entry("2027-02-03", ["title: Harbours", "venue: Room 101", ...further])],
])("does not take the topic in %s for a paper because it has a venue", (_, text) => {
  const readings = [{ role: "primary", title: "Fares Without a Plan" }];
  expect(read(text).sessions).toMatchObject([{ title: "Harbours", readings }]);
});

it("gives a sheet's authors to the column of readings that they follow", () => {
  const [session] = read("Date,Title,Readings,Authors\n2027-02-03,Harbours,Berths by Vote,A. Moor").sessions;
  expect(session).toMatchObject({ title: "Harbours", readings: [{ title: "Berths by Vote", authors: ["A. Moor"] }] });
});

it("leaves a presenter's photograph out of the name", () => {
  const keys = ["title: Tides", "presenters:", "  - name: Member Alpha", "    photo: alpha.jpeg"];
  expect(read(entry("2027-02-03", keys)).sessions[0]?.presenter).toBe("Member Alpha");
});

type Talk = readonly [date: string, speaker: string, title: string, room: string];
const talks: readonly Talk[] = [
  ["5 January 2027", "Member Alpha", "Berths by vote in a busy harbour", "Room 101"],
  ["12 January 2027", "Member Beta (Harbour University)", "Room to spare in a log", "Gates 415"],
  ["19 January 2027", "Member Gamma", "Fog Considered Harmless", "Lecture Theatre B"],
];

it.each<[string, (talk: Talk) => string]>([
  ["indented lines", (talk) => `- ${talk.join("\n  ")}`],
  ["unindented lines", (talk) => `- ${talk.join("\n")}\n`],
  ["nested items", (talk) => `- ${talk.join("\n  - ")}`],
  ["a paragraph", (talk) => `${talk.join("\n")}\n`],
  ["paragraphs", (talk) => `- ${talk.join("\n\n")}\n`],
  ["HTML", ([date, speaker, title, room]) => `<p><b>${date}</b><br>${speaker}<br><i>${title}</i><br>${room}</p>`],
  [
    "lines below a heading, title first",
    ([date, speaker, title, room]) => `### ${date}\n${title}\n${speaker}\n${room}\n`,
  ],
])("reads a talk's date, speaker, title and room from %s", (_, write) => {
  const page = read(`# Seminar\n\n${talks.map(write).join("\n")}`);
  expect(page.sessions.map(({ meeting, presenter, title, where }) => [meeting, presenter, title, where])).toEqual(
    talks.map(([date, ...rest]) => [`2027-01-${date.split(" ")[0]?.padStart(2, "0")}`, ...rest]),
  );
  expect(describeMisreading(page)).toBeUndefined();
});

it("finds the speaker of a talk that alone has its title first, and warns", () => {
  const odd = ["26 January 2027", "A new file system for boats", "Member Delta", "Room 2"];
  const { sessions, sources } = read([...talks, odd].map((talk) => `### ${talk.join("\n")}`).join("\n\n"));
  expect(sessions[3]).toMatchObject({ title: "A new file system for boats", presenter: "Member Delta" });
  expect(sources[3]?.warning).toMatch(/“Member Delta” was taken for the presenter/);
});

it.each([
  [2, "volunteer needed"],
  [4, "volunteer needed"],
  [2, "ask at the harbour office"],
])("accepts one paper and %d open dates with “%s”", (count, notice) => {
  const open = Array.from({ length: count }, (_, at) => `- ${10 + at} February 2027:\n${notice}\n`);
  expect(describeMisreading(read(`# Club\n\n- 3 February 2027: Raft\n${open.join("\n")}`))).toBeUndefined();
});

it("warns if a talk's speaker and title could be either way round", () => {
  const page = read("5 January 2027\nMember Alpha\nHarbour Tides\n\n12 January 2027\nMember Beta\nFerry Fares");
  expect(page.sources[0]?.warning).toMatch(/“Member Alpha” was taken for the presenter/);
});

it("takes neither the word between two links for a venue, nor “[none]” for a presenter", () => {
  const row = "2027-01-05 | [none] | [Tides](https://p.example/t.pdf) and [presentation](https://p.example/talk)";
  const [session] = read(`Date | Presenter | Paper\n---|---|---\n${row}`).sessions;
  expect([session?.presenter, session?.readings[0]?.venue]).toEqual([undefined, undefined]);
});
