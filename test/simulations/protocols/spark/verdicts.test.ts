import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

it("does not take a driver's restart for the return of its action", () => {
  const run = play("spark/same-sample", {}, ["1:crash Driver", "2:restart Driver"]);
  expect(verdictOn(run, "done")).toBe("not reached");
});

it("does not say that a job survives once no worker is left", () => {
  const run = play(
    "spark/same-sample",
    { parameters: { losses: 999 } },
    ["1:crash W1", "2:crash W2", "3:crash W3"],
    20,
  );
  expect(verdictOn(run, "survives")).toBe("no longer checked after step 4");
});

it("reports two actions that return different samples", () => {
  const after = ["0:Collect groups", "13:crash W1", "14:restart W1", "16:Collect groups"];
  const run = play("spark/same-sample", { off: ["deterministic"] }, after);
  expect(verdictOn(run, "sameResult")).toBe("violated after step 26");
});
