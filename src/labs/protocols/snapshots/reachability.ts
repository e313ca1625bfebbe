// Checks Theorem 1 by searching the computations of the underlying system, without reference to markers.
import { type HistoryVariables, type NodeId, oncePerRun } from "../lab-kit";
import type { Config, Process, SnapshotTypes } from "./state";
import { behaviourOf, stateAfterReceiving } from "./systems";

type Channel = readonly [from: NodeId, to: NodeId, content: string];

type Traffic = Process["traffic"];

const add = (traffic: Traffic, key: string, count: number): Traffic => ({
  ...traffic,
  [key]: (traffic[key] ?? 0) + count,
});

export const historyVariables: HistoryVariables<SnapshotTypes> = {
  traffic: (past, { message, from, sent }) =>
    sent.reduce(
      (traffic, one) => (one.message.type === "Message" ? add(traffic, `to ${one.to}`, 1) : traffic),
      message?.type === "Message" ? add(past, `from ${from}`, 1) : past,
    ),
};

interface GlobalState {
  /** In the order of the nodes. `left` counts the run's sends and receipts that have yet to happen. */
  readonly processes: readonly { readonly state: string; readonly left: Traffic }[];
  /** Sorted. Each process sends only one kind of message, so the order within a channel is immaterial. */
  readonly inFlight: readonly Channel[];
}

/** Returns the states one event later. */
function successors({ processes, inFlight }: GlobalState, { nodes, settings }: Config): readonly GlobalState[] {
  return processes.flatMap(({ state, left }, index) => {
    const self = nodes[index] ?? "";
    const behaviour = behaviourOf(settings.system, self);
    const after = (next: string, key: string) => processes.with(index, { state: next, left: add(left, key, -1) });
    const sends = behaviour.sends
      .filter(({ from }) => from === state)
      .flatMap((send) =>
        nodes
          .filter((to) => left[`to ${to}`])
          .map((to) => ({
            processes: after(send.to, `to ${to}`),
            inFlight: [...inFlight, [self, to, send.message] as const].toSorted(compareChannels),
          })),
      );
    const receipts = inFlight.flatMap(([from, to, content], position) =>
      to === self && left[`from ${from}`]
        ? {
            processes: after(stateAfterReceiving(behaviour, state, content), `from ${from}`),
            inFlight: inFlight.toSpliced(position, 1),
          }
        : [],
    );
    const { finishes } = behaviour;
    const internal =
      finishes?.from === state ? [{ processes: processes.with(index, { state: finishes.to, left }), inFlight }] : [];
    return [...sends, ...receipts, ...internal];
  });
}

const compareChannels = (a: Channel, b: Channel): number => a.join().localeCompare(b.join());

function reachableFrom(starts: readonly GlobalState[], config: Config): readonly GlobalState[] {
  const visited = new Map(starts.map((state) => [JSON.stringify(state), state]));
  // A Map's iterator also visits the entries that are added during the iteration.
  for (const state of visited.values())
    for (const next of successors(state, config)) visited.set(JSON.stringify(next), next);
  return [...visited.values()];
}

/**
 * Returns whether some computation leads from the initial state, through the recorded global state, to the processes'
 * current states, with the same sends and receipts as the real run. The snapshot must be complete.
 */
export function isSnapshotReachable(current: readonly Process[], config: Config): boolean {
  const [verdicts, key] = [verdictCache(config), JSON.stringify(current)];
  const verdict = verdicts.get(key) ?? searchComputations(current, config);
  verdicts.set(key, verdict);
  return verdict;
}

const verdictCache = oncePerRun(() => new Map<string, boolean>());

function searchComputations(current: readonly Process[], config: Config): boolean {
  const { nodes, settings } = config;
  const initial = nodes.map((id, index) => ({
    state: behaviourOf(settings.system, id).initial,
    left: current[index]?.traffic ?? {},
  }));
  const recordedChannels = current
    .flatMap(({ underWay }, index) => underWay.map(({ from, content }): Channel => [from, nodes[index] ?? "", content]))
    .toSorted(compareChannels)
    .join();
  const recorded = reachableFrom([{ processes: initial, inFlight: [] }], config).filter(
    ({ processes, inFlight }) =>
      inFlight.join() === recordedChannels && processes.every(({ state }, index) => state === current[index]?.recorded),
  );
  return reachableFrom(recorded, config).some(({ processes }) =>
    processes.every(
      ({ state, left }, index) => state === current[index]?.state && Object.values(left).every((count) => count === 0),
    ),
  );
}
