// Lloyd, Freedman, Kaminsky and Andersen, “Don't Settle for Eventual” (SOSP 2011), §4.3 to §4.6 and §5.2.
// This is COPS-GT, which keeps old versions and full dependency lists.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  callOf,
  clients,
  type CopsTypes,
  type Dependency,
  type Entry,
  type Here,
  includesVersion,
  isInWestDatacentre,
  nextOperations,
  primaryFor,
  servers,
  sortByVersion,
  type State,
  visibleEntry,
  type Write,
} from "./state";

const clockOf = ({ version }: Dependency) => Math.floor(version / 10);

const retryInterval = 1500;

/** Keeps the retry timer running for as long as anything is unanswered. */
function updateRetryTimer(s: State, here: Here): State {
  const waits = s.queue.length + s.pending.length > 0 || s.operation !== null;
  if (waits && here.settings.retries) here.setTimer("retry", retryInterval);
  else here.clearTimer("retry");
  return s;
}

// §4.3: the client library.

/** A put depends on the whole context. The nearest dependencies are those that no other one implies (§4.3). */
export function dependenciesOf(
  context: readonly (Dependency & Pick<Write, "deps">)[],
): Pick<Write, "deps" | "nearest"> {
  const all = context.flatMap(({ key, version, deps }) => [{ key, version }, ...deps]);
  const deps = sortByVersion(all.filter(({ version }, at) => !includesVersion(all.slice(0, at), version)));
  return {
    deps,
    nearest: deps.filter(({ version }) => !context.some((entry) => includesVersion(entry.deps, version))),
  };
}

function sendOperation(s: State, here: Here): void {
  const west = isInWestDatacentre(here.self);
  for (const read of s.reads) here.send(primaryFor(read.key, west), { type: "GetByVersion", ...read, calls: s.calls });
  if (s.operation?.type !== "put") return;
  const { key, value } = s.operation;
  here.send(primaryFor(key, west), {
    type: "Put",
    write: { key, value, call: callOf(here.self, s), ...dependenciesOf(s.entries) },
  });
}

/** Ends a client's operation, and adds what it has read or written to its context. */
function completeOperation(s: State, entries: readonly Entry[], here: Here): State {
  const fresh = entries.filter(({ version }) => version > 0 && !includesVersion(s.entries, version));
  return updateRetryTimer({ ...s, entries: sortByVersion([...s.entries, ...fresh]), operation: null }, here);
}

// §4.4: writing values.

/** A dep_check waits for the very version that it names. Without the rule, any higher version of the key will do. */
const satisfiesDependency = (s: State, { key, version }: Dependency, here: Here) =>
  here.rules.exactVersion ? includesVersion(s.entries, version) : visibleEntry(s, key).version >= version;

function replicate(entry: Entry, here: Here): void {
  here.send(primaryFor(entry.key, !isInWestDatacentre(here.self)), { type: "PutAfter", entry });
}

function checkDependencies(needs: readonly Dependency[], here: Here): void {
  for (const need of needs)
    here.send(primaryFor(need.key, isInWestDatacentre(here.self)), { type: "DepCheck", ...need });
}

/** Stores a version, and answers the dep_checks that were waiting for it. */
function commitVersion(s: State, entry: Entry, here: Here): State {
  why.commits(entry, visibleEntry(s, entry.key), here);
  const entries = [...s.entries, entry];
  // Last writer wins: a key shows its last entry, and entries are sorted by version number, not by order of arrival.
  const ordered = here.rules.lastWriter ? sortByVersion(entries) : entries;
  const next = { ...s, entries: ordered };

  for (const { from, ...check } of s.blocked)
    if (satisfiesDependency(next, check, here)) here.send(from, { type: "DepOk", ...check });
  return { ...next, blocked: s.blocked.filter((check) => !satisfiesDependency(next, check, here)) };
}

/** Commits and acknowledges the remote writes whose dep_checks have all returned. */
function commitReadyWrites(s: State, here: Here): State {
  let next: State = { ...s, pending: s.pending.filter(({ needs }) => needs.length > 0) };
  for (const { entry } of s.pending.filter(({ needs }) => needs.length === 0)) {
    here.send(primaryFor(entry.key, !isInWestDatacentre(here.self)), {
      type: "Ack",
      key: entry.key,
      version: entry.version,
    });
    next = commitVersion(next, entry, here);
  }
  return updateRetryTimer(next, here);
}

// §4.6: get transactions.

/** For each result, the newest version of its key that another result depends on, if that is newer (Figure 7). */
const versionsToRefetch = (results: readonly Entry[]): Dependency[] =>
  results.flatMap(({ key, version }) => {
    const needed = results.flatMap(({ deps }) => deps.filter((one) => one.key === key && one.version > version));
    return sortByVersion(needed).slice(-1);
  });

export const handlers: Handlers<CopsTypes> = {
  init: () => ({
    entries: [],
    clock: 0,
    queue: [],
    pending: [],
    blocked: [],
    calls: 0,
    operation: null,
    reads: [],
    results: [],
    causality: { seen: [], seenBefore: [], causes: {} },
  }),
  onStart: updateRetryTimer,
  requests: (s, self, { settings }) =>
    clients.includes(self) && s.operation === null ? nextOperations(settings.workload, self, s.calls) : [],
  onRequest: (s, operation, here) => {
    const reads = operation.type === "get" ? operation.keys.map((key) => ({ key, version: 0 })) : [];
    const next = { ...s, calls: s.calls + 1, operation, reads, results: [] };
    sendOperation(next, here);
    return updateRetryTimer(next, here);
  },
  onMessage: {
    /** §4.4: put_after at the local primary, which assigns a version, commits at once and queues the write. */
    Put: (s, { write }, from, here) => {
      const earlier = s.entries.find(({ call }) => call === write.call);
      if (earlier) return here.send(from, { type: "Stored", entry: earlier });
      const clock = Math.max(s.clock, ...write.deps.map(clockOf)) + 1;
      const entry = { ...write, version: 10 * clock + servers.indexOf(here.self) + 1 };
      here.send(from, { type: "Stored", entry });
      replicate(entry, here);
      const next = commitVersion({ ...s, clock, queue: [...s.queue, entry] }, entry, here);
      why.commitsLocally(write, here);
      return updateRetryTimer(next, here);
    },
    Stored: (s, { entry }, _, here) =>
      s.operation !== null && entry.call === callOf(here.self, s) ? completeOperation(s, [entry], here) : s,
    /** §4.4: put_after from the other datacentre. */
    PutAfter: (s, { entry }, from, here) => {
      const { key, version } = entry;
      if (includesVersion(s.entries, version)) return here.send(from, { type: "Ack", key, version });
      if (s.pending.some((one) => one.entry.version === version)) return;
      // A write from another datacentre is committed only after a dep_check has found each of its nearest dependencies
      // here.
      const needs = here.rules.depCheck ? entry.nearest : [];
      if (needs.length > 0) why.checksDependencies(here);
      checkDependencies(needs, here);

      const pending = [...s.pending, { entry, needs }].sort((a, b) => a.entry.version - b.entry.version);
      return commitReadyWrites({ ...s, pending, clock: Math.max(s.clock, clockOf(entry)) }, here);
    },
    /** §4.4: dep_check, which blocks until the version has been written. */
    DepCheck: (s, { key, version }, from, here) => {
      why.checksVersion(here);
      if (satisfiesDependency(s, { key, version }, here)) return here.send(from, { type: "DepOk", key, version });
      if (s.blocked.some((one) => one.version === version && one.from === from)) return;
      return { ...s, blocked: sortByVersion([...s.blocked, { key, version, from }]) };
    },
    DepOk: (s, { version }, _, here) => {
      const pending = s.pending.map(({ entry, needs }) => ({
        entry,
        needs: needs.filter((one) => one.version !== version),
      }));
      return commitReadyWrites({ ...s, pending }, here);
    },
    Ack: (s, { version }, _, here) =>
      updateRetryTimer({ ...s, queue: s.queue.filter((one) => one.version !== version) }, here),
    /** §4.5: get_by_version, where version 0 asks for the latest. */
    GetByVersion: (s, { key, version, calls }, from, here) => {
      const entry = version === 0 ? visibleEntry(s, key) : s.entries.find((one) => one.version === version);
      if (entry) here.send(from, { type: "Value", entry, asked: version, calls });
    },
    /** §4.6, Figure 7: get_trans, which takes at most two rounds. */
    Value: (s, { entry, asked, calls }, _, here) => {
      const reads = s.reads.filter(({ key, version }) => key !== entry.key || version !== asked);
      if (calls !== s.calls || reads.length === s.reads.length) return;
      const results = sortByVersion([...s.results.filter(({ key }) => key !== entry.key), entry]);
      if (reads.length > 0) return { ...s, reads, results };
      const isFirstRound = asked === 0;
      // If one result depends on a newer version of another, a second round fetches that version. Without the rule, the
      // client returns the first results.
      const toRefetch = here.rules.secondRound && isFirstRound ? versionsToRefetch(results) : [];
      const next = { ...s, reads: toRefetch, results };
      if (toRefetch.length === 0) return completeOperation(next, results, here);

      why.refetches(here);
      sendOperation(next, here);
      return updateRetryTimer(next, here);
    },
  },
  onTimer: (s, _, here) => {
    for (const entry of s.queue) replicate(entry, here);
    for (const { needs } of s.pending) checkDependencies(needs, here);
    sendOperation(s, here);
    return updateRetryTimer(s, here);
  },
};
