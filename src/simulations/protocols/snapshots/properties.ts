// Checks Theorem 1 by searching the computations of the underlying system, without reference to markers.
import { type Assumption, type HistoryVariables, memoize, type NodeId, oncePerRun } from "../lab-kit";
import { behaviourOf, type Config, isConserved, type Process, type SnapshotTypes, stateAfterReceiving } from "./state";

type Channel = readonly [from: NodeId, to: NodeId, content: string];

export const historyVariables: HistoryVariables<SnapshotTypes> = {
  traffic: (past, { message, from, sent }) => {
    const receipt = message?.type === "Message" ? [`from ${from}`] : [];
    const events = [...receipt, ...sent.flatMap((one) => (one.message.type === "Message" ? `to ${one.to}` : []))];
    return events.length === 0 ? past : [...past, ...events];
  },
  startedAfter: (past, { request, before, after }) =>
    request?.type === "record" ? before.traffic.length : after.round === before.round ? past : null,
  recordedAfter: (past, { before, after }) =>
    after.recorded !== null && (before.recorded === null || after.round !== before.round)
      ? before.traffic.length
      : past,
};

interface GlobalState {
  /** In the order of the nodes. `left` lists the run's sends and receipts that have yet to happen. */
  readonly processes: readonly { readonly state: string; readonly left: Process["traffic"] }[];
  /** Sorted. Each process sends only one kind of message, so the order within a channel is immaterial. */
  readonly inFlight: readonly Channel[];
}

/** Returns the states one event later. */
function successors({ processes, inFlight }: GlobalState, { nodes, settings }: Config): readonly GlobalState[] {
  return processes.flatMap(({ state, left }, index) => {
    const self = nodes[index] ?? "";
    const behaviour = behaviourOf(settings.system, self);
    const after = (next: string) => processes.with(index, { state: next, left: left.slice(1) });
    const sends = behaviour.sends
      .filter(({ from }) => from === state)
      .flatMap((send) =>
        nodes
          .filter((to) => left[0] === `to ${to}`)
          .map((to) => ({
            processes: after(send.to),
            inFlight: [...inFlight, [self, to, send.message] as const].toSorted(compareChannels),
          })),
      );
    const receipts = inFlight.flatMap(([from, to, content], position) =>
      to === self && left[0] === `from ${from}`
        ? {
            processes: after(stateAfterReceiving(behaviour, state, content)),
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
 * "uncertain" means that the recorded state fits only at a point before some process recorded, and the processes'
 * histories do not reveal whether the snapshot had begun by then.
 */
type Reachability = "reachable" | "uncertain" | "unreachable";

/**
 * Decides whether some computation leads from the initial state, through the recorded global state, to the processes'
 * current states, with each process's own sends and receipts in their real order. The recorded state may not
 * precede the start of the snapshot, which must be complete.
 */
export const reachabilityOf = (current: readonly Process[], config: Config): Reachability =>
  cachedSearch(config)(JSON.stringify(current));

const cachedSearch = oncePerRun(({ nodes, settings, rules }: Config) =>
  memoize((processes: string) => searchComputations(JSON.parse(processes) as Process[], { nodes, settings, rules })),
);

function searchComputations(current: readonly Process[], config: Config): Reachability {
  const { nodes, settings } = config;
  const initial = nodes.map((id, index) => ({
    state: behaviourOf(settings.system, id).initial,
    left: current[index]?.traffic ?? [],
  }));
  const recordedChannels = current
    .flatMap(({ underWay }, index) => underWay.map(({ from, content }): Channel => [from, nodes[index] ?? "", content]))
    .toSorted(compareChannels)
    .join();
  const eventsSoFar = ({ processes }: GlobalState, index: number): number =>
    (current[index]?.traffic.length ?? 0) - (processes[index]?.left.length ?? 0);
  const hasStarted = (state: GlobalState): boolean =>
    current.some(({ startedAfter }, index) => startedAfter !== null && eventsSoFar(state, index) >= startedAfter);
  const haveAllRecorded = (state: GlobalState): boolean =>
    current.every(({ recordedAfter }, index) => eventsSoFar(state, index) >= recordedAfter);
  const start: GlobalState = { processes: initial, inFlight: [] };
  const recorded = reachableFrom([start], config)
    .filter(hasStarted)
    .filter(
      ({ processes, inFlight }) =>
        inFlight.join() === recordedChannels &&
        processes.every(({ state }, index) => state === current[index]?.recorded),
    );
  const leadsToCurrent = (starts: readonly GlobalState[]): boolean =>
    reachableFrom(starts, config).some(({ processes }) =>
      processes.every(({ state, left }, index) => state === current[index]?.state && left.length === 0),
    );
  if (leadsToCurrent(recorded.filter(haveAllRecorded))) return "reachable";

  return leadsToCurrent(recorded) ? "uncertain" : "unreachable";
}

/** Counts the tokens or tasks in the snapshot. */
export const recordedTotal = (all: readonly Process[]): number =>
  all
    .flatMap(({ recorded, underWay }) => [recorded ?? "", ...underWay.map(({ content }) => content)])
    .filter(isConserved).length;

export const assumptions: Readonly<Record<string, Assumption<SnapshotTypes>>> = {
  reliable: { that: "no message is lost or duplicated", section: "§2", excludes: ["drop", "duplicate"] },
  running: { that: "no process crashes", excludes: ["crash"], invariants: [] },
};
