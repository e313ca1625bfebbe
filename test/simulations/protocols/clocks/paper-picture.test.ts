// Compares the picture beside the paper with the paper's rules.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { clocks } from "#simulations/index";
import { paperBoard, paperBoardWithout } from "../../paper-board";

it.each([
  ["chain", undefined, { IR1: "P0’s clock: 1 to 2", IR2a: "Tₘ = 2", IR2b: "P1’s clock: 3 > 2", tie: undefined }],
  ["relay", "relayed", { tie: "tie: 1:P0 ⇒ 1:P2" }],
  ["one-request", "p2-asks", { rule1: "P2 sends 1:P2", rule5i: "P2 is not first", rule5ii: "nothing > 1 from P0, P1" }],
  ["one-request", "p2-granted", { rule2: "P0 sends ack 2", rule3: "P0 sends a release", rule4: "P2 drops T₀:P0" }],
  ["one-channel", undefined, { arrivals: "P1 receives 1, 2, 4" }],
  ["slow-request", "p0-granted", { rule5i: "P1 is first", rule5ii: "nothing > 3 from P0" }],
  ["slow-request", undefined, { rule5i: "P1 is not first", rule5ii: "heard stamp 4 > 3" }],
  ["quick-call", undefined, { A: "A’s stamp: 2", B: "B’s stamp: 1" }],
  ["quick-call-by-hand", undefined, { A: "A’s stamp: 2", B: "B’s stamp: 3" }],
])("in %s at %s, has the values %o", (scenario, moment, values) => {
  expect(paperBoard(clocks as Lab, scenario, moment).watches).toMatchObject(values);
});

it("draws a request in flight, and leaves it out of its receiver's queue", () => {
  const { lines } = paperBoard(clocks as Lab, "slow-request", "p0-granted");
  expect(lines).toContainEqual(expect.stringMatching(/^undelivered \d+: 2:P0$/));
  expect(lines.filter((line) => line.includes(" queues "))).toEqual(["P0 queues 3:P1: 3:P1"]);
});

it.each(["p0-granted", undefined])("has no red value while P1 waits its turn, at %s", (moment) => {
  expect(paperBoard(clocks as Lab, "slow-request", moment).harms).toEqual([]);
});

it.each([
  ["rule-5ii", "slow-request", "rule5ii", "nothing > 3 from P0"],
  ["arrival", "one-channel", "arrivals", "stamp 2 is lost"],
  ["fifo", "one-channel", "arrivals", "stamp 2 is overtaken"],
])("without %s, shows in %s that %s is “%s”, in red", (rule, scenario, name, text) => {
  const { watches, harms } = paperBoardWithout(clocks as Lab, scenario, rule);
  expect(watches[name]).toBe(text);
  expect(harms).toContain(name);
});

it.each([
  ["chain", "relay", /^history /],
  ["one-channel", "slow-request", / queues |: ack /],
])("leaves out of %s what the paper introduces only for %s", (early, later, pattern) => {
  const has = (id: string) => paperBoard(clocks as Lab, id).lines.some((line) => pattern.test(line));
  expect([has(early), has(later)]).toEqual([false, true]);
});

it("names the two messages that the call outruns", () => {
  const { lines } = paperBoard(clocks as Lab, "quick-call");
  expect(lines.flatMap((line) => /^message \d+: (.*)/.exec(line)?.[1] ?? [])).toEqual(["call", "release", "request A"]);
});
