// A challenge's *opening*: the moves that set it up, and lead to the user's choice.
import type { MoveChooser } from "../lab-play";
import { isPossible } from "../moves/moves";
import { act, advance, challengeOf, isAtRest, movesOf, type Turn } from "./turn";

const OPENING_STEPS_MAX = 120;

/** Returns whether the challenge asks for the clock to stop at the cursor. */
export const isWaitingForUser = (turn: Turn): boolean => challengeOf(turn)?.pausesAt?.(turn) === true;

/** Plays an opening to its end. Its moves are not the user's, so they cannot be undone and win nothing. */
export function playOpening(start: Turn, opening: MoveChooser): Turn {
  let turn = start;
  while (turn.cursor - start.cursor < OPENING_STEPS_MAX) {
    const move = opening(turn, movesOf(turn).length, isAtRest(turn));
    if (move && isPossible(turn, move)) turn = act(turn, move);
    else if (isAtRest(turn) || isWaitingForUser(turn)) break;
    else turn = advance(turn);
  }
  return {
    ...turn,
    journal: turn.journal.filter(({ kind }) => kind === "situation"),
    won: start.won,
    wonAt: undefined,
  };
}
