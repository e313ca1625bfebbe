// What a page beside the player needs to know about the run's rules.
import { type PlayerState, recordingOf, isTurn } from "./state/player-state";
import { beatAtCursor } from "./story/story";

export interface RulesInPlay {
  readonly lab: string;
  /** The ids of the rules that are switched off. */
  readonly off: readonly string[];
  /** The ids of the rules that the steps under the current caption apply. */
  readonly applied: readonly string[];
  /** Those of them that the caption's explanation is about. */
  readonly explained: readonly string[];
}

export function rulesInPlay(state: PlayerState): RulesInPlay {
  const { lab, setup, cursor } = state;
  const from = (isTurn(state) ? undefined : beatAtCursor(state)?.from) ?? Math.max(cursor - 1, 0);
  const events = recordingOf(state).events.slice(from, cursor);
  const named = events
    .flatMap(({ explanations }) => explanations)
    .flatMap(({ rule, phrase }) => [rule, ...phrase.map((part) => (part.kind === "rule" ? part.rule : undefined))]);
  const on = lab.rules.map(({ id }) => id).filter((id) => !setup.off.includes(id));
  const applied = on.filter((id) => named.includes(id) || events.some(({ cited }) => cited?.includes(id)));
  return { lab: lab.id, off: setup.off, applied, explained: on.filter((id) => named.includes(id)) };
}
