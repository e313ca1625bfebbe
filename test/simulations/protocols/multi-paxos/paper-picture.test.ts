// Compares the picture beside the paper with the story of §3.1 and the count of §3.2.2.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { multiPaxos } from "#simulations/index";
import { paperBoard, paperBoardWithout } from "../../paper-board";

const at = (scenario: string, moment?: string) => paperBoard(multiPaxos as Lab, scenario, moment);

it("tells the new president of 126 but not of 125, in reply to one NextBallot", () => {
  const { lines, watches } = at("weekend", "promised");
  expect(watches).toMatchObject({ opening: "b = 2 n = 124", reported: "reported vote: 126" });
  expect(lines).toContain("opening: NextBallot(2, 124) covers 125, 126, 127, …");
  expect(lines.join("\n")).not.toMatch(/olive day|law as of/);
});

it("fills 125 with an olive day", () => {
  expect(at("weekend", "waits").lines).toContain("B decree 1: olive day | voted");
  expect(at("weekend", "filled").lines).toContain("B decree 1: olive day");
});

it("keeps both entries for 126 if the new president ignores B3", () => {
  const { lines } = paperBoardWithout(multiPaxos as Lab, "weekend", "latestVote");
  expect(lines).toEqual(expect.arrayContaining(["A decree 2: eggs", "B decree 2: olive day"]));
});

it("shows how far each server has got only beside a read", () => {
  expect(at("old-law", "old").lines).toEqual(expect.arrayContaining(["law as of A: 126", "law as of E: 125"]));
});

it("counts 3(N − 1) messages for a decree", () => {
  expect(at("far-apart").watches).toMatchObject({ announced: "4 Success messages", messages: "N = 5: 12 messages" });
});
