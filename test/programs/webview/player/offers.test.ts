import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { startTurn } from "#simulator/lab-kit/play/start";
import { nodeIds } from "#simulations/protocols/f4/state";
import { findLab, paxos } from "#simulations/index";
import type { PictureTarget } from "#simulator/views/selection";
import { answersByNode } from "#programs/webview/player/asking/asking";
import { clickActionsOf } from "#programs/webview/player/clicks";
import { nodeMenuMoves } from "#programs/webview/player/node-menu-moves";
import { openTarget } from "#programs/webview/player/state/opening";

describe("a hit target", () => {
  function offersOf(...actions: PictureTarget["actions"]) {
    const state = openTarget(paxos as Lab, { lab: "paxos" });
    const target = { key: "rack", label: "Rack", actions };
    const offers = clickActionsOf(state, state.lab.presenter);
    const subject = { kind: "target", target } as const;
    return { isActive: offers.hasActions(subject), direct: offers.direct(subject) };
  }

  it("takes its only possible action at once", () => {
    const crash = { type: "crash", node: "A" } as const;
    expect(offersOf(crash, { type: "restart", node: "A" })).toMatchObject({
      direct: { move: { kind: "crash", node: "A" } },
    });
  });

  it("opens a menu for several actions", () => {
    expect(offersOf({ type: "crash", node: "A" }, { type: "crash", node: "B" })).toEqual({ isActive: true });
  });

  it("does not offer an input that the model does not enable", () => {
    expect(offersOf({ type: "input", node: "A", input: { type: "unknown" } })).toEqual({ isActive: false });
  });
});

it("offers moves in a story", () => {
  const run = openTarget(paxos as Lab, { lab: "paxos", step: 0 });
  expect(clickActionsOf(run, run.lab.presenter).hasActions({ kind: "node", node: "A" })).toBe(true);
});

it("opens no menu for a node without moves, such as f4's decoder when it cannot crash", () => {
  const hasMenu = (fallback: boolean): boolean => {
    const turn = startTurn(findLab("f4")!, { parameters: { fallback } });
    return nodeMenuMoves(turn, nodeIds.backoffA) !== undefined;
  };
  expect([false, true].map(hasMenu)).toEqual([false, true]);
});

describe("answering with a node", () => {
  const byNode = (...texts: readonly string[]) =>
    answersByNode({ answers: texts.map((text) => ({ text, holds: () => false })) }, ["N1", "N14", "N8"]);

  it("is offered when each answer names a different node", () => {
    expect([...(byNode("N14, as before.", "The history of N1.") ?? [])]).toEqual([
      ["N14", 0],
      ["N1", 1],
    ]);
  });

  it.each([
    ["Yes.", "No. It waits for N8."],
    ["N1 and N8.", "N14."],
    ["N1 votes.", "N1 abstains."],
  ])("is not offered for “%s” and “%s”", (...texts) => {
    expect(byNode(...texts)).toBeUndefined();
  });
});
