// Every interleaving of every workload, under each kind of concurrency control.
import { expect, it } from "vitest";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { exploreAll } from "#simulator/checker/search/explore";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { findLab } from "#simulations/index";
import { workloads } from "#simulations/protocols/transactions/state";

const lab = findLab("transactions")!;

function isSerializable(workload: string, control: string): boolean {
  const setup = modelCheckingSetup(lab);
  const model = lab.build({ ...setup, parameters: { ...setup.parameters, workload, control } });
  const { complete, violations, witnesses } = exploreAll(packNetwork(model));
  if (violations.length > 0) return false;
  expect([complete, witnesses.length], `both commit in ${workload}`).toEqual([true, 1]);
  return true;
}

it.each([
  ["none", ["rota", "report", "transfers", "seats", "interest"]],
  ["snapshot", ["rota"]],
  ["locking", []],
  ["optimistic", []],
])("with the concurrency control “%s”, the workloads with an anomaly are %j", (control, expected) => {
  expect(Object.keys(workloads).filter((workload) => !isSerializable(workload, control))).toEqual(expected);
});
