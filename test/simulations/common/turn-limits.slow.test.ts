// A turn is free: it has neither the checker's limits nor a scenario's steps in the way.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { ablationRequest, interpretAblation, searchSafety } from "#simulator/lab-kit/checks/ablation";
import { counterexampleChallengeOf } from "#simulator/lab-kit/play/challenges";
import { offeredRequests } from "#simulator/lab-kit/moves/moves";
import { beginRoute, startOver, startTurn } from "#simulator/lab-kit/play/start";
import { act, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { findLab, raft } from "#simulations/index";
import { serversIn } from "#simulations/protocols/raft/state";
import { statesOf } from "../scenario-run";
import { testedRows } from "../selection";

function turnWithout(id: string, ruleId: string): Turn {
  const lab = findLab(id)!;
  const rule = lab.rules.find((one) => one.id === ruleId)!;
  const request = ablationRequest(lab, rule, defaultSearchBounds);
  const { setup, run } = interpretAblation(lab, rule, request, runToEnd(searchSafety(lab, request)));
  const start = { lab, scenario: lab.scenarios[0]!, setup, run: run!, from: 0, cursor: 0 };
  return beginRoute(start, counterexampleChallengeOf({ ...start, cursor: run!.length })!);
}

it.each(
  testedRows([
    ["clocks", "IR2", "P0", "act"],
    ["dynamo", "overlap", "C", "read"],
    ["register", "majority", "R3", "read"],
    ["chain-replication", "tailReplies", "A", "update"],
    ["zookeeper-data", "session", "S2", "read"],
  ]),
)("in %s without %s, %s can %s again and again", (id, rule, node, type) => {
  let turn = turnWithout(id, rule);
  for (let made = 0; made < 4; made++) {
    const request = offeredRequests(turn, node).find((one) => "type" in one && one.type === type);
    expect(request, `after ${made}`).toBeDefined();
    turn = settle(act(turn, { kind: "request", node, request: request! }));
  }
});

it("lifts the highest term and ballot, and lets every server propose", () => {
  expect(turnWithout("raft", "oneVote").setup.parameters).toMatchObject({ termMax: 99 });
  expect(turnWithout("paxos", "B3").setup.parameters).toMatchObject({ ballotMax: 9999, presidents: 3 });
});

it.each([
  ["1 1 2 / 1 1 / 1 3", ["1,1,2", "1,1", "1,3"]],
  ["[1,1,2] / [1,1] / [1,3]", ["1,1,2", "1,1", "1,3"]],
  ["[[1], [], [1,2], [1], [1], [1]]", ["1", "", "1,2", "1", "1", "1"]],
  ["1 1 1 4 4 5 5 6 6 6 7 7 8 8 8", ["1,1,1,4,4,5,5,6,6,6,7,7,8,8,8", "", ""]],
])("starts Raft from the typed logs %s, and waits for the reader", (logs, terms) => {
  const typed = startOver(startTurn(raft), { parameters: { logs } });
  for (const { run } of [settle(typed), settle(startOver(typed))]) {
    const servers = serversIn(statesOf(run.last) as Parameters<typeof serversIn>[0]);
    expect(servers.map(({ log }) => log.map(({ term }) => term).join())).toEqual(terms);
    expect(servers.filter(({ role }) => role !== "follower")).toEqual([]);
  }
});
