// Compares the state space with TLC's count for an independent TLA+ specification, and checks Theorem 1.
import { expect, it } from "vitest";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { World } from "#simulator/kernel/world";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { snapshots as distributedSnapshots } from "#simulations/index";
import type { Message, Process } from "#simulations/protocols/snapshots/state";
import { searchAllStates } from "#test/support/searches";
import { channelsOf, reachable } from "../../oracles/reachable";

const sendsMax = 3;

/** The specification counts the sends of all processes together. */
function specified(world: World<Process, Message>): string | undefined {
  const all = Object.values(world.nodes).map(({ state }) => state);
  const sends = all.reduce((sum, { sent }) => sum + sent, 0);
  if (sends > sendsMax) return undefined;
  return JSON.stringify([
    all.map((process) => ({ ...process, sent: sends, traffic: {}, startedAfter: {}, recordedAfter: {} })),
    channelsOf(world),
  ]);
}

it.each([[[]], [["order"]], [["first"]], [["underWay"]], [["order", "first", "underWay"]]])(
  "Theorem 1 holds for Example 2.2 only with every rule on (off: %j)",
  (off: string[]) => {
    const setup = modelCheckingSetup(distributedSnapshots as Lab);
    const parameters = { ...setup.parameters, system: "letters", starters: 2 };
    const search = searchAllStates(distributedSnapshots as Lab, { ...setup, parameters, off }, defaultSearchBounds);
    let step = search.next();
    while (!step.done) step = search.next();
    expect(step.value.violations.map(({ property }) => property)).toEqual(off.length > 0 ? ["consistent"] : []);
  },
);

it.each([
  [2, 47],
  [3, 2502],
])("%i processes that send one token up to three times have the specification's %i states", (nodes, states) => {
  const setup = modelCheckingSetup(distributedSnapshots as Lab);
  const model = distributedSnapshots.build({ ...setup, parameters: { ...setup.parameters, nodes, sends: sendsMax } });
  expect(reachable(model, specified)).toHaveLength(states);
});
