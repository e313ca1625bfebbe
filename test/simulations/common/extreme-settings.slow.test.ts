// Every protocol still describes its runs with a parameter at either extreme, or with a rule switched off.
import { expect, it } from "vitest";
import { uniqueBy } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Lab } from "#simulator/lab-kit/lab";
import type { DisplayedRun } from "#simulator/lab-kit/runs/write-run";
import { type SetupOverrides, setupFor, validateSetup } from "#simulator/lab-kit/settings";
import { describeExhibit } from "#simulator/views/exhibits/exhibit-table";
import { oneIn } from "#test/support/sample";
import { anyRun } from "../any-run";
import { testedLabs } from "../selection";

/** Returns the settings under which each rule's violation occurs, and the extremes of each parameter. */
const extremeSettings = (lab: Lab): readonly SetupOverrides[] => [
  ...lab.rules.map(({ id, broken }) => ({ parameters: broken.parameters, off: [id] })),
  ...lab.parameters.flatMap((parameter) =>
    (parameter.kind === "integer" ? [parameter.min, parameter.max] : [parameter.initial]).map((value) => ({
      parameters: { [parameter.id]: value },
    })),
  ),
];

/** Yields the result of every function that the player calls on a run. */
function* callbackResults({ lab, scenario, setup, recording }: DisplayedRun): Generator {
  const { model, events, worlds } = recording;
  const { moments, predictions = [] } = scenario;
  for (const [at, event] of events.entries()) {
    for (const { when } of [...moments, ...predictions]) yield when(event, worlds[at + 1]!, worlds[at]!);
    for (const { answers } of predictions)
      for (const { holds } of answers) yield holds(event, worlds[at + 1]!, worlds[at]!);
  }
  for (const [at, world] of worlds.entries()) {
    for (const exhibit of lab.exhibits?.(world, setup) ?? []) yield describeExhibit(exhibit);
    for (const property of model.properties)
      if (!property.holds(world)) yield lab.presenter.violation(property.id, recording, at);
    for (const [id, { state }] of Object.entries(world.nodes)) yield lab.presenter.node(state, id);
  }
  for (const layer of lab.layers?.(setup) ?? []) yield layer.pairs(recording);
  for (const { evaluator } of lab.measures) yield [...worlds.keys()].map(evaluator(recording, setup));
  yield scenario.shows(recording);
}

/** Tests whether a value contains NaN, or text that was built from a missing value. */
function isGarbled(value: unknown): boolean {
  if (typeof value === "string") return /undefined|NaN|Infinity|\[object /.test(value);
  return typeof value === "object" && value !== null ? Object.values(value).some(isGarbled) : Number.isNaN(value);
}

it.each(testedLabs.map((lab) => [lab.id, lab] as const))(
  "%s shows no missing or invalid value under extreme settings",
  (_, lab) => {
    const stride = Math.min(4, lab.scenarios.length);
    for (const [turn, scenario] of lab.scenarios.entries()) {
      const sample = oneIn(stride, extremeSettings(lab), turn);
      for (const overrides of uniqueBy(sample, (each) => canonicalJson(setupFor(lab, scenario, each)))) {
        if (validateSetup(lab, setupFor(lab, scenario, overrides)).length > 0) continue;
        const results = [...callbackResults(anyRun(lab, scenario, 1, 16, overrides))];
        expect(results.find(isGarbled), `${scenario.id} with ${JSON.stringify(overrides)}`).toBeUndefined();
      }
    }
  },
);
