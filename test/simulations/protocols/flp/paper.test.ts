// Verifies the figures that the FLP guide quotes from the simulation.
import { expect, it } from "vitest";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { RunSetup } from "#simulator/kernel/model";
import type { World } from "#simulator/kernel/world";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { livenessCounterexamples, searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { flp } from "#simulations/index";
import { binaryValues, type Config, type Message, type Process, processes } from "#simulations/protocols/flp/state";
import { possibleDecisions } from "#simulations/protocols/flp/valency";
import { scenarioOf, scenarioRun } from "../../scenario-run";

type FlpWorld = World<Process, Message>;

const setupOf = (start: string): RunSetup => {
  const setup = modelCheckingSetup(flp as Lab);
  return { ...setup, parameters: { ...setup.parameters, start, rounds: 9 } };
};
const starts = binaryValues.flatMap((a) => binaryValues.flatMap((b) => binaryValues.map((c) => `${a}${b}${c}`)));
function isBivalent({ nodes, packets }: FlpWorld, start: string): boolean {
  const states = Object.fromEntries(processes.map((id) => [id, nodes[id]!.state]));
  const config: Config = {
    nodes: processes,
    settings: { start, assumptions: "paper", rounds: 9, shows: "rounds" },
    rules: { equal: true, two: true },
  };
  return possibleDecisions({ states, down: [], inFlight: packets }, config).length === 2;
}

it("3 of 8 initial configurations are bivalent, as are the results of 16 of 64 one-round schedules", () => {
  const bivalent = starts.filter((start) => isBivalent(flp.build(setupOf(start)).init, start));
  expect(bivalent).toEqual(["011", "101", "110"]);
  const model = flp.build(setupOf("011"));
  /** Branches on which of its two peers each process hears first in a phase. */
  const after = (worlds: readonly FlpWorld[], type: string): readonly FlpWorld[] =>
    model.nodes.reduce<readonly FlpWorld[]>(
      (before, to) =>
        before.flatMap((world) =>
          world.packets
            .filter(
              (packet) =>
                packet.to === to &&
                packet.message.type === type &&
                !("round" in packet.message && packet.message.round > 1),
            )
            .map(({ id }) => model.next(world, { type: "deliver", packet: id }, ([first]) => first!, 0)),
        ),
      worlds,
    );
  const ends = after(after([model.init], "Preference"), "Vote");
  expect(ends).toHaveLength(64);
  expect(ends.filter((world) => isBivalent(world, "011"))).toHaveLength(16);
});

it("injects a crash in its default check, and admits that one round cannot test agreement", () => {
  const setup = modelCheckingSetup(flp as Lab);
  expect(flp.build(setup).init.budget.crash).toBe(1);
  const agreements = [setup, setupOf("011")].map((each) =>
    flp.build(each).properties.find(({ id }) => id === "agreement"),
  );
  expect(agreements.map((agreement) => agreement?.isExercised?.())).toEqual([false, true]);
});

it("rearms a process's timeout after a restart", () => {
  const setup = setupOf("011");
  const model = flp.build({ ...setup, parameters: { ...setup.parameters, assumptions: "timeouts" } });
  const restarted = (["crash", "restart"] as const).reduce(
    (world, type) => model.next(world, { type, node: "P1" }, ([first]) => first!, 0),
    model.init,
  );
  expect(restarted.timers.map(({ node }) => node)).toContain("P1");
});

it.each(["001", "011"])("P1 and P3 decide on 0 from the start %s if P2 is silent (Lemma 2)", (start) => {
  const { last } = scenarioRun(flp as Lab, scenarioOf(flp as Lab, "slow-p2"), { parameters: { start } });
  expect(Object.values((last as FlpWorld).nodes).map(({ state }) => state.decision)).toEqual([0, null, 0]);
});

it("finds an endless run in which every message arrives and no process crashes", () => {
  const setup = modelCheckingSetup(flp as Lab, flp.liveness);
  const search = searchLabLiveness(flp as Lab, { setup, bounds: { ...defaultSearchBounds, bytesMax: 2 ** 26 } });
  let step = search.next();
  while (!step.done) step = search.next();
  const [found, ...others] = step.value.goals.flatMap((goal) => livenessCounterexamples(flp as Lab, setup, goal));
  expect(others).toEqual([]);
  const { run, repeatsFrom } = found!;
  expect(repeatsFrom).toBe(0);
  expect(run.events.map(({ action }) => action.type)).toEqual(Array(12).fill("deliver"));
});
