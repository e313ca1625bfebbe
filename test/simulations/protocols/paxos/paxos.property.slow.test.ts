// Runs the Synod protocol with faults under many seeds. A failure reports the seed, which reproduces the run.
import { describe, expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { type Recording, replay, traceHash } from "#simulator/kernel/recording";
import { paxos } from "#simulations/index";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { scenarioOf } from "../../scenario-run";

const scenario = scenarioOf(paxos, "hostile-messengers");
const seeds = Array.from({ length: 1000 }, (_, index) => index + 1);

function hostile(seed: number, off: readonly string[] = []): Recording<unknown, unknown, unknown> {
  const setup = setupFor(paxos, scenario, { seed, off, parameters: { priests: seed % 2 ? 5 : 3 } });
  return simulate(openScenario(paxos, scenario, setup), chooseBySeed, 150);
}

/** Returns the properties decided during the run: invariants that were violated and goals that were reached. */
const decided = (run: Recording<unknown, unknown, unknown>): ReadonlySet<string> =>
  new Set(run.verdicts().flatMap(({ property, decidedAt }) => (decidedAt === undefined ? [] : [property])));

describe("Paxos runs with faults", () => {
  const runs = seeds.slice(0, 300).map((seed) => {
    const run = hostile(seed);
    return { seed, run, decided: decided(run) };
  });

  it("satisfy agreement and every other invariant", () => {
    const always = ["agreement", "written", "validity", "B1", "B2", "B3"];
    const broken = runs.flatMap((one) =>
      always.filter((id) => one.decided.has(id)).map((id) => `${id} with seed ${one.seed}`),
    );
    expect(broken).toEqual([]);
  });

  it("mostly choose a decree, and include every kind of fault and recovery", () => {
    expect(runs.filter((one) => one.decided.has("chosen")).length).toBeGreaterThan(runs.length / 2);
    const kinds = new Set(runs.flatMap(({ run }) => run.events.map(({ action }) => action.type)));
    expect([...kinds].sort()).toEqual([
      "crash",
      "cut",
      "deliver",
      "drift",
      "drop",
      "duplicate",
      "fire",
      "heal",
      "input",
      "restart",
    ]);
  });

  it("replay to the same trace", () => {
    for (const { seed, run } of runs.slice(0, 60)) {
      expect(traceHash(replay(run.model, run.timing, seed, run.steps))).toBe(traceHash(run));
    }
  });

  it.each(paxos.rules.map(({ id, protects }) => [id, protects]))(
    "with rule %s off, violate %s for some seed",
    (rule, property) => {
      expect(seeds.find((seed) => decided(hostile(seed, [rule])).has(property))).toBeDefined();
    },
  );
});
