// A fast simulation of bilateral anti-entropy (honu, entropy.go) that records only what the chart measures, so that 45
// replicas can run for twelve simulated minutes many times a second. A test checks that it agrees with the
// “anti-entropy” simulation.
import { crossesContinents, keyedRandom, randomPurpose, roundTripsMs, uniformIndex } from "../chart-kit";
import {
  computeReward,
  type RandomSource,
  type SessionResult,
  updatedEstimate,
} from "../../protocols/anti-entropy/bandit";
import { peerLists } from "../../protocols/anti-entropy/state";
import { Network } from "./conditions";
import { Ranking } from "./contenders";
import { changesOf, type Experiment, scheduleOfWrites, type WriteSchedule, writeIntervalMs } from "./experiment";
import { sampleArm } from "./sampling";
import { TournamentTree } from "./tournament-tree";

/** A measured write, and its arrival time at each replica in milliseconds (−1 if it never arrived). */
export interface MeasuredWrite {
  readonly at: number;
  readonly arrived: Float64Array;
  /** The replica from which each one received it. The writer is its own source. */
  readonly sources: Int8Array;
}

/** Session statistics, aggregated so that a run of 100,000 sessions needs almost no memory. */
interface SessionStats {
  /** Sessions started during the measurement, indexed by replica as `from * size + to`. */
  readonly chosen: Uint32Array;
  /** The total reward of all replicas in their nth session. */
  readonly earned: number[];
  /** Sessions between regions in each window of `windowMs`, indexed in host order as `from * regionCount + to`. */
  readonly windows: readonly Uint32Array[];
}

/** One session of the followed replica. */
export interface Call {
  readonly arm: number;
  readonly isRandom: boolean;
  readonly roundTrip: number;
  readonly reward: number;
  /** The part of the reward that is for speed. */
  readonly forSpeed: number;
  /** The replica's estimate of every peer after the session. */
  readonly estimates: readonly number[];
}

/** The conditions of one session of the followed replica. */
export interface CallPlan {
  /** Overrides the bandit's choice. */
  readonly arm?: number | undefined;
  /** The peers to which its links are slow. */
  readonly slow: readonly number[];
  /** Replaces the experiment's learning rate, for this replica only. */
  readonly step?: number | undefined;
}

export const slowRoundTrip = 200;

/** Returns the round-trip time of a link once it is slow. */
export const slowed = (roundTrip: number): number => Math.max(slowRoundTrip, 2 * roundTrip);

/** Records one replica's sessions, and ends the run after `calls` of them. */
export interface Follower {
  readonly self: number;
  readonly calls: number;
  /** The time of its first session, in milliseconds. */
  readonly start?: number;
  /** One for each session. */
  readonly plans?: readonly CallPlan[];
}

export const windowMs = 10_000;

/** The authors' connection timeout, in milliseconds. */
const connectionTimeoutMs = 10_000;

const noWeights = new Float64Array();

const enum Next {
  Choose,
  Ask,
  BeHeard,
  TakeAnswer,
  BePushed,
  Finish,
}

/** The writes that a client has yet to make at a replica, as a range of indices into its schedule. */
interface PendingWrites {
  readonly key: number;
  readonly times: Float64Array;
  readonly end: number;
  next: number;
}

interface Replica {
  /** Undefined for the authors' strategies, whose arms are single peers. */
  readonly ranking: Ranking | undefined;
  readonly clients: readonly PendingWrites[];
  readonly values: Float64Array;
  readonly counts: Float64Array;
  readonly peers: readonly number[];
  /** Cumulative weights of the arms, for distance-based selection. */
  readonly cumulativeWeights: Float64Array;
  /** The latest local version of each key. */
  readonly versions: Int32Array;
  /** The versions in flight to and from the peer. Only those of the keys in `wanted` and `offered` are delivered. */
  readonly sent: Int32Array;
  readonly back: Int32Array;
  next: Next;
  arm: number;
  /** The start of the current session, and its latest round trip or the time that it took to fail. */
  began: number;
  roundTrip: number;
  /** The number of new versions that the current session has stored on either side. */
  delivered: number;
  /** The number of completed sessions. */
  pulls: number;
  /** The keys that the peer requested and returned, as bit masks. */
  wanted: number;
  offered: number;
  /** Undefined unless the pull has returned or requested something. */
  session: SessionResult | undefined;
}

/**
 * Returns cumulative weights in which a peer's probability is inversely proportional to the square of the number of
 * peers that are no further away (Demers et al., 1987).
 */
function distanceWeights(regions: readonly number[], self: number, peers: readonly number[]): Float64Array {
  const roundTrips = peers.map((peer) => roundTripsMs[regions[self] ?? 0]?.[regions[peer] ?? 0] ?? 0);
  let sum = 0;
  return Float64Array.from(roundTrips, (one) => (sum += roundTrips.filter((other) => other <= one).length ** -2));
}

export class BanditSimulation {
  /** Each replica's region, as an index into `cloudRegions`. */
  readonly regions: readonly number[];
  readonly tally: SessionStats;
  /** The measured writes of each key, in host order. */
  readonly writes: readonly (readonly MeasuredWrite[])[];
  /** The start and end of the measurement, in milliseconds. */
  readonly from: number;
  readonly until: number;
  /** The sessions of the followed replica. */
  readonly calls: Call[] = [];
  private isRandom = false;
  private readonly network: Network;
  private readonly all: readonly Replica[];
  /** The time of each replica's next step. */
  private readonly line: TournamentTree;
  private readonly schedules: readonly WriteSchedule[];
  private draws = 0;
  private readonly chance = (): number => keyedRandom(this.seed, randomPurpose.pick, this.draws++);
  private readonly random: RandomSource = {
    happens: (probability) => this.chance() < probability,
    below: (size) => uniformIndex(this.chance(), size),
  };

  constructor(
    private readonly of: Experiment,
    private readonly seed: number,
    private readonly follower?: Follower,
  ) {
    const { order, replicas, phases } = of;
    const size = order.length * replicas;
    const regions = Array.from({ length: size }, (_, index) => order[Math.floor(index / replicas)] ?? 0);
    this.regions = regions;
    this.from = phases.idle + phases.learning;
    this.until = this.from + phases.watched;
    this.network = new Network(regions, changesOf(of), of.pause);
    const offsetOf = (key: number): number =>
      of.isStaggered ? (key * writeIntervalMs) / order.length : 1000 * keyedRandom(seed, randomPurpose.clock, key);
    this.schedules = order.map((_, key) => scheduleOfWrites(of, key, offsetOf(key)));
    this.writes = this.schedules.map(({ times, unwatched }) =>
      Array.from(times.subarray(unwatched), (at): MeasuredWrite => ({
        at,
        arrived: new Float64Array(size).fill(-1),
        sources: new Int8Array(size),
      })),
    );
    const keys = (): Int32Array => new Int32Array(order.length);
    this.all = peerLists(of.topology, regions, replicas).map((peers, self): Replica => ({
      ranking: of.contender && new Ranking(of.contender, regions[self] ?? 0, order, this.chance),
      clients: this.clientsAt(self),
      values: new Float64Array(peers.length),
      counts: new Float64Array(peers.length),
      peers,
      cumulativeWeights: of.strategy === "distance" ? distanceWeights(regions, self, peers) : noWeights,
      versions: keys(),
      sent: keys(),
      back: keys(),
      next: Next.Choose,
      arm: 0,
      began: 0,
      roundTrip: 0,
      delivered: 0,
      pulls: 0,
      wanted: 0,
      offered: 0,
      session: undefined,
    }));
    this.tally = {
      chosen: new Uint32Array(size * size),
      earned: [],
      windows: Array.from({ length: Math.floor(this.until / windowMs) + 1 }, () => new Uint32Array(order.length ** 2)),
    };
    this.line = new TournamentTree(
      regions.map(
        (_, self) =>
          (self === follower?.self ? follower.start : undefined) ??
          of.pause + 1000 * keyedRandom(seed, randomPurpose.timer, self),
      ),
    );
  }

  run(): this {
    for (;;) {
      const self = this.line.first;
      const now = this.line.dueOf(self);
      if (now > this.until || this.calls.length === this.follower?.calls) break;
      this.network.advanceTo(now);
      this.line.set(self, now + this.step(self, this.replica(self), now));
    }
    for (const [index] of this.all.entries()) this.at(index, this.until);
    return this;
  }

  /** Clients write to the first replica of their region. */
  private clientsAt(self: number): readonly PendingWrites[] {
    return this.schedules.flatMap(({ times, stays }, key) =>
      stays
        .filter(({ host }) => host * this.of.replicas === self)
        .map(({ start, end }) => ({ key, times, next: start, end })),
    );
  }

  private replica(index: number): Replica {
    const replica = this.all[index];
    if (!replica) throw new Error(`There is no replica ${index}.`);
    return replica;
  }

  /** Takes a replica's next step, and returns the delay until the one after. */
  private step(self: number, replica: Replica, now: number): number {
    const peer = replica.peers[replica.arm] ?? 0;
    if (replica.next === Next.Choose) return this.choose(self, replica, now);
    if (replica.next === Next.Finish) return this.finish(self, replica, now);
    const half = this.roundTrip(self, peer) / 2;
    switch (replica.next) {
      case Next.Ask:
        copy(this.at(self, now).versions, replica.sent);
        replica.next = Next.BeHeard;
        return half;
      case Next.BeHeard:
        // A mute peer echoes the caller's own versions, so neither side finds anything to send.
        compare(replica, this.network.link(self, peer).isMute ? replica.sent : this.at(peer, now).versions);
        replica.next = Next.TakeAnswer;
        return half;
      case Next.TakeAnswer: {
        const newer = this.accept(self, peer, replica.back, replica.offered, now);
        replica.roundTrip = 2 * half;
        replica.delivered = countBits(newer);
        if (!replica.ranking && (replica.offered | replica.wanted) !== 0) {
          replica.session = this.appraise(self, peer, replica, newer, now);
        }
        if (replica.wanted === 0) return this.finish(self, replica, now);
        // Push the latest version of each requested key.
        copy(replica.versions, replica.sent);
        replica.next = Next.BePushed;
        return half;
      }
      case Next.BePushed:
        replica.delivered += countBits(this.accept(peer, self, replica.sent, replica.wanted, now));
        replica.next = Next.Finish;
        return half;
    }
  }

  /** Returns the plan of the current session, if the replica is the followed one. */
  private planOf(self: number): CallPlan | undefined {
    return self === this.follower?.self ? this.follower.plans?.[this.calls.length] : undefined;
  }

  private roundTrip(self: number, peer: number): number {
    const usual = this.network.roundTrip(self, peer);
    return this.planOf(self)?.slow.includes(peer) || this.planOf(peer)?.slow.includes(self) ? slowed(usual) : usual;
  }

  /** Returns a replica after applying any writes that its clients have made by `now`. */
  private at(self: number, now: number): Replica {
    const replica = this.replica(self);
    for (const client of replica.clients) {
      const { key, times, end } = client;
      while (client.next < end && (times[client.next] ?? 0) <= now) {
        const at = times[client.next++] ?? 0;
        replica.versions[key] = client.next;
        this.see(self, self, key, client.next, at);
      }
    }
    return replica;
  }

  private see(self: number, source: number, key: number, version: number, at: number): void {
    const nth = version - 1 - (this.schedules[key]?.unwatched ?? 0);
    const write = nth < 0 ? undefined : this.writes[key]?.[nth];
    if (!write) return;
    write.arrived[self] = at;
    write.sources[self] = source;
  }

  private choose(self: number, replica: Replica, now: number): number {
    const { dial, lost } = this.of;
    replica.arm = this.chooseArm(self, replica);
    replica.session = undefined;
    replica.began = now;
    replica.delivered = 0;
    const peer = replica.peers[replica.arm] ?? 0;
    const link = this.network.link(self, peer);
    const hangs = this.happens(link.hangs);
    const fails = hangs || this.happens(Math.max(lost, link.refusals));
    const wait = hangs ? connectionTimeoutMs : this.roundTrip(self, peer) * dial;
    replica.next = fails ? Next.Finish : Next.Ask;
    replica.roundTrip = wait;
    return wait;
  }

  /** Uses a random number only if the outcome is uncertain. */
  private happens(probability: number): boolean {
    return probability >= 1 || (probability > 0 && this.random.happens(probability));
  }

  private chooseArm(self: number, replica: Replica): number {
    const { strategy, randomTies, order, replicas } = this.of;
    if (self === this.follower?.self) return this.chooseForFollowed(self, replica);
    if (!replica.ranking) return sampleArm(strategy, replica, replica.cumulativeWeights, randomTies, this.random);
    // The arms are the other replicas in order, so those of one region are adjacent.
    const first = order.indexOf(replica.ranking.choose()) * replicas;
    if (first > self) return first - 1 + this.random.below(replicas);
    return first + this.random.below(self < first + replicas ? replicas - 1 : replicas);
  }

  private chooseForFollowed(self: number, replica: Replica): number {
    this.isRandom = false;
    const planned = this.planOf(self)?.arm;
    if (planned !== undefined) return planned;
    const random = { ...this.random, happens: (chance: number) => (this.isRandom = this.random.happens(chance)) };
    return sampleArm(this.of.strategy, replica, replica.cumulativeWeights, this.of.randomTies, random);
  }

  /** Stores the newer versions of `keys`, and returns the keys that had one. Both are bit masks. */
  private accept(self: number, source: number, brought: Int32Array, keys: number, now: number): number {
    const { versions, ranking } = this.at(self, now);
    let newer = 0;
    for (let rest = keys; rest !== 0; rest &= rest - 1) {
      const key = 31 - Math.clz32(rest & -rest);
      const version = brought[key] ?? 0;
      if (version <= (versions[key] ?? 0)) continue;
      versions[key] = version;
      this.see(self, source, key, version, now);
      ranking?.receive(this.originOf(key, version));
      newer |= 1 << key;
    }
    return newer;
  }

  /** Returns the region in which a version was written. */
  private originOf(key: number, version: number): number {
    for (const { host, end } of this.schedules[key]?.stays ?? []) if (version <= end) return this.of.order[host] ?? 0;
    return 0;
  }

  /** Collects the inputs to the reward. Like the authors' code, it times each phase separately. */
  private appraise(self: number, peer: number, { back, wanted }: Replica, newer: number, now: number): SessionResult {
    const duration = this.roundTrip(self, peer);
    let items = 0;
    let age = 0;
    for (let key = 0; key < back.length; key++) {
      if ((newer & (1 << key)) === 0) continue;
      items++;
      age += now - (this.schedules[key]?.times[(back[key] ?? 1) - 1] ?? now);
    }
    return {
      pull: { took: duration, items },
      push: wanted === 0 ? undefined : { took: duration, items: countBits(wanted) },
      age: age / Math.max(1, items),
      crosses: crossesContinents(this.regions[self] ?? 0, this.regions[peer] ?? 0),
      // The keys of a pair are adjacent, starting at an even index.
      pair: (newer & (newer >> 1) & 0x5555) !== 0,
    };
  }

  private finish(self: number, replica: Replica, now: number): number {
    const { ranking, roundTrip, delivered, began } = replica;
    const region = this.regions[replica.peers[replica.arm] ?? 0] ?? 0;
    if (ranking) ranking.learn({ region, roundTrip, delivered, duration: now - began });
    else this.rewardArm(self, replica);
    this.count(self, replica, now);
    replica.next = Next.Choose;
    return this.network.pauses[self] ?? 0;
  }

  private rewardArm(self: number, replica: Replica): void {
    const { reward, step } = this.of;
    const paid = replica.session ? computeReward(reward, replica.session) : 0;
    const { values, counts, arm } = replica;
    const nth = (counts[arm] ?? 0) + 1;
    counts[arm] = nth;
    values[arm] = updatedEstimate(values[arm] ?? 0, paid, nth, this.planOf(self)?.step ?? step);
    if (self === this.follower?.self)
      this.calls.push({
        arm,
        isRandom: this.isRandom,
        roundTrip: this.roundTrip(self, replica.peers[arm] ?? 0),
        reward: paid,
        forSpeed: replica.session ? computeReward("speed-only", replica.session) : 0,
        estimates: [...values],
      });
    const { earned } = this.tally;
    earned[replica.pulls] = (earned[replica.pulls] ?? 0) + paid;
    replica.pulls++;
  }

  private count(self: number, replica: Replica, now: number): void {
    const {
      regions,
      tally: { chosen, windows },
      of: { order, replicas },
    } = this;
    const peer = replica.peers[replica.arm] ?? 0;
    if (now >= this.from) chosen[self * regions.length + peer] = (chosen[self * regions.length + peer] ?? 0) + 1;
    const window = windows[Math.floor(now / windowMs)];
    const pair = Math.floor(self / replicas) * order.length + Math.floor(peer / replicas);
    if (window) window[pair] = (window[pair] ?? 0) + 1;
  }
}

function countBits(mask: number): number {
  let count = 0;
  for (let rest = mask; rest !== 0; rest &= rest - 1) count++;
  return count;
}

/** Faster than `set` for an array this short. */
function copy(from: Int32Array, to: Int32Array): void {
  for (let key = 0; key < from.length; key++) to[key] = from[key] ?? 0;
}

/**
 * Compares the versions that the initiator sent with the peer's, which go into `back`. The peer offers only keys that
 * the initiator listed. This is the hottest loop, so it tests sign bits instead of branching.
 */
function compare(replica: Replica, versions: Int32Array): void {
  const { sent, back } = replica;
  let wanted = 0;
  let offered = 0;
  for (let key = 0; key < sent.length; key++) {
    const ownVersion = sent[key] ?? 0;
    const peerVersion = versions[key] ?? 0;
    back[key] = peerVersion;
    wanted |= ((peerVersion - ownVersion) >>> 31) << key;
    offered |= (((ownVersion - peerVersion) & (0 - ownVersion)) >>> 31) << key;
  }
  replica.wanted = wanted;
  replica.offered = offered;
}
