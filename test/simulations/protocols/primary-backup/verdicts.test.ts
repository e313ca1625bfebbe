// A reload is judged by the writes that were acknowledged before it began, and the narration must agree.
import { expect, it } from "vitest";
import { phraseToText } from "#simulator/kernel/phrase";
import { play, verdictOn } from "../../played-verdict";

it("does not present the late answer to an earlier reload as a stale read", () => {
  const moves = [
    "Let Ann reload from B",
    "block B Ann",
    "Let Ann add an item at A",
    "Let Ann reload from A",
    "heal B Ann",
  ];
  const name = "primary-backup/read-your-writes";
  const steps = [0, 1, 3, 7, 10];
  const after = moves.map((move, at) => `${steps[at]}:${move}`);
  const run = play(name, {}, after);
  const said = run.events.flatMap(({ explanations }) => explanations.map(({ phrase }) => phraseToText(phrase)));
  expect(said).toContain("The answer to an earlier reload arrives without the bread.");
  expect(verdictOn(run, "fresh")).toBe("holds");
});
