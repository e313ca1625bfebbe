// The setting with which a scenario chooses its drawing must not affect counterexamples or goals.
import { expect, it } from "vitest";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { breakRuleRequest } from "#programs/webview/player/search/searches";

it.each(["dynamo", "f4", "spanner"])("%s draws a rule's failure alike from every scenario", (id) => {
  const lab = findLab(id)!;
  for (const rule of lab.rules) {
    const requests = lab.scenarios.map((scenario) => breakRuleRequest(lab, rule, setupFor(lab, scenario)));
    expect(new Set(requests.map(({ setup }) => setup.parameters["shows"])).size, rule.id).toBe(1);
  }
});

it("lets a goal be won on the way to one that has another drawing", () => {
  const { eligible } = startChallenge(findLab("f4")!, "keyless");
  expect(eligible.map(({ id }) => id)).toContain("everywhere");
});
