// Known papers are recognised within a cell.
import { expect, it } from "vitest";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";

const table = (...cells: readonly string[]): string =>
  `| Date | Reading |\n|---|---|\n${cells.map((cell, at) => `| 2027-03-${10 + 7 * at} | ${cell} |\n`).join("")}`;
const titlesOf = ({ sessions }: GroupPage) => sessions.flatMap(({ readings }) => readings.map(({ title }) => title));
const papers = ["Old Logs", "New Locks", "Slow Clocks"];

it.each([
  ["GFS; MapReduce", ["GFS", "MapReduce"]],
  ["Bayou and Dynamo", ["Bayou", "Dynamo"]],
  ["Raft, Zab and Chubby", ["Raft", "Zab", "Chubby"]],
  ["Logs and Locks", ["Logs and Locks"]],
  ["Paxos and Its Many Variants", ["Paxos and Its Many Variants"]],
])("finds the papers in “%s”, which remains the session's title", (cell, titles) => {
  const page = readGroupPage(table(cell), "club");
  expect([page.sessions[0]?.title, titlesOf(page)]).toEqual([cell, titles]);
});

it("does not take questions to prepare for a paper", () => {
  const page = [
    "| Date | Paper | Preparation |",
    "|---|---|---|",
    "| 2027-03-10 | [Old Logs](https://a.example/logs.pdf) | [Pre-meetup questions](https://a.example/form) |",
  ];
  expect(titlesOf(readGroupPage(page.join("\n"), "club"))).toEqual(["Old Logs"]);
});

it.each([
  ["Talk ", "[Video](https://example.org/video)"],
  ["Talk#", "[Video]() || [Slides]()"],
  ["Talk#", "[Video](https://example.org/video) || Slides: N/A"],
])("takes the title of a link labelled “Paper” from the heading “%s1”, beside %s", (prefix, others) => {
  const talks = papers.map(
    (title, at) =>
      `### ${prefix}${at + 1} => ${title}\nDate: March ${at + 3}, 2027\n` +
      `Links: [Paper](https://example.org/${at}.pdf) || ${others}\n`,
  );
  expect(titlesOf(readGroupPage(talks.join("\n"), "club"))).toEqual(papers);
});
