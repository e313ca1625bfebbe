import { expect, it } from "vitest";
import type { Scenario } from "#simulator/lab-kit/lab";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { findLab } from "#simulations/index";
import { cue } from "#simulations/protocols/lab-kit";
import { play, verdictOn, winsChallenge } from "../../played-verdict";
import { scenarioRun } from "../../scenario-run";

it("does not add up servers that have delivered different payments to a quorum", () => {
  expect(verdictOn(play("zab/longest"), "executed")).toBe("reached after step 8");
});

it("does not take a duplicated NEWLEADER for the defeat of the longest history", () => {
  const moves = [
    "0:Let S2 follow S1",
    "7:Let S3 follow S1",
    "9:Pay in €10 at S1",
    "10:Duplicate NEWLEADER 1: empty to S3",
  ];
  expect(winsChallenge("zab/latecomer", "longest", moves)).toBe(false);
});

it("does not say that one history was adopted if several were merged", () => {
  const lab = findLab("zab")!;
  const { setup, recording: run } = replayRun(lab, { lab: "zab", scenario: "figure-1" });
  const details = run.worlds.map((_, cursor) => lab.situation({ setup, run, from: 0, cursor }, false)?.detail);
  expect(details.filter((detail) => detail?.includes("adopted the newest"))).toEqual([]);
});

it("does not establish a leader on a heartbeat reply from its earlier epoch", () => {
  const lab = findLab("zab")!;
  const follow = (id: string) => cue.request(id, { type: "follow", leader: "S1" });
  const up = (id: string, ...types: string[]) => types.map((type) => cue.deliver(type, id, "S1"));
  const down = (id: string, ...types: string[]) => types.map((type) => cue.deliver(type, "S1", id));
  const discovery = [follow("S2"), up("S2", "CEPOCH"), down("S2", "NEWEPOCH"), up("S2", "ACK-E")];
  const script = [
    [discovery, down("S2", "NEWLEADER"), up("S2", "ACK-LD"), down("S2", "COMMIT-LD")],
    [follow("S3"), up("S3", "CEPOCH"), down("S3", "NEWEPOCH", "NEWLEADER"), up("S3", "ACK-E", "ACK-LD")],
    [down("S3", "COMMIT-LD"), cue.timer("S1", "heartbeat"), down("S2", "PING"), up("S2", "PONG")],
    [cue.crash("S1"), cue.restart("S1"), discovery],
    [follow("S3"), down("S3", "PING"), up("S3", "CEPOCH", "PONG")],
  ].flat(3);
  const scenario = { ...lab.scenarios[0], script, steps: script.length, schedule: [] } as Scenario;
  const parameters = { servers: 3, histories: "empty", elections: true, choices: 9, crashes: 2 };
  const run = scenarioRun(lab, scenario, { off: [], parameters });
  expect(run.last.nodes["S1"]?.state).toMatchObject({ leads: { epoch: 2, phase: 2 } });
});
