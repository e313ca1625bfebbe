// Progress, notes, PDFs and reading positions are stored under a paper's id, which cannot change without a migration.
import { expect, it } from "vitest";
import { borrowGuides } from "#reading/path/borrow-guides";
import { isSamePaper, paperIdOf, resolvePaper } from "#reading/papers/identity/resolve-paper";
import { readSeason } from "#reading/season/read-season";
import { knownLabs } from "#programs/host/library/simulations/known-labs";

const course = "https://course.example";

it.each([
  [{ title: "Dynamo, sections 1-4" }, "title:dynamosections14", "decandia-dynamo"],
  [{ title: "Read Raft" }, "file:1.md#r", "ongaro-raft"],
  [{ title: "Practical BFT" }, "file:1.md#r", "castro-liskov-pbft"],
  [{ title: "Memcached at Facebook" }, "title:memcachedatfacebook", "memcache"],
  [{ title: "Week 3", link: `${course}/cr-osdi04.pdf` }, "file:1.md#r", "chain-replication-paper"],
  [{ title: "Paxos", link: `${course}/paxos-simple.pdf` }, "lamport-parliament", "lamport-paxos-simple"],
  [{ title: "Spanner (2012)" }, "corbett-spanner", "corbett-spanner"],
])("%j keeps the id %s, and finds the guide to %s", (reading, id, guide) => {
  expect(paperIdOf({ id: "r", ...reading }, "1.md")).toBe(id);
  expect(resolvePaper(reading).known?.id).toBe(guide);
});

it("readings that shared their notes and their PDF still do", () => {
  const title = "Chains of Servers";
  expect(isSamePaper({ title }, { title, link: `${course}/cr-osdi04.pdf` })).toBe(true);
  expect(isSamePaper({ title: "Spanner (2012)" }, { title: "Spanner" })).toBe(true);
});

it("a later paper with the same short name shares neither", () => {
  expect(isSamePaper({ title: "Spanner (2017)" }, { title: "Spanner" })).toBe(false);
});

const seasonOn = (fileName: string, title: string) => {
  const source = `---\nid: s\nnumber: 1\ntitle: S\nreadings: [{ id: r, role: primary, kind: paper, title: "${title}", authors: [] }]\n---\n`;
  return readSeason(undefined, "club", [{ fileName, source }], knownLabs).season;
};

it.each([
  ["Dynamo, sections 1-4", 1],
  ["Dynamo (2022)", undefined],
])("a group's own guide to Dynamo follows the built-in guide's rules for “%s”", (title, count) => {
  const folder = seasonOn("guide.md", "Dynamo: Amazon's Highly Available Key-value Store");
  expect(borrowGuides(seasonOn("1.md", title).sessions[0]!, [folder]).borrowed?.length).toBe(count);
});
