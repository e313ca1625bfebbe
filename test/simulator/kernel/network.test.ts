import { describe, expect, it } from "vitest";
import { ChoiceSource } from "#simulator/kernel/choice-source";
import type { Choose } from "#simulator/kernel/model";
import { pingModel, type Go } from "./ping";
import type { NetAction } from "#simulator/kernel/world";

/** Returns a `Choose` that replays recorded choices. */
function replayingChoose(recorded: readonly number[]): Choose {
  const choices = new ChoiceSource({ seed: 0, steps: 0 });
  choices.beginStep(recorded);
  return choices.pick;
}

const model = pingModel({ crash: 1, drop: 1, duplicate: 1, cut: 1 });
const first = () => replayingChoose([0]);
const act = (world: typeof model.init, ...actions: NetAction<Go>[]) =>
  actions.reduce((at, action) => model.next(at, action, first(), 0), world);

const asked = act(model.init, { type: "input", node: "A", input: "go" });

describe("network model", () => {
  it("delivers a message to its recipient and sends the reply", () => {
    const answered = model.apply(asked, { type: "deliver", packet: 0 }, first(), 0);
    expect(answered.node).toBe("B");
    expect(answered.world.nodes["B"]?.state.heard).toBe(1);
    expect(answered.sent).toEqual([{ id: 1, from: "B", to: "A", message: { type: "pong" } }]);
  });

  it("enables deliveries, timers, inputs and the faults that the budget allows", () => {
    const kinds = model.enabled(asked).map(({ type }) => type);
    expect(new Set(kinds)).toEqual(new Set(["deliver", "fire", "input", "crash", "drop", "duplicate", "cut"]));
  });

  it("orders enabled actions deterministically, with faults last", () => {
    const kinds = model.enabled(asked).map(({ type }) => type);
    expect(kinds.lastIndexOf("input")).toBeLessThan(kinds.indexOf("crash"));
    expect(model.enabled(structuredClone(asked))).toEqual(model.enabled(asked));
  });

  it("removes a dropped message and spends the budget", () => {
    const lost = act(asked, { type: "drop", packet: 0 });
    expect(lost.packets).toEqual([]);
    expect(model.enabled(lost).some(({ type }) => type === "drop")).toBe(false);
    expect(() => act(lost, { type: "drop", packet: 0 })).toThrow("this message is not in flight");
  });

  it("takes a fault beyond the budget, but does not enable it", () => {
    const crashed = act(asked, { type: "crash", node: "B" });
    expect(model.enabled(crashed).map(({ type }) => type)).not.toContain("crash");
    const twice = act(crashed, { type: "crash", node: "C" });
    expect([twice.nodes["C"]?.up, twice.budget.crash]).toEqual([false, 0]);
  });

  it("gives a duplicated message a new id", () => {
    const doubled = act(asked, { type: "duplicate", packet: 0 }, { type: "deliver", packet: 0 });
    expect(doubled.packets.map(({ id, to }) => [id, to])).toEqual([
      [1, "B"],
      [2, "A"],
    ]);
  });

  it("applies `recover` to a crashed node, clears its timers and holds its messages until it restarts", () => {
    const away = act(asked, { type: "crash", node: "A" });
    expect(away.nodes["A"]).toEqual({ up: false, state: { sent: 1, heard: 0, note: "recovered" } });
    expect(away.timers).toEqual([]);
    const toB = act(away, { type: "deliver", packet: 0 });
    expect(model.enabled(toB).some(({ type }) => type === "deliver")).toBe(false);
    const back = act(toB, { type: "restart", node: "A" });
    expect(model.enabled(back)).toContainEqual({ type: "deliver", packet: 1 });
  });

  it("holds messages on a cut link until it is healed, with the endpoints in either order", () => {
    const cut = act(asked, { type: "cut", link: ["A", "B"] });
    expect(model.enabled(cut).some(({ type }) => type === "deliver")).toBe(false);
    expect(() => act(cut, { type: "deliver", packet: 0 })).toThrow("B cannot receive this message now.");
    const healed = act(cut, { type: "heal", link: ["B", "A"] });
    expect(model.enabled(healed)).toContainEqual({ type: "deliver", packet: 0 });
  });

  it("allows reordering only on channels that are not FIFO", () => {
    const asks: NetAction<Go> = { type: "input", node: "A", input: "go" };
    const fifo = pingModel({}, "fifo");
    const twice = fifo.next(fifo.next(fifo.init, asks, first(), 0), asks, first(), 0);
    const deliveries = (of: typeof model) => of.enabled(twice).filter(({ type }) => type === "deliver");
    expect(deliveries(fifo)).toEqual([{ type: "deliver", packet: 0 }]);
    expect(deliveries(model)).toHaveLength(2);
    expect(() => fifo.next(twice, { type: "deliver", packet: 1 }, first(), 0)).toThrow(
      "cannot receive this message now.",
    );
  });

  it("leaves the world unchanged when a message is delayed", () => {
    expect(act(asked, { type: "delay", packet: 0, by: 5 })).toBe(asked);
  });
});
