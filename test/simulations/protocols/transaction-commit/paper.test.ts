// Two-phase commit and Paxos Commit checked against Lamport's specification of two-phase commit.
import { expect, it } from "vitest";
import { packModel } from "#simulator/checker/encoding/pack-model";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { exploreAll } from "#simulator/checker/search/explore";
import { nodeViewProperty } from "#simulator/kernel/network";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { transactionCommit } from "#simulations/index";
import type { Message, Server } from "#simulations/protocols/transaction-commit/state";
import { twoPhaseModel } from "../../oracles/two-phase-model";

/** Every combination of participant states that the specification can reach. */
function specified(): ReadonlySet<string> {
  const found = new Set<string>();
  const model = twoPhaseModel(3);
  const collect = {
    id: "collect",
    title: "",
    kind: "always",
    holds: ({ rm }: typeof model.init) => found.add(rm.join()).size > 0,
  } as const;
  exploreAll(packModel({ ...model, properties: [collect] }));
  return found;
}

it.each([
  ["two-phase commit", {}],
  ["Paxos Commit", { protocol: "paxos", faults: 1, ballotMax: 1, crashes: 0 }],
])("%s reaches no state that the specification excludes", (_, parameters) => {
  const setup = modelCheckingSetup(transactionCommit as Lab);
  const model = transactionCommit.build({ ...setup, parameters: { ...setup.parameters, ...parameters } });
  const found = new Set<string>();
  const collect = nodeViewProperty<Server, Message, string>(({ participant }) => participant, {
    id: "collect",
    title: "",
    kind: "always",
    holds: (all) => found.add(all.join()).size > 0,
  });
  expect(exploreAll(packNetwork({ ...model, properties: [collect] })).complete).toBe(true);
  const allowed = specified();
  expect([...found].filter((one) => !allowed.has(one))).toEqual([]);
  expect(found).toContain("committed,committed,committed");
  expect(found).toContain("aborted,aborted,aborted");
});
