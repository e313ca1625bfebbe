// Recognising shipped papers among a group's readings, however the group cites them.
import { describe, expect, it } from "vitest";
import { builtInLabs, knownLabs } from "#programs/host/library/simulations/known-labs";
import { renderPage } from "#reading/page/page";
import { guessNote, isSamePaper, paperIdOf, resolvePaper } from "#reading/papers/identity/resolve-paper";
import { knownPapers } from "#reading/papers/identity/known-papers";
import { guidePapers } from "#reading/papers/identity/guide-papers";
import { aliases } from "#reading/papers/identity/paper-aliases";
import { draftSessionSource } from "#reading/papers/identity/paper-session";
import { readSeason } from "#reading/season/read-season";
import { classics, shippedSeasons } from "../session/shipped-sessions";

const read = (title: string, more: { link?: string; authors?: readonly string[]; year?: number } = {}) =>
  resolvePaper({ authors: [], title, ...more }).closest?.labs[0];

describe("resolvePaper", () => {
  it.each([
    ["In Search of an Understandable Consensus Algorithm (Extended Version)"],
    ["In search of an understandable consensus algorithm"],
    ["Raft"],
    ["The Raft paper"],
    ["Raft (USENIX ATC ’14)"],
  ])("recognises a paper by its title: %s", (title) => {
    expect(read(title)).toBe("raft");
  });

  it("recognises a paper by its link, or by its authors and year", () => {
    expect(read("Consensus, week 2", { link: "https://raft.github.io/raft.pdf" })).toBe("raft");
    expect(read("PDF", { link: "https://www.usenix.org/system/files/conference/atc14/atc14-paper-ongaro.pdf" })).toBe(
      "raft",
    );
    expect(read("Consensus", { authors: ["Diego Ongaro", "John Ousterhout"], year: 2014 })).toBe("raft");
  });

  it.each([
    ["Craft"],
    ["Raft Refloated: Do We Have Consensus?"],
    ["Paxos vs Raft: Have We Reached Consensus on Distributed Consensus?"],
    ["Improvements to Fast Paxos"],
    ["Consensus: Bridging Theory and Practice"],
  ])("does not match a different paper: %s", (title) => {
    expect(resolvePaper({ title, authors: ["Diego Ongaro"], year: 2014 }).closest).toBeUndefined();
  });
});

it("maps every known paper to a shipped guide and shipped simulations", () => {
  const shipped = shippedSeasons.flatMap(({ season }) => season.sessions.map(({ id }) => `${season.id}/${id}`));
  for (const { title, labs, guide } of knownPapers) {
    expect(shipped, title).toContain(`${guide.season}/${guide.session}`);
    for (const lab of labs)
      expect(
        builtInLabs.map(({ id }) => id),
        title,
      ).toContain(lab);
  }
});

describe("a group's session on Raft", () => {
  const source = `---
id: s2
number: 2
title: Consensus
meeting: 2031-01-14
readings:
  - id: raft
    role: primary
    kind: paper
    title: "In Search of an Understandable Consensus Algorithm"
    authors: [Diego Ongaro, John Ousterhout]
LABS---
`;
  const sessionWith = (labs: string) =>
    readSeason(undefined, "spring", [{ fileName: "2-raft.md", source: source.replace("LABS", labs) }], knownLabs);

  it("gets the matching simulations and a link to the guide by default", () => {
    const { season } = sessionWith("");
    const [session] = season.sessions;
    expect(session?.labs).toEqual(["raft", "elections"]);
    const page = renderPage(season, session!, [], knownLabs);
    expect(page).toContain('data-lab="raft"');
    expect(page).toContain('data-session="classics/raft"');
  });

  it("keeps its own list of simulations if it has one", () => {
    expect(sessionWith("labs: [paxos]\n").season.sessions[0]?.labs).toEqual(["paxos"]);
  });
});

it.each([
  ["Scaling memcache at Facebook", "memcache"],
  ["Memcache", "memcache"],
  ["COPS", "cops"],
  ["Bitcoin", "bitcoin"],
  ["Chubby", "locks"],
  ["Kafka: a distributed messaging system for log processing", "kafka"],
  ["Building a Replicated Logging System with Apache Kafka", "kafka"],
  ["MapReduce", "mapreduce"],
  ["GFS", "gfs"],
  ["The Google file system", "gfs"],
  ["Resilient Distributed Datasets", "spark"],
])("recognises “%s” by its title or nickname", (title, id) => {
  const source = draftSessionSource({ id: "s1", reading: "paper", number: 1, title, labs: [] });
  const { season } = readSeason(undefined, "spring", [{ fileName: "1-a.md", source }], knownLabs);
  const [session] = season.sessions;
  expect(session?.labs).toContain(id);
  expect(renderPage(season, session!, [], knownLabs)).toContain(`data-session="systems/${id}"`);
});

it.each([
  ["Paxos", "s2"],
  ["Paxos Made Simple", "paxos-simple"],
  ["Paxos Made Live", "paxos-live"],
  ["Paxos Made Live - An Engineering Perspective", "paxos-live"],
  ["ZooKeeper", "zookeeper"],
  ["ZooKeeper Atomic Broadcast", "zab"],
  ["The CAP theorem", "cap"],
  ["CAP Twelve Years Later", undefined],
  ["BigTable", "bigtable"],
  ["Dynamo (SOSP 07)", "dynamo"],
  ["Dynamo (Week 12)", "dynamo"],
  ["Dynamo (ATC’22)", undefined],
  ["Dynamo (EuroSys22)", undefined],
  ["Dynamo (ATC 2022, pp. 1-12)", undefined],
  ["PBFT (OSDI '99)", "pbft"],
  ["Fault-Tolerant Virtual Machines", "vmware-ft"],
])("tells “%s” from the papers with similar names", (title, session) => {
  expect(resolvePaper({ title }).known?.guide.session).toBe(session);
});

describe("a link to a built-in guide", () => {
  const read = (target: string) => {
    const source = `---\nid: s1\nnumber: 1\ntitle: T\nwhen: soon\nreadings: []\n---\nSee [it](session:${target}).\n`;
    return readSeason(undefined, "spring", [{ fileName: "1-a.md", source }], knownLabs);
  };

  it("works from any season, and has a card", () => {
    const { season, sessions } = read("classics/raft#discussion");
    expect(sessions[0]?.problems).toEqual([]);
    const page = renderPage(season, season.sessions[0]!, [], knownLabs);
    expect(page).toContain('data-session="classics/raft" data-anchor="section-discussion"');
    expect(page).toMatch(/<template data-card="session:classics\/raft">.*In Search of.*Ongaro and Ousterhout, 2014/);
  });

  it("is plain text on a website without the guides", () => {
    const { season } = read("classics/raft");
    const page = renderPage(season, season.sessions[0]!, [], knownLabs, { locale: "en-GB", urlFor: () => undefined });
    expect(page).toContain("See <span>it</span>.");
  });

  it("is reported if there is no such guide", () => {
    expect(read("classics/rafts").sessions[0]?.problems).toMatchObject([
      { message: 'There is no built-in guide "classics/rafts".' },
    ]);
  });
});

it("offers no guide on the guide's own page", () => {
  const [session] = classics.season.sessions;
  expect(renderPage(classics.season, session!, [], knownLabs)).not.toContain('data-session="classics/raft"');
});

it("has aliases only for papers that a guide lists", () => {
  expect(guidePapers.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(aliases)));
});

it("leads from every guide's main reading to that guide, by title alone and by link alone", () => {
  for (const { season } of shippedSeasons)
    for (const session of season.sessions)
      for (const { title, link = "" } of session.readings.filter(({ role }) => role !== "related")) {
        const guide = { season: season.id, session: session.id };
        expect(resolvePaper({ title, authors: [] }).known?.guide, title).toEqual(guide);
        expect(resolvePaper({ title: "PDF", authors: [], link }).known?.guide, link).toEqual(guide);
      }
});

describe("a paper's identity", () => {
  it.each([
    [{ title: "GFS: The Google File System, by Ghemawat et al." }, "gfs"],
    [{ title: "Raft (part 2)" }, "ongaro-raft"],
    [{ title: "On the Dangers of Stochastic Parrots" }, "bender-stochastic-parrots"],
    [{ title: "Paxos", pdf: "https://example.org/pubs/paxos-simple.pdf" }, "lamport-paxos-simple"],
    [{ title: "Week 3", sameAs: "gfs" }, "gfs"],
    [{ title: "Lessons from the Google File System" }, "title:lessonsfromthegooglefilesystem"],
    [{ title: "The Tail at Scale (CACM)" }, "title:thetailatscale"],
    [{ title: "A Long Book (Chapter 5)" }, "title:alongbookchapter5 Chapter 5 of alongbook"],
    [{ title: "The Google File System", sameAs: "none" }, "file:1.md#r"],
    [{ title: "Spanner", year: 2017 }, "file:1.md#r"],
    [{ title: "Raft", kind: "podcast" }, "file:1.md#r"],
    [{ title: "raft", note: guessNote }, "file:1.md#r"],
    [{ title: "Proceedings of the Conference", note: guessNote }, "file:1.md#r"],
    [{ title: "The title of the paper" }, "file:1.md#r"],
  ] as const)("of %j is %s", (reading, id) => {
    expect(paperIdOf({ id: "r", ...reading }, "1.md")).toBe(id);
  });

  it("is distinct for every known paper, and the same under each of its names", () => {
    expect(new Set(knownPapers.map(({ id }) => id)).size).toBe(knownPapers.length);
    for (const paper of knownPapers)
      for (const title of [paper.title, ...paper.names]) expect(resolvePaper({ title }).id, title).toBe(paper.id);
  });

  it("survives a missing subtitle, but not a different one or two guesses", () => {
    const title = "Ferries in Rough Seas";
    expect(isSamePaper({ title, note: guessNote }, { title: `${title}: A Study` })).toBe(true);
    expect(isSamePaper({ title: `${title}: A Reply` }, { title: `${title}: A Study` })).toBe(false);
    expect(isSamePaper({ title, note: guessNote }, { title, note: guessNote })).toBe(false);
  });
});
