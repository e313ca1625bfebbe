// Lamport's rules for physical clocks, one message at a time.
import { describe, expect, it } from "vitest";
import { physicalClocks } from "#simulations/index";
import type { Message, Process, Request } from "#simulations/protocols/physical-clocks/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<Process, Message, Request>;

const basic = {
  processes: 3,
  apart: 50,
  drift: 200,
  every: 1000,
  least: 10,
  spread: 1,
  messages: 2,
  events: 1,
  calls: 2,
};
/** P1 at true time 100, when its clock shows 125. */
const process = (settings: Values = {}, ...off: string[]): Node =>
  loneNode(physicalClocks, "P1", { parameters: { ...basic, ...settings }, off }).at(100);
const clockAfter = (node: Node, stamp: number, type: Message["type"] = "time"): number =>
  100 + node.receive("P0", { type, stamp }).state.ahead;

describe("IR2′", () => {
  it("sets a slow clock to the message's timestamp plus the least delay", () => {
    expect([116, 200].map((stamp) => clockAfter(process(), stamp))).toEqual([126, 210]);
    expect(clockAfter(process({}, "forward"), 200)).toBe(125);
  });

  it("never sets a clock back for a late message", () => {
    expect([process(), process({}, "never-back")].map((node) => clockAfter(node, 114))).toEqual([125, 124]);
  });

  it("refuses, if asked to, a time that is more than five minutes ahead", () => {
    expect([300_115, 300_116].map((stamp) => clockAfter(process({ refuse: true }), stamp))).toEqual([300_125, 125]);
    expect(clockAfter(process(), 300_116)).toBe(300_126);
  });

  it("sends the clock's own reading, to the neighbours, as often as the settings allow", () => {
    const first = process({ processes: 5, apart: 40, links: "line" }).fire("send");
    expect(first.sent).toEqual(["P0", "P2"].map((to) => ({ to, type: "time", stamp: 130 })));
    expect(process({ processes: 5 }).fire("send").sent).toHaveLength(4);
    const last = first.fire("send");
    expect([first, first.restart(), last, last.restart()].map(({ timers }) => timers["send"])).toEqual([
      [1000, 1000],
      [1000, 1000],
      undefined,
      undefined,
    ]);
  });
});

describe("a telephone call", () => {
  const calling = (settings?: Values, ...off: string[]): Node =>
    process(settings, ...off).request({ type: "call", to: "P2" });
  const call = { to: "P2", type: "call", stamp: 125 };

  it.each<[Values, number]>([
    [{ apart: 900 }, 900],
    [{}, 201],
    [{ processes: 4, links: "line" }, 603],
  ])("with %j outlasts a skew of %i, however the clocks drift", (settings, skew) => {
    const duration = expect.closeTo((skew * 1.1) / 0.9);
    expect(calling({ drift: 100_000, ...settings })).toMatchObject({
      sent: [],
      timers: { call: [duration, duration] },
    });
  });

  it("is not cut short by a restart, and arrives once", () => {
    const early = calling().at(150).restart();
    for (const node of [early, early.fire("call")]) expect([node.sent, "call" in node.timers]).toEqual([[], true]);
    const over = early.at(151).fire("call");
    expect([over.sent, over.fire("call").sent]).toEqual([[call], []]);
  });

  it("is instant without the rule", () => expect(calling({}, "strong").sent).toEqual([call]));

  it("sets no clock, because it is outside the system", () => expect(clockAfter(process(), 200, "call")).toBe(125));

  it("is offered one at a time, within the limits", () => {
    const spent = calling({ calls: 1 }, "strong").request({ type: "act" });
    expect([process(), calling(), spent].map(({ requests }) => requests.length)).toEqual([3, 1, 0]);
  });
});
