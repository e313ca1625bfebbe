// The Synod's answers to late and repeated messages, and its variants, one message at a time.
import { describe, expect, it } from "vitest";
import { paxos } from "#simulations/index";
import type { Message, Priest, Request, Vote } from "#simulations/protocols/paxos/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<Priest, Message, Request>;

const basic = { priests: 3, presidents: 3, names: "paper", quorums: "majority", ballotMax: 9, takeover: true };
const priest = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(paxos, self, { parameters: { ...basic, retries: false, ...settings }, off });

const nextBallot = (ballot: number): Message => ({ type: "NextBallot", ballot });
const lastVote = (ballot: number, vote: Vote | null = null): Message => ({ type: "LastVote", ballot, vote });
const begin = (ballot: number): Message => ({ type: "BeginBallot", ballot, decree: "α" });
const voted = (ballot: number): Message => ({ type: "Voted", ballot });
const asked = (node: Node): Node => node.request({ decree: "α" });
const kinds = ({ sent }: Node): readonly string[] => [...new Set(sent.map(({ type }) => type))];

describe("a leader", () => {
  /** Has given up on ballot 1, and opened ballot 6. */
  const trying = asked(priest("A", { priests: 5 }))
    .fire("patience")
    .receive("B", lastVote(6));
  const polling = trying.receive("Γ", lastVote(6));

  it("keeps the promise of its own ballot", () =>
    expect(trying.receive("B", begin(2)).sent).toEqual([{ to: "B", type: "HigherBallot", ballot: 2, nextBal: 6 }]));

  it("counts each promise once, and only while it is opening that ballot", () => {
    expect(trying.receive("B", lastVote(6)).isIgnored).toBe(true);
    expect(trying.receive("Γ", lastVote(1)).isIgnored).toBe(true);
    expect(polling.sent).toEqual(["B", "Γ"].map((to) => ({ to, ...begin(6) })));
    expect(polling.receive("Δ", lastVote(6)).isIgnored).toBe(true);
    expect(trying.restart().receive("Γ", lastVote(6)).isIgnored).toBe(true);
  });

  it("counts each vote once, and only from the quorum of its current ballot", () => {
    const short = polling.receive("B", voted(6));
    expect(short.receive("B", voted(6)).isIgnored).toBe(true);
    expect(short.receive("Γ", voted(1)).isIgnored).toBe(true);
    expect(short.receive("Δ", voted(6)).isIgnored).toBe(true);
    const done = short.receive("Γ", voted(6));
    expect([kinds(done), done.timers]).toEqual([["Success"], { patience: "cleared", takeover: "cleared" }]);
  });

  it("outbids the highest refusal of its current ballot", () => {
    const refusal = (ballot: number, nextBal: number): Message => ({ type: "HigherBallot", ballot, nextBal });
    const refused = asked(priest("A")).receive("B", refusal(1, 5));
    expect(refused.receive("Γ", refusal(1, 2)).fire("patience").sent[0]).toMatchObject(nextBallot(7));
    expect(trying.receive("B", refusal(1, 7)).isIgnored).toBe(true);
    expect(trying.restart().receive("B", refusal(6, 7)).isIgnored).toBe(true);
  });

  it("that takes over proposes nothing, unless it finds a vote or has been given the request", () => {
    const takeOver = (opening: Message, vote: Vote | null): Node =>
      priest("B").receive("A", opening).receive("A", nextBallot(1)).fire("takeover").receive("Γ", lastVote(2, vote));
    const opening = (retries: boolean): Message => asked(priest("A", { retries })).sent[0]!;
    const idle = takeOver(opening(false), null);
    expect([idle.sent, idle.state.slip.status, idle.timers]).toEqual([[], "idle", { patience: "cleared" }]);
    expect(takeOver(opening(false), { ballot: 1, decree: "α" }).sent).toMatchObject([begin(2)]);
    expect(takeOver(opening(true), null).sent).toMatchObject([begin(2)]);
  });

  it("may be asked only if it is a president, is idle, knows no outcome and has a ballot left", () => {
    const informed = priest("B").receive("A", { type: "Success", decree: "α" });
    const unable = [priest("B", { presidents: 1 }), asked(priest("B")), informed, priest("B", { ballotMax: 1 })];
    expect(unable.flatMap(({ requests }) => requests)).toEqual([]);
    expect(priest("B", { presidents: 2, ballotMax: 2 }).requests).toHaveLength(2);
  });
});

describe("a server", () => {
  it("forgets its own ballot in a crash, with or without its ledger", () => {
    for (const off of [[], ["ledger"]]) expect(asked(priest("A", {}, ...off)).restart().state.slip.status).toBe("idle");
  });

  it("votes once, and only in the ballot that it has promised", () => {
    const promised = priest("B").receive("A", nextBallot(1));
    expect(promised.receive("A", begin(4)).isIgnored).toBe(true);
    expect(promised.receive("A", begin(1)).receive("A", begin(1)).isIgnored).toBe(true);
  });

  it("joins a higher ballot by voting under flexible quorums, which counts as a promise", () => {
    const joined = priest("B", { quorums: "flexible" }).receive("A", begin(4));
    expect([kinds(joined), kinds(joined.receive("Γ", nextBallot(3)))]).toEqual([["Voted"], ["HigherBallot"]]);
  });

  it("without the promise votes below its last vote only if late votes are on, and still reports the later one", () => {
    const late = (lateVotes: boolean): Node =>
      priest("B", { lateVotes }, "promise").receive("A", begin(4)).receive("Γ", begin(3));
    expect([kinds(late(false)), kinds(late(true)), late(true).state.ledger.prevBal]).toEqual([[], ["Voted"], 4]);
  });
});

describe("the takeover timer", () => {
  const success: Message = { type: "Success", decree: "α" };
  const promising = (node: Node): Node => node.receive("A", nextBallot(1));

  it("runs while a server knows of a ballot but not of its outcome, even after a restart", () => {
    const waiting = promising(priest("B"));
    const others = [promising(priest("B", { takeover: false })), promising(waiting.receive("A", success))];
    for (const { timers } of [waiting, waiting.restart()]) expect(Object.keys(timers)).toEqual(["takeover"]);
    for (const { timers } of [...others, priest("B").restart()]) expect(timers).toEqual({});
  });

  it("opens no ballot during the server's own, after the outcome, or beyond the highest number", () => {
    const unable = [asked(priest("B")), priest("B").receive("A", success), priest("B", { ballotMax: 1 })];
    for (const node of unable) expect(node.fire("takeover").isIgnored).toBe(true);
    expect(priest("B", { ballotMax: 2 }).fire("takeover").sent[0]).toMatchObject(nextBallot(2));
  });
});

describe("under a proposal", () => {
  it("only ballot 1, or only each server's first ballot, skips phase 1", () => {
    const openings = (off: string): readonly string[] => {
      const [first, second] = ["A", "Γ"].map((id) => asked(priest(id, {}, off))) as [Node, Node];
      return [first, second, first.fire("patience")].flatMap(kinds);
    };
    expect(openings("prepareFirst")).toEqual(["BeginBallot", "NextBallot", "NextBallot"]);
    expect(openings("prepareAlways")).toEqual(["BeginBallot", "BeginBallot", "NextBallot"]);
  });

  it("a ballot without phase 1 passes with any majority", () => {
    const short = asked(priest("A", { priests: 5 }, "prepareFirst")).receive("E", voted(1));
    expect([kinds(short), kinds(short.receive("Δ", voted(1)))]).toEqual([[], ["Success"]]);
    expect(kinds(priest("B", {}, "prepareFirst").receive("A", begin(1)))).toEqual(["Voted"]);
  });

  it("half of the servers can pass a ballot", () => {
    const outcome = (...off: string[]): readonly string[] =>
      kinds(
        asked(priest("A", { priests: 4 }, ...off))
          .receive("B", lastVote(1))
          .receive("Γ", lastVote(1))
          .receive("B", voted(1)),
      );
    expect([outcome(), outcome("majorityVotes")]).toEqual([[], ["Success"]]);
  });

  it("the earliest or the most frequent vote binds, instead of the latest", () => {
    /** Takes the decrees of the votes in ballots 1, 2 and 3, which are reported out of order. */
    const adopted = (decrees: string, ...off: string[]) =>
      [2, 1, 3].reduce(
        (leader, ballot, at) => leader.receive("ABΓ"[at]!, lastVote(4, { ballot, decree: decrees[ballot - 1]! })),
        asked(priest("Δ", { priests: 7, presidents: 4 }, ...off)),
      ).state.slip.decree;
    expect([adopted("βαα"), adopted("βαα", "notEarliest")]).toEqual(["α", "β"]);
    expect([adopted("ββα"), adopted("ββα", "latestVote"), adopted("βαα", "latestVote")]).toEqual(["α", "β", "α"]);
  });

  it("a server finishes the ballot that it has promised before it promises a higher one", () => {
    const promised = priest("B", {}, "preempt").receive("A", nextBallot(1));
    expect(promised.receive("Γ", nextBallot(3)).isIgnored).toBe(true);
    expect(kinds(promised.receive("A", nextBallot(1)))).toEqual(["LastVote"]);
    expect(kinds(promised.receive("A", begin(1)).receive("Γ", nextBallot(3)))).toEqual(["LastVote"]);
  });
});

it.each([4, 5])("among %i servers, each phase needs three different ones", (priests) => {
  const trying = asked(priest("A", { priests })).receive("B", lastVote(1));
  const polling = trying.receive("B", lastVote(1)).receive("Γ", lastVote(1));
  const short = polling.receive("B", voted(1));
  const done = short.receive("B", voted(1)).receive("Γ", voted(1));
  expect([trying, polling, short, done].map(kinds)).toEqual([[], ["BeginBallot"], [], ["Success"]]);
});

it("a recorded outcome is never overwritten", () => {
  expect(
    priest("B").receive("A", { type: "Success", decree: "α" }).receive("Γ", { type: "Success", decree: "β" }).state
      .ledger.outcome,
  ).toBe("α");
});

it("a late request does not lower a promise", () => {
  const promised = priest("B").receive("Γ", nextBallot(6));
  for (const late of [nextBallot(4), begin(4)])
    expect(promised.receive("A", late).state.ledger).toEqual(promised.state.ledger);
});
