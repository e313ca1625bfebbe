// Kafka's replication: Wang et al., “Building a Replicated Logging System with Apache Kafka” (PVLDB 8(12), 2015), §2,
// with the details from Kafka's design documentation, KIP-101, KIP-279 and KIP-966.
import type { Handlers } from "../lab-kit";
import { why } from "./reasons";
import {
  brokersOf,
  controller,
  epochEndOffset,
  type Here,
  isBelowMinIsr,
  type KafkaTypes,
  lastEpoch,
  type Partition,
  type State,
} from "./state";

const heartbeatInterval = 1000;
const maxLag = 1300;
const sessionTimeout = 2200;

// The leader: appends, commits and changes to the in-sync replicas (ISR).

function onProduce(s: State, here: Here): State {
  const { acks } = here.settings;
  const { epoch, isr } = s.partition;
  if (s.role !== "leader") return s;
  if (isBelowMinIsr(s, here.settings)) {
    why.refusesMessage(isr, here);
    return s;
  }
  const log = [...s.log, epoch];
  if (acks === "all") return awaitFollowers({ ...s, log }, here);
  why.acknowledgesEarly(here);
  return awaitFollowers({ ...s, log, acknowledged: { log, epoch } }, here);
}

function awaitFollowers(s: State, here: Here): State {
  if (s.timeouts < here.settings.lags) here.setTimer("lag", maxLag);
  return advanceHighWatermark(s, here);
}

/** Advances the leader's high watermark, and answers each held fetch for which there is news. */
function advanceHighWatermark(s: State, here: Here): State {
  const { log, fetched } = s;
  const { isr, epoch } = s.partition;
  // Until a change is confirmed, the controller may elect from either the old ISR or the new one.
  const counted = [...isr, ...(s.proposed ?? [])].filter((broker) => broker !== here.self);
  const onEveryInSync = Math.min(log.length, ...counted.map((broker) => fetched[broker] ?? 0));
  // The high watermark (hw) marks the committed messages: those that every in-sync replica has. Without the rule, the
  // leader's own log is enough.
  const hw = Math.max(s.hw, here.rules.allInSync ? onEveryInSync : log.length);

  if (hw > s.hw) why.commits(s, hw, here);
  const answered = s.held.filter((broker) => hw > s.hw || (fetched[broker] ?? 0) < log.length);
  for (const broker of answered)
    here.send(broker, {
      type: "FetchResponse",
      epoch,
      offset: fetched[broker] ?? 0,
      log: log.slice(fetched[broker]),
      hw,
    });
  if (onEveryInSync === log.length) here.clearTimer("lag");
  return { ...s, hw, held: s.held.filter((broker) => !answered.includes(broker)) };
}

function proposeIsr(s: State, isr: readonly string[], here: Here): State {
  here.send(controller, { type: "AlterIsr", version: s.partition.version, isr });
  return { ...s, proposed: isr };
}

/** Asks the controller to remove the followers that have not caught up. */
function shrinkIsr(s: State, here: Here): State {
  const isr = s.partition.isr.filter((broker) => broker === here.self || (s.fetched[broker] ?? 0) >= s.log.length);
  if (s.proposed !== null || isr.length === s.partition.isr.length) return s;
  const next = proposeIsr({ ...s, timeouts: s.timeouts + 1 }, isr, here);
  const shrunk = { ...next, partition: { ...s.partition, isr } };
  // The leader has asked to remove a follower from the ISR, but waits for it until the removal is recorded. Without the
  // rule, it shrinks its own ISR and commits at once.
  if (!here.rules.recorded) return advanceHighWatermark(shrunk, here);
  why.awaitsRecord(here);
  return next;
}

// Followers, and every broker's heartbeat.

const truncateLog = (s: State, end: number): State => ({
  ...s,
  log: s.log.slice(0, end),
  hw: Math.min(s.hw, end),
});

/** Sends a follower's current request to the leader. */
function pollLeader(s: State, here: Here): State {
  const { leader, epoch } = s.partition;
  if (leader === null) return s;
  if (s.role === "truncating")
    here.send(leader, { type: "EpochRequest", epoch, last: lastEpoch(s.log), length: s.log.length });
  if (s.role === "follower") here.send(leader, { type: "Fetch", epoch, offset: s.log.length, hw: s.hw });
  return s;
}

const follow = (s: State, here: Here): State => pollLeader({ ...s, role: "follower" }, here);

const askWhereEpochEnds = (s: State, here: Here): State =>
  s.log.length > 0 ? pollLeader({ ...s, role: "truncating" }, here) : follow(s, here);

/** A version of -1 asks the controller for the partition's current state. */
function sendHeartbeat({ role, partition, restarts }: State, here: Here): void {
  const version = role === "waiting" ? -1 : partition.version;
  here.send(controller, { type: "Heartbeat", version, ...(restarts !== undefined && { restarts }) });
}

function scheduleHeartbeat(s: State, here: Here): void {
  if (s.heartbeats < here.settings.heartbeats) here.setTimer("heartbeat", heartbeatInterval);
}

// The controller: sessions and elections.

function renewSession(s: State, broker: string, here: Here): void {
  if (s.timeouts < here.settings.expiries) here.setTimer(broker, sessionTimeout);
}

function expireSession(s: State, broker: string, here: Here): State {
  const next = { ...s, dead: [...s.dead, broker].sort(), timeouts: s.timeouts + 1 };
  if (next.timeouts >= here.settings.expiries) for (const other of brokersOf(here.nodes)) here.clearTimer(other);
  const { isr: members, leader } = s.partition;
  // The last member stays in the ISR, because it is the only replica that is sure to have every committed message.
  const isr = members.length > 1 ? members.filter((member) => member !== broker) : members;
  if (broker === leader) return electLeader(next, isr, here);
  return isr.length < members.length ? recordPartitionChange(next, { isr }, here) : next;
}

/** Records a change. Every broker is told of a new epoch, but only the leader of a new ISR. */
function recordPartitionChange(s: State, change: Partial<Partition>, here: Here): State {
  const partition = { ...s.partition, ...change, version: s.partition.version + 1 };
  for (const broker of brokersOf(here.nodes))
    if (partition.epoch > s.partition.epoch || broker === partition.leader)
      here.send(broker, { type: "LeaderAndIsr", partition });
  return { ...s, partition };
}

function electLeader(s: State, isr: readonly string[], here: Here): State {
  const live = brokersOf(here.nodes).filter((broker) => !s.dead.includes(broker));
  // The new leader must come from the in-sync replicas (ISR). Without the rule, any live broker will do if none is
  // left.
  const inSync = live.find((broker) => isr.includes(broker));
  const leader = here.rules.clean ? (inSync ?? null) : (inSync ?? live[0] ?? null);

  if (leader === null && s.partition.leader === null) return s;
  const isClean = leader === null || isr.includes(leader);
  if (isClean) why.elects(here);
  return recordPartitionChange(s, { leader, epoch: s.partition.epoch + 1, isr: isClean ? isr : [leader] }, here);
}

/** Starts a new epoch in which a broker that may have lost messages is out of the ISR, unless it is the last member. */
function fenceRestartedBroker(s: State, broker: string, restarts: number, here: Here): State {
  const { leader: previous, epoch, isr: members } = s.partition;
  const isr = members.length > 1 ? members.filter((member) => member !== broker) : members;
  const leader = [previous, ...isr].find((one) => one && isr.includes(one) && !s.dead.includes(one)) ?? null;
  why.fences(broker, isr, here);
  const change = { leader, isr, epoch: epoch + 1, restarts: { ...s.partition.restarts, [broker]: restarts } };
  return recordPartitionChange(s, change, here);
}

export const handlers: Handlers<KafkaTypes> = {
  // The run starts with A as leader, holding a fetch from each follower.
  init: (self, { nodes }) => {
    const followers = self === "A" ? brokersOf(nodes).slice(1) : [];
    return {
      role: self === controller ? "controller" : self === "A" ? "leader" : "follower",
      partition: { leader: "A", epoch: 0, isr: brokersOf(nodes), version: 0 },
      log: [],
      hw: 0,
      fetched: Object.fromEntries(followers.map((broker) => [broker, 0])),
      held: followers,
      proposed: null,
      dead: [],
      timeouts: 0,
      heartbeats: 0,
      commits: [],
      acks: [],
      exposed: [],
      led: [],
      hasIsrGrown: false,
    };
  },
  onStart: (s, here, restarted) => {
    if (s.role === "controller") {
      for (const broker of brokersOf(here.nodes)) if (!s.dead.includes(broker)) renewSession(s, broker, here);
      return;
    }
    scheduleHeartbeat(s, here);
    if (!restarted) return;
    let next: State = { ...s, role: "waiting", fetched: {}, held: [] };
    if (here.settings.pageCache) {
      why.losesPageCache(here);
      next = { ...truncateLog(next, 0), restarts: (s.restarts ?? 0) + 1 };
    }
    sendHeartbeat(next, here);
    return next;
  },
  requests: ({ role, log }, _, { settings }) =>
    role === "leader" && log.length < settings.messages ? [{ type: "produce" }] : [],
  onRequest: (s, _, here) => onProduce(s, here),
  onMessage: {
    /** A fetch acknowledges everything before its offset. A follower that has caught up rejoins the ISR. */
    Fetch: (s, { epoch, offset, hw }, from, here) => {
      if (s.role !== "leader" || epoch !== s.partition.epoch) return;
      const held = [...new Set([...s.held, from])].sort();
      let next = advanceHighWatermark({ ...s, held, fetched: { ...s.fetched, [from]: offset } }, here);
      if (next.held.includes(from) && hw < next.hw) {
        here.send(from, { type: "FetchResponse", epoch, offset, log: [], hw: next.hw });
        next = { ...next, held: next.held.filter((broker) => broker !== from) };
      }
      const { isr } = s.partition;
      if (isr.includes(from) || offset < s.log.length || s.proposed !== null) return next;
      return proposeIsr(next, [...isr, from].sort(), here);
    },
    FetchResponse: (s, { epoch, offset, log, hw }, _, here) => {
      if (s.role !== "follower" || epoch !== s.partition.epoch || offset !== s.log.length) return;
      const next = { ...s, log: [...s.log, ...log], hw: Math.max(s.hw, Math.min(hw, offset + log.length)) };
      return log.length > 0 || next.hw > s.hw ? pollLeader(next, here) : s;
    },
    /** The controller records a leader's change to the ISR, unless the partition has changed since. */
    AlterIsr: (s, { version, isr }, _, here) =>
      version === s.partition.version ? recordPartitionChange(s, { isr }, here) : s,
    /** The controller renews a broker's session, and holds an election if the partition has no leader. */
    Heartbeat: (s, { version, restarts = 0 }, from, here) => {
      renewSession(s, from, here);
      const next = { ...s, dead: s.dead.filter((broker) => broker !== from) };
      if (restarts > (s.partition.restarts?.[from] ?? 0)) return fenceRestartedBroker(next, from, restarts, here);
      const after = s.partition.leader === null ? electLeader(next, s.partition.isr, here) : next;
      if (after.partition === s.partition && version < s.partition.version)
        here.send(from, { type: "LeaderAndIsr", partition: s.partition });
      return after;
    },
    /** A broker takes the role that the controller gives it. */
    LeaderAndIsr: (s, { partition }, _, here) => {
      if ((partition.restarts?.[here.self] ?? 0) < (s.restarts ?? 0)) return;
      const isNewer = partition.version > s.partition.version;
      if (!isNewer && (s.role !== "waiting" || partition.version < s.partition.version)) return;
      const informed = { ...s, partition, proposed: isNewer ? null : s.proposed };
      if (s.role !== "waiting" && partition.epoch === s.partition.epoch)
        return s.role === "leader" ? awaitFollowers(informed, here) : informed;
      const next = { ...informed, fetched: {}, held: [] };
      if (partition.leader === here.self) return awaitFollowers({ ...next, role: "leader" }, here);
      here.clearTimer("lag");
      if (partition.leader === null) return { ...next, role: "waiting" };
      if (here.rules.epochs && s.log.length > s.hw) why.asksBeforeTruncating(here);
      // [epochs] KIP-101: a follower asks the new leader where its own last epoch ends, and truncates only there.
      // Without the rule, it truncates to its own high watermark (hw).
      return here.rules.epochs ? askWhereEpochEnds(next, here) : follow(truncateLog(next, s.hw), here);
    },
    /** KIP-101: the leader says where the follower's last epoch ends in its own log. */
    EpochRequest: (s, { epoch, last, length }, from, here) => {
      if (s.role !== "leader" || epoch !== s.partition.epoch) return;
      const end = epochEndOffset(s.log, last);
      here.send(from, { type: "EpochResponse", epoch, last, length, end, found: lastEpoch(s.log.slice(0, end)) });
    },
    EpochResponse: (s, { epoch, last, length, found, end }, _, here) => {
      if (s.role !== "truncating" || epoch !== s.partition.epoch) return;
      if (last !== lastEpoch(s.log) || length !== s.log.length) return;
      // KIP-279: the leader's answer also names the epoch that it found. The follower truncates to that epoch's end in
      // both logs, and asks again if they may still differ.
      const next = truncateLog(s, here.rules.foundEpoch ? Math.min(end, epochEndOffset(s.log, found)) : end);
      if (here.rules.foundEpoch && lastEpoch(next.log) !== found) return askWhereEpochEnds(next, here);
      return follow(next, here);
    },
  },
  onTimer: (s, timer, here) => {
    if (timer === "lag") return shrinkIsr(s, here);
    if (timer !== "heartbeat") return expireSession(s, timer, here);
    // Each heartbeat also repeats whichever request is still unanswered.
    sendHeartbeat(s, here);
    if (s.proposed !== null) proposeIsr(s, s.proposed, here);
    const next = { ...s, heartbeats: s.heartbeats + 1 };
    scheduleHeartbeat(next, here);
    return pollLeader(next, here);
  },
};
