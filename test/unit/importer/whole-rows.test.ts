// Values that depend on more than their own cell: a year on another row, and a talk that is spread over keys or lines.
import { expect, it } from "vitest";
import { describeMisreading } from "../../../src/importer/marked-source/misreading";
import { readGroupPage } from "../../../src/importer/read-page";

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

it("takes a title that ends in “Break” for a paper", () => {
  expect(read("Date,Paper\n2026-12-16,Raft\n2026-12-23,When Clocks Break").sessions).toHaveLength(2);
});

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

it("warns if a talk's speaker and title could be either way round", () => {
  const page = read("5 January 2027\nMember Alpha\nHarbour Tides\n\n12 January 2027\nMember Beta\nFerry Fares");
  expect(page.sources[0]?.warning).toMatch(/“Member Alpha” was taken for the presenter/);
});

it("takes neither the word between two links for a venue, nor “[none]” for a presenter", () => {
  const row = "2027-01-05 | [none] | [Tides](https://p.example/t.pdf) and [presentation](https://p.example/talk)";
  const [session] = read(`Date | Presenter | Paper\n---|---|---\n${row}`).sessions;
  expect([session?.presenter, session?.readings[0]?.venue]).toEqual([undefined, undefined]);
});
