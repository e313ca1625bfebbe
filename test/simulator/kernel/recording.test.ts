import { describe, expect, it } from "vitest";
import { chooseByCue, chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { replay, RunError, traceHash } from "#simulator/kernel/recording";
import { zeroFaultRates } from "#simulator/kernel/timing";
import { happenedBefore } from "#simulator/kernel/trace";
import { timing, pingModel, pingRun } from "./ping";

const go = (node: string) => ({ action: { type: "input", node, input: "go" } as const, at: 0 });
const busy = {
  ...timing,
  plan: ["A", "B", "C", "A"].map((node, index) => ({ at: index * 3, action: go(node).action })),
};
const hostile = {
  ...busy,
  faults: { ...zeroFaultRates, crash: 0.1, restart: 0.2, drop: 0.2, duplicate: 0.2, cut: 0.1, heal: 0.2 },
};
const budget = { crash: 2, drop: 2, duplicate: 2, cut: 2 };

describe("Recording", () => {
  it("produces the same trace for the same seed, and a different one for another", () => {
    const hash = (seed: number) => traceHash(simulate(pingRun(budget, seed, hostile), chooseBySeed, 60));
    expect(hash(7)).toBe(hash(7));
    expect(hash(7)).not.toBe(hash(8));
  });

  it("replays to the same trace from its steps after a JSON round trip", () => {
    const run = simulate(pingRun(budget, 3, hostile), chooseBySeed, 60);
    const again = replay(pingModel(budget), hostile, 3, JSON.parse(JSON.stringify(run.steps)));
    expect(traceHash(again)).toBe(traceHash(run));
  });

  it("records random picks, so that a replay does not depend on the seed", () => {
    const run = simulate(pingRun({}, 3, busy), chooseBySeed, 20);
    expect(run.steps.some(({ picks }) => picks !== undefined)).toBe(true);
    expect(traceHash(replay(pingModel(), busy, 99, run.steps))).toBe(traceHash(run));
  });

  it("forks with a shared prefix, leaving the original unchanged", () => {
    const run = simulate(pingRun({}, 3, busy), chooseBySeed, 20);
    const before = traceHash(run);
    const fork = run.fork(4);
    fork.append(go("C"));
    expect(fork.steps.slice(0, 4)).toEqual(run.steps.slice(0, 4));
    expect(fork.length).toBe(5);
    expect(traceHash(run)).toBe(before);
  });

  it("rejects an impossible step with its number and the reason", () => {
    const run = pingRun();
    const impossible = () => run.append({ action: { type: "deliver", packet: 5 }, at: 0 });
    expect(impossible).toThrow(RunError);
    expect(impossible).toThrow("Step 1 is not possible here: this message is not in flight.");
    expect(run.length).toBe(0);
    run.append(go("A"));
    expect(run.events.map(({ index }) => index)).toEqual([0]);
  });

  it("records the first state that violates an `always` property or satisfies a `reachable` one", () => {
    const run = simulate(
      pingRun({}, 3, { ...timing, plan: [0, 1, 2].map((at) => ({ at, action: go("A").action })) }),
      chooseBySeed,
      30,
    );
    const decided = Object.fromEntries(run.verdicts().map(({ property, decidedAt }) => [property, decidedAt]));
    expect(run.worlds.findIndex((world) => world.nodes["A"]!.state.heard > 2)).toBe(decided["few"]);
    expect(run.worlds.findIndex((world) => Object.values(world.nodes).some(({ state }) => state.heard > 0))).toBe(
      decided["heard"],
    );
  });

  it("finds violations without checking the goals, and still decides those later", () => {
    const model = pingModel();
    const checked = new Set<string>();
    const properties = model.properties.map((property): typeof property => ({
      ...property,
      holds: (world) => (checked.add(property.kind), property.holds(world)),
    }));
    const original = simulate(pingRun({}, 3, busy), chooseBySeed, 20);
    const run = replay({ ...model, properties }, busy, 3, original.steps);
    run.violations();
    expect([...checked]).toEqual(["always"]);
    expect(run.verdicts().find(({ property }) => property === "heard")?.decidedAt).toBeGreaterThan(0);
    expect(run.verdicts()).toEqual(original.verdicts());
  });
});

describe("scheduling", () => {
  it("never moves time backwards or delivers a message before it is due", () => {
    const run = simulate(pingRun(budget, 5, hostile), chooseBySeed, 80);
    run.events.forEach((event, index) => {
      expect(event.at).toBeGreaterThanOrEqual(run.schedules[index]!.now);
      if (event.action.type !== "deliver") return;
      expect(event.at).toBeGreaterThanOrEqual(run.schedules[index]!.due.get(`p${event.action.packet}`)!.due);
    });
  });

  it("postpones a delayed message without changing the world", () => {
    const run = pingRun();
    run.append(go("A"));
    const due = run.schedule.due.get("p0")!.due;
    run.append({ action: { type: "delay", packet: 0, by: 30 }, at: 0 });
    expect(run.schedule.due.get("p0")!.due).toBe(due + 30);
    expect(run.worlds[2]).toBe(run.worlds[1]);
  });

  it("does not rewind the time for a step with an earlier timestamp", () => {
    const run = pingRun();
    run.append({ ...go("A"), at: 9 });
    run.append({ ...go("B"), at: 2 });
    expect(run.schedule.now).toBe(9);
  });

  it("runs each planned action once, at its time", () => {
    const run = simulate(pingRun({}, 2, busy), chooseBySeed, 40);
    const asks = run.events.filter(({ action }) => action.type === "input");
    expect(asks.map(({ at }) => at)).toEqual([0, 3, 6, 9]);
    expect(run.schedule.pending).toEqual([]);
  });

  it("continues a fork exactly as the seed continued the original", () => {
    const run = simulate(pingRun({}, 3, busy), chooseBySeed, 8);
    const goOn = () => simulate(run.fork(5), chooseBySeed, 20);
    expect(traceHash(goOn())).toBe(traceHash(goOn()));
    expect(goOn().steps.slice(0, 8)).toEqual(run.steps);
  });

  it("ends a run when nothing is due, but first restarts a crashed node", () => {
    expect(simulate(pingRun({}, 1, { ...busy, faults: zeroFaultRates }), chooseBySeed, 500).length).toBeLessThan(30);
    const stuck = pingRun({ crash: 1 }, 1, { ...timing, faults: { ...zeroFaultRates, restart: 1e-9 } });
    stuck.append({ action: { type: "crash", node: "A" }, at: 0 });
    expect(chooseBySeed(stuck)?.action).toEqual({ type: "restart", node: "A" });
  });
});

describe("chooseByCue", () => {
  it("returns a matching action with its time, or undefined if none matches", () => {
    const run = pingRun();
    const asked = chooseByCue(run, { matches: ({ type }) => type === "input" });
    expect(asked).toMatchObject({ action: { type: "input" }, at: expect.any(Number) });
    expect(chooseByCue(run, { matches: () => false })).toBeUndefined();
  });
});

describe("causality", () => {
  const run = simulate(pingRun(budget, 11, hostile), chooseBySeed, 60);

  it("lists only earlier events as causes, including the sender's for each delivery", () => {
    for (const event of run.events) {
      for (const cause of event.causes) expect(cause).toBeLessThan(event.index);
      if (event.action.type !== "deliver" || !event.packet) continue;
      expect(event.causes.some((cause) => run.events[cause]!.node === event.packet!.from)).toBe(true);
    }
  });

  it("orders every pair of events by vector clocks exactly as the transitive closure of causes does", () => {
    const past = run.events.map(() => new Set<number>());
    for (const event of run.events) {
      for (const cause of event.causes) {
        past[event.index]!.add(cause);
        for (const earlier of past[cause]!) past[event.index]!.add(earlier);
      }
    }
    for (const a of run.events)
      for (const b of run.events) {
        if (a.node === undefined || b.node === undefined) continue;
        expect(happenedBefore(a, b)).toBe(past[b.index]!.has(a.index));
      }
  });
});
