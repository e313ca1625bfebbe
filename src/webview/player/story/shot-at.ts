// Builds the diagram for the player's current step. The panel, figures, hover cards and exports all use it.
import { posterOf } from "../../../lab-kit/story/poster";
import { beatShot, closingShot, type Framing } from "../../../lab-kit/story/shots";
import type { Shot } from "../../../views/scene/shot";
import { questionAt, revealableSteps } from "../asking/asking";
import { isInspecting, type PlayerState, recordingOf, isTurn, lessonIn } from "../state/player-state";
import { beatAtCursor, pauseAtCursor, showsPoster, storyOf } from "./story";

export type ShotOptions = Pick<Framing, "presenter" | "size" | "showsLegend" | "focus">;

/** Derives from the player's state what the diagram should hide and reveal. */
export function framingOf(state: PlayerState, options: ShotOptions): Framing {
  const lesson = lessonIn(state);
  const { cursor } = state;
  const run = recordingOf(state);
  const isAsked = lesson ? lesson.conceals && cursor === lesson.end : questionAt(state, run) !== undefined;
  const isOpen = pauseAtCursor(state)?.kind === "question";
  const next = run.events[cursor];
  return {
    ...options,
    live: isTurn(state),
    asking: lesson ? lesson.conceals : revealableSteps(state, run) < run.length,
    asked: isAsked ? next?.node : undefined,
    hidesFocus: lesson ? isAsked : isOpen,
    awaited: isOpen && next?.action.type === "deliver" ? next.action.packet : undefined,
    // A user who is inspecting the steps, or choosing them by hand, needs to see every message and timer.
    showsAll: isInspecting(state) || state.scenario.goal !== undefined,
  };
}

export function shotAt(state: PlayerState, options: ShotOptions): Shot {
  const story = storyOf(state);
  const framing = framingOf(state, options);
  if (showsPoster(state)) return posterOf(story, framing);
  const pause = pauseAtCursor(state)?.kind;
  const isClosing = pause === "conclusion" && !framing.showsAll && !story.violations.includes(state.cursor);
  return isClosing || pause === "dead end"
    ? closingShot(story, state.cursor, framing, pause === "dead end")
    : beatShot(story, beatAtCursor(state), framing);
}

/** Returns the diagram for a figure or an export, where a key step keeps its callout even if it is the last step. */
export const stillAt = (state: PlayerState, options: Omit<ShotOptions, "showsLegend">): Shot =>
  showsPoster(state) || !storyOf(state).keySteps.has(state.cursor)
    ? shotAt(state, { ...options, showsLegend: true })
    : beatShot(storyOf(state), beatAtCursor(state), framingOf(state, { ...options, showsLegend: true }));
