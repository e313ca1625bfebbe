// The parliament's elections, log, leases and reads, one message at a time.
import { describe, expect, it } from "vitest";
import { multiPaxos } from "#simulations/index";
import type { Decree, Message, PassedDecree, Priest, Request, Vote } from "#simulations/protocols/multi-paxos/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<Priest, Message, Request>;

const basic = { priests: 3, presidents: 5, names: "paper", ballotMax: 20, reading: "decree", takeover: true };
const priest = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(multiPaxos, self, { parameters: { ...basic, ...settings }, off });

const law = (set: string | null): Decree => ({ set, for: null });
const entries = (...numbers: number[]): PassedDecree[] =>
  numbers.map((number) => ({ number, decree: law(`E${number}`) }));
const vote = (number: number, ballot: number, set: string): Vote => ({ number, ballot, decree: law(set) });
const nextBallot = (ballot: number, after = 0): Message => ({ type: "NextBallot", ballot, after });
const lastVotes = (ballot: number, fields = {}): Message => ({
  type: "LastVotes",
  ballot,
  votes: [],
  passed: [],
  lacks: [],
  ...fields,
});
const begin = (ballot: number, number = 1, passed: PassedDecree[] = []): Message => ({
  type: "BeginBallot",
  ...vote(number, ballot, "E1"),
  passed,
});
const voted = (ballot: number, number = 1): Message => ({ type: "Voted", ballot, number });

const knowing = (node: Node, ...numbers: number[]): Node =>
  node.receive("Γ", { type: "Success", passed: entries(...numbers) });
const standing = (node: Node): Node => node.request({ type: "preside" });
/** A, which has won ballot 1. */
const leader = (settings?: Values, ...off: string[]): Node =>
  standing(priest("A", settings, ...off))
    .receive("B", lastVotes(1))
    .receive("Γ", lastVotes(1));
const writing = (node: Node): Node => node.request({ type: "pass", law: "A1" });
const executed = ({ state }: Node) => state.done.map(({ set }) => set);
const offered = ({ requests }: Node): string => requests.map(({ type }) => type).join();
const answers = ({ recorded }: Node) => recorded.flatMap((event) => (event.type === "answer" ? [event.output] : []));
const proposals = ({ sent }: Node) =>
  sent
    .flatMap((each) => (each.type === "BeginBallot" && each.to === "B" ? `${each.number} ${each.decree.set}` : []))
    .toSorted();

describe.each([4, 5])("among %i servers, three different ones are needed", (priests) => {
  const afterTwoAndThree = (node: Node, message: Message): Node[] => {
    const short = node.receive("B", message).receive("B", message);
    return [short, short.receive("Γ", message)];
  };

  it("to take office", () =>
    expect(afterTwoAndThree(standing(priest("A", { priests })), lastVotes(1)).map(offered)).toEqual([
      "preside",
      "pass,read",
    ]));

  it("to pass a decree", () =>
    expect(afterTwoAndThree(writing(leader({ priests })), voted(1)).map(executed)).toEqual([[], ["A1"]]));

  it("to win a pre-vote", () => {
    const nodes = afterTwoAndThree(standing(priest("A", { priests, preVote: true })), { type: "PreVoteOK" });
    expect(nodes.map(({ state }) => state.ledger.lastTried)).toEqual([0, 1]);
    expect(nodes[1]!.receive("Δ", { type: "PreVoteOK" }).isIgnored).toBe(true);
  });
});

describe("a server", () => {
  it.each([nextBallot(4), begin(4)])("refuses lower ballots after $type, even across a crash", (message) => {
    const bound = priest("B").receive("A", message).restart();
    for (const late of [nextBallot(3), begin(3)])
      expect(bound.receive("Γ", late).sent).toEqual([{ to: "Γ", type: "HigherBallot", nextBal: 4 }]);
    expect(bound.receive("A", nextBallot(4)).sent).toMatchObject([{ type: "LastVotes" }]);
    expect(bound.receive("A", begin(4)).sent).toEqual([{ to: "A", ...voted(4) }]);
  });

  it("reports its latest vote and its decrees beyond the leader's prefix, and asks for those it lacks", () => {
    const voter = knowing(priest("B"), 2, 4)
      .receive("A", begin(1, 3))
      .receive("Γ", begin(3, 3))
      .receive("Γ", begin(3, 4));
    expect(voter.receive("A", nextBallot(4, 2)).sent).toEqual([
      { to: "A", ...lastVotes(4, { votes: [vote(3, 3, "E1")], passed: entries(4), lacks: [1] }) },
    ]);
  });

  it("executes each entry once, in order, and none beyond a gap", () => {
    const gapped = knowing(priest("B"), 3, 1, 1);
    expect([gapped, knowing(gapped, 2, 3)].map(executed)).toEqual([["E1"], ["E1", "E2", "E3"]]);
    expect(executed(knowing(priest("B", {}, "order"), 3))).toEqual(["E3"]);
  });

  it("supports a pre-vote only while it knows of no live leader", () => {
    const led = priest("B", { preVote: true }).at(10).receive("A", begin(1));
    const voters = [priest("B"), led.at(109), led.at(110), leader()];
    expect(voters.map((each) => each.receive("Γ", { type: "PreVote" }).sent.length)).toEqual([1, 0, 1, 0]);
  });

  it("prepares to take over only while a vote, a gap, an election or a vacancy is unresolved", () => {
    const voter = priest("B").receive("A", begin(4));
    const idle = knowing(voter, 1);
    const absent = (ballot: number): Node => idle.receive("A", { type: "Absent", ballot });
    for (const { timers } of [
      voter,
      knowing(idle, 3),
      standing(idle),
      absent(4),
      absent(4).receive("A", { type: "Absent", ballot: 1 }),
    ])
      expect(timers).toEqual({ takeover: [400, 800] });
    for (const { timers } of [idle, absent(1), knowing(priest("B", { presidents: 1 }), 2)])
      expect(timers).toEqual({ takeover: "cleared" });
  });

  it("offers only the ballots, writes and reads that the settings allow", () => {
    expect([1, 2].map((ballotMax) => offered(priest("B", { ballotMax })))).toEqual(["", "preside"]);
    const written = writing(leader({ writes: 1, reads: 1 }));
    expect([written, written.request({ type: "read" }), leader({ reads: 0 })].map(offered)).toEqual([
      "read",
      "",
      "pass",
    ]);
  });
});

describe("a new leader", () => {
  /** A has voted for E1 as entry 2 in ballot 3, and wins ballot 7. */
  const elected = (report: object, ...off: string[]): Node =>
    standing(
      priest("A", {}, ...off)
        .receive("Γ", begin(3, 2))
        .receive("B", nextBallot(5)),
    ).receive("B", lastVotes(7, report));

  it("asks about everything after its first gap, and keeps its own promise", () => {
    const candidate = standing(knowing(priest("B"), 1, 3));
    expect(candidate.sent[0]).toMatchObject(nextBallot(2, 1));
    expect(candidate.receive("A", begin(1)).sent).toMatchObject([{ type: "HigherBallot" }]);
  });

  it("counts no promise for an earlier ballot", () =>
    expect(standing(standing(priest("A"))).receive("B", lastVotes(1)).isIgnored).toBe(true));

  it("proposes the latest vote for each open entry, and a no-op for each gap", () => {
    expect(proposals(elected({ votes: [vote(2, 2, "B1")] }))).toEqual(["1 null", "2 E1"]);
    expect(proposals(elected({ votes: [vote(2, 5, "B1")] }))).toEqual(["1 null", "2 B1"]);
    expect(proposals(elected({}, "gaps"))).toEqual(["2 E1"]);
    expect(proposals(elected({}, "latestVote"))).toEqual(["1 null", "2 null"]);
  });

  it("announces the entries that have passed instead of proposing them, and numbers new ones after them", () => {
    const informed = elected({ passed: entries(2, 4) });
    expect([informed, writing(informed), writing(writing(informed))].map(proposals)).toEqual([
      ["1 null", "3 null"],
      ["5 A1"],
      ["6 A1"],
    ]);
    expect(informed.sent).toContainEqual({ to: "Γ", type: "Success", passed: entries(2, 4) });
  });

  it("serves no read until it has executed the entries that it inherited", () => {
    const behind = elected({}).receive("B", voted(7, 1));
    expect([behind, behind.receive("B", voted(7, 2))].map(offered)).toEqual(["pass", "pass,read"]);
  });

  it("sends a late supporter the entries that it lacks", () =>
    expect(knowing(leader(), 1, 2).receive("B", lastVotes(1, { lacks: [2] })).sent).toEqual([
      { to: "B", type: "Success", passed: entries(2) },
    ]));
});

describe("a leader", () => {
  it("records its own vote, and counts no vote for another ballot or entry", () => {
    const polling = writing(standing(leader().restart()).receive("B", lastVotes(4)));
    expect(polling.state.ledger.votes).toMatchObject([{ number: 1, ballot: 4 }]);
    for (const stray of [voted(1), voted(7), voted(4, 2)]) expect(polling.receive("B", stray).isIgnored).toBe(true);
  });

  it("counts the votes for each entry apart", () => {
    const split = writing(writing(leader({ priests: 5 })))
      .receive("B", voted(1, 2))
      .receive("Γ", voted(1, 1));
    expect([split, split.receive("B", voted(1, 1))].map(executed)).toEqual([[], ["A1"]]);
  });

  it("does not answer another server's client", () => {
    const passed = [{ number: 1, decree: { set: "B1", for: "B.1" } }];
    expect(answers(leader().receive("B", { type: "Success", passed }))).toEqual([]);
  });

  it("announces a decree and answers its client once, and reads through the log", () => {
    const passed = writing(leader()).receive("B", voted(1));
    expect([answers(passed), passed.sent.map(({ type }) => type)]).toEqual([[null], ["Success", "Success"]]);
    expect(passed.receive("Γ", voted(1)).isIgnored).toBe(true);
    const reading = passed.request({ type: "read" });
    expect([reading, reading.receive("B", voted(1, 2))].map(answers)).toEqual([[], ["A1;"]]);
  });

  it("can let an announcement ride on its next proposal", () => {
    const passed = writing(leader({ riding: true })).receive("B", voted(1));
    expect(passed.sent).toEqual([]);
    expect(executed(priest("B").receive("A", writing(passed).sent[0]!))).toEqual(["A1"]);
  });

  it("steps down for a higher ballot only, which it then outbids", () => {
    expect(leader().receive("B", { type: "HigherBallot", nextBal: 1 }).isIgnored).toBe(true);
    for (const news of [nextBallot(5), begin(5), { type: "HigherBallot", nextBal: 5 } as const]) {
      const deposed = leader().receive("B", news);
      expect([offered(deposed), standing(deposed).state.ledger.lastTried]).toEqual(["preside", 7]);
    }
  });
});

describe("a lease", () => {
  const leases = { reading: "lease" };
  const leased = (...off: string[]): Node =>
    writing(leader(leases, ...off).at(10))
      .at(40)
      .receive("B", voted(1));
  const readAt = (node: Node, now: number) => answers(node.at(now).request({ type: "read" }));

  it("runs for the leader from when it asked for votes", () => {
    expect([109, 110].map((now) => readAt(leased(), now))).toEqual([["A1;"], []]);
    expect(readAt(leased("lease"), 139)).toEqual(["A1;"]);
  });

  it("spares only reads the vote, and exists only if the settings ask for it", () => {
    expect([answers(writing(leased())), proposals(writing(leased()))]).toEqual([[], ["2 A1"]]);
    expect(writing(leader()).receive("B", voted(1)).state.ledger.lease).toBeNull();
    expect(readAt(priest("B", { reading: "any" }), 0)).toEqual([null]);
  });

  it("is not shortened by a late vote for an earlier entry", () => {
    const both = writing(writing(leader(leases)).at(50))
      .receive("B", voted(1, 2))
      .receive("B", voted(1, 1));
    expect(readAt(both, 149)).toHaveLength(1);
  });

  it("binds the voters and the leader against other candidates until it ends, even across a crash", () => {
    const voter = priest("B", leases).at(10).receive("A", begin(1)).restart();
    for (const node of [voter, leased()])
      expect([109, 110].map((now) => node.at(now).receive("Γ", nextBallot(3)).isIgnored)).toEqual([true, false]);
    expect([standing(voter).isIgnored, voter.receive("A", nextBallot(4)).isIgnored]).toEqual([true, false]);
  });
});
