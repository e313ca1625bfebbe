import { expect, it } from "vitest";
import { startChallenge } from "../../../src/lab-kit/play/start";
import { act, challengeOf, failureOf, rewind, settle } from "../../../src/lab-kit/play/turn";
import { findLab } from "../../../src/labs/index";
import { play, verdictOn } from "../played-verdict";

it("does not call a batch finished if a microbatch was lost", () => {
  const run = play("training-step/pipeline", {}, ["0:Train on 2 microbatches", "2:Drop Pass to GPU 2"]);
  expect(verdictOn(run, "done")).toBe("not reached");
});

it("reports a sum that counts one GPU twice, although the exchange has not ended", () => {
  const run = play("training-step/all-reduce", {}, ["6:Drop Chunk 1 to GPU 2"], 24);
  expect(verdictOn(run, "correct")).toBe("violated after step 20");
});

it("does not piece a finished step together from two incomplete batches", () => {
  const batch = "Train on 2 microbatches";
  const after = [`0:${batch}`, "6:Drop Pass to GPU 3", `26:${batch}`, "52:Drop Pass to GPU 1"];
  expect(verdictOn(play("training-step/pipeline", {}, after), "done")).toBe("not reached");
});

const stall = (mode: string) => startChallenge(findLab("training-step")!, "straggler", [], { parameters: { mode } });

it.each(["data", "ring"])("calls the attempt to stall a %s step lost once the sums are finished", (mode) => {
  const end = settle(stall(mode));
  expect(failureOf(end)).toContain("has all its sums");
  expect(challengeOf(end)!.nudge!(end)?.text).toContain("That is one whole step");
});

it("does not blame a crash for a GPU that was paused before its sums began", () => {
  const end = settle(act(rewind(stall("data"), 1), { kind: "pause", node: "G2" }));
  expect(challengeOf(end)!.nudge!(end)?.text).toMatch(/^Not every GPU has begun/);
});
