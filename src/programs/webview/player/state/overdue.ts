// Detects runs whose times are unrealistic. A search lets timers fire in any order, regardless of their durations.
import type { Recording } from "#simulator/kernel/recording";
import { timerKey } from "#simulator/kernel/timing";
import { isRunning } from "#simulator/kernel/world";
import { type PlayerState, recordingOf } from "./player-state";

/** For each run, the number of steps scanned and the first step that happened while a timer was overdue. */
const cache = new WeakMap<Recording, { readonly looked: number; readonly first: number | undefined }>();

/** Returns whether any visible step happened while a timer was overdue. */
export function hasOverdueTimer(state: PlayerState): boolean {
  const recording = recordingOf(state);
  const { looked, first } = cache.get(recording) ?? { looked: 0, first: undefined };
  const { length } = recording;
  const found = first ?? firstAfterOverdue(recording, looked);
  if (looked < length) cache.set(recording, { looked: length, first: found });
  return found !== undefined && found < state.length;
}

function firstAfterOverdue({ schedules, worlds, length }: Recording, from: number): number | undefined {
  for (let step = from; step < length; step++) {
    const before = schedules[step];
    const after = schedules[step + 1];
    if (!before || !after || after.now === before.now) continue;
    const world = worlds[step];
    // Ignore a paused node's timers, which are expected to be overdue.
    const timers = world?.timers.filter(({ node }) => isRunning(world, node)) ?? [];
    if (timers.some(({ id }) => (before.due.get(timerKey(id))?.due ?? Infinity) < after.now)) return step;
  }
  return undefined;
}
