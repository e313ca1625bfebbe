// The part of a recorded run that the views need.
import type { World } from "#simulator/kernel/world";
import type { NodeId } from "#simulator/kernel/protocol";
import type { ScheduleState } from "#simulator/kernel/timing";
import type { TraceEvent } from "#simulator/kernel/trace";

/** `worlds` and `schedules` hold the state before the first step and after each; `events` holds the steps. */
export interface RunTrace {
  readonly model: { readonly nodes: readonly NodeId[] };
  readonly worlds: readonly World[];
  readonly events: readonly TraceEvent[];
  readonly schedules: readonly ScheduleState<unknown>[];
}
