// What a node must remember from one leader to the next. A run that shows its loss is too long for the searches.
import { expect, it } from "vitest";
import { zab } from "#simulations/index";
import { loneNode } from "../../lone-node";

it("a Zab server promises an epoch to one leader only", () => {
  const promised = loneNode(zab, "S3", {}).receive("S1", { type: "NEWEPOCH", epoch: 7 });
  expect(promised.sent).toMatchObject([{ to: "S1", type: "ACK-E", epoch: 7 }]);
  expect(promised.receive("S2", { type: "NEWEPOCH", epoch: 7 }).isIgnored).toBe(true);
});
