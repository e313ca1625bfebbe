// What replication guarantees to producers and consumers, and the history that it is judged on.
import type { HistoryVariables, Run, Snapshot } from "../lab-kit";
import { brokersOf, hasPrefix, type KafkaTypes, type Log, type Promised } from "./state";

export type Cluster = Run<KafkaTypes> & Snapshot<KafkaTypes>;

/** Keeps the longest log of each epoch, unless an earlier epoch has promised as much. */
const withPromise = (past: readonly Promised[], log: Log, epoch: number): readonly Promised[] =>
  past.some((one) => hasPrefix(one.log, log))
    ? past
    : [...past.filter((one) => one.epoch !== epoch || !hasPrefix(log, one.log)), { log, epoch }];

export const historyVariables: HistoryVariables<KafkaTypes> = {
  commits: (past, { before, after: { role, log, hw, partition } }) =>
    role === "leader" && hw > before.hw ? withPromise(past, log.slice(0, hw), partition.epoch) : past,
  acks: (past, { request, settings, before, after: { log, partition } }) =>
    request && settings.acks === "leader" && log.length > before.log.length
      ? withPromise(past, log, partition.epoch)
      : past,
  led: (past, { after: { role, log, partition } }) =>
    role === "leader" && partition.epoch > (past.at(-1)?.epoch ?? 0)
      ? [...past, { log, epoch: partition.epoch }]
      : past,
  exposed: (past, { after: { log, hw } }) => (hw > past.length ? [...past, ...log.slice(past.length, hw)] : past),
  hasIsrGrown: (past, { message, before, after }) =>
    past || (message?.type === "AlterIsr" && after.partition.isr.length > before.partition.isr.length),
};

/** Returns whether a broker has taken over from another, and has then committed a message for the first time. */
export function hasNewLeaderCommitted({ states }: Snapshot<KafkaTypes>): boolean {
  const all = Object.entries(states);
  // A leads from the start, and a leader keeps its place when a follower's restart begins a new epoch.
  const hasTakenOver = (broker: string, epoch: number): boolean =>
    broker !== "A" || all.some(([other, { led }]) => other !== broker && led.some((one) => one.epoch < epoch));
  // A new leader's high watermark may first have to catch up with its predecessor's.
  const isNew = ({ log, epoch }: Promised): boolean =>
    !all.some(([, { commits }]) => commits.some((one) => one.epoch < epoch && hasPrefix(one.log, log)));
  return all.some(([broker, { commits }]) => commits.some((one) => hasTakenOver(broker, one.epoch) && isNew(one)));
}

/** Finds a message that the leader's log lacks, although it was committed or acknowledged no later than its epoch. */
function findLossIn(kind: "commits" | "acks", states: Cluster["states"], leader: string, { log, epoch }: Promised) {
  for (const [promiser, state] of Object.entries(states))
    for (const promised of state[kind]) {
      const offset = promised.log.findIndex((one, at) => log[at] !== one);
      if (offset >= 0 && promised.epoch <= epoch) return { leader, promiser, offset, epoch: promised.log[offset] };
    }
  return undefined;
}

/** Finds a message that a current leader lacks. */
export function findLoss(kind: "commits" | "acks", { states }: Snapshot<KafkaTypes>) {
  for (const [leader, { role, log, partition }] of Object.entries(states)) {
    const loss = role === "leader" && findLossIn(kind, states, leader, { log, epoch: partition.epoch });
    if (loss) return loss;
  }
  return undefined;
}

/** A deposed leader can still commit or acknowledge after its successor has come and gone. */
export function findPastLoss(kind: "commits" | "acks", { states }: Snapshot<KafkaTypes>) {
  for (const [leader, { led }] of Object.entries(states))
    for (const { log, epoch } of led) {
      const loss = findLossIn(kind, states, leader, { log, epoch: epoch - 1 });
      if (loss) return loss;
    }
  return undefined;
}

/** Finds a message below a broker's high watermark that differs from one that was committed there before. */
export function findConflict({ nodes, stateOf }: Cluster) {
  for (const broker of brokersOf(nodes))
    for (const other of brokersOf(nodes)) {
      const { log, hw } = stateOf(broker);
      const offset = stateOf(other).exposed.findIndex((epoch, at) => at < hw && log[at] !== epoch);
      if (offset >= 0) return { broker, other, offset };
    }
  return undefined;
}
