// Runs of Fast Paxos whose verdicts are easy to get wrong.
import { expect, it } from "vitest";
import { editedCopy } from "../../edited-copy";
import { play, verdictOn, winsChallenge } from "../../played-verdict";

it("does not take one voter's repeated vote for a quorum", () => {
  const moves = [
    "Let Bob propose coffee",
    "Duplicate Propose coffee to A",
    "Duplicate Propose coffee to A",
    "Deliver Propose coffee to A",
    "Deliver Propose coffee to A",
    "Deliver Propose coffee to A",
    "Let Ann propose tea",
    "Deliver Propose tea to B",
    "Deliver Vote coffee in 1 to Lead",
    "Deliver Vote tea in 1 to Lead",
    "Deliver Accept tea in 2 to B",
  ];
  const after = moves.map((move, step) => `${step}:${move}`);
  const run = play("fast-paxos/goal-two", { off: ["oneVote"] }, after, moves.length);
  expect(run.last.nodes["B"]!.state).toMatchObject({ vote: { round: 2, value: "α" } });
  expect(verdictOn(run, "stays")).toBe("holds");
});

it("does not say that Ann was only slowed down if she has been stopped", () => {
  const moves = ["0:crash D", "1:crash E", "2:Let Ann propose tea"];
  expect(winsChallenge("fast-paxos/two-delays", "slowed", moves)).toBe(true);
  expect(winsChallenge("fast-paxos/two-delays", "slowed", [...moves, "6:crash Ann"])).toBe(false);
});

it("judges the value that a client is told", () => {
  const copy = editedCopy(
    "fast-paxos",
    'here.send(id, { type: "Chosen", value })',
    'here.send(id, { type: "Chosen", value: "β" })',
  );
  expect(verdictOn(play([copy, "two-delays"], {}, [], 40), "agreement")).toMatch(/^violated/);
});
