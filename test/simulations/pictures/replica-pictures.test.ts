// The diagrams of the replication protocols reflect the state of the run.
import { expect, test } from "vitest";
import { setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { drawnBoard } from "../drawn-board";
import { scenarioOf, scenarioRun } from "../scenario-run";

/** Returns the board and its callout at a step, as JSON. */
function textAt(id: string, name: string, cursor: number, live = false): string {
  const lab = findLab(id);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  const scenario = scenarioOf(lab, name);
  const run = scenarioRun(lab, scenario);
  const { board, callout } = drawnBoard({ lab, setup: setupFor(lab, scenario), run, cursor }, live);
  return JSON.stringify([board, callout]);
}

test("the picture of zab does not call a history newer than an empty one", () => {
  expect(textAt("zab", "broken-promise", 16)).not.toContain('"newer"');
});

test.each([
  ["no-crash", 7, "both peers"],
  ["timeouts", 9, "every live peer"],
])("the picture of flp in %s says whom a process waits for", (name, cursor, whom) => {
  expect(textAt("flp", name, cursor)).toContain(`wait for ${whom}`);
  expect(textAt("flp", name, cursor)).not.toMatch(/first message|” first/);
});

test("of two Raft leaders, the client writes first to the one with the later term", () => {
  const run = textAt("raft", "checked-read", scenarioOf(findLab("raft")!, "checked-read").steps, true);
  expect(run).toContain('"prompt":"Write","node":["S2","S1","S3"]');
});

test("each process's queue holds only the requests that have reached it", () => {
  const crossed = textAt("clocks", "crossing", 6);
  expect(crossed).toContain("P2 queues 2:P0");
  expect(crossed).not.toContain("P1 queues 2:P0");
});
