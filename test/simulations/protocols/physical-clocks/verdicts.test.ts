import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

it("does not mistake a rounding error for a receipt before its sending", () => {
  const run = play("physical-clocks/together", { seed: 64, parameters: { least: 0, apart: 100_000 } }, [], 14);
  expect(verdictOn(run, "order")).toBe("holds");
});

it("sees a clock being set forward by less than it was set back", () => {
  const after = ["3:block P0 P1", "4:block P0 P2", "5:block P1 P2"];
  expect(verdictOn(play("physical-clocks/set-back", {}, after, 12), "forward")).toMatch(/^reached/);
});
