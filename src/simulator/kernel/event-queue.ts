// A priority queue ordered by due time. Most events are due later than everything queued before them (always so under
// constant latency) and go into a linked list in O(1); the others go into a heap.
import { EventHeap } from "./event-heap";
import { isDueBefore, type PendingEvent } from "./pending-event";

/** A queue of pending events. An event may be in it only once, and its due time must not change meanwhile. */
export class EventQueue {
  #head: PendingEvent | undefined;
  #tail: PendingEvent | undefined;
  readonly #heap = new EventHeap();

  clear(): void {
    this.#head = this.#tail = undefined;
    this.#heap.clear();
  }

  put(pending: PendingEvent): void {
    const last = this.#tail;
    if (this.#head === undefined || last === undefined) this.#head = pending;
    else if (isDueBefore(pending, last)) return this.#heap.push(pending);
    else last.next = pending;
    pending.next = undefined;
    this.#tail = pending;
  }

  /** Returns the earliest event without removing it. */
  first(): PendingEvent | undefined {
    const listHead = this.#head;
    const heapTop = this.#heap.first;
    return heapTop !== undefined && (listHead === undefined || isDueBefore(heapTop, listHead)) ? heapTop : listHead;
  }

  /** Removes the earliest event, which the caller has obtained from `first()`. */
  removeFirst(first: PendingEvent): void {
    if (first === this.#head) this.#head = first.next;
    else this.#heap.removeFirst();
  }
}
