import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { labs } from "#simulations/index";
import { RunIndex } from "#simulator/views/run-index";
import { StepSpacing } from "#simulator/views/space-time/spacing";
import { laidOut } from "#test/simulations/common/diagram-defects";
import { scenarioRun } from "#test/simulations/scenario-run";

it("initially in-flight messages get the same colours regardless of rendering order", () => {
  const lab = labs.find(({ id }) => id === "flp") as Lab;
  const run = scenarioRun(lab, lab.scenarios[0] as never);
  const names = (run.worlds[0]?.packets ?? []).map(({ message }) => lab.presenter.message(message).tint);
  const one = laidOut(lab, run).index.tints;
  const other = laidOut(lab, run).index.tints;
  for (const name of names.toReversed()) other.of(name);
  expect(new Set(names).size).toBeGreaterThan(1);
  expect(names.map((name) => other.of(name))).toEqual(names.map((name) => one.of(name)));
});

it("events keep their positions when a run grows", () => {
  const lab = labs[0] as Lab;
  const run = scenarioRun(lab, lab.scenarios[0] as never);
  const index = new RunIndex(lab.presenter).extend(run);
  const grown = new StepSpacing(run.model.nodes).extend(run.events.slice(0, 9), index);
  const before = [1, 5, 8].map((event) => grown.ofState(event));
  grown.extend(run.events, index);
  expect([1, 5, 8].map((event) => grown.ofState(event))).toEqual(before);
  expect(grown.stepsBefore(grown.ofState(5))).toBe(5);
});
