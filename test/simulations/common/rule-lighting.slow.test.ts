// A paper's sentence lights up while a step applies its rule. Each located rule must do so in a featured scenario.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { findLab } from "#simulations/index";
import { statedRules } from "#simulations/descriptions";
import { openRun } from "#test/pages/player/open-run";
import { rulesInPlay, type RulesInPlay } from "#programs/webview/player/rules-in-play";
import { testedRows } from "../selection";

function rulesAtEachStep(lab: Lab, scenario: string): readonly RulesInPlay[] {
  const state = openRun(lab, { lab: lab.id, scenario });
  return Array.from({ length: Math.min(state.scenario.steps, state.length) }, (_, at) =>
    rulesInPlay({ ...state, cursor: at + 1 }),
  );
}

it.each(testedRows([...new Set(statedRules.map(({ lab }) => lab))].map((id) => [id] as const)))(
  "lights each located rule of %s in a featured scenario",
  (id) => {
    const lab = findLab(id)!;
    const steps = (lab.featured ?? lab.scenarios.map((one) => one.id)).flatMap((one) => rulesAtEachStep(lab, one));
    const unlit = statedRules.filter(
      ({ lab: owner, id: rule }) => owner === id && !steps.some(({ applied }) => applied.includes(rule)),
    );
    expect(unlit.map((rule) => rule.id)).toEqual([]);
  },
);
