// Model checking of nodes that read their clocks: events occur at the model's `times`, and replayed paths keep those
// times.
import { expect, it } from "vitest";
import { explore } from "#simulator/checker/search/explore";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { formatPathLength, replayPath } from "#simulator/checker/search/replay-path";
import { nodeViewProperty, networkModel } from "#simulator/kernel/network";
import type { Protocol } from "#simulator/kernel/protocol";
import { Recording } from "#simulator/kernel/recording";
import { zeroFaultRates } from "#simulator/kernel/timing";

/** A sends its clock reading to B once, and B records the message's delay. */
const protocol: Protocol<number, number, "ask"> = {
  init: () => -1,
  inputs: (state, self) => (self === "A" && state < 0 ? ["ask"] : []),
  on: (state, event, { self, now }) => {
    if (event.type === "input") return [0, { type: "send", to: "B", message: now }];
    if (event.type !== "message") return [state];
    return self === "B" ? [now - event.message] : [state];
  },
};

const model = (times?: readonly number[]) =>
  networkModel<number, number, "ask">({
    protocol,
    nodes: ["A", "B"],
    budget: {},
    readsClocks: true,
    ...(times && { times }),
    properties: [
      nodeViewProperty((state) => state, {
        id: "quick",
        title: "It took less than 20",
        kind: "always",
        holds: (seen) => seen.every((took) => took < 20),
      }),
    ],
  });

function search(of: ReturnType<typeof model>) {
  const steps = explore(packNetwork(of), { bounds: defaultSearchBounds });
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

it("the search explores every delay that `times` allows, and no delay without `times`", () => {
  expect(search(model())).toMatchObject({ states: 3, complete: true, violations: [] });
  // 3 states before A sends (one per time), 6 with the message in flight, and 6 after delivery: with a delay of 0
  // (three), 10 (two) or 20 (one).
  expect(search(model([0, 10, 20]))).toMatchObject({
    states: 3 + 6 + 6,
    complete: true,
    violations: [{ property: "quick" }],
  });
});

it("a replayed path executes each step at the time that the search chose", () => {
  const of = model([0, 10, 20]);
  const path = search(of).violations[0]!.path;
  expect(formatPathLength(path)).toBe("2 steps and 2 waits");
  const run = replayPath(
    new Recording(of, { latency: { kind: "constant", each: 500 }, faults: zeroFaultRates, plan: [] }, 1),
    path,
  );
  expect(run.events.map(({ at }) => at)).toEqual([0, 20]);
  expect(run.last.nodes["B"]?.state).toBe(20);
});
