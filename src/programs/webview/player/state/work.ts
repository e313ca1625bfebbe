// Prepares a long scenario. The task is part of the player's state and advances one slice per call, so it can be
// displayed and cancelled and needs no timer of its own.
import { momentIndices } from "./moments";
import { goToMoment } from "./moves";
import { knownVerdicts } from "../search/worker-verdicts";
import { type PlayerState, recordingOf } from "./player-state";

/** Advances the current task by at most `steps` steps. */
export function advanceBackgroundWork(state: PlayerState, steps: number): PlayerState {
  if (!state.work) return state;
  const recording = recordingOf(state);
  const ended = state.work.runner.prepare(recording, Math.min(recording.length + steps, state.work.to));
  // Compute states, events and verdicts slice by slice too, instead of all at once when they are first shown.
  knownVerdicts(recording);
  void recording.events;
  const { awaited, ...work } = state.work;
  const all = ended || recording.length >= work.to;
  const next = { ...state, length: recording.length, work: all ? undefined : state.work };
  if (awaited?.from !== state.cursor || !(all || momentIndices(state).has(awaited.moment))) return next;
  return goToMoment({ ...next, work: all ? undefined : work }, awaited.moment);
}

/**
 * Cancels the current task and keeps the steps computed so far. If a key step was requested, moves to it or reports
 * that it was not reached.
 */
export function cancelBackgroundWork(state: PlayerState): PlayerState {
  const recording = recordingOf(state);
  const ended: PlayerState = { ...state, length: recording.length, work: undefined };
  const awaited = state.work?.awaited;
  if (awaited?.from !== state.cursor) return ended;
  if (momentIndices(state).has(awaited.moment)) return goToMoment(ended, awaited.moment);
  const title = state.scenario.moments.find(({ id }) => id === awaited.moment)?.title ?? awaited.moment;
  return {
    ...ended,
    notice: { text: `Cancelled after ${recording.length.toLocaleString("en")} steps, before “${title}” was reached.` },
  };
}
