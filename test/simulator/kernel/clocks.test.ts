// Node clocks with skew and drift, and the timers that they drive.
import { describe, expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { readClock } from "#simulator/kernel/clocks";
import { networkModel } from "#simulator/kernel/network";
import type { NetAction } from "#simulator/kernel/world";
import type { Protocol } from "#simulator/kernel/protocol";
import { Recording, replay, traceHash } from "#simulator/kernel/recording";
import { zeroFaultRates, type Timing } from "#simulator/kernel/timing";

interface Watch {
  readonly read: readonly number[];
}

/** On input, a node reads its clock and sets a 10-unit timer. When the timer fires, it reads the clock again. */
const watch: Protocol<Watch, never, "read"> = {
  init: () => ({ read: [] }),
  inputs: () => ["read"],
  on: ({ read }, event, { now }) =>
    event.type === "start"
      ? [{ read }]
      : event.type === "input"
        ? [{ read: [...read, now] }, { type: "setTimer", timer: "ten", after: [10, 10] }]
        : [{ read: [...read, now] }],
};

const model = networkModel({
  protocol: watch,
  nodes: ["A", "B"],
  budget: { skew: 2, drift: 2 },
  properties: [],
  readsClocks: true,
});
const timing: Timing<"read"> = { latency: { kind: "constant", each: 1 }, faults: zeroFaultRates, plan: [] };
type Act = readonly [action: NetAction<"read">, at: number];

function run(acts: readonly Act[], how: Timing<"read"> = timing): Recording<Watch, never, "read"> {
  const recording = new Recording(model, how, 5);
  for (const [action, at] of acts) recording.append({ action, at });
  return simulate(recording, chooseBySeed, 40);
}

const readings = (recording: Recording<Watch, never, "read">, node: string): readonly number[] =>
  recording.last.nodes[node]!.state.read;
const read: NetAction<"read"> = { type: "input", node: "A", input: "read" };

describe("a node's clock", () => {
  it("shows real time without skew or drift", () => {
    expect(readings(run([[read, 3]]), "A")).toEqual([3, 13]);
  });

  it("reads ahead after a skew, without affecting timers or other nodes", () => {
    const recording = run([
      [{ type: "skew", node: "A", by: 100 }, 2],
      [read, 3],
      [{ type: "input", node: "B", input: "read" }, 3],
    ]);
    expect([readings(recording, "A"), readings(recording, "B")]).toEqual([
      [103, 113],
      [3, 13],
    ]);
    expect(recording.events.map(({ at }) => at)).toEqual([2, 3, 3, 13, 13]);
  });

  it("fires timers in half the time at double the rate", () => {
    const recording = run([
      [{ type: "drift", node: "A", rate: 2 }, 4],
      [read, 5],
    ]);
    expect(readings(recording, "A")).toEqual([6, 16]);
    expect(recording.events.at(-1)).toMatchObject({ at: 10, clock: 16 });
  });

  it("applies a change of rate to the remainder of a running timer", () => {
    const recording = run([
      [read, 0],
      [{ type: "drift", node: "A", rate: 0.5 }, 4],
    ]);
    expect(recording.events.at(-1)).toMatchObject({ action: { type: "fire" }, at: 16, clock: 10 });
  });

  it("keeps what it has gained when its rate changes again", () => {
    const recording = run([
      [{ type: "drift", node: "A", rate: 2 }, 0],
      [{ type: "drift", node: "A", rate: 1 }, 5],
      [read, 6],
    ]);
    expect(readings(recording, "A")).toEqual([11, 21]);
  });

  it("is not part of the world, so skew and drift change only the fault budget", () => {
    const recording = run([
      [{ type: "skew", node: "A", by: 5 }, 0],
      [{ type: "drift", node: "B", rate: 3 }, 0],
    ]);
    expect(recording.worlds[2]).toEqual({
      ...recording.worlds[0],
      budget: { ...model.init.budget, skew: 1, drift: 1 },
    });
    expect(readClock(recording.schedule.clocks["B"]!, 7)).toBe(21);
  });

  it("rejects a rate of zero and an unknown node", () => {
    expect(() => run([[{ type: "drift", node: "A", rate: 0 }, 0]])).toThrow("a clock's speed must be positive");
    expect(() => run([[{ type: "skew", node: "C", by: 1 }, 0]])).toThrow("there is no node C");
  });

  it("starts with a seeded skew and drift within the configured bounds", () => {
    const wrong = { ...timing, clocks: { skew: 10, drift: 0.01 } };
    const clocks = Array.from({ length: 200 }, (_, seed) => new Recording(model, wrong, seed).schedule.clocks["A"]!);
    expect(Math.max(...clocks.map(({ shown }) => Math.abs(shown)))).toBeLessThanOrEqual(10);
    expect(Math.max(...clocks.map(({ shown }) => Math.abs(shown)))).toBeGreaterThan(9);
    expect(Math.max(...clocks.map(({ rate }) => Math.abs(rate - 1)))).toBeGreaterThan(0.009);
    expect(readings(run([[read, 3]], wrong), "A")).not.toEqual([3, 13]);
  });

  it("replays to the same trace after a JSON round trip", () => {
    const recording = run([
      [{ type: "skew", node: "A", by: -7 }, 1],
      [{ type: "drift", node: "B", rate: 1.5 }, 2],
      [read, 3],
    ]);
    const again = replay(model, timing, 5, JSON.parse(JSON.stringify(recording.steps)));
    expect(traceHash(again)).toBe(traceHash(recording));
  });
});

describe("clock faults", () => {
  const skew: NetAction<"read"> = { type: "skew", node: "A", by: 3 };
  const drift = (rate: number): NetAction<"read"> => ({ type: "drift", node: "B", rate });
  const isOfClocks = ({ action: { type } }: { readonly action: NetAction<"read"> }): boolean =>
    type === "skew" || type === "drift";

  it("consume the fault budget, which stops at 0", () => {
    const recording = run([
      [skew, 0],
      [skew, 1],
      [drift(2), 1],
      [drift(0.5), 2],
    ]);
    expect(recording.last.budget).toEqual({ ...model.init.budget, skew: 0, drift: 0 });
    recording.append({ action: skew, at: 3 });
    expect([recording.length, recording.last.budget.skew]).toEqual([5, 0]);
  });

  it("cost nothing when they restore the normal rate", () => {
    const recording = run([
      [drift(2), 0],
      [drift(0.5), 1],
      [drift(1), 2],
    ]);
    expect(recording.last.budget.drift).toBe(0);
    expect(recording.schedule.clocks["B"]!.rate).toBe(1);
  });

  it("cost nothing when they are rejected as invalid", () => {
    const recording = run([]);
    expect(() => recording.append({ action: drift(0), at: 0 })).toThrow("a clock's speed must be positive");
    expect(recording.last.budget).toEqual(model.init.budget);
  });

  it("are not enabled in exhaustive search, which has no time", () => {
    expect(model.enabled(model.init).map(({ type }) => type)).toEqual(["input", "input"]);
  });

  it("can be planned, up to the fault budget", () => {
    const plan = [1, 2, 3].map((at) => ({ at, action: skew }));
    const recording = simulate(new Recording(model, { ...timing, plan }, 5), chooseBySeed, 40);
    expect(recording.steps).toEqual([
      { action: skew, at: 1 },
      { action: skew, at: 2 },
    ]);
  });

  describe("in random runs", () => {
    const plan = [1, 2, 3, 4, 5, 6].map((at) => ({ at, action: read }));
    const faulty: Timing<"read"> = { ...timing, plan, faults: { ...zeroFaultRates, skew: 0.2, drift: 0.2 } };
    const seeds = Array.from({ length: 60 }, (_, seed) => seed);
    const of = (seed: number, how = faulty, from = model) => simulate(new Recording(from, how, seed), chooseBySeed, 60);

    it("occur only at a non-zero fault rate, and within the budget", () => {
      const made = seeds.map((seed) => of(seed).steps.filter(isOfClocks).length);
      expect(Math.max(...made)).toBe(4);
      expect(Math.min(...made)).toBeLessThan(4);
      expect(
        new Set(
          seeds.flatMap((seed) =>
            of(seed)
              .steps.filter(isOfClocks)
              .map(({ action }) => JSON.stringify(action)),
          ),
        ).size,
      ).toBe(8);
      expect(seeds.every((seed) => !of(seed, { ...faulty, faults: zeroFaultRates }).steps.some(isOfClocks))).toBe(true);
    });

    it("are deterministic for a seed, and replay to the same trace under another seed", () => {
      for (const seed of seeds) {
        const one = of(seed);
        expect(traceHash(of(seed))).toBe(traceHash(one));
        expect(traceHash(replay(model, timing, 0, JSON.parse(JSON.stringify(one.steps))))).toBe(traceHash(one));
      }
    });

    it("include drift but no skew if the model never reads its clocks", () => {
      const unread = networkModel({ ...model, budget: model.init.budget, readsClocks: false });
      const made = seeds.flatMap((seed) =>
        of(seed, faulty, unread)
          .steps.filter(isOfClocks)
          .map(({ action: { type } }) => type),
      );
      expect(new Set(made)).toEqual(new Set(["drift"]));
    });
  });
});
