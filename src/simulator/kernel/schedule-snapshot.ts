// The schedule after one step. A recording keeps one for every step and most are only asked for the time, so this
// copies a few numbers and indexes them on first use.
import type { Clock } from "./clocks";
import { actionForOrderKey, type PendingEvent } from "./pending-event";
import type { NodeId } from "./protocol";
import { type DueTime, packetKey, type PlanEntry, type ScheduleState, timerKey } from "./timing";

export class ScheduleSnapshot<I> implements ScheduleState<I> {
  /** The order key, start and due time of each pending event. */
  readonly #times: number[] = [];
  #due: ReadonlyMap<string, DueTime> | undefined;

  constructor(
    readonly now: number,
    readonly pending: readonly PlanEntry<I>[],
    readonly clocks: Readonly<Record<NodeId, Clock>>,
    events: readonly PendingEvent[],
  ) {
    for (const { isPending, order, since, due } of events) if (isPending) this.#times.push(order, since, due);
  }

  get due(): ReadonlyMap<string, DueTime> {
    return (this.#due ??= this.#indexTimes());
  }

  #indexTimes(): ReadonlyMap<string, DueTime> {
    const times = this.#times;
    const starts: number[] = [];
    for (let at = 0; at < times.length; at += 3) starts.push(at);
    const due = new Map<string, DueTime>();
    for (const at of starts.sort((a, b) => (times[a] as number) - (times[b] as number))) {
      const action = actionForOrderKey(times[at] as number);
      const key = action.type === "fire" ? timerKey(action.timer) : packetKey(action.packet);
      due.set(key, { from: times[at + 1] as number, due: times[at + 2] as number });
    }
    return due;
  }
}
