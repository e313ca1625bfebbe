import { expect, it } from "vitest";
import { nodeMoves } from "#simulator/lab-kit/moves/offers";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, settle } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";
import { valueText } from "#simulations/protocols/crdts/protocol";
import type { Replica, Request } from "#simulations/protocols/crdts/state";

it.each(["lww-register", "mv-register"])("replicates every write that free play offers for the %s", (type) => {
  let turn = startTurn(findLab("crdts")!, { parameters: { type } });
  for (let made = 0; made < 5; made++) {
    const move = nodeMoves(turn, "R1").find((one) => one.kind === "request")!;
    turn = settle(act(turn, move));
    expect(valueText(turn.run.last.nodes["R2"]!.state as Replica)).toContain(
      (move.request as Request & { value: string }).value,
    );
  }
});
