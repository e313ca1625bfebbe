// Describes each step in the paper's terms.
import type { Definition, MessageLook, Narration, NodeStep } from "../lab-kit";
import { isAwaitingReply } from "./protocol";
import { isDatabase, type MemcacheTypes, tintOf, valueAt, valueName, webServers } from "./state";

type Step = NodeStep<MemcacheTypes>;

const recipient = ({ sent }: Step) => sent[0]?.to;
/** Returns `sentence`, unless the web server has stopped waiting for this reply. */
const ifAwaited = (id: number, { self, before }: Step, sentence: string) =>
  isAwaitingReply(before, id) ? sentence : `${self} ignores a reply that has arrived too late.`;

function describeInvalidations({ sent }: Step): string {
  if (sent.some(({ message }) => message.type === "Replicate")) return " Replication to the other region begins.";
  const caches = sent.filter(({ message }) => message.type === "Delete").map(({ to }) => to);
  return caches.length > 0 ? ` It sends a delete to ${caches.join(" and ")}.` : "";
}

function describeFollowUp({ sent }: Step): string {
  const [first] = sent;
  if (!first) return "is finished, and leaves the delete to the database";
  return first.message.type === "Put"
    ? `sends “${valueName(first.message.value)}” to ${first.to}`
    : `sends a delete to ${sent.map(({ to }) => to).join(" and ")}`;
}

function timedOut(step: Step): string {
  const { self, before } = step;
  if (before.phase === "wait") return `${self} has waited, and asks Cache again.`;
  if (before.phase === "get") return `${self} gets no answer from Cache and turns to Gutter.`;
  if (step.sent.length === 0) return `${self} stops waiting for Cache to acknowledge the delete.`;
  return `${self} times out and sends the ${step.after.phase === "update" ? "update" : "query"} to the database.`;
}

export const narration: Narration<MemcacheTypes> = {
  request: ({ type }, self) =>
    type === "read"
      ? { command: "Read the key", event: `${self} asks Cache for the key.` }
      : { command: "Write a new value", event: `${self} starts a write.` },
  requested: ({ type }, step) => {
    if (type === "read") return `${step.self} asks Cache for the key.`;
    if (step.after.writes) return `${step.self} asks the database to change the status.`;
    return recipient(step) === "Pool"
      ? `${step.self} starts a write by asking Pool to set a remote marker.`
      : `${step.self} sends “${valueName(valueAt(step.after.version))}” to the database.`;
  },
  delivered: {
    Get: (_, from, { self, before, after, sent }) => {
      if (before.value) return `${self} has the key and returns “${valueName(before.value)}” to ${from}.`;
      if (sent[0]?.message.type === "Wait") return `${self} tells ${from} to wait and try again.`;
      return self === "Gutter"
        ? `Gutter reports a miss to ${from}.`
        : `Cache misses and gives ${from} lease ${after.token}, a permit to fill it.`;
    },
    Hit: ({ id, value }, _, step) =>
      ifAwaited(id, step, `${step.self} reads “${valueName(value)}” without querying the database.`),
    Wait: ({ id }, _, step) =>
      ifAwaited(
        id,
        step,
        step.sent.length > 0
          ? `${step.self} has no lease, but turns to ${recipient(step)} instead of waiting.`
          : `${step.self} waits instead of querying the database.`,
      ),
    Miss: ({ id }, _, step) =>
      ifAwaited(
        id,
        step,
        recipient(step) === "Pool"
          ? `After the miss, ${step.self} checks Pool for a remote marker.`
          : `${step.self} learns of the miss, and turns to ${recipient(step)}.`,
      ),
    Check: (_, from, { before }) => `Pool tells ${from} that the key has ${before.marker ? "a" : "no"} remote marker.`,
    Marker: ({ id, present }, _, step) =>
      ifAwaited(id, step, `${step.self} queries the ${present ? "master database" : "local replica"}.`),
    Select: (_, from, { self, before }) => `${self} returns “${valueName(before.value ?? "old")}” to ${from}.`,
    Row: ({ id, value }, _, step) =>
      ifAwaited(
        id,
        step,
        `${step.self} reads “${valueName(value)}”${step.sent.length > 0 ? ` and asks ${recipient(step)} to store it (a set)` : ""}.`,
      ),
    Set: ({ value }, from, { self, before, after }) => {
      if (after.value !== value) return `${self} refuses ${from}'s set of “${valueName(value)}”.`;
      return before.value === value
        ? `${self} already holds “${valueName(value)}”, which ${from} sets.`
        : `${self} stores “${valueName(value)}” from ${from}.`;
    },
    Mark: (_, from) => `Pool sets a remote marker for ${from}'s write.`,
    Marked: ({ id }, _, step) =>
      ifAwaited(id, step, `${step.self} sends “${valueName(valueAt(step.after.version))}” to the master database.`),
    Update: (_, from, step) =>
      step.before.value === step.after.value
        ? `DB has already committed ${from}'s write and acknowledges it again.`
        : `DB commits ${from}'s write${step.after.committed ? `, “${valueName(step.after.value ?? "old")}”` : ""}.${describeInvalidations(step)}`,
    Updated: ({ id }, _, step) =>
      ifAwaited(id, step, `With the write committed, ${step.self} ${describeFollowUp(step)}.`),
    Put: ({ value }, from, { self, before }) =>
      `${self} stores “${valueName(value)}” from ${from}${before.value && before.value !== value ? `, replacing “${valueName(before.value)}”` : ""}.`,
    Stored: ({ id }, _, step) => ifAwaited(id, step, `${step.self}'s write is complete.`),
    Replicate: (_, __, step) =>
      step.before.value === step.after.value
        ? "Replica already has the write."
        : `Replica applies the write.${describeInvalidations(step)}`,
    Applied: () => "DB learns that Replica has applied a write.",
    Delete: (_, from, { self, before }) => {
      if (self === "Pool") return before.marker ? "Pool removes the remote marker." : "Pool has no marker to remove.";
      if (before.value) return `${self} deletes “${valueName(before.value)}” at ${from}'s request.`;
      return before.token
        ? `${from}'s delete cancels lease ${before.token}.`
        : `${from}'s delete finds ${self} already empty.`;
    },
    Deleted: ({ id }, from, step) =>
      isDatabase(step.self) || from === "Gutter"
        ? `${step.self} learns that its delete has reached ${from}.`
        : ifAwaited(id, step, `${step.self}'s write is complete.`),
  },
  sending: () => "",
  timer: (timer) =>
    ({ rate: "token interval", expiry: "cached entry", replay: "replay timer" })[timer] ?? "request timeout",
  expired: (timer, step) => {
    if (timer === "rate") return "The token interval ends, so Cache may issue another lease.";
    if (timer === "expiry") return "Gutter's entry expires.";
    return timer === "replay"
      ? `${step.self} replays its commit log to ${step.before.pending.join(" and ")}.`
      : timedOut(step);
  },
};

export function messageLabel(message: MemcacheTypes["message"]): MessageLook {
  switch (message.type) {
    case "Hit":
    case "Row":
    case "Set":
    case "Put":
      return {
        detail: valueName(message.value),
        says: `${message.type === "Hit" || message.type === "Row" ? "reads" : "store"} “${valueName(message.value)}”`,
        tint: tintOf(message.value),
      };
    case "Miss":
      return message.token ? { detail: `lease ${message.token}`, says: "miss, with a lease" } : { says: "miss" };
    case "Update":
    case "Replicate": {
      if (message.write) return { says: "writes" };
      const value = valueAt(message.type === "Update" ? message.version : message.id + 1);
      return {
        detail: valueName(value),
        says: `${message.type === "Update" ? "writes" : "copy"} “${valueName(value)}”`,
        tint: tintOf(value),
      };
    }
    case "Marker":
      return { detail: message.present ? "set" : "none", says: message.present ? "marker set" : "no marker" };
    case "Check":
      return { says: "marker?" };
    default:
      return { says: message.type.toLowerCase() };
  }
}

export const status: NonNullable<Definition<MemcacheTypes>["status"]> = (
  { phase, seen, marker, value, token },
  self,
) => {
  if (webServers.includes(self)) return phase === "idle" && seen ? `read ${valueName(seen)}` : phase;
  if (self === "Pool") return marker ? "marker set" : "no marker";
  return value ? valueName(value) : token ? `lease ${token}` : "empty";
};

export const inspect: NonNullable<Definition<MemcacheTypes>["inspect"]> = (
  { phase, seen, marker, value, token, pending },
  self,
) => {
  if (webServers.includes(self))
    return { phase, token: `${token ?? "none"}`, seen: seen ? valueName(seen) : "nothing" };
  if (self === "Pool") return { marker: marker ? "set" : "none" };
  if (isDatabase(self)) return { value: valueName(value ?? "old"), pending: pending.join(", ") };
  return { value: value ? valueName(value) : "empty", ...(self === "Cache" && { token: `${token ?? "none"}` }) };
};
