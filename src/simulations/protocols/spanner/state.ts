// A Spanner replica's state, messages and queries: Corbett et al., "Spanner: Google's Globally-Distributed
// Database" (OSDI 2012). Groups A and B hold one row each and have one replica per zone; A1 and B1 are in the first
// zone. Times are in milliseconds.
import {
  type Context,
  type Latency,
  type LeasePeriod,
  type NodeId,
  type PhraseFragment,
  regionalLatency,
  valueRef,
  type View,
  type World,
} from "../lab-kit";

/**
 * A transaction in a group's log. Until it is applied, `at` is a participant's prepare timestamp, or a commit timestamp
 * that the coordinator is still waiting out.
 */
export interface Entry {
  readonly id: string;
  readonly at: number;
  readonly applied: boolean;
  readonly coordinator: NodeId;
  /** The other group's participant. Set only at the coordinator. */
  readonly participant: NodeId | null;
  /** The timestamp of the version that the transaction read here; null for a blind write. */
  readonly read: number | null;
}

/** A timestamp that a leader has assigned, and the ballot in which it did. */
type Stamp = Pick<Entry, "id" | "at"> & Pick<Log, "ballot">;

/** The state that a group replicates with Paxos. Logs are ordered by ballot, then by version. */
export interface Log {
  readonly ballot: number;
  readonly version: number;
  readonly entries: readonly Entry[];
  /** The timestamp at which the new schema takes effect. */
  readonly schema: number | null;
  /** MinNextTS: every future transaction gets a later timestamp (§4.2.4). */
  readonly passed: number;
}

/** The transaction that a leader is committing. It holds the row's lock. */
export type PendingCommit =
  /** `earliest` is the Start rule's lower bound, and `at` the commit timestamp once it is chosen. */
  | {
      readonly kind: "coordinate";
      readonly id: string;
      readonly participant: NodeId | null;
      readonly read: number | null;
      /** The version that the transaction read at the participant, for resending the prepare request. */
      readonly participantRead?: number;
      readonly latest: number;
      readonly at: number | null;
    }
  | { readonly kind: "take part"; readonly id: string; readonly coordinator: NodeId; readonly told: boolean };

/** A read-write transaction's lock or lock request. `since` is its start time by its origin's clock. */
export interface RowLock {
  readonly id: string;
  readonly client: NodeId;
  readonly since: number;
}

export interface Read {
  readonly id: string;
  readonly reader: NodeId;
  readonly at: number;
}

export interface SpannerReplica {
  /** The clock's offset from true time, which the replica itself does not know. */
  readonly ahead: number;
  /** The replica's region, if the group is spread around the world. */
  readonly home: string | null;
  readonly ballot: number;
  /** The replica's lease vote. It votes for no other leader before `until`. */
  readonly vote: { readonly to: NodeId; readonly until: number };
  readonly lease: { readonly from: number; readonly to: number } | null;
  /** A lease renewal in progress: TT.now().earliest when it was requested, and the votes so far. */
  readonly extension: { readonly asked: number; readonly votes: readonly NodeId[] } | null;
  readonly log: Log;
  /** The replicas that have the latest log or, during an election, have voted for this one. */
  readonly agreed: readonly NodeId[];
  readonly task: PendingCommit | null;
  /** At a leader, the read-write transaction that holds the row's lock. */
  readonly holder: RowLock | null;
  readonly queue: readonly RowLock[];
  /** A read-write transaction that began here and is still reading, with the versions found in each group. */
  readonly open: { readonly id: string; readonly found: Readonly<Record<string, number>> } | null;
  /** A read-only transaction that began here, with the versions found in each group. */
  readonly reading: {
    readonly id: string;
    readonly at: number;
    readonly found: Readonly<Record<string, number>>;
  } | null;
  /** Reads that are blocked here until safe time reaches their timestamp. */
  readonly waiting: readonly Read[];
  /** The number of retry timeouts so far. Absent until the first. */
  readonly retries?: number;
  /** The ballot whose leader this replica is trying to replace. Absent until it first tries. */
  readonly replacing?: number | null;
  readonly done: Readonly<Record<"writes" | "reads" | "bids" | "schemas" | "updates" | "extensions", number>>;
  // History variables.
  /** The latest period, in true time, for which this replica may act as leader. */
  readonly led: LeasePeriod | null;
  /** The latest election that this replica won with a lease that had already ended, and the true time of it. */
  readonly wonLate: { readonly ballot: number; readonly at: number } | null;
  /** For each read-write transaction that has read the row here, the last write that it took into account, if any. */
  readonly served: Readonly<Record<string, string | null>>;
  /** The first and last timestamps that this replica has assigned in each ballot, and any that are out of order. */
  readonly assigned: readonly Stamp[];
}

export type Message =
  | { readonly type: "accept"; readonly log: Log; readonly asked: number }
  | { readonly type: "accepted"; readonly ballot: number; readonly version: number; readonly asked: number }
  | { readonly type: "lease request"; readonly ballot: number; readonly asked: number }
  | { readonly type: "lease vote"; readonly ballot: number; readonly asked: number; readonly log: Log }
  /** The failure detector's report that the sender has crashed as the leader or candidate of this ballot. */
  | { readonly type: "leader down"; readonly ballot: number }
  | { readonly type: "lock"; readonly lock: RowLock }
  /** `wounded`: the transaction has lost its lock. `release`: it gives up its lock or its place in the queue. */
  | { readonly type: "wounded" | "release"; readonly id: string }
  | { readonly type: "prepare"; readonly id: string; readonly coordinator: NodeId; readonly read: number | null }
  | { readonly type: "prepared"; readonly id: string; readonly at: number }
  /** `at` is null for an abort. */
  | { readonly type: "commit"; readonly id: string; readonly at: number | null }
  | { readonly type: "busy"; readonly id: string }
  | { readonly type: "read"; readonly id: string; readonly at: number }
  | { readonly type: "found"; readonly id: string; readonly at: number }
  /** Asks the leader to advance safe time, so that a follower can serve a read. */
  | { readonly type: "pass"; readonly at: number }
  | { readonly type: "schema"; readonly at: number };

/**
 * User actions: a blind write, a read-write transaction ("update"), a read-only transaction ("read"), a snapshot read,
 * an election ("lead") or a schema change.
 */
export type Request =
  | { readonly type: "write"; readonly groups: "A" | "B" | "A and B" }
  | { readonly type: "update" | "read" | "snapshot" | "lead" | "schema" };

type Settings = {
  readonly groups: number;
  readonly epsilon: number;
  readonly error: number;
  readonly lease: number;
  readonly distance: "near" | "far" | "world";
  readonly past: number;
  readonly writes: number;
  readonly reads: number;
  readonly bids: number;
  readonly schemas: number;
  readonly updates: number;
  readonly extensions: number;
  readonly retries: number;
  readonly elections: boolean;
  readonly outbids: boolean;
  readonly ownCounter: boolean;
  readonly shows: "groups" | "privacy" | "move" | "replicas";
};
/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "start" | "wait" | "monotonic" | "locks" | "older" | "leases" | "safe" | "bound";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals =
  | "hideInWait"
  | "readAtLatest"
  | "woundYounger"
  | "afterPrepare"
  | "waitOutError"
  | "participantWaits"
  | "earlierOnly";

export interface SpannerTypes {
  readonly state: SpannerReplica;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: Settings;
  readonly projection: Pick<SpannerReplica, "led" | "wonLate" | "served" | "assigned" | "log" | "holder" | "queue"> & {
    readonly group: string;
  };
  readonly nodeSetting: "machines";
}
/** A handler's context: the current node, the run's setup, and effects such as `send` (`Context` in the lab kit). */
export type Here = Context<SpannerTypes>;
export type SpannerWorld = World<SpannerTypes>;

export const groupOf = (replica: NodeId): string => replica.slice(0, 1);

export const groupPeers = ({ self, peers }: Pick<Here, "self" | "peers">): readonly NodeId[] =>
  peers.filter((peer) => groupOf(peer) === groupOf(self));

/** Returns the other group's initial leader, which forwards requests if it no longer leads. */
export const otherGroupLeader = ({ self, nodes }: Pick<Here, "self" | "nodes">): NodeId | null =>
  nodes.find((node) => groupOf(node) !== groupOf(self)) ?? null;

export const isMajority = (agreed: readonly NodeId[], here: Here): boolean =>
  agreed.length * 2 > groupPeers(here).length + 1;

/** The lock table is not replicated, so a new leader knows only the locks of prepared transactions. */
export const emptyLockTable = { task: null, holder: null, queue: [] } as const;

/** Whether the replica holds a lease that covers `time`. */
export const holdsLease = ({ lease, vote }: SpannerReplica, self: NodeId, time = 0): boolean =>
  lease !== null && vote.to === self && time < lease.to;

export const membersOf = (group: string, { states }: SpannerWorld): readonly NodeId[] =>
  Object.keys(states).filter((id) => groupOf(id) === group);

/** Returns the replica with the group's latest lease, even if it is down or the lease has expired. */
export const leaderOf = (group: string, world: SpannerWorld): NodeId | undefined =>
  membersOf(group, world)
    .filter((id) => holdsLease(world.stateOf(id), id))
    .sort((a, b) => world.stateOf(b).ballot - world.stateOf(a).ballot)[0];

/** Whether the row is locked. A group processes one transaction at a time. */
export const isLocked = ({ task, holder, log }: SpannerReplica): boolean =>
  task !== null || holder !== null || log.entries.some(({ applied }) => !applied);

/** Returns the latest of the times, rounded up because timestamps are integers. */
export const maxTimestamp = (...times: readonly number[]): number => Math.ceil(Math.max(...times));

/** Whether leaders number their writes without a clock, as they do only in older saved runs without the Start rule. */
export const ignoresClock = ({ rules, settings }: Pick<Here, "rules" | "settings">): boolean =>
  !rules.start && settings.ownCounter;

/** Returns the start of the TrueTime interval that ends at `latest`, which a leader takes without the Start rule. */
export const startOfInterval = (latest: number, run: Pick<Here, "rules" | "settings">): number =>
  ignoresClock(run) ? 0 : latest - 2 * run.settings.epsilon;

export type Task<K extends string> = Extract<NonNullable<SpannerReplica["task"]>, { readonly kind: K }>;

export const isOlder = (one: RowLock, other: RowLock): boolean =>
  one.since < other.since || (one.since === other.since && one.id < other.id);

// The zones of a group's replicas, and the latencies between them.

/** One region per zone. Nearby regions come late in the list, so that even a small group spans the world. */
const zoneRegions = [
  "Virginia",
  "Ireland",
  "Singapore",
  "São Paulo",
  "Sydney",
  "Oregon",
  "Frankfurt",
  "Tokyo",
  "Mumbai",
  "Ohio",
  "London",
  "Seoul",
  "Canada",
  "Paris",
  "California",
] as const;

export const zoneCount = zoneRegions.length;
export const replicaNames = ["A", "B"].flatMap((group) => zoneRegions.map((_, at) => `${group}${at + 1}`));

export const zoneOf = (replica: string): string => zoneRegions[Number(replica.slice(1)) - 1] ?? "";

export const latencyOptions: Readonly<Record<"near" | "far" | "world", Latency>> = {
  near: [0.5, 1],
  far: [20, 40],
  world: regionalLatency(Object.fromEntries(replicaNames.map((replica) => [replica, zoneOf(replica)]))),
};

// The clients and their transactions, as the user sees them.

/** A transaction's id names its origin: A1.2 is the second write at A1. */
export const originOf = (id: string): NodeId => id.split(".")[0] ?? id;

/** Returns the person who uses a group, given the id of the group or of one of its replicas or transactions. */
export const clientOf = (id: string): string => (groupOf(id) === "A" ? "Ann" : "Ben");

/** A1.1 is “Ann's write”, B1.u2 is “Ben's transaction #2”, and A2.r1 is “Ann's read via A2”. */
export function transactionName(id: string): string {
  const [, zone, letter, nth] = /(\d+)\.([ru]?)(\d+)/.exec(id) ?? [];
  const kind = letter === "r" ? "read" : letter === "u" ? "transaction" : "write";
  return `${clientOf(id)}'s ${kind}${nth === "1" ? "" : ` #${nth}`}${zone === "1" ? "" : ` via ${originOf(id)}`}`;
}

export const transactionRef = (id: string): PhraseFragment => valueRef(transactionName(id), clientOf(id));

// Reads the phases of recent transactions from a run.

/** All times are true times, except `timestamp`. A phase that has not been reached is absent. */
export interface Transaction {
  readonly id: string;
  readonly node: NodeId;
  readonly isRead: boolean;
  readonly invokedAt: number;
  /** The middle of the coordinator's TT.now() when the client asked. */
  readonly clock: number;
  readonly timestamp?: number;
  readonly chosen?: number;
  readonly replicated?: number;
  readonly repliedAt?: number;
  /** The middle of TT.now() when the client got its reply. */
  readonly clockAtReply?: number;
  readonly aborted?: boolean;
  /** When its node crashed, if it had yet to reply. */
  readonly interruptedAt?: number;
}

/** The number of steps searched, which bounds the cost for long runs. */
const LOOKBACK = 400;

export function recentTransactions({
  steps,
  nodes,
}: Pick<View<SpannerTypes>, "steps" | "nodes">): readonly Transaction[] {
  const found = new Map<string, Transaction>();
  for (const { kind, at, clock = at, node = "", recorded, states } of steps.slice(-LOOKBACK)) {
    const machine = states[node];
    if (!machine) continue;
    const update = (id: string | undefined, phases: Partial<Transaction>): void => {
      const transaction = found.get(id ?? "");
      if (transaction?.node === node) found.set(transaction.id, { ...phases, ...transaction });
    };
    for (const event of recorded) {
      if (event.type !== "call") continue;
      const isRead = event.kind === "read";
      found.set(event.client, {
        id: event.client,
        node,
        isRead,
        invokedAt: at,
        clock: clock + machine.ahead,
        ...(isRead && { timestamp: Number(event.input) }),
      });
    }
    if (kind === "crash")
      for (const { id, repliedAt } of found.values()) if (repliedAt === undefined) update(id, { interruptedAt: at });
    const entry = machine.log.entries.at(-1);
    if (entry) {
      const replicas = nodes.filter((other) => groupOf(other) === groupOf(node)).length;
      const isReplicated = entry.applied || machine.agreed.length * 2 > replicas;
      update(entry.id, { timestamp: entry.at, chosen: at, ...(isReplicated && { replicated: at }) });
    }
    for (const event of recorded)
      if (event.type === "answer")
        update(event.client, { repliedAt: at, clockAtReply: clock + machine.ahead, aborted: event.output === null });
  }
  return [...found.values()];
}

export type Of<T extends Message["type"]> = Extract<Message, { readonly type: T }>;

/** TT.now(): an interval that contains true time as long as the clock's error is at most ε. */
export function trueTime(
  { ahead }: SpannerReplica,
  { now, settings: { epsilon } }: Here,
): { readonly earliest: number; readonly latest: number } {
  return { earliest: now + ahead - epsilon, latest: now + ahead + epsilon };
}

/** TT.after(t): whether the time has certainly passed. */
export const hasCertainlyPassed = (replica: SpannerReplica, time: number, here: Here): boolean =>
  trueTime(replica, here).earliest > time;

/** Recovers the transaction in progress from the log. */
export function recoverTask({ log }: SpannerReplica, self: NodeId): SpannerReplica["task"] {
  const entry = log.entries.find(({ applied }) => !applied);
  if (!entry) return null;
  const { id, at, coordinator, participant, read } = entry;
  if (groupOf(coordinator) !== groupOf(self)) return { kind: "take part", id, coordinator, told: false };
  return { kind: "coordinate", id, participant, read, latest: at, at };
}

/**
 * Advances safe time, so that every future transaction gets a later timestamp (§4.2.4). Returns undefined if that takes
 * a lease that this replica does not hold.
 */
export function advanceSafeTime(replica: SpannerReplica, time: number, self: NodeId): SpannerReplica | undefined {
  if (time <= replica.log.passed) return replica;
  return holdsLease(replica, self, time) ? { ...replica, log: { ...replica.log, passed: time } } : undefined;
}

/** Returns the timestamp of the version that a read at `time` sees, or 0 if there is none. */
export const visibleVersionAt = ({ log }: SpannerReplica, time: number): number =>
  Math.max(0, ...log.entries.flatMap(({ at, applied }) => (applied && at <= time ? [at] : [])));
