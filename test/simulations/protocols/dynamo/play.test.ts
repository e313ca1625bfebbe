// Dynamo's free play, off the route of its goals.
import { expect, it } from "vitest";
import { nodeMoves } from "#simulator/lab-kit/moves/offers";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { act, settle } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { findLab } from "#simulations/index";

it("does not credit a read that began before the write that it missed was saved", () => {
  const moves: Move[] = [
    { kind: "cut", links: [["A", "B"]] },
    { kind: "cut", links: [["A", "C"]] },
    { kind: "request", node: "A", request: { type: "add", item: "lamp" } },
    { kind: "request", node: "C", request: { type: "read" } },
  ];
  const turn = settle(moves.reduce((at, move) => act(at, move), startChallenge(findLab("dynamo")!, "missed")));
  expect(turn.won).toEqual([]);
});

it.each([
  [3, ["A", "B", "C"]],
  [4, ["A", "B", "C", "D"]],
])("offers requests at each of %i replicas", (replicas, expected) => {
  const turn = settle(startTurn(findLab("dynamo")!, { parameters: { replicas, first: "A" } }));
  const hasRequests = (node: string): boolean => nodeMoves(turn, node).some(({ kind }) => kind === "request");
  expect(turn.run.model.nodes.filter(hasRequests)).toEqual(expected);
});
