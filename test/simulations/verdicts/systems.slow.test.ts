// Runs of the storage and processing systems in which a fault, a wrong clock or an edit could hide a violation.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { parseInjection } from "#programs/cli/injection";
import { playScenario } from "#programs/cli/played-run";
import { modelCheckingSetup, searchSafety } from "#simulator/lab-kit/checks/ablation";
import type { SetupOverrides } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { verdictsOf } from "#simulator/views/verdicts";
import { editedCopy } from "../edited-copy";
import { play, verdictOn } from "../played-verdict";
import { scenarioOf, statesOf } from "../scenario-run";

/** Plays "lab/scenario" with these values of `--after` for 50 steps, and returns one property's verdict. */
const verdict = (name: string, property: string, overrides: SetupOverrides, ...after: readonly string[]): string =>
  verdictOn(play(name, overrides, after, 50), property);

const violated = expect.stringMatching(/^violated/);

describe("leases are compared in true time", () => {
  it("in Spanner, whose followers have fast clocks", () => {
    const fast = ["0:Run A2's clock at double speed", "1:Run A3's clock at double speed"];
    expect(verdict("spanner/one-write", "disjoint", {}, ...fast, "2:isolate A1")).toBe("violated after step 9");
    expect(verdict("spanner/one-write", "disjoint", {}, "0:isolate A1")).toBe("holds");
  });

  it("in Spanner, whose leader cannot be sure that its lease is still running", () => {
    const parameters = { epsilon: 1000, error: 100, lease: 6000 };
    const overrides = { off: ["leases"], parameters };
    expect(verdict("spanner/one-write", "disjoint", overrides, "0:isolate A1")).toBe("violated after step 8");
    expect(verdict("spanner/one-write", "disjoint", { parameters }, "0:isolate A1")).toBe("holds");
  });

  it("in Chubby, whose master has a fast clock", () => {
    const takeOver = ["3:isolate A", "3:Let B acquire the lock"];
    expect(verdict("locks/keep-alive", "exclusive", {}, "3:Run Master's clock at double speed", ...takeOver)).toEqual(
      violated,
    );
    expect(verdict("locks/keep-alive", "exclusive", {}, ...takeOver)).toBe("holds");
  });

  it("in GFS, whose primary has a slow clock", () => {
    const takeOver = ["1:isolate S1", "2:Let Bob append a record"];
    expect(verdict("gfs/stale", "onePrimary", {}, "0:Run S1's clock at half speed", ...takeOver)).toEqual(violated);
    expect(verdict("gfs/stale", "onePrimary", {}, ...takeOver)).toBe("holds");
  });

  it("in Multi-Paxos, whose leader has a slow clock", () => {
    const takeOver = ["22:isolate A", "30:Let B try to become leader"];
    expect(verdict("multi-paxos/lease", "alone", {}, "22:Run A's clock at half speed", ...takeOver)).toEqual(violated);
    expect(verdict("multi-paxos/lease", "alone", {}, ...takeOver)).toBe("holds");
  });
});

describe("another fault does not hide", () => {
  it("a missing GFS record whose client is told of a second offset", () => {
    const after = [
      "12:Duplicate Write v1 to S1",
      "13:pause Ann",
      "16:Deliver Apply #1 to S2",
      "17:Deliver Apply #1 to S3",
      "18:Deliver Success offset 0 to Bob",
      "19:pause S2",
    ];
    expect(verdict("gfs/concurrent", "defined", { off: ["allReplicas"] }, ...after)).toEqual(violated);
  });

  it("a GFS lease that its holder has forgotten", () => {
    expect(verdict("gfs/concurrent", "onePrimary", { off: ["leaseExpiry"] }, "24:crash S1")).toEqual(violated);
  });

  it.each([
    ["Fail the disk that holds block 1 in Cell B", "holds"],
    ["crash Cell B", "no longer checked after step 2"],
  ])("f4's lost volume: %s", (fault, withEveryRule) => {
    expect(verdict("f4/one-read", "remote", { off: ["thirdDatacentre"] }, `0:${fault}`, "1:crash Cell A")).toEqual(
      violated,
    );
    expect(verdict("f4/one-read", "remote", {}, `0:${fault}`, "1:crash Cell A")).toBe(withEveryRule);
  });

  it("the loss of f4's only keys", () => {
    expect(
      verdict(
        "f4/keys-lost",
        "keys",
        { off: ["keysLikeData"] },
        "0:Wipe the keys in Key store 2",
        "1:Wipe the keys in Key store 1",
      ),
    ).toEqual(violated);
    expect(verdict("f4/keys-lost", "keys", {})).toBe("no longer checked after step 2");
  });

  it("map output that was lost with a worker that has restarted", () => {
    const overrides = { off: ["redoMaps"], parameters: { backups: false } };
    expect(verdict("mapreduce/worker-fails", "available", overrides, "11:restart W3")).toBe("violated after step 15");
  });

  it("a herd, if one web server crashes with its query in flight", () => {
    expect(verdict("memcache/herd", "noHerd", { off: ["tokenRate"] }, "5:crash Bob")).toEqual(violated);
  });

  it("a stale set, while a delete for Gutter is outstanding", () => {
    const overrides = { off: ["leases"], parameters: { gutterDeletes: true } };
    expect(
      verdict(
        "memcache/stale-set",
        "fresh",
        overrides,
        "4:pause Bob",
        "5:crash Gutter",
        "6:Let Ann write",
        "18:resume Bob",
      ),
    ).toEqual(violated);
  });

  it.each(["12:pause Ann", "8:pause DB"])(
    "a stale set, if a delete is applied but its sender has not heard: %s",
    (fault) => {
      expect(verdict("memcache/stale-set", "fresh", { off: ["leases"] }, fault)).toEqual(violated);
      expect(verdict("memcache/stale-set", "fresh", {}, fault)).toBe("holds");
    },
  );

  it("a missed write, if a later one loses its marker", () => {
    const later = ["24:Let Ann write", "26:crash Ann", "27:crash Pool", "28:restart Ann", "29:Let Ann read"];
    const overrides = { off: ["leases"], parameters: { nodes: 7 } };
    const staleSet = ["0:Let Bob read", "6:pause Bob", "7:Let Ann write", "21:resume Bob"];
    expect(verdict("memcache/stale-set", "ownWrite", overrides, ...staleSet, ...later)).toEqual(violated);
  });

  it("a deposed Kafka leader's commit, if its successor has crashed", () => {
    const moves = ["0:isolate A", "24:crash B", "25:crash C", "26:Produce a message"];
    expect(verdict("kafka/replicate", "durable", { off: ["allInSync"] }, ...moves)).toBe("violated after step 27");
    expect(verdict("kafka/replicate", "durable", {}, ...moves)).toBe("holds");
  });

  it("a repeated Spanner timestamp, if its first transaction has aborted", () => {
    const parameters = { machines: 1, groups: 2 };
    const moves = ["0:Write to A and B from A1", "2:crash A1", "3:restart A1", "6:Write to A and B from A1"];
    expect(verdict("spanner/one-write", "order", { off: ["monotonic"], parameters }, ...moves)).toBe(
      "violated after step 8",
    );
    expect(verdict("spanner/one-write", "order", { parameters }, ...moves)).toBe("holds");
  });

  it("a Spanner timestamp that goes backwards, if the earlier leader was cut off", () => {
    const overrides = { off: ["leases"], parameters: { epsilon: 1000 } };
    const moves = ["0:isolate A1", "2:Write to A from A1", "3:Start an election at A2", "8:Write to A from A2"];
    expect(verdict("spanner/one-write", "order", overrides, ...moves)).toBe("violated after step 9");
  });

  it("a deposed Spanner leader's timestamp, if its successor has gone on to a later one", () => {
    const overrides = { off: ["leases"], parameters: { groups: 2, error: 100 } };
    const takeOver = ["0:isolate B1", "1:Start an election at B2"];
    const writes = ["10:Write to B from B2", "16:Write to B from B2", "17:Write to B from B1"];
    expect(verdict("spanner/one-write", "order", overrides, ...takeOver, ...writes)).toBe("violated after step 18");
  });

  it("a ZooKeeper lock that its holder has forgotten", () => {
    const name = "locks-zookeeper/waiter-leaves";
    const restart = ["28:crash A", "29:restart A"];
    expect(verdict(name, "exclusive", { off: ["recheck"] }, ...restart)).toBe("violated after step 32");
    expect(verdict(name, "exclusive", {}, ...restart)).toBe("holds");
  });

  it("whether the session of either holder of a ZooKeeper lock has expired", () => {
    expect(verdict("locks-zookeeper/waiter-leaves", "unaware", { off: ["recheck"] })).toBe("not reached");
  });

  it("an orphaned znode, if another client is queued between the two", () => {
    expect(verdict("locks-zookeeper/orphan", "noOrphan", {}, "3:Let B lock")).toEqual(violated);
  });
});

describe("two Spanner writes with the same timestamp do not hide", () => {
  it("the one that a read misses", () => {
    const overrides = { off: ["start", "monotonic"], parameters: { ownCounter: true, machines: 1 } };
    const moves = ["0:Write to A from A1", "2:Start a read-only transaction at A1", "3:Write to A from A1"];
    expect(verdict("spanner/one-write", "snapshot", overrides, ...moves)).toBe("violated after step 4");
  });

  it.each(["snapshot", "seen"])("the one that commits during a read: %s", (property) => {
    const overrides = { off: ["afterPrepare"], parameters: { error: 0 } };
    const writes = ["0:Write to A and B from A1", "1:Drop prepare Ann's write to B1", "2:Write to B from B1"];
    const read = ["4:Start a read-only transaction at B1", "5:Drop read as of 13 to A1"];
    expect(verdict("spanner/a-read-waits", property, overrides, ...writes, ...read)).toMatch(/^no longer checked/);
  });

  it("the one that a transaction overwrites", () => {
    const moves = ["0:Write to B from B1", "2:Start a read-write transaction at A1", "4:Write to B from B1"];
    expect(
      verdict(
        "spanner/lost-write",
        "lost",
        { off: ["start", "monotonic", "locks"], parameters: { ownCounter: true } },
        ...moves,
      ),
    ).toEqual(violated);
  });
});

it("exempts Spanner's snapshot reads openly from seeing what earlier reads saw", () => {
  const lab = findLab("spanner")!;
  const caveatWith = (past: number) => {
    const plan = { injections: [], steps: 5 };
    const { run } = playScenario(lab, scenarioOf(lab, "one-write"), { parameters: { past } }, plan);
    return verdictsOf(run).find(({ property }) => property === "seen")!.caveat;
  };
  expect(caveatWith(1000)).toContain("Snapshot reads are exempt");
  expect(caveatWith(0)).toBeUndefined();
});

describe("a run that cannot test a property says so", () => {
  it("in f4, once a datacentre has more failures than parity blocks", () => {
    const racks = [1, 2, 3, 4, 5].map((block) => `${block - 1}:Fail the rack that holds block ${block} in Cell B`);
    for (const property of ["local", "remote"])
      expect(verdict("f4/one-read", property, {}, ...racks, "5:crash Cell A")).toBe("no longer checked after step 5");
  });

  it("in Spark, whose driver cannot react to a lost worker", () => {
    const off = ["lineage"];
    expect(verdict("spark/narrow", "survives", { off, parameters: { losses: 0 } })).toBe(
      "not checked with these settings",
    );
    expect(verdict("spark/narrow", "survives", { off }, "2:crash Driver")).toBe("no longer checked after step 3");
  });

  it("in memcache, once a lost delete would not be sent again", () => {
    const overrides = { parameters: { retries: 0 } };
    expect(verdict("memcache/figure-1", "fresh", overrides, "11:isolate Cache")).toMatch(/^no longer checked/);
  });

  it("in gRPC, with hedging", () => {
    expect(verdict("grpc/hedge", "work", {})).toBe("not checked with these settings");
  });
});

it.each([
  ["locks", "ordered", "return { ...s, generation: sequencer };", "return s;", { crashes: 0 }],
  ["cops", "causal", "dependenciesOf(s.entries)", "dependenciesOf([])", { workload: "photo" }],
  [
    "cops",
    "snapshot",
    "versionsToRefetch = (results: readonly Entry[]): Dependency[] =>\n  results",
    "versionsToRefetch = (results: readonly Entry[]): Dependency[] =>\n  results.slice(0, 0)",
    { workload: "acl" },
  ],
  [
    "spanner",
    "lost",
    "applied: false, coordinator, participant: null, read }",
    "applied: false, coordinator, participant: null, read: null }",
    { reads: 0, updates: 1 },
  ],
  ["multi-paxos", "gaps", "const gaps = numbers.filter(", "const gaps = numbers.slice(0, 0).filter(", { writes: 2 }],
  ["grpc", "room", "unread: unread + now", "unread", { kind: "client", window: 1 }],
  ["f4", "deleted", "deleted: [...disk.deleted, blob].toSorted()", "deleted: []", { operations: 2, crashes: 0 }],
  [
    "rollout",
    "kept",
    "here.rules.unknown ? state.order :",
    "here.rules.unknown ? state.order.filter((field) => !unknown.includes(field)) :",
    {},
  ],
])("a copy of %s that breaks “%s” cannot vouch for itself", (id, property, before, after, parameters) => {
  const lab = editedCopy(id, before, after);
  const small = modelCheckingSetup(lab);
  const setup = {
    ...small,
    off: id === "f4" ? ["everyCopy"] : id === "grpc" ? ["window"] : id === "spanner" ? ["locks"] : [],
    parameters: { ...small.parameters, ...parameters },
  };
  const { violations } = runToEnd(searchSafety(lab, { setup, bounds: defaultSearchBounds, until: property }));
  expect(violations.map((each) => each.property)).toContain(property);
});

describe("a GFS master that logs a new version first", () => {
  const overrides = { off: ["replicasFirst"], parameters: { attempts: 2 } };

  it.each(["isolate", "crash"])("does not call a replica recent when only the master has the version: %s", (fault) => {
    const lab = findLab("gfs")!;
    const injections = [parseInjection(`20:${fault} Master`)];
    const { run } = playScenario(lab, scenarioOf(lab, "stale"), overrides, { injections, steps: 50 });
    const old = { version: 1 };
    expect(statesOf(run.last).states).toMatchObject({ Master: { version: 2 }, S1: old, S2: old, S3: old });
    expect(verdictsOf(run).find(({ property }) => property === "located")).toMatchObject({
      status: "holds",
      title: "The master never considers every replica stale",
    });
  });

  it("is not vouched for if it restarts and cannot reach one of the replicas", () => {
    const after = ["20:crash Master", "21:cut Master S2", "22:restart Master"];
    expect(verdict("gfs/stale", "located", overrides, ...after)).toBe("no longer checked after step 23");
  });
});

describe("a Multi-Paxos leader that is elected again during its own lease", () => {
  const moves = [
    "22:Run A's clock at half speed",
    "22:isolate A",
    "30:Let B try to become leader",
    "36:pause B",
    "37:heal A Γ",
    "37:heal A Δ",
    "39:crash A",
    "40:restart A",
    "41:Let A try to become leader",
    "53:Ask A to add eggs",
  ];
  const leaseVerdict = (...after: readonly string[]) => {
    const lab = findLab("multi-paxos")!;
    const { run } = playScenario(
      lab,
      scenarioOf(lab, "lease"),
      {},
      { injections: after.map(parseInjection), steps: 65 },
    );
    return verdictsOf(run).find(({ property }) => property === "alone");
  };

  it("is not its own rival", () => {
    expect(leaseVerdict(...moves)).toMatchObject({ status: "holds", title: expect.stringContaining("predecessors") });
  });

  it("does not hide that lease from a successor whose ballot is between its two", () => {
    expect(leaseVerdict(...moves, "60:resume B")).toMatchObject({ status: "violated", step: 62 });
  });
});
