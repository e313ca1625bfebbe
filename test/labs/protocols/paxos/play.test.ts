// What free play lets a reader set up.
import { expect, it } from "vitest";
import { isPossible } from "../../../../src/lab-kit/play/moves";
import { startTurn } from "../../../../src/lab-kit/play/start";
import { act, outlookOf, settle } from "../../../../src/lab-kit/play/turn";
import { paxos } from "../../../../src/labs/index";

it("lets five servers choose a third value", () => {
  const turn = startTurn(paxos, { parameters: { priests: 5 } });
  const move = { kind: "request", node: "Lima", request: { decree: "cocoa" } } as const;
  expect(isPossible(turn, move)).toBe(true);
  expect(outlookOf(settle(act(turn, move))).headline).toMatch(/cocoa/i);
});
