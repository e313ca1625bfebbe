import { expect, it } from "vitest";
import { findLab } from "#simulations/index";
import { play, verdictOn } from "../../played-verdict";
import { scenarioOf } from "../../scenario-run";

it("counts either new field", () => {
  const after = ["0:Add the field “gift”", "1:Update the shop", "2:Let the shop write a new order"];
  expect(verdictOn(play("rollout/old-program", { parameters: { added: 2 } }, after), "added")).toBe(
    "reached after step 3",
  );
});

it("sets a goal that covers every misreading", () => {
  const replace = ["Update the shop", "Let the shop write a new order"];
  const moves = ["Delete the field “discount”", ...replace, "Add the field “paid”", ...replace];
  const run = play(
    "rollout/your-turn",
    {},
    moves.map((move, step) => `${step}:${move}`),
  );
  // The office reads “paid” as “discount”, so no unpaid order has looked paid.
  expect(verdictOn(run, "meaning")).toBe("violated after step 6");
  expect(scenarioOf(findLab("rollout")!, "your-turn").goal?.title).not.toContain("paid");
});
