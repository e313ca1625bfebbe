// The rules for changing a Protocol Buffers schema, one change at a time.
import { expect, it } from "vitest";
import { rollout } from "#simulations/index";
import type { RolloutTypes } from "#simulations/protocols/rollout/state";
import { loneNode } from "../../lone-node";

const after = (changes: readonly RolloutTypes["request"]["type"][], ...off: string[]) =>
  changes.reduce(
    (node, type) => node.request({ type }),
    loneNode(rollout, "System", { parameters: { added: 2, amount: false }, off }),
  );

it("a new field never takes the number of a live or a deleted one", () => {
  const numbers = (...off: string[]) =>
    after(["delete", "paid", "gift"], ...off).state.schema.map(({ number }) => number);
  expect([numbers(), numbers("reserved")]).toEqual([
    [1, 3, 4],
    [1, 2, 3],
  ]);
});

it("the shop writes the fields of the schema that it has deployed", () => {
  expect(after(["paid", "office", "write"]).state.order).toHaveLength(2);
  expect(after(["paid", "shop", "write"]).state.order).toHaveLength(3);
});

it("an old office keeps the fields that it does not know", () => {
  const lost = (...off: string[]) =>
    after(["paid", "shop", "write", "save"], ...off).state.order.filter((field) => field.lost);
  expect([lost(), lost("unknown")]).toMatchObject([[], [{ name: "paid" }]]);
});

it("each change is offered once, and a deployment only to a program that is behind", () => {
  expect(after(["delete", "paid", "shop"]).requests.map(({ type }) => type)).toEqual([
    "gift",
    "office",
    "write",
    "save",
  ]);
});
