// A replica of Corbett et al., “Spanner: Google's Globally-Distributed Database” (OSDI 2012), in the paper's order:
// TrueTime, leader leases, commits, locks, reads and schema changes. The Paxos group beneath is in paxos-group.ts.
import type { Handlers, NodeId, Run } from "../lab-kit";
import {
  armRetryTimer,
  countLeaseVote,
  endCampaign,
  forwardToLeader,
  isNewer,
  onAccept,
  onAccepted,
  outbid,
  renewIfExpired,
  renewLease,
  replicateLog,
  reportCrash,
  resendUnanswered,
  retryInterval,
  scheduleRenewal,
  setRenewalTimer,
  takeOver,
  updateRetryTimer,
} from "./paxos-group";
import { why } from "./reasons";
import {
  advanceSafeTime,
  emptyLockTable,
  type Entry,
  groupOf,
  groupPeers,
  hasCertainlyPassed,
  type Here,
  holdsLease,
  isLocked,
  isMajority,
  isOlder,
  maxTimestamp,
  type Message,
  type Of,
  otherGroupLeader,
  recoverTask,
  type Request,
  type RowLock,
  type SpannerReplica,
  type SpannerTypes,
  startOfInterval,
  type Task,
  trueTime,
  visibleVersionAt,
  zoneOf,
} from "./state";

// TrueTime (§3).

/** Returns a clock's offset from true time. Neighbouring clocks err in opposite directions. */
function clockError(self: NodeId, { settings, rules }: Run<SpannerTypes>): number {
  const sign = (groupOf(self) === "A") === (Number(self.slice(1)) % 2 === 1) ? 1 : -1;
  const { epsilon } = settings;
  const shareOfBound = settings.error / 100;
  // TrueTime's interval, the clock's reading ± ε, contains the true time, because ε is a reliable bound on its error.
  // Without the rule, clocks are off by 2ε.
  const errorInEpsilons = rules.bound ? shareOfBound : 2;
  return sign * epsilon * errorInEpsilons;
}

// Leader leases (§4.1.1, Appendix A).

/** Whether the replica may vote for the candidate: it already did, or its previous vote has certainly expired. */
function mayVoteFor(replica: SpannerReplica, candidate: NodeId, here: Here): boolean {
  const { vote } = replica;
  if (vote.to === candidate) return true;
  // Appendix A: a replica that has granted a lease vote grants no other until that vote has certainly expired.
  if (here.rules.leases) return hasCertainlyPassed(replica, vote.until, here);
  return true;
}

/** Starts a leader election. */
function startElection(replica: SpannerReplica, here: Here): SpannerReplica {
  const { self, settings } = here;
  const asking = { ...replica, done: { ...replica.done, bids: replica.done.bids + 1 } };
  if (!mayVoteFor(replica, self, here)) {
    why.withholdsVote(replica, here);
    return asking;
  }
  const { earliest, latest } = trueTime(replica, here);
  const ballot = replica.ballot + 1;
  const candidate: SpannerReplica = {
    ...asking,
    ballot,
    lease: null,
    vote: { to: self, until: latest + settings.lease },
    agreed: [self],
  };
  if (isMajority(candidate.agreed, here)) return takeOver(candidate, earliest, here);
  for (const to of groupPeers(here)) here.send(to, { type: "lease request", ballot, asked: earliest });
  why.votes(replica, self, here);
  return candidate;
}

function grantLeaseVote(
  replica: SpannerReplica,
  { ballot, asked }: Of<"lease request">,
  from: NodeId,
  here: Here,
): SpannerReplica {
  // A request with the current ballot from the current leader is a renewal.
  if (ballot < replica.ballot || (ballot === replica.ballot && replica.vote.to !== from)) return replica;
  // A replica that has not won a lease, or whose lease has expired, can withdraw in favour of a higher ballot.
  const hasNoLease = !replica.lease || (here.settings.outbids && hasCertainlyPassed(replica, replica.lease.to, here));
  const withdraws = here.settings.elections && replica.vote.to === here.self && hasNoLease;
  if (!withdraws && !mayVoteFor(replica, from, here)) {
    why.withholdsVote(replica, here);
    return outbid(replica, ballot, here);
  }
  const until = trueTime(replica, here).latest + here.settings.lease;
  here.send(from, { type: "lease vote", ballot, asked, log: replica.log });
  why.votes(replica, from, here);
  return { ...replica, ballot, vote: { to: from, until }, ...emptyLockTable };
}

// Replaces a failed leader: its followers wait out the lease, and then stand for election in turn (§4.1.1).

/** In ms: the interval between two replicas' candidacies. */
const stagger = 500;

/**
 * Sets the election timer to expire after every lease vote for the old leader has, allowing for the other replicas'
 * clock errors. Replicas are staggered by rank, so that they do not all stand at once.
 */
function setElectionTimer(replica: SpannerReplica, here: Here): void {
  const { self, nodes, settings, rules } = here;
  const { vote } = replica;
  const rank = groupPeers(here).filter((id) => id !== vote.to && nodes.indexOf(id) < nodes.indexOf(self)).length;
  // A successor waits out its lease vote for the old leader.
  const remaining = rules.leases ? Math.max(0, vote.until - trueTime(replica, here).earliest) : 0;
  here.setTimer("election", rank * stagger + (vote.to === self ? retryInterval : remaining + 4 * settings.epsilon + 1));
}

function onLeaderDown(replica: SpannerReplica, ballot: number, from: NodeId, here: Here): SpannerReplica {
  const { self } = here;
  if (groupOf(from) !== groupOf(self)) {
    if (holdsLease(replica, self)) setRenewalTimer(replica, here);
    return replica;
  }
  if (ballot < replica.ballot && replica.vote.to !== from) return replica;
  setElectionTimer(replica, here);
  why.honoursVote(replica, here);
  return { ...replica, replacing: Math.max(ballot, replica.ballot) };
}

/** Stands for election now if the lease vote allows it, and tries again later until the group has a new leader. */
function campaign(replica: SpannerReplica, here: Here): SpannerReplica {
  const after = startElection(replica, here);
  if (!here.settings.elections || holdsLease(after, here.self)) return after;
  setElectionTimer(after, here);
  return { ...after, replacing: replica.ballot };
}

/** Automatic attempts do not use up the elections that the user may start. */
function onElectionTimeout(replica: SpannerReplica, here: Here): SpannerReplica {
  if (!mayVoteFor(replica, here.self, here)) {
    setElectionTimer(replica, here);
    return replica;
  }
  const after = campaign(replica, here);
  return { ...after, done: replica.done };
}

/** A voter's newer log shows that another replica has led since, so a renewal has to give way to a full election. */
function onLeaseVote(replica: SpannerReplica, vote: Of<"lease vote">, from: NodeId, here: Here): SpannerReplica {
  return vote.ballot === replica.ballot && holdsLease(replica, here.self) && isNewer(vote.log, replica.log)
    ? onElectionTimeout({ ...replica, ...emptyLockTable, extension: null }, here)
    : countLeaseVote(replica, vote, from, here);
}

// Committing a transaction: two-phase commit between group leaders, timestamp assignment and commit wait (§4.1.2,
// §4.2.1).

/** Added to the commit wait, because TT.after requires a strictly later time. */
const commitWaitMargin = 0.01;
const timeUntilPast = (at: number, earliest: number): number => at - earliest + commitWaitMargin;

interface Committing {
  readonly id: string;
  readonly participant: NodeId | null;
  readonly found: Readonly<Record<string, number>>;
}

/** Starts a blind write. The leader that receives it is the coordinator. */
function startBlindWrite(
  replica: SpannerReplica,
  { groups }: Extract<Request, { readonly type: "write" }>,
  here: Here,
): SpannerReplica {
  const writes = replica.done.writes + 1;
  const id = `${here.self}.${writes}`;
  here.invoke("write", groups, "", id);
  const participant = groups.length > 1 ? otherGroupLeader(here) : null;
  return coordinateCommit({ ...replica, done: { ...replica.done, writes } }, { id, participant, found: {} }, here);
}

/**
 * Starts the commit, with two-phase commit if there is a participant. `found` has the versions that the transaction
 * read, by group.
 */
function coordinateCommit(replica: SpannerReplica, { id, participant, found }: Committing, here: Here): SpannerReplica {
  const { self } = here;
  const { latest } = trueTime(replica, here);
  const participantRead = participant === null ? undefined : found[groupOf(participant)];
  const task = {
    kind: "coordinate",
    id,
    participant,
    read: found[groupOf(self)] ?? null,
    ...(participantRead !== undefined && { participantRead }),
    latest,
    at: null,
  } as const;
  const begun = { ...replica, task };
  if (!participant) return assignTimestamp(begun, task, 0, here);
  here.send(participant, { type: "prepare", id, coordinator: self, read: participantRead ?? null });
  why.prepares(participant, here);
  return begun;
}

/** At a participant: locks the row and logs a prepare timestamp later than any assigned before. */
function onPrepare(replica: SpannerReplica, message: Of<"prepare">, here: Here): SpannerReplica {
  const { id, coordinator, read } = message;
  // A prepare timestamp is later than any that this leader has assigned.
  const at = here.rules.monotonic ? replica.log.passed + 1 : 1;
  if (forwardToLeader(replica, message, here)) return replica;
  // A duplicate request is harmless: the participant repeats its vote when its own retry timer expires.
  if (replica.log.entries.some((entry) => entry.id === id)) return replica;
  // A transaction that read the row must still hold its lock. Otherwise the row only has to be free.
  const isFree = read !== null && here.rules.locks ? replica.holder?.id === id : !isLocked(replica);
  if (!isFree || !holdsLease(replica, here.self, trueTime(replica, here).latest)) {
    here.send(coordinator, { type: "busy", id });
    return replica;
  }
  const entry: Entry = { id, at, applied: false, coordinator, participant: null, read };
  why.logsTimestamp(here);
  const log = { entries: [...replica.log.entries, entry], passed: Math.max(replica.log.passed, at) };
  const task = { kind: "take part", id, coordinator, told: false } as const;
  const prepared = replicateLog({ ...replica, holder: null, task }, log, here);
  if (replica.holder) here.clearTimer("lock");
  return advanceCommit(prepared, here);
}

function onPrepared(replica: SpannerReplica, { id, at }: Of<"prepared">, from: NodeId, here: Here): SpannerReplica {
  const { task, log } = replica;
  if (task?.id === id && task.kind === "coordinate")
    return task.at === null ? assignTimestamp(replica, task, at, here) : replica;
  // The participant has missed the outcome.
  const entry = log.entries.find((one) => one.id === id);
  if (entry?.applied) here.send(from, { type: "commit", id, at: entry.at });
  if (entry) return replica;
  // No record means abort, but only at a leader whose log is authoritative. A deposed leader may have missed a
  // transaction that began elsewhere, and a new leader's log can still be superseded until a majority has it.
  const began = id.startsWith(`${here.self}.`);
  if (!holdsLease(replica, here.self, began ? 0 : trueTime(replica, here).latest)) return replica;
  if (log.ballot > 1 && !isMajority(replica.agreed, here)) return replicateLog(replica, {}, here);
  here.send(from, { type: "commit", id, at: null });
  return replica;
}

/** Aborts the transaction because the participant could not lock its row. */
function onParticipantBusy(replica: SpannerReplica, { id }: Of<"busy">, here: Here): SpannerReplica {
  // A refusal of a resent request can arrive after the timestamp is chosen, when it is too late to abort.
  const { task } = replica;
  if (task?.id !== id || task.kind !== "coordinate" || task.at !== null) return replica;
  here.respond(null, id);
  why.isRefused(here);
  return { ...replica, task: null };
}

/** Assigns the commit timestamp (§4.1.2, §4.2.1), which has to lie within the leader's lease (§4.1.1). */
function assignTimestamp(
  replica: SpannerReplica,
  task: Task<"coordinate">,
  preparedAt: number,
  here: Here,
): SpannerReplica {
  const { rules, self } = here;
  const { latest } = task;
  const earliest = startOfInterval(latest, here);
  // Start: a write's timestamp is no earlier than the end of its server's interval, TT.now().latest. Without the rule,
  // it starts from the beginning of the interval.
  const start = rules.start ? latest : earliest;
  // The commit timestamp is at least the participant's prepare timestamp.
  const prepared = rules.afterPrepare ? preparedAt : 0;
  // [monotonic] A commit timestamp (at) is the latest of several lower bounds. One of them keeps it later than any
  // timestamp that this leader has assigned.
  const lastAssigned = replica.log.passed;
  const afterEarlierOnes = rules.monotonic ? lastAssigned + 1 : 0;
  const at = maxTimestamp(1, start, prepared, afterEarlierOnes);

  if (!holdsLease(replica, self, at)) {
    here.respond(null, task.id);
    why.lacksLease(at, here);
    return { ...replica, task: null };
  }
  why.logsTimestamp(here);
  const entry: Entry = {
    id: task.id,
    at,
    applied: false,
    coordinator: self,
    participant: task.participant,
    read: task.read,
  };
  const log = { entries: [...replica.log.entries, entry], passed: Math.max(replica.log.passed, at) };
  const logged = replicateLog({ ...replica, task: { ...task, at } }, log, here);
  why.assigns(at, task, preparedAt, here);
  return advanceCommit(logged, here);
}

/** Advances the current transaction once a majority has its log entry. */
function advanceCommit(replica: SpannerReplica, here: Here, hasWaited = false): SpannerReplica {
  const { task, agreed, log } = replica;
  if (!task || !isMajority(agreed, here)) return replica;
  if (task.kind === "take part") {
    const at = log.entries.find(({ id }) => id === task.id)?.at ?? 0;
    if (task.told) return replica;
    here.send(task.coordinator, { type: "prepared", id: task.id, at });
    return { ...replica, task: { ...task, told: true } };
  }
  const { at } = task;
  if (at === null) return replica;
  const { earliest } = trueTime(replica, here);
  // The wait allows for the clock's error. Under the proposal, it ends once the clock's own reading has passed.
  const awaited = here.rules.waitOutError ? at : at - here.settings.epsilon;
  if (hasCertainlyPassed(replica, awaited, here)) {
    const origin = replica.log.entries.find(({ id }) => id === task.id)?.coordinator ?? here.self;
    if (origin !== here.self && here.rules.leases && earliest - at >= 1000) why.resumes(earliest - at, origin, here);
    else why.hasWaited(at, hasWaited || earliest - at < 2 * commitWaitMargin, here);
    return commit(replica, task, at, here);
  }
  // Commit wait: nobody sees a write until its timestamp (at) has certainly passed, so the server waits until even the
  // start of its clock's interval (earliest) is later. Without the rule, it commits now.
  if (!here.rules.wait) {
    why.skipsWait(at, here);
    return commit(replica, task, at, here);
  }
  here.setTimer("commit wait", timeUntilPast(awaited, earliest));

  why.waits(at, earliest, here);
  return here.rules.hideInWait ? replica : serveWaitingReads(replica, here);
}

function commit(
  replica: SpannerReplica,
  { id, participant }: Task<"coordinate">,
  at: number,
  here: Here,
): SpannerReplica {
  why.commits(here);
  const applied = apply(replica, id, at, here);
  here.respond(at, id);
  if (participant) here.send(participant, { type: "commit", id, at });
  return applied;
}

/** Makes the transaction visible and releases its lock. */
function apply(replica: SpannerReplica, id: string, at: number, here: Here): SpannerReplica {
  const entries = replica.log.entries.map((entry) => (entry.id === id ? { ...entry, at, applied: true } : entry));
  return serveWaitingReads(
    replicateLog({ ...replica, task: null }, { entries, passed: Math.max(replica.log.passed, at) }, here),
    here,
  );
}

/** Applies the coordinator's decision at a participant. */
function onCommit(replica: SpannerReplica, message: Of<"commit">, here: Here): SpannerReplica {
  const { id, at } = message;
  const entry = replica.log.entries.find((one) => one.id === id);
  if (!entry || entry.applied) return replica;
  if (forwardToLeader(replica, message, here)) return replica;
  if (at !== null) return apply(replica, id, at, here);
  return serveWaitingReads(
    replicateLog({ ...replica, task: null }, { entries: replica.log.entries.filter((one) => one !== entry) }, here),
    here,
  );
}

// Read-write transactions: two-phase locking with wound-wait (§4.2.1).

/**
 * How long a leader holds a lock for an idle transaction, whose client may have failed, in ms. The paper gives no
 * figure.
 */
const lockTimeout = 1000;

/** Starts a transaction that reads every row and then writes them all. */
function startReadWrite(replica: SpannerReplica, here: Here): SpannerReplica {
  const { self, nodes } = here;
  const updates = replica.done.updates + 1;
  const lock: RowLock = {
    id: `${self}.u${updates}`,
    client: self,
    since: maxTimestamp(trueTime(replica, here).latest),
  };
  const other = otherGroupLeader(here);
  const begun: SpannerReplica = { ...replica, done: { ...replica.done, updates }, open: { id: lock.id, found: {} } };
  const groups = [...new Set(nodes.map(groupOf))].join(" and ");
  here.invoke("write", groups, "", lock.id);
  if (other) here.send(other, { type: "lock", lock });
  return acquireLock(begun, lock, here);
}

function acquireLock(replica: SpannerReplica, lock: RowLock, here: Here): SpannerReplica {
  if (forwardToLeader(replica, { type: "lock", lock }, here)) return replica;
  // [locks] Two-phase locking: a transaction reads a row only once it holds the row's lock.
  if (here.rules.locks) return requestLock(replica, lock, here);
  why.readsUnlocked(lock, here);
  return readRow(replica, lock, here);
}

/**
 * Wound-wait: a younger transaction waits for the lock, and an older one takes it unless the holder is already
 * committing.
 */
function requestLock(replica: SpannerReplica, lock: RowLock, here: Here): SpannerReplica {
  why.locks(here);
  const { holder } = replica;
  const queued: SpannerReplica = { ...replica, queue: [...replica.queue, lock] };
  if (!isLocked(replica)) return grantLock(queued, here);
  // The proposal is wait-die: an older transaction waits, and a younger one aborts.
  if (holder && !here.rules.woundYounger) {
    const waits = isOlder(lock, holder);
    why.waitsOrDies(lock, holder, waits, here);
    return waits ? queued : revoke(replica, lock, here);
  }
  // Wound-wait: an older transaction takes the lock from a younger holder, whereas a younger one waits in the queue.
  if (holder && isOlder(lock, holder) && here.rules.older) {
    why.wounds(lock, holder, here);
    return revoke(queued, holder, here);
  }
  why.queues(lock, holder, here);
  return queued;
}

/** Grants a free lock to a waiting transaction. */
function grantLock(replica: SpannerReplica, here: Here): SpannerReplica {
  const [first, ...others] = replica.queue;
  if (!first || isLocked(replica)) return replica;
  // The oldest waiter is next. Under wait-die, the youngest is.
  const next = others.reduce((one, other) => (isOlder(other, one) === here.rules.woundYounger ? other : one), first);
  const locked: SpannerReplica = { ...replica, holder: next, queue: replica.queue.filter((lock) => lock !== next) };
  here.setTimer("lock", lockTimeout);
  return readRow(locked, next, here);
}

/** Returns the row's current version to the transaction. */
function readRow(replica: SpannerReplica, { id, client }: RowLock, here: Here): SpannerReplica {
  const at = visibleVersionAt(replica, Infinity);
  if (client === here.self) return collectLockedRead(replica, groupOf(client), id, at, here);
  here.send(client, { type: "found", id, at });
  return replica;
}

/** Records one group's read result, and starts the commit once all groups have replied. */
function collectLockedRead(replica: SpannerReplica, group: string, id: string, at: number, here: Here): SpannerReplica {
  const { open, holder } = replica;
  if (open?.id !== id) return replica;
  const found = { ...open.found, [group]: at };
  if (Object.keys(found).length < new Set(here.nodes.map(groupOf)).size)
    return { ...replica, open: { ...open, found } };
  // A transaction commits only if it still holds the lock on the row that it read.
  if (here.rules.locks ? holder?.id !== id : isLocked(replica)) return abortTransaction(replica, id, here);
  here.clearTimer("lock");
  return coordinateCommit(
    { ...replica, open: null, holder: null },
    { id, participant: otherGroupLeader(here), found },
    here,
  );
}

function revoke(replica: SpannerReplica, { id, client }: RowLock, here: Here): SpannerReplica {
  if (client === here.self) return releaseLock(abortTransaction(replica, id, here), id, here);
  here.send(client, { type: "wounded", id });
  return releaseLock(replica, id, here);
}

/** Aborts a transaction that lost a lock before it could commit, and releases its other locks. */
function abortTransaction(replica: SpannerReplica, id: string, here: Here): SpannerReplica {
  if (replica.open?.id !== id) return replica;
  const other: NodeId | null = otherGroupLeader(here);
  here.respond(null, id);
  if (other) here.send(other, { type: "release", id });
  why.aborts(id, here);
  return releaseLock({ ...replica, open: null }, id, here);
}

function releaseLock(replica: SpannerReplica, id: string, here: Here): SpannerReplica {
  const queue = replica.queue.filter((lock) => lock.id !== id);
  if (replica.holder?.id !== id) return { ...replica, queue };
  here.clearTimer("lock");
  return grantLock({ ...replica, queue, holder: null }, here);
}

/** Revokes the lock after the lock timeout. */
function expireLock(replica: SpannerReplica, here: Here): SpannerReplica {
  const { holder } = replica;
  if (!holder) return replica;
  why.expiresLock(holder, here);
  return revoke(replica, holder, here);
}

// Lock-free reads at a timestamp, which any replica can serve once its safe time has reached it (§4.1.3, §4.2.2).

/**
 * Starts a read-only transaction at TT.now().latest, or a snapshot read in the past. Each row is read in the client's
 * zone if it has a replica there.
 */
function startRead(replica: SpannerReplica, kind: "read" | "snapshot", here: Here): SpannerReplica {
  const { self, nodes, settings } = here;
  const reads = replica.done.reads + 1;
  const id = `${self}.r${reads}`;
  const { earliest, latest } = trueTime(replica, here);
  // §4.2.2: a read-only transaction reads at TT.now().latest.
  const readTimestamp = here.rules.readAtLatest ? maxTimestamp(latest) : Math.max(0, Math.floor(earliest));
  const at = kind === "read" ? readTimestamp : Math.max(0, Math.floor(earliest - settings.past));
  const others = nodes.filter((node) => groupOf(node) !== groupOf(self));
  const other = others.find((node) => node.slice(1) === self.slice(1)) ?? others[0];
  const reader: SpannerReplica = {
    ...replica,
    done: { ...replica.done, reads },
    reading: { id, at, found: {} },
    waiting: [...replica.waiting, { id, reader: self, at }],
  };
  here.invoke("read", at, kind === "snapshot" ? kind : "", id);
  if (other !== undefined) here.send(other, { type: "read", id, at });
  return serveWaitingReads(reader, here);
}

/** Under one proposal, returns the coordinator's write if it is replicated and only commit wait remains. */
function exposedWrite({ task, agreed, log }: SpannerReplica, here: Here): Entry | undefined {
  // The proposal shows a replicated write to readers during its commit wait.
  const isExposed = !here.rules.hideInWait && task?.kind === "coordinate" && isMajority(agreed, here);
  return isExposed ? log.entries.find(({ id }) => id === task.id) : undefined;
}

/** Serves the waiting reads whose timestamps are at most t_safe. */
function serveWaitingReads(before: SpannerReplica, here: Here): SpannerReplica {
  if (before.waiting.length === 0) return before;

  let replica: SpannerReplica = { ...before, waiting: [] };
  for (const read of before.waiting) {
    // Only a write at or before the read's timestamp matters. Under the proposal, every undecided write does.
    const horizon = here.rules.earlierOnly ? read.at : Infinity;
    const unapplied = replica.log.entries.find(({ applied, at }) => !applied && at <= horizon);

    const exposed = unapplied === exposedWrite(replica, here) ? unapplied : undefined;
    // A participant holds reads back just as the coordinator does. Under the proposal, it overlooks its prepared write.
    const isOverlooked = !here.rules.participantWaits && replica.task?.kind === "take part";
    const undecidedWrite = exposed || isOverlooked ? undefined : unapplied;
    // A server answers a read only once its safe time has reached the read's timestamp. A write that is prepared at or
    // before that timestamp, but still undecided, holds the safe time back, so the read waits.
    const mustWait = here.rules.safe && undecidedWrite !== undefined;
    const passed = mustWait ? undefined : advanceSafeTime(replica, read.at, here.self);

    if (passed) {
      why.serves(read, undecidedWrite, exposed, here);
      const at = exposed?.at ?? visibleVersionAt(replica, read.at);
      if (read.reader !== here.self) here.send(read.reader, { type: "found", id: read.id, at });
      replica = read.reader === here.self ? collectRead(passed, groupOf(here.self), read.id, at, here) : passed;
      continue;
    }
    replica = { ...replica, waiting: [...replica.waiting, read] };
    if (undecidedWrite) why.blocksRead(read, undecidedWrite, here);
    else if (replica.vote.to !== here.self) here.send(replica.vote.to, { type: "pass", at: read.at });
  }
  return replica;
}

/** Records one group's read result, and responds to the client once all groups have replied. */
function collectRead(replica: SpannerReplica, group: string, id: string, at: number, here: Here): SpannerReplica {
  const { reading } = replica;
  if (reading?.id !== id) return replica;
  const found = { ...reading.found, [group]: at };
  const groups = new Set(here.nodes.map(groupOf));
  if (Object.keys(found).length < groups.size) return { ...replica, reading: { ...reading, found } };
  const all = [...groups].map((name) => [name, found[name] ?? 0] as const);
  why.finds(reading.at, all, here);
  here.respond(Object.fromEntries(all), id);
  return { ...replica, reading: null };
}

// Schema changes (§4.2.3).

/**
 * Schedules a schema change for a future timestamp, so that earlier transactions need not block (§4.2.3). The model
 * assumes that the change is ready by then.
 */
function changeSchema(replica: SpannerReplica, here: Here): SpannerReplica {
  const at = maxTimestamp(trueTime(replica, here).latest) + schemaAhead;
  const after = replicateLog(
    { ...replica, done: { ...replica.done, schemas: replica.done.schemas + 1 } },
    { schema: at },
    here,
  );
  const others = here.nodes.filter((node) => groupOf(node) !== groupOf(here.self) && node.endsWith("1"));
  for (const to of others) here.send(to, { type: "schema", at });
  why.schedulesSchema(at, here);
  return after;
}

const schemaAhead = 50;

function initialReplica(self: NodeId, config: Run<SpannerTypes>): SpannerReplica {
  const leader = `${groupOf(self)}1`;
  const { lease, distance } = config.settings;
  return {
    ahead: clockError(self, config),
    home: distance === "world" ? zoneOf(self) : null,
    ballot: 1,
    vote: { to: leader, until: lease },
    lease: self === leader ? { from: 0, to: lease } : null,
    extension: null,
    log: { ballot: 1, version: 0, entries: [], schema: null, passed: 0 },
    agreed: [],
    ...emptyLockTable,
    open: null,
    reading: null,
    waiting: [],
    done: { writes: 0, reads: 0, bids: 0, schemas: 0, updates: 0, extensions: 0 },
    led: null,
    wonLate: null,
    served: {},
    assigned: [],
  };
}

// Dispatch of requests, messages and timers.

export function requests(
  replica: SpannerReplica,
  self: string,
  { nodes, settings }: Pick<Here, "nodes" | "settings">,
): readonly Request[] {
  const { done, reading, vote, lease } = replica;
  const isLeader = lease !== null && vote.to === self;
  const both = nodes.some((node) => groupOf(node) !== groupOf(self));
  return [
    ...(isLeader && !isLocked(replica) && done.writes < settings.writes
      ? [
          { type: "write", groups: groupOf(self) } as Request,
          ...(both ? [{ type: "write", groups: "A and B" } as const] : []),
        ]
      : []),
    ...(isLeader && !replica.open && done.updates < settings.updates ? [{ type: "update" } as const] : []),
    ...(!reading && done.reads < settings.reads
      ? [{ type: "read" } as const, ...(settings.past > 0 ? [{ type: "snapshot" } as const] : [])]
      : []),
    ...(!isLeader && done.bids < settings.bids ? [{ type: "lead" } as const] : []),
    ...(isLeader && done.schemas < settings.schemas ? [{ type: "schema" } as const] : []),
  ];
}

function onRequest(replica: SpannerReplica, request: Request, here: Here): SpannerReplica {
  switch (request.type) {
    case "write":
      return startBlindWrite(replica, request, here);
    case "update":
      return startReadWrite(replica, here);
    case "read":
    case "snapshot":
      return startRead(replica, request.type, here);
    case "lead":
      return advanceCommit(campaign(replica, here), here);
    case "schema":
      return changeSchema(replica, here);
  }
}

function onMessage(replica: SpannerReplica, message: Message, from: NodeId, here: Here): SpannerReplica {
  switch (message.type) {
    case "accept": {
      const after = onAccept(replica, message, from, here);
      return replica.waiting.length === 0 ? after : serveWaitingReads(after, here);
    }
    case "accepted": {
      // Acknowledgements beyond a majority change nothing.
      if (isMajority(replica.agreed, here)) return replica;
      const after = onAccepted(replica, message, from, here);
      return isMajority(after.agreed, here) ? grantLock(advanceCommit(after, here), here) : after;
    }
    case "lease request":
      return grantLeaseVote(replica, message, from, here);
    case "lease vote":
      return onLeaseVote(replica, message, from, here);
    case "leader down":
      return onLeaderDown(replica, message.ballot, from, here);
    case "prepare":
      return onPrepare(replica, message, here);
    case "prepared":
      return grantLock(onPrepared(replica, message, from, here), here);
    case "busy":
      return grantLock(onParticipantBusy(replica, message, here), here);
    case "commit":
      return grantLock(onCommit(replica, message, here), here);
    case "lock":
      return acquireLock(replica, message.lock, here);
    case "wounded":
      return abortTransaction(replica, message.id, here);
    case "release":
      return releaseLock(replica, message.id, here);
    case "read": {
      const others = replica.waiting.filter(({ id }) => id !== message.id);
      return serveWaitingReads(
        { ...replica, waiting: [...others, { id: message.id, reader: from, at: message.at }] },
        here,
      );
    }
    case "found":
      return replica.open?.id === message.id
        ? grantLock(collectLockedRead(replica, groupOf(from), message.id, message.at, here), here)
        : collectRead(replica, groupOf(from), message.id, message.at, here);
    case "pass": {
      const after = holdsLease(replica, here.self, message.at)
        ? advanceSafeTime(replica, message.at, here.self)
        : undefined;
      return after ? replicateLog(after, {}, here) : replica;
    }
    case "schema":
      return forwardToLeader(replica, message, here) ? replica : replicateLog(replica, { schema: message.at }, here);
  }
}

function onTimer(replica: SpannerReplica, timer: string, here: Here): SpannerReplica {
  switch (timer) {
    case "lock":
      return expireLock(replica, here);
    case "election":
      return onElectionTimeout(replica, here);
    case "lease":
      return renewLease(replica, here);
    default:
      return grantLock(advanceCommit(replica, here, true), here);
  }
}

const receive = (replica: SpannerReplica, message: Message, from: NodeId, here: Here): SpannerReplica =>
  updateRetryTimer(replica, endCampaign(onMessage(replica, message, from, here), here), here);

const receiveWork = (replica: SpannerReplica, message: Message, from: NodeId, here: Here): SpannerReplica =>
  receive(renewIfExpired(replica, here), message, from, here);

export const handlers: Handlers<SpannerTypes> = {
  init: initialReplica,
  volatile: ["task", "holder", "queue", "open", "reading", "waiting", "agreed", "extension"],
  requests,
  onCrash: reportCrash,
  onStart(replica, here) {
    const task = recoverTask(replica, here.self);
    scheduleRenewal(replica, here);
    const resumed =
      task && holdsLease(replica, here.self)
        ? advanceCommit(replicateLog({ ...replica, task }, {}, here), here)
        : replica;
    if (replica.replacing) setElectionTimer(replica, here);
    return armRetryTimer(resumed, here);
  },
  onRequest(replica, request, here) {
    const renewed = renewIfExpired(replica, here);
    return updateRetryTimer(renewed, onRequest(renewed, request, here), here);
  },
  onMessage: {
    accept: receive,
    accepted: receive,
    "lease request": receive,
    "lease vote": receive,
    "leader down": receive,
    prepare: receiveWork,
    prepared: receive,
    busy: receive,
    commit: receive,
    lock: receive,
    wounded: receive,
    release: receive,
    read: receiveWork,
    found: receive,
    pass: receiveWork,
    schema: receive,
  },
  onTimer: (replica, timer, here) =>
    timer === "retry"
      ? resendUnanswered(replica, here)
      : updateRetryTimer(replica, onTimer(replica, timer, here), here),
};
