// The transcript searches only the default design.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { findLab } from "#simulations/index";
import { searchAllStates } from "#test/support/searches";

const lab = findLab("primary-backup")!;

it.each([
  { design: "lease", crashes: 0 },
  { design: "replica", crashes: 1 },
  { design: "vmware", crashes: 1 },
])("no invariant fails in the $design design with $crashes crashes", (parameters) => {
  const smallest = modelCheckingSetup(lab);
  const setup = { ...smallest, parameters: { ...smallest.parameters, ...parameters } };
  const { complete, violations } = runToEnd(searchAllStates(lab, setup, defaultSearchBounds));
  expect({ complete, violations }).toEqual({ complete: true, violations: [] });
});
