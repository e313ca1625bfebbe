// Attempts a challenge with moves written as for `idsrg run --after`.
import { parseInjection } from "#programs/cli/injection";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { act, advance, isAtRest, settle, wake } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";

/** Returns whether the moves win "lab/challenge" at some step. Steps are counted from the start of the challenge. */
export function winsChallenge(name: string, after: readonly string[]): boolean {
  const [lab = "", id = ""] = name.split("/");
  let turn = startChallenge(findLab(lab)!, id);
  const { from } = turn;
  for (const { afterStep, action } of after.map(parseInjection)) {
    while (turn.cursor < from + afterStep && !isAtRest(wake(turn))) turn = advance(wake(turn));
    turn = act(turn, findMove(turn, action));
  }
  const end = settle(turn);
  const challenge = end.lab.play.challenges.find((one) => one.id === id)!;
  return end.run.worlds.some((_, cursor) => cursor > from && challenge.reached({ ...end, cursor }));
}
