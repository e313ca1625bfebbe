// Describes each step of COPS in the paper's terms.
import { type Definition, joinList, type MessageLook, type Narration, type NodeStep } from "../lab-kit";
import {
  clients,
  type CopsTypes,
  type Dependency,
  formatVersion,
  includesVersion,
  visibleEntry,
  type Write,
} from "./state";

type Step = NodeStep<CopsTypes>;

const tintOf = ({ call }: Write) => call || undefined;
const namesOf = (versions: readonly Dependency[]) => joinList(versions.map(formatVersion));
const committedEntries = ({ before, after }: Step) =>
  after.entries.filter(({ version }) => !includesVersion(before.entries, version));

/** Further sentences about the conflicts and dep_checks that a commit settles, each preceded by a space. */
function describeConsequences(step: Step): string {
  const conflicts = committedEntries(step).map((entry) => {
    const old = visibleEntry(step.before, entry.key);
    const now = visibleEntry(step.after, entry.key);
    if (now.version !== entry.version) return ` The visible version remains ${formatVersion(now)}.`;
    return old.version > 0 ? ` This supersedes ${formatVersion(old)}.` : "";
  });
  const released = step.sent.flatMap(({ to, message }) => (message.type === "DepOk" ? `${to}'s` : []));
  return conflicts.join("") + (released.length > 0 ? ` It can now answer ${joinList(released)} dependency check.` : "");
}

export const narration: Narration<CopsTypes> = {
  request: (operation, self) => {
    if (operation.type === "put") {
      const what = `the ${operation.key} to “${operation.value}”`;
      return { command: `Set ${what}`, event: `${self} writes “${operation.value}” as the ${operation.key}.` };
    }
    const what = joinList(operation.keys.map((key) => `the ${key}`));
    return operation.keys.length > 1
      ? { command: `Get ${what} in one transaction`, event: `${self} starts a get transaction for ${what}.` }
      : { command: `Get ${what}`, event: `${self} asks the local datacentre for ${what}.` };
  },
  delivered: {
    Put: ({ write }, from, step) => {
      const [entry] = committedEntries(step);
      if (!entry) return `${step.self} recognises ${from}'s write as a retry, and repeats its answer.`;
      const released = step.sent.find(({ message }) => message.type === "DepOk");
      if (released)
        return `${step.self} commits a new version, ${formatVersion(entry)}, and lets it satisfy ${released.to}'s dependency check.`;
      const after = write.deps.length > 0 ? `, which depends on ${namesOf(write.deps)}` : "";
      return `${step.self} commits a new version, ${formatVersion(entry)}${after}. It answers ${from} at once and replicates later.`;
    },
    Stored: ({ entry }, _, step) =>
      committedEntries(step).length > 0
        ? `${step.self}'s write returns. Whatever ${step.self} writes next will depend on ${formatVersion(entry)}.`
        : `${step.self} ignores a repeated answer.`,
    GetByVersion: ({ key, version }, from, { self, sent }) => {
      const answer = sent[0]?.message;
      return answer?.type === "Value"
        ? `${self} returns ${formatVersion(answer.entry)} to ${from}.`
        : `${self} does not have ${formatVersion({ key, version })}, so it cannot answer ${from}.`;
    },
    Value: ({ entry }, _, { self, before, after, sent }) => {
      if (sent.length > 0)
        return `${self} finds that one result depends on ${namesOf(after.reads)}, and requests that version in a second round.`;
      if (after.reads.length === before.reads.length) return `${self} ignores a repeated answer.`;
      if (after.operation) return `${self} receives ${formatVersion(entry)}, and waits for the other key.`;
      return `${self}'s read returns ${joinList(after.results.map(({ key, value }) => `“${value}” for the ${key}`))}.`;
    },
    PutAfter: ({ entry }, from, step) => {
      if (committedEntries(step).length > 0)
        return `${step.self} commits ${formatVersion(entry)} from ${from}.${describeConsequences(step)}`;
      return step.after.pending.length > step.before.pending.length
        ? `${step.self} holds back ${formatVersion(entry)}, and asks whether ${namesOf(entry.nearest)} has arrived.`
        : `${step.self} has already received ${formatVersion(entry)}.`;
    },
    DepCheck: (need, from, { self, sent }) =>
      sent.length > 0
        ? `${self} answers ${from}'s dependency check for ${formatVersion(need)} at once.`
        : `${self} has not committed ${formatVersion(need)} yet, so ${from} has to wait for its answer.`,
    DepOk: (need, _, step) =>
      committedEntries(step).length > 0
        ? `${step.self} commits ${namesOf(committedEntries(step))}, now that its check for ${formatVersion(need)} has returned.${describeConsequences(step)}`
        : `${step.self} learns that the dependency check for ${formatVersion(need)} has returned, but has nothing to commit.`,
    Ack: (write, from, { self }) =>
      `${self} learns that ${from} has committed ${formatVersion(write)}, and stops replicating it.`,
  },
  sending: () => "",
  timer: () => "retry timeout",
  expired: (_, { self, sent }) =>
    sent.length > 0
      ? `${self} has had no answer from ${joinList([...new Set(sent.map(({ to }) => to))])}, and tries again.`
      : `${self} keeps waiting, since its last attempt is still in flight.`,
};

export function messageLabel(message: CopsTypes["message"]): MessageLook {
  switch (message.type) {
    case "Put":
      return { detail: message.write.key, says: `write ${message.write.key}`, tint: tintOf(message.write) };
    case "Stored":
      return { detail: formatVersion(message.entry), says: "stored" };
    case "PutAfter":
      return {
        detail: formatVersion(message.entry),
        says: formatVersion(message.entry),
        tint: tintOf(message.entry),
      };
    case "GetByVersion": {
      const detail = message.version === 0 ? message.key : formatVersion(message);
      return { detail, says: `read ${detail}` };
    }
    case "Value":
      return { detail: formatVersion(message.entry), says: message.entry.value, tint: tintOf(message.entry) };
    case "DepCheck":
      return { detail: formatVersion(message), says: `got the ${message.key}?` };
    case "DepOk":
      return { detail: formatVersion(message), says: `${message.key} is here` };
    case "Ack":
      return { detail: formatVersion(message), says: "committed" };
  }
}

export const status: NonNullable<Definition<CopsTypes>["status"]> = ({ pending }) =>
  pending.length > 0 ? "waiting" : "";

export const inspect: NonNullable<Definition<CopsTypes>["inspect"]> = (
  { entries, clock, queue, pending, blocked, results },
  self,
) => {
  const names = (list: readonly Dependency[]) => list.map(formatVersion).join(", ");
  if (clients.includes(self)) return { entries: names(entries), results: names(results) };
  return {
    entries: names(entries),
    clock: `${clock}`,
    queue: names(queue),
    pending: names(pending.map(({ entry }) => entry)),
    blocked: names(blocked),
  };
};
