// The options of a lesson's question. Each is played out, and one that leads to a *dead end* is then taken back.
import { deepEqual } from "#simulator/kernel/canonical";
import {
  beforeRuleChoice,
  promptAt,
  promptBefore,
  type ShownOption,
  type ShownPrompt,
  withRulesOff,
} from "./first-moves";
import { act, advance, isAtRest, movesOf, rehearsalOf, type Turn, undo } from "./turn";

/** Makes an option's move, under its rules. Returns the same turn if that is not possible. */
export function choose(turn: Turn, { label, move, without = [] }: ShownOption, now?: number): Turn {
  const start = without.length > 0 ? withRulesOff(turn, [...turn.setup.off, ...without]) : turn;
  const made = start && act(start, move, now, label);
  return made && made !== start ? made : turn;
}

/** Like `undo`, but a rule that the move's option switched off comes back on. */
export function undoInLesson(turn: Turn): Turn {
  const earlier = undo(turn);
  const restored = beforeRuleChoice({ ...turn, cursor: earlier.cursor });
  return restored ? { ...rehearsalOf(restored), wokenAt: earlier.wokenAt } : earlier;
}

export const isDeadEnd = (prompt: ShownPrompt | undefined): boolean => prompt?.isAstray === true && !prompt.move;

/** Takes back the moves that led to a dead end. If an option made the first of them, the lesson remembers that. */
export function leaveDeadEnd(turn: Turn): Turn {
  const latest = movesOf(turn).at(-1);
  if (!latest) return turn;
  const prompt = promptBefore(turn, latest);
  const earlier = undoInLesson(turn);
  if (!prompt || prompt.isAstray) return leaveDeadEnd(earlier);
  // A click in the picture may have made the same move as an option.
  const option = latest.option ?? prompt.options.find(({ move }) => deepEqual(move, latest.move))?.label;
  if (option === undefined) return earlier;
  return { ...earlier, journal: [...earlier.journal, { kind: "dead end", cursor: earlier.cursor, option }] };
}

/** A way that is longer than this goes round in circles. */
const DETOUR_STEPS_MAX = 400;

/** Plays an option again, on a recording of its own, as far as its dead end. `turn` must offer the option. */
export function detourOf(turn: Turn, label: string): Turn | undefined {
  const start = rehearsalOf(turn);
  const option = promptAt(start)?.options.find((one) => one.label === label);
  let detour = option && choose(start, option);
  while (detour && detour.cursor - start.cursor < DETOUR_STEPS_MAX) {
    const prompt = promptAt(detour);
    if (isDeadEnd(prompt)) return detour;
    if (prompt?.isAstray && prompt.move) detour = act(detour, prompt.move);
    else detour = isAtRest(detour) ? undefined : advance(detour);
  }
  return undefined;
}
