// The guarantees of GFS (§2.7.1, §3.1), and the history that they are judged on.
import {
  type Assumption,
  type ClientEvent,
  type HistoryVariables,
  leasesOverlap,
  type Run,
  type Snapshot,
  trackLease,
  type Value,
} from "../lab-kit";
import { type GfsTypes, isChunkserver, recordOf } from "./state";

type Cluster = Run<GfsTypes> & Snapshot<GfsTypes>;

export const historyVariables: HistoryVariables<GfsTypes> = {
  // A duplicated request is appended twice, and its client is told of both offsets.
  succeeded: (past, { self, before, after: { attempt, offset } }) =>
    offset !== null && offset !== before.offset
      ? [...past, { record: recordOf(self, attempt), offset, attempt }]
      : past,
  ordered: (past, { message, from = "", sent }) => {
    const [offset] = sent.flatMap(({ message: one }) =>
      one.type === "Apply" || one.type === "Success" ? one.offset : [],
    );
    if (message?.type !== "Write" || offset === undefined) return past;
    return { ...past, [offset]: { client: from, attempt: message.attempt, version: message.version } };
  },
  // A new version number revokes the lease. A crash does not, although the chunkserver forgets it.
  leased: (past, { before, after, time }) => {
    const expiry = after.version > before.version ? null : (after.lease?.until ?? past?.expiry ?? null);
    const period = trackLease(past, time, expiry ?? "released");
    return !period || (period === past && expiry === past.expiry) ? past : { ...period, expiry };
  },
};

/** Returns the replicas that the master lists, and those that it would list again after a crash. */
export function currentReplicas(run: Snapshot<GfsTypes>): readonly string[] {
  const { replicas, version } = run.stateOf("Master");
  return Object.keys(run.states).filter(
    (id) => isChunkserver(id) && (replicas.includes(id) || run.stateOf(id).version >= version),
  );
}

export function findMissingRecord(run: Snapshot<GfsTypes>) {
  for (const [client, { succeeded }] of Object.entries(run.states))
    for (const { record, offset } of succeeded) {
      const replica = currentReplicas(run).find((id) => run.stateOf(id).chunk[offset] !== record);
      if (replica) return { client, record, offset, replica };
    }
  return undefined;
}

/** Returns whether the master has rejected every replica, apart from any that is down with an older version. */
export function isEveryReplicaStale({ nodes, down, stateOf }: Cluster): boolean {
  const { replicas, spares, version } = stateOf("Master");
  if (down.includes("Master") || replicas.length > 0) return false;
  return nodes
    .filter((id) => isChunkserver(id) && stateOf(id).version > 0)
    .every((id) => spares.includes(id) || (down.includes(id) && stateOf(id).version < version));
}

export const rivalPrimaries = ({ nodes, stateOf }: Cluster): readonly string[] =>
  nodes.filter((a) => nodes.some((b) => a !== b && leasesOverlap(stateOf(a).leased, stateOf(b).leased)));

/** Finds an offset at which two current replicas differ, although the last mutation there has succeeded (§2.7.1). */
export function findDifferentReplicas(run: Cluster) {
  const mutations = Object.values(run.states).flatMap(({ ordered }) => Object.entries(ordered));
  for (const [at, { client, attempt, version }] of mutations) {
    const offset = Number(at);
    if (mutations.some(([other, later]) => other === at && later.version > version)) continue;
    if (!run.stateOf(client).succeeded.some((one) => one.attempt === attempt && one.offset === offset)) continue;
    // Neighbours are compared, so that the picture's line between the two crosses no other replica.
    const replicas = currentReplicas(run);
    for (const [nth, other] of replicas.entries()) {
      const first = replicas[nth - 1] ?? other;
      if (run.stateOf(other).chunk[offset] !== run.stateOf(first).chunk[offset]) return { first, other, offset };
    }
  }
  return undefined;
}

/** Finds an append that a client's first read missed. Later reads may use cached locations, and be stale (§2.7.1). */
export function findUnreadRecord(events: readonly ClientEvent[]): Value | undefined {
  const appended: (readonly [record: Value, offset: number])[] = [];
  const records = new Map<string, Value>();
  const owed = new Map<string, typeof appended>();
  for (const event of events) {
    const { client } = event;
    if (event.type === "call") {
      if (event.kind === "append") records.set(client, event.input);
      if (event.kind === "read") owed.set(client, owed.has(client) ? [] : [...appended]);
    } else if (records.has(client)) appended.push([records.get(client) ?? null, Number(event.output)]);
    else {
      const chunk = event.output as readonly Value[];
      const unread = owed.get(client)?.find(([record, offset]) => chunk[offset] !== record);
      if (unread) return unread[0];
    }
  }
  return undefined;
}

export const assumptions: Readonly<Record<string, Assumption<GfsTypes>>> = {
  once: { that: "no message is duplicated", excludes: ["duplicate"] },
  clocks: { that: "all clocks agree", excludes: ["clock"], invariants: ["onePrimary"] },
};
