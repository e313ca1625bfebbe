// The key marks in the Spanner and clocks diagrams reflect the state of the run.
import { expect, test } from "vitest";
import { type SceneOptions, diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";
import { labs } from "#simulations/index";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import type { Shape } from "#simulator/views/diagram/shapes";
import { scenarioOf, scenarioRun } from "../scenario-run";

/** Returns the picture of "lab/scenario" at a step, a key step or the end. */
function pictureAt(where: string, step: number | string, options: SceneOptions = {}, overrides: SetupOverrides = {}) {
  const [id, name = ""] = where.split("/");
  const lab = labs.find((candidate) => candidate.id === id);
  if (!lab) throw new Error(`There is no simulation ${id}.`);
  const scenario = scenarioOf(lab, name);
  const run = scenarioRun(lab, scenario, overrides);
  const moment = scenario.moments.find((candidate) => candidate.id === step);
  const reached = run.events.findIndex((event, at) =>
    moment?.when(event, run.worlds[at + 1] ?? run.last, run.worlds[at] ?? run.last),
  );
  const cursor = typeof step === "number" ? step : step === "end" ? run.length : reached + 1;
  const setup = setupFor(lab, scenario, overrides);
  const diagram = diagramOfRun({ lab, setup, run, cursor }, { width: 560, height: 480 }, options);
  const shapes = diagramShapes(diagram);
  const keyed = (pattern: RegExp): readonly Shape[] => shapes.filter(({ key }) => pattern.test(key));
  const textOf = (shapes: readonly Shape[]): string =>
    shapes.flatMap((shape) => (shape.kind === "text" ? [shape.text] : [])).join(" | ");
  return {
    description: diagram.description,
    keyed,
    labels: textOf(shapes),
  };
}

test("Spanner's interval advances during commit wait, and the client is told only afterwards", () => {
  const gap = (step: string): number => {
    const { keyed } = pictureAt("spanner/one-write", step);
    const [pole] = keyed(/^stamp A1.1 box$/);
    const [interval] = keyed(/^interval A box$/);
    return pole?.kind === "box" && interval?.kind === "box" ? interval.x - pole.x : NaN;
  };
  expect(gap("a1-1-told")).toBeGreaterThan(gap("waits"));
  expect(pictureAt("spanner/one-write", "waits").labels).not.toContain("Saved");
  expect(pictureAt("spanner/one-write", "a1-1-told").labels).toContain("Saved");
});

test("Spanner holds the reply back until replication is complete", () => {
  expect(pictureAt("spanner/one-write", "waits").labels).toContain("✓ 1.3 ms");
  const { labels } = pictureAt("spanner/world", "sure");
  expect(labels).toContain("in progress");
  expect(labels).not.toContain("Ann is told");
});

test("the clocks picture relates the events to the latest one, or to the latest one of the focused process", () => {
  expect(pictureAt("clocks/space-time", "chain").description).toContain(
    "P2's event with timestamp 4, 7 of the events shown happened before, 0 happened after and 1 are concurrent",
  );
  expect(pictureAt("clocks/against-the-wall", "end", {}, { off: ["IR2"] }).description).toContain(
    "Stamped before it was sent",
  );
  expect(pictureAt("clocks/space-time", "end", { focus: "P2" }).description).toContain("P2's event with timestamp 6");
});

test("physical clocks show their skew, and the bound once they have settled", () => {
  const start = pictureAt("physical-clocks/together", 0).labels;
  expect(start).toContain("50 ms behind");
  expect(start).not.toContain("bound");
  expect(pictureAt("physical-clocks/together", "end").labels).toContain("gap bound, 13 ms");
  expect(pictureAt("physical-clocks/together", "end").description).toContain("0.57 ms apart");
  expect(pictureAt("physical-clocks/slow-messages", "end").labels).toContain("gap bound, 11 ms");
  expect(pictureAt("physical-clocks/slow-messages", "end").description).toContain("64.72 ms apart");
});

test("Spanner shows no negative time at the start of a run", () => {
  for (const name of ["telephone", "one-write", "two-groups"])
    expect(pictureAt(`spanner/${name}`, 0).labels).not.toMatch(/-\d/);
});

test("the cleaner's picture names a landmark only once the cleaner has kept it", () => {
  expect(pictureAt("cleaner/burst", "end").description).toContain("v1: landmark. report v2: removed.");
  expect(pictureAt("cleaner/burst", 5).description).not.toContain("landmark");
});

test("the office skips a field that it does not know, and drops it if the rule is off", () => {
  expect(pictureAt("rollout/old-program", "end").labels).toContain("skipped");
  expect(pictureAt("rollout/old-program", "end", {}, { off: ["unknown"] }).labels).toContain("dropped");
});
