// The labels, descriptions and search terms of the quick picks.
import { describe, expect, it } from "vitest";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { labs, studies } from "#simulations/index";
import {
  groupLabRows,
  labRows,
  sessionAndPaperRows,
  readingRows,
  rankRows,
  rowMatches,
  scenarioRows,
  sessionRows,
} from "#programs/host/library/session-picks";
import { keywordsOf, labKeywords } from "#simulations/lab-keywords";
import { labQuestions } from "#simulations/lab-questions";
import { simulationsByTopic } from "#reading/library-topics";
import { knownPapers } from "#reading/papers/identity/known-papers";
import { SearchIndex } from "#reading/search/search-index";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const shipped = shippedCatalogue();
/** The summer 2021 season. */
const catalogue = shipped.slice(0, 1);

describe("session quick pick", () => {
  it("lists sessions by number, each with a description", () => {
    const rows = sessionRows(catalogue, undefined);
    expect(rows.map(({ label }) => label.slice(0, 2))).toEqual(["1.", "2.", "3.", "4.", "5.", "6.", "Wh"]);
    for (const { detail } of rows) expect(detail).toMatch(/\w+ \w+/);
    expect(rows[2]?.detail, "one paper's authors stand together").toContain("· Santry, Feeley, Hutchinson, Veitch ·");
  });

  it("lists the most recently read session first", () => {
    const rows = sessionRows(catalogue, "file:///sessions/summer-2021/4-time.md");
    expect(rows.map(({ value }) => value.session.number)).toEqual([4, 1, 2, 3, 5, 6, 0]);
  });

  it("names the season only when there are several", () => {
    expect(sessionRows(catalogue, undefined)[0]?.description).not.toContain("Summer 2021");
    expect(sessionRows(shipped, undefined)[0]?.description).toContain("Summer 2021");
  });

  it.each([
    ["paxos", 2],
    ["lamport", 2],
    ["quorum", 2],
    ["hot storage", 3],
    ["lamport", 4],
    ["spanner", 4],
    ["corbett", 4],
    ["clocks", 4],
    ["f4", 3],
    ["grpc", 6],
    ["parrots", 1],
    ["bender", 1],
    ["bandits", 5],
  ])("matches by author, short title or system: %s finds session %i", (query, number) => {
    const found = sessionRows(catalogue, undefined).filter((row) =>
      `${row.label} ${row.description} ${row.detail}`.toLowerCase().includes(query),
    );
    expect(found.map(({ value }) => value.session.number)).toContain(number);
  });

  it("offers first the session whose short title is typed, in any case", () => {
    const rows = sessionAndPaperRows(shipped, undefined);
    for (const { session } of shipped.flatMap(({ sessions }) => sessions))
      expect(rankRows(rows, (session.short ?? session.title).toLowerCase())[0]?.value.entry.session.title).toBe(
        session.title,
      );
  });

  it("escapes icon syntax in a title", () => {
    const [season] = catalogue;
    const [entry] = season?.sessions ?? [];
    if (!season || !entry) throw new Error("There is no session.");
    const named = { ...entry, session: { ...entry.session, title: "What $(zap) does" } };
    expect(sessionRows([{ ...season, sessions: [named] }], undefined)[0]?.label).toBe("1. What \\$(zap) does");
  });

  it("names papers outside the label, so that typing a title finds the session first", () => {
    const papers = sessionAndPaperRows(catalogue, undefined)
      .filter(({ value }) => value.reading)
      .map(({ label, description }) => `${label}, ${description}`);
    expect(papers).toEqual(
      expect.arrayContaining([
        "$(file-pdf) Paper, The part-time parliament · Lamport: Paxos",
        "$(file-pdf) Paper, Spanner: Google's Globally-Distributed Database · Corbett: Spanner",
        "$(file-pdf) Paper, f4: Facebook’s Warm BLOB Storage System · Muralidhar: f4",
      ]),
    );
  });
});

it("every summer session has a short title of at most 24 characters", () => {
  for (const { session } of catalogue.flatMap(({ sessions }) => sessions))
    expect((session.short ?? session.title).length, session.title).toBeLessThanOrEqual(24);
});

describe("simulation quick pick", () => {
  it("shows the summary of each simulation and scenario", () => {
    expect(labRows(builtInLabs).map(({ value }) => value.id)).toContain("paxos");
    for (const { value, label, detail } of labRows(builtInLabs)) {
      expect(label).toBe(value.title);
      expect(detail).toBe([...labs, ...studies].find(({ id }) => id === value.id)?.summary);
      for (const row of scenarioRows(value)) expect(row.detail).toBe(row.value.watch);
    }
  });
});

describe("simulation keywords", () => {
  const rows = labRows(builtInLabs);
  const offered = (query: string) => rows.filter((row) => rowMatches(row, query)).map(({ value }) => value.id);
  const index = new SearchIndex(builtInLabs.map((lab) => ({ ...lab, summary: "", keywords: keywordsOf(lab.id) })));

  it("offers first the simulation whose title or id is typed", () => {
    for (const { value } of rows)
      for (const query of [value.id, value.title]) expect(rankRows(rows, query)[0]?.value.title).toBe(value.title);
  });

  it.each([
    ["raft", "elections"],
    ["quorum", "paxos"],
    ["leader election", "elections"],
    ["hot storage", "placement"],
    ["gossip", "rumours"],
    ["blockchain", "ledger"],
    ["LLM", "parrots"],
    ["invent paxos", "paxos"],
    ["invent it", "dynamo"],
  ])("%s finds %s in both the quick pick and the search index", (query, id) => {
    expect(offered(query)).toContain(id);
    const found = index.search(query).map(({ place }) => (place.kind === "lab" ? place.lab : ""));
    expect(found).toContain(id);
  });

  it("find every protocol and chart by its title, its topic, each keyword and each name of its paper", () => {
    const missed = simulationsByTopic(builtInLabs).flatMap((topic) =>
      topic.labs.flatMap(({ id, title, partOf }) => {
        const papers = knownPapers.filter(
          ({ hasGuide, names, labs: [main] }) => main === id && (hasGuide || names.length > 0),
        );
        const queries = [title, ...keywordsOf(id), ...papers.flatMap((paper) => [paper.title, ...paper.names])];
        return [...queries, ...(partOf ? [] : [topic.title])].filter((query) => !offered(query).includes(partOf ?? id));
      }),
    );
    expect(missed).toEqual([]);
  });

  it("narrow the list to a topic, in any order of words", () => {
    expect(offered("clock vector")).toEqual(expect.arrayContaining(["clocks", "dynamo"]));
    expect(offered("gossip")).toEqual(expect.arrayContaining(["anti-entropy", "rumours"]));
    expect(offered("gossip")).not.toContain("raft");
    expect(offered("challenge")).toEqual(
      expect.arrayContaining(labs.filter(({ play }) => play.challenges.length > 0).map(({ id }) => id)),
    );
  });

  it("exist only for simulations that exist", () => {
    const ids = builtInLabs.map((lab) => lab.id);
    expect(ids).toEqual(expect.arrayContaining([...Object.keys(labKeywords), ...Object.keys(labQuestions)]));
  });
});

describe("reading quick pick", () => {
  it("shows each reading's citation", () => {
    const readings = catalogue[0]?.sessions[3]?.session.readings ?? [];
    expect(readingRows(readings)[1]?.detail).toContain("(2012). Spanner");
  });
});

it("lists a session's simulations first, in its order, and each simulation once", () => {
  const { preferred, others } = groupLabRows(builtInLabs, shippedCatalogue()[0]!.sessions[4]!.labs);
  expect(preferred.slice(0, 2).map(({ value }) => value.id)).toEqual(["bandits", "anti-entropy"]);
  expect(preferred.length + others.length).toBe(labRows(builtInLabs).length);
});
