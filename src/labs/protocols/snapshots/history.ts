// The run as a space-time diagram needs it: when each process recorded its state, and when each message travelled.
import { type Envelope, type NodeId, type Step, type Trace } from "../lab-kit";
import { inRound, latestRound, type SnapshotTypes } from "./state";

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
    const [senderCut = Infinity, receiverCut = Infinity] = [recordedAt.get(from), recordedAt.get(to)];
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
