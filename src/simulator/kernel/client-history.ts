// The invocations and responses of clients, in order: a history in the sense of Herlihy and Wing ("Linearizability: a
// correctness condition for concurrent objects", 1990). It has no timestamps.
import { getOrInsert } from "#base/maps";

/** Any JSON value. */
export type JsonValue = null | boolean | number | string | readonly JsonValue[] | { readonly [key: string]: JsonValue };

/** The operations on one object. */
export const objectOperationKinds = ["read", "write", "cas", "append"] as const;
type ObjectOperationKind = (typeof objectOperationKinds)[number];

export type ClientEvent =
  /** `input` is the value to write or append, `[from, to]` for a compare-and-set, or null for a read. */
  | {
      readonly type: "call";
      readonly client: string;
      readonly object: string;
      readonly kind: ObjectOperationKind;
      readonly input: JsonValue;
    }
  /**
   * The response to the client's latest call. `output` is the value read, false for a failed compare-and-set, or null.
   * A call that is never answered may still have taken effect.
   */
  | { readonly type: "answer"; readonly client: string; readonly output: JsonValue };

/**
 * A persistent list of events, stored as chunks whose lengths are descending powers of two, as in a binary counter.
 * Successive worlds share nearly all chunks, and equal histories have equal structure.
 */
export type ClientHistory = readonly (readonly ClientEvent[])[];

export const emptyHistory: ClientHistory = [];

export function appendEvent(history: ClientHistory, event: ClientEvent): ClientHistory {
  let last: readonly ClientEvent[] = [event];
  let end = history.length;
  for (; history[end - 1]?.length === last.length; end--) last = [...(history[end - 1] ?? []), ...last];
  return [...history.slice(0, end), last];
}

const flattenedCache = new WeakMap<ClientHistory, readonly ClientEvent[]>();

/** Returns all events in order. The array is cached for each history. */
export function historyEvents(history: ClientHistory): readonly ClientEvent[] {
  return getOrInsert(flattenedCache, history, () => history.flat());
}

export const eventCount = (history: ClientHistory): number => history.reduce((sum, { length }) => sum + length, 0);

/** Returns the events from an index onwards, without visiting earlier ones. */
export function historyEventsFrom(history: ClientHistory, from: number): readonly ClientEvent[] {
  let end = 0;
  return history.flatMap((chunk) => {
    const begin = end;
    end += chunk.length;
    return end <= from ? [] : chunk.slice(Math.max(from - begin, 0));
  });
}
