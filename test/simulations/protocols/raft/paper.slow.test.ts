// Checks Raft against its paper's figures and an abstract specification, and covers the optional features.
import { describe, expect, it } from "vitest";
import { packModel } from "#simulator/checker/encoding/pack-model";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { exploreAll } from "#simulator/checker/search/explore";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { nodeViewProperty } from "#simulator/kernel/network";
import type { Recording } from "#simulator/kernel/recording";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { openScenario, type SetupOverrides, setupFor, validateSetup } from "#simulator/lab-kit/settings";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { raft as typed } from "#simulations/index";
import { findIncompleteLeader, projectNode } from "#simulations/protocols/raft/properties";
import {
  collectVotes,
  elect,
  fireElectionTimer,
  replicate,
  type Script,
  submitWrite,
} from "#simulations/protocols/raft/scenarios";
import type { Message, RaftNode, Server, ServerView } from "#simulations/protocols/raft/state";
import { cue } from "#simulations/protocols/lab-kit";
import { historyOf } from "#simulator/lab-kit/client-anomalies";
import { type Logs, raftLogs } from "../../oracles/raft-logs";
import { scenarioOf, scenarioRun } from "../../scenario-run";

const raft = typed as Lab;
const sevenLogs = scenarioOf(raft, "seven-logs");

const sentIn = ({ events }: Recording<unknown, unknown, unknown>) =>
  events.flatMap(({ sent }) => sent.map(({ from, message }) => ({ from, message: message as Message })));

describe("the logs of Figure 7", () => {
  it("cause one rejection for each index that the leader has to back up", () => {
    const run = scenarioRun(raft, { ...sevenLogs, schedule: [] });
    const refusals = ["S2", "S3", "S4", "S5", "S6", "S7"].map(
      (id) =>
        sentIn(run).filter(({ from, message }) => from === id && message.type === "Appended" && !message.success)
          .length,
    );
    expect(refusals).toEqual([1, 6, 0, 0, 5, 7]);
  });

  it.each([
    ["the leader", "S1", 5],
    ["(a)", "S2", 4],
    ["(b)", "S3", 2],
    ["(c)", "S4", 6],
    ["(d)", "S5", 7],
    ["(e)", "S6", 3],
    ["(f)", "S7", 1],
  ])("give %s its votes in the next election", (_, id, votes) => {
    const run = openScenario(raft, sevenLogs, setupFor(raft, sevenLogs));
    const timer = run.last.timers.find(({ node }) => node === id);
    run.append({ action: { type: "fire", timer: timer?.id ?? -1 }, at: 300 });
    const asked = run.last.packets.map(
      (packet) => ({ action: { type: "deliver", packet: packet.id }, at: 1000 }) as const,
    );
    for (const step of asked) run.append(step);
    const granted = sentIn(run).filter(({ message }) => message.type === "Vote" && message.granted);
    expect(granted.length + 1).toBe(votes);
  });
});

describe("typed logs", () => {
  const election = scenarioOf(raft, "first-election");
  const setupWith = (logs: string, seed = 1) => setupFor(raft, election, { parameters: { logs }, seed });

  it.each(["1 1 2 / 1 / / 1 3", " 1,1,2;1;;1,\u00a03; "])("start the servers as typed in “%s”", (logs) => {
    const { nodes } = openScenario(raft, election, setupWith(logs)).last;
    const terms = Object.values(nodes).map(({ state }) => (state as Server).log.map(({ term }) => term));
    expect(terms).toEqual([[1, 1, 2], [1], [], [1, 3], []]);
  });

  it("may be a single entry, which a link reads as a number", () => {
    expect(validateSetup(raft, setupFor(raft, election, { parameters: { logs: 1 } }))).toEqual([]);
  });

  it.each([
    ["1 x", "“x” is not a term"],
    ["0", "“0” is not a term"],
    [" / ", "at least one entry"],
    ["1 / 2 1", "S2's terms fall at index 2"],
    ["1 1 3 / 1 2 3", "S1 and S2 agree at index 3 but differ at index 2"],
    ["1 2 / 1 1 2", "Term 2 begins at different indices"],
    ["1 ".repeat(17), "more than 16 entries"],
    ["1/".repeat(8), "at most 7 logs"],
  ])("refuse “%s” and say why", (logs, reason) => {
    expect(validateSetup(raft, setupWith(logs)).join(" ")).toContain(reason);
  });

  it("do not count an entry on a majority as committed, since Figure 8 (c) can overwrite it", () => {
    const runs = Array.from({ length: 12 }, (_, seed) => {
      const run = openScenario(raft, election, setupWith("1 2 / 1 2 / 1 2 / 1 / 1 3", seed));
      simulate(run, chooseBySeed, 120);
      return run;
    });
    expect(runs.some(({ last }) => (last.nodes["S1"]!.state as Server).log[1]?.term === 3)).toBe(true);
    const invariants = runs[0]!.model.properties.filter(({ kind }) => kind !== "reachable").map(({ id }) => id);
    const verdicts = runs.flatMap((run) => run.verdicts()).filter(({ property }) => invariants.includes(property));
    expect(verdicts.filter(({ decidedAt }) => decidedAt !== undefined)).toEqual([]);
  });
});

it("draws the indices, and the leader's nextIndex and matchIndex for each follower", () => {
  const run = scenarioRun(raft, sevenLogs);
  const textsAt = (cursor: number, ...prefixes: string[]): readonly string[] => {
    const diagram = diagramOfRun(
      { lab: raft, setup: setupFor(raft, sevenLogs), run, cursor },
      { width: 680, height: 540 },
    );
    return prefixes.flatMap((prefix) =>
      diagramShapes(diagram).flatMap((shape) =>
        shape.kind === "text" && shape.key.startsWith(prefix) ? shape.text : [],
      ),
    );
  };
  expect(textsAt(0, "index ").join(" ")).toBe("1 2 3 4 5 6 7 8 9 10 11 12");
  expect(textsAt(30, "S7 next", "S1 next")).toEqual(["next 4", "match 0"]);
  expect(textsAt(run.length, "S7 next")).toEqual(["next 12", "match 11"]);
});

it("reaches the same logs as a specification in which an election is a single step", () => {
  const inSpecification = new Set<string>();
  const inSimulation = new Set<string>();
  const specification = raftLogs({ servers: 3, candidates: 2, termMax: 2, lengthMax: 2, entriesMax: 1 });
  exploreAll(
    packModel({
      ...specification,
      // A leader does not stand for election: it must first learn of a later term.
      enabled: (state) =>
        specification.enabled(state).filter((action) => action.type !== "elect" || !state.leads[action.who]),
      properties: [
        {
          id: "logs",
          title: "",
          kind: "always",
          holds: ({ logs }: Logs) => inSpecification.add(JSON.stringify(logs)).size > 0,
        },
      ],
    }),
  );
  const model = typed.build(modelCheckingSetup(raft));
  const logs = nodeViewProperty<RaftNode, Message, readonly number[]>(
    (state, id) => projectNode(state, id).log.map(({ term }) => term),
    {
      id: "logs",
      title: "",
      kind: "always",
      holds: (all) => inSimulation.add(JSON.stringify(all)).size > 0,
    },
  );
  exploreAll(packNetwork({ ...model, properties: [logs] }));
  expect([...inSimulation].toSorted()).toEqual([...inSpecification].toSorted());
});

it("keeps entries that a heartbeat does not mention, and answers each client once", () => {
  const scenario = scenarioOf(raft, "one-command");
  const run = simulate(scenarioRun(raft, scenario), chooseBySeed, 60);
  const lengths = run.worlds.map(({ nodes }) => (nodes["S2"]!.state as Server).log.length);
  expect(lengths).toEqual(lengths.toSorted());
  expect(run.events.flatMap(({ recorded = [] }) => recorded).map(({ type }) => type)).toEqual(["call", "answer"]);
});

/** Runs a script from a scenario's initial state. */
function play(id: string, script: Script, overrides: SetupOverrides = {}) {
  const run = scenarioRun(
    raft,
    { ...scenarioOf(raft, id), script, steps: script.length, schedule: [] } as Scenario,
    overrides,
  );
  const violated = run.model.properties
    .filter(({ kind, holds }) => kind === "always" && !holds(run.last))
    .map((property) => property.id);
  return { last: run.last, violated, server: (name: string) => run.last.nodes[name]!.state as Server };
}

it("lets a read return a command from the initial logs", () => {
  const script = [
    ...elect("S5", "S3", "S4"),
    cue.request("S5", { type: "read" }),
    ...replicate("S5", "S3", "S3", "S4", "S4"),
  ];
  const { last, violated } = play("figure-8", script);
  expect(historyOf(last).at(-1)).toMatchObject({ kind: "read", output: "c" });
  expect(violated).toEqual([]);
});

it("does not record the initial logs' commands again after a restart", () => {
  expect(historyOf(play("figure-8", [cue.crash("S1"), cue.restart("S1")]).last).map(({ input }) => input)).toEqual([
    "a",
    "b",
    "c",
  ]);
});

it("does not back up when a follower rejects a request from the leader's earlier term", () => {
  const script = [
    ...elect("S1", "S2"),
    cue.crash("S1"),
    cue.restart("S1"),
    ...elect("S1", "S2"),
    cue.deliver("AppendEntries", "S1", "S2"),
    cue.deliver("Appended", "S2", "S1"),
  ];
  expect(play("one-command", script).server("S1").followers[0]).toEqual({ id: "S2", nextIndex: 1, matchIndex: 0 });
});

it("checks Leader Completeness for a leader that has since stepped down", () => {
  const entry = { term: 1, command: "a" };
  const blank = {
    id: "S1",
    role: "candidate",
    log: [],
    executed: [],
    reigns: [],
    commits: [],
    replicas: [],
    retracted: null,
    missedInitial: false,
  } as const;
  const follower = { ...blank, commits: [{ index: 1, entry, term: 1 }] };
  const leader = { ...blank, reigns: [{ term: 2, log: [] }] };
  expect(findIncompleteLeader<ServerView>([follower, leader, blank])).toMatchObject({ leader, entry });
});

it("ignores RequestVote only until contact with the leader has timed out", () => {
  const parameters = { sticky: true };
  const contact = [...elect("S1", "S2"), ...replicate("S1", "S2"), cue.deliverLatest("RequestVote", "S1", "S3")];
  const campaign = [fireElectionTimer("S3"), cue.deliverLatest("RequestVote", "S3", "S2")];
  expect(play("one-command", [...contact, ...campaign], { parameters }).server("S2").currentTerm).toBe(1);
  const later = [...contact, cue.timer("S2", "leader contact"), fireElectionTimer("S3"), ...collectVotes("S3", "S2")];
  expect(play("one-command", later, { parameters }).server("S3").role).toBe("leader");
});

it("skips a retry that reached the log before the original was committed", () => {
  const redirect = [cue.timer("C"), cue.deliver("ClientRequest", "C", "S2"), cue.deliver("NotLeader", "S2", "C")];
  const attempt = cue.deliver("ClientRequest", "C", "S1");
  const script = [
    ...elect("S1", "S2"),
    ...replicate("S1", "S2"),
    submitWrite("C"),
    attempt,
    ...redirect,
    attempt,
    ...replicate("S1", "S2"),
  ];
  const { executed } = play("retry", script).server("S1");
  expect(executed.filter(({ serial }) => serial === 1).map(({ skipped }) => skipped)).toEqual([undefined, true]);
});

it("restores the state machine from the snapshot after a restart", () => {
  const commit = [submitWrite("S1"), ...replicate("S1", "S2")];
  const script = [...elect("S1", "S2"), ...commit, ...commit, ...commit, cue.crash("S1"), cue.restart("S1")];
  const { executed, log } = play("snapshot", script, { parameters: { replay: true } }).server("S1");
  expect([executed.length, log.length]).toEqual([2, 3]);
});
