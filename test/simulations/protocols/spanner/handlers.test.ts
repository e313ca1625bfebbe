// Spanner's leases, two-phase commit, locks and reads, one message at a time.
import { describe, expect, it } from "vitest";
import { spanner } from "#simulations/index";
import type { Entry, Message, Request, RowLock, SpannerReplica } from "#simulations/protocols/spanner/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<SpannerReplica, Message, Request>;

const EPSILON = 4;
const LEASE = 1000;
const limits = { writes: 1, reads: 1, updates: 1, bids: 1, schemas: 1, past: 0, extensions: 0, retries: 0 };
const basic = { ...limits, machines: 3, groups: 2, epsilon: EPSILON, error: 0, lease: LEASE, elections: true };

/** A replica whose clock is exact, at time 100. A1 and B1 hold the first leases. */
const replica = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(spanner, self, { parameters: { ...basic, ...settings }, off }).at(100);

/** A group of one needs no replication. */
const alone = (self: string, ...off: string[]): Node => replica(self, { machines: 1 }, ...off);

const afterLease = LEASE + EPSILON + 1;
const askLease = (ballot: number): Message => ({ type: "lease request", ballot, asked: 0 });
const prepare = { type: "prepare", id: "A1.1", coordinator: "A1", read: null } as const;
const writeBoth: Request = { type: "write", groups: "A and B" };
const entryAt = (at: number, applied: boolean): Entry => ({
  id: `A1.${at}`,
  at,
  applied,
  coordinator: "A1",
  participant: null,
  read: null,
});
const withLog = (node: Node, passed: number, ...entries: Entry[]): Node =>
  node.having({ log: { ...node.state.log, passed, entries } });
const waitOf = ({ timers }: Node, name = "election"): number => Number(Object.values(timers[name] ?? [])[0]);
const offered = ({ requests }: Node): readonly string[] => requests.map(({ type }) => type);
const outputs = ({ recorded }: Node): readonly unknown[] =>
  recorded.flatMap((event) => (event.type === "answer" ? [event.output] : []));

it("neighbouring clocks err in opposite directions, by the given share of ε, or by 2ε without the bound", () => {
  const errors = (...off: string[]) => ["A1", "A2", "B1"].map((id) => replica(id, { error: 50 }, ...off).state.ahead);
  expect(errors()).toEqual([2, -2, -2]);
  expect(errors("bound")).toEqual([8, -8, -8]);
});

describe("a lease vote", () => {
  it("is renewed for its holder at once, and goes to another only when it has certainly expired", () => {
    const voter = replica("A2");
    expect(voter.receive("A1", askLease(1)).state.vote).toEqual({ to: "A1", until: 100 + EPSILON + LEASE });
    expect(voter.at(afterLease - 1).receive("A3", askLease(2)).isIgnored).toBe(true);
    expect(voter.at(afterLease).receive("A3", askLease(2)).sent).toMatchObject([{ to: "A3", type: "lease vote" }]);
  });

  it("goes to one candidate in a ballot, and to none in an earlier ballot", () => {
    const voter = replica("A2").having({ ballot: 2 }).at(afterLease);
    expect(voter.receive("A3", askLease(2)).isIgnored).toBe(true);
    expect(voter.receive("A1", askLease(1)).isIgnored).toBe(true);
  });

  it("binds a candidate too, which waits for its old vote and then holds its own for a whole lease", () => {
    expect(replica("A2").request({ type: "lead" }).sent).toEqual([]);
    const { state, sent } = replica("A2").at(afterLease).request({ type: "lead" });
    expect(state.vote).toEqual({ to: "A2", until: afterLease + EPSILON + LEASE });
    expect(sent).toMatchObject(["A1", "A3"].map((to) => ({ to, ballot: 2, asked: afterLease - EPSILON })));
  });
});

describe("when a leader is down", () => {
  const down = (ballot: number): Message => ({ type: "leader down", ballot });

  it("its followers stand in turn, soon after their votes expire, even if they restart", () => {
    const [second, third] = ["A2", "A3"].map((id) => replica(id).receive("A1", down(1))) as [Node, Node];
    expect(100 + waitOf(second)).toBeGreaterThan(afterLease);
    expect(100 + waitOf(second)).toBeLessThan(afterLease + 10 * EPSILON);
    expect(waitOf(third)).toBeGreaterThan(waitOf(second));
    expect(waitOf(second.restart())).toBe(waitOf(second));
    expect(replica("A2").restart().timers).toEqual({});
  });

  it("an old report counts only if the replica's vote is still for that leader", () => {
    const voter = replica("A2").having({ ballot: 3 });
    expect(voter.receive("A1", down(1)).state.replacing).toBe(3);
    expect(voter.receive("A3", down(1)).isIgnored).toBe(true);
    expect(voter.receive("A3", down(3)).state.replacing).toBe(3);
  });

  it("the other group's leader renews its own lease, and stands for nothing", () => {
    expect(Object.keys(replica("B1").receive("A1", down(1)).timers)).toEqual(["lease"]);
    expect(replica("B2").receive("A1", down(1)).timers).toEqual({});
    const renewing = replica("B1").fire("lease");
    expect(renewing.sent).toMatchObject(["B2", "B3"].map((to) => ({ to, type: "lease request", ballot: 1 })));
    expect(renewing.restart().state.extension).toBeNull();
  });

  it("a replica keeps trying, at no cost to the reader's elections, unless elections are off", () => {
    const early = replica("A2").fire("election");
    const late = replica("A2").at(afterLease).fire("election");
    expect([early.isIgnored, late.sent.length, late.state.done.bids]).toEqual([true, 2, 0]);
    for (const each of [early, late]) expect(waitOf(each)).toBeGreaterThan(0);
    expect(replica("A2", { elections: false }).at(afterLease).request({ type: "lead" }).timers).toEqual({});
  });
});

describe("a participant", () => {
  const prepared = withLog(alone("B1"), 7).receive("A1", prepare);

  it("prepares once, later than any timestamp that it has assigned", () => {
    expect(prepared.sent).toEqual([{ to: "A1", type: "prepared", id: "A1.1", at: 8 }]);
    expect(prepared.receive("A1", prepare).isIgnored).toBe(true);
    expect(prepared.fire("commit wait").isIgnored).toBe(true);
  });

  it("refuses if its row is locked, the transaction has lost its lock, or the lease may be over", () => {
    const refusals = [
      prepared.receive("A1", { ...prepare, id: "A1.2" }),
      alone("B1").receive("A1", { ...prepare, read: 0 }),
      replica("B1", { elections: false }).at(LEASE).receive("A1", prepare),
    ];
    for (const { sent } of refusals) expect(sent).toMatchObject([{ to: "A1", type: "busy" }]);
  });

  it("applies the commit timestamp once, and assigns only later ones", () => {
    const commit: Message = { type: "commit", id: "A1.1", at: 50 };
    const applied = prepared.receive("A1", commit);
    expect(applied.state.log).toMatchObject({ entries: [{ at: 50, applied: true }], passed: 50 });
    expect(applied.receive("A1", commit).isIgnored).toBe(true);
    expect(prepared.receive("A1", { ...commit, at: null }).state).toMatchObject({ log: { entries: [] }, task: null });
  });

  it("decides only the transaction that a commit names", () => {
    const earlier = entryAt(5, true);
    const second = withLog(alone("B1"), 7, earlier).receive("A1", prepare);
    const decided = (at: number | null) => second.receive("A1", { type: "commit", id: "A1.1", at }).state.log.entries;
    expect(second.state.log.passed).toBe(8);
    expect([decided(null), decided(50)]).toMatchObject([[earlier], [earlier, { at: 50, applied: true }]]);
  });

  it("prepares the transaction that holds its lock, which then cannot expire", () => {
    const locked = alone("B1").receive("A1", { type: "lock", lock: { id: "A1.1", client: "A1", since: 1 } });
    const { sent, timers } = locked.receive("A1", { ...prepare, read: 0 });
    expect([Object.keys(locked.timers), sent[0]?.type, timers]).toEqual([["lock"], "prepared", { lock: "cleared" }]);
  });

  it.each<Message>([prepare, { type: "schema", at: 500 }, { type: "lock", lock: { id: "u", client: "A1", since: 1 } }])(
    "that is a follower forwards $type to its leader",
    (message) => expect(replica("B2").receive("A1", message).sent).toEqual([{ to: "B1", ...message }]),
  );
});

describe("a coordinator", () => {
  const asking = alone("A1").request(writeBoth);
  const vote = (at: number, id = "A1.1"): Message => ({ type: "prepared", id, at });
  const busy: Message = { type: "busy", id: "A1.1" };

  it("chooses the latest of its clock, the prepare timestamp and its own last one, and only once", () => {
    const chosen = (node: Node, at: number) => node.receive("B1", vote(at)).state.log.entries[0]?.at;
    const timestamps = [chosen(asking, 1), chosen(asking, 200), chosen(withLog(asking, 300), 200)];
    expect(timestamps).toEqual([100 + EPSILON, 200, 301]);
    expect(asking.receive("B1", vote(1)).receive("B1", vote(200)).isIgnored).toBe(true);
  });

  it("aborts rather than assign a timestamp beyond its lease", () =>
    expect(outputs(asking.receive("B1", vote(LEASE)))).toEqual([null]));

  it("aborts when the participant refuses, but not once it has chosen the timestamp", () => {
    const aborted = asking.receive("B1", busy);
    expect([outputs(aborted), aborted.state.task]).toEqual([[null], null]);
    expect(asking.receive("B1", { ...busy, id: "A1.9" }).isIgnored).toBe(true);
    expect(asking.receive("B1", vote(1)).receive("B1", busy).isIgnored).toBe(true);
  });

  it("commits only when the timestamp has certainly passed, and repeats the outcome if asked", () => {
    const waiting = asking.receive("B1", vote(200));
    const commit = { to: "B1", type: "commit", id: "A1.1", at: 200 };
    expect(waiting.at(200 + EPSILON).fire("commit wait").sent).toEqual([]);
    const done = waiting.at(201 + EPSILON).fire("commit wait");
    expect([outputs(done), done.sent, done.receive("B1", vote(200)).sent]).toEqual([[200], [commit], [commit]]);
  });

  it("waits no longer than it must, and resumes the commit after a restart", () => {
    const waiting = asking.receive("B1", vote(200));
    expect([waiting.state.log.passed, waitOf(waiting, "commit wait")]).toEqual([200, expect.closeTo(100 + EPSILON, 1)]);
    expect(outputs(waiting.at(300).restart())).toEqual([200]);
    expect(asking.restart().state.task).toBeNull();
  });

  it("presumes an unknown transaction aborted only if its log is authoritative", () => {
    const aborts = (node: Node, id: string): boolean =>
      node.receive("B1", vote(1, id)).sent.some((message) => message.type === "commit" && message.at === null);
    const leader = replica("A1");
    const successor = leader.having({ log: { ...leader.state.log, ballot: 2 }, agreed: ["A1"] });
    expect(aborts(leader, "A2.1")).toBe(true);
    expect(aborts(replica("A2"), "A2.1")).toBe(false);
    expect([aborts(leader.at(LEASE), "A1.1"), aborts(leader.at(LEASE), "A2.1")]).toEqual([true, false]);
    expect([aborts(successor, "A2.1"), aborts(successor.having({ agreed: ["A1", "A3"] }), "A2.1")]).toEqual([
      false,
      true,
    ]);
  });
});

describe("a lock", () => {
  const lockOf = (since: number): RowLock => ({ id: `A1.u${since}`, client: "A1", since });
  const locking = (node: Node, ...ages: number[]): Node =>
    ages.reduce((before, since) => before.receive("A1", { type: "lock", lock: lockOf(since) }), node);
  const told = ({ sent }: Node): readonly string[] => sent.map((each) => `${each.type} ${"id" in each && each.id}`);
  const release = (since: number): Message => ({ type: "release", id: lockOf(since).id });

  it("is taken from a younger holder, whereas under wait-die the younger one that asks gives up", () => {
    expect(told(locking(alone("B1"), 2, 1))).toEqual(["wounded A1.u2", "found A1.u1"]);
    expect(told(locking(alone("B1"), 2, 3))).toEqual([]);
    expect(told(locking(alone("B1", "woundYounger"), 2, 1))).toEqual([]);
    expect(told(locking(alone("B1", "woundYounger"), 2, 3))).toEqual(["wounded A1.u3"]);
  });

  it("passes to the oldest that still waits, when it is released or expires", () => {
    const contended = locking(alone("B1"), 1, 3, 2);
    expect(told(contended.receive("A1", release(1)))).toEqual(["found A1.u2"]);
    expect(told(contended.receive("A1", release(2)).receive("A1", release(1)))).toEqual(["found A1.u3"]);
    expect(told(contended.fire("lock"))).toEqual(["wounded A1.u1", "found A1.u2"]);
    expect(locking(alone("B1"), 1).receive("A1", release(1)).timers).toEqual({ lock: "cleared" });
    const third = contended.receive("A1", release(1)).receive("A1", release(2));
    expect([told(third), told(third.receive("A1", release(3)))]).toEqual([["found A1.u3"], []]);
    expect(told(locking(alone("B1"), 1, 2, 3).receive("A1", release(1)))).toEqual(["found A1.u2"]);
    expect(contended.restart().state).toMatchObject({ holder: null, queue: [] });
  });

  describe("of a read-write transaction", () => {
    const open = alone("A1").request({ type: "update" });
    const found: Message = { type: "found", id: "A1.u1", at: 7 };

    it("stops expiring when the commit starts, which tells the participant what was read", () => {
      const { sent, timers } = open.receive("B1", found);
      expect([sent, timers]).toEqual([[{ ...prepare, to: "B1", id: "A1.u1", read: 7 }], { lock: "cleared" }]);
    });

    it("is asked of the other group, and must still be held when that replies", () => {
      expect(open.sent).toMatchObject([{ to: "B1", type: "lock" }]);
      expect(outputs(open.having({ holder: null }).receive("B1", found))).toEqual([null]);
      expect(outputs(open.fire("lock"))).toEqual([null]);
    });

    it("needs no other group if there is none", () => {
      const { sent, state } = replica("A1", { machines: 1, groups: 1 }).request({ type: "update" });
      expect([sent, state.log.entries.length]).toEqual([[], 1]);
    });

    it("is released in every group when the transaction is wounded, and later replies are ignored", () => {
      const wounded: Message = { type: "wounded", id: "A1.u1" };
      const aborted = open.receive("B1", wounded);
      expect([outputs(aborted), told(aborted), aborted.state.holder]).toEqual([[null], ["release A1.u1"], null]);
      for (const late of [wounded, found]) expect(aborted.receive("B1", late).isIgnored).toBe(true);
      expect(open.restart().receive("B1", found).isIgnored).toBe(true);
    });
  });
});

describe("a read", () => {
  const readAt = (at: number) => ({ type: "read", id: "B1.r1", at }) as const;
  const version = (at: number) => [{ to: "B1", type: "found", id: "B1.r1", at }];

  it("asks the other group's replica in its own zone, at the end of its interval or in the past", () => {
    const asked = (type: "read" | "snapshot") => replica("A2", { past: 20 }).request({ type }).sent[0];
    expect(asked("read")).toMatchObject({ to: "B2", at: 100 + EPSILON });
    expect(asked("snapshot")).toMatchObject({ to: "B2", at: 100 - EPSILON - 20 });
  });

  it("is recorded apart from the others if it is a snapshot, which may be stale", () => {
    const objectOf = (type: "read" | "snapshot") => replica("A2", { past: 20 }).request({ type }).recorded[0];
    expect([objectOf("read"), objectOf("snapshot")]).toMatchObject([{ object: "" }, { object: "snapshot" }]);
  });

  it("waits only for an undecided write at or before its timestamp", () => {
    const leader = withLog(replica("A1"), 50, entryAt(10, true), entryAt(50, false));
    expect(leader.receive("B1", readAt(49)).sent).toEqual(version(10));
    expect(leader.receive("B1", readAt(50)).sent).toEqual([]);
  });

  it("at a follower asks the leader to advance the safe time, and is served when that arrives", () => {
    const waiting = replica("A2").receive("B1", readAt(60));
    expect(waiting.sent).toEqual([{ to: "A1", type: "pass", at: 60 }]);
    const [accept] = replica("A1").receive("A2", waiting.sent[0]!).sent;
    expect(waiting.receive("A1", accept!).sent.slice(1)).toEqual(version(0));
    expect(replica("A1").receive("A2", { type: "pass", at: LEASE }).isIgnored).toBe(true);
  });

  it("is answered when every group has been read, and is lost in a crash", () => {
    const reading = withLog(alone("A1"), 10, entryAt(10, true)).request({ type: "read" });
    const found: Message = { type: "found", id: "A1.r1", at: 7 };
    expect(reading.sent.map(({ to }) => to)).toEqual(["B1"]);
    expect(outputs(reading.receive("B1", found))).toEqual([{ A: 10, B: 7 }]);
    expect(reading.restart().receive("B1", found).isIgnored).toBe(true);
  });

  it("waits once however often it is sent, beside other reads, until a crash", () => {
    const waiting = [readAt(60), { ...readAt(60), id: "B1.r2" }, readAt(60)].reduce(
      (node, message) => node.receive("B1", message),
      replica("A2"),
    );
    expect(waiting.state.waiting.map(({ id }) => id).toSorted()).toEqual(["B1.r1", "B1.r2"]);
    expect(waiting.restart().state.waiting).toEqual([]);
  });

  it("sees a write during its commit wait only under the proposal", () => {
    const reading = (...off: string[]): Node =>
      alone("A1", ...off)
        .request({ type: "write", groups: "A" })
        .receive("B1", readAt(200));
    expect([reading().sent, reading("hideInWait").sent]).toEqual([[], version(100 + EPSILON)]);
  });
});

it("a schema change goes to the other group's first leader, for a time in the future", () => {
  const { sent, state } = replica("A1").request({ type: "schema" });
  expect(state.log.schema).toBeGreaterThan(100 + EPSILON);
  expect(replica("B1").receive("A1", { type: "schema", at: 500 }).state.log.schema).toBe(500);
  expect(sent.filter(({ type }) => type === "schema")).toEqual([{ to: "B1", type: "schema", at: state.log.schema }]);
});

it("a replica offers what its role allows, while it is free and within the limits", () => {
  const spent = { writes: 1, reads: 1, bids: 1, schemas: 1, updates: 1, extensions: 0 };
  const roomy = replica("A1", { writes: 2, reads: 2, updates: 2 });
  expect(offered(replica("A1"))).toEqual(["write", "write", "update", "read", "schema"]);
  expect(offered(replica("A1", { groups: 1, past: 20 }))).toEqual(["write", "update", "read", "snapshot", "schema"]);
  expect(offered(replica("A2"))).toEqual(["read", "lead"]);
  expect(offered(replica("A1").having({ vote: { to: "A2", until: LEASE } }))).toEqual(["read", "lead"]);
  expect(offered(roomy.request({ type: "update" }).request({ type: "read" }))).toEqual(["schema"]);
  expect(offered(replica("A1").request({ type: "schema" }))).not.toContain("schema");
  expect(offered(replica("A2").request({ type: "lead" }))).toEqual(["read"]);
  for (const id of ["A1", "A2"]) expect(offered(replica(id).having({ done: spent }))).toEqual([]);
});

describe.each([4, 5])("among %i replicas, three different ones are needed", (machines) => {
  function afterTwoAndThree(node: Node): readonly Node[] {
    const reply = replica("A3", { machines })
      .at(2 * LEASE)
      .receive(node.state.vote!.to, node.sent[0]!).sent[0]!;
    const short = node.receive("A3", reply);
    return [short, short.receive("A3", reply), short.receive("A4", reply)];
  }

  it("to grant a lease", () => {
    const candidate = replica("A2", { machines }).at(afterLease).request({ type: "lead" });
    expect(afterTwoAndThree(candidate).map(({ state }) => state.lease !== null)).toEqual([false, false, true]);
  });

  it("to commit a write", () => {
    const writing = replica("A1", { machines }, "wait").request({ type: "write", groups: "A" });
    expect(afterTwoAndThree(writing).map((node) => outputs(node).length)).toEqual([0, 0, 1]);
  });
});
