// gRPC's retries, hedging, throttling, flow control and GOAWAY, one frame at a time.
import { describe, expect, it } from "vitest";
import { grpc } from "#simulations/index";
import type { Client, GrpcNode, Message, Request, Server, Status } from "#simulations/protocols/grpc/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<GrpcNode, Message, Request>;

const basic = { kind: "unary", calls: 1, attempts: 3, window: 2, work: 150, deadline: 400, hedge: 0, tokens: 0 };
const node = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(grpc, self, { parameters: { ...basic, ...settings }, off });

/** A client whose first attempt is on stream 1. */
const calling = (settings?: Values, ...off: string[]): Node =>
  node("Client", settings, ...off).request({ type: "call" });
const headers = (stream: number, says: Status | "request" | "answer", payment = 0): Message => ({
  type: "HEADERS",
  stream,
  says,
  payment,
});
const data = (stream: number, last = false): Message => ({ type: "DATA", stream, text: "line", last });
const hears = (client: Node, ...messages: Message[]): Node =>
  messages.reduce((each, message) => each.receive("Server", message), client);
const fails = (client: Node, ...streams: number[]): Node =>
  hears(client, ...streams.map((stream) => headers(stream, "UNAVAILABLE")));
const callOf = ({ state }: Node) => (state as Client).calls.at(-1)!;
const frames = ({ sent }: Node): string =>
  sent.map((frame) => `${frame.type === "HEADERS" ? frame.says : frame.type} ${frame.stream}`).join(", ");
const offered = ({ requests }: Node): string => requests.map(({ type }) => type).join();

describe("a call", () => {
  it("is retried on a new odd stream, until it has used its attempts", () => {
    expect(frames(fails(calling(), 1))).toBe("request 3, DATA 3");
    expect(frames(fails(calling(), 1, 3))).toBe("request 5, DATA 5");
    const spent = fails(calling(), 1, 3, 5);
    expect([frames(spent), callOf(spent).told]).toEqual(["", ["UNAVAILABLE"]]);
  });

  it("ignores the frames of an attempt that it has given up", () => {
    for (const late of [headers(1, "UNAVAILABLE"), headers(1, "OK"), data(1)])
      expect(hears(fails(calling(), 1), late).isIgnored).toBe(true);
  });

  it("has one deadline for all its attempts", () => {
    expect(calling().timers).toEqual({ deadline: [400, 400] });
    expect(fails(calling(), 1).timers).toEqual({});
    expect(fails(calling({}, "oneDeadline"), 1).timers).toEqual({ deadline: [400, 400] });
  });

  it("is not retried once the response has begun", () => {
    const broken = (...off: string[]) => fails(hears(calling({}, ...off), headers(1, "answer")), 1);
    expect([frames(broken()), callOf(broken()).told]).toEqual(["", ["UNAVAILABLE"]]);
    expect(frames(broken("commit"))).toBe("request 3, DATA 3");
  });

  it("resets its streams if it is cancelled or runs out of time, but not if it succeeds", () => {
    const endings = [
      calling().request({ type: "cancel" }),
      calling().fire("deadline"),
      hears(calling(), headers(1, "OK")),
    ];
    expect(endings.map(frames)).toEqual(["RST_STREAM 1", "RST_STREAM 1", ""]);
    expect(endings.flatMap((each) => callOf(each).told)).toEqual(["CANCELLED", "DEADLINE_EXCEEDED", "OK"]);
    for (const { timers } of endings) expect(timers).toEqual({ deadline: "cleared" });
  });

  it("keeps its first outcome, whatever arrives later", () => {
    const ended = calling({ kind: "both", tokens: 10 }).fire("deadline");
    for (const late of [
      headers(1, "OK"),
      headers(1, "UNAVAILABLE"),
      data(1),
      { type: "WINDOW_UPDATE", stream: 1 } as const,
    ])
      expect(hears(ended, late).isIgnored).toBe(true);
    expect(ended.fire("copy").isIgnored).toBe(true);
    expect(callOf(hears(calling({}, "status").fire("deadline"), headers(1, "OK"))).told).toHaveLength(2);
  });

  it("keeps its payment's number when the user tries again, which is offered only after a failure", () => {
    const failed = calling({ calls: 2 }).fire("deadline");
    expect([calling(), failed, hears(calling(), headers(1, "OK"))].map(offered)).toEqual(["cancel", "call,again", ""]);
    expect(failed.request({ type: "again" }).sent[0]).toMatchObject({ payment: 0 });
    expect(failed.request({ type: "call" }).sent[0]).toMatchObject({ payment: 1 });
    expect(offered(calling().fire("deadline").request({ type: "again" }).fire("deadline"))).toBe("");
  });

  it("sends no more than the window allows, and marks only its last message", () => {
    const update = { type: "WINDOW_UPDATE", stream: 1 } as const;
    const narrow = calling({ kind: "client", window: 1 });
    expect(frames(narrow)).toBe("request 1, DATA 1");
    expect(hears(narrow, update).sent).toMatchObject([{ text: "part 2", last: false }]);
    expect(hears(narrow, update, update).sent).toMatchObject([{ text: "part 3", last: true }]);
    expect(hears(narrow, update, update, update).sent).toEqual([]);
    expect(calling({ kind: "client", window: 1 }, "window").sent).toHaveLength(4);
  });
});

describe("throttling", () => {
  const holding = (tokens: number, ...off: string[]): Node =>
    calling({ tokens: 10, hedge: 50 }, ...off).having({ tokens });

  it.each([
    ["a success earns a tenth of a token", 7, "OK", 7.1],
    ["the tokens never exceed their maximum", 10, "OK", 10],
    ["a failure costs one token", 7, "UNAVAILABLE", 6],
    ["the tokens never fall below zero", 0.5, "UNAVAILABLE", 0],
    ["a cancellation neither earns nor costs", 7, "CANCELLED", 7],
  ] as const)("%s", (_, before, status, tokens) => {
    expect(hears(holding(before), headers(1, status)).state).toMatchObject({ tokens });
  });

  it("starts with a full bucket, and has none if it is off", () => {
    expect([calling({ tokens: 10 }), hears(calling(), headers(1, "OK"))].map(({ state }) => state)).toMatchObject([
      { tokens: 10 },
      { tokens: null },
    ]);
  });

  it("allows a retry only if more than half of the tokens are left after the failure", () => {
    expect([holding(6.1), holding(6), holding(6, "throttle")].map((each) => fails(each, 1).sent.length > 0)).toEqual([
      true,
      false,
      true,
    ]);
  });

  it("allows a hedge only with more than half of the tokens", () => {
    expect([holding(5.1), holding(5), holding(5, "throttle")].map((each) => each.fire("copy").sent.length > 0)).toEqual(
      [true, false, true],
    );
  });
});

describe("hedging", () => {
  const hedged = (attempts = 3, ...off: string[]): Node => calling({ hedge: 50, attempts }, ...off).fire("copy");

  it("sends a copy after each delay, up to the limit on attempts", () => {
    expect([frames(hedged()), hedged().timers]).toEqual(["request 3, DATA 3", { copy: [50, 50] }]);
    expect(hedged().fire("copy").timers).toEqual({});
  });

  it.each([
    [1, 3],
    [3, 1],
  ])("commits to stream %i if it answers first, and cancels stream %i", (winner, loser) => {
    const committed = hears(hedged(), headers(winner, "answer"));
    expect([frames(committed), committed.timers]).toEqual([`RST_STREAM ${loser}`, { copy: "cleared" }]);
    expect(callOf(hears(committed, data(loser), data(winner))).answers).toHaveLength(1);
    expect(frames(hears(hedged(3, "first"), headers(winner, "answer")))).toBe("");
  });

  it("fails only when its last open attempt does", () => {
    expect(callOf(fails(hedged(2), 1)).told).toEqual([]);
    expect(callOf(fails(hedged(2), 1, 3)).told).toEqual(["UNAVAILABLE"]);
  });

  it("cancels every copy at the deadline", () => {
    const expired = hedged().fire("deadline");
    expect([frames(expired), expired.timers["copy"]]).toEqual(["RST_STREAM 1, RST_STREAM 3", "cleared"]);
  });
});

const server = (settings?: Values, ...off: string[]): Node => node("Server", settings, ...off);
const asked = (before: Node, stream: number, payment = 0): Node =>
  before.receive("Client", headers(stream, "request", payment)).receive("Client", data(stream, true));
const served = (before: Node, stream: number, payment = 0): Node =>
  asked(before, stream, payment).fire(`work ${stream}`);
const paid = ({ state }: Node): readonly number[] => (state as Server).paid;

describe("the server", () => {
  it("charges once for each payment, even if two attempts are open together", () => {
    expect(paid(served(served(server(), 1), 3))).toEqual([1]);
    expect(paid(served(asked(server(), 1), 3).fire("work 1"))).toEqual([1]);
    expect(paid(served(served(server({ calls: 2 }), 1), 3, 1))).toEqual([1, 1]);
    expect(paid(served(served(server({}, "number"), 1), 3))).toEqual([2]);
  });

  it("charges no other payment", () => expect(paid(served(server({ calls: 2 }), 1, 1))).toEqual([0, 1]));

  it("is slow only on its first stream, and answers a recognised retry at once", () => {
    const busy = server({ busy: 100 });
    expect([asked(busy, 1), asked(busy, 3), asked(served(busy, 1), 3)].map(({ timers }) => timers)).toEqual([
      { "work 1": [250, 250] },
      { "work 3": [150, 150] },
      { "work 3": [1, 1] },
    ]);
  });

  it("reopens the window, and does not start work, until the request is whole", () => {
    const reading = server().receive("Client", headers(1, "request")).receive("Client", data(1));
    expect([frames(reading), reading.timers]).toEqual(["WINDOW_UPDATE 1", {}]);
  });

  it("sends its headers first, and its status after the last message", () => {
    const first = served(server({ kind: "server" }), 1);
    const last = first.fire("work 1").fire("work 1");
    expect([first, first.fire("work 1"), last].map(frames)).toEqual(["answer 1, DATA 1", "DATA 1", "DATA 1, OK 1"]);
    expect([Object.keys(first.timers), offered(first), offered(last)]).toEqual([["work 1"], "fail", ""]);
  });

  it("abandons a stream that is reset or fails, and no other", () => {
    const both = asked(asked(server(), 1), 3);
    expect(frames(both.request({ type: "fail" }))).toBe("UNAVAILABLE 1");
    for (const after of [both.receive("Client", { type: "RST_STREAM", stream: 1 }), both.request({ type: "fail" })]) {
      expect(after.timers).toEqual({ "work 1": "cleared" });
      expect([after.fire("work 1").isIgnored, after.receive("Client", data(1)).isIgnored]).toEqual([true, true]);
      expect(paid(after.fire("work 3"))).toEqual([1]);
    }
  });
});

describe("GOAWAY", () => {
  it("names the last stream that the server began, which it finishes while it refuses later ones", () => {
    const leaving = asked(server({ leaves: true }), 1).request({ type: "leave" });
    expect([frames(leaving), offered(leaving), paid(leaving.fire("work 1"))]).toEqual(["GOAWAY 1", "fail", [1]]);
    expect(paid(served(leaving, 3))).toEqual([0]);
    expect(paid(served(leaving.receive("Client", { type: "SETTINGS", stream: 0 }), 3))).toEqual([1]);
  });

  it("makes the client resend only an open call that was never started, without using up an attempt", () => {
    const told = (stream: number, client = calling()): Node => hears(client, { type: "GOAWAY", stream });
    expect(frames(told(0))).toBe("SETTINGS 0, request 3, DATA 3");
    expect(callOf(told(0))).toMatchObject({ made: 1, attempts: [{ stream: 3 }] });
    expect([told(1), told(0, calling().fire("deadline"))].map(frames)).toEqual(["SETTINGS 0", "SETTINGS 0"]);
    expect(frames(told(1, calling({}, "last")))).toContain("request 3");
  });
});
