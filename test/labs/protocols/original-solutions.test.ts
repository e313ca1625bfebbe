// Goals that are reached, and runs that are told, away from the route of “Show me”.
import { expect, it } from "vitest";
import { runToEnd } from "../../../src/base/generators";
import { findMove } from "../../../src/cli/injection";
import { accountOf } from "../../../src/lab-kit/play/account";
import { findBlockingRule } from "../../../src/lab-kit/play/blocking-rule";
import { offeredRequests } from "../../../src/lab-kit/play/moves";
import { startChallenge, startTurn } from "../../../src/lab-kit/play/start";
import { act, outlookOf, settle, type Turn } from "../../../src/lab-kit/play/turn";
import { verdictOf, winOf } from "../../../src/lab-kit/play/win";
import type { SetupOverrides } from "../../../src/lab-kit/settings";
import { accountText } from "../../../src/lab-kit/story/describe-state";
import { findLab } from "../../../src/labs/index";
import { testedRows } from "../selection";

/** Plays "lab" or "lab/goal". Each move waits for a rest, or for the number of steps that precedes it, as in "2:". */
function attempt(name: string, moves: string, changes: SetupOverrides = {}): Turn {
  const [id = "", goal] = name.split("/");
  const lab = findLab(id)!;
  const start = goal === undefined ? startTurn(lab, changes) : startChallenge(lab, goal, [], changes);
  return moves.split("; ").reduce((turn, move) => {
    const [, steps = "Infinity", action = ""] = /^(?:(\d+):)?(.*)$/.exec(move)!;
    const ready = settle(turn, Number(steps));
    return act(ready, findMove(ready, action));
  }, start);
}

const update = "Send the update “buy tea” to A";
const annThenBen = "Let Ann write at A1; Let Ben write at B1";

it.each(
  testedRows<readonly [string, string, string, Record<string, number>]>([
    ["spanner", "undercut", `Set A1's clock 10 ms forward; ${annThenBen}`, {}],
    ["grpc", "falseFailure", "Make a payment", { deadline: 200 }],
    ["f4", "keyless", "crash Keys 1; crash Keys 2; Read moon", {}],
    ["f4", "keyless", "crash Cell A; crash Cell B; Read moon", {}],
    ["chain-replication", "resent", `${update}; 1:crash B`, {}],
  ]),
)("awards %s's goal %s for “%s”", (id, goal, moves, parameters) => {
  expect(settle(attempt(`${id}/${goal}`, moves, { parameters })).won).toContain(goal);
});

it.each(
  testedRows([
    ["anti-entropy", "Write to Seoul; crash Canada; 0:crash Tokyo; 0:crash Seoul", "Canada, Tokyo and Seoul are down."],
    ["spanner", "Let Ann write at A1; 0:crash A1; 0:crash A2", "Ann has had no reply"],
    ["chain-replication", `cut B C; ${update}; crash C`, "the writer has had no reply"],
    ["bitcoin", "Let Attacker pay; Let A find a block; Let Attacker spend again", "The shop rejects"],
    ["raft", "Send the command “x=2” to S1", "acknowledgement, S1 commits “x=2”"],
  ]),
)("%s, after “%s”, tells “%s”", (id, moves, expected) => {
  const turn = settle(attempt(id, moves));
  const told = [...accountOf(turn, turn.lab.presenter).map(({ text }) => text), accountText(outlookOf(turn))];
  expect(told.join(" ")).toContain(expected);
});

it("lets a Paxos leader time out and succeed while its request to a crashed server is held", () => {
  const held = attempt("paxos/twoValues", "0:crash Lima");
  expect(outlookOf(held).detail).toContain("leaves out Rome");
  expect(outlookOf(settle(held)).headline).toContain("have chosen tea");
});

it("keeps each Paxos server's first request when another server proposes", () => {
  const turns = ["Propose tea at Oslo", "Propose coffee at Rome"].map((move) => attempt("paxos", move));
  expect(turns.map((turn) => offeredRequests(turn, "Lima")[0])).toEqual([{ decree: "coffee" }, { decree: "coffee" }]);
});

it("passes an update down a chain of five before it rests", () => {
  const turn = settle(attempt("chain-replication", update, { parameters: { servers: 5 } }));
  expect(outlookOf(turn).detail).toBe("The tail has “buy tea”.");
});

it("credits commit wait with the order if Ben writes as soon as Ann is told", () => {
  const turn = settle(attempt("spanner/undercut", annThenBen));
  expect([turn.won, runToEnd(findBlockingRule(turn))?.rule]).toEqual([[], "wait"]);
});

it("explains a win with the values of no earlier violation", () => {
  const moves = "Let P0 tick; Let P0 tick; Let P0 tell P1";
  const turn = settle(attempt("clocks/laterSmaller", moves, { off: ["IR2"] }));
  expect(verdictOf(winOf(turn)!, turn.lab.presenter)).not.toContain("sent at time 1");
});

it("leaves the renewals of an idle lease out of the account", () => {
  const turn = settle(attempt("locks", "Let A acquire the lock"));
  expect(turn.run.steps.filter(({ action }) => action.type === "fire").length).toBeGreaterThan(3);
  expect(accountOf(turn, turn.lab.presenter).filter(({ text }) => text.includes("extend"))).toEqual([]);
});
