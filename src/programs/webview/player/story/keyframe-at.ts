// Builds the diagram for the player's current step. The panel, figures, hover cards and exports all use it.
import { posterOf } from "#simulator/lab-kit/story/poster";
import { beatKeyframe, closingKeyframe, type Framing } from "#simulator/lab-kit/story/keyframes";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import { questionAt, revealableSteps } from "../asking/asking";
import { isInspecting, type PlayerState, recordingOf, isTurn } from "../state/player-state";
import { beatAtCursor, pauseAtCursor, showsPoster, storyOf } from "./story";

export type KeyframeOptions = Pick<Framing, "presenter" | "size" | "showsLegend" | "focus">;

/** Derives from the player's state what the diagram should hide and reveal. */
export function framingOf(state: PlayerState, options: KeyframeOptions): Framing {
  const { cursor } = state;
  const run = recordingOf(state);
  const isAsked = questionAt(state, run) !== undefined;
  const isOpen = pauseAtCursor(state)?.kind === "question";
  const next = run.events[cursor];
  return {
    ...options,
    live: isTurn(state),
    asking: revealableSteps(state, run) < run.length,
    asked: isAsked ? next?.node : undefined,
    hidesFocus: isOpen,
    awaited: isOpen && next?.action.type === "deliver" ? next.action.packet : undefined,
    // A user who is inspecting the steps, or choosing them by hand, needs to see every message and timer.
    showsAll: isInspecting(state) || state.scenario.goal !== undefined,
  };
}

export function keyframeAt(state: PlayerState, options: KeyframeOptions): Keyframe {
  const story = storyOf(state);
  const framing = framingOf(state, options);
  if (showsPoster(state)) return posterOf(story, framing);
  const pause = pauseAtCursor(state)?.kind;
  const isClosing = pause === "conclusion" && !framing.showsAll && !story.violations.includes(state.cursor);
  return isClosing || pause === "dead end"
    ? closingKeyframe(story, state.cursor, framing, pause === "dead end")
    : beatKeyframe(story, beatAtCursor(state), framing);
}

/** Returns the diagram for a figure or an export, where a key step keeps its callout even if it is the last step. */
export const stillAt = (state: PlayerState, options: Omit<KeyframeOptions, "showsLegend">): Keyframe =>
  showsPoster(state) || !storyOf(state).keySteps.has(state.cursor)
    ? keyframeAt(state, { ...options, showsLegend: true })
    : beatKeyframe(storyOf(state), beatAtCursor(state), framingOf(state, { ...options, showsLegend: true }));
