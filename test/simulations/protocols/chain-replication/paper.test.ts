// Checks the paper's invariants and its repair procedure (van Renesse and Schneider, §3.1).
import { expect, it } from "vitest";
import type { World } from "#simulator/kernel/world";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { operationValue } from "#simulator/lab-kit/public/kit-operations";
import { historyOf } from "#simulator/lab-kit/client-anomalies";
import type { Lab } from "#simulator/lab-kit/lab";
import { chainReplication } from "#simulations/index";
import type { Message, ChainNode } from "#simulations/protocols/chain-replication/state";
import { channelsOf, reachable } from "../../oracles/reachable";
import { scenarioOf, scenarioRun } from "../../scenario-run";

const lab = chainReplication as Lab;
const runOf = (id: string) => scenarioRun(lab, scenarioOf(lab, id));

it("injects a crash in its default check", () => {
  expect(chainReplication.build(modelCheckingSetup(lab)).init.budget.crash).toBe(1);
});

it("repairs the chain with the four messages of Figure 3", () => {
  const { events } = runOf("middle-crashes");
  const noticed = events.findIndex(({ packet }) => (packet?.message as Message | undefined)?.type === "Crashed");
  const sent = events.slice(noticed).flatMap((event) => event.sent.map(({ from, to }) => `${from} to ${to}`));
  expect(sent.slice(0, 4)).toEqual(["Master to C", "C to Master", "Master to A", "A to C"]);
});

it("maintains the Inprocess Requests Invariant: each server retains what later servers may lack", () => {
  const lost = (world: World<ChainNode, Message>): readonly number[] => {
    const servers = Object.values(world.nodes).flatMap(({ up, state }) => (up && state.member ? [state] : []));
    return servers.flatMap(({ history, sent, waiting }, at) =>
      servers
        .slice(at + 1)
        .flatMap((later) => history.filter((update) => ![...later.history, ...sent, ...waiting].includes(update))),
    );
  };
  for (const { id } of lab.scenarios.filter(({ off }) => off.length === 0))
    expect(runOf(id).worlds.flatMap((world) => lost(world as World<ChainNode, Message>))).toEqual([]);
});

it("reaches the 15 states that TLC finds for two updates without a crash", () => {
  const setup = modelCheckingSetup(lab);
  const model = chainReplication.build({ ...setup, parameters: { ...setup.parameters, crashes: 0 } });
  const worlds = reachable(model, (world) => JSON.stringify([world.nodes, channelsOf(world), historyOf(world)]));
  // Without a crash, a state of the specification is what each server has applied and what a client has read.
  const specified = worlds.map((world) => {
    const read = historyOf(world).find(({ kind }) => kind === "read");
    return JSON.stringify([
      Object.values(world.nodes).map(({ state }) => state.history),
      read ? operationValue(read) : null,
    ]);
  });
  expect(new Set(specified).size).toBe(15);
});
