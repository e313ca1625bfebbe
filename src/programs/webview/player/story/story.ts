// Narration for the player. A run's "story" divides it into beats: groups of steps that share one caption. These
// functions locate the cursor (the current position in the run) within the story.
import { memoize } from "#base/maps";
import { beatLeadingTo, routineTailStart, type Story, tellRun } from "#simulator/lab-kit/story/story";
import { type Presenter, ruleName } from "#simulator/views/presenter";
import type { Beat } from "#simulator/views/diagram/beats";
import { type PredictionQuestion, questionAt } from "../asking/asking";
import { conclusionOf } from "../conclusion";
import { knownVerdicts } from "../search/worker-verdicts";
import { animationOf } from "../state/animation";
import { isPlaying } from "../state/playback";
import { type FoundRun, isInspecting, type PlayerState, recordingOf, storyIn, withStory } from "../state/player-state";
import { isScripted, scriptedSteps } from "../state/scripted";
import { isRunOver } from "../state/moves";
import { describeState, type StateAccount } from "#simulator/lab-kit/story/describe-state";
import { posterCursor } from "#simulator/lab-kit/story/poster";
import type { Outlook } from "#simulator/lab-kit/contract/contract";

export const storyOf = memoize((state: PlayerState): Story => {
  const { lab, scenario, setup } = state;
  const run = recordingOf(state);
  const scripted = scriptedSteps(state);
  const story = tellRun(
    { lab, scenario, setup, run },
    {
      hasKeySteps: scripted >= 0,
      abridgedUpTo: isInspecting(state) ? 0 : scripted,
      stops: [scenario.steps],
      verdicts: knownVerdicts(run),
    },
  );
  return { ...story, keySteps: new Map([...story.keySteps].filter(([at]) => at <= scripted)) };
});

/** Returns the beat that ends at the cursor. While the user inspects the run, that is a single step. */
export function beatAtCursor(state: PlayerState): Beat | undefined {
  const { cursor, told } = state;
  if (told?.to === cursor) return told;
  return isInspecting(state) && cursor > 0 ? { from: cursor - 1, to: cursor } : beatLeadingTo(storyOf(state), cursor);
}

/** Returns the state at which Next stops: the next key step or violation, or else the end. */
export function nextPause(state: PlayerState): number {
  const { keySteps, violations } = storyOf(state);
  return Math.min(state.length, ...[...keySteps.keys(), ...violations].filter((stop) => stop > state.cursor));
}

/** Returns the steps at the end of the scenario that the story skips. The range may be empty. */
export function skippedTail(state: PlayerState): Beat {
  const to = Math.min(state.scenario.steps, state.length);
  const isTold = isInspecting(state) || conclusionOf({ ...state, cursor: to }) === undefined;
  return { from: isTold ? to : Math.min(routineTailStart(storyOf(state), to), to), to };
}

/** A message that replaces a beat's caption once the beat has finished playing. */
type Pause =
  | { readonly kind: "question"; readonly question: PredictionQuestion }
  | { readonly kind: "conclusion"; readonly claim: string }
  | { readonly kind: "dead end"; readonly found: FoundRun }
  | { readonly kind: "outcome"; readonly outlook: Outlook };

/** Returns the pause that follows the current beat. */
export function comingPause(state: PlayerState): Pause | undefined {
  const { mode, cursor, length } = state;
  if (mode.kind !== "story") return undefined;
  const { found } = mode;
  const question = questionAt(state, recordingOf(state));
  if (question) return { kind: "question", question };
  if (found?.isDeadEnd && cursor === length) return { kind: "dead end", found };
  const claim = conclusionOf(state);
  if (claim !== undefined) return { kind: "conclusion", claim };
  const outlook = outcomeOf(state);
  return outlook && { kind: "outcome", outlook };
}

export const pauseAtCursor = (state: PlayerState): Pause | undefined =>
  animationOf(state) || isPlaying(state) ? undefined : comingPause(state);

/** Sums up the end of a run that has no conclusion. A scenario with a goal has no end, since it waits for the user. */
function outcomeOf(state: PlayerState): Outlook | undefined {
  const { scenario, cursor, length, work } = state;
  if (cursor === 0 || cursor !== length || scenario.goal || work || storyIn(state)?.found) return undefined;
  return isRunOver(state) || cursor === scenario.steps ? accountOf(state) : undefined;
}

/** Says what matters at the cursor of a story. */
function accountOf(state: PlayerState): StateAccount {
  const { lab, scenario, setup, cursor, length } = state;
  const run = recordingOf(state);
  const position = { lab, setup, run, cursor, from: cursor, verdicts: knownVerdicts(run) };
  return describeState(position, { scenario, isAtRest: cursor === length && isRunOver(state) });
}

/** Returns the state that the picture shows. On the poster, that is later than the cursor. */
export const picturedState = (state: PlayerState): PlayerState =>
  showsPoster(state)
    ? { ...withStory(state, { asking: false, poster: false }), cursor: posterCursor(storyOf(state)) }
    : state;

/** Returns whether to show the title screen. A scenario with a goal has none, because the user chooses its steps. */
export const showsPoster = (state: PlayerState): boolean =>
  storyIn(state)?.poster === true &&
  state.cursor === 0 &&
  state.length > 0 &&
  !isInspecting(state) &&
  state.scenario.goal === undefined &&
  isScripted(state);

/** Some titles are written as sentences. */
export const asLabel = (title: string): string => title.replace(/\.$/, "");

/** Returns a title for a run that is not the scenario's own, and undefined otherwise. */
export function modifiedRunTitle(state: PlayerState, presenter: Presenter): string | undefined {
  const { scenario, setup } = state;
  const root = state.title;
  if (root !== scenario.title) return asLabel(root);
  const ruleNames = (ids: readonly string[]): string => ids.map((id) => ruleName(id, presenter)).join(", ");
  const rulesOff = setup.off.filter((id) => !scenario.off.includes(id));
  const rulesRestored = scenario.off.filter((id) => !setup.off.includes(id));
  const changes = [
    rulesOff.length > 0 && `without ${ruleNames(rulesOff)}`,
    rulesRestored.length > 0 && `with ${ruleNames(rulesRestored)} on again`,
  ].filter(Boolean);
  return changes.length === 0 ? undefined : `${scenario.title}, ${changes.join(" and ")}`;
}
