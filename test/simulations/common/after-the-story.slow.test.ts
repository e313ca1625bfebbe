// How the Paxos family, Spanner, gossip, gRPC and the clocks respond once the user has taken over, and what their
// narration may claim.
import { expect, it } from "vitest";
import { startTurn, takeOver } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { findLab } from "#simulations/index";
import { joinNarration, narrate } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import { scenarioOf, scenarioRun } from "../scenario-run";

const request = (node: string, input: object): Move => ({ kind: "request", node, request: input });
const play = (start: Turn, ...moves: readonly Move[]): Turn =>
  moves.reduce((turn, move) => settle(act(turn, move)), start);
const start = (id: string, from?: string): Turn => startTurn(findLab(id)!, {}, from);

function atEndOf(id: string, name: string): Turn {
  const lab = findLab(id)!;
  const { scenario, setup, recording: run } = replayRun(lab, { lab: id, scenario: name });
  return takeOver({ lab, scenario, setup, run, cursor: run.length });
}

function narrationOf(id: string, name: string, off: readonly string[] = []): string {
  const lab = findLab(id)!;
  const { events, worlds } = scenarioRun(lab, scenarioOf(lab, name), { off });
  return events
    .map((event) => formatPhrase(joinNarration(narrate(event, worlds, lab.presenter)), lab.presenter))
    .join("\n");
}

it.each(["crash", "isolate", "pause"] as const)("a successor takes writes after the move “%s” on a leader", (kind) => {
  const spanner = play(
    start("spanner", "two-groups#0"),
    { kind, node: "A1" },
    request("A2", { type: "write", groups: "A" }),
  );
  expect(outlookOf(spanner).headline).toMatch(/^Ann's write via A2 has committed/);
  const writes = ["B", "C"].map((id) => request(id, { type: "pass", law: `${id}1` }));
  const parliament = play(start("multi-paxos"), { kind, node: "A" }, ...writes);
  expect(parliament.run.last.nodes["B"]?.state).toHaveProperty("done.length", 4);
});

it("Spanner's leader keeps its lease while a follower is cut off", () => {
  const turn = play(
    start("spanner", "two-groups#0"),
    { kind: "isolate", node: "A3" },
    request("A1", { type: "write", groups: "A" }),
  );
  expect(outlookOf(turn).headline).toMatch(/^Ann's write has committed/);
});

it("replicas gossip by themselves after a story whose sessions were scripted", () => {
  const turn = play(atEndOf("anti-entropy", "two-meet"), request("Seoul", { type: "write" }));
  for (const { state } of Object.values(turn.run.last.nodes)) expect(state).toHaveProperty("entries.Seoul");
});

it("a gRPC client can go on paying", () => {
  const payments = Array.from({ length: 9 }, () => request("Client", { type: "call" }));
  expect(outlookOf(play(atEndOf("grpc", "unary"), ...payments)).headline).toMatch(/^Payment 10 was charged once/);
});

it("the goal of physical clocks can be won with a call of ordinary length", () => {
  const turn = play(start("physical-clocks", "goal-anomaly"), request("P0", { type: "call", to: "P1" }));
  expect(outlookOf(turn).headline).toMatch(/before P0 called/);
});

it("the fast round stays open until the user proposes", () => {
  const turn = play(settle(start("fast-paxos")), request("Ann", { type: "propose", value: "α" }));
  expect(outlookOf(turn).headline).toBe("Tea was chosen in round 1, a fast round.");
});

it.each([
  ["fast-paxos", "two-delays", [], /Ann learns that tea was chosen/, /times out/],
  ["spanner", "world", [], /commit wait added no delay/, /waited until/],
  ["spanner", "one-write", [], /waited until/, /no delay/],
  ["paxos", "tea-or-coffee", ["promise"], /enough replies/, /enough promises|this promise/],
  ["paxos", "one-leader", ["ledger"], /a crash will erase it/, /later leaders can find it/],
  ["multi-paxos", "shopping-list", ["latestVote"], /may ignore it/, /will find it/],
])("the narration of %s/%s without %j says %s, and not %s", (id, name, off, said, unsaid) => {
  const text = narrationOf(id, name, off);
  expect(text).toMatch(said);
  expect(text).not.toMatch(unsaid);
});
