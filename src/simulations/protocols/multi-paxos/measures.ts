// What the parliament measures: messages for each decree, and the clients' latency.
import { type Measure, messagesSent, type NodeId, sum } from "../lab-kit";
import { latenciesWithPresidentAt, roundTrip } from "./settings";
import type { Parliament } from "./state";

/**
 * The mean client latency over all sites: the president's processing time plus the round trip to it. Undefined when the
 * priests are all in one place (the paper's Chamber).
 */
const clientLatencyMeasure: Measure<Parliament> = {
  title: "Mean latency for clients across all sites",
  unit: "ms",
  track: ({ nodes, settings: { site } }) => {
    if (site === "chamber") return () => undefined;
    const latencies = latenciesWithPresidentAt(site, nodes);
    const meanRoundTrip = (president: NodeId): number =>
      sum(nodes.map((id) => roundTrip(id, president, latencies))) / nodes.length;
    const requestedAt = new Map<string, number>();
    const waits: number[] = [];
    return (_, step) => {
      const { recorded = [], at = 0, node } = step ?? {};
      for (const { type, client } of recorded) {
        if (type === "call") requestedAt.set(client, at);
        else if (node !== undefined) waits.push(at - (requestedAt.get(client) ?? at) + meanRoundTrip(node));
      }
      return waits.length === 0 ? undefined : sum(waits) / waits.length;
    };
  },
};

export const measures: Readonly<Record<string, Measure<Parliament>>> = {
  each: {
    title: "Messages per entry",
    unit: "messages",
    paper: {
      figure: "about 3N under one leader; 2N if Success travels with the next BeginBallot",
      source: "§3.2.2",
      value: ({ nodes, settings }) => (settings.riding ? 2 : 3) * nodes.length,
      differs: "A leader sends itself no messages, and all entries share one NextBallot.",
    },
    track: () => {
      let sent = 0;
      return ({ states }, step) => {
        sent += step?.sent.length ?? 0;
        const executed = Math.max(...Object.values(states).map(({ done }) => done.length));
        return executed > 0 ? sent / executed : undefined;
      };
    },
  },
  wait: clientLatencyMeasure,
  messages: messagesSent("Messages sent"),
};
