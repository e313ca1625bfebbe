import { expect, it } from "vitest";
import { excusesFor } from "#simulator/kernel/assumptions";
import { play, verdictOn } from "../../played-verdict";

it("does not blame a correct snapshot for a message that arrived twice", () => {
  const run = play("snapshots/one-token", {}, ["1:Duplicate Token to Q", "4:Start a snapshot at Q"]);
  expect(verdictOn(run, "total")).toBe("holds");
  expect(excusesFor(run, "consistent", run.length).map(({ step }) => step)).toEqual([2]);
});

it("does not count a snapshot as completed because the process that is still recording is down", () => {
  const run = play("snapshots/one-token", {}, ["3:crash Q"]);
  expect(run.model.progress!.goals[0]!.holds(run.last)).toBe(false);
});

it("blames the loss of a message, and not the algorithm, for a snapshot without the token", () => {
  const run = play("snapshots/one-token", {}, ["1:Drop Token to Q", "2:Start a snapshot at Q"]);
  expect(verdictOn(run, "total")).toBe("violated after step 5");
  for (const id of ["total", "consistent"]) expect(excusesFor(run, id, 5).map(({ step }) => step)).toEqual([2]);
});
