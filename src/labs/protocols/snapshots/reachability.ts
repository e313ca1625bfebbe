// Checks Theorem 1 by searching the computations of the underlying system, without reference to markers.
import { type NodeId, oncePerRun } from "../lab-kit";
import type { Config, Process } from "./state";
import { behaviourOf, stateAfterReceiving } from "./systems";

type Channel = readonly [from: NodeId, to: NodeId, content: string];

interface GlobalState {
  /** In the order of the nodes. */
  readonly processes: readonly Pick<Process, "state" | "sent">[];
  /** Sorted. Each process sends only one kind of message, so the order within a channel is immaterial. */
  readonly inFlight: readonly Channel[];
}

/** Returns the states one event later, in which no process has sent more messages than in `limits`. */
function successors(
  { processes, inFlight }: GlobalState,
  limits: readonly Process[],
  { nodes, settings }: Config,
): readonly GlobalState[] {
  return processes.flatMap(({ state, sent }, index) => {
    const self = nodes[index] ?? "";
    const behaviour = behaviourOf(settings.system, self);
    const sends = sent < (limits[index]?.sent ?? 0) ? behaviour.sends.filter(({ from }) => from === state) : [];
    return [
      ...sends.flatMap((send) =>
        nodes
          .filter((to) => to !== self)
          .map((to) => ({
            processes: processes.with(index, { state: send.to, sent: sent + 1 }),
            inFlight: [...inFlight, [self, to, send.message] as const].toSorted(compareChannels),
          })),
      ),
      ...(behaviour.finishes?.from === state
        ? [{ processes: processes.with(index, { state: behaviour.finishes.to, sent }), inFlight }]
        : []),
      ...inFlight.flatMap(([, to, content], position) =>
        to === self
          ? [
              {
                processes: processes.with(index, { state: stateAfterReceiving(behaviour, state, content), sent }),
                inFlight: inFlight.toSpliced(position, 1),
              },
            ]
          : [],
      ),
    ];
  });
}

const compareChannels = (a: Channel, b: Channel): number => a.join().localeCompare(b.join());

function reachableFrom(
  starts: readonly GlobalState[],
  limits: readonly Process[],
  config: Config,
): readonly GlobalState[] {
  const visited = new Map(starts.map((state) => [JSON.stringify(state), state]));
  // A Map's iterator also visits the entries that are added during the iteration.
  for (const state of visited.values())
    for (const next of successors(state, limits, config)) visited.set(JSON.stringify(next), next);
  return [...visited.values()];
}

/**
 * Returns whether some computation leads from the initial state, through the recorded global state, to the processes'
 * current states, with every process sending exactly as many messages as it really did. The snapshot must be complete.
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
  const initial = nodes.map((id) => ({ state: behaviourOf(settings.system, id).initial, sent: 0 }));
  const recordedChannels = current
    .flatMap(({ underWay }, index) => underWay.map(({ from, content }): Channel => [from, nodes[index] ?? "", content]))
    .toSorted(compareChannels)
    .join();
  const recorded = reachableFrom([{ processes: initial, inFlight: [] }], current, config).filter(
    ({ processes, inFlight }) =>
      inFlight.join() === recordedChannels && processes.every(({ state }, index) => state === current[index]?.recorded),
  );
  return reachableFrom(recorded, current, config).some(({ processes }) =>
    processes.every(({ state, sent }, index) => state === current[index]?.state && sent === current[index].sent),
  );
}
