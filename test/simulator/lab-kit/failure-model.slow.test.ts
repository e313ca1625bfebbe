// The failure model of the public contract: retransmissions, channels, partitions, crashes, timers and symmetry.
import { describe, expect, it } from "vitest";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { World } from "#simulator/kernel/world";
import { searchSafety, modelCheckingSetup, runFromPath } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { RandomRun } from "#simulator/checker/random/random-run";
import { scenarioRun } from "#test/simulations/scenario-run";
import { labFrom } from "#test/support/own-lab";
import { abdRegister } from "./abd-register";

const bounds = { ...defaultSearchBounds, statesMax: 100_000, bytesMax: 2 ** 25 };
const define = (fields: string) =>
  labFrom({
    "a.lab.ts": `import { cutLink, cutOneWay, delay, drop, duplicate, heal, partition, protocol, request } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B"], invariants: {}, ${fields} });`,
  });

function finish<T>(search: Generator<unknown, T, void>): T {
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}
const check = (lab: Lab, off: readonly string[] = []) =>
  finish(searchSafety(lab, { setup: { ...modelCheckingSetup(lab), off }, bounds }));

/** Returns the violated invariants, after confirming that the kernel can replay each counterexample. */
function violations(lab: Lab, off: readonly string[] = []): readonly string[] {
  const result = check(lab, off);
  expect(result.complete).toBe(true);
  return result.violations.map(({ property, path }) => {
    const run = runFromPath(lab, { ...modelCheckingSetup(lab), off }, path);
    expect(run.verdicts().find((verdict) => verdict.property === property)?.decidedAt).toBe(run.length);
    return property;
  });
}

function isLive(lab: Lab, off: readonly string[] = []): boolean {
  const { goals, complete } = finish(searchLabLiveness(lab, { setup: { ...modelCheckingSetup(lab), off }, bounds }));
  expect(complete).toBe(true);
  return goals.every(({ noWayOut, endless }) => !noWayOut && !endless);
}

/** Counts states with the kernel alone, as an oracle for the checker's encoding and its partial-order reduction. */
function countStates(lab: Lab): number {
  const model = lab.build(modelCheckingSetup(lab));
  const keyOf = ({ nodes, packets, timers, cuts, budget }: World<unknown, unknown>): string => {
    const order = ({ from, to, message }: (typeof packets)[number]): string =>
      canonicalJson([from, to, model.channels === "any" ? message : 0]);
    const inFlight = packets
      .toSorted((a, b) => order(a).localeCompare(order(b)))
      .map((packet) => ({ ...packet, id: 0 }));
    return canonicalJson([nodes, inFlight, timers.map(({ node, timer }) => node + timer).sort(), cuts, budget]);
  };
  const seen = new Map([[keyOf(model.init), model.init]]);
  for (const world of seen.values())
    for (const action of model.enabled(world)) {
      const next = model.next(world, action, ([first]) => first!, 0);
      if (!seen.has(keyOf(next))) seen.set(keyOf(next), next);
    }
  return seen.size;
}

const retry = (more = "") =>
  define(`init: () => ({ done: false }),
    rules: { retry: { title: "Retry", statement: "", protects: "acked" } },
    onStart: (s, here) => { if (here.self === "A") { here.send("B", { type: "Data" }); if (here.rules.retry) here.setTimer("t", 200); } },
    onTimer: (s, _, here) => { here.send("B", { type: "Data" }); here.setTimer("t", 200); },
    onMessage: {
      Data: (s, _, from, here) => { here.send(from, { type: "Ack" }); return { done: true }; },
      Ack: (s, _, __, here) => { here.clearTimer("t"); return { done: true }; },
    },
    eventually: { acked: { title: "Acked", holds: (_, { states }) => states.A.done } }, ${more}`);

describe("a protocol that retries", () => {
  it.each([
    "",
    "copies: 1, smallest: { drops: 1, duplicates: 1 }",
    'channels: "fifo", smallest: { crashes: 1 }',
    'channels: "connections", smallest: { crashes: 2 }',
    "lastingCuts: true, smallest: { cuts: 1 }",
    "smallest: { oneWayCuts: 1 }",
    "lastingCuts: true, smallest: { cuts: 1, oneWayCuts: 2 }",
    'crashable: ["B"], smallest: { crashes: 1 }',
  ])("has finitely many states, on which the checker and the kernel agree: %s", (more) => {
    const lab = retry(more);
    expect(check(lab)).toMatchObject({ complete: true, states: countStates(lab) });
  });

  it("needs its retry rule for liveness once a message can be lost", () => {
    const lab = retry("smallest: { drops: 1 }");
    expect([isLive(lab), isLive(lab, ["retry"])]).toEqual([true, false]);
  });

  it("outlasts a cut that must heal, but not one that can last", () => {
    expect(["", "lastingCuts: true,"].map((more) => isLive(retry(`${more} smallest: { cuts: 1 }`)))).toEqual([
      true,
      false,
    ]);
  });

  it("is stalled by a lasting one-way cut", () => {
    const lives = ["", "lastingCuts: true,"].map((more) => isLive(retry(`${more} smallest: { oneWayCuts: 1 }`)));
    expect(lives).toEqual([true, false]);
  });

  it("has a goal that follows a node by name while another is down", () => {
    const lab = retry(
      'crashable: ["A"], smallest: { crashes: 1 }, eventually: { acked: { title: "B", holds: (_, run) => run.states.B.done && run.down.join() !== "B" } }',
    );
    expect([isLive(lab), lab.goalError()]).toEqual([true, undefined]);
  });
});

it("never skips a message whose sender changes its state", () => {
  const lab = define(`init: () => ({ n: 0 }), onTimer: () => {},
    requests: ({ n }, self) => (self === "A" && n < 4 ? [{ type: "add" }] : []),
    onRequest: ({ n }, _, here) => { here.send("B", { type: "Add" }); return { n: n + 1 }; },
    onMessage: { Add: ({ n }) => ({ n: n + 1 }) },
    invariants: { equal: { title: "Equal", whenQuiet: true, holds: ([a, b]) => a.n === b.n } }`);
  expect(violations(lab)).toEqual([]);
});

it.each([
  ["any", ["ordered", "current"]],
  ["fifo", ["current"]],
  ["connections", []],
])("with %s channels, replies can violate %j", (channels, expected) => {
  const lab = define(`channels: "${channels}", crashable: ["A"], smallest: { crashes: 1 },
    init: () => ({ boot: 0, last: 0, stale: false, reordered: false }),
    onStart: (s, here, restarted) => {
      if (here.self === "B") return;
      const boot = restarted ? 1 : 0;
      for (const n of [1, 2]) here.send("B", { type: "Ask", boot, n });
      return { ...s, boot, last: 0 };
    },
    onMessage: {
      Ask: (s, ask, from, here) => here.send(from, { ...ask, type: "Reply" }),
      Reply: (s, { boot, n }) => (boot === s.boot ? { ...s, last: n, reordered: n < s.last } : { ...s, stale: true }),
    },
    invariants: { ordered: { title: "O", holds: ([a]) => !a.reordered }, current: { title: "C", holds: ([a]) => !a.stale } }`);
  expect(violations(lab).toSorted()).toEqual(expected.toSorted());
});

it("shows invariants which nodes are down, and crashes only the crashable ones", () => {
  const lab = define(`init: () => ({}), onMessage: {}, crashable: ["B"], smallest: { crashes: 1 }, invariants: {
    a: { title: "A", holds: (_, { down }) => !down.includes("A") }, b: { title: "B", holds: (_, { down }) => !down.includes("B") } }`);
  expect(violations(lab)).toEqual(["b"]);
});

it("tries every choice that onStart makes, and starts a node before it handles a message", () => {
  const lab = define(`init: () => ({ value: null, early: false }),
    onStart: (s, here) => { here.broadcast({ type: "Hi" }); return { ...s, value: here.choose([0, 1]) }; },
    onMessage: { Hi: (s) => ({ ...s, early: s.value === null }) },
    invariants: {
      same: { title: "Same", holds: ([a, b]) => a.value === b.value },
      started: { title: "Started", holds: (all) => all.every(({ value, early }) => value !== null && !early) },
    }`);
  expect(violations(lab)).toEqual(["same"]);
});

describe("a lease of 100 ms that the server honours for 130 ms", () => {
  const lease = (more: string) =>
    define(`init: () => ({ holds: false, expired: false }), times: Array.from({ length: 21 }, (_, n) => 10 * n), ${more}
      onStart: (s, here) => { here.setTimer("lease", here.self === "A" ? 100 : 130); return { ...s, holds: here.self === "A" }; },
      onTimer: () => ({ holds: false, expired: true }), onMessage: {},
      invariants: { exclusive: { title: "Exclusive", holds: ([a, b]) => !(a.holds && b.expired) } },
      reachable: { over: { title: "Over", holds: ([, b]) => b.expired } }`);

  it.each([
    ["", ["exclusive"]],
    ["timerDrift: 0.05,", []],
    ["timerDrift: 0.2,", ["exclusive"]],
  ])("with %j violates %j", (more, expected) => {
    expect(violations(lease(more))).toEqual(expected);
    expect(check(lease(more)).witnesses).toHaveLength(1);
  });

  it("is also safe in random runs", () => {
    const lab = lease("timerDrift: 0.05,");
    const model = lab.build(modelCheckingSetup(lab));
    const run = new RandomRun(model);
    for (let seed = 1; seed <= 30; seed++) {
      run.start(seed);
      for (let action = run.choose(); action; action = run.choose()) {
        run.take(action);
        expect(model.properties[0]?.holds(run.world)).toBe(true);
      }
    }
  });
});

describe("a scenario", () => {
  const run = (schedule: string, more = "") => {
    const lab = define(`init: () => ({ got: "" }), ${more}
      requests: (_, self) => (self === "A" ? [{ type: "go" }] : []),
      onRequest: (_, __, here) => { here.send("B", { type: "X" }); here.send("B", { type: "Y" }); },
      onMessage: { X: ({ got }) => ({ got: got + "X" }), Y: ({ got }) => ({ got: got + "Y" }) }, latency: [10, 10],
      scenarios: { s: { title: "S", schedule: [request(5, "A", { type: "go" }), ${schedule}] } }`);
    return scenarioRun(lab, lab.scenarios[0]!).last.nodes["B"]?.state;
  };

  it.each([
    ["", "", "XY"],
    ['drop(0, "A", "B")', "", "Y"],
    ['drop(0, "A", "B", "Y")', "", "X"],
    ['duplicate(0, "A", "B", "X")', "", "XYX"],
    ['delay(0, 100, "A", "B", "X")', "", "YX"],
    ['cutLink(0, "B", "A")', "faults: { cuts: 1 },", ""],
    ['cutOneWay(0, "A", "B")', "", ""],
    ['cutOneWay(0, "B", "A")', "", "XY"],
    ['cutOneWay(0, "A", "B"), ...heal(50, ["A"], ["B"])', "lastingCuts: true,", ""],
    ['cutOneWay(0, "B", "A"), ...heal(1, ["A"], ["B"])', "lastingCuts: true,", "XY"],
    ['...partition(0, ["B"], ["A"]), ...heal(50, ["A"], ["B"])', "", "XY"],
    ['...partition(0, ["B"], ["A"]), ...heal(50, ["A"], ["B"])', "lastingCuts: true,", ""],
  ])("with [%s] %s delivers %j", (schedule, more, got) => expect(run(schedule, more)).toEqual({ got }));
});

describe("symmetric nodes", () => {
  const symmetric = 'symmetric: replicas, sets: ["acks"],';
  const abd = (replicas: number, reads: number, options: string) =>
    labFrom({ "abd.lab.ts": abdRegister(replicas, reads, options) });

  it("shrink the search without changing its verdict or its shortest counterexample", () => {
    const plain = abd(3, 2, "");
    const reduced = abd(3, 2, symmetric);
    const all = check(plain, ["writeBack"]);
    const some = check(reduced, ["writeBack"]);
    expect(packNetwork(reduced.build(modelCheckingSetup(reduced))).alike).toEqual(["R1", "R2", "R3"]);
    expect(some.states).toBeLessThan(all.states / 4);
    expect(some.violations[0]?.path.length).toBe(all.violations[0]?.path.length);
    expect(violations(reduced, ["writeBack"])).toEqual(["atomic"]);
    expect(violations(abd(4, 1, symmetric))).toEqual([]);
  });

  it.each([
    ["symmetric: replicas,", "add that field to “sets”"],
    ['symmetric: ["W", "C"], sets: ["acks"],', "“requests” treats the nodes in “symmetric” differently"],
  ])("are rejected if the protocol tells them apart: %s", (options, problem) => {
    expect(() => {
      const lab = abd(3, 1, options);
      check(lab);
      throw lab.thrown();
    }).toThrow(problem);
  });
});
