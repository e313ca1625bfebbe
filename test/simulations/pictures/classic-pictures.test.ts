// The key marks in each paper's diagram appear when the state warrants them, and not before.
import { expect, test } from "vitest";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { setupFor } from "#simulator/lab-kit/settings";
import { labs } from "#simulations/index";
import { type Diagram, diagramShapes } from "#simulator/views/diagram/diagram";
import { scenarioOf, scenarioRun } from "../scenario-run";

/** `path` is "lab/scenario". */
function diagramAt(path: string, step: number | "end"): Diagram {
  const [id, name = ""] = path.split("/");
  const lab = labs.find((one) => one.id === id);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  const scenario = scenarioOf(lab, name);
  const run = scenarioRun(lab, scenario);
  const position = { lab, setup: setupFor(lab, scenario, {}), run, cursor: step === "end" ? run.length : step };
  return diagramOfRun(position, { width: 560, height: 520 }, {});
}

/** Returns the lines of text whose keys start with `prefix`. */
const textAt = (path: string, step: number | "end", prefix: string): readonly string[] =>
  diagramShapes(diagramAt(path, step)).flatMap((shape) =>
    shape.kind === "text" && shape.key.startsWith(prefix) ? [shape.text] : [],
  );

test("consistency marks a step back in time, and withholds its verdict on convergence", () => {
  const regression = "Ben sees a new value, and then an old one";
  expect(diagramAt("consistency/back-in-time", 18).description).not.toContain(regression);
  expect(diagramAt("consistency/back-in-time", 19).description).toContain(regression);
  expect(textAt("consistency/back-in-time", 19, "convergence")).toEqual(["The replicas have not converged yet"]);
  expect(textAt("consistency/back-in-time", "end", "convergence")).toEqual(["The replicas agree again, but too late"]);
});

test.each([
  ["seat-sold-twice", "end", "Ann has a ticket, but no seat"],
  ["seat-sold-once", "end", "No screen is wrong"],
  ["game-won", "end", "Ann's win is taken back"],
  ["cold-fries", 8, "Ben's fries are going cold"],
  ["cold-fries", "end", "No screen is wrong"],
  ["two-systems", "end", "Ben cannot use the gift card"],
  ["seasonal-peak", "end", "No screen is wrong"],
] as const)("consistency's story %s, at %s, has a verdict about its people", (scenario, step, verdict) => {
  expect(diagramAt(`consistency/${scenario}`, step).description).toContain(verdict);
});

test.each([
  ["spark/iterative", "HDFS: 2 blocks read, 0 written"],
  ["spark/as-mapreduce", "HDFS: 8 blocks read, 8 written"],
])("%s ends with the disk traffic that the guide quotes", (path, traffic) => {
  expect(textAt(path, "end", "")).toContain(traffic);
});

test("consistency does not draw a read by decree as a write", () => {
  expect(textAt("consistency/by-decree", "end", "answer")).toContain("version 3");
  expect(textAt("consistency/by-decree", "end", "write")).toEqual(["5% tax", "version 2"]);
});

test("the ledger's last hash follows a change only in a chain, and is hidden until it is compared", () => {
  const differ = (path: string): boolean => textAt(path, "end", "R1 hash 3")[0] !== textAt(path, "end", "R2 hash 3")[0];
  expect([differ("ledger/one-replica"), differ("ledger/plain-log")]).toEqual([true, false]);
  expect(textAt("ledger/one-replica", "end", "arrow comparison")).toEqual(["≠", "="]);
  expect(textAt("ledger/one-replica", 1, "R1 hash 3")).toEqual(["?"]);
});
