// A rule is listed only where the settings give it something to govern.
import { expect, it } from "vitest";
import { startTurn } from "#simulator/lab-kit/play/start";
import { rulesInUse, setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { scenarioRun } from "../scenario-run";
import { testedRows } from "../selection";

it.each(
  testedRows([
    ["grpc", ["commit", "first", "throttle", "last", "window"]],
    ["clocks", ["acknowledge", "rule-5ii", "by-hand"]],
    ["raft", ["joint", "lastNew", "serial", "suffix"]],
  ]),
)("%s opens without the switches %j, and no scenario hides one that has an effect", (id, idle) => {
  const lab = findLab(id)!;
  const hiddenIn = (setup: Parameters<typeof rulesInUse>[1]): readonly string[] =>
    lab.rules.filter((rule) => !rulesInUse(lab, setup).includes(rule)).map((rule) => rule.id);
  expect(hiddenIn(startTurn(lab).setup)).toEqual(idle);
  for (const scenario of lab.scenarios) {
    const setup = setupFor(lab, scenario);
    const without = scenarioRun(lab, scenario, { off: [...setup.off, ...hiddenIn(setup)] });
    expect(without.last.nodes, scenario.id).toEqual(scenarioRun(lab, scenario).last.nodes);
  }
});
