import { expect, it } from "vitest";
import { replayRun } from "../../../src/lab-kit/runs/replay";
import { findLab } from "../../../src/labs/index";
import { play, verdictOn, winsChallenge } from "../played-verdict";

it("does not add up servers that have delivered different payments to a quorum", () => {
  expect(verdictOn(play("zab/longest"), "executed")).toBe("reached after step 8");
});

it("does not take a duplicated NEWLEADER for the defeat of the longest history", () => {
  const moves = [
    "0:Let S2 follow S1",
    "7:Let S3 follow S1",
    "9:Pay in €10 at S1",
    "10:Duplicate NEWLEADER 1: empty to S3",
  ];
  expect(winsChallenge("zab/latecomer", "longest", moves)).toBe(false);
});

it("does not say that one history was adopted if several were merged", () => {
  const lab = findLab("zab")!;
  const { setup, recording: run } = replayRun(lab, { lab: "zab", scenario: "figure-1" });
  const details = run.worlds.map((_, cursor) => lab.situation({ setup, run, from: 0, cursor }, false)?.detail);
  expect(details.filter((detail) => detail?.includes("adopted the newest"))).toEqual([]);
});
