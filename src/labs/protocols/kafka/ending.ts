// What has been committed for the producer, beside what the leader's log can still give a consumer.
import { type Ending, joinList, type Observation } from "../lab-kit";
import { brokersOf, controller, type KafkaTypes, type Log, messageName } from "./state";

const producer = { who: "Producer", face: "long hair" } as const;
const consumer = { who: "Consumer", face: "short hair" } as const;

const nameAt = (log: Log, offset: number): string => `“${messageName(offset, log[offset])}”`;

function logObservation(log: Log): Observation {
  const names = joinList(log.map((_, offset) => nameAt(log, offset)).slice(-2));
  return { ...consumer, text: log.length > 0 ? `can expect ${names}` : "has nothing to read" };
}

export const ending: Ending<KafkaTypes> = {
  observe({ nodes, stateOf }) {
    const brokers = brokersOf(nodes).map(stateOf);
    const longest = (logs: readonly Log[]): Log => logs.reduce((a, b) => (b.length > a.length ? b : a), []);
    const committed = longest(brokers.flatMap(({ commits }) => commits.map(({ log }) => log)));
    const sent = longest(brokers.map(({ log }) => log));
    if (sent.length + committed.length === 0) return [];
    const promise: Observation =
      sent.length > committed.length
        ? { ...producer, text: `waits for ${nameAt(sent, committed.length)} to commit`, isWaiting: true }
        : { ...producer, text: `gets ${nameAt(committed, committed.length - 1)} committed` };
    const { leader } = stateOf(controller).partition;
    if (leader === null) return [promise, { ...consumer, text: "waits for a leader", isWaiting: true }];
    const { log } = stateOf(leader);
    const lost = committed.findIndex((epoch, offset) => log[offset] !== epoch);
    if (lost < 0) return [promise, logObservation(log)];
    return [
      { ...producer, text: `gets ${nameAt(committed, lost)} committed` },
      { ...consumer, text: `can no longer read ${nameAt(committed, lost)}`, isWrong: true },
    ];
  },
};
