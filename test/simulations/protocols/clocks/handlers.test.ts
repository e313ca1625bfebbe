// Lamport's clock rules and his five rules for mutual exclusion, one message at a time.
import { describe, expect, it } from "vitest";
import { clocks } from "#simulations/index";
import type { ClocksNode, Message, Process, ProcessMessage, Request } from "#simulations/protocols/clocks/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<ClocksNode, Message, Request>;

const basic = {
  processes: 3,
  events: 9,
  requests: 2,
  askers: 16,
  calls: 1,
  headStart: 0,
  ties: "fixed",
  sparing: false,
};
/** P0 holds the resource at first. */
const process = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(clocks, self, { parameters: { ...basic, ...settings }, off });

const stateOf = ({ state }: Node): Process => state as Process;
const hears = (node: Node, from: number, type: ProcessMessage["type"], clock: number, vector: number[] = []): Node =>
  node.receive(`P${from}`, { type, clock, vector, process: from, past: { events: vector, turns: [] } } as Message);
const isGranted = (node: Node): boolean => stateOf(node).granted;
/** P1, which has requested the resource at time 5, after P0's release. */
const asking = (settings?: Values, ...off: string[]): Node =>
  hears(process("P1", settings, ...off), 0, "release", 3).request({ type: "ask" });

describe("a clock", () => {
  const atFive = (...off: string[]): Node => process("P1", {}, ...off).having({ clock: 5, vector: [2, 3, 4] });

  it("IR1: advances at each event, and stamps a message with the time of sending", () => {
    expect(atFive().request({ type: "act" }).state).toMatchObject({ clock: 6, vector: [2, 4, 4] });
    expect(atFive().request({ type: "write", to: "P2" }).sent).toMatchObject([
      { to: "P2", clock: 6, vector: [2, 4, 4] },
    ]);
    expect(stateOf(atFive("IR1").request({ type: "act" })).clock).toBe(5);
  });

  it.each(["message", "request", "acknowledgment", "release"] as const)(
    "IR2: passes the timestamp of each %s, and never goes back",
    (type) => {
      expect([1, 5, 6, 9].map((clock) => stateOf(hears(atFive(), 0, type, clock)).clock)).toEqual([6, 6, 7, 10]);
      expect(stateOf(hears(atFive("IR2"), 0, type, 9)).clock).toBe(6);
    },
  );

  it("merges vectors entry by entry", () => {
    expect([atFive(), atFive("merge")].map((node) => stateOf(hears(node, 0, "message", 9, [7, 1, 1])).vector)).toEqual([
      [7, 4, 4],
      [2, 4, 4],
    ]);
  });
});

describe("mutual exclusion", () => {
  it("rule 1: a request goes to every other process, and into the sender's queue", () => {
    expect(asking().sent).toMatchObject(["P0", "P2"].map((to) => ({ to, type: "request", clock: 5, process: 1 })));
    expect(stateOf(asking()).queue).toEqual([{ clock: 5, process: 1 }]);
  });

  it("rule 2: a request is acknowledged, unless a sparing process has sent its sender something later", () => {
    expect(hears(asking(), 2, "request", 4).sent).toMatchObject([{ to: "P2", type: "acknowledgment", clock: 6 }]);
    const sparing = process("P1", { sparing: true }).having({ clock: 4 }).request({ type: "write", to: "P2" });
    expect(
      [hears(sparing, 2, "request", 4), hears(sparing, 2, "request", 5), hears(sparing, 0, "request", 4)].map(
        ({ sent }) => sent.length,
      ),
    ).toEqual([0, 1, 1]);
  });

  it("rule 3: only the holder releases, once, and tells everyone", () => {
    const released = hears(process("P0"), 1, "request", 5).fire("use");
    expect(released.sent).toMatchObject(["P1", "P2"].map((to) => ({ to, type: "release", clock: 7 })));
    expect(released.state).toMatchObject({ granted: false, own: null, queue: [{ process: 1 }] });
    expect([released, asking()].map((node) => node.fire("use").isIgnored)).toEqual([true, true]);
  });

  it("rule 4: a release removes its sender's request, and no other", () => {
    const queued = hears(hears(asking(), 0, "request", 4), 2, "request", 2);
    expect(
      [queued, hears(queued, 0, "release", 9)].map((node) => stateOf(node).queue.map(({ clock }) => clock)),
    ).toEqual([
      [2, 4, 5],
      [2, 5],
    ]);
  });

  it.each([
    [2, 4, false],
    [0, 5, false],
    [2, 5, true],
    [0, 6, true],
  ])("rule 5(i): P1's request at 5 precedes P%i's at %i: %s", (rival, clock, isFirst) => {
    const answered = hears(
      hears(hears(asking(), rival, "request", clock), 0, "acknowledgment", 8),
      2,
      "acknowledgment",
      8,
    );
    expect([answered, hears(answered, rival, "release", 9)].map(isGranted)).toEqual([isFirst, true]);
  });

  it.each([3, 4, 5])("rule 5(ii): among %i processes, every other one must have sent something later", (processes) => {
    const short = [2, 2, 3, 4]
      .filter((from) => from < processes)
      .reduce((node, from) => hears(node, from, "acknowledgment", 6), asking({ processes }));
    expect([short, hears(short, 0, "message", 5), hears(short, 0, "message", 6)].map(isGranted)).toEqual([
      false,
      false,
      true,
    ]);
    expect(hears(short, 0, "message", 6).timers).toEqual({ use: [20, 20] });
    expect(isGranted(asking({ processes }, "rule-5ii"))).toBe(true);
  });

  it("P0's initial request blocks the others until it is released, and a message does not prolong its hold", () => {
    expect(isGranted(process("P1", {}, "rule-5ii").request({ type: "ask" }))).toBe(false);
    expect(
      [process("P0").restart(), process("P1").restart(), hears(process("P0"), 1, "request", 1)].map(
        ({ timers }) => timers,
      ),
    ).toEqual([{ use: [20, 20] }, {}, {}]);
  });

  it("an overtaken message does not undo what was heard", () =>
    expect(isGranted(hears(hears(hears(asking(), 2, "message", 8), 2, "message", 1), 0, "message", 8))).toBe(true));

  it("a process has one request at a time, within its limits", () => {
    const offered = ({ requests }: Node): string => [...new Set(requests.map(({ type }) => type))].join();
    const quiet = { events: 0, requests: 1 };
    const served = asking(quiet, "rule-5ii").fire("use");
    expect(
      [process("P1"), asking({ events: 0 }), process("P0", quiet), process("P1", { ...quiet, askers: 1 }), served].map(
        offered,
      ),
    ).toEqual(["act,write,ask", "call", "", "", ""]);
    expect(
      offered(
        asking({ events: 2 })
          .request({ type: "act" })
          .request({ type: "write", to: "P0" })
          .request({ type: "call", to: "P0" }),
      ),
    ).toBe("");
  });
});

describe("a telephone call", () => {
  const { to: _, ...call } = asking().request({ type: "call", to: "P2" }).sent[0]!;

  it("is relayed to the friend, whose request is later only if the timestamp is passed on", () => {
    expect(process("phone").receive("P1", call).sent).toMatchObject([{ to: "P2" }]);
    expect(
      [process("P2"), process("P2", {}, "by-hand")].map((node) => stateOf(node.receive("phone", call)).own?.clock),
    ).toEqual([6, 1]);
  });

  it("starts no second request, and none beyond the limit", () => {
    for (const node of [process("P2").receive("phone", call), process("P2", { askers: 1 })])
      expect(node.receive("phone", call).isIgnored).toBe(true);
  });
});
