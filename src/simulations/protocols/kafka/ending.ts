// What has been committed for the producer, beside what the leader's log can still give a consumer.
import { type Ending, joinList, type Observation, type PlayView } from "../lab-kit";
import { brokersOf, consumer, controller, type KafkaTypes, type Log, messageName, producer } from "./state";

const nameAt = (log: Log, offset: number): string => `“${messageName(offset, log[offset])}”`;

function logObservation(log: Log): Observation {
  const names = joinList(log.map((_, offset) => nameAt(log, offset)).slice(-2));
  return { ...consumer, text: log.length > 0 ? `can expect ${names}` : "has nothing to read" };
}

const longest = (logs: readonly Log[]): Log => logs.reduce((a, b) => (b.length > a.length ? b : a), []);

/** Returns the longest log that any broker holds, and the longest that any has committed. */
function logsOf({ nodes, stateOf }: PlayView<KafkaTypes>): { readonly sent: Log; readonly committed: Log } {
  const brokers = brokersOf(nodes).map(stateOf);
  return {
    sent: longest(brokers.map(({ log }) => log)),
    committed: longest(brokers.flatMap(({ commits }) => commits.map(({ log }) => log))),
  };
}

export const ending: Ending<KafkaTypes> = {
  phase({ log, hw }) {
    if (log.length === 0) return undefined;
    return hw === log.length ? { name: "committed" } : { name: "has a copy", tone: "waiting" };
  },
  /** Says what a change of leader does to the latest message. */
  outcome(view) {
    const { sent, committed } = logsOf(view);
    const { leader, epoch } = view.stateOf(controller).partition;
    if (leader === null || epoch === 0 || sent.length === 0) return undefined;
    const offset = sent.length - 1;
    const message = nameAt(sent, offset);
    if (view.stateOf(leader).log[offset] === sent[offset])
      return { name: "kept", sentence: `${leader} had fetched ${message} before the crash, and takes over with it.` };
    const loss = `${leader} takes over without ${message}`;
    return committed.length > offset
      ? { name: "committed, lost", sentence: `${loss}, which the consumer could already read.` }
      : { name: "never committed", tone: "plain", sentence: `${loss}, but it was never committed.` };
  },
  observe(view) {
    const { stateOf } = view;
    const { sent, committed } = logsOf(view);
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
