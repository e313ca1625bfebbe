// Goals that are reached, and runs that are told, away from the route of “Show me”.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { accountOf } from "#simulator/lab-kit/play/account";
import { findBlockingRule } from "#simulator/lab-kit/play/blocking-rule";
import { offeredRequests } from "#simulator/lab-kit/moves/moves";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { verdictOf, winOf } from "#simulator/lab-kit/play/win";
import type { SetupOverrides } from "#simulator/lab-kit/settings";
import { accountText } from "#simulator/lab-kit/story/describe-state";
import { findLab } from "#simulations/index";
import { labelLines } from "../drawn-board";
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
    ["grpc", "falseFailure", "Make a payment", { deadline: 200, work: 150 }],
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
    ["spanner", "Let Ann write at A1; 0:crash A1", "Ann has had no reply"],
    ["training-step", "Start the GPUs", "quarter of the batch. From its own data"],
    ["chain-replication", `cut B C; ${update}; crash C`, "the writer has had no reply"],
    ["bitcoin", "Let Attacker pay; Let A find a block; Let Attacker spend again", "The shop rejects"],
    ["fast-paxos", "Let Ann propose tea", "E votes for tea"],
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

it("lets both values win for a reader who holds messages as the hint says, although time passes", () => {
  const racing = attempt("paxos/twoValues", "0:Propose coffee at Rome", { off: ["promise"] });
  const [late, warning] = racing.run.last.packets.filter(({ to, message }) =>
    (message as { type: string }).type === "BeginBallot" ? to === "Lima" : to === "Oslo",
  );
  const held = settle(act(racing, { kind: "hold", id: warning!.id }));
  expect(act(held, { kind: "deliver", id: late!.id }).won).toContain("twoValues");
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
  expect(labelLines(turn, true)).toContain("callout: Stamped before it was sent | P1 ignored the message's timestamp.");
});

it("leaves the renewals of an idle lease out of the account", () => {
  const turn = settle(attempt("locks", "Let A acquire the lock"));
  expect(turn.run.steps.filter(({ action }) => action.type === "fire").length).toBeGreaterThan(3);
  expect(accountOf(turn, turn.lab.presenter).filter(({ text }) => text.includes("extend"))).toEqual([]);
});

const labelsAfter = (name: string, moves: string, changes?: SetupOverrides): string =>
  labelLines(settle(attempt(name, moves, changes)), true).join("\n");

it("draws a commit wait that a crash has interrupted, and does not call that write ordered", () => {
  const moves = "Let Ann write at A1; 0:crash A1";
  expect(labelsAfter("spanner/undercut", moves)).toMatch(/The boss[^]*Ann gets 117\nwait Ann: Ann is never told/);
  const labels = labelsAfter("spanner/undercut", moves, { parameters: { shows: "groups" } });
  expect(labels).toMatch(/flag A: timestamp 117[^]*reply A: is never told/);
  expect(labels).not.toContain("Later write, later timestamp");
});

it("keeps Spanner's timestamp order up to date after a violation", () => {
  const moves = "Let Ben write at B1; Let Ann write at A1";
  expect(labelsAfter("spanner/undercut", moves, { off: ["wait"] })).toContain("stamp A1.2: Ann gets");
});

it("says why a second write in one instant has a timestamp beyond its interval", () => {
  const labels = labelsAfter("spanner/undercut", "Let Ann write at A1", { off: ["wait"] });
  expect(labels).toMatch(/100 to 108[^]*Ann gets 109, as 108 is taken/);
});

it("draws Spanner's first act as it does its first goal, and as the guide does", () => {
  for (const name of ["spanner", "spanner/undercut"]) expect(labelsAfter(name, annThenBen)).toContain("The boss");
});

it.each([
  ["tensor", "Start the GPUs", /GPU \d receives/, 0],
  ["pipeline", "Train on a whole batch", /GPU \d starts (its part of )?the backward pass|which starts the backward/, 4],
])("tells of every GPU or of none, in a %s step", (mode, move, pattern, count) => {
  const turn = settle(attempt("training-step", move, { parameters: { mode } }));
  expect(accountOf(turn, turn.lab.presenter).filter(({ text }) => pattern.test(text))).toHaveLength(count);
});

it("points at the block that spends a coin again, not at the shorter chain", () => {
  expect(labelsAfter("bitcoin/double-spend", "Let Attacker spend again")).toMatch(
    /callout: X3 is invalid .*“Reject coins that are already spent”/,
  );
});
