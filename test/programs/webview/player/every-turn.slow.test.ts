// What holds for the turns of every protocol. It is apart from the tests of single turns, which are much cheaper.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { movesOf, outlookOf } from "#simulator/lab-kit/play/turn";
import { labs } from "#simulations/index";
import { runForLink } from "#programs/webview/player/share/share";
import { applyCommand } from "#programs/webview/player/state/keys";
import { openFirstView, openTarget, openTurn } from "#programs/webview/player/state/opening";
import { isPlaying } from "#programs/webview/player/state/playback";
import { type PlayerState, turnIn } from "#programs/webview/player/state/player-state";
import { fromSavedLab, toSavedLab } from "#programs/webview/player/state/saved-state";
import { yourTurn } from "#programs/webview/player/turn/entering";
import { outcomeOf } from "#programs/webview/player/turn/outcome";
import { update } from "#programs/webview/player/turn/state";
import { savedLabSchema } from "#programs/wire/run";
import { runOn } from "./screen";

it.each(labs as readonly Lab[])("$id: a reload and a link return to the same turn", (lab) => {
  const start = yourTurn(openFirstView(lab, { lab: lab.id }));
  const moved = update(start, { kind: "move", move: allMoves(start.mode.turn)[0]! });
  const state = applyCommand(runOn({ ...moved, playback: { kind: "playing" } }, 8), "back");
  const summary = (one: PlayerState, turn = turnIn(one)) =>
    turn && [one.cursor, one.setup, turn.from, turn.run.steps, movesOf(turn).length, outlookOf(turn).headline];
  const reloaded = fromSavedLab(lab, savedLabSchema.parse(JSON.parse(JSON.stringify(toSavedLab(state)))));
  for (const back of [reloaded, openTarget(lab, runForLink(state))]) {
    expect(summary(back)).toEqual(summary(state));
    expect([isPlaying(back), back.notice]).toEqual([false, undefined]);
  }
});

it.each(labs as readonly Lab[])("$id never opens a goal by saying that the run is over", (lab) => {
  const remarks = lab.play.challenges.map(
    ({ id }) => outcomeOf(openTurn(startChallenge(lab, id)), lab.presenter).aside,
  );
  expect(remarks.join(" ")).not.toContain("Not this time");
});
