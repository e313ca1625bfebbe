// Finds the sentence in a session's guide that describes the current step (the cursor) of a run.
import type { LinkingSentence } from "#programs/wire/lab";
import { momentIndices } from "./state/moments";
import type { PlayerState } from "./state/player-state";

/**
 * Returns the sentence about the latest step at or before the cursor or, failing that, the next one. Returns undefined
 * if no sentence links to the scenario.
 */
export function sentenceAtCursor(
  state: PlayerState,
  sentences: readonly LinkingSentence[],
): LinkingSentence | undefined {
  const { scenario, cursor } = state;
  const moments = momentIndices(state);
  const relevant = sentences
    .filter((sentence) => sentence.scenario === scenario.id)
    .map((sentence) => {
      const { moment, step = 0 } = sentence;
      return { sentence, ahead: (moment === undefined ? step : (moments.get(moment) ?? Infinity) + 1) - cursor };
    });
  const past = relevant.filter(({ ahead }) => ahead <= 0).toSorted((a, b) => b.ahead - a.ahead);
  return (past[0] ?? relevant.toSorted((a, b) => a.ahead - b.ahead)[0])?.sentence;
}
