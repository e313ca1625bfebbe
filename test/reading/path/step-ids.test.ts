import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { outlineSteps } from "#reading/path/outline";
import { parseSession } from "#reading/session/parse-session";
import { shippedSeasons } from "../session/shipped-sessions";

interface ReleasedPath {
  readonly steps: readonly string[];
}

/** Readers' progress refers to these ids. Never regenerate the file: give the edited item an `id` instead. */
const released: Record<string, ReleasedPath> = JSON.parse(readFileSync("test/reading/path/released-ids.json", "utf8"));

/** Steps that were removed on purpose, as "classics/c1 watch:raft/election". Their ids must not be reused. */
const retired: ReadonlySet<string> = new Set([
  "systems/cops inject:cops/photo",
  "systems/cops break:cops/photo",
  "systems/cops watch:cops/conflict",
  "systems/cops watch:cops/transaction",
  "classics/crdts watch:crdts/plain-set",
  "classics/crdts inject:crdts/lost-update",
  "classics/crdts break:crdts/observed-remove",
  "classics/crdts watch:crdts/last-euro",
  "classics/dynamo watch:dynamo/ring",
  "classics/dynamo inject:dynamo/ring",
  "classics/dynamo break:dynamo/five-versions",
  "classics/dynamo watch:dynamo/no-overlap",
  "classics/raft watch:raft/one-command",
  "classics/raft inject:raft/retry",
  "classics/raft break:raft/figure-8",
  "more-classics/paxos-simple watch:paxos/one-leader",
  "more-classics/paxos-simple watch:paxos/takeover",
  "more-classics/paxos-simple watch:paxos/two-leaders",
  "more-classics/paxos-simple break:paxos/two-leaders",
  "more-classics/paxos-simple watch:multi-paxos/shopping-list",
  "more-classics/paxos-simple predict:multi-paxos/gap",
  "more-classics/paxos-live watch:multi-paxos/shopping-list",
  "more-classics/paxos-live watch:paxos/forgotten-vote",
  "more-classics/paxos-live watch:multi-paxos/lease",
  "more-classics/paxos-live predict:multi-paxos/comes-back",
  "more-classics/linearizability watch:one-copy/linearizability",
  "more-classics/linearizability watch:register/missed-write",
  "more-classics/linearizability watch:one-copy/queues",
  "more-classics/linearizability watch:one-copy/sequential",
  "systems/kafka watch:kafka/replicate",
  "systems/kafka inject:kafka/replicate",
  "systems/kafka watch:kafka/slow-follower",
  "systems/kafka break:kafka/kip-101",
  "classics/chord watch:chord/no-fingers",
  "classics/chord inject:chord/failed-finger",
  "classics/chord watch:chord/join",
  "classics/chord break:chord/no-spares",
  "systems/bitcoin watch:bitcoin/chain",
  "systems/bitcoin inject:bitcoin/chain",
  "systems/bitcoin watch:bitcoin/tie",
  "systems/bitcoin finding:double-spending/exponential",
  "systems/bitcoin break:bitcoin/no-work",
  "classics/flp watch:flp/by-chance",
  "classics/flp inject:flp/by-chance",
  "classics/flp solve:flp/by-hand",
  "classics/flp break:flp/one-vote",
  "classics/flp watch:flp/coin",
  "classics/pbft inject:pbft/wrong-result",
  "classics/pbft watch:pbft/two-stories",
  "classics/pbft watch:pbft/three-replicas",
  "classics/pbft break:pbft/without-commit",
  "classics/two-phase-commit watch:transaction-commit/normal",
  "classics/two-phase-commit inject:transaction-commit/normal",
  "classics/two-phase-commit break:transaction-commit/lost-decision",
  "classics/two-phase-commit watch:transaction-commit/paxos-commit",
  "classics/two-phase-commit write:commit-timeout",
  "classics/snapshots watch:snapshots/one-token",
  "classics/snapshots inject:snapshots/three-processes",
  "classics/snapshots watch:snapshots/swapped",
  "classics/snapshots break:snapshots/out-of-order",
  "systems/locks watch:locks/keep-alive",
  "systems/locks inject:locks/keep-alive",
  "systems/locks predict:locks/late-write",
  "systems/locks break:locks/late-write",
  "systems/locks watch:locks/fail-over",
  "classics/zab watch:zab/new-epoch",
  "classics/zab inject:zab/new-epoch",
  "classics/zab break:zab/two-histories",
  "classics/chain-replication watch:chain-replication/one-update",
  "classics/chain-replication inject:chain-replication/one-update",
  "classics/chain-replication break:chain-replication/gap",
  "classics/chain-replication watch:chain-replication/wrong-removal",
  "summer-2021/s1 finding:languages/room",
  "summer-2021/s1 finding:parrots/sharper",
  "summer-2021/s1 finding:parrots/stitched",
  "summer-2021/s1 finding:parrots/work",
  "summer-2021/s1 finding:toxicity/pages",
  "summer-2021/s3 watch:f4/one-read",
  "summer-2021/s3 inject:f4/one-read",
  "summer-2021/s3 finding:durability/together",
  "systems/spark watch:spark/figure-1",
  "systems/spark inject:spark/figure-5",
  "systems/spark break:spark/resampled",
  "systems/memcache watch:memcache/figure-1",
  "systems/memcache predict:memcache/stale-set",
  "systems/memcache break:memcache/stale-set",
  "systems/memcache inject:memcache/figure-1",
  "systems/memcache watch:memcache/remote-marker",
  "systems/gfs watch:gfs/figure-2",
  "systems/gfs inject:gfs/figure-2",
  "systems/gfs break:gfs/stale",
  "systems/mapreduce watch:mapreduce/figure-1",
  "systems/mapreduce inject:mapreduce/figure-1",
  "systems/mapreduce watch:mapreduce/straggler",
  "systems/mapreduce break:mapreduce/straggler",
  "summer-2021/s3 watch:f4/four-failures",
  "summer-2021/s3 break:f4/three-racks",
  "summer-2021/s2 inject:paxos/one-president",
  "summer-2021/s2 watch:paxos/one-president",
  "summer-2021/s2 break:paxos/b3-bites",
  "summer-2021/s4 watch:clocks/space-time",
  "summer-2021/s4 watch:spanner/one-write",
  "summer-2021/s4 break:spanner/no-wait",
  "summer-2021/s4 inject:clocks/three-ask",
  "summer-2021/s4 break:clocks/early-grant",
  "summer-2021/s4 inject:spanner/two-groups",
  "summer-2021/s6 solve:grpc/goal-twice",
  "summer-2021/s6 watch:grpc/again",
  "summer-2021/s6 watch:grpc/unary",
  "summer-2021/s5 finding:bandits/neighbours",
  "summer-2021/s6 finding:grpc-retries/storm",
  "summer-2021/s5 predict:anti-entropy/two-meet",
  "summer-2021/s5 break:anti-entropy/no-tie-break",
  "summer-2021/s5 finding:bandits/strategies",
  "summer-2021/s5 read:bengfort-bandits/the part on versions",
  "summer-2021/s5 read:bengfort-bandits/the closing remarks",
]);

const sessions = new Map(
  shippedSeasons.flatMap(({ season }) => season.sessions.map((session) => [`${season.id}/${session.id}`, session])),
);

it.each(Object.entries(released))("%s keeps its released ids", (name, { steps }) => {
  const session = sessions.get(name)!;
  const ids = new Set([
    ...outlineSteps(session).map(({ id }) => id),
    ...session.scenes.flatMap(({ prediction }) => prediction?.id ?? []),
  ]);
  expect(steps.filter((id) => ids.has(id) === retired.has(`${name} ${id}`))).toEqual([]);
});

describe("editing a lesson", () => {
  const parse = (lesson: string, plan = "") =>
    parseSession(
      `---\nid: s1\nnumber: 1\ntitle: T\nwhen: soon\n${lesson}
readings: [{ id: r, role: primary, kind: paper, title: T, authors: [], plan: [${plan}] }]\n---\n`,
      "1.md",
      knownLabs,
    );
  const ids = (lesson: string, plan?: string) => outlineSteps(parse(lesson, plan).session).map(({ id }) => id);
  const prediction = (options: string) => parse(`route: [{ predict: paxos/b3-bites, text: T, options: [${options}] }]`);

  it("keeps the id of a reworded question and of a renamed section", () => {
    expect(ids(`check: [{ id: "A majorty?", ask: "A majority?", answer: A }]`, "{ id: Intro, read: §1 }")).toEqual(
      ids(`check: [{ ask: "A majorty?", answer: A }]`, "{ read: Intro }"),
    );
  });

  it("keeps a lesson's id when its scenario changes or a similar lesson is inserted", () => {
    const lesson = "{ watch: paxos/b3-bites, text: T }";
    const before = ids(`route: [${lesson}]`);
    expect(ids(`route: [{ id: "watch:paxos/b3-bites", watch: raft, text: T }]`)).toEqual(before);
    expect(ids(`route: [{ id: ready, watch: paxos/b3-bites, text: T }, ${lesson}]`)).toEqual(["see:ready", ...before]);
  });

  it.each([
    ["{ wrong: a }, { right: b }", { a: 0, b: 1 }, 0],
    ["{ right: b, id: 2 }, { wrong: a }", { a: 0, b: 1 }, 0],
    ["{ wrong: c, id: 3 }, { wrong: a }, { right: b }", { a: 0, b: 1, c: 2 }, 0],
    ["{ wrong: a, id: 1 }, { right: b, id: 1 }, { wrong: c, id: x }", { a: 0, b: 1, c: 2 }, 2],
  ])("keeps the stored choices of %s", (options, choices, warnings) => {
    const { session, problems } = prediction(options);
    const numbered = session.scenes[0]!.prediction!.answers;
    expect(Object.fromEntries(numbered.map(({ text, choice }) => [text, choice]))).toEqual(choices);
    expect(problems).toHaveLength(warnings);
  });
});
