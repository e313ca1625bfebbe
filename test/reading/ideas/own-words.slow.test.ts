// What is quoted from a paper without a guide: its claims, the terms that it coins, and its words on a known idea.
import { expect, it } from "vitest";
import { findClaims } from "#reading/ideas/claims";
import { findIdeas } from "#reading/ideas/find-ideas";
import { keyIdeasOf } from "#reading/ideas/place-ideas";
import type { PaperText } from "#reading/papers/text/paper-text";
import { findDefinedTerms, ownWordsOn, termsUsedIn } from "#reading/search/defined-terms";
import { textOf } from "#test/support/papers/read-pdf";
import { fillers, heading, paperOf, text } from "#test/support/papers/relay";
import { shippedIdeas } from "./shipped-ideas";

const paperWith = (abstract: string, sentences: readonly string[], title = "Relay: A Store") =>
  textOf(
    paperOf(title, [
      heading("Abstract"),
      text(abstract),
      heading("1 Introduction"),
      ...sentences.map(text),
      ...fillers(2),
      heading("2 Design"),
      ...fillers(2),
    ]),
  );
const times = (count: number, sentence: string): readonly string[] => Array<string>(count).fill(sentence);
const plain = "Moving data between the servers of a cluster is slow.";

function termsOf(paper: PaperText) {
  const search = findDefinedTerms(paper);
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

it("quotes what a paper presents, how it works and what it achieves, each with its line", async () => {
  const claims = [
    "We present Relay, a store that moves data without refusing a write.",
    "The key idea is to forward each request while the new owner loads its range.",
    "Experiments show that a move adds only 3% to the latency of a client.",
  ];
  const others = "Existing stores are 10 times slower than they could be. Finally, we describe some lessons learned.";
  const paper = await paperWith([plain, ...claims, others].join(" "), []);
  const found = findClaims(paper);
  expect(found).toMatchObject(claims.map((claim) => ({ text: claim, place: "Abstract" })));
  for (const claim of found) expect(paper.lines[claim.line]?.text).toContain(claim.text.split(" ")[0]);
});

it("quotes no claim from a text that makes none", async () =>
  expect(findClaims(await paperWith(plain, ["Other stores reduce their latency by 50% with a cache."]))).toEqual([]));

it("recalls a coined term where it is used, but not a word in scare quotes", async () => {
  const definition = "Each region has an index called the Lookup Master, which maps a key to its home.";
  const paper = await paperWith(plain, [
    definition,
    'We compare the store with a "raw" disk in each region.',
    ...times(4, "A client asks the Lookup Master before it writes to the raw disk."),
  ]);
  const terms = termsOf(paper);
  expect(terms).toMatchObject([{ term: "Lookup Master", text: definition }]);
  const { line, uses } = terms[0]!;
  expect([termsUsedIn(terms, uses.slice(-1)), termsUsedIn(terms, [line, ...uses])]).toEqual([terms, []]);
});

it.each([
  ['It is not clear how to make such locks "work."', "work", []],
  ['Each request is first passed to a "broker."', "broker", ["broker"]],
  ['The store divides each of its tables into "tablets."', "tablets", ["tablets"]],
])("recalls a quoted word that ends a sentence only if it is a noun: %s", async (sentence, word, expected) => {
  const paper = await paperWith(plain, [sentence, ...times(4, `A client of the store waits for the ${word} again.`)]);
  expect(termsOf(paper).map(({ term }) => term)).toEqual(expected);
});

it("does not end a quotation at an abbreviation", async () => {
  const claim = "We present Relay, a store that combines scale with the power of transactions (a.k.a. NewSQL).";
  expect(findClaims(await paperWith(`${plain} ${claim}`, []))).toMatchObject([{ text: claim }]);
});

it("does not recall a definition that has run together with code", async () => {
  const paper = await paperWith(plain, [
    "PROCEDURE[file: ID] each region has an index called the Lookup Master, which maps a key to its home.",
    ...times(4, "A client asks the Lookup Master before it writes to the disk."),
  ]);
  expect(termsOf(paper)).toEqual([]);
});

it("quotes a paper's definition of an idea, and its distinction between two names", async () => {
  const sentences = [
    "Strict serializability implies both strong isolation and an order in real time.",
    "Relay guarantees external consistency, which is slightly stronger than strict serializability.",
  ];
  const paper = await paperWith(plain, sentences);
  const [found] = findIdeas(paper, shippedIdeas.ideas);
  expect(ownWordsOn(paper, found!).map((words) => words.text)).toEqual(sentences);
  expect(found?.idea.usage).toMatch(/Authors differ on \*external consistency/);
});

it.each([
  ["A Merkle tree is a hash tree whose leaves are the hashes of the keys.", true],
  ["Each job in the cluster waits for a straggler: a machine that takes much too long.", true],
  ["Geo-replication is an important way to increase the availability of a store.", false],
  ["The protocol for committing the writes is called two-phase commit, and the client runs it.", false],
  ["The table holds the state for two-phase locking: it maps each key to a lock.", false],
  ["ZooKeeper is a coordination service that is used by both of the stores.", false],
  ["The election timeout is a number of milliseconds that each server picks at random.", false],
])("quotes a sentence on an idea's card only if it defines the idea: %s", async (sentence, isQuoted) => {
  const paper = await paperWith(plain, times(3, sentence));
  const found = findIdeas(paper, shippedIdeas.ideas);
  expect(found.map((each) => ownWordsOn(paper, each).map((words) => words.text))).toEqual([isQuoted ? [sentence] : []]);
});

const sideIssue = times(6, "The servers agree on each outcome through two-phase commit.");

it.each([
  ["deterministic-execution", "Relay: A Store", "Deterministic execution lets each replica run a transaction alone."],
  ["primary-backup", "Relay: A Store", "Our approach is based on the primary copy technique for each file."],
  ["view-change", "Viewstamped Replication Revisited", "After a crash, the replicas carry out a view change."],
  ["lease", "Leases for a Small Store", "The owner holds a lease on the range until it expires."],
])("ranks %s, the paper's subject, before a side issue that it names more often", async (id, title, sentence) => {
  const abstract = title.startsWith("Relay") ? sentence : plain;
  const paper = await paperWith(abstract, [...sideIssue, ...times(4, sentence)], title);
  expect(keyIdeasOf(findIdeas(paper, shippedIdeas.ideas)).map(({ idea }) => idea.id)).toEqual([id, "two-phase-commit"]);
});

it.each([
  ["A view must contain a majority of the cohorts in the group.", ["quorum"]],
  ["The majority of the requests go to a single replica in the group.", []],
])("takes a majority for a quorum only in that sense: %s", async (sentence, ids) => {
  const found = findIdeas(await paperWith(plain, times(3, sentence)), shippedIdeas.ideas);
  expect(found.map(({ idea }) => idea.id)).toEqual(ids);
});
