// Process state and messages (Chandy and Lamport, §3.2).
import type { Context, Envelope, NodeId, Run, Snapshot, Step, Trace } from "../lab-kit";

export interface Process {
  /** The process's state in the underlying computation. */
  readonly state: string;
  readonly sent: number;
  /** The recorded state, or null before the process has recorded it. */
  readonly recorded: string | null;
  /** The recorded contents of its incoming channels. */
  readonly underWay: readonly { readonly from: NodeId; readonly content: string }[];
  /** The senders whose channels are still being recorded. */
  readonly open: readonly NodeId[];
  /** The peers that are still owed a marker. Empty unless markers may be held back. */
  readonly owed: readonly NodeId[];
  /** The number of snapshots before the one that the fields above belong to. Absent for the first. */
  readonly round?: number;
  /** A history variable: its sends and receipts, other than of markers, in order: "to Q", "from Q". */
  readonly traffic: readonly string[];
  /** A history variable: the length of `traffic` when the process started this snapshot, or null if it did not. */
  readonly startedAfter: number | null;
  /** A history variable: the length of `traffic` when the process last recorded its state. */
  readonly recordedAfter: number;
}

export type Message =
  | { readonly type: "Marker"; readonly round?: number }
  | { readonly type: "Message"; readonly content: string };

/** User actions: start a snapshot ("record"), send a message or a marker, or finish the task. */
export type Request =
  | { readonly type: "record" }
  | { readonly type: "send"; readonly to: NodeId; readonly content: string }
  | { readonly type: "finish" }
  /** Sends a marker that is owed. */
  | { readonly type: "mark"; readonly to: NodeId };

/** The ids of the protocol rules that the user can switch off. Each is described in rules.ts. */
export type Rules = "order" | "first" | "underWay";
/** The ids of the rules that have a proposed alternative. Each is described in rules.ts. */
export type Proposals = "markAtOnce" | "markSender" | "closeEach";

export interface SnapshotTypes {
  readonly state: Process;
  readonly message: Message;
  readonly request: Request;
  readonly rule: Rules | Proposals;
  readonly settings: {
    readonly system: "token" | "letters" | "task";
    readonly starters: number;
    readonly sends: number;
  };
}
/** A run's fixed setup: its nodes, its settings, and which rules are on (`Run` in the lab kit). */
export type Config = Run<SnapshotTypes>;

export const latestRound = (all: readonly Process[]): number => Math.max(...all.map(({ round = 0 }) => round));

/** Returns a process's part in a snapshot, which is blank if the process has yet to hear of it. */
export const inRound = (process: Process, round: number): Process =>
  (process.round ?? 0) < round ? { ...process, recorded: null, underWay: [], open: [], round } : process;

/** Returns each process's part in the latest snapshot. */
export function latestSnapshot({ states }: Pick<Snapshot<SnapshotTypes>, "states">): Readonly<Record<NodeId, Process>> {
  const round = latestRound(Object.values(states));
  return Object.fromEntries(Object.entries(states).map(([id, process]) => [id, inRound(process, round)]));
}

export const isSnapshotComplete = (all: readonly Process[]): boolean =>
  all.every(({ recorded, open, round }) => recorded !== null && open.length === 0 && round === all[0]?.round);

export type Here = Context<SnapshotTypes>;

// The underlying systems, as one state machine per process (Figures 3, 5 and 6).

interface Transition {
  readonly from: string;
  readonly to: string;
  readonly message: string;
}

interface Behaviour {
  readonly initial: string;
  readonly sends: readonly Transition[];
  readonly receives: readonly Transition[];
  /** An internal transition, which involves no message. */
  readonly finishes?: { readonly from: string; readonly to: string };
}

/** A system that passes a single token or task around. */
const tokenPassing = (item: string, self: NodeId): Behaviour => ({
  initial: self === "P" ? item : `no ${item}`,
  sends: [{ from: item, to: `no ${item}`, message: item }],
  receives: [{ from: `no ${item}`, to: item, message: item }],
});

const letters: Readonly<Record<NodeId, Behaviour>> = {
  P: {
    initial: "A",
    sends: [{ from: "A", to: "B", message: "M" }],
    receives: [{ from: "B", to: "A", message: "M′" }],
  },
  Q: {
    initial: "C",
    sends: [{ from: "C", to: "D", message: "M′" }],
    receives: [{ from: "D", to: "C", message: "M" }],
  },
};

/** A message with no transition from the current state is consumed without effect. */
export const stateAfterReceiving = ({ receives }: Behaviour, state: string, content: string): string =>
  receives.find(({ from, message }) => from === state && message === content)?.to ?? state;

export function behaviourOf(system: string, self: NodeId): Behaviour {
  switch (system) {
    case "letters":
      return letters[self] ?? { initial: "E", sends: [], receives: [] };
    case "task":
      return { ...tokenPassing("task", self), finishes: { from: "task", to: "finished" } };
    default:
      return tokenPassing("token", self);
  }
}

/** Returns whether a state or message counts towards the conserved total. A finished task still counts. */
export const isConserved = (content: string): boolean => ["token", "task", "finished"].includes(content);

// The run as a space-time diagram needs it: when each process recorded its state, and when each message travelled.

/** A message's journey from sender to receiver. Times are step counts. */
export interface Flight extends Envelope<SnapshotTypes> {
  readonly sent: number;
  /** Undefined while the message is in flight. */
  readonly received: number | undefined;
  /**
   * How an application message crosses the cut, if it does. A "missed" one should have been recorded, and a
   * "backwards" one was sent after the cut but received before it.
   */
  readonly crossing: "recorded" | "missed" | "backwards" | undefined;
}

/** When each process recorded its state for the latest snapshot, and when each message was sent and received. */
export interface History {
  readonly recordedAt: ReadonlyMap<NodeId, number>;
  readonly flights: readonly Flight[];
}

export function historyOf({ steps, states, stateOf }: Trace<SnapshotTypes>): History {
  const round = latestRound(Object.values(states));
  const recordedAt = new Map<NodeId, number>();
  const deliveries = new Map<number, Step<SnapshotTypes>>();
  for (const step of steps) {
    const { index, node, envelope, message } = step;
    if (node !== undefined && !recordedAt.has(node) && inRound(step.stateOf(node), round).recorded)
      recordedAt.set(node, index + 1);
    if (envelope && message) deliveries.set(envelope.id, step);
  }
  const crossingOf = ({ id, from, to, message }: Envelope<SnapshotTypes>, sent: number): Flight["crossing"] => {
    const senderCut = recordedAt.get(from) ?? Infinity;
    const receiverCut = recordedAt.get(to) ?? Infinity;
    const delivery = deliveries.get(id);
    if (message.type === "Marker" || receiverCut === Infinity) return undefined;
    if (!delivery) return sent < senderCut && !stateOf(to).open.includes(from) ? "missed" : undefined;
    if (delivery.index + 1 < receiverCut) return sent > senderCut ? "backwards" : undefined;
    if (delivery.stateOf(to).underWay.length !== delivery.previous.stateOf(to).underWay.length) return "recorded";
    return sent < senderCut ? "missed" : undefined;
  };
  const flights = steps.flatMap(({ index, sent }) =>
    sent.map((envelope): Flight => {
      const delivery = deliveries.get(envelope.id);
      return {
        ...envelope,
        sent: index + 1,
        received: delivery && delivery.index + 1,
        crossing: crossingOf(envelope, index + 1),
      };
    }),
  );
  return { recordedAt, flights };
}
