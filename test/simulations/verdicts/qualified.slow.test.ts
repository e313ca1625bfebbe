// Runs in which a crash, an overwritten field or a look-alike value could hide a violation from its property.
import { describe, expect, it } from "vitest";
import { phraseToText } from "#simulator/kernel/phrase";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { act, settle } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import type { SetupOverrides } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { verdictsOf } from "#simulator/views/verdicts";
import { play } from "../played-verdict";
import { statesOf } from "../scenario-run";
import { violatedIn } from "../scripted-run";

const byHand = { servers: 3, manual: true, heartbeats: "none" };
const stand = (step: number, node: string) => `${step}:Let ${node} stand for election`;

it.each<[string, string, SetupOverrides, string[], string[]]>([
  [
    "two winners of a term that never lead at the same time",
    "raft/first-election",
    { off: ["disk"], parameters: byHand },
    ["0:isolate S2", stand(2, "S1"), "6:crash S1", "7:restart S1", "8:reconnect S2", stand(10, "S2")],
    ["electionSafety"],
  ],
  [
    "a committed entry that a crash has erased from the state machine",
    "raft/first-election",
    { off: ["upToDate"], parameters: byHand },
    [
      "0:isolate S2",
      stand(2, "S3"),
      "6:Send the command x=1 to S3",
      "10:crash S3",
      "11:reconnect S2",
      stand(13, "S2"),
      stand(13, "S2"),
      "21:Send the command x=2 to S2",
    ],
    ["stateMachineSafety", "leaderCompleteness"],
  ],
  [
    "a snapshot that leaves out a message which no receipt can explain",
    "snapshots/never-was",
    { off: ["underWay"] },
    [],
    ["consistent"],
  ],
  ["a snapshot without the token", "snapshots/out-of-order", {}, [], ["consistent", "total"]],
  [
    "a payment that an honest fork undoes",
    "bitcoin/chain",
    {},
    [
      "1:Drop Transaction to B",
      "2:cut A B",
      "4:Let A find a block",
      "7:Let A find a block",
      "10:Let B find a block",
      "11:Let B find a block",
      "12:Let B find a block",
    ],
    ["paid"],
  ],
  [
    "different first transactions after their leader has crashed",
    "zab/broken-promise",
    { parameters: { elections: false } },
    ["13:pause S1", "17:Pay in €50 at S2", "21:crash S2", "22:resume S1"],
    ["kept", "agreement"],
  ],
  [
    "a confirmed update that another has replaced",
    "chain-replication/head-crashes",
    { off: ["tailReplies"] },
    ["7:Query C"],
    ["oneCopy"],
  ],
  ["a history that skips an update", "chain-replication/gap", {}, [], ["oneCopy", "prefix", "propagation"]],
  [
    "a certificate that a second one has replaced",
    "pbft/two-stories",
    { off: ["once"] },
    [
      "1:Let R0 propose pay Bob to R3",
      "7:Let R0 propose pay Ann to R2",
      "11:Let R0 propose pay Bob to R2",
      "12:isolate R1",
    ],
    ["prepared"],
  ],
  [
    "a second ring that passes a failed node",
    "chord/two-rings",
    {},
    ["22:crash N1", "27:Run stabilize at N14"],
    ["one"],
  ],
  [
    "a commit without a crashed participant's vote",
    "transaction-commit/normal",
    { off: ["all"] },
    ["0:crash C", "1:Ask A to commit"],
    ["validity"],
  ],
  [
    "an entry that was on a majority, although its leader never heard so",
    "raft/first-election",
    { off: ["upToDate"], parameters: byHand },
    [
      "0:isolate S2",
      stand(2, "S3"),
      "6:Send the command x=1 to S3",
      "9:crash S3",
      "10:reconnect S2",
      stand(12, "S2"),
      stand(13, "S2"),
    ],
    ["leaderCompleteness"],
  ],
  [
    "a leader without the entries that a majority has in Figure 7",
    "raft/who-can-win",
    { off: ["upToDate"] },
    [stand(0, "S7")],
    ["leaderCompleteness"],
  ],
  [
    "a payment that follows another transaction with the balance that it expects",
    "zab/new-epoch",
    { off: ["whole"], parameters: { elections: false } },
    [
      "14:isolate S1",
      "16:Pay in €10 at S1",
      "17:Pay in €20 at S1",
      "18:Let S3 follow S2",
      "25:Let S2 follow S3",
      "32:Let S3 follow S2",
      "39:Pay in €10 at S2",
      "43:heal S1 S2",
      "44:Let S2 follow S1",
    ],
    ["order"],
  ],
  [
    "a request that is prepared after the replica has accepted another",
    "pbft/two-stories",
    { off: ["once"], parameters: { views: 0 } },
    [
      "1:Let R0 propose pay Bob to R3",
      "2:Let R0 propose pay Ann to R2",
      "3:Let R0 propose pay Bob to R2",
      "10:crash R1",
    ],
    ["prepared"],
  ],
  [
    "a longer chain that spends the coin twice",
    "bitcoin/chain",
    { off: ["unspent"] },
    ["11:Spend the coin again on the same chain"],
    ["once", "caughtUp"],
  ],
  ["a longer chain without proof-of-work", "bitcoin/no-work", {}, [], ["paid", "caughtUp"]],
  [
    "a stale set, while another write has yet to reach the database",
    "memcache/stale-set",
    { off: ["leases"], parameters: { twoWriters: true } },
    ["13:crash DB", "14:Let Bob write", "16:pause Bob"],
    ["fresh"],
  ],
  [
    "a stale set, while replication is under way that will invalidate nothing",
    "memcache/remote-marker",
    { off: ["mcsqueal", "remoteMarker"] },
    ["0:cut DB Replica", "1:Let Ann write", "7:Let Bob read"],
    ["fresh"],
  ],
  [
    "a migrated volume that its XOR stripe does not contain",
    "f4/volume-locks",
    {},
    ["4:Duplicate Mirror 14 blocks to Cell X", "17:crash Cell A"],
    ["remote"],
  ],
  [
    "a wrong answer to the lookup of a joining node",
    "chord/join",
    { parameters: { repair: false } },
    ["0:cut N21 N32", "1:Run stabilize at N21", "4:Let N26 join the ring"],
    ["answer"],
  ],
  [
    "a second writer that misses its own write",
    "memcache/stale-set",
    { off: ["leases"], parameters: { twoWriters: true } },
    ["0:Let Ann read", "4:pause Ann", "5:Let Bob write", "12:resume Ann", "15:Let Bob read"],
    ["fresh", "ownWrite"],
  ],
  [
    "a recorded state that the system had left for good before the snapshot began",
    "snapshots/never-was",
    { off: ["first"] },
    [
      "0:Send M from P to Q",
      "2:Send M′ from Q to P",
      "4:Start a snapshot at P",
      "5:Send M from P to Q",
      "7:Send P's marker to Q",
      "9:Send Q's marker to P",
    ],
    ["consistent"],
  ],
  [
    "disjoint quorums that are smaller than half of the servers",
    "paxos/tea-or-coffee",
    { off: ["B2", "majorityVotes"] },
    ["0:isolate Oslo", "1:Ask Oslo to pass tea", "2:Ask Lima to pass coffee"],
    ["agreement", "B2"],
  ],
  [
    "a master that finds every replica stale, and crashes before the network is quiet",
    "gfs/stale",
    { off: ["replicasFirst"], parameters: { attempts: 2 } },
    ["20:crash Master", "21:restart S1", "22:restart Master", "31:Let Ann read the chunk", "33:crash Master"],
    ["located"],
  ],
  [
    "a master that finds every replica stale, because its polls overtake the new version number",
    "gfs/stale",
    { off: ["replicasFirst"], parameters: { attempts: 2 } },
    [
      "21:crash Master",
      "22:restart Master",
      "23:Deliver Poll to S2",
      "24:Deliver Poll to S3",
      "25:Drop NewVersion v2 to S1",
      "26:restart S1",
    ],
    ["located"],
  ],
])("reports %s", (_, name, overrides, after, violated) => {
  expect(violatedIn(play(name, overrides, after))).toEqual(violated);
});

it.each<[string, string[], string]>([
  ["may not give up on a second worker", ["1:isolate W1", "12:isolate W2", "14:Collect times"], "unchecked"],
  ["has given up on the only worker that it lost", ["1:isolate W1"], "holds"],
])("judges Spark's recovery when the driver %s", (_, after, status) => {
  const run = play("spark/narrow", { off: ["lineage"], parameters: { losses: 1 } }, after);
  expect(verdictsOf(run).find(({ property }) => property === "survives")?.status).toBe(status);
});

it.each([
  [[], "holds"],
  [["allReduce"], "unchecked"],
])("judges the gradients' sums only if they are computed (off: %j)", (off, status) => {
  const run = play("training-step/data", { off }, []);
  expect(verdictsOf(run).find(({ property }) => property === "correct")?.status).toBe(status);
});

it("lets a volume survive in Haystack while its migration is stalled", () => {
  const run = play("f4/volume-locks", {}, ["4:Drop Mirror 14 blocks to Cell X", "12:crash Cell A"]);
  expect(violatedIn(run)).toEqual([]);
});

it("does not vouch for a read that missed its client's write of an equal value", () => {
  const after = ["7:cut R1 R3", "8:Let Ben write “no tax on olives”", "16:Let Ben read"];
  const verdicts = verdictsOf(play("consistency/number-told", { parameters: { reads: "own" } }, after, 19));
  const statusOf = (id: string) => verdicts.find(({ property }) => property === id)?.status;
  expect([statusOf("read-your-writes"), statusOf("monotonic-reads")]).toEqual(["unchecked", "holds"]);
});

it("qualifies B2 only where two quorums that pass a value can be disjoint", () => {
  const caveatIn = (name: string) => verdictsOf(play(name, {}, [])).find(({ property }) => property === "B2")?.caveat;
  expect(caveatIn("paxos/two-votes")).toContain("no server in common");
  expect(caveatIn("paxos/one-leader")).toBeUndefined();
});

it.each([
  [4, true],
  [5, false],
])("qualifies B2 when half of %i servers can pass a value: %s", (priests, isQualified) => {
  const run = play("paxos/tea-or-coffee", { off: ["majorityVotes"], parameters: { priests } }, []);
  const verdict = verdictsOf(run).find(({ property }) => property === "B2");
  expect([verdict?.status, verdict?.caveat !== undefined]).toEqual(["holds", isQualified]);
});

it("does not promise the latest entry to a read that misses a write which no client has heard of", () => {
  const after = ["23:isolate E", "24:Ask A to add eggs", "26:crash A", "56:Ask E what the latest entry is"];
  const run = play("multi-paxos/old-law", {}, after);
  expect(statesOf(run.last).states).toMatchObject({ Δ: { done: { length: 2 } }, E: { done: { length: 1 } } });
  expect(verdictsOf(run).find(({ property }) => property === "linearizable")).toMatchObject({
    status: "holds",
    title: "Linearizable: no read misses an entry that a client has seen confirmed",
  });
});

it("qualifies the order of timestamps where a process may ignore a message", () => {
  const caveatIn = (name: string) =>
    verdictsOf(play(name, {}, [], 20)).find(({ property }) => property === "order")?.caveat;
  expect(caveatIn("physical-clocks/refused")).toContain("does not count as received");
  expect(caveatIn("physical-clocks/an-hour-ahead")).toBeUndefined();
});

const write = (node: string, on: string): Move => ({ kind: "request", node, request: { type: "write", on } });

it.each<[string, string, Move[]]>([
  ["epaxos", "waiting", [write("A", "x"), write("C", "y")]],
  ["epaxos", "waiting", [write("A", "x"), write("C", "x")]],
  ["epaxos", "recovered", [write("A", "x"), { kind: "crash", node: "A" }]],
  ["zab", "behind", [{ kind: "crash", node: "S2" }]],
  ["zab", "longest", [{ kind: "isolate", node: "S1" }]],
])("does not award %s's challenge %s for moves that fall short", (id, challenge, moves) => {
  const turn = moves.reduce((at, move) => settle(act(at, move)), startChallenge(findLab(id)!, challenge));
  expect(turn.won).toEqual([]);
});

it("lets EPaxos commit past a crashed neighbour without recovery", () => {
  const { events } = play("epaxos/no-leader", {}, ["0:crash B", "1:Ask A to write x"]);
  const types = events.flatMap(({ sent }) => sent.map(({ message }) => (message as { type: string }).type));
  expect(types).toContain("Commit");
  expect(types).not.toContain("Prepare");
});

it("lets a Raft follower reject a command", () => {
  const run = play("raft/one-command", {}, ["8:Send the command x=1 to S3"], 9);
  expect(run.worlds.at(-1)!.nodes).toEqual(run.worlds.at(-2)!.nodes);
  expect(phraseToText(run.events.at(-1)!.explanations[0]!.phrase)).toContain("redirects");
});

describe("a second attempt", () => {
  /** Makes each move once the run is at rest, and returns the last states. */
  function statesAfter(name: string, ...moves: readonly string[]) {
    const after = moves.reduce<readonly string[]>(
      (done, move) => [...done, `${play(name, {}, done).length}:${move}`],
      [],
    );
    const run = play(name, {}, after);
    expect(violatedIn(run)).toEqual([]);
    return statesOf(run.last).states;
  }

  it("brings a restarted server back into the chain, with the whole history", () => {
    const states = statesAfter(
      "chain-replication/one-update",
      "crash A",
      "restart A",
      "Let A rejoin the chain",
      "Send the update paid (B) to B",
      "Query A",
    );
    expect(states).toMatchObject({
      Master: { chain: ["B", "C", "A"] },
      A: { member: true, next: null, history: [1, 102] },
    });
  });

  it("brings a restarted node back onto the ring", () => {
    const states = statesAfter(
      "chord/lookup",
      "crash N56",
      "restart N56",
      "Let N56 join the ring",
      "Run stabilize at N56",
      "Run stabilize at N51",
      "Look up key 54 from N8",
    );
    expect(states).toMatchObject({ N56: { successors: ["N1", "N8"] }, N8: { lookup: { found: "N56" } } });
  });

  it("takes another snapshot, which finds the token where it is now", () => {
    const states = statesAfter("snapshots/one-token", "Start a snapshot at P");
    expect(states).toMatchObject({ P: { recorded: "no token", underWay: [] }, Q: { recorded: "token", underWay: [] } });
  });

  it("lets the attacker mine after a forgery", () => {
    const states = statesAfter("bitcoin/chain", "Forge a chain without proof-of-work", "Let the attacker find a block");
    expect(states).toMatchObject({ Attacker: { secret: [{ id: "X′1", hasWork: true, pays: "Attacker" }] } });
  });
});
