import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

it("judges the order of grants by when they happened, whether or not the later process has heard", () => {
  const start = ["0:Let P1 request the resource", "1:Deliver request 1:P1 to P0", "2:Let P0 release the resource"];
  const judge = (...after: string[]) =>
    verdictOn(play("clocks/three-ask", { off: ["rule-5ii", "fifo"] }, [...start, ...after]), "order");
  const p2Takes = (step: number) => [`${step}:Deliver release 3 to P2`, `${step + 1}:Let P2 request the resource`];
  expect(judge("3:Deliver release 3 to P1", ...p2Takes(4))).toBe("holds");
  expect(judge(...p2Takes(3))).toBe("violated after step 5");
});
