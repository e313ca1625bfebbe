// Runs of the FLP simulation whose verdicts are easy to get wrong.
import { expect, it } from "vitest";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { act, outlookOf } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";
import { verdictsOf } from "#simulator/views/verdicts";
import { solve } from "../../play/problems";
import { play } from "../../played-verdict";

it("does not claim that round 2 has begun if round 1 is the last", () => {
  const run = play("flp/undecided", { parameters: { rounds: 1 } });
  expect(run.last.packets).toEqual([]);
  expect(verdictsOf(run).find(({ property }) => property === "undecided")).toMatchObject({
    status: "reached",
    title: "Every process has finished round 1, and none has decided",
  });
});

it("does not credit a crash with blocking processes that only wait for a partition to heal", () => {
  let turn = startChallenge(findLab("flp")!, "blocked");
  const deliverAll = (isWanted: (packet: { from: string; to: string }) => boolean): void => {
    const next = () => turn.run.last.packets.find(isWanted);
    for (let packet = next(); packet; packet = next()) turn = act(turn, { kind: "deliver", id: packet.id });
  };
  deliverAll(({ from, to }) => from === "P2" || to === "P2");
  turn = act(turn, findMove(turn, "crash P2"));
  turn = act(turn, findMove(turn, "isolate P1"));
  expect(turn.won).toEqual([]);
  turn = act(turn, findMove(turn, "reconnect P1"));
  deliverAll(({ to }) => to !== "P2");
  expect(turn.run.last.nodes["P1"]!.state).toMatchObject({ decision: 1 });
});

it("counts the rounds that have passed", () => {
  const details = ["one-round", "undecided"].map((id) => outlookOf(solve(findLab("flp")!, id)).detail);
  expect(details).toEqual([expect.stringMatching(/^A whole round has/), expect.stringMatching(/^Whole rounds have/)]);
});
