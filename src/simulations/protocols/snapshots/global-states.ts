// The global states through which a run really passed, to compare with the recorded one (§4).
import type { NodeId, Trace, World } from "../lab-kit";
import { isSnapshotComplete, latestSnapshot, type SnapshotTypes } from "./state";

/** Markers are no part of a global state. */
export interface GlobalState {
  readonly processes: readonly string[];
  /** The contents of the messages in flight, sorted. */
  readonly messages: readonly string[];
}

/** A global state, and the step counts at which it began and ended. The current one has no end. */
export interface Period extends GlobalState {
  readonly from: number;
  readonly to: number | undefined;
}

type Run = Trace<SnapshotTypes> & { readonly nodes: readonly NodeId[] };

export const isSameState = (a: GlobalState, b: GlobalState): boolean =>
  a.processes.join() === b.processes.join() && a.messages.join() === b.messages.join();

export function periodsOf({ nodes, initial, steps }: Run): readonly Period[] {
  const states = [initial, ...steps].map(({ stateOf, inFlight }: World<SnapshotTypes>, from) => ({
    from,
    processes: nodes.map((id) => stateOf(id).state),
    messages: inFlight.flatMap(({ message }) => (message.type === "Message" ? message.content : [])).toSorted(),
  }));
  const changes = states.filter((state, at) => at === 0 || !isSameState(state, states[at - 1] ?? state));
  return changes.map((state, at) => ({ ...state, to: changes[at + 1]?.from }));
}

/** Returns undefined until the snapshot is complete. */
export function recordedState(run: Run): GlobalState | undefined {
  const parts = Object.values(latestSnapshot(run));
  if (!isSnapshotComplete(parts)) return undefined;
  return {
    processes: parts.map(({ recorded }) => recorded ?? ""),
    messages: parts.flatMap(({ underWay }) => underWay.map(({ content }) => content)).toSorted(),
  };
}

/** Returns the latest period in which the system really was in the recorded state. */
export function matchingPeriod(run: Run): Period | undefined {
  const recorded = recordedState(run);
  return recorded && periodsOf(run).findLast((period) => isSameState(period, recorded));
}
