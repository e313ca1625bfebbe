// Every interleaving of every workload, under both read policies.
import { expect, it } from "vitest";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { exploreAll } from "#simulator/checker/search/explore";
import { nodeViewProperty } from "#simulator/kernel/network";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { openHandles, startingPosition } from "#simulator/lab-kit/handles/handle";
import { stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { findLab } from "#simulations/index";
import { linearizationPoints } from "#simulations/protocols/one-copy/order";
import { impossibleReads, orderOf, queueHistory, satisfies, type State } from "#simulations/protocols/one-copy/state";

const lab = findLab("one-copy")!;

function statesOf(workload: string, reads: string): readonly State[] {
  const setup = modelCheckingSetup(lab);
  const model = lab.build({ ...setup, parameters: { ...setup.parameters, workload, reads } });
  const found: State[] = [];
  const collect = nodeViewProperty<unknown, unknown, State>((state) => state as State, {
    id: "collect",
    title: "",
    kind: "always",
    holds: (states) => found.push(...states) > 0,
  });
  expect(exploreAll(packNetwork({ ...model, properties: [collect] })).complete).toBe(true);
  return found;
}

it.each(["overlap", "stale", "session", "partition", "converge"])(
  "in the workload “%s”, asking the primary is linearizable, with each point inside its call",
  (workload) => {
    const misplaced = statesOf(workload, "primary").filter(({ calls, now }) => {
      const order = orderOf(calls, "linearizable")!;
      const points = linearizationPoints(order, now);
      return order.some(
        ({ from, to }, at) => points[at]! < Math.max(from, points[at - 1] ?? 0) || points[at]! > (to ?? now),
      );
    });
    expect(misplaced.slice(0, 1)).toEqual([]);
  },
);

it.each([
  ["overlap", true],
  ["stale", true],
  ["partition", true],
  ["converge", true],
  ["session", false],
])("in the workload “%s”, local reads are not linearizable, and sequential consistency is %s", (workload, expected) => {
  const states = statesOf(workload, "local");
  expect(states.every((state) => satisfies(state, "linearizable"))).toBe(false);
  expect(states.every((state) => satisfies(state, "sequential"))).toBe(expected);
});

it.each(["local", "primary"])("blames no read that waited for a later write, when reads are %s", (reads) => {
  const misjudged = statesOf("partition", reads).filter((state) =>
    (["linearizable", "sequential"] as const).some(
      (model) => satisfies(state, model) !== (impossibleReads(state.calls, model).length === 0),
    ),
  );
  expect(misjudged.slice(0, 1)).toEqual([]);
});

it("accepts H1 and H3 and rejects H2 and H4, as Herlihy and Wing's Figure 1 does", () => {
  const orders = [2, 4, 6, 8].map((steps) => queueHistory(steps).order?.map(({ does, item }) => does[0] + item));
  expect(orders).toEqual([["ex", "ey", "dx", "dy", "ez"], undefined, ["ex", "dx"], undefined]);
});

it("replays a CAP run that was shared when the scenario still healed its partition", () => {
  const shared = { lab: "one-copy", scenario: "cap", check: "6.G-khAe.534a9ece82cc3d03" };
  expect(replayRun(lab, shared).changes).toEqual([]);
});

it.each([
  ["dots", { moves: "annsDot" }, ["fails Ben: waiting", "fits: good"]],
  ["dots", { moves: "bensDot" }, ["fits: good", "fails Ben: waiting"]],
  ["no-place", { moves: "annsDot" }, ["fails Ben: bad", "fails both: bad", "fails Cat: bad"]],
  [
    "cap",
    { moves: { type: "request", node: "Store", nth: 2 }, range: [1, 3] },
    ["Ben is misled: bad", "Cat must wait: waiting", "needless wait: waiting"],
  ],
] as const)("in “%s”, dragging %j leads to %j", (scenario, handle, expected) => {
  const handled = openHandles(lab, { lab: lab.id, scenario }, [handle]);
  const zones = zonesOf(stripOf(handled, startingPosition(handled), 0));
  expect(zones.map(({ name, tone }) => `${name}: ${tone}`)).toEqual(expected);
});
