// Describes each step in the paper's terms.
import type { MessageLook, Narration, NodeStep } from "../lab-kit";
import { type ChubbyTypes, dayOf, formatSeconds, hasLock } from "./state";

type Step = NodeStep<ChubbyTypes>;

const replyType = ({ sent }: Step) => sent[0]?.message.type;
const describeStaleEpoch = (call: string, from: string, { after }: Step) =>
  `The master rejects ${from}'s ${call} and tells it that the epoch is now ${after.epoch}.`;

function masterTimer({ before, after }: Step): string {
  const client = before.holder?.client;
  if (!after.holder) return `${client}'s lease runs out, so the master ends its session and frees the lock.`;
  return after.until > before.until
    ? `The master answers ${client}'s earlier KeepAlive, extending the lease to ${formatSeconds(after.until)}.`
    : `The master finds that ${client}'s lease is still running.`;
}

function clientTimer({ self, before, after, sent }: Step): string {
  if (after.phase === "expired")
    return `${self}'s grace period ends, so it tells the application that the session has expired.`;
  if (after.phase !== before.phase) return `${self}'s local lease ends, which puts its session in jeopardy.`;
  if (sent.length === 0) return `${self} keeps waiting for the master.`;
  return after.phase === "asking"
    ? `${self} tries again to acquire the lock.`
    : `${self} has had no reply, and repeats its KeepAlive.`;
}

export const narration: Narration<ChubbyTypes> = {
  request: ({ type }, self) =>
    ({
      acquire: { command: "Acquire the lock", event: `${self} asks the master for the lock.` },
      write: { command: "Write to the file server", event: `${self} sends a write to the file server.` },
      release: { command: "Release the lock", event: `${self} releases the lock.` },
    })[type],
  summary: ({ kind, node, stateOf }, { rules }) => {
    if (kind !== "restart" || node !== "Master") return undefined;
    const { holder, until } = stateOf("Master");
    if (!holder) return { sentence: "A new master takes over." };
    const lease = rules.extend ? `runs until ${formatSeconds(until)}` : "is over";
    return { sentence: `A new master takes over, and assumes that ${holder.client}'s lease ${lease}.` };
  },
  requested: ({ type }, { self, after, sent }) => {
    if (type === "acquire") return `${self} asks the master for the lock.`;
    if (sent.length === 0) return `${self} does not ${type}, because its local lease has ended.`;
    return type === "write"
      ? `${self} writes “${dayOf(after.generation)}” with its lock's number, or sequencer: ${after.generation}.`
      : `${self} releases the lock.`;
  },
  delivered: {
    TryAcquire: (_, from, step) => {
      const { holder, generation, until } = step.after;
      if (replyType(step) === "WrongEpoch") return describeStaleEpoch("TryAcquire", from, step);
      if (replyType(step))
        return `The master grants ${from} the lock, as holder ${generation}, on a lease until ${formatSeconds(until)}.`;
      return `The master refuses ${from}, because ${holder ? `${holder.client}'s session holds the lock` : "the lock-delay has not ended"}.`;
    },
    KeepAlive: (_, from, step) => {
      if (replyType(step) === "WrongEpoch") return describeStaleEpoch("KeepAlive", from, step);
      if (replyType(step) === "Expired") return `The master tells ${from} that its session has ended.`;
      return replyType(step)
        ? `The master tells ${from} that its lease runs until ${formatSeconds(step.after.until)}.`
        : `The master will answer ${from}'s KeepAlive when the lease needs renewing.`;
    },
    Release: (_, from, step) => {
      if (replyType(step)) return describeStaleEpoch("Release", from, step);
      return step.before.holder && !step.after.holder
        ? "The master frees the lock."
        : `The master ignores ${from}'s late Release.`;
    },
    Granted: (_, __, { self, after, sent }) => {
      if (sent.length === 0) return `${self} ignores a grant that it is no longer waiting for.`;
      return after.phase === "holding"
        ? `${self} relies on the lock until ${formatSeconds(after.until)}, and sends a KeepAlive.`
        : `${self} receives the grant too late to rely on it, and sends a KeepAlive.`;
    },
    Extended: (_, __, { self, before, after, sent }) => {
      if (sent.length === 0) return `${self} ignores a reply that does not extend its lease.`;
      const safe = before.phase === "jeopardy" && after.phase === "holding" ? " Its session is safe again." : "";
      return `${self} extends its local lease to ${formatSeconds(after.until)} and sends the next KeepAlive.${safe}`;
    },
    Expired: (_, __, { self, before, after }) =>
      hasLock(before) && !hasLock(after)
        ? `${self} learns that it has lost its session and the lock.`
        : `${self} ignores news of an earlier session.`,
    WrongEpoch: ({ epoch }, _, { self, before, sent }) =>
      epoch > before.epoch
        ? `${self} adopts epoch ${epoch}${sent.length > 0 ? " and repeats its call" : ""}.`
        : `${self} already knows about epoch ${epoch}.`,
    Write: ({ sequencer }, from, { before, after }) =>
      `The file server ${after.applied.length > before.applied.length ? "applies" : "rejects"} ${from}'s “${dayOf(sequencer)}” with sequencer ${sequencer}.`,
  },
  sending: () => "",
  timer: () => "lease timer",
  expired: (_, step) => (step.self === "Master" ? masterTimer(step) : clientTimer(step)),
};

export function messageLabel(message: ChubbyTypes["message"]): MessageLook {
  switch (message.type) {
    case "TryAcquire":
      return { detail: `epoch ${message.epoch}`, says: "lock?" };
    case "KeepAlive":
      return { detail: `epoch ${message.epoch}`, says: "keep alive" };
    case "Release":
      return { detail: `generation ${message.generation}`, says: "release" };
    case "Granted":
      return { detail: `generation ${message.generation}`, says: "granted" };
    case "Extended":
      return { detail: formatSeconds(message.remaining), says: "lease renewed" };
    case "Expired":
      return { says: "expired" };
    case "WrongEpoch":
      return { detail: `${message.epoch}`, says: `epoch is ${message.epoch}` };
    case "Write":
      return { detail: `sequencer ${message.sequencer}`, says: `“${dayOf(message.sequencer)}”` };
  }
}
