import { expect, it } from "vitest";
import { setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { play, verdictOn } from "../../played-verdict";
import { scenarioOf } from "../../scenario-run";

it("does not count a leader that carries on into another epoch as a new one", () => {
  const after = ["0:crash B", "1:restart B", "12:Produce a message"];
  const run = play("kafka/replicate", { parameters: { pageCache: true } }, after, 30);
  expect(verdictOn(run, "failOver")).toBe("not reached");
});

it("notices that a replica has returned to the ISR while another is still away", () => {
  const after = ["19:restart B"];
  expect(verdictOn(play("kafka/two-failures", {}, after, 60), "rejoins")).toMatch(/^reached/);
});

it("does not credit a new leader with a message that its predecessor had committed", () => {
  const run = play("kafka/replicate", {}, ["5:cut A B", "6:crash A"], 60);
  expect(verdictOn(run, "failOver")).toBe("not reached");
});

it("counts the copies of a message when it is committed", () => {
  const lab = findLab("kafka")!;
  const after = ["9:crash B", "10:crash C", "11:restart B", "12:restart C"];
  const run = play("kafka/replicate", { parameters: { pageCache: true } }, after, 13);
  const challenge = lab.play.challenges.find(({ id }) => id === "one-copy")!;
  expect(challenge.reached({ run, setup: setupFor(lab, scenarioOf(lab, "replicate")), from: 0, cursor: 13 })).toBe(
    false,
  );
});
