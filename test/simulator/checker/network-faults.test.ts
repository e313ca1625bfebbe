// Counts of states cannot tell the two directions of a cut apart, since the search tries both.
import { expect, it } from "vitest";
import { InternerRegistry } from "#simulator/checker/encoding/interner";
import { FaultTransitions } from "#simulator/checker/encoding/network-faults";
import { zeroFaultBudget } from "#simulator/kernel/world";

it("blocks only the messages from the sender of a one-way cut", () => {
  const faults = new FaultTransitions(["A", "B"], new InternerRegistry().create(), () => 0);
  const id = faults.withCuts({ budget: zeroFaultBudget }, [{ link: ["A", "B"], oneWayFrom: "A" }]);
  const [toA, toB] = faults.optionsIn(id).cut;
  expect({ fromB: toA![1], fromA: toB![0] }).toEqual({ fromB: false, fromA: true });
});
