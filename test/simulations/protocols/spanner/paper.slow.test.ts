// Checks the simulation against claims in "Spanner: Google's Globally-Distributed Database".
import { describe, expect, it } from "vitest";
import { exploreAll } from "#simulator/checker/search/explore";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { seededChoose } from "#simulator/kernel/choice-source";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { sampleTransactions } from "#simulations/charts/commit-wait/simulation";
import type { Lab } from "#simulator/lab-kit/lab";
import { openScenario, type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";
import { spanner } from "#simulations/index";
import type { World } from "#simulator/kernel/world";
import type { Message, Request, SpannerReplica } from "#simulations/protocols/spanner/state";
import { anyRun } from "../../any-run";
import { isSettled } from "./recovery";
import { scenarioOf, scenarioRun } from "../../scenario-run";
import { slowestCall } from "../../published-figures/spanner";

const lab = spanner as Lab;
const broken = ({ model, last }: ReturnType<typeof openScenario>): readonly string[] =>
  model.properties.filter(({ kind, holds }) => kind === "always" && !holds(last)).map(({ id }) => id);

it("stays safe under crashes, message loss and partitions (§4.1)", () => {
  const faults: SetupOverrides = {
    parameters: {
      machines: 3,
      groups: 2,
      crashes: 3,
      drops: 5,
      cuts: 2,
      skews: 0,
      writes: 9,
      reads: 9,
      bids: 5,
      past: 20,
      lease: 60,
      updates: 9,
      extensions: 5,
    },
  };
  for (const scenario of lab.scenarios.filter(({ off, id }) => off.length === 0 && id !== "wrong-clock")) {
    for (let seed = 1; seed <= 60; seed++) {
      const { recording } = anyRun(lab, scenario, seed, 150, faults);
      expect({ scenario: scenario.id, seed, broken: broken(recording) }).toEqual({
        scenario: scenario.id,
        seed,
        broken: [],
      });
    }
  }
});

it("read-write transactions neither lose updates nor deadlock in any interleaving (§4.2.1)", () => {
  const parameters = { ...lab.smallest.parameters, writes: 0, reads: 0, updates: 1 };
  const { complete, violations } = exploreAll(packNetwork(lab.build(setupFor(lab, lab.scenarios[0]!, { parameters }))));
  expect({ complete, violations }).toEqual({ complete: true, violations: [] });
});

it("the checker reaches a commit even with a large ε", () => {
  const parameters = { ...lab.smallest.parameters, reads: 0, epsilon: 7 };
  const { witnesses } = exploreAll(packNetwork(lab.build(setupFor(lab, lab.scenarios[0]!, { parameters }))), {
    until: "both",
  });
  expect(witnesses.map(({ property }) => property)).toEqual(["both"]);
});

it("without commit wait, only a call within 2ε inverts timestamps (§4.1.2)", () => {
  for (const epsilon of [1, 4, 7, 100]) expect(slowestCall(epsilon)).toBe(2 * epsilon);
});

it("the chart counts the reply's latency towards the 2ε within which timestamps invert (§4.1.2)", () => {
  const epsilon = 150;
  const far = { epsilon, where: "world", participants: 1, wait: "no", overlap: true, call: 0 } as const;
  const turned = sampleTransactions(far, 4000, seededChoose(1)).filter((one) => one.turned);
  // The reply's journey accounts for half of the latency outside the leader.
  const told = turned.map(({ latency, locked }) => locked + (latency - locked) / 2);
  expect(turned.length).toBeGreaterThan(0);
  expect(Math.max(...told)).toBeLessThanOrEqual(2 * epsilon);
});

it("a follower serves reads (§4.1.3)", () => {
  const scenario = {
    ...lab.scenarios[0]!,
    schedule: [{ at: 100, action: { type: "input", node: "A3", input: { type: "read" } } }] as const,
  };
  const run = simulate(openScenario(lab, scenario, setupFor(lab, scenario)), chooseBySeed, 40);
  expect(run.events.flatMap(({ recorded = [] }) => recorded)).toMatchObject([
    { type: "call", client: "A3.r1" },
    { type: "answer", output: { A: 0 } },
  ]);
});

it.each(["A1", "B1"])(
  "completes two-phase commit atomically wherever %s crashes, once it has a successor",
  (leader) => {
    const scenario = scenarioOf(lab, "two-groups");
    const outcomes = scenarioRun(lab, scenario).steps.map(({ at }) => {
      const schedule = [
        ...(scenario.schedule ?? []),
        { at: at + 0.001, action: { type: "crash", node: leader } },
        { at: 10_200, action: { type: "input", node: leader.replace("1", "2"), input: { type: "lead" } } },
      ] as const;
      const { last } = simulate(
        openScenario(lab, { ...scenario, schedule }, setupFor(lab, scenario)),
        chooseBySeed,
        300,
      );
      return isSettled(last as World<SpannerReplica, Message>);
    });
    expect(new Set(outcomes)).toEqual(new Set([true]));
  },
);

describe("a leader that hears of a higher ballot", () => {
  /** Starts a run of one group, in which a message arrives only when the test delivers it. */
  function steeredRun() {
    const scenario = { ...scenarioOf(lab, "one-write"), schedule: [] };
    const run = openScenario(lab, scenario, setupFor(lab, scenario));
    const world = () => run.last as World<SpannerReplica, Message>;
    const deliver = (at: number, type: Message["type"], from: string, to: string) => {
      const { id } = world().packets.findLast(
        (one) => one.message.type === type && one.from === from && one.to === to,
      )!;
      run.append({ action: { type: "deliver", packet: id }, at });
    };
    const request = (at: number, node: string, input: Request) =>
      run.append({ action: { type: "input", node, input }, at });
    const replicate = (at: number, leader: string) => {
      deliver(at, "accept", leader, "A2");
      deliver(at, "accepted", "A2", leader);
    };
    return { run, deliver, request, replicate, stateOf: (node: string) => world().nodes[node]!.state };
  }

  it("votes for the candidate if its lease has expired, although it is trying to renew it", () => {
    const { deliver, request, stateOf } = steeredRun();
    request(11_000, "A1", { type: "read" });
    request(11_000, "A3", { type: "lead" });
    deliver(11_001, "lease request", "A3", "A1");
    expect(stateOf("A1").vote.to).toBe("A3");
  });

  it("keeps the writes of a candidate that won before it could be outbid", () => {
    const { run, deliver, request, replicate, stateOf } = steeredRun();
    request(5000, "A1", { type: "write", groups: "A" });
    replicate(5000, "A1");
    run.append({ action: { type: "fire", timer: run.last.timers[0]!.id }, at: 5100 });
    replicate(5100, "A1");
    request(11_000, "A3", { type: "lead" });
    deliver(11_000, "lease request", "A3", "A1");
    deliver(22_000, "lease request", "A3", "A2");
    deliver(22_000, "lease vote", "A2", "A3");
    replicate(22_000, "A3");
    request(22_000, "A3", { type: "write", groups: "A" });
    replicate(22_000, "A3");
    deliver(33_000, "lease request", "A1", "A2");
    deliver(33_000, "lease vote", "A2", "A1");
    run.run(100);
    expect(stateOf("A2").log.ballot).toBeGreaterThan(2);
    expect(stateOf("A2").log.entries.map(({ id }) => id)).toEqual(["A1.1", "A3.1"]);
  });
});
