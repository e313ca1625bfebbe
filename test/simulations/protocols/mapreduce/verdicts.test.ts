import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

const parameters = { M: 1, R: 1 };

it("does not vouch for a completion that news of the worker's restart has overtaken", () => {
  const after = ["2:crash W1", "3:restart W1", "4:Deliver Restarted to Master", "5:Drop Map m0 to W1"];
  const run = play("mapreduce/figure-1", { parameters }, after, 9);
  expect(verdictOn(run, "available")).toBe("no longer checked after step 7");
});

it("does not call a job complete whose output file never exists", () => {
  const run = play("mapreduce/figure-1", { parameters, off: ["renameFirst"] }, ["4:Drop Rename r0 to GFS"]);
  expect([verdictOn(run, "complete"), verdictOn(run, "done")]).toEqual(["violated after step 6", "not reached"]);
});
