// Binary min-heap of pending events by due time.
import { isDueBefore, type PendingEvent } from "./pending-event";

export class EventHeap {
  readonly #pendingEvents: PendingEvent[] = [];

  get first(): PendingEvent | undefined {
    return this.#pendingEvents[0];
  }

  clear(): void {
    this.#pendingEvents.length = 0;
  }

  push(pending: PendingEvent): void {
    const pendingEvents = this.#pendingEvents;
    let at = pendingEvents.push(pending) - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const other = pendingEvents[parent] as PendingEvent;
      if (isDueBefore(other, pending)) break;
      pendingEvents[at] = other;
      at = parent;
    }
    pendingEvents[at] = pending;
  }

  /** Removes the minimum. */
  removeFirst(): void {
    const pendingEvents = this.#pendingEvents;
    const last = pendingEvents.pop();
    const size = pendingEvents.length;
    if (last === undefined || size === 0) return;
    let at = 0;
    for (let child = 1; child < size; child = 2 * at + 1) {
      if (
        child + 1 < size &&
        isDueBefore(pendingEvents[child + 1] as PendingEvent, pendingEvents[child] as PendingEvent)
      )
        child++;
      const other = pendingEvents[child] as PendingEvent;
      if (isDueBefore(last, other)) break;
      pendingEvents[at] = other;
      at = child;
    }
    pendingEvents[at] = last;
  }
}
