import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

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
