// An anti-entropy session's versions, stages and rewards, one message at a time.
import { describe, expect, it } from "vitest";
import { antiEntropy } from "#simulations/index";
import type { Entries, Entry, Message, Replica, Request } from "#simulations/protocols/anti-entropy/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<Replica, Message, Request>;

const basic = { nodes: 3, topology: "all", pause: 0, strategy: "uniform", own: false };
/** Tokyo, which wins a tie against Canada and loses one against Seoul. */
const replica = (entries: Entries = {}, settings: Values = {}, ...off: string[]): Node =>
  loneNode(antiEntropy, "Tokyo", { parameters: { ...basic, ...settings }, off }).having({ entries });

const version = (count: number, by = "Tokyo"): Entry => ({ value: `${by} ${count}`, count, by });
const pull = (entries: Entries): Message => ({ type: "Pull", nth: 7, entries });
const answer = (entries: Entries, wanted: string[] = [], nth = 1): Message => ({
  type: "Answer",
  nth,
  entries,
  wanted,
});
const dialling = (node: Node): Node => node.request({ type: "meet", peer: "Seoul" });
const pulling = (node: Node): Node => dialling(node).receive("Seoul", { type: "Connected", nth: node.state.nth + 1 });
const pushing = (node: Node): Node => pulling(node).receive("Seoul", answer({}, ["x"], node.state.nth + 1));
const written = (node: Node): Node => node.request({ type: "write" });

describe("a version", () => {
  const held = { x: version(2) };

  it.each([
    ["with a higher count wins", version(3, "Canada"), true],
    ["with a lower count loses", version(1, "Seoul"), false],
    ["from a later replica wins a tie", version(2, "Seoul"), true],
    ["from an earlier replica loses a tie", version(2, "Canada"), false],
  ])("%s, whether it is pushed, pulled or compared", (_, x, wins) => {
    const kept = wins ? { x } : held;
    expect(replica(held).receive("Seoul", { type: "Push", nth: 7, entries: { x } })).toMatchObject({
      state: { entries: kept },
      sent: [{ to: "Seoul", type: "Taken", nth: 7 }],
    });
    expect(pulling(replica(held)).receive("Seoul", answer({ x })).state.entries).toEqual(kept);
    expect(replica(held).receive("Seoul", pull({ x })).sent).toEqual([
      { to: "Seoul", ...(wins ? answer({}, ["x"], 7) : answer(held, [], 7)) },
    ]);
  });

  it("is not exchanged if both have it, or if the caller did not name its key", () => {
    expect(replica({ ...held, y: version(1) }).receive("Seoul", pull({ ...held, z: version(1) })).sent).toEqual([
      { to: "Seoul", ...answer({}, ["z"], 7) },
    ]);
  });

  it("is numbered above every count that its writer has held or heard of", () => {
    const hearing = (...counts: number[]): Node =>
      counts.reduce((node, count) => node.receive("Seoul", pull({ x: version(count, "Seoul") })), replica(held));
    expect(
      [hearing(), hearing(1), hearing(5, 4), written(hearing(5))].map(
        (node) => written(node).state.entries["x"]?.count,
      ),
    ).toEqual([3, 3, 6, 7]);
  });

  it("that is written during a session is not overwritten by an older answer, and is the one pushed", () => {
    const after = written(written(pulling(replica({ ...held, y: version(1) })))).receive(
      "Seoul",
      answer({ x: version(3, "Seoul") }, ["x"]),
    );
    expect(after.sent).toEqual([
      { to: "Seoul", type: "Push", nth: 1, entries: { x: expect.objectContaining({ count: 4 }) } },
    ]);
  });
});

describe("a session", () => {
  const start = replica({ x: version(1) });

  it("connects, pulls and pushes under one timeout", () => {
    expect([dialling, pulling, pushing].flatMap((stage) => stage(start).sent)).toMatchObject(
      ["Connect", "Pull", "Push"].map((type) => ({ type, to: "Seoul", nth: 1 })),
    );
    expect(start.receive("Seoul", { type: "Connect", nth: 7 }).sent).toEqual([
      { to: "Seoul", type: "Connected", nth: 7 },
    ]);
    expect(dialling(start).timers).toEqual({ "give up": [10_000, 10_000] });
    for (const { state, timers } of [
      pushing(start).receive("Seoul", { type: "Taken", nth: 1 }),
      pulling(start).receive("Seoul", answer({})),
    ])
      expect([state.session, timers]).toEqual([null, { "give up": "cleared" }]);
  });

  it("accepts only the reply for its own number and stage", () => {
    const second = dialling(start).fire("give up");
    const replies = (nth: number): Message[] => [
      { type: "Connected", nth },
      answer({ x: version(9) }, [], nth),
      { type: "Taken", nth },
    ];
    for (const [at, stage] of [dialling, pulling, pushing].entries()) {
      const accepted = [...replies(1), ...replies(2)].filter(
        (reply) => !stage(second).receive("Seoul", reply).isIgnored,
      );
      expect(accepted).toEqual([replies(2)[at]]);
    }
  });

  it("skips the connection or the push without their rules", () => {
    expect(dialling(replica({}, {}, "dial")).sent).toMatchObject([{ type: "Pull" }]);
    expect(pushing(replica(start.state.entries, {}, "push")).sent).toEqual([]);
  });

  it("is lost in a crash, which spares the entries and the session's number", () =>
    expect(pulling(start).restart().state).toMatchObject({ session: null, nth: 1, entries: start.state.entries }));

  it("does not start during another, or beyond the limit", () => {
    const limited = replica({}, { writes: 1, meetings: 1 });
    expect(
      [limited, dialling(start), written(dialling(limited).fire("give up"))].map(({ requests }) => requests.length),
    ).toEqual([3, 1, 0]);
    expect(dialling(start).fire("next session").isIgnored).toBe(true);
  });
});

describe("the bandit", () => {
  const learner = replica({ x: version(1) }, { pause: 125 }).at(1000);
  const x = version(2);
  const pulled = (ms: number, entries: Entries): Node =>
    pulling(learner)
      .at(1000 + ms)
      .receive("Seoul", answer(entries));

  it.each([
    ["nothing for a session without news", pulled(1, {}), 0],
    ["nothing for a timeout", dialling(learner).fire("give up"), 0],
    ["0.25 for a slow pull", pulled(500, { x }), 0.25],
    ["0.05 more for several items", pulled(500, { x, y: x }), 0.3],
    ["0.1 more for a regional round trip", pulled(50, { x }), 0.35],
    ["0.2 more for a local one", pulled(1, { x }), 0.45],
    [
      "for a push as well, timed from the answer",
      pulling(learner)
        .at(1500)
        .receive("Seoul", answer({}, ["x"]))
        .receive("Seoul", { type: "Taken", nth: 1 }),
      0.7,
    ],
  ])("pays its peer %s", (_, { state }, reward) => {
    expect(state).toMatchObject({ worth: [0, expect.closeTo(reward)], called: [0, 1] });
  });

  it("calls a peer when its pause ends", () =>
    expect(learner.fire("next session").sent).toMatchObject([{ type: "Connect" }]));

  it("averages a peer's rewards", () =>
    expect(dialling(pulled(500, { x })).fire("give up").state).toMatchObject({ worth: [0, 0.125], called: [0, 2] }));

  it("pauses before each session", () =>
    expect([learner.restart(), pulled(1, {}), replica().restart()].map(({ timers }) => timers["next session"])).toEqual(
      [[125, 125], [125, 125], undefined],
    ));
});
