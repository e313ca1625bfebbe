import { expect, it } from "vitest";
import { winsChallenge } from "../../attempted-challenge";

it("does not credit a primary with lies that it told after it was replaced", () => {
  const lies = (step: number) => [`${step}:Let R0 propose pay Ann to R1`, `${step}:Let R0 propose pay Bob to R2`];
  expect([0, 12].map((step) => winsChallenge("pbft/replaced", lies(step)))).toEqual([true, false]);
});
