import { describe, expect, it } from "vitest";
import { findIdeas, type FoundIdea } from "#reading/ideas/find-ideas";
import { PhraseFinder } from "#reading/ideas/phrases";
import { ideaOfPassage, placeIdeaCards, primerOf } from "#reading/ideas/place-ideas";
import { isClaimed, isPassing, isProse } from "#reading/ideas/sentences";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { rows } from "#test/support/papers/pieces";
import { textOf } from "#test/support/papers/read-pdf";
import { fillers, heading, paperOf, relayPdf, text } from "#test/support/papers/relay";
import { shippedIdeas } from "./shipped-ideas";

const { ideas } = shippedIdeas;
const idsOf = (found: readonly FoundIdea[]): readonly string[] => found.map(({ idea }) => idea.id);
const relay = findIdeas(await textOf(relayPdf()), ideas);

async function idsIn(sentences: readonly string[], title = "A Store", padding = fillers(2), last: typeof padding = []) {
  const blocks = [heading("1 Introduction"), ...sentences.map(text), ...padding, heading("2 Design"), ...padding];
  const cited = text("[1] D. Karger and E. Lehman. Consistent hashing and random trees. In STOC, 1997.");
  const others = [2, 3].map((number) => text(`[${number}] F. Author. Another store, part ${number}. 2019.`));
  const end = [heading("3 Conclusion"), ...padding, ...last, heading("References"), cited, ...others];
  return idsOf(findIdeas(await textOf(paperOf(title, [...blocks, ...end])), ideas));
}

describe("findIdeas", () => {
  it("ignores examples, captions, related work and the bibliography", () =>
    expect(idsOf(relay)).toEqual(["raft", "lease", "two-phase-commit", "column-store"]));

  it("finds the first use in the body, not in the abstract", () =>
    expect(relay[0]?.firstUse).toMatchObject({
      page: 1,
      name: "Raft",
      section: { label: "§1" },
      sentence: "Each range is a Raft group [1], so the seal is just one more entry in the log of its leader.",
    }));

  const otherSubject = [
    "The tenant holds a lease on the river bank, and the lease expires after ten years unless it is renewed.",
    "The council may grant a new lease, and the holder of that lease must keep the landing in good repair.",
    "The Raft carries each log down the river, and the leader of the crew steers the Raft by hand.",
    "The Raft is broken up at the mill, where each log is counted by the leader.",
    "The board meets only when it has a quorum. That quorum is five of its nine members.",
    "Our survey is a snapshot of one summer, and a second snapshot would show another river.",
    "Every client of the ferry pays a toll, and the clerk records the transaction in a file.",
  ];
  it("finds nothing in a paper on another subject that uses the same words", async () => {
    const padding = [text("The river rises in spring and falls again in the autumn of each year. ".repeat(20).trim())];
    expect(await idsIn(otherSubject, "Timber on the River", padding)).toEqual([]);
    // The subject alone makes the difference.
    expect(await idsIn(otherSubject)).toEqual(expect.arrayContaining(["lease", "raft", "quorum"]));
  });

  it.each([
    ["another sense", "The training run saves memory with activation checkpointing after a failure of any kind."],
    ["an ordinary word in lower case", "There is a raft of options that the leader can set for the log."],
    ["a name without its context", "We lease the machines from a provider for the length of the experiment."],
    ["something that the paper does without", "The store commits each write without two-phase commit of any kind."],
    [
      "one item in a list",
      "A store needs load balancing, failure detection, overload handling, and alarms for a node.",
    ],
    ["the paper's own contribution", "We introduce snapshot isolation, which lets each reader see old data."],
  ])("does not count %s", async (_, sentence) => expect(await idsIn([sentence, sentence])).toEqual([]));

  it("finds the paper's own subject, and what a title merely names", async () => {
    const sentences = ["Paxos chooses one value for each entry in the log.", "We run Paxos on five of the servers."];
    expect(await idsIn(sentences, "Paxos Made Simple")).toEqual(["paxos"]);
    expect(await idsIn(sentences, "Paxos Made Live")).toEqual(["paxos"]);
  });

  it("accepts a single use only if the paper cites the idea's source or hints at it", async () => {
    expect(await idsIn(["The keys are spread over the servers by consistent hashing."])).toEqual([
      "consistent-hashing",
    ]);
    const once = "The servers agree on the outcome through two-phase commit.";
    expect(await idsIn([once])).toEqual([]);
    const hint = "The transaction coordinator then writes the outcome to its disk.";
    expect(await idsIn([once, hint, hint, hint, hint])).toEqual(["two-phase-commit"]);
  });

  it("accepts no single use late in the paper, even of a source that it cites", async () => {
    const use = text("The keys are spread over the servers by consistent hashing.");
    expect(await idsIn([], "A Store", fillers(2), [use])).toEqual([]);
  });

  it("finds a name whose ligature was lost", () => {
    const lines = [
      "The server keeps each page of the database in a bu er pool in memory.",
      "A query is e cient if the bu er pool holds it, and di erent on disk.",
    ];
    expect(idsOf(findIdeas(buildPaperText([rows(700, lines)]), ideas))).toEqual(["buffer-pool"]);
  });
});

describe("a sentence", () => {
  const nameIn = (sentence: string) => ({
    phrase: "Raft",
    start: sentence.indexOf("Raft"),
    end: sentence.indexOf("Raft") + 4,
  });

  it.each([
    ["The log is replicated with Raft.", false],
    ["Protocols such as Paxos and Raft elect a leader.", true],
    ["Some stores (such as ours) run Raft.", false],
    ["We use a chain instead of the usual Raft.", true],
    ["Without a leader, no replica in the group can run Raft.", false],
    ["Section 4 describes Raft.", true],
    ["The rest of this paper assumes Raft.", true],
    ["Stores [1] run Raft [2].", false],
    ["Stores [1] run Raft [2] or Paxos [3].", true],
    ["It needs locks, Raft, clocks, and luck.", true],
    ["In our store, Raft elects a leader.", false],
    ["We run Raft, a consensus protocol, on five servers.", false],
  ])("“%s” names Raft only in passing: %s", (sentence, expected) =>
    expect(isPassing(sentence, nameIn(sentence))).toBe(expected),
  );

  it.each([
    ["We present Raft, a consensus protocol.", true],
    ["This paper introduces a new protocol called Raft.", true],
    ["We present Raft traces from five servers.", false],
    ["We present a store that runs Raft.", false],
  ])("“%s” claims Raft as the paper's own: %s", (sentence, expected) =>
    expect(isClaimed(sentence, nameIn(sentence))).toBe(expected),
  );

  it.each([
    ["The log is replicated with Raft.", true],
    ["latency of the Raft log", false],
    ["Raft 12 ms 40 MB 3 nodes", false],
    ["Consensus for the rest of us, In Proc. ATC.", false],
  ])("“%s” is prose: %s", (sentence, expected) => expect(isProse(sentence)).toBe(expected));
});

/** Returns an idea for each list of pages, each a section, on which it is used. A negative page only mentions it. */
const usedOn = (...uses: readonly (readonly number[])[]): readonly FoundIdea[] =>
  uses.map((pages, at) => {
    const mentions = pages.map((page) => ({
      ...relay[0]!.firstUse,
      page: Math.abs(page),
      line: 100 * Math.abs(page) + at,
      section: { label: `§${Math.abs(page)}`, place: "" },
      isUse: page > 0,
    }));
    return {
      idea: { ...relay[0]!.idea, id: `${at}`, needs: [] },
      mentions,
      firstUse: mentions.find(({ isUse }) => isUse)!,
      isCentral: true,
    };
  });

describe("placeIdeaCards", () => {
  it.each([
    ["underlines only the first use of an evenly used idea", [[2, 3, 4]], [2]],
    ["skips a mention in passing", [[-1, -1, 2]], [2]],
    ["also underlines the section that uses the idea most", [[1, 3, 3, 5]], [1, 3]],
  ])("%s", (_, uses, pages) => expect(placeIdeaCards(usedOn(...uses)).map(({ at }) => at.page)).toEqual(pages));
});

describe("primerOf", () => {
  it("takes the four most important ideas", () =>
    expect(idsOf(primerOf(usedOn([5], [4], [3], [2], [1])))).toEqual(["0", "1", "2", "3"]));

  it("puts prerequisites first, even if they are circular", () => {
    const needs: Record<string, string[]> = { raft: ["two-phase-commit"], "two-phase-commit": ["raft"] };
    const found = relay.map((each) => ({ ...each, idea: { ...each.idea, needs: needs[each.idea.id] ?? [] } }));
    expect(idsOf(primerOf(found))).toEqual(["two-phase-commit", "raft", "lease"]);
  });

  it("gives a short paper what it keeps relying on, but not what one paragraph uses", () =>
    expect(idsOf(primerOf(relay))).toEqual(["raft", "lease", "two-phase-commit"]));

  it.each([
    ["We injected one fault at a time, and found two new bugs in ZooKeeper.", []],
    ["A corrupted block is returned to the client by Redis, ZooKeeper, and Cassandra alike.", []],
    ["Each server registers itself in ZooKeeper, which tells the others when it fails.", ["coordination-service"]],
  ])("tells a system under test from one that is built on: %s", async (sentence, expected) => {
    const neutral = text("After a restart, ZooKeeper reads its log from the disk of that node.");
    const blocks = ["1 Introduction", "2 Design", "3 Recovery"].flatMap((title) => [
      heading(title),
      text(sentence),
      neutral,
      ...fillers(3),
    ]);
    const found = findIdeas(await textOf(paperOf("A Store", blocks)), ideas);
    expect([idsOf(found), idsOf(primerOf(found))]).toEqual([["coordination-service"], expected]);
  });

  const lease = text("The owner holds a lease on the range, and serves reads locally until it expires.");
  it.each([
    ["throughout", [2, 2, 2, 2], ["lease"]],
    ["only twice", [1, 0, 1, 0], []],
    ["only from the middle on", [0, 0, 4, 4], []],
  ])("judges a long paper that uses leases %s", async (_, uses, expected) => {
    const blocks = uses.flatMap((count, at) => [
      heading(`${at + 1} ${["Introduction", "Design", "Recovery", "Storage"][at]}`),
      ...Array.from({ length: 4 }, (_, part) => [...(part < count ? [lease] : []), ...fillers(5)]).flat(),
    ]);
    const found = findIdeas(await textOf(paperOf("A Store", blocks)), ideas);
    expect([idsOf(found), idsOf(primerOf(found))]).toEqual([["lease"], expected]);
  });
});

describe("PhraseFinder", () => {
  const finder = new PhraseFinder(["write-ahead log", "lease", "linearizable", "B+-tree", "tail latency", "-"]);
  it.each([
    ["Write ahead logs, a writeahead log", ["Write ahead logs", "writeahead log"]],
    ["the lease’s release, please", ["lease"]],
    ["linearisable B+ trees", ["linearisable", "B+ trees"]],
    ["İ tail latencies; the tail, latency", ["tail latencies"]],
  ])("searches %j", (words, found) =>
    expect(finder.find(words).map(({ start, end }) => words.slice(start, end))).toEqual(found),
  );
});

it("a passage is about the idea that it introduces, or else the one that it mentions most", () => {
  const ideaAt = (id: string, ...lines: number[]) => {
    const mentions = lines.map((line) => ({ line }));
    return { idea: { id }, mentions, firstUse: mentions[0] } as unknown as FoundIdea;
  };
  const found = [ideaAt("quorum", 10, 20), ideaAt("lease", 5, 11, 12, 21, 22)];
  const about = (...visible: number[]) => {
    const card = ideaOfPassage(found, visible);
    return card && `${card.idea.id} ${card.at === card.firstUse ? "first" : "again"}`;
  };
  expect([about(10, 11, 12), about(20, 21, 22), about(30)]).toEqual(["quorum first", "lease again", undefined]);
});
