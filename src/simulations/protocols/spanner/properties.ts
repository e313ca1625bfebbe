// Spanner's guarantees, checked against the client history: external consistency and complete snapshots (§4.1).
import { type Assumption, type ClientEvent, type HistoryVariables, type LocalStep, trackLease } from "../lab-kit";
import { type Entry, groupOf, holdsLease, type SpannerReplica, type SpannerTypes, type SpannerWorld } from "./state";

export interface CompletedOperation {
  readonly client: string;
  readonly at: number;
  /** A write has the groups that it wrote to. A read has the timestamp of the version that it found in each group. */
  readonly groups?: string;
  readonly found?: Readonly<Record<string, number>>;
  /** The write with the highest timestamp among those that had completed when this operation began. */
  readonly after: CompletedOperation | undefined;
  /** The positions of its call and its answer among the client events. */
  readonly began: number;
  readonly ended: number;
}

/** Returns the committed transactions and answered reads, in order of completion. */
export function completedOperations(events: readonly ClientEvent[]): readonly CompletedOperation[] {
  const completed: CompletedOperation[] = [];
  const calls = new Map<
    string,
    {
      readonly event: ClientEvent & { readonly type: "call" };
      readonly after: CompletedOperation | undefined;
      readonly began: number;
    }
  >();
  let latest: CompletedOperation | undefined;
  for (const [position, event] of events.entries()) {
    if (event.type === "call") {
      calls.set(event.client, { event, after: latest, began: position });
      continue;
    }
    const { client, output } = event;
    const call = calls.get(client);
    // A null response means that the transaction aborted.
    if (!call || output === null) continue;
    const {
      event: { kind, input, object },
      after,
      began,
    } = call;
    if (kind === "read") {
      completed.push({
        client,
        at: Number(input),
        found: output as Readonly<Record<string, number>>,
        after: object === "snapshot" ? undefined : after,
        began,
        ended: position,
      });
      continue;
    }
    const one: CompletedOperation = {
      client,
      at: Number(output),
      groups: String(input),
      after,
      began,
      ended: position,
    };
    completed.push(one);
    if (!latest || one.at > latest.at) latest = one;
  }
  return completed;
}

/** Returns the client events behind a world's operations, in order. */
export const clientEventsIn = ({ operations }: SpannerWorld): readonly ClientEvent[] =>
  operations
    .flatMap(({ process: client, object, kind, input, output = null, invoked, returned }) => [
      [invoked, { type: "call", client, object, kind: kind === "read" ? kind : "write", input }] as const,
      ...(returned === undefined ? [] : [[returned, { type: "answer", client, output }] as const]),
    ])
    .sort(([a], [b]) => a - b)
    .map(([, event]) => event);

/**
 * Whether an operation violates external consistency. A read may share the timestamp of an earlier write, but a write
 * may not.
 */
export const hasInvertedTimestamp = ({ at, after, groups }: CompletedOperation): boolean =>
  after !== undefined && (groups === undefined ? at < after.at : at <= after.at);

/** Returns a group in which the read should have seen the write but did not. */
export const groupOfMissedWrite = (read: CompletedOperation, write: CompletedOperation): string | undefined =>
  Object.keys(read.found ?? {}).find(
    (group) =>
      write.groups?.includes(group) &&
      write.at <= read.at &&
      ((read.found?.[group] ?? 0) < write.at || read.ended < write.began),
  );

export const isExternallyConsistent = (events: readonly ClientEvent[]): boolean =>
  !completedOperations(events).some(hasInvertedTimestamp);

export function readsSeeEarlierWrites(events: readonly ClientEvent[]): boolean {
  const completed = completedOperations(events);
  return !completed.some((read) => completed.some((write) => groupOfMissedWrite(read, write) !== undefined));
}

/**
 * Finds a read that returned a version from after its timestamp, or one that no transaction committed. The second is
 * known only once every write that began before the read ended has been answered.
 */
export function findPhantomVersion(events: readonly ClientEvent[]) {
  const completed = completedOperations(events);
  const isOpen = (event: ClientEvent): boolean =>
    event.type === "call" &&
    event.kind !== "read" &&
    !events.some(({ type, client }) => type === "answer" && client === event.client);
  for (const read of completed)
    for (const [group, at] of Object.entries(read.found ?? {})) {
      // An empty row has version 0, even for a read whose timestamp a wrong clock has put below that.
      if (at === 0) continue;
      const isCommitted = completed.some((write) => write.at === at && write.groups?.includes(group));
      if (at > read.at || (!isCommitted && !events.slice(0, read.ended).some(isOpen))) return { read, group, at };
    }
  return undefined;
}

/** Finds a read-only transaction that saw an older version than a read that had ended before it began. */
export function findVanishedWrite(events: readonly ClientEvent[]) {
  const reads = completedOperations(events).filter(({ found }) => found);
  const isCurrent = ({ began }: CompletedOperation): boolean => {
    const call = events[began];
    return call?.type === "call" && call.object !== "snapshot";
  };
  for (const second of reads.filter(isCurrent))
    for (const first of reads.filter(({ ended }) => ended < second.began))
      for (const [group, at] of Object.entries(first.found ?? {}))
        if ((second.found?.[group] ?? 0) < at) return { first, second, group, at };
  return undefined;
}

interface Replicas {
  readonly states: Readonly<Record<string, Pick<SpannerReplica, "log" | "served" | "assigned">>>;
}

/** A transaction that is prepared again may be given the same timestamp, but not an earlier one. */
const isOutOfOrder = (first: Pick<Entry, "id" | "at">, second: Pick<Entry, "id" | "at">): boolean =>
  second.at < first.at || (second.at === first.at && first.id !== second.id);

/** Finds two consecutive entries of a replica's log whose timestamps do not increase. */
function findDecreaseInLog({ states }: Replicas) {
  for (const [id, { log }] of Object.entries(states))
    for (let index = 1; index < log.entries.length; index++) {
      const first = log.entries[index - 1];
      const second = log.entries[index];
      if (first && second && second.at <= first.at) return { id, group: groupOf(id), first, second };
    }
  return undefined;
}

/** Finds a transaction that has committed too early for a participant's log, although the participant has not heard. */
function findEarlyCommit({ states }: Replicas) {
  for (const [id, { log }] of Object.entries(states)) {
    const first = log.entries.at(-2);
    const prepared = log.entries.at(-1);
    if (!first || !prepared || prepared.applied) continue;
    for (const other of Object.values(states)) {
      const second = other.log.entries.find((entry) => entry.applied && entry.id === prepared.id);
      if (second && second.at <= first.at) return { id, group: groupOf(id), first, second };
    }
  }
  return undefined;
}

/** Finds two timestamps that a group assigned out of order, even if the first transaction has since aborted. */
export function findDecreasingEntries(run: Replicas) {
  const logged = findDecreaseInLog(run) ?? findEarlyCommit(run);
  if (logged) return logged;
  for (const [id, { assigned }] of Object.entries(run.states))
    for (const [index, second] of assigned.entries()) {
      const first = assigned[index - 1];
      if (first && isOutOfOrder(first, second)) return { id, group: groupOf(id), first, second };
    }
  return findDecreaseAcrossLeaders(run);
}

/** Finds a timestamp that is no later than one from an earlier leader, which may never have reached the same log. */
function findDecreaseAcrossLeaders({ states }: Replicas) {
  const stamps = Object.entries(states).flatMap(([id, { assigned }]) => assigned.map((stamp) => ({ id, stamp })));
  for (const { id, stamp: second } of stamps)
    for (const { id: predecessor, stamp: first } of stamps)
      if (groupOf(id) === groupOf(predecessor) && first.ballot < second.ballot && isOutOfOrder(first, second))
        return { id, group: groupOf(id), first, second, predecessor };
  return undefined;
}

/**
 * Whether no two versions of a row share a timestamp, which is all that a read returns of them. A commit timestamp
 * counts for the participant's row too, whether or not the participant has heard of it.
 */
export function areVersionsDistinct(all: readonly SpannerTypes["projection"][]): boolean {
  const writers = new Map<string, string>();
  for (const { group, log } of all)
    for (const { id, at, applied, participant } of log.entries)
      for (const row of [...(applied ? [group] : []), ...(participant === null ? [] : [groupOf(participant)])]) {
        const version = `${row} ${at}`;
        if ((writers.get(version) ?? id) !== id) return false;
        writers.set(version, id);
      }
  return true;
}

/**
 * Finds a committed transaction, `second`, and another write, `first`, that directly follows a version that it read.
 * `second` may be missing from that row's log, if a deposed leader has told the participant to abort it.
 */
export function findLostUpdate({ states }: Replicas) {
  const replicas = Object.entries(states);
  for (const [server, { served }] of replicas)
    for (const [reader, version] of Object.entries(served))
      for (const [id, { log }] of replicas) {
        const position = log.entries.findIndex((entry) => entry.id === version);
        const first = version !== null && position < 0 ? undefined : log.entries[position + 1];
        if (groupOf(id) !== groupOf(server) || !first?.applied || first.id === reader) continue;
        const second = replicas
          .flatMap(([, other]) => other.log.entries)
          .find((entry) => entry.applied && entry.id === reader);
        if (second)
          return { group: groupOf(id), first, second, isLogged: log.entries.some((one) => one.id === reader) };
      }
  return undefined;
}

/** Whether the transaction that holds the first replica's lock is queued behind another at the second. */
export const waitsFor = (
  { holder }: Pick<SpannerReplica, "holder">,
  other: Pick<SpannerReplica, "holder" | "queue">,
): boolean => holder !== null && holder.id !== other.holder?.id && other.queue.some(({ id }) => id === holder.id);

// What each replica has done, recorded for the invariants where no crash, abort or edited handler can change it.

/** A read-write transaction's id, such as "A1.u2". */
const isUpdate = (id: string): boolean => id.includes(".u");

/** Returns the read-write transactions that read the row in this step, each with the timestamp that it was given. */
function rowReads({ self, before, after, sent }: LocalStep<SpannerTypes>) {
  const group = groupOf(self);
  const remote = sent.flatMap(({ message }) => (message.type === "found" ? [message] : []));
  const at = after.open?.found[group];
  const local = after.open && at !== undefined ? [{ id: after.open.id, at }] : [];
  // A transaction that reads its last row here begins to commit in the same step, and may even finish.
  const committing = [after.task?.id, after.log.entries.at(-1)?.id].flatMap((id) =>
    id !== undefined &&
    (id === before.open?.id || after.done.updates > before.done.updates) &&
    id.startsWith(`${self}.`)
      ? [{ id, at: undefined }]
      : [],
  );
  return [...remote, ...local, ...committing].filter(({ id }) => isUpdate(id));
}

export const historyVariables: HistoryVariables<SpannerTypes> = {
  // A lease is an interval of timestamps, in which its holder serves reads whatever its clock says. The holder also
  // relies on it until TT.now().latest reaches the end of it, whatever the true time is by then.
  led: (past, { self, after, settings, time }) => {
    const { lease, ahead } = after;
    if (!time || !lease || !holdsLease(after, self)) return trackLease(past, time, "released");
    const whenClockReads = (reading: number): number => Math.max(lease.to, time.whenClockReads(reading));
    return trackLease(past, { ...time, whenClockReads }, lease.to - ahead - settings.epsilon);
  },
  wonLate: (past, { before, after: { lease, ballot }, time }) =>
    time && !before.lease && lease && lease.to <= time.at ? { ballot, at: time.at } : past,
  // Versions are told apart by their writers, since a timestamp is unique only while timestamps increase.
  served: (past, step) =>
    rowReads(step).reduce((served, { id, at }) => {
      if (id in served || step.before.log.entries.some((entry) => entry.id === id)) return served;
      const versions = step.after.log.entries.filter((entry) => entry.applied && entry.id !== id);
      // The highest timestamp hides every other version, including any that follow it in the log.
      const isCurrent = at === undefined || versions.every((entry) => entry.at <= at);
      const version = isCurrent ? versions.at(-1) : versions.findLast((entry) => entry.at === at);
      return { ...served, [id]: version?.id ?? null };
    }, past),
  assigned: (past, { before, after, message }) => {
    const entry = after.log.entries.at(-1);
    const isCopied = message?.type === "accept" || message?.type === "lease vote";
    if (!entry || isCopied || before.log.entries.some(({ id }) => id === entry.id)) return past;
    const stamp = { id: entry.id, at: entry.at, ballot: after.log.ballot };
    const earlier = past.at(-2);
    const last = past.at(-1);
    const isInterior = earlier?.ballot === stamp.ballot && last && earlier.at < last.at && last.at < stamp.at;
    return [...(isInterior ? past.slice(0, -1) : past), stamp];
  },
};

export const assumptions: Readonly<Record<string, Assumption<SpannerTypes>>> = {
  trueTime: {
    that: "no clock is off by more than ε",
    section: "§3",
    excludes: ["clock"],
    // A step that leaves the reading as it was has changed the clock's rate, so its error grows without bound.
    when: ({ node = "", at, clock = at, stateOf }, { settings, steps }) => {
      const earlier = steps.findLast(
        (step, index) => index < steps.length - 1 && step.kind === "clock" && step.node === node,
      );
      const offset = clock - at;
      const former = earlier ? (earlier.clock ?? 0) - earlier.at : 0;
      return Math.abs(offset - former) < 1e-6 || Math.abs(offset + stateOf(node).ahead) > settings.epsilon;
    },
  },
};
