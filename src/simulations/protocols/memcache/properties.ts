// What leases, invalidations and remote markers achieve (§3.2.1, §4.1, §5), and the history that shows it.
import type { Assumption, ClientEvent, HistoryVariables, Run, Snapshot } from "../lab-kit";
import { logPosition, type MemcacheTypes, type State, versionOf, webServers } from "./state";

type Cluster = Run<MemcacheTypes> & Snapshot<MemcacheTypes>;

export const historyVariables: HistoryVariables<MemcacheTypes> = {
  queried: (past = [], { after: { token }, sent }) =>
    token !== null && !past.includes(token) && sent.some(({ message }) => message.type === "Select")
      ? [...past, token]
      : past,
  ownWrites: (past, { kind, before, after, message }) => {
    if (!past || kind === "crash" || before.phase === "idle" || after.phase !== "idle") return past;
    if (before.phase === "update" || before.phase === "delete")
      return { ...past, completed: [...past.completed, after.version ?? 1] };
    const read = message?.type === "Row" || message?.type === "Hit" ? after.seen : null;
    if (read === null) return past;
    const writes = past.completed.filter((version) => version > versionOf(read));
    return writes.length > 0 ? { ...past, missed: { writes, read } } : past;
  },
  orphaned: (past, { kind, before }) => (kind === "crash" && before.phase === "delete" ? before.id : past),
  deletes: (past, { message, from = "" }) =>
    past && (message?.type === "Delete" || message?.type === "Put") && message.id > (past[from] ?? -1)
      ? { ...past, [from]: message.id }
      : past,
  // As §5 admits, a crash or an earlier write's delete can remove a marker that is still needed.
  markers: (past, { kind, message }) => {
    if (!past) return past;
    if (message?.type === "Mark") {
      const { version = 1 } = message;
      const isNew = version > past.replicated && !past.needed.includes(version);
      return isNew ? { ...past, needed: [...past.needed, version] } : past;
    }
    if (kind !== "crash" && message?.type !== "Delete") return past;
    const replicated = Math.max(past.replicated, message?.type === "Delete" ? message.id + 1 : 0);
    return { needed: [], lost: [...past.lost, ...past.needed.filter((version) => version > replicated)], replicated };
  },
};

/** Returns whether the database has committed a web server's latest write. */
const isCommitted = (writer: string, { writes, version = 1 }: State, { committed, value }: State): boolean =>
  writes === undefined ? versionOf(value) >= version : committed?.[writer]?.write === writes;

/**
 * Returns the nodes whose invalidation has yet to reach Cache. Whether its acknowledgement has come back is beside the
 * point, and deletes that are bound for Gutter or the regional pool cannot repair Cache. A write counts only once it
 * has committed, and replication only if the replica will send a delete.
 */
export function invalidators({ states, stateOf, rules }: Cluster): readonly State[] {
  const { deletes = {} } = stateOf("Cache");
  const isOnItsWay = (from: string, id: number): boolean => (deletes[from] ?? -1) < id;
  return Object.entries(states).flatMap(([node, s]) =>
    (s.phase === "update" && rules.ownDelete && isCommitted(node, s, stateOf("DB"))) ||
    (s.phase === "delete" && isOnItsWay(node, s.id)) ||
    (s.pending.includes("Cache") && isOnItsWay(node, logPosition(s))) ||
    (s.pending.includes("Replica") && rules.mcsqueal && stateOf("Replica").value !== s.value)
      ? [s]
      : [],
  );
}

/** Whether a web server crashed after sending an invalidation that may still reach Cache. */
export const hasOrphanedDelete = ({ stateOf }: Cluster): boolean =>
  webServers.some((node) => (stateOf("Cache").deletes?.[node] ?? -1) < (stateOf(node).orphaned ?? -1));

/** A crash empties Cache, although its state shows that only after the restart. */
export function isStale({ stateOf, down }: Cluster): boolean {
  const { value } = stateOf("Cache");
  return !down.includes("Cache") && value !== null && value !== stateOf("DB").value;
}

export function findMissedWrite({ stateOf }: Cluster) {
  for (const writer of webServers) {
    const missed = stateOf(writer).ownWrites?.missed;
    const wrote = missed?.writes.at(-1);
    if (missed && wrote !== undefined) return { writer, wrote, read: missed.read };
  }
  return undefined;
}

/** Whether every read returned the last write that had completed when it began, or a later one. */
export function areReadsCurrent(events: readonly ClientEvent[]): boolean {
  const written: unknown[] = [null];
  const open = new Map<string, { readonly write?: number; readonly oldest?: number }>();
  let completed = 0;
  for (const event of events) {
    if (event.type === "call")
      open.set(event.client, event.kind === "write" ? { write: written.push(event.input) - 1 } : { oldest: completed });
    else {
      const { write = completed, oldest } = open.get(event.client) ?? {};
      if (oldest !== undefined && !written.includes(event.output, oldest)) return false;
      completed = write;
    }
  }
  return true;
}

const lostMarkers = ({ states }: Snapshot<MemcacheTypes>): number => states["Pool"]?.markers?.lost.length ?? 0;

export const assumptions: Readonly<Record<string, Assumption<MemcacheTypes>>> = {
  answered: {
    that: "no web server gives up on Cache or the regional pool",
    excludes: ["timer"],
    when: ({ node = "", previous }) => ["get", "mark", "delete"].includes(previous.stateOf(node).phase),
    invariants: ["ownWrite", "current"],
  },
  marker: {
    that: "a remote marker stays until its write has been replicated",
    section: "§5",
    excludes: ["crash", "deliver"],
    when: (step) => lostMarkers(step) > lostMarkers(step.previous),
    invariants: ["ownWrite"],
  },
};
