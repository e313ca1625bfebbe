// The names that `--after` and the MCP server accept for a move.
import { expect, it } from "vitest";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { moveName } from "#simulator/lab-kit/moves/move-names";
import { playScenario } from "#programs/cli/played-run";
import type { Lab } from "#simulator/lab-kit/lab";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { actionsOf } from "#simulator/lab-kit/moves/moves";
import { allMoves, holdMoves } from "#simulator/lab-kit/moves/offers";
import { openingScenario, findScenario } from "#simulator/lab-kit/settings";
import { labs } from "#simulations/index";

const labOf = (id: string): Lab => labs.find((lab) => lab.id === id)!;

it("plays the same run under a move's name and under its wording", () => {
  const lab = labOf("locks");
  const stepsWith = (write: string) => {
    const moves = [
      [3, "drift A 0.5"],
      [4, "cut Master A"],
      [5, "Let B acquire the lock"],
      [14, write],
    ] as const;
    const injections = moves.map(([afterStep, action]) => ({ afterStep, action }));
    return playScenario(lab, findScenario(lab, "keep-alive")!, {}, { injections, steps: 16 }).run.steps;
  };
  const steps = stepsWith("request A write");
  expect(steps[14]?.action).toEqual({ type: "input", node: "A", input: { type: "write" } });
  expect(stepsWith("Let A write")).toEqual(steps);
});

it.each(labs)("finds each move of $id by its stable name", (lab) => {
  const played = playScenario(lab, openingScenario(lab)!, {}, { injections: [], steps: 3 });
  const at = { ...played, from: 0, cursor: played.run.length };
  const moves = [...allMoves(at), ...worldAt(at).packets.flatMap((packet) => holdMoves(at, packet))];
  const found = moves.map((move) => actionsOf(at, findMove(at, moveName(at, move))));
  expect(found).toEqual(moves.map((move) => actionsOf(at, move)));
});
