// Converts a search path to a run. The search identifies messages and timers by content, whereas a run uses their ids.
import { plural } from "#base/text";
import { canonicalJson, deepEqual } from "#simulator/kernel/canonical";
import { perfectClock } from "#simulator/kernel/clocks";
import type { NetAction, World } from "#simulator/kernel/world";
import type { Recording } from "#simulator/kernel/recording";
import { actionTime } from "#simulator/kernel/timing";
import type { LocalAction, SearchAction } from "../encoding/node-states";

type Wait = Extract<LocalAction<never, never>, { readonly type: "wait" }>;

/** Describes the length of a path, counting steps and waits separately. */
export function formatPathLength(path: readonly SearchAction<unknown, unknown>[]): string {
  const waits = path.filter(({ action }) => action.type === "wait").length;
  const steps = path.length - waits;
  return `${steps} ${plural(steps, "step")}${waits > 0 ? ` and ${waits} ${plural(waits, "wait")}` : ""}`;
}

/**
 * Appends a path to a recording that ends in the path's first state. The search assumes accurate clocks, so any
 * drifting clocks are corrected before time advances. The corrections are steps of the run, so it replays identically
 * elsewhere.
 */
export function replayPath<S, M, I>(
  recording: Recording<S, M, I>,
  path: readonly SearchAction<M, I>[],
): Recording<S, M, I> {
  /** If the model has search times, steps happen at those times, regardless of latencies. */
  let now = recording.model.times?.[0];
  for (const { action: searchAction, picks } of path) {
    if (searchAction.type === "wait") {
      resetClockRates(recording, now ?? 0);
      now = searchAction.until;
      continue;
    }
    const action = resolveSearchAction(recording.last, searchAction);
    if (!action)
      throw new Error(
        `The counterexample cannot be replayed, because this action is not enabled: ${canonicalJson(searchAction)}.`,
      );
    recording.append({ action, at: now ?? actionTime(recording.schedule, action), ...(picks.length > 0 && { picks }) });
  }
  return recording;
}

function resetClockRates<S, M, I>(recording: Recording<S, M, I>, at: number): void {
  for (const [node, { rate }] of Object.entries(recording.schedule.clocks)) {
    if (rate !== perfectClock.rate) recording.append({ action: { type: "drift", node, rate: perfectClock.rate }, at });
  }
}

/** Returns the action of a world that corresponds to a search action, or undefined if there is none. */
export function resolveSearchAction<S, M, I>(
  { packets, timers }: World<S, M>,
  searchAction: Exclude<LocalAction<M, I>, Wait>,
): NetAction<I> | undefined {
  switch (searchAction.type) {
    case "deliver":
    case "drop":
    case "duplicate": {
      const { from, to, message } = searchAction.envelope;
      const packet = packets.filter(
        (other) => other.from === from && other.to === to && deepEqual(other.message, message),
      )[searchAction.nth];
      return packet && { type: searchAction.type, packet: packet.id };
    }
    case "fire": {
      const timer = timers.find(({ node, timer: name }) => node === searchAction.node && name === searchAction.timer);
      return timer && { type: "fire", timer: timer.id };
    }
    case "crash":
    case "restart":
    case "cut":
    case "heal":
    case "input":
      return searchAction;
  }
}
