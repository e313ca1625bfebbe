// A FIFO queue as a sequential object, for the linearizability search (Herlihy and Wing 1990, Figure 1).
import { canonicalJson } from "#simulator/kernel/canonical";
import { invocationOrder, responseTime, type History, type Operation, type JsonValue } from "../history";
import type { ObjectType } from "../objects";

/** The state is the list of queued elements. A dequeue that returns null found the queue empty. */
export const fifoQueue: ObjectType = {
  begin: (initial) => (Array.isArray(initial) ? initial : []),
  apply: (state, { kind, input, output = null, status }) => {
    const elements = state as readonly JsonValue[];
    if (kind === "enqueue") return [...elements, input];
    const isDrain = kind === "drain";
    const expected = isDrain ? elements : (elements[0] ?? null);
    const rest = isDrain ? [] : elements.slice(1);
    const actual = kind === "drain" ? (output ?? []) : output;
    return status !== "ok" || canonicalJson(actual) === canonicalJson(expected) ? rest : undefined;
  },
};

/**
 * Whether any drain is indeterminate or overlaps another operation. A drain is a series of dequeues, so only one that
 * does neither can be treated as atomic.
 */
export const hasConcurrentDrain = (history: History): boolean =>
  history.some(
    (drain) =>
      drain.kind === "drain" &&
      drain.status !== "fail" &&
      (drain.status === "info" ||
        history.some(
          (other) =>
            other !== drain &&
            other.object === drain.object &&
            other.status !== "fail" &&
            other.invoked < responseTime(drain) &&
            drain.invoked < responseTime(other),
        )),
  );

const ELEMENTS_MAX = 20_000_000;

/** Returns the most states that a search may store. Each holds a whole queue, so this depends on the longest queue. */
export function queueStatesMax(history: History): number {
  let length = 0;
  let longest = 1;
  for (const index of invocationOrder(history)) {
    const { kind, status, output = null } = history[index] as Operation;
    if (kind === "enqueue" && status !== "fail") longest = Math.max(longest, ++length);
    else if (kind === "dequeue" && status === "ok" && output !== null) length--;
  }
  return Math.floor(ELEMENTS_MAX / longest);
}
