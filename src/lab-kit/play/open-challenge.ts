// Opens a challenge so that it is already running, and suggests a first move if its author has not.
import type { Presenter } from "../../views/presenter";
import type { Lab } from "../lab";
import type { Nudge } from "../public/contract";
import { isPossible, moveLabel } from "./moves";
import { allMoves } from "./offers";
import { playOpening } from "./opening";
import { canBeShown } from "./show-me";
import { startChallenge } from "./start";
import { challengeOf, isAtRest, isManual, movesOf, outlookOf, rehearsalOf, rewind, truncate, type Turn } from "./turn";
import { steppedValues } from "./steppers";
import { findChallenge } from "./challenges";

/** Plays one request, or else lets the system run, provided that the goal is still open afterwards. */
function withDefaultOpening(start: Turn): Turn {
  const goal = challengeOf(start);
  const request = [outlookOf(start).offer, ...allMoves(start)].find((move) => move?.kind === "request");
  for (const first of new Set([request, undefined])) {
    const end = playOpening(rehearsalOf(start), (_, made) => (made === 0 ? first : undefined));
    const isOpen = goal && !goal.reached(end) && goal.failed(end, true) === undefined;
    // The heartbeats after the last news are no part of the opening.
    const opened = truncate(rewind(end, Math.max(end.journal.at(-1)?.cursor ?? 0, end.wokenAt)));
    if (isOpen && opened.cursor > start.cursor && (goal.guards || canBeShown(end, goal.id))) return opened;
  }
  return start;
}

/**
 * The opening lies ahead of the cursor, like steps that were rewound, so the user's first move replaces the rest. The
 * wins and the steppers' values carry over from the `previous` turn.
 */
export function openChallenge(lab: Lab, id: string, previous?: Turn): Turn {
  const parameters = previous && { ...steppedValues(previous), ...findChallenge(lab, id)?.parameters };
  const start = startChallenge(lab, id, previous?.won, parameters && { parameters });
  const opened = challengeOf(start)?.opening || isManual(start) ? start : withDefaultOpening(start);
  return { ...opened, cursor: opened.from };
}

/** Returns the challenge's own nudge or, before the user's first move, a question about the solution's first. */
export function nudgeOf(turn: Turn, presenter: Presenter): Nudge | undefined {
  const goal = challengeOf(turn);
  if (!goal || goal.route || turn.wonAt !== undefined || turn.showing !== undefined) return undefined;
  if (goal.nudge) return goal.nudge(turn);
  const isFirst = movesOf(turn).length === 0 && turn.cursor === turn.length;
  const move = isFirst ? goal.showMe(turn, 0, isAtRest(turn)) : undefined;
  return move && isPossible(turn, move)
    ? { text: `For a start, try “${moveLabel(turn, move, presenter)}”. What do you expect to happen?`, move }
    : undefined;
}
