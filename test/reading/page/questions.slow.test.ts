// Questions in a learner's own words find the session that answers them.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { labDescriptions } from "#simulations/descriptions";
import { searchableLab } from "#simulations/searchable-lab";
import { renderPage } from "#reading/page/page";
import { pageWords } from "#reading/anchors/page-words";
import { isPassage } from "#reading/search/documents";
import { SearchIndex } from "#reading/search/search-index";
import { pathAnchor } from "#reading/model/anchor";
import { plainQuestion } from "#reading/markdown/plain-question";
import { checkSteps, readSteps } from "#reading/path/steps";
import { outlineOf } from "#reading/path/outline";
import { renderRemarks } from "#reading/remarks/reading-remarks";
import { noRemarks } from "#reading/remarks/remark";
import { searchableSession } from "#reading/search/searchable-session";
import { shippedSeasons } from "../session/shipped-sessions";

const index = new SearchIndex(labDescriptions.map(searchableLab));
for (const { season } of shippedSeasons)
  for (const session of season.sessions)
    index.update(
      session.id,
      searchableSession(session, (reading) => renderRemarks({ season, session, reading }, knownLabs)),
      pageWords(renderPage(season, session, [], knownLabs)),
      [],
    );

it.each([
  ["why is record append at least once", "gfs"],
  ["paxos vs two-phase commit", "two-phase-commit"],
  ["Our etcd leader had a long GC pause. Can it serve stale reads when it wakes up?", "raft"],
  ["Is Redlock safe for a lock that protects writes to S3?", "locks"],
  ["Can an acceptor accept a different value after it has accepted one?", "s2"],
  ["Can Kafka lose messages with acks=all and min.insync.replicas=1?", "kafka"],
  ["fencing token", "locks"],
  ["why did my deleted item come back in the shopping basket", "dynamo"],
  ["what do I do about one really slow machine holding up the whole batch job", "mapreduce"],
  ["how many confirmations should a shop wait for", "bitcoin"],
  ["everyone hits the database at once when a popular key expires", "memcache"],
  ["how can two people edit the same document offline", "crdts"],
  ["why do you need more than two thirds of the servers to be honest", "pbft"],
  ["what are the atomic clocks for", "s4"],
  ["is it safe to retry a request that timed out", "s6"],
  ["how do you find a key among a million peers without a directory", "chord"],
  ["how does Flink checkpoint without stopping the stream", "snapshots"],
  ["a reply shows up before the comment it answers in another datacenter", "cops"],
  ["cheaper than keeping three copies of old photos", "s3"],
  ["does ChatGPT understand what it says", "s1"],
])("“%s” finds %s among the first three", (question, session) => {
  expect(
    index
      .search(question)
      .slice(0, 3)
      .map(({ group }) => group),
  ).toContain(session);
});

it("first finds the passage that explains why overlapping quorums are not enough", () => {
  const [first] = index.search("Cassandra QUORUM reads and writes R+W>N linearizable?");
  expect(`${first?.title} ${first?.excerpt}`).toMatch(/make reads linearizable|sloppy quorums need not overlap at all/);
});

it.each([
  ["what happens when a MapReduce worker fails?", "A worker dies"],
  ["how does Dynamo handle a node that is down?", "§4.6, Handling Failures: Hinted Handoff"],
])("answers “%s” with a passage that need not name its paper", (question, title) => {
  expect(index.search(question).find(({ isAnswer }) => !isAnswer)).toMatchObject({ title });
});

it.each([
  ["what is a term in raft", "Terms are numbered"],
  ["what is an SSTable", "a sorted, immutable file"],
  ["what is mcsqueal", "mcsqueal: the daemon that extracts deletes"],
  ["what is a byzantine fault", "Such arbitrary behaviour is called a Byzantine fault"],
  ["is MapReduce still used at Google", "Dataflow and Apache Beam"],
  ["what is a view change", "Each primary’s tenure is a view"],
  ["why does bitcoin need proof of work", "makes history expensive to rewrite"],
  ["who uses chain replication", "3FS uses CRAQ"],
])("“%s” finds the passage with “%s” among the first three", (question, answer) => {
  const passages = index.search(question, { excerptLength: Infinity }).map(({ excerpt }) => excerpt);
  expect(passages.slice(0, 3)).toContainEqual(expect.stringContaining(answer));
});

it.each([
  ["what happens if lamport mutual exclusion messages arrive out of order", "clocks", "overtaken"],
  ["what happens if the raft leader crashes before followers learn the commit index", "raft", "unacknowledged"],
  ["what happens if a whole data center goes down in f4", "f4", "datacentre-away"],
  ["what if two miners find a block simultaneously", "bitcoin", "tie"],
  ["chain replication tail is cut off but not actually dead", "chain-replication", "wrong-removal"],
  ["db updated but the cache delete gets lost", "memcache", "writer-dies"],
])("answers “%s” with a run", (question, lab, scenario) => {
  const places = index.search(question).map(({ place }) => place);
  expect(places.slice(0, 2)).toContainEqual({ kind: "scenario", lab, scenario });
  expect(places.slice(2)).not.toContainEqual({ kind: "scenario", lab, scenario });
});

it.each([
  ["what if the coordinator dies after everyone voted yes", "transaction-commit", "coordinator-gone"],
  ["what if both vmware servers go live", "primary-backup", "test-and-set"],
  ["what if spanner clock is wrong", "spanner", "wrong-clock"],
])("answers “%s” first with the run that has that fault", (question, lab, scenario) => {
  expect(index.search(question)[0]?.place).toEqual({ kind: "scenario", lab, scenario });
});

it("offers the rule when a question leaves it out", () => {
  const places = index
    .search("what if two clients write one key in Dynamo without vector clocks?")
    .map(({ place }) => place);
  expect(places.slice(0, 2)).toContainEqual({ kind: "rule", lab: "dynamo", rule: "clocks" });
});

it("files a textbook simulation's run under a guide that uses it, because the editor lists no others", () => {
  expect(index.search("what if a Bigtable tablet server crashes")[0]).toMatchObject({
    group: "bigtable",
    place: { lab: "storage-engine" },
  });
});

it("gives the outcome of a run, and of switching a rule off", () => {
  const outcomes = (question: string) =>
    index
      .search(question)
      .flatMap(({ isAnswer, title }) => (isAnswer ? title : []))
      .join(" ");
  expect(outcomes("what if a process crashes in Lamport's mutual exclusion")).toContain("one failure blocks them all");
  expect(outcomes("Spanner without commit wait")).toMatch(/Without this rule, the coordinator replies.* That breaks “/);
});

it.each(["what happens if my cat eats the sofa", "what is a term in raft", "raft leader"])(
  "puts no run forward for “%s”",
  (query) => expect(index.search(query).filter(({ isAnswer }) => isAnswer)).toEqual([]),
);

it("shows the answer under a heading, and not the heading twice", () => {
  const hits = index
    .search("external consistency serializability linearizability")
    .filter(({ group }) => group === "s4");
  expect(hits[0]?.title).toMatch(/^How does external consistency differ/);
  expect(hits.filter(({ title, excerpt }) => title === excerpt)).toEqual([]);
});

it("offers the nearest matches to a question that no guide answers", () => {
  const hits = index.search("Does PostgreSQL repeatable read prevent write skew?");
  expect(hits.length).toBeGreaterThan(0);
  expect(hits.filter(({ isComplete }) => isComplete)).toEqual([]);
});

it("names the paper of a passage and of a simulation", () => {
  const hits = index.search("record append").slice(0, 8);
  expect(new Set(hits.filter(({ group }) => group === "gfs").map(({ paper }) => paper))).toEqual(
    new Set(["The Google File System"]),
  );
  expect(hits.some(({ place, paper }) => "lab" in place && paper === "The Google File System")).toBe(true);
});

it.each([
  ["Preguica", "Preguiça"],
  ["linearisable", "linearizability"],
  ["why is the quorum sloppy", "quorum sloppy?"],
])("treats “%s” as “%s”", (one, other) => {
  const places = (query: string) => index.search(query).map(({ place }) => place);
  expect(places(one).length).toBeGreaterThan(0);
  expect(places(one)).toEqual(places(other));
});

const sessions = shippedSeasons.flatMap(({ season }) => season.sessions);

it("links every section note, question and later development to a step of its session", () => {
  for (const session of sessions) {
    const steps = searchableSession(session, () => noRemarks).steps ?? [];
    const anchors = [...new Set(outlineOf(session).steps.map(({ id }) => id))].map(pathAnchor);
    expect(new Set(anchors).size, session.id).toBe(anchors.length);
    expect(anchors, session.id).toEqual(expect.arrayContaining(steps.map(({ anchor }) => anchor)));
  }
});

it("indexes every note on a section, including the sections to skip", () => {
  for (const session of sessions) {
    const notes = session.readings.flatMap(readSteps).filter(({ planned }) => planned.text);
    const indexed = searchableSession(session, () => noRemarks).steps?.filter(({ anchor }) =>
      anchor.startsWith(pathAnchor("read:")),
    );
    expect(indexed?.length, session.id).toBe(notes.length);
  }
});

it("finds a guide's longest section note, last question and first later development by their own words", () => {
  const missed = sessions.flatMap((session) => {
    const question = checkSteps(session.check).findLast(({ answer }) => answer);
    const since = session.readings.flatMap((reading) => reading.since ?? [])[0];
    const notes = session.readings.flatMap(readSteps).filter(({ planned }) => planned.depth !== "skip");
    const [note] = notes.toSorted((one, other) => (other.planned.text?.length ?? 0) - (one.planned.text?.length ?? 0));
    const texts = [
      [note?.id, note?.planned.text],
      [question?.id, question?.answer],
      ["ready", since?.text],
    ];
    return texts.filter(([id = "", text]) => {
      if (text === undefined) return false;
      const hits = index.search(plainQuestion(text).split(" ").slice(0, 25).join(" ")).slice(0, 5);
      return !hits.some(
        ({ group, place }) => group === session.id && "anchor" in place && place.anchor === pathAnchor(id),
      );
    });
  });
  expect(missed).toEqual([]);
});

/** Key words from the group's own page, whose points the sessions paraphrase. The choice of words is model-labelled. */
const keyWords = {
  "s1.architectures.1": "1-shot and 0-shot learning",
  "s1.architectures.2": "attention in model training",
  "s1.architectures.3": "multilingual models",
  "s1.architectures.4": "multiple machine learning models working together",
  "s1.good-models.1": "scoring machine learning models",
  "s1.good-models.2": "toxicity scoring",
  "s1.good-models.3": "machine learning model too small",
  "s1.data.1": "economies of training data",
  "s1.data.2": "better place to get data",
  "s1.energy.1": "energy efficient machine learning",
  "s1.energy.2": "efficient emergent consensus",
  "s1.distributed-systems.1": "what is a distributed system",
  "s1.distributed-systems.2": "foundations of distributed systems",
  "s1.distributed-systems.3": "roots of consensus algorithms",
  "s1.distributed-systems.4": "reinforcement learning in distributed systems",
  "s1.distributed-systems.5": "intelligent distributed system",
  "s2.metaphor.1": "extended allegory",
  "s2.metaphor.2": "consensus metaphor served the community",
  "s2.metaphor.3": "concurrency in the part time parliament",
  "s2.log.1": "synchronization repairs entropy",
  "s2.log.2": "types of consistency",
  "s2.log.3": "eventual consistency and monotonic reads",
  "s2.log.4": "log and distributed ledger",
  "s2.paxos.1": "real world applications use Paxos",
  "s2.paxos.2": "ballot optimization",
  "s3.optimization.1": "application-level requirements",
  "s3.optimization.2": "heuristics about data placement",
  "s3.optimization.3": "nominate data to be moved",
  "s3.optimization.4": "new blob types",
  "s3.ux.1": "failures from eventual consistency",
  "s3.ux.2": "buying plane tickets",
  "s3.ux.3": "food ordering apps",
  "s3.ux.4": "we won the game",
  "s3.ux.5": "data systems in transition",
  "s3.ux.6": "seasonal spikes in usage",
  "s3.ux.7": "new market conditions",
  "s3.ux.8": "drives failing simultaneously",
  "s3.planning.1": "robustness model",
  "s3.planning.2": "fault tolerance and encryption",
  "s4.happened-before.1": "happened before relation evolves",
  "s4.happened-before.2": "monotonic counters",
  "s4.happened-before.3": "concurrent simultaneous",
  "s4.happened-before.4": "system of clocks scale",
  "s4.spanner.1": "age of big data",
  "s4.spanner.2": "TrueTime not source available",
  "s4.spanner.3": "expensive hardware",
  "s4.spanner.4": "size of the TrueTime window",
  "s4.spanner.5": "further apart geographically",
  "s4.ticks.1": "totally differentiable clocks",
  "s4.ticks.2": "fancy hardware",
  "s5.reward.1": "reinforcement learning to optimize anti-entropy",
  "s5.reward.2": "clarity of the reward function",
  "s5.lessons.1": "human-detectable patterns",
  "s5.lessons.2": "differences in performance between the nodes",
  "s5.lessons.3": "data centers created equal",
  "s5.lessons.4": "hierarchy of super-spreaders",
  "s5.lessons.5": "traveling salesman",
  "s5.experiment.1": "availability zones Beijing",
  "s5.experiment.2": "dynamism of throughput",
  "s5.experiment.3": "phone tree",
  "s5.experiment.4": "when the world changes",
  "s5.fairness.1": "equitable stomping",
  "s5.fairness.2": "Precedence IDs round-robin",
  "s5.fairness.3": "human bias injected",
  "s5.fairness.4": "bias based on user engagement",
  "s5.fairness.5": "randomization to combat bias",
  "s5.fairness.6": "linear network that propagates",
  "s5.future.1": "minimize the transfer cost",
  "s5.future.2": "inconsistencies in the reward function",
  "s5.future.3": "objects edited together",
  "s5.future.4": "injected chaos",
  "s5.future.5": "accesses change over time",
};

it("finds each of the group's points first by the group's own key words", () => {
  const missed = Object.entries(keyWords).filter(([point, words]) => {
    // A run whose title is the query comes first, as any exact match does.
    const place = index.search(words).find(({ excerpt }) => excerpt.toLowerCase() !== words)?.place;
    return place?.kind !== "point" || place.part !== point;
  });
  expect(missed.map(([point]) => point)).toEqual([]);
});

const spanner = { open: [{ group: "s4", reading: "corbett-spanner" }] };

it.each([
  ["why leases", "Spanner §4.1.1", "A leader holds a lease"],
  ["what is safe time", "Spanner", "Each server tracks its safe time, the timestamp"],
  ["wound-wait", "Spanner §4.2.1", "It is a rule for who gives way"],
])("with Spanner open, “%s” first finds %s", (query, source, words) => {
  const [first] = index.search(query, { ...spanner, excerptLength: Infinity });
  expect(first).toMatchObject({ source, excerpt: expect.stringContaining(words) as string });
});

it("puts a definition before mentions when no paper is open", () => {
  for (const query of ["what is safe time", "safe time"])
    expect(index.search(query).find(({ place }) => isPassage(place))?.excerpt).toMatch(/^safe time: /);
});

it("answers a supposition with the open paper's run, unless it names another paper", () => {
  const labOf = (query: string, group: string) => index.search(query, { open: [{ group }] })[0]?.place;
  expect(["raft", "zab"].map((group) => labOf("what if the leader crashes", group))).toMatchObject([
    { lab: "raft" },
    { lab: "zab" },
  ]);
  expect(labOf("what if the Raft leader crashes", "zab")).toMatchObject({ lab: "raft" });
  expect(index.search("why snapshots", { open: [{ group: "raft" }] })[0]?.group).toBe("raft");
  expect(index.search("Chubby leases", spanner)[0]?.group).toBe("locks");
});

it.each([
  ["Raft simulation", { kind: "lab", lab: "raft" }],
  ["simulation of two-phase commit", { kind: "lab" }],
  ["Dynamo paper", { kind: "reading", id: "decandia-dynamo" }],
  ["guide to Bayou", { kind: "session" }],
])("“%s” first finds what it names", (query, place) => {
  for (const options of [{}, spanner]) expect(index.search(query, options)[0]?.place).toMatchObject(place);
});

it("puts a sentence that is quoted word for word before the runs and the open paper", () => {
  const quoted = "a primary that seems to have failed may still be running";
  expect(index.search(quoted, spanner)[0]).toMatchObject({ source: "GFS §3.1", isExact: true });
});
