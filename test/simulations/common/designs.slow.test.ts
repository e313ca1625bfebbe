// A simulation with several designs lists only the rules of the one on screen.
import { describe, expect, it } from "vitest";
import { rulesInUse, setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { scenarioRun } from "../scenario-run";
import { testedLabs } from "../selection";

const idsOf = (items: readonly { readonly id: string }[]): readonly string[] => items.map(({ id }) => id);

describe.each(testedLabs.filter(({ rules }) => rules.some((rule) => rule.applies)))("$id", (lab) => {
  it("hides only rules that make no difference to the scenario's run", () => {
    for (const scenario of lab.scenarios) {
      const listed = rulesInUse(lab, setupFor(lab, scenario));
      const hidden = idsOf(lab.rules.filter((rule) => !listed.includes(rule)));
      const without = scenarioRun(lab, scenario, { off: [...scenario.off, ...hidden] });
      expect(without.worlds, scenario.id).toEqual(scenarioRun(lab, scenario).worlds);
    }
  });

  it("lists each rule where it is needed", () => {
    expect(idsOf(lab.rules.filter((rule) => rule.applies?.(rule.broken.parameters) === false))).toEqual([]);
  });
});

it.each([
  ["primary-backup", { design: "vmware" }, [], ["output", "testAndSet"]],
  ["primary-backup", { design: "vmware" }, ["lease"], ["output", "lease", "testAndSet"]],
  ["transactions", { control: "snapshot" }, [], []],
  ["transactions", { control: "locking" }, [], ["hold"]],
])("%s with %o and %j off lists %j", (id, parameters, off, listed) => {
  const lab = findLab(id)!;
  expect(idsOf(rulesInUse(lab, setupFor(lab, lab.scenarios[0]!, { parameters, off })))).toEqual(listed);
});
