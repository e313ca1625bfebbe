import { expect, it } from "vitest";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { act } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";
import type { Message } from "#simulations/protocols/paxos/state";
import { verdictsOf } from "#simulator/views/verdicts";
import { play, verdictOn } from "../../played-verdict";

it("does not call it a duel when one leader keeps pre-empting itself", () => {
  let turn = startChallenge(findLab("paxos")!, "duel");
  const deliver = (type: Message["type"], receiver: string): void => {
    const { id } = turn.run.last.packets.findLast(
      ({ to, message }) => to === receiver && (message as Message).type === type,
    )!;
    turn = act(turn, { kind: "deliver", id });
  };
  turn = act(turn, { kind: "request", node: "Oslo", request: { decree: "tea" } });
  deliver("NextBallot", "Lima");
  for (let round = 0; round < 3; round++) {
    deliver("LastVote", "Oslo");
    turn = act(turn, { kind: "timer", node: "Oslo", timer: "patience" });
    deliver("NextBallot", "Lima");
    deliver("BeginBallot", "Lima");
  }
  const refusals = turn.run.last.packets.filter(({ message }) => (message as Message).type === "HigherBallot");
  expect(refusals).toHaveLength(3);
  expect(turn.won).toEqual([]);
});

it("claims B2 only for ballots that are put to a vote, since a takeover can abandon its ballot", () => {
  const overrides = { off: ["B2"], parameters: { retries: false, takeover: true, travel: "steady" } };
  const partition = ["A Γ", "A Δ", "A E", "B Γ", "B Δ", "B E"].map((link, at) => `${5 + at}:cut ${link}`);
  // A and B pass α. Γ and Δ then open ballot 3, and find no value to propose.
  const abandoned = verdictsOf(play("paxos/one-president", overrides, partition, 28));
  expect(abandoned.find(({ property }) => property === "B2")).toMatchObject({
    status: "holds",
    title: expect.stringContaining("put to a vote"),
  });
  const proposed = play("paxos/one-president", overrides, [...partition, "28:Ask Γ to pass β"], 40);
  expect(verdictOn(proposed, "B2")).toMatch(/^violated/);
});
