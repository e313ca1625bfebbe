// Checks Zab against Figure 5 and an abstract specification.
import { describe, expect, it } from "vitest";
import { uniqueBy } from "#base/maps";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { exploreAll } from "#simulator/checker/search/explore";
import { deepEqual } from "#simulator/kernel/canonical";
import { chooseFirst } from "#simulator/kernel/choice-source";
import { nodeViewProperty } from "#simulator/kernel/network";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { playWithRulesOn } from "#simulator/lab-kit/checks/survey/claims";
import type { Lab } from "#simulator/lab-kit/lab";
import { zab } from "#simulations/index";
import type { Message, Server } from "#simulations/protocols/zab/state";
import { reachable } from "../../oracles/reachable";
import { abstractZabModel } from "../../oracles/zab-logs";
import { scenarioOf, scenarioRun } from "../../scenario-run";

const lab = zab as Lab;

it("sends the nine messages of Figure 5 in their order, once for each follower", () => {
  const { events } = scenarioRun(lab, scenarioOf(lab, "new-epoch"));
  const types = events.flatMap(({ sent }) => sent.map(({ message }) => (message as Message).type));
  expect(types).toHaveLength(18);
  expect([...new Set(types)].join(" ")).toBe("CEPOCH NEWEPOCH ACK-E NEWLEADER ACK-LD COMMIT-LD PROPOSE ACK COMMIT");
});

it("ignores every message of an epoch before the one that a server has accepted", () => {
  const runs = lab.scenarios.map((scenario) => playWithRulesOn(lab, scenario).run);
  // These three belong to no epoch: they report the sender's, in order to elect a leader.
  const electing = new Set(["CEPOCH", "LOOKING", "STATUS"]);
  const sent = runs.flatMap(({ events }) => events.flatMap((event) => event.sent.map((one) => one.message as Message)));
  const messages = uniqueBy(sent, ({ type }) => type).filter(({ type }) => !electing.has(type));
  expect(messages.map(({ type }) => type)).toEqual(expect.arrayContaining(["ACK-E", "ACK-LD", "ACK", "PING", "PONG"]));
  const heeded = new Set<string>();
  for (const { model, worlds } of runs)
    for (const self of model.nodes) {
      const peers = model.nodes.filter((node) => node !== self);
      const env = { self, peers, pick: chooseFirst, now: 0 };
      const states = new Set(worlds.map(({ nodes }) => nodes[self]!.state as Server));
      for (const state of [...states].filter(({ accepted }) => accepted > 0))
        for (const from of peers)
          for (const each of messages) {
            const message = { ...each, epoch: state.accepted - 1 };
            if (!deepEqual(model.protocol.on(state, { type: "message", from, message }, env), [state]))
              heeded.add(message.type);
          }
    }
  expect([...heeded]).toEqual([]);
});

describe("a specification with two epochs and one transaction", () => {
  const specified = reachable(abstractZabModel(2, 1), (state) => JSON.stringify(state));

  it("has the number of states that TLC found", () => {
    expect(specified).toHaveLength(1851);
  });

  it("allows every history that the simulation reaches", () => {
    const allowed = new Set(
      specified.map(({ servers }) => JSON.stringify(servers.map(({ accepted, history }) => ({ accepted, history })))),
    );
    const found = new Set<string>();
    const look = nodeViewProperty<Server, Message, { accepted: number; history: readonly number[] }>(
      ({ accepted, history }) => ({ accepted, history: history.map(({ epoch }) => epoch) }),
      {
        id: "look",
        title: "",
        kind: "always",
        holds: (all) =>
          all.some(({ accepted, history }) => accepted > 2 || history.length > 1) ||
          found.add(JSON.stringify(all)).size > 0,
      },
    );
    exploreAll(packNetwork({ ...zab.build(modelCheckingSetup(lab)), properties: [look] }));
    expect([...found].filter((one) => !allowed.has(one))).toEqual([]);
    expect(found.size).toBe(73);
  });
});
