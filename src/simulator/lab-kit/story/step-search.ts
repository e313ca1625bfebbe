// Locates a scenario's named steps and prediction questions in a run: the first step at which each predicate holds.
// Results are cached, and the search resumes where it stopped when the run grows.
import { getOrInsert } from "#base/maps";
import type { Recording } from "#simulator/kernel/recording";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { World } from "#simulator/kernel/world";

interface StepPredicate {
  readonly id: string;
  when(event: TraceEvent, after: World, before: World): boolean;
}

interface SearchState {
  readonly steps: Map<string, number>;
  searched: number;
}

const cache = new WeakMap<Recording, WeakMap<readonly StepPredicate[], SearchState>>();

/** Maps each predicate's id to the index of its first matching event. Predicates without a match are omitted. */
export function firstMatchingSteps(
  recording: Recording,
  predicates: readonly StepPredicate[],
): ReadonlyMap<string, number> {
  const ofRun = getOrInsert(cache, recording, () => new WeakMap<readonly StepPredicate[], SearchState>());
  const found = getOrInsert(ofRun, predicates, () => ({ steps: new Map<string, number>(), searched: 0 }));
  for (; found.searched < recording.length && found.steps.size < predicates.length; found.searched++) {
    const at = found.searched;
    const event = recording.events[at];
    const before = recording.worlds[at];
    const after = recording.worlds[at + 1];
    if (!event || !before || !after) break;
    for (const predicate of predicates) {
      if (!found.steps.has(predicate.id) && predicate.when(event, after, before)) found.steps.set(predicate.id, at);
    }
  }
  return found.steps;
}
