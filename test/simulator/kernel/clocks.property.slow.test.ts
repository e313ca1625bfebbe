// Tests logical clocks with random plans, and model-checks some small configurations exhaustively.
import { describe, expect, it } from "vitest";
import { exploreAll } from "#simulator/checker/search/explore";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { replayPath } from "#simulator/checker/search/replay-path";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import type { ParameterValue } from "#simulator/kernel/model";
import { keyedRandom, uniformIndex, randomPurpose } from "#simulator/kernel/random";
import { Recording } from "#simulator/kernel/recording";
import type { PlannedAction } from "#simulator/kernel/timing";
import { clocks as logicalClocks } from "#simulations/index";
import type { ClocksNode, Message, Request } from "#simulations/protocols/clocks/state";
import { validateSetup, setupFor } from "#simulator/lab-kit/settings";

type Run = Recording<ClocksNode, Message, Request>;

/** Set FUZZ_RUNS for more seeds. */
const seeds = Array.from({ length: Number(process.env["FUZZ_RUNS"] ?? 100) }, (_, index) => index + 1);

const setupWith = (parameters: Readonly<Record<string, ParameterValue>>, off: readonly string[] = [], seed = 1) =>
  setupFor(logicalClocks, logicalClocks.scenarios[0]!, { parameters, off, seed });

/** Generates random inputs from the seed: resource requests, phone calls, messages and internal events. */
function planFor(seed: number, processes: number): readonly PlannedAction<Request>[] {
  return Array.from({ length: 14 }, (_, nth) => {
    const drawn = (what: number, size: number): number =>
      uniformIndex(keyedRandom(seed, randomPurpose.which, nth, what), size);
    const node = drawn(0, processes);
    const other = drawn(1, processes - 1);
    const to = `P${other < node ? other : other + 1}`;
    const inputs: readonly Request[] = [
      { type: "ask" },
      { type: "ask" },
      { type: "act" },
      { type: "write", to },
      { type: "call", to },
      { type: "call", to },
    ];
    return {
      at: drawn(2, 400),
      action: { type: "input" as const, node: `P${node}`, input: inputs[drawn(3, inputs.length)]! },
    };
  }).sort((a, b) => a.at - b.at);
}

function drawnRun(seed: number, off: readonly string[] = []): Run {
  const processes = 2 + (seed % 3);
  const setup = setupWith(
    {
      processes,
      events: 4,
      requests: 3,
      calls: 1,
      sparing: seed % 2 === 0,
      latency: seed % 5 === 0 ? "even" : "uneven",
      ties: ["fixed", "rotating", "random"][(seed % 7) % 3]!,
    },
    off,
    seed,
  );
  expect(validateSetup(logicalClocks, setup)).toEqual([]);
  const run = new Recording(
    logicalClocks.build(setup),
    { ...logicalClocks.timing(setup), plan: planFor(seed, processes) },
    seed,
  );
  return simulate(run, chooseBySeed, 60);
}

const decided = (run: Run, id: string): boolean =>
  run.verdicts().some(({ property, decidedAt }) => property === id && decidedAt !== undefined);

const always = logicalClocks
  .build(setupWith({}))
  .properties.filter(({ kind }) => kind === "always")
  .map(({ id }) => id);

describe("logical clocks in random runs", () => {
  const runs = seeds.map((seed) => [seed, drawnRun(seed)] as const);

  it("satisfy every safety property", () => {
    const broken = runs.flatMap(([seed, run]) =>
      always.filter((id) => decided(run, id)).map((id) => `${id} with seed ${seed}`),
    );
    expect(broken).toEqual([]);
  });

  it("grant the resource in most runs and deliver every message type in many", () => {
    expect(runs.filter(([, run]) => decided(run, "granted")).length).toBeGreaterThan(0.8 * seeds.length);
    for (const kind of ["message", "request", "acknowledgment", "release", "call"] as const) {
      expect(
        runs.filter(([, run]) => run.events.some(({ packet }) => packet?.message.type === kind)).length,
      ).toBeGreaterThan(0.2 * seeds.length);
    }
  });

  it.each(logicalClocks.rules.map(({ id, protects }) => [id, protects]))(
    "with rule %s off, violate %s for some seed",
    (rule, property) => {
      expect(seeds.find((seed) => decided(drawnRun(seed, [rule]), property))).toBeDefined();
    },
  );
});

/** A few times what these searches need, so that an unexpected state explosion fails quickly. */
const bounds = { statesMax: 50_000, bytesMax: 2 ** 29 } as const;

describe("exhaustive search of logical clocks", () => {
  const explored = (parameters: Readonly<Record<string, ParameterValue>>) =>
    exploreAll(packNetwork(logicalClocks.build(setupWith({ events: 0, requests: 0, calls: 0, ...parameters }))), {
      bounds,
    });

  it.each([
    ["events and messages", { processes: 3, events: 1 }, 441],
    ["two processes with two requests each", { processes: 2, requests: 2 }, 2920],
    ["two processes with a phone call", { processes: 2, requests: 1, calls: 1 }, 2502],
    [
      "three processes, two requesting, with minimal acknowledgments",
      { processes: 3, askers: 2, requests: 1, sparing: true },
      6001,
    ],
    [
      "two processes with minimal acknowledgments and rotating tie-breaks",
      { processes: 2, requests: 2, sparing: true, ties: "rotating" },
      2560,
    ],
  ] as const)("finds the expected state count and no violation for %s", (_, parameters, states) => {
    expect(explored(parameters)).toMatchObject({ states, complete: true, violations: [] });
  });

  it("finds an out-of-order grant in 6 steps without IR2", () => {
    const setup = setupWith({ processes: 2, events: 2, requests: 1, calls: 0 }, ["IR2"]);
    const model = logicalClocks.build(setup);
    const { path = [] } =
      exploreAll(packNetwork(model), { until: "order", bounds }).violations.find(
        ({ property }) => property === "order",
      ) ?? {};
    const run = replayPath(new Recording(model, { ...logicalClocks.timing(setup), plan: [] }, 1), path);
    expect(run.verdicts().find(({ property }) => property === "order")?.decidedAt).toBe(run.length);
    expect(run.length).toBe(6);
  });
});
