// Causal+ consistency (§3). Causality is derived from what clients read and wrote, never from the dependency lists that
// they attach to their writes.
import type { HistoryVariables, Snapshot } from "../lab-kit";
import {
  callOf,
  clients,
  type CopsTypes,
  type Entry,
  isInWestDatacentre,
  primaryFor,
  servers,
  visibleEntry,
} from "./state";

type Cluster = Snapshot<CopsTypes>;

/** Two writes can have the same key and value, so a write is named after the call that made it. */
const nameOf = ({ call }: Entry): string => call;
const union = (a: readonly string[], b: readonly string[]): readonly string[] => [...new Set([...a, ...b])].sort();

export const historyVariables: HistoryVariables<CopsTypes> = {
  causality: (past, { self, request, before, after }) => {
    const { seen, causes } = past;
    const call = callOf(self, after);
    if (request?.type === "put")
      return { seen: union(seen, [call]), seenBefore: [], causes: { ...causes, [call]: seen } };
    if (request) return { ...past, seenBefore: [] };
    if (before.operation?.type !== "get" || after.operation !== null) return past;
    return {
      seen: union(seen, after.results.filter(({ version }) => version > 0).map(nameOf)),
      seenBefore: seen,
      causes,
    };
  },
};

/** Returns the writes that causally precede a write, directly or through others. */
function causesOf(write: Entry, { stateOf }: Cluster): readonly Entry[] {
  const direct = (name: string) => clients.flatMap((client) => stateOf(client).causality.causes[name] ?? []);
  const names = new Set(write.version === 0 ? [] : direct(nameOf(write)));
  if (names.size === 0) return [];
  for (const name of names) for (const cause of direct(name)) names.add(cause);
  return servers.flatMap((node) => stateOf(node).entries.filter((entry) => names.has(nameOf(entry))));
}

/** Finds a visible write whose datacentre shows neither one of its causes nor a later version of that key. */
export function findPrematureWrite(run: Cluster) {
  for (const node of servers)
    for (const entry of run.stateOf(node).entries) {
      if (entry !== visibleEntry(run.stateOf(node), entry.key)) continue;
      const missing = causesOf(entry, run).find(
        ({ key, version }) =>
          visibleEntry(run.stateOf(primaryFor(key, isInWestDatacentre(node))), key).version < version,
      );
      if (missing) return { node, entry, missing };
    }
  return undefined;
}

/** Finds a key that the datacentres show differently, although they have the same writes or no more to send. */
export function findDivergence({ stateOf }: Cluster) {
  for (const key of new Set(servers.flatMap((node) => stateOf(node).entries.map((entry) => entry.key)))) {
    const ours = stateOf(primaryFor(key, true));
    const theirs = stateOf(primaryFor(key, false));
    const west = visibleEntry(ours, key);
    const east = visibleEntry(theirs, key);
    if (west.version === east.version) continue;
    const writes = (entries: readonly Entry[]) =>
      union([], entries.filter((entry) => entry.key === key).map(nameOf)).join();
    if (writes(ours.entries) === writes(theirs.entries) || writes([...ours.queue, ...theirs.queue]) === "")
      return { west, east };
  }
  return undefined;
}

/** Finds a client whose last get returned an older version of a key than another of its results depends on. */
export function findInconsistentRead(run: Cluster) {
  for (const client of clients) {
    const { operation, results } = run.stateOf(client);
    const missed = (operation === null && results.length > 1 ? results : [])
      .flatMap((result) => causesOf(result, run))
      .find((cause) => results.some(({ key, version }) => key === cause.key && version < cause.version));
    if (missed) return { client, results, missed };
  }
  return undefined;
}

/** Finds a get that returned an older version than one in its client's causal past (§3). */
export function findStaleGet(run: Cluster) {
  for (const client of clients) {
    const { results, causality } = run.stateOf(client);
    if (causality.seenBefore.length === 0) continue;
    const seen = servers.flatMap((node) =>
      run.stateOf(node).entries.filter((entry) => causality.seenBefore.includes(nameOf(entry))),
    );
    for (const missed of seen.flatMap((entry) => [entry, ...causesOf(entry, run)])) {
      const result = results.find(({ key, version }) => key === missed.key && version < missed.version);
      if (result) return { client, result, missed };
    }
  }
  return undefined;
}

/** Returns the number of writes that both datacentres have committed. */
export function replicatedWriteCount({ stateOf }: Cluster): number {
  const writesAt = (...nodes: string[]) => new Set(nodes.flatMap((node) => stateOf(node).entries.map(nameOf)));
  const east = writesAt("E1", "E2");
  return [...writesAt("W1", "W2")].filter((write) => east.has(write)).length;
}
