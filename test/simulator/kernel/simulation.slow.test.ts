// The same seed must give the same run whether it is simulated headless, recorded in one call or recorded step by step.
import { describe, expect, it, vi } from "vitest";
import { canonicalJson } from "#simulator/kernel/canonical";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { Simulator } from "#simulator/kernel/simulator";
import { Recording, replay, traceHash } from "#simulator/kernel/recording";
import { zeroFaultRates } from "#simulator/kernel/timing";
import { timing, pingModel } from "./ping";

const budget = { crash: 5, drop: 5, duplicate: 5, cut: 5, drift: 5 };
const plan = ["A", "B", "C", "A"].map((node, index) => ({
  at: index * 3,
  action: { type: "input", node, input: "go" } as const,
}));
const faults = {
  ...zeroFaultRates,
  crash: 0.1,
  restart: 0.2,
  drop: 0.1,
  duplicate: 0.2,
  cut: 0.1,
  heal: 0.2,
  drift: 0.1,
};
const clocks = { skew: 3, drift: 0.1 };
const hows = {
  calm: { ...timing, plan },
  hostile: { ...timing, plan, faults },
  "with clock faults and long-tailed latency": {
    ...timing,
    plan,
    faults,
    clocks,
    latency: { kind: "log-normal", median: 5, sigma: 1 },
  },
} as const;

describe.each(Object.entries(hows))("simulation (%s)", (_, how) => {
  describe.each(["any", "fifo"] as const)("over %s channels", (channels) => {
    const model = pingModel(budget, channels);
    const seeds = Array.from({ length: 12 }, (_, seed) => seed);

    it("gives the same run headless and recorded", () => {
      for (const seed of seeds) {
        const live = new Simulator(model, how, seed);
        const recording = new Recording(model, how, seed);
        live.run(80);
        recording.run(80);
        expect(live.steps).toBe(recording.length);
        expect(canonicalJson(live.mutable.world())).toBe(canonicalJson(recording.last));
        expect(canonicalJson(live.scheduleState())).toBe(canonicalJson(recording.schedule));
        expect(live.scheduleState().due).toEqual(recording.schedule.due);
      }
    });

    it("gives the same run from `run` as from `chooseBySeed` step by step", () => {
      for (const seed of seeds) {
        const one = new Recording(model, how, seed);
        const other = new Recording(model, how, seed);
        one.run(80);
        simulate(other, (run) => chooseBySeed(run), 80);
        expect(traceHash(other)).toBe(traceHash(one));
      }
    });

    it("calls each handler once, however the run is read or forked", () => {
      const on = vi.fn(model.protocol.on);
      const counted = { ...model, protocol: { ...model.protocol, on } };
      for (const seed of seeds) {
        new Simulator(counted, how, seed).run(80);
        const headlessCalls = on.mock.calls.length;
        on.mockClear();
        const run = new Recording(counted, how, seed);
        run.run(80);
        const fork = run.fork(run.length);
        const replayed = replay(model, how, seed, run.steps);
        expect(fork.steps).toEqual(run.steps);
        expect([traceHash(run), traceHash(fork)]).toEqual([traceHash(replayed), traceHash(replayed)]);
        expect(on).toHaveBeenCalledTimes(headlessCalls);
        on.mockClear();
      }
    });

    it("takes only enabled actions, and reaches the same worlds as the pure transition function", () => {
      for (const seed of seeds.slice(0, 10)) {
        const run = new Recording(model, how, seed);
        run.run(80);
        let world = model.init;
        for (const [index, { action, picks = [] }] of run.steps.entries()) {
          // Clock faults are not part of the model, so `enabled` never lists them.
          if (action.type !== "drift") expect(model.enabled(world).map(canonicalJson)).toContain(canonicalJson(action));
          let given = 0;
          world = model.next(world, action, (from) => from[picks[given++] ?? -1]!, run.events[index]!.clock ?? 0);
          expect(world).toEqual(run.worlds[index + 1]);
        }
      }
    });
  });
});

describe("pending-event slots", () => {
  it.each(Object.entries(hows))("are reused in long live and replayed runs (%s)", (_, how) => {
    const model = pingModel(budget);
    // Each reply triggers a new request, so the run never ends.
    const endless = {
      ...model,
      protocol: {
        ...model.protocol,
        on: (...[state, event, env]: Parameters<typeof model.protocol.on>) =>
          model.protocol.on(
            { ...state, sent: 0 },
            event.type === "message" && event.message.type === "pong" ? { type: "input", input: "go" } : event,
            env,
          ),
      },
    };
    const run = new Recording(endless, how, 1);
    // Longer than the log's cache of handler results.
    run.run(6000);
    const again = new Simulator(endless, how, 1);
    let most = 0;
    for (const step of run.steps) {
      again.take(step);
      most = Math.max(most, again.mutable.pendingPackets().length + again.mutable.pendingTimers().length);
    }
    const live = new Simulator(endless, how, 1);
    expect(live.run(6000)).toBe(6000);
    expect(run.last).toEqual(live.mutable.world());
    for (const { mutable } of [live, again]) expect(mutable.pendingEvents.length).toBeLessThan(most + 60);
  });
});

describe("a step that throws", () => {
  it("leaves the run unchanged and able to continue", () => {
    const model = pingModel(budget);
    const torn = {
      ...model,
      protocol: {
        ...model.protocol,
        on: (...given: Parameters<typeof model.protocol.on>) => {
          if (given[1].type === "message" && broken) throw new Error("no");
          return model.protocol.on(...given);
        },
      },
    };
    let broken = true;
    const run = new Recording(torn, hows.calm, 1);
    const whole = new Recording(model, hows.calm, 1);
    expect(() => run.run(60)).toThrow("no");
    broken = false;
    run.run(60);
    whole.run(60);
    expect(traceHash(run)).toBe(traceHash(whole));
  });
});
