// memcache under settings and faults that its scenarios do not cover.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { chooseByCue } from "#simulator/kernel/step-choosers";
import { modelCheckingSetup, runFromPath, searchSafety } from "#simulator/lab-kit/checks/ablation";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";

it("is consistent in every state with two writers", () => {
  const lab = findLab("memcache")!;
  const setup = modelCheckingSetup(lab, { parameters: { ...lab.smallest.parameters, twoWriters: true, crashes: 0 } });
  const result = runToEnd(searchSafety(lab, { setup, bounds: defaultSearchBounds }));
  expect(result).toMatchObject({ complete: true, violations: [] });
});

it("applies a repeated update once, although the other writer has written in between", () => {
  const lab = findLab("memcache")!;
  const setup = setupFor(lab, lab.scenarios[0]!, { parameters: { twoWriters: true } });
  const run = runFromPath({ ...lab, scenarios: [{ ...lab.scenarios[0]!, schedule: [] }] }, setup, []);
  const write = (node: string) => [cue.request(node, { type: "write" }), cue.deliver("Update", node, "DB")];
  for (const next of [...write("Ann"), ...write("Bob"), cue.timer("Ann"), cue.deliver("Update", "Ann", "DB")])
    run.append(chooseByCue(run, next as never)!);
  expect(run.last.nodes["DB"]!.state).toMatchObject({ value: 2 });
});
