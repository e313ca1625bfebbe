// What the paper takes as given (§2.1): a Paxos group that replicates its log and renews its leader's lease, and RPCs
// that are retried.
import type { NodeId, Run } from "../lab-kit";
import { why } from "./reasons";
import {
  emptyLockTable,
  groupOf,
  groupPeers,
  type Here,
  holdsLease,
  isMajority,
  type Log,
  maxTimestamp,
  type Message,
  type Of,
  recoverTask,
  type SpannerReplica,
  type SpannerTypes,
  trueTime,
} from "./state";

/** In ms: the interval between one replica's attempts to win or renew a lease. */
export const retryInterval = 2000;

/**
 * Sends a new version of the whole log to the followers. The leader extends its own lease vote, as they will theirs.
 */
export function replicateLog(replica: SpannerReplica, changes: Partial<Log>, here: Here): SpannerReplica {
  const log = { ...replica.log, ...changes, version: replica.log.version + 1 };
  const { earliest, latest } = trueTime(replica, here);
  const others = groupPeers(here);
  const vote = others.length > 0 ? { to: here.self, until: latest + here.settings.lease } : replica.vote;
  for (const to of others) here.send(to, { type: "accept", log, asked: earliest });
  return { ...replica, log, vote, agreed: [here.self] };
}

export const isNewer = (one: Log, other: Log): boolean =>
  one.ballot > other.ballot || (one.ballot === other.ballot && one.version > other.version);

/** Accepts a newer log, which implicitly extends this replica's lease vote for the sender. */
export function onAccept(
  replica: SpannerReplica,
  { log, asked }: Of<"accept">,
  from: NodeId,
  here: Here,
): SpannerReplica {
  if (log.ballot < replica.ballot || !isNewer(log, replica.log)) return replica;
  const until = trueTime(replica, here).latest + here.settings.lease;
  here.send(from, { type: "accepted", ballot: log.ballot, version: log.version, asked });
  return { ...replica, log, ballot: log.ballot, vote: { to: from, until }, ...emptyLockTable };
}

export function onAccepted(
  replica: SpannerReplica,
  { ballot, version, asked }: Of<"accepted">,
  from: NodeId,
  here: Here,
): SpannerReplica {
  const { log, lease, agreed } = replica;
  if (
    !lease ||
    replica.vote.to !== here.self ||
    ballot !== log.ballot ||
    version !== log.version ||
    agreed.includes(from)
  )
    return replica;
  const all = [...agreed, from].sort();
  return isMajority(all, here) ? extendLease({ ...replica, agreed: all }, asked, here) : { ...replica, agreed: all };
}

/** Extends the lease after a majority of votes. `requestedAt` is TT.now().earliest when the leader requested them. */
function extendLease(replica: SpannerReplica, requestedAt: number, here: Here): SpannerReplica {
  const { lease } = replica;
  const after = {
    ...replica,
    lease: lease && { ...lease, to: Math.max(lease.to, requestedAt + here.settings.lease) },
  };
  scheduleRenewal(after, here);
  return after;
}

/** The fraction of the lease that remains when a leader renews it. The paper says only “near expiration”. */
const renewalFraction = 0.1;

export function scheduleRenewal(replica: SpannerReplica, here: Here): void {
  const { lease, done } = replica;
  if (lease && done.extensions < here.settings.extensions) setRenewalTimer(replica, here);
}

export function setRenewalTimer(replica: SpannerReplica, here: Here): void {
  const { lease } = replica;
  if (!lease) return;
  here.setTimer(
    "lease",
    Math.max(0, lease.to - renewalFraction * here.settings.lease - trueTime(replica, here).latest),
  );
}

/** Requests new lease votes, because no recent write has extended the lease or the leader has raised its ballot. */
export function renewLease(replica: SpannerReplica, here: Here): SpannerReplica {
  const { self, settings } = here;
  const { lease, ballot, done } = replica;
  if (!lease || !holdsLease(replica, self)) return replica;
  const { earliest: requestedAt, latest } = trueTime(replica, here);
  const candidate: SpannerReplica = {
    ...replica,
    vote: { to: self, until: latest + settings.lease },
    extension: { asked: requestedAt, votes: [self] },
    done: { ...done, extensions: done.extensions + 1 },
  };
  if (isMajority([self], here)) return extendLease({ ...candidate, extension: null }, requestedAt, here);
  for (const to of groupPeers(here)) here.send(to, { type: "lease request", ballot, asked: requestedAt });
  if (ballot > replica.log.ballot) why.outbids(here);
  else why.renews(lease.to, here);
  return candidate;
}

function countRenewalVote(replica: SpannerReplica, requestedAt: number, from: NodeId, here: Here): SpannerReplica {
  const { extension } = replica;
  if (extension?.asked !== requestedAt || extension.votes.includes(from)) return replica;
  const votes = [...extension.votes, from].sort();
  if (!isMajority(votes, here)) return { ...replica, extension: { asked: requestedAt, votes } };
  why.hasRenewed(requestedAt, here);
  const renewed = extendLease({ ...replica, extension: null }, requestedAt, here);
  // A raised ballot may be used once a majority has voted in it.
  return replica.ballot > replica.log.ballot ? replicateLog(renewed, { ballot: replica.ballot }, here) : renewed;
}

export function countLeaseVote(
  replica: SpannerReplica,
  { ballot, asked, log }: Of<"lease vote">,
  from: NodeId,
  here: Here,
): SpannerReplica {
  if (ballot !== replica.ballot || replica.vote.to !== here.self) return replica;
  if (replica.lease) return countRenewalVote(replica, asked, from, here);
  if (replica.agreed.includes(from)) return replica;
  const agreed = [...replica.agreed, from].sort();
  const voted = { ...replica, agreed, log: isNewer(log, replica.log) ? log : replica.log };
  return isMajority(agreed, here) ? takeOver(voted, asked, here) : voted;
}

/**
 * Becomes leader. The lease is conservative at both ends: it starts at TT.now().latest, and its length counts from
 * TT.now().earliest at the time of the request.
 */
export function takeOver(replica: SpannerReplica, requestedAt: number, here: Here): SpannerReplica {
  const from = maxTimestamp(trueTime(replica, here).latest);
  const lease = { from, to: requestedAt + here.settings.lease };
  const task = recoverTask(replica, here.self);
  const passed = Math.max(replica.log.passed, from);
  const after = replicateLog({ ...replica, ...emptyLockTable, lease, task }, { ballot: replica.ballot, passed }, here);
  scheduleRenewal(after, here);
  why.takesOver(from, lease.to, here);
  return after;
}

/** Forwards a message to the presumed leader. Returns false, and sends nothing, if this replica is the leader. */
export function forwardToLeader(replica: SpannerReplica, message: Message, here: Here): boolean {
  if (holdsLease(replica, here.self)) return false;
  if (replica.vote.to !== here.self) here.send(replica.vote.to, message);
  return true;
}

/** Reports a leader's crash to its group, and to the other group, whose lease has to outlast the election. */
export function reportCrash(
  { vote, ballot }: SpannerReplica,
  self: NodeId,
  { nodes, settings }: Run<SpannerTypes>,
): readonly { readonly to: NodeId; readonly message: Message }[] {
  const others = nodes.filter((id) => id !== self);
  const hasFollowers = others.some((id) => groupOf(id) === groupOf(self));
  if (!settings.elections || vote.to !== self || !hasFollowers) return [];
  return others
    .filter((id) => groupOf(id) === groupOf(self) || id.slice(1) === "1")
    .map((to) => ({ to, message: { type: "leader down", ballot } }));
}

const mayRenew = (replica: SpannerReplica, here: Here): boolean =>
  here.settings.elections &&
  (replica.extension === null || trueTime(replica, here).earliest >= replica.extension.asked + retryInterval);

/** A leader whose lease ran out while it was idle renews it as soon as there is work to do. */
export function renewIfExpired(replica: SpannerReplica, here: Here): SpannerReplica {
  const isCurrent = holdsLease(replica, here.self, trueTime(replica, here).latest);
  return !isCurrent && mayRenew(replica, here) ? renewLease(replica, here) : replica;
}

/** A candidate rejects the logs of lower ballots, so a leader that refuses one renews its lease in a higher ballot. */
export function outbid(replica: SpannerReplica, ballot: number, here: Here): SpannerReplica {
  const isCurrent = holdsLease(replica, here.self, trueTime(replica, here).latest);
  return here.settings.outbids && isCurrent && mayRenew(replica, here)
    ? renewLease({ ...replica, ballot: ballot + 1 }, here)
    : replica;
}

/** Ends the campaign once this replica has won, or has voted in a later ballot. */
export function endCampaign(replica: SpannerReplica, here: Here): SpannerReplica {
  const { self } = here;
  const { replacing = null, ballot, vote } = replica;
  const isOver = replacing !== null && (holdsLease(replica, self) || (ballot > replacing && vote.to !== self));
  if (!isOver) return replica;
  here.clearTimer("election");
  return { ...replica, replacing: null };
}

// Retransmits requests that have gone unanswered, as Spanner's RPC layer would.

/** In ms. Longer than two-phase commit takes between any two regions. */
const retryTimeout = 2000;

/** Whether one lost message could block this replica, and it has a retry left. */
function needsRetryTimer({ task, agreed, reading, retries = 0 }: SpannerReplica, here: Here): boolean {
  if (retries >= here.settings.retries) return false;
  if (reading) return true;
  if (!task) return false;
  if (task.kind === "take part" || task.participant !== null) return true;
  return groupPeers(here).length === 1 && !isMajority(agreed, here);
}

/** Arms the retry timer if it is needed, after a restart or a timeout has left the replica without one. */
export function armRetryTimer(replica: SpannerReplica, here: Here): SpannerReplica {
  if (needsRetryTimer(replica, here)) here.setTimer("retry", retryTimeout);
  return replica;
}

/** Arms or clears the retry timer if a step has started or ended a wait. */
export function updateRetryTimer(before: SpannerReplica, after: SpannerReplica, here: Here): SpannerReplica {
  if (!needsRetryTimer(before, here)) return armRetryTimer(after, here);
  if (!needsRetryTimer(after, here)) here.clearTimer("retry");
  return after;
}

/** Sends to every replica of a group, because its leader may have changed. */
function sendToGroup(member: NodeId, message: Message, here: Here): void {
  for (const peer of here.peers) if (groupOf(peer) === groupOf(member)) here.send(peer, message);
}

function retryCommit(replica: SpannerReplica, here: Here): SpannerReplica {
  const { task, log, agreed } = replica;
  if (!task) return replica;
  const { id } = task;
  if (task.kind === "coordinate" && task.at === null && task.participant !== null) {
    const prepare = { type: "prepare", id, coordinator: here.self, read: task.participantRead ?? null } as const;
    sendToGroup(task.participant, prepare, here);
    return replica;
  }
  if (!isMajority(agreed, here)) return replicateLog(replica, {}, here);
  const entry = log.entries.find((candidate) => candidate.id === id);
  if (task.kind === "take part" && entry) sendToGroup(task.coordinator, { type: "prepared", id, at: entry.at }, here);
  return replica;
}

function retryRead({ reading }: SpannerReplica, here: Here): void {
  if (!reading) return;
  const { id, at, found } = reading;
  for (const peer of here.peers) if (found[groupOf(peer)] === undefined) here.send(peer, { type: "read", id, at });
}

export function resendUnanswered(replica: SpannerReplica, here: Here): SpannerReplica {
  const after = retryCommit({ ...replica, retries: (replica.retries ?? 0) + 1 }, here);
  retryRead(after, here);
  why.resends(here);
  return armRetryTimer(after, here);
}
