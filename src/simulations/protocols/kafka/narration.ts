// Describes each step of replication in Kafka's terms.
import { type Definition, joinList, type MessageLook, type Narration, type NodeStep } from "../lab-kit";
import { describeMessages, type KafkaTypes, messageName } from "./state";

type Step = NodeStep<KafkaTypes>;

const setOf = (isr: readonly string[]) => `{${isr.join(", ")}}`;
const formatOffsets = (from: number, to: number) =>
  to - from === 1 ? `offset ${from}` : `offsets ${from} to ${to - 1}`;
const describeCommits = ({ self, before, after }: Step) =>
  after.hw > before.hw ? ` ${self} commits ${describeMessages(after.log, before.hw, after.hw)}.` : "";
const isUnchanged = ({ before, after }: Step) =>
  before.role === after.role && before.partition.version === after.partition.version;

/** A sentence about the controller's decision, preceded by a space, or "" if it has made none. */
function describeDecision({ before, after }: Step): string {
  const { leader, epoch, isr, version } = after.partition;
  if (version === before.partition.version) return "";
  if (epoch === before.partition.epoch) return ` The in-sync replicas shrink to ${setOf(isr)}.`;
  return leader ? ` It makes ${leader} the leader of epoch ${epoch}.` : " No in-sync replica is left to lead.";
}

function describeLeadershipNotice(step: Step): string {
  const { self, before, after } = step;
  const { leader, epoch, isr } = after.partition;
  if (isUnchanged(step)) return `${self} learns nothing new from the controller.`;
  if (leader === null) return `${self} learns that the partition has no leader.`;
  if (before.role !== "waiting" && epoch === before.partition.epoch)
    return `${self} learns that the in-sync replicas are now ${setOf(isr)}.${describeCommits(step)}`;
  if (leader === self) return `${self} becomes the leader of epoch ${epoch}.${describeCommits(step)}`;
  if (after.role === "truncating")
    return `${self} follows ${leader}, and asks it where epoch ${after.log.at(-1)} ends.`;
  return after.log.length < before.log.length
    ? `${self} follows ${leader}, and truncates to its own high watermark, discarding ${describeMessages(before.log, after.log.length)}.`
    : `${self} follows ${leader} and starts to fetch.`;
}

export const narration: Narration<KafkaTypes> = {
  request: (_, self) => ({ command: "Produce a message", event: `The producer sends a message to ${self}.` }),
  requested: (_, step) => {
    const { self, before, after } = step;
    if (before.role !== "leader") return `${self} is not the leader, so it refuses a producer's message.`;
    if (after.log.length === before.log.length) return `${self} refuses a producer's message with NotEnoughReplicas.`;
    const reply = after.acknowledged ? " and acknowledges it" : "";
    return `${self} appends the producer's “${messageName(before.log.length, after.log.at(-1))}” at offset ${before.log.length}${reply}.${describeCommits(step)}`;
  },
  delivered: {
    Heartbeat: (_, from, step) =>
      step.before.partition.restarts?.[from] !== step.after.partition.restarts?.[from]
        ? `The controller learns that ${from} has restarted after a crash.${describeDecision(step)}`
        : `The controller ${step.before.dead.includes(from) ? `opens a new session for ${from}` : `renews ${from}'s session`}.${describeDecision(step)}`,
    AlterIsr: ({ isr }, from, step) =>
      isUnchanged(step)
        ? `The controller rejects ${from}'s outdated change to the in-sync replicas.`
        : `The controller records the in-sync replicas ${setOf(isr)}.`,
    LeaderAndIsr: (_, __, step) => describeLeadershipNotice(step),
    EpochRequest: ({ epoch, last }, from, { self, sent }) => {
      const reply = sent[0]?.message;
      if (reply?.type !== "EpochResponse")
        return `${self} ignores ${from}'s question, because it is not the leader of epoch ${epoch}.`;
      return reply.found === last
        ? `${self} tells ${from} that epoch ${last} ends just before offset ${reply.end}.`
        : `${self} has nothing from epoch ${last}, and tells ${from} that its earlier messages end just before offset ${reply.end}.`;
    },
    EpochResponse: (_, __, { self, before, after, sent }) => {
      if (sent.length === 0) return `${self} ignores an outdated answer.`;
      const next = after.role === "follower" ? "starts to fetch" : "asks about the previous epoch";
      return after.log.length < before.log.length
        ? `${self} truncates its log, discarding ${describeMessages(before.log, after.log.length)}, and ${next}.`
        : `${self} keeps its whole log and ${next}.`;
    },
    Fetch: ({ epoch, offset }, from, step) => {
      const { self, before, after } = step;
      if (before.role !== "leader" || epoch !== before.partition.epoch)
        return `${self} ignores ${from}'s fetch, because it is not the leader of epoch ${epoch}.`;
      if (after.proposed && !before.proposed)
        return `${from} has caught up, so ${self} asks the controller to add it to the in-sync replicas.`;
      if (offset < before.log.length)
        return `${self} sends ${describeMessages(before.log, offset)} to ${from}.${describeCommits(step)}`;
      if (offset > (before.fetched[from] ?? 0))
        return `${after.hw > before.hw ? "Every in-sync replica has now" : `${self} learns that ${from} has`} fetched past offset ${offset - 1}.${describeCommits(step)}`;
      return after.held.includes(from)
        ? `${self} has nothing new for ${from}, and holds its fetch until the next message.`
        : `${self} tells ${from} how much is committed: its high watermark.`;
    },
    FetchResponse: (_, __, { self, before, after }) => {
      if (after.log.length > before.log.length)
        return `${self} appends ${describeMessages(after.log, before.log.length)} and fetches again.`;
      return after.hw > before.hw
        ? `${self} learns of the commit, up to offset ${after.hw - 1}.`
        : `${self} ignores an outdated fetch response.`;
    },
  },
  sending: () => "",
  timer: (timer) =>
    ({ heartbeat: "heartbeat timer", lag: "replica lag timer" })[timer] ?? `session timeout for ${timer}`,
  expired: (timer, step) => {
    const { self, before, after, sent } = step;
    if (timer === "heartbeat")
      return `${self} sends a heartbeat${sent.length > 1 ? ` and repeats its ${after.role === "follower" ? "fetch" : "unanswered request"}` : ""}.`;
    if (timer !== "lag") return `The controller expires ${timer}'s session.${describeDecision(step)}`;
    if (before.proposed || !after.proposed) return `${self} leaves the in-sync replicas as they are.`;
    const lagging = before.partition.isr.filter((broker) => !after.proposed?.includes(broker));
    return `${self} has waited too long for ${joinList(lagging)}, and asks the controller to shrink the in-sync replicas.${describeCommits(step)}`;
  },
};

export function messageLabel(message: KafkaTypes["message"]): MessageLook {
  switch (message.type) {
    case "Heartbeat":
      return { says: "alive" };
    case "LeaderAndIsr": {
      const { leader, epoch, isr } = message.partition;
      return {
        detail: `${leader ?? "none"}, epoch ${epoch}, ${setOf(isr)}`,
        says: leader ? `${leader} leads` : "no leader",
        tint: `epoch ${epoch}`,
      };
    }
    case "AlterIsr":
      return { detail: setOf(message.isr), says: `in sync: ${message.isr.join(", ")}?` };
    case "EpochRequest":
      return { detail: `epoch ${message.last}`, says: `end of epoch ${message.last}?` };
    case "EpochResponse":
      return { detail: `offset ${message.end}`, says: `ends at ${message.end}` };
    case "Fetch":
      return { detail: `offset ${message.offset}`, says: `fetch ${message.offset}` };
    case "FetchResponse": {
      const { offset, log, hw } = message;
      if (log.length === 0) return { detail: `HW ${hw}`, says: `${hw} committed` };
      const range = formatOffsets(offset, offset + log.length);
      const says = messageName(offset, log[0]) + (log.length > 1 ? ` +${log.length - 1}` : "");
      return { detail: `${range}, HW ${hw}`, says, tint: `epoch ${log.at(-1)}` };
    }
  }
}

export const status: NonNullable<Definition<KafkaTypes>["status"]> = ({ role, partition }) =>
  role === "controller" ? `leader ${partition.leader ?? "none"}` : role;

export const inspect: NonNullable<Definition<KafkaTypes>["inspect"]> = ({
  role,
  partition: { leader, epoch, isr },
  log,
  hw,
  dead,
}) => {
  const partition = `leader ${leader ?? "none"}, epoch ${epoch}, ISR {${isr.join(", ")}}`;
  if (role === "controller") return { partition, dead: dead.join(", ") };
  return { partition, log: log.map((one) => `e${one}`).join(" "), hw: `${hw}` };
};
