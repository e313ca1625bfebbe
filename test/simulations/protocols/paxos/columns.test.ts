// The guide introduces Oslo, Lima and Rome in that order, so every picture keeps it.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { paxos } from "#simulations/index";
import { labelLines } from "../../drawn-board";
import { scenarioOf } from "../../scenario-run";

it.each([3, 4, 5])("the first columns of %i servers are Oslo, Lima and Rome", (priests) => {
  const lab = paxos as Lab;
  const scenario = scenarioOf(lab, "forgotten-vote");
  const setup = setupFor(lab, scenario, { parameters: { priests } });
  const lines = labelLines({ lab, setup, run: openScenario(lab, scenario, setup), cursor: 0 }, false);
  expect(lines.slice(0, 3)).toEqual(["Oslo: voter", "Lima: voter", "Rome: voter"]);
});
