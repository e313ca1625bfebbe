// The store's writes, read policies, session tokens and retries, one message at a time.
import { describe, expect, it } from "vitest";
import { consistency } from "#simulations/index";
import type { Message, Request, StoreNode, Version } from "#simulations/protocols/consistency/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<StoreNode, Message, Request>;

const basic = { nodes: 5, reads: "leader", story: "law", operations: 9, unasked: 0, pace: 0, retries: true };
/** R1 leads, and R2 is nearest to Ann. */
const node = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(consistency, self, { parameters: { ...basic, ...settings }, off });

const version = (number: number, writer = "R1"): Version => ({ value: `v${number}`, number, writer });
const write = (nth: number, type: "write" | "take" = "write"): Message => ({
  type: "Decide",
  nth,
  wish: { type, value: `v${nth}` },
});
const answer = (nth: number, number: number, refused = false): Message => ({
  type: "Answer",
  nth,
  version: version(number),
  refused,
});
const copy = (number: number, writer?: string): Message => ({ type: "Copy", version: version(number, writer) });
const copied = (number: number): Message => ({ type: "Copied", number });
const reading = (client: Node): Node => client.request({ type: "read" });
const recipients = ({ sent }: Node): string => sent.map(({ to }) => to).join();
const outputs = ({ recorded }: Node) => recorded.flatMap((event) => (event.type === "answer" ? [event.output] : []));

describe("the leader", () => {
  const writing = (settings?: Values, ...off: string[]): Node => node("R1", settings, ...off).receive("Ann", write(1));

  it("answers a write once, when a majority has it", () => {
    expect(writing().sent).toEqual(["R2", "R3"].map((to) => ({ to, ...copy(1) })));
    const done = writing().receive("R2", copied(1));
    expect([done.sent, done.receive("R3", copied(1)).sent]).toEqual([[{ to: "Ann", ...answer(1, 1) }], []]);
    expect(recipients(writing({}, "majority"))).toBe("R2,R3,Ann");
  });

  it("takes an acknowledgement to cover earlier versions, but not later ones", () => {
    const two = writing().receive("Ben", write(1));
    expect([1, 2].map((number) => recipients(two.receive("R2", copied(number))))).toEqual(["Ann", "Ann,Ben"]);
  });

  it("applies a repeated write once, and repeats only the answer to a client's latest", () => {
    expect(writing().receive("Ann", write(1)).isIgnored).toBe(true);
    const second = writing().receive("Ann", write(2));
    expect(second.receive("R2", copied(1)).receive("Ann", write(2)).isIgnored).toBe(true);
    const done = second.receive("R2", copied(2));
    expect([1, 2].map((nth) => done.receive("Ann", write(nth)).sent)).toEqual([[], [{ to: "Ann", ...answer(2, 2) }]]);
  });

  it("resends its latest version to each replica that has not acknowledged it", () => {
    const waiting = writing().receive("Ann", write(2)).receive("R2", copied(2)).receive("R3", copied(1));
    expect(waiting.fire("retry").sent).toEqual([{ to: "R3", ...copy(2) }]);
    expect(
      [waiting, waiting.fire("retry"), waiting.receive("R3", copied(2))].map(({ timers }) => timers["retry"]),
    ).toEqual([[500, 500], [500, 500], "cleared"]);
  });

  it("gives a seat to the first taker only", () => {
    expect(node("R1").receive("Ann", write(1, "take")).receive("Ben", write(2, "take")).sent).toEqual([
      { to: "Ben", ...answer(2, 1, true) },
    ]);
  });

  it("logs a read as a new version of the same value", () => {
    expect(writing().receive("Ben", { type: "Decide", nth: 1, wish: { type: "read" } }).state).toMatchObject({
      copy: { value: "v1", number: 2 },
    });
  });

  it("passes versions on in order at its pace, even after a restart", () => {
    const one = writing({ pace: 40 });
    const two = one.receive("Ann", write(2));
    const steps = [one, two, two.restart(), two.fire("pass on"), two.fire("pass on").fire("pass on")];
    expect(steps.map(({ timers }) => "pass on" in timers)).toEqual([true, false, true, true, false]);
    expect(steps.map(({ sent }) => sent[0])).toMatchObject([undefined, undefined, undefined, copy(1), copy(2)]);
  });
});

describe("a follower", () => {
  const follower = node("R2").receive("R1", copy(2));

  it("keeps the later version, breaks a tie by the writer, and acknowledges what it was sent", () => {
    expect(follower.receive("R1", copy(1))).toMatchObject({ state: { copy: version(2) }, sent: [copied(1)] });
    expect(follower.receive("R3", copy(2, "R3")).receive("R1", copy(2)).state).toMatchObject({
      copy: version(2, "R3"),
    });
  });

  it("queues a repeated read once", () => {
    const read = { type: "Read", nth: 1, after: 3 } as const;
    expect(follower.receive("Ann", read).receive("Ann", read).isIgnored).toBe(true);
  });

  it("holds a read until it has the version in the session token, and answers once", () => {
    const asked = (after: number): Node => follower.receive("Ann", { type: "Read", nth: 1, after });
    const behind = asked(4).receive("R1", copy(3));
    const current = behind.receive("R1", copy(4));
    expect([asked(2), asked(3), behind, current, current.receive("R1", copy(5))].map(recipients)).toEqual([
      "Ann",
      "",
      "R1",
      "R1,Ann",
      "R1",
    ]);
    expect(current.sent[1]).toMatchObject(answer(1, 4));
  });
});

describe("a client", () => {
  it.each([
    ["log", "Decide", "R1", "R1"],
    ["leader", "Read", "R1", "R1"],
    ["quorum", "Read", "R1,R2,R3", "R1,R2,R3"],
    ["own", "Read", "R2", "R2"],
    ["another", "Read", "R2", "R3"],
    ["session", "Read", "R2", "R3"],
  ])("with the policy “%s” sends %s to %s and then %s, and writes to the leader", (reads, type, first, second) => {
    const ann = node("Ann", { reads });
    expect(
      [reading(ann), reading(ann.having({ nth: 1 })), ann.request({ type: "write", value: "v" })].map(recipients),
    ).toEqual([first, second, "R1"]);
    expect(reading(ann).sent[0]?.type).toBe(type);
  });

  it.each([
    [1, 2],
    [2, 1],
  ])("reads the newer of versions %i and %i from two different replicas", (first, second) => {
    const short = reading(node("Ann", { reads: "quorum" })).receive("R1", answer(1, first));
    const done = short.receive("R2", answer(1, second));
    expect([short, short.receive("R1", answer(1, first)), done, done.receive("R3", answer(1, 3))].map(outputs)).toEqual(
      [[], [], ["v2"], []],
    );
    expect(done.timers).toEqual({ retry: "cleared" });
  });

  it.each([true, false])("ignores the answer to an earlier operation (retries: %s)", (retries) => {
    const done = reading(node("Ann", { retries })).receive("R1", answer(1, 1));
    for (const each of [done, reading(done)]) expect(each.receive("R1", answer(1, 1)).isIgnored).toBe(true);
  });

  it("carries the highest version that it has seen or been told of", () => {
    const informed = (reads: string, ...off: string[]): Node =>
      reading(node("Ann", { reads }, ...off))
        .receive("Ben", { type: "Told", number: 5 })
        .receive("R2", answer(1, 3))
        .receive("Ben", { type: "Told", number: 4 });
    expect(
      [informed("session"), informed("session", "carryNumber"), informed("own")].flatMap((each) => reading(each).sent),
    ).toMatchObject([{ after: 5 }, { after: 0 }, { after: 0 }]);
    expect(informed("session").request({ type: "tell", friend: "Ben" }).sent).toEqual([
      { to: "Ben", type: "Told", number: 5 },
    ]);
    expect(node("Ann").request({ type: "write", value: "v" }).receive("R1", answer(1, 6)).state).toMatchObject({
      seen: 6,
    });
  });

  it("records each call, and needs one answer to a write even if it reads from a quorum", () => {
    const ann = node("Ann", { reads: "quorum" });
    const writing = ann.request({ type: "write", value: "v" });
    expect(
      [reading(ann), writing, ann.request({ type: "take", value: "v" })].flatMap(({ recorded }) => recorded),
    ).toMatchObject([
      { kind: "read", input: null },
      { kind: "write", input: "v" },
      { kind: "cas", input: [null, "v"] },
    ]);
    expect([writing.sent[0]?.type, outputs(writing.receive("R1", answer(1, 1)))]).toEqual(["Decide", [null]]);
  });

  it("learns whether it got the seat", () => {
    const taking = node("Ann", { story: "seat" }).request({ type: "take", value: "Ann" });
    expect([false, true].flatMap((refused) => outputs(taking.receive("R1", answer(1, 1, refused))))).toEqual([
      true,
      false,
    ]);
  });

  it("has one operation open at a time, within its limit", () => {
    const last = node("Ann", { operations: 1 });
    expect(
      [last, reading(node("Ann")), reading(last).receive("R1", answer(1, 1))].map(({ requests }) => requests.length),
    ).toEqual([2, 0, 0]);
    expect(reading(last).fire("next").isIgnored).toBe(true);
  });
});
