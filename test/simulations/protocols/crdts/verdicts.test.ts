// Replicas are compared by the updates that their payloads reflect.
import { expect, it } from "vitest";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { findLab } from "#simulations/index";
import { verdictOn } from "../../played-verdict";
import { scriptedRun } from "../../scripted-run";

it("counts the earlier updates that a state carries, even if their own messages have not arrived", () => {
  const script = [
    ...["add", "remove", "add", "remove"].map((type) => cue.request("R1", { type })),
    cue.deliverLatest("Change", "R1", "R2"),
    cue.deliverLatest("Change", "R1", "R2"),
  ];
  const overrides = { off: ["causal", "tombstones"], parameters: { type: "2p-set" } };
  const run = scriptedRun(findLab("crdts")!, "plain-set", script, overrides, script.length);
  expect(verdictOn(run, "same")).toBe("violated after step 6");
});
