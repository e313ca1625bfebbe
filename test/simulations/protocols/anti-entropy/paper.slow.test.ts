// The chart's fast simulation and the message-level protocol implement the same algorithm, so their results must agree.
import { describe, expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import type { PlannedAction } from "#simulator/kernel/timing";
import type { Link } from "#simulator/kernel/world";
import { antiEntropy } from "#simulations/index";
import { hostRegions, type Replica, type Request } from "#simulations/protocols/anti-entropy/state";
import { toExperiment, parameters, type Settings } from "#simulations/charts/bandits/settings";
import { BanditSimulation } from "#simulations/charts/bandits/simulation";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import type { Lab } from "#simulator/lab-kit/lab";

const size = 5;
const minute = 60_000;
const seeds = [1, 2, 3];
const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Visibility latencies and the session count for one minute in which five replicas each write every four seconds. */
interface Minute {
  readonly delays: readonly number[];
  readonly sessions: number;
}

function computed(seed: number): Minute {
  const initial = Object.fromEntries(
    Object.entries(parameters).map(([id, parameter]) => [id, parameter.initial]),
  ) as Settings;
  const experiment = toExperiment({ ...initial, strategy: "uniform", regions: size, replicas: 1, dial: 1 });
  const run = new BanditSimulation({ ...experiment, phases: { idle: 0, learning: 0, watched: minute } }, seed).run();
  const delays = run.writes.flatMap((all) => all.slice(0, -1).map(({ at, arrived }) => Math.max(...arrived) - at));
  return { delays, sessions: run.tally.chosen.reduce((sum, times) => sum + times, 0) };
}

function actedOut(seed: number): Minute {
  const lab = antiEntropy as Lab;
  const setup = setupFor(lab, lab.scenarios[0]!, {
    seed,
    parameters: { nodes: size, pause: 125, own: true, strategy: "uniform" },
  });
  const plan = hostRegions.slice(0, size).flatMap((node, late) =>
    Array.from({ length: 15 }, (_, nth): PlannedAction<Request> => ({
      at: 130 * late + 4000 * nth,
      action: { type: "input", node, input: { type: "write" } },
    })),
  );
  const run = simulate(openScenario(lab, { ...lab.scenarios[0]!, schedule: plan }, setup), chooseBySeed, 6000);
  const arrived = new Map<string, number[]>();
  let sessions = 0;
  for (const { index, at, node } of run.events) {
    if (at > minute || node === undefined) continue;
    const before = run.worlds[index]!.nodes[node]!.state as Replica;
    const after = run.worlds[index + 1]!.nodes[node]!.state as Replica;
    if (before!.session && !after!.session) sessions++;
    for (const [key, { value }] of Object.entries(after!.entries)) {
      if (before!.entries[key]?.value !== value) arrived.set(value, [...(arrived.get(value) ?? []), at]);
    }
  }
  expect(run.events.at(-1)!.at).toBeGreaterThan(minute);
  return {
    delays: [...arrived.values()]
      .filter((times) => times.length === size)
      .map((times) => Math.max(...times) - Math.min(...times)),
    sessions,
  };
}

describe("the bandits chart and the anti-entropy simulation", () => {
  it("agree on the number of sessions and on visibility latency", () => {
    const ours = seeds.map(computed);
    const theirs = seeds.map(actedOut);
    const sessions = mean(ours.map((one) => one.sessions)) / mean(theirs.map((one) => one.sessions));
    const delays = mean(ours.flatMap((one) => one.delays)) / mean(theirs.flatMap((one) => one.delays));
    expect({ sessions, agree: Math.abs(sessions - 1) < 0.03 }).toMatchObject({ agree: true });
    expect({ delays, agree: Math.abs(delays - 1) < 0.1 }).toMatchObject({ agree: true });
  });
});

/** Returns the replicas' states after a plan, allowing six messages per session. Periodic sessions start only later. */
function after(
  plan: readonly (readonly [at: number, node: string, input: Request])[],
  parameters: Readonly<Record<string, number | boolean>>,
) {
  const lab = antiEntropy as Lab;
  const scenario = {
    ...lab.scenarios[0]!,
    schedule: plan.map(([at, node, input]): PlannedAction<Request> => ({ at, action: { type: "input", node, input } })),
  };
  const steps = plan.length + 6 * plan.filter(([, , { type }]) => type === "meet").length;
  const run = simulate(openScenario(lab, scenario, setupFor(lab, scenario, { parameters })), chooseBySeed, steps);
  return (node: string) => run.last.nodes[node]!.state as Replica;
}

it("gives a write a later version than any that its replica has heard of, as the authors' store does (store.go, Update)", () => {
  const write = { type: "write" } as const;
  // Tokyo has heard of Canada's second version, and writes before receiving it.
  const stateOf = after(
    [
      [0, "Canada", write],
      [1, "Canada", write],
      [100, "Canada", { type: "meet", peer: "Tokyo" }],
      [400, "Tokyo", write],
    ],
    { nodes: 2, own: false, pause: 0 },
  );
  expect(stateOf("Tokyo")).toMatchObject({ entries: { x: { value: "Tokyo 1", count: 3 } }, heard: {} });
});

it("gives the bonus for several items only if several were requested (entropy.go, AntiEntropy)", () => {
  // Canada has two keys, one of which Tokyo lacks.
  const stateOf = after(
    [
      [0, "Tokyo", { type: "write" }],
      [100, "Tokyo", { type: "meet", peer: "Canada" }],
      [1000, "Canada", { type: "write" }],
      [1100, "Canada", { type: "meet", peer: "Tokyo" }],
    ],
    { nodes: 2, own: true, pause: 5000 },
  );
  expect(stateOf("Canada").worth).toEqual([0.5]);
});

function linksOf(parameters: Readonly<Record<string, number | string>>): readonly Link[] | undefined {
  const lab = antiEntropy as Lab;
  const setup = setupFor(lab, lab.scenarios[0]!, { parameters });
  return lab.links?.(setup, lab.build(setup).init);
}

it("links neighbours in a line, and the two ends only in a ring", () => {
  const linked = (topology: string) => linksOf({ nodes: 4, topology });
  expect(linked("line")).toEqual([
    ["Canada", "Tokyo"],
    ["Tokyo", "Seoul"],
    ["Seoul", "Singapore"],
  ]);
  expect(linked("ring")).toContainEqual(["Canada", "Singapore"]);
  expect(linked("all")).toBeUndefined();
});

it("links nearby replicas in the minimum spanning tree", () => {
  const links = linksOf({ nodes: hostRegions.length, topology: "tree" }) ?? [];
  expect(links).toHaveLength(hostRegions.length - 1);
  for (const pair of [
    ["Tokyo", "Seoul"],
    ["Ireland", "London"],
    ["Virginia", "Ohio"],
  ]) {
    expect(
      links.map((link) => [...link].sort()),
      String(pair),
    ).toContainEqual([...pair].sort());
  }
});
