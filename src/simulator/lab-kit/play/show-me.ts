// “Show me”: solves a challenge with the moves that a user could make.
import type { Lab } from "../lab";
import type { Move } from "../contract/contract";
import { findChallenge } from "./challenges";
import { isPossible } from "../moves/moves";
import { restartRoute, startChallenge } from "./start";
import { startingPoint } from "./starting-point";
import { act, advance, isAtRest, movesOf, rehearsalOf, truncate, type Turn } from "./turn";
import { changedCounts } from "./turn-settings";
import type { RunSetup } from "#simulator/kernel/model";

/** A strategy that needs more moves or steps than these is going round in circles. */
const MOVES_MAX = 30;
const STEPS_MAX = 1500;

/**
 * Returns the move that the demonstration makes now, before any further step. Pass it to `act` without a time, so that
 * the run goes as it did in rehearsal.
 */
export function shownMove(turn: Turn): Move | undefined {
  const challenge = turn.eligible.find(({ id }) => id === turn.showing);
  const move = challenge?.showMe(turn, movesOf(turn).length, isAtRest(turn));
  return move && isPossible(turn, move) ? move : undefined;
}

/** Plays a demonstration until it reaches its goal, which clears `showing`, or can get no further. */
export function demonstrate(start: Turn, stepsMax = STEPS_MAX): Turn {
  let turn = start;
  let moves = 0;
  while (turn.showing !== undefined && moves <= MOVES_MAX && turn.cursor - start.cursor < stepsMax) {
    const move = shownMove(turn);
    if (!move && isAtRest(turn)) break;
    if (move) moves++;
    turn = move ? act(turn, move) : advance(turn);
  }
  return turn;
}

/** A longer way from the current state would be slower to watch than starting again. */
const REHEARSAL_STEPS = 300;

/** Returns whether a demonstration that began at the cursor would reach the challenge's goal. */
export const canBeShown = (turn: Turn, id: string): boolean =>
  demonstrate({ ...rehearsalOf(turn), challenge: id, showing: id }, REHEARSAL_STEPS).showing === undefined;

/** Begins a demonstration at the challenge's start, without the first of any rules that guard its goal. */
export function startDemonstration(
  lab: Lab,
  id: string,
  won: readonly string[] = [],
  parameters: RunSetup["parameters"] = {},
): Turn {
  const { from, off, guards: [guard] = [] } = findChallenge(lab, id) ?? {};
  const changes = guard === undefined ? {} : { off: [...(off ?? startingPoint(lab, from).scenario.off), guard] };
  return { ...startChallenge(lab, id, won, { ...changes, parameters }), showing: id };
}

/**
 * Begins a demonstration: from the cursor if a rehearsal succeeds there, and otherwise from the challenge's start. The
 * counts keep their values if the solution works with them.
 */
export function showMe(turn: Turn, id: string): Turn {
  const challenge = turn.eligible.find((one) => one.id === id);
  if (challenge && !challenge.reached(turn) && canBeShown(turn, id))
    return { ...truncate(turn), challenge: id, showing: id, wonAt: undefined, blockedBy: undefined, replay: undefined };
  if (challenge?.route) return { ...restartRoute(turn, challenge), showing: id };
  const stepped = changedCounts(turn);
  const start = startDemonstration(turn.lab, id, turn.won, stepped);
  const isUsable = Object.keys(stepped).length === 0 || canBeShown(start, id);
  return isUsable ? start : startDemonstration(turn.lab, id, turn.won);
}
