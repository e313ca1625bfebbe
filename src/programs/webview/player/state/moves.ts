// Moves the cursor, the current position in the run. Nothing here renders.
import { chooseBySeed } from "#simulator/kernel/step-choosers";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import { revealableSteps, questionAt } from "../asking/asking";
import { momentIndices } from "./moments";
import { pause } from "./playback";
import { type PlayerState, recordingOf, STEPS_MAX, withTurn, isTurn, pastPoster } from "./player-state";
import { rewind } from "#simulator/lab-kit/play/turn";

export function seek(state: PlayerState, cursor: number): PlayerState {
  if (isTurn(state))
    return cursor === state.cursor ? state : withTurn(state, rewind(state.mode.turn, Math.round(cursor)));
  const to = Math.min(Math.max(Math.round(cursor), 0), state.length, revealableSteps(state, recordingOf(state)));
  // The selection persists while the cursor moves. Only Escape or another selection clears it.
  return to === state.cursor ? state : { ...pastPoster(state), cursor: to, notice: undefined, told: undefined };
}

export function goToMoment(state: PlayerState, id: string): PlayerState {
  const event = momentIndices(state).get(id);
  if (event === undefined) {
    const title = state.scenario.moments.find((moment) => moment.id === id)?.title;
    if (title !== undefined && state.work)
      return { ...state, work: { ...state.work, awaited: { moment: id, from: state.cursor } } };
    return {
      ...state,
      notice: {
        text:
          title === undefined
            ? `Step “${id}” not found in this scenario.`
            : `“${title}” does not happen in this run. Restart the scenario to see it.`,
      },
    };
  }
  const next = seek(state, event + 1);
  // If an unanswered question stopped the seek, do not select the key step yet.
  return next.cursor <= event ? pause(next) : { ...pause(next), selected: { kind: "event", event, isAutomatic: true } };
}

export function goToPreviousMoment(state: PlayerState): PlayerState {
  const [id] =
    [...momentIndices(state)].toSorted(([, a], [, b]) => a - b).findLast(([, event]) => event + 1 < state.cursor) ?? [];
  return id === undefined ? state : goToMoment(state, id);
}

/**
 * Returns the step that the seeded scheduler would append, or undefined if the run is complete or at its maximum
 * length.
 */
export const nextSeededStep = (recording: Recording): NetStep<unknown> | undefined =>
  recording.length < STEPS_MAX ? chooseBySeed(recording) : undefined;

/** Returns whether the cursor is at the end of a run that cannot continue without user action. */
export const isRunOver = (state: PlayerState): boolean =>
  state.cursor === state.length && nextSeededStep(recordingOf(state)) === undefined;

/**
 * Returns whether a step follows the cursor. At the end of a run, first appends the seeded scheduler's next step.
 */
function ensureNextStep(state: PlayerState): boolean {
  const recording = recordingOf(state);
  if (state.cursor < recording.length) return true;
  const step = nextSeededStep(recording);
  if (step) recording.append(step);
  return step !== undefined;
}

export function stepForward(state: PlayerState): PlayerState {
  if (!ensureNextStep(state)) {
    const act = state.lab.presenter.alone
      ? "Choose the next event."
      : "To continue, select a node, a message or a link and choose an action.";
    const why = state.length >= STEPS_MAX ? "This run has reached the maximum length." : `The run is complete. ${act}`;
    return { ...pause(state), notice: { text: why } };
  }
  const recording = recordingOf(state);
  const grown = { ...state, length: recording.length, notice: undefined };
  return questionAt(state, recording) ? pause(grown) : { ...grown, cursor: state.cursor + 1 };
}
