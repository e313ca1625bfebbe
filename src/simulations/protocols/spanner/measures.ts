// Client latencies and message counts.
import { type Measure, messagesSent } from "../lab-kit";
import type { SpannerTypes } from "./state";

/** The mean time from request to response over completed operations, including aborted ones. */
const meanLatency = (title: string, kind: "read" | "write"): Measure<SpannerTypes> => ({
  title,
  unit: "ms",
  track: () => {
    const invokedAt = new Map<string, number>();
    let sum = 0;
    let count = 0;
    return (_, step) => {
      const { recorded = [], at = 0 } = step ?? {};
      for (const event of recorded) {
        if (event.type === "call") {
          if (event.kind === kind) invokedAt.set(event.client, at);
          continue;
        }
        const since = invokedAt.get(event.client);
        if (since === undefined) continue;
        sum += at - since;
        count++;
      }
      return count === 0 ? undefined : sum / count;
    };
  },
});

export const measures: Readonly<Record<string, Measure<SpannerTypes>>> = {
  "write-latency": meanLatency("Mean time of a write", "write"),
  "read-latency": meanLatency("Mean time of a read", "read"),
  messages: messagesSent("Messages sent"),
};
