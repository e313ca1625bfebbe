// The account of the turn on screen, and the sentence that closes it.
import { useMemo } from "preact/hooks";
import { accountOf, stepAtCursor } from "#simulator/lab-kit/play/account";
import { flightsAt } from "#simulator/lab-kit/moves/flights";
import { isAtRest, outlookOf, rewind } from "#simulator/lab-kit/play/turn";
import { showsWin } from "#simulator/lab-kit/play/win";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import type { Account } from "../account-view";
import { isHeld, isPlaying } from "../state/playback";
import type { TurnState } from "../state/player-state";

/** How things stand after the last line. */
interface Upshot {
  readonly tone: "plain" | "good" | "warning" | "bad";
  readonly headline: string;
  readonly detail: string;
}

/** Returns whether the run has stopped, has done its work, or has only routine or held messages in flight. */
export function isLull(state: TurnState): boolean {
  const { turn } = state.mode;
  const { tone, isUnfinished } = outlookOf(turn);
  if (!isPlaying(state) || isAtRest(turn) || (tone === "good" && !isUnfinished)) return true;
  return flightsAt(turn.run, turn.cursor).every((flight) => flight.isRoutine || flight.isHeld);
}

/** Explains the step that the user has gone back to, or else says how things stand. A win has its own verdict. */
export function upshotOf(state: TurnState, presenter: Presenter): Upshot | undefined {
  const { turn, conclusion } = state.mode;
  const { headline, detail = "", tone = "plain", source } = outlookOf(turn);
  if (showsWin(turn) || (!isLull(state) && tone !== "bad")) return undefined;
  const step = stepAtCursor(turn, presenter);
  if (step && isHeld(state) && turn.cursor < turn.length)
    return { tone: "plain", headline: step.what, detail: step.why };
  const reason = state.told && step?.why;
  const handover = turn.journal.length === 1 ? conclusion : undefined;
  // A violation's detail names a property, which a goal has already put in plain words.
  const own = source === "violation" && turn.challenge !== undefined ? "" : detail;
  return {
    tone,
    headline: applyVocabulary(headline, presenter),
    detail: applyVocabulary(reason || handover || own, presenter),
  };
}

/** After a rewind, the later lines stay, so that the user can return to them. */
export function useAccount(state: TurnState, presenter: Presenter): Account {
  const { turn } = state.mode;
  const lines = useMemo(
    () => accountOf(isHeld(state) ? rewind(turn, turn.length) : turn, presenter),
    [turn, isHeld(state), presenter],
  );
  return { lines, cursor: turn.cursor, mover: turn.wasShown ? "Move" : undefined };
}
