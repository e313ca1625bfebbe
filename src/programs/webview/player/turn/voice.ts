// Chooses the sentences under the title of a turn's card.
import { followedPrompt } from "#simulator/lab-kit/play/first-moves";
import { latestFault, withoutSentence } from "#simulator/lab-kit/play/latest-fault";
import { isAtRest, latestMove, outlookOf } from "#simulator/lab-kit/play/turn";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { paragraphsOf } from "../../ui/prose";
import { type Account, textOf } from "../account-view";
import type { TurnState } from "../state/player-state";
import type { Outcome } from "./outcome";
import { upshotOf } from "./turn-account";

interface Voice {
  /** The fault that the user has just injected. It comes first, and may be empty. */
  readonly fault: string;
  readonly said: string;
  /** Whether `said` reports a violation. */
  readonly isHarm: boolean;
  readonly more: string;
  /** Whether the line of gestures follows. */
  readonly isOpening: boolean;
}

/** A longer account of the opening would leave no line for the gestures. */
const OPENING_LENGTH_MAX = 150;

/** Returns whether the outcome's text needs no lead: it is a verdict, a hint, or the prompt after a suggested move. */
function standsAlone({ mode: { turn, hint } }: TurnState, { tone }: Outcome): boolean {
  if (turn.challenge === undefined) return followedPrompt(turn) !== undefined;
  return tone !== "plain" || hint !== undefined;
}

/** Says one thing: the outcome's own text, or else how things stand, or else what has just happened. */
export function voiceOf(
  state: TurnState,
  presenter: Presenter,
  outcome: Outcome,
  { lines, cursor, mover }: Account,
  hasGestures: boolean,
): Voice {
  const { turn, hint } = state.mode;
  const { text, aside = "" } = outcome;
  const upshot = upshotOf(state, presenter);
  const line = lines.findLast(({ at, kind }) => at <= cursor && kind !== "goal");
  const isGoalOpen = turn.challenge !== undefined && hint === undefined && !turn.wasShown && !turn.replay;
  const isOpening = (text === "" || (isGoalOpen && !isAtRest(turn))) && !latestMove(turn) && hasGestures;
  // A move or a fault does not say what it means for the run, so the situation follows it.
  const situation = line && line.kind !== "effect" ? applyVocabulary(outlookOf(turn).headline, presenter) : "";
  const isOwnFault = line?.kind === "move" && latestFault(turn, presenter) !== "";
  const latest = line && !isOwnFault ? textOf(line, mover).replace(/(?<![.?!]”?)$/, ".") : "";
  const { headline = latest, detail = situation, tone } = upshot ?? {};
  const hasRoom = !isOpening || headline.length + detail.length < OPENING_LENGTH_MAX;
  // A goal's own text says why the clock is waiting, but not why the goal is out of reach.
  const more = (text === "" ? aside || (hasRoom && detail) : isAtRest(turn) && aside) || "";
  const said = applyVocabulary(text, presenter) || headline;
  const fault = text !== "" && standsAlone(state, outcome) ? "" : latestFault(turn, presenter, `${said} ${more}`);
  const without = (words: string): string =>
    paragraphsOf(words)
      .map((paragraph) => withoutSentence(paragraph, fault))
      .join("\n\n");
  return { fault, said: without(said), isHarm: text === "" && tone === "bad", more: without(more), isOpening };
}
