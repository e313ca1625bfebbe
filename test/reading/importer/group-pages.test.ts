// Layouts of company groups' pages that were once misread without a mark.
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { findingsOf } from "#reading/importer/marked-source/lines";

const read = (...lines: readonly string[]) =>
  readGroupPage(lines.join("\n"), "page", { today: "2027-01-01", place: "UTC" });
const rowsOf = (...lines: readonly string[]): readonly string[] =>
  read(...lines).sessions.map(({ meeting, presenter, readings, slides, recording }) =>
    [meeting?.slice(0, 16), presenter, ...readings.map(({ title }) => title), slides, recording]
      .filter(Boolean)
      .join(" | "),
  );
const warningsOf = (...lines: readonly string[]): readonly string[] =>
  findingsOf(read(...lines)).map(({ warning }) => warning);

it("takes years from month lines, and a name in italics for the presenter", () => {
  const page = [
    "## Lunch papers\n\nJanuary 2020",
    "* January 17: [Old Logs](https://papers.example/logs.pdf) _(Ana)_",
    "* January 10: [A Study of Stale Caches in Deployments](https://papers.example/caches.pdf) _(Cy)_",
    "\nDecember 2019",
    "* December 20: [Quorums](https://papers.example/quorums.pdf) *(Ben Sample)*",
  ];
  expect(rowsOf(...page)).toEqual([
    "2019-12-20 | Ben Sample | Quorums",
    "2020-01-10 | Cy | A Study of Stale Caches in Deployments",
    "2020-01-17 | Ana | Old Logs",
  ]);
  expect(warningsOf(...page)).toEqual([
    "“Old Logs” was taken for a paper.",
    "“Ana” was taken for the presenter.",
    "“Cy” was taken for the presenter.",
    "“Quorums” was taken for a paper.",
    "“Ben Sample” was taken for the presenter.",
  ]);
});

const seminar = (affiliation: string): string =>
  `<table><tr><th>Mar. 4th, 2027</th><td><a href="https://people.example/ana">Ana Example</a>${affiliation}<br><a href="https://papers.example/logs">Old Logs: Compaction Without Pauses</a></td></tr>
<tr><th>Mar. 11th, 2027</th><td><a href="https://conference.example/">Off for the conference!</a></td></tr></table>`;

it("reads a speaker above the title, or else doubts the name", () => {
  expect(rowsOf(seminar(" (student, North University)"))).toEqual([
    "2027-03-04 | Ana Example | Old Logs: Compaction Without Pauses",
  ]);
  expect(warningsOf(seminar(""))).toContain("“Ana Example” was taken for a paper. Check that it is one.");
});

it("takes no link to minutes for a paper, and doubts another lone word", () => {
  const table = (column: string, label: string) =>
    `| Date | Topic | ${column} |\n|---|---|---|\n| 2027-03-04 | Leases | [${label}](./m/2027-03-04.md) |`;
  expect(rowsOf(table("Summary", "doc"))).toEqual(["2027-03-04"]);
  expect(warningsOf(table("Summary", "wiki"))).toContain("“wiki” was taken for a paper. Check that it is one.");
});

it("trusts a cell's own labels", () =>
  expect(
    rowsOf(
      "| Date | Speaker | Recordings |\n|---|---|---|",
      "| 2027/03/04 | Ana | paper: [Old Logs](https://papers.example/logs.pdf)<br>video: https://video.example/1 |",
    ),
  ).toEqual(["2027-03-04 | Ana | Old Logs | https://video.example/1"]));

it("keeps a required reading beside an optional one", () =>
  expect(
    rowsOf(
      "- date: 2027-09-07\n  topic: Gossip\n  papers:\n    - { name: Harbour Gossip, url: 'https://example.org/h.pdf' }",
      "- date: 2027-09-14\n  topic: Repair\n  required:\n    - { text: Mender, href: 'https://example.org/m.pdf' }",
      "  optional:\n    - { text: Cold Disks, href: 'https://example.org/c.pdf' }",
    ),
  ).toEqual(["2027-09-07 | Harbour Gossip", "2027-09-14 | Mender | Cold Disks"]));

it("separates a time from its date, and slides from their presenter", () =>
  expect(
    rowsOf(
      "| Date | Presenter | Paper |\n|---|---|---|",
      "| <span>Mar 2, 2027</span><span>2:00 PM</span> | Ana [[Slides]](https://slides.example/a.pdf) | <span>Ra</span><span>ft</span> |",
    ),
  ).toEqual(["2027-03-02T14:00 | Ana | Raft | https://slides.example/a.pdf"]));

it("reads rows that omit their empty last cell", () =>
  expect(
    rowsOf(
      "Date,Paper,Presenter,Notes",
      "2027-01-05,Tides,Ada,bring lunch",
      "2027-01-12,Sounds,Bo",
      "2027-01-19,Gauges,Bo",
    ),
  ).toEqual(["2027-01-05 | Ada | Tides", "2027-01-12 | Bo | Sounds", "2027-01-19 | Bo | Gauges"]));

it("marks no prose outside the schedule, unless it has a date or a link", () =>
  expect(
    warningsOf(
      "# Club\n\n## Rules\n\n- Read the paper first\n- Be kind\n\n## This term\n",
      "| Date | Paper |\n|---|---|\n| 2027-03-04 | Raft |\n| 2027-03-11 | Dynamo |\n",
      "## Thanks\n\n- The kitchen staff\n\n## Later\n\nPerhaps Paxos on 18 March 2027?",
    ),
  ).toEqual([expect.stringContaining("Later"), expect.stringContaining("18 March 2027")]));
