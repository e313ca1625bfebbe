// What a node must remember from one leader to the next. A run that shows its loss is too long for the searches.
import { expect, it } from "vitest";
import { pbft } from "#simulations/index";
import { loneNode } from "../../lone-node";

it("a PBFT replica reports a certificate from an earlier view than the one that it leaves", () => {
  const prepared = { view: 0, operation: "pay Ann", proof: true };
  const backup = loneNode<object, object, unknown>(pbft, "R3", { parameters: { liar: "none", views: 9 } });
  const { sent } = backup.having({ view: 1, active: true, accepted: null, prepared }).fire("view");
  expect(sent).toContainEqual({ to: "R2", type: "ViewChange", view: 2, prepared });
});
