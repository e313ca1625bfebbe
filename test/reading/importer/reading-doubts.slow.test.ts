// A row finds its paper's guide as people write its name, and is marked if that paper is in doubt.
import { expect, it } from "vitest";
import { noCorrections } from "#reading/importer/corrections";
import { readGroupPage } from "#reading/importer/read-page";
import { findingsOf } from "#reading/importer/marked-source/lines";
import { describeMisreading } from "#reading/importer/marked-source/misreading";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { isSamePaper } from "#reading/papers/identity/same-paper";
import { table } from "./written-down";

const read = (lines: readonly string[]) => readGroupPage(lines.join("\n"), "page", { today: "2027-01-04" });

function imported(cell: string) {
  const page = read(table("Date | Paper", `2027-03-02 | ${cell}`));
  const papers = page.sessions.flatMap(({ readings }) => readings.map((each) => resolvePaper(each).known?.id));
  const warnings = findingsOf(page).map(({ warning }) => warning);
  return { papers, warnings: warnings.join("\n") };
}

it.each([
  ["Raft, to the end of section 5", "ongaro-raft"],
  ["Raft (extended) (2014), Section 7 to end (but not Section 6)", "ongaro-raft"],
  ["Practical BFT", "castro-liskov-pbft"],
  ["Memcached at Facebook", "memcache"],
  ["Dynamo, sections 1-4", "decandia-dynamo"],
  ["Sections 1-4 of the Dynamo paper", "decandia-dynamo"],
  ["Spanner §1-4", "corbett-spanner"],
  ["Read Spanner (2012)", "corbett-spanner"],
  ["Skim The Part-Time Parliament §§1-2", "lamport-parliament"],
  ["The Google File System, pp. 1-8", "gfs"],
  ["Raft, pages 1-10", "ongaro-raft"],
  ["Raft part 2", "ongaro-raft"],
  ["[Raft, sections 1-5](https://course.example/week3.pdf)", "ongaro-raft"],
  ["[Paxos](https://course.example/papers/paxos-simple.pdf)", "lamport-paxos-simple"],
])("“%s” is %s, without a warning", (cell, id) => expect(imported(cell)).toEqual({ papers: [id], warnings: "" }));

it.each([
  ["Facebook's Memcache", "“Memcache” (2013)"],
  ["Zookeper", "“ZooKeeper” (2010)"],
  ["Time, Clocks and Ordering", "“Time, Clocks” (1978)"],
  ["[tbc] - Spanner", "“Spanner” (2012)"],
  ["Spanner (2017)", "“Spanner” (2012)"],
  ["Spanner (2017, SIGMOD)", "“Spanner” (2012)"],
  ["Dynamo (ATC 22)", "“Dynamo” (2007)"],
  ["[Raft part 2](https://blog.example/raft-2)", "“Raft” (2014)"],
  ["Review of Spanner", "“Spanner” (2012)"],
  ["Read-only Raft", "“Raft” (2014)"],
  ["Read Spanner 2017, section 2", "“Spanner” (2012)"],
  ["Paxos (2001)", "“Paxos Made Simple” (2001)"],
])("“%s” is not assumed to be %s, but asks", (cell, name) =>
  expect(imported(cell)).toEqual({ papers: [undefined], warnings: expect.stringContaining(`Is this ${name}?`) }),
);

it.each([
  ["CRDTs", "Is this “A comprehensive study of CRDTs”"],
  ["same as last week", "no link or author"],
  ["Catch-up week", "no link or author"],
  ["Paxos Made Moderately Complex", "no link or author"],
  ["Consensus<br>1. Paxos Made Simple", "“Consensus”: It has no link or author"],
  ["Paxos<br>1. Paxos Made Simple", "“Paxos”: It may be only a topic"],
  ["Raft<br>1. In Search of an Understandable Consensus Algorithm", "“Raft”: It may be only a topic"],
  ["[Raft](https://course.example/paxos-simple.pdf)", "Its link leads to “Paxos Made Simple”"],
  ["[HotOS 21 paper](https://a.example/logs.pdf)", "where it was published"],
  ["[EuroSys19](https://a.example/logs.pdf)", "where it was published"],
  ["[IEEE Computer article](https://a.example/logs.pdf)", "where it was published"],
])("“%s” is marked", (cell, warning) => expect(imported(cell).warnings).toContain(warning));

it.each(["[Old Logs](https://a.example/logs)", "Chapter 4", "[RFC 99](https://a.example/rfc)"])(
  "“%s” needs no match",
  (cell) => expect(imported(cell)).toEqual({ papers: [undefined], warnings: "" }),
);

it("asks only about the title that it cut out of a citation", () =>
  expect(imported("Holm, A. (2020). Old Logs.").warnings).toBe("“Old Logs” was taken for the title."));

it("keeps a paper that is read beside a chapter", () =>
  expect(imported("DDIA ch 5 + Dynamo").papers).toEqual([undefined, "decandia-dynamo"]));

it("tells two meetings on parts of one paper apart", () =>
  expect(isSamePaper({ title: "Raft, sections 1-5" }, { title: "Raft, sections 6-8" })).toBe(false));

const logs = "[Old Logs](https://a.example/logs.pdf)";
const locks = "[New Locks](https://a.example/locks.pdf)";
const handout = "([Paper A Handout](https://docs.example/d/1))";

function lecture(topic: string, cell: string, corrections = noCorrections) {
  const text = table("Date | Topic | Reading", `2027-03-02 | ${topic} | ${cell}`).join("\n");
  const { sessions, sources } = readGroupPage(text, "page", { today: "2027-01-04", corrections });
  return { readings: sessions[0]?.readings.map(({ title, role }) => `${role} ${title}`), warning: sources[0]?.warning };
}

it("marks a link under the topic that became a reading, until the user removes it", () => {
  expect(lecture(`Storage<br>${handout}`, logs)).toEqual({
    readings: [expect.stringContaining("Paper A Handout"), "primary Old Logs"],
    warning: expect.stringMatching(/Paper A Handout.* is not in the column of readings/),
  });
  const corrections = { ...noCorrections, similarLinks: { "column Topic": false } };
  expect(lecture(`Storage<br>${handout}`, logs, corrections)).toEqual({ readings: ["primary Old Logs"] });
});

it("marks a placeholder for a link, which makes a reading of the topic", () => {
  expect(lecture("Closing party", "[link](todo)").warning).toContain("“todo” has no title and may lead nowhere");
  expect(lecture("Old Logs", "[link](logs.pdf)")).toEqual({ readings: ["primary Old Logs"] });
});

it("marks a reading that is optional only because the one above it is", () => {
  expect(lecture("Storage", `- **Optional:** ${logs}<br>- ${locks}`)).toEqual({
    readings: ["related Old Logs", "related New Locks"],
    warning: expect.stringMatching(/^“New Locks” follows an optional reading/),
  });
});

it.each([
  `Optional:<br>${logs}<br>${locks}`,
  `Optional: ${logs}<br>Optional: ${locks}`,
  `Optional: ${logs}<br>${locks} (optional)`,
  `Optional: ${logs}<br>Required: ${locks}`,
])("has no doubt about what is optional in “%s”", (cell) => expect(lecture("Storage", cell).warning).toBeUndefined());

const days = [2, 4, 9, 11, 16, 18];

it("names an unused column once, and only those of its cells that may be papers", () => {
  const rows = days.map((day) => `${day + 30} | 2027-03-${day} | Raft | ${day === 9 ? "Dynamo" : `Lab due 4/${day}`}`);
  const page = read(table("Week | Date | Paper | Assignments", ...rows));
  expect(findingsOf(page).map(({ warning }) => warning)).toEqual(["Not used: “Assignments”", "Not used: “Dynamo”"]);
  expect(describeMisreading(page)).toBeUndefined();
});

it("says so if most meetings have lost their dates, but not if the source has none", () => {
  const rows = (topic: (day: number) => string) =>
    table("Topic | Paper", ...days.map((day) => `${topic(day)} | [Logs ${day}](https://a.example/${day}.pdf)`));
  expect(describeMisreading(read(rows((day) => `Storage on March ${day} with Ada`)))).toMatch(/^Most of/);
  expect(describeMisreading(read(rows(() => "Storage")))).toBeUndefined();
});
