// A message in flight or an armed timer, as a discrete-event simulator represents it. Instances are mutable and pooled,
// so a run of millions of steps allocates only as many as are pending at one time.
import type { TimerDuration } from "./duration";

/** Packets and timers share one range of *order keys*: a packet's key is its id, and a timer's is its id plus this. */
const firstTimerKey = 2 ** 40;

/** Returns the action that delivers the packet, or fires the timer, with this order key. */
export const actionForOrderKey = (
  order: number,
): { type: "deliver"; packet: number } | { type: "fire"; timer: number } =>
  order < firstTimerKey ? { type: "deliver", packet: order } : { type: "fire", timer: order - firstTimerKey };

export const timerOrderKey = (id: number): number => firstTimerKey + id;

export class PendingEvent {
  /** False once the event has happened or been removed, even if it is still queued. */
  isPending = false;
  /** The order key, which identifies the event and breaks ties between equal due times. */
  order = 0;
  /** The indices of the sender, which is negative for a timer, and of the receiver. */
  from = 0;
  to = 0;
  /** The message, or the timer's name. */
  content: unknown = undefined;
  /** A timer's duration. Unused for packets. */
  after: TimerDuration | undefined = undefined;
  /** When the event was sent or armed, and when it is due. `EventSchedule` maintains both. */
  since = 0;
  due = 0;
  /** The next event in the queue's linked list, or in the free list. */
  next: PendingEvent | undefined = undefined;

  get isTimer(): boolean {
    return this.from < 0;
  }
  get timerId(): number {
    return this.order - firstTimerKey;
  }
}

/** Compares two events by due time, and then by order key. */
export const isDueBefore = (one: PendingEvent, other: PendingEvent): boolean =>
  one.due < other.due || (one.due === other.due && one.order < other.order);
