// The arrows in the attacks of “Invent it”, and in their replays against each repair.
import { expect, it } from "vitest";
import { newGame, type Round, withResult } from "#simulator/lab-kit/invent/game";
import { showAttack, showTrial } from "#simulator/lab-kit/invent/showing";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { findLab } from "#simulations/index";
import { present } from "#simulator/views/diagram/board/draw";
import { drawnBoard } from "../../drawn-board";
import { checkerOf } from "../../invent";

const lab = findLab("grpc")!;
const answer = checkerOf(lab, 300);

/** Returns the arrows at a state, each with the time at which it arrives, and the names on the timeline. */
function timelineAt(clip: Clip, cursor: number) {
  const { board, marks } = drawnBoard({ ...clip, cursor }, true);
  const { items } = marks.find((mark) => mark.kind === "lanes")!;
  // The board places the names of its own arrows. Only an error is drawn on the timeline itself.
  const placed = present(board.arrows);
  const arrows = items.flatMap((item) => {
    if (item.kind !== "stroke") return [];
    const id = item.arrow ? item.id : placed.find(({ to }) => to === item.id)?.id;
    return id === undefined ? [] : { id, arrived: item.points.at(-1)![0] };
  });
  const names = [
    ...items.flatMap((item) =>
      item.kind === "pin" && item.mark.kind === "label" && item.mark.text ? { ...item.mark, at: item.x } : [],
    ),
    ...placed.flatMap(({ id, text }) => (text ? { id: `${id} text`, text, at: undefined } : [])),
  ];
  return { arrows, names };
}

/** Returns the attack on a design, followed by its replay against each repair on offer. */
function clipsOf(design: readonly string[]): readonly Clip[] {
  const game = { ...newGame, design };
  const { attack, flaw } = withResult(lab, game, answer(game)).phase as Round;
  const trials = flaw.repairs.map((repair) => showTrial(lab, attack, design, repair));
  return [showAttack(lab, attack), ...trials].map(({ clip }) => clip);
}

it("names each arrow after “Check at the till”, and marks the failure when and where it arrives", () => {
  const clip = clipsOf(["number"])[0]!;
  const { arrows, names } = timelineAt(clip, clip.to);
  const named = arrows.map(({ id }) => names.find((name) => name.id === `${id} text`));
  expect(named.map((name) => name?.text)).toEqual(["pay, ID 1", "part 1", "UNAVAILABLE", "ID 1 again", "part 1"]);
  expect(named[2]!.at).toBe(arrows[2]!.arrived);
  const arrival = clip.run.steps.findIndex(
    ({ action }, at) => action.type === "deliver" && JSON.stringify(clip.run.events[at]).includes("UNAVAILABLE"),
  );
  const isMarked = (cursor: number) => timelineAt(clip, cursor).names.some(({ text }) => text === "UNAVAILABLE");
  expect([arrival, arrival + 1].map(isMarked)).toEqual([false, true]);
});

it.each([[[]], [["number"]], [["number", "commit"]]])(
  "names each arrow, or the point that it reaches, after %j",
  (design) => {
    for (const [nth, clip] of clipsOf(design).entries())
      for (let cursor = 0; cursor <= clip.to; cursor++) {
        const { arrows, names } = timelineAt(clip, cursor);
        const unnamed = arrows.filter(
          ({ id, arrived }) => !names.some((name) => name.id === `${id} text` || name.at === arrived),
        );
        expect(unnamed, `clip ${nth}, state ${cursor}`).toEqual([]);
      }
  },
);
