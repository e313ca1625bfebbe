// The importer takes only what is certain, and marks the rest.
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { linesToCheck, warningsOf } from "./findings";
import { marked, read } from "./previewed";

it.each([
  ["Date,Paper,Backup presenter,Presenter", "2027-01-07,Raft,Bo,Ada", "Bo"],
  ["Date,Paper,Host,Speaker", "2027-01-07,Raft,Bo,Ada", "Bo"],
  ["Date added,Paper,Meeting date,Lead", "2026-11-05,Raft,2027-01-07,Ada", "2026-11-05"],
  ["Sign-up date,Paper,Date,Lead", "2026-11-05,Raft,2027-01-07,Ada", "2026-11-05"],
])("takes each field from one column of %s, and marks its rival", (header, row, rival) => {
  const page = read([header, row]);
  expect(page.sessions).toMatchObject([{ meeting: "2027-01-07", presenter: "Ada" }]);
  expect(marked(page)).toContain(rival);
});

it("lets the organiser choose the rival column, and joins numbered ones", () => {
  const lines = ["Date,Paper,Host,Speaker", "2027-01-07,Raft,Bo,Ada"];
  expect(read(lines, { columns: { Host: "presenter" }, lines: {} }).sessions[0]?.presenter).toBe("Bo");
  expect(read(lines.with(0, "Date,Paper,Lead 1,Lead 2")).sessions[0]?.presenter).toBe("Bo, Ada");
});

it("makes a meeting of every dated list item, and says if it found no paper", () => {
  const page = read([
    "# Seminar",
    "## Spring",
    "- Mar 2, 2027: Ada Writer (North University)",
    "",
    "   Title: Logs That Outlive Their Disks",
    "",
    "Abstract: Disks fail.",
    "",
    "- Mar 16, 2027: something about clocks",
  ]);
  expect(page.sessions).toMatchObject([
    { meeting: "2027-03-02", title: "Logs That Outlive Their Disks", presenter: "Ada Writer (North University)" },
    { meeting: "2027-03-16" },
  ]);
  expect(warningsOf(page)).toEqual([expect.stringContaining("No paper or presenter")]);
});

it.each([
  ["Writer, Ada, et al.", ["Ada Writer", "et al."]],
  ["Author, Bo, and Cy Third.", ["Bo Author", "Cy Third"]],
  ["Holm, Lind, and Berg.", ["Holm", "Lind", "Berg"]],
])("reads the authors %s", (names, authors) => {
  const page = read([
    `1. ${names} “Leases Without Clocks.” Journal of Examples, vol. 8, 2024. https://doi.org/10.1000/x.`,
  ]);
  expect(page.sessions[0]?.readings[0]?.authors).toEqual(authors);
});

it("makes one open slot of a repeated row", () => {
  const page = read(["Date,Paper", "2027-01-05,Raft", "2027-01-12,", "2027-01-12,", "2027-01-19,Borg"]);
  expect(page.sessions.map(({ title }) => title)).toEqual(["Raft", "Open slot", "Borg"]);
});

it("does not take a template's links for a reading list", () => {
  const page = read([
    "# Club",
    "[Past talks](https://club.example/talks)",
    "{% for talk in site.talks %}",
    "{% endfor %}",
  ]);
  expect([page.sessions, page.cause]).toEqual([[], expect.stringContaining("template")]);
});

it("flags a title that a broken link has garbled", () => {
  const links = "[Old Logs](https://example.org/old logs.html), [New Locks](https://example.org/locks)";
  const page = read(["| Date | Paper |", "|---|---|", `| 2027-01-05 | ${links} |`]);
  expect(warningsOf(page)).toEqual(["A title contains markup."]);
});

it("does not take a labelled presenter in a cell for a paper", () => {
  const cell = "Old logs ([pdf](https://example.org/a.pdf))<br>*Authors:* Bo Lind<br>*Presenter:* Ada Holm";
  const page = readGroupPage(`| Date | Paper |\n|---|---|\n| 2027-01-05 | ${cell} |`, "page");
  expect(page.sessions[0]?.readings.map(({ title }) => title)).toEqual(["Old logs"]);
  expect(linesToCheck(page).at(-1)?.warning).toContain("Ada Holm");
});

it("flags a name that stays in the title of a dated item", () => {
  const items = ["Old logs ([code](https://example.org/a)) (Ada Holm)", "[New logs](https://example.org/b.pdf)"];
  const text = `# Club\n\nWelcome.\n\n- 2027-01-05: ${items[0]}\n- 2027-01-12: ${items[1]}`;
  expect(warningsOf(readGroupPage(text, "page"))).toEqual([expect.stringContaining("may name the presenter")]);
});

it("flags a link in the prose of an undated page, but not one in a list", () => {
  const text = "# Club\n\n[Logs](https://example.org/a.pdf)\n\n- [Locks](https://example.org/b.pdf)\n\n## Contact";
  expect(warningsOf(readGroupPage(text, "page"))).toEqual([expect.stringContaining("taken for a meeting")]);
});
