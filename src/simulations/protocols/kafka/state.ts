// The state and messages of one partition.
import { type Context, joinList } from "../lab-kit";

/** The partition's metadata in ZooKeeper. `version` grows with every change. */
export interface Partition {
  readonly leader: string | null;
  readonly epoch: number;
  readonly isr: readonly string[];
  readonly version: number;
  /** The latest restart of each broker that the controller has accounted for. See `State.restarts`. */
  readonly restarts?: Readonly<Record<string, number>>;
}

/** The leader epoch of each message. An epoch and an offset together identify a message. */
export type Log = readonly number[];

/** A log that a leader has begun with, committed or acknowledged, and the epoch in which it did. */
export interface Promised {
  readonly log: Log;
  readonly epoch: number;
}

/** One node's state. The controller and the brokers share this type, and each uses only some fields. */
export interface State {
  readonly role: "controller" | "leader" | "truncating" | "follower" | "waiting";
  readonly partition: Partition;
  readonly log: Log;
  /** The high watermark: the offset below which this broker knows messages to be committed. */
  readonly hw: number;
  /** Leader: each follower's latest fetch offset. */
  readonly fetched: Readonly<Record<string, number>>;
  /** Leader: the followers whose fetches it is holding until it has news. */
  readonly held: readonly string[];
  /** Leader: an ISR that the controller has yet to confirm. It survives a crash, because it may still take effect. */
  readonly proposed: readonly string[] | null;
  /** Controller: the brokers whose sessions have expired. */
  readonly dead: readonly string[];
  /** Leader, with acks=1: the log that it has last acknowledged to producers. */
  readonly acknowledged?: Promised;
  /** How often this broker has lost its page cache. It stands for Kafka's broker epoch. */
  readonly restarts?: number;
  /** How many sessions the controller has expired, or how often a leader has shrunk the ISR. */
  readonly timeouts: number;
  readonly heartbeats: number;
  // History variables: what this broker has committed and acknowledged as leader, and the first message that it has had
  // below its high watermark at each offset.
  readonly commits: readonly Promised[];
  readonly acks: readonly Promised[];
  readonly exposed: Log;
  /** A history variable: each epoch that this broker has led, with the log that it began with. */
  readonly led: readonly Promised[];
  /** A history variable: whether the controller has added a replica to the ISR at a leader's request. */
  readonly hasIsrGrown: boolean;
}

/** A follower's question, which the answer repeats: its current epoch, and its log's last epoch and length. */
export interface EpochQuery {
  readonly epoch: number;
  readonly last: number;
  readonly length: number;
}

export interface KafkaTypes {
  state: State;
  message:
    | { readonly type: "Heartbeat"; readonly version: number; readonly restarts?: number }
    | { readonly type: "LeaderAndIsr"; readonly partition: Partition }
    | { readonly type: "AlterIsr"; readonly version: number; readonly isr: readonly string[] }
    | ({ readonly type: "EpochRequest" } & EpochQuery)
    /** `found` is the leader's latest epoch up to `last`, and `end` is where that epoch ends in the leader's log. */
    | ({ readonly type: "EpochResponse"; readonly found: number; readonly end: number } & EpochQuery)
    | { readonly type: "Fetch"; readonly epoch: number; readonly offset: number; readonly hw: number }
    | {
        readonly type: "FetchResponse";
        readonly epoch: number;
        readonly offset: number;
        readonly log: Log;
        readonly hw: number;
      };
  request: { readonly type: "produce" };
  rule: "allInSync" | "recorded" | "clean" | "epochs" | "foundEpoch";
  settings: {
    readonly acks: "all" | "leader";
    readonly minIsr: number;
    readonly pageCache: boolean;
    readonly messages: number;
    readonly expiries: number;
    readonly lags: number;
    readonly heartbeats: number;
  };
}
export type Here = Context<KafkaTypes>;

export const controller = "Controller";
/** The part of Kafka's design documentation that describes what the paper leaves out. */
export const designCitation = "Kafka design, § Replication";
export const kip966 = "KIP-966, § Motivation";

export const producer = { who: "Producer", face: "long hair" } as const;
export const consumer = { who: "Consumer", face: "short hair" } as const;

export const brokersOf = (nodes: readonly string[]): readonly string[] => nodes.filter((node) => node !== controller);
export const lastEpoch = (log: Log): number => log.at(-1) ?? -1;
/** Returns the offset at which the first later epoch begins, or the log end offset. */
export const epochEndOffset = (log: Log, epoch: number): number => log.filter((one) => one <= epoch).length;
export const hasPrefix = (log: Log, prefix: Log): boolean => prefix.every((epoch, offset) => log[offset] === epoch);

/** Whether a leader must turn producers away. min.insync.replicas applies only to acks=all. */
export const isBelowMinIsr = ({ partition }: State, { acks, minIsr }: KafkaTypes["settings"]): boolean =>
  acks === "all" && partition.isr.length < minIsr;

export const kip101 = "KIP-101, § Motivation";

// The simulation's messages have no contents. An offset and an epoch identify one, so they determine its name.

const namesByEpoch = [
  ["buy tea", "paid", "packed", "sent", "signed", "rated"],
  ["viewed", "edited", "boxed", "held", "found", "liked"],
  ["listed", "priced", "sold", "taxed", "filed", "shut"],
];

export const messageName = (offset: number, epoch: number | undefined): string =>
  namesByEpoch[epoch ?? 0]?.[offset] ?? `${offset}e${epoch}`;

/** Names the messages of a log from offset `from` up to `to`: “paid” (offset 1). */
export function describeMessages(log: Log, from: number, to = log.length): string {
  if (to - from > 2) return `offsets ${from} to ${to - 1}`;
  const names = log.slice(from, to).map((epoch, at) => `“${messageName(from + at, epoch)}”`);
  return `${joinList(names)} (${to - from === 1 ? `offset ${from}` : `offsets ${from} and ${from + 1}`})`;
}
