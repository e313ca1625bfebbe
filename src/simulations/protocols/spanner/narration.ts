// How replicas and messages are shown, and one sentence for each delivery, request and timeout.
import {
  type ActionText,
  type Definition,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  phrase,
  type Phrase,
  type Sentence,
  termRef,
} from "../lab-kit";
import {
  clientOf,
  type Entry,
  type Log,
  maxTimestamp,
  type Message,
  type PendingCommit,
  type Request,
  type RowLock,
  type SpannerReplica,
  type SpannerTypes,
  transactionName,
  transactionRef,
} from "./state";

type ReplicaStep = NodeStep<SpannerTypes>;

const hasSent = ({ sent }: ReplicaStep, type: Message["type"]): boolean =>
  sent.some(({ message }) => message.type === type);

/** Returns the latest log entry if the step added or applied it. */
function changedEntry({ before, after }: ReplicaStep): Entry | undefined {
  const entry = after.log.entries.at(-1);
  const previous = before.log.entries.findLast(({ id }) => id === entry?.id);
  return previous?.applied === entry?.applied ? undefined : entry;
}

/** The predicate of a sentence about a coordinator that has logged or committed a transaction. */
function commitProgress({ id, at, applied, coordinator }: Entry, self: NodeId): Phrase {
  if (!applied) return phrase`assigns ${transactionRef(id)} the timestamp ${at}`;
  // A successor has no client to reply to.
  return phrase`commits ${transactionRef(id)} at timestamp ${at}${coordinator === self ? ` and replies to ${clientOf(self)}` : ""}`;
}

function logReceived(step: ReplicaStep, from: NodeId): Phrase {
  const self = step.self;
  const before = step.before.log;
  const after = step.after.log;
  if (!hasSent(step, "accepted")) return phrase`${self} ignores an outdated log from ${from}.`;
  if (after.ballot > before.ballot) return phrase`${self} accepts the log of its leader, ${from}.`;
  const entry = changedEntry(step);
  if (entry?.applied)
    return phrase`${self} applies ${transactionRef(entry.id)}, which committed at timestamp ${entry.at}.`;
  if (entry) return phrase`${self} logs ${transactionRef(entry.id)} and acknowledges it to ${from}.`;
  if (after.entries.length < before.entries.length) return phrase`${self} removes an aborted transaction from its log.`;
  if (after.schema !== before.schema) return phrase`${self} logs the schema change.`;
  return after.passed > before.passed
    ? phrase`${self} learns from ${from} that its log is complete up to timestamp ${after.passed}.`
    : phrase`${self} acknowledges ${from}'s log again.`;
}

function describeAcknowledgement(step: ReplicaStep, from: NodeId): Phrase {
  const self = step.self;
  const entry = changedEntry(step);
  if (entry?.applied) return phrase`With ${from}'s acknowledgement, ${self} ${commitProgress(entry, self)}.`;
  const count = step.after.agreed.length;
  return count > step.before.agreed.length
    ? phrase`${self} receives ${from}'s acknowledgement, so it now knows of ${count === 1 ? "1 replica" : `${count} replicas`} with its latest log.`
    : phrase`${self} no longer needs ${from}'s acknowledgement.`;
}

function leaseVoteReceived({ self, before, after }: ReplicaStep, from: NodeId): Phrase {
  if (after.lease && !before.lease) return phrase`With ${from}'s lease vote, ${self} becomes leader.`;
  if (before.lease && !after.lease) return phrase`${self} learns from ${from}'s log that it has been replaced.`;
  if (before.extension && !after.extension) return phrase`With ${from}'s vote, ${self} renews its lease.`;
  const votes = ({ agreed, extension }: SpannerReplica): number => (extension?.votes ?? agreed).length;
  return votes(after) > votes(before)
    ? phrase`${self} counts ${from}'s lease vote, but has no majority yet.`
    : phrase`${self} no longer needs ${from}'s lease vote.`;
}

function prepareReceived(step: ReplicaStep, id: string): Phrase {
  const self = step.self;
  const name = transactionRef(id);
  if (changedEntry(step)) return phrase`${self} locks its row and logs a prepare record for ${name}.`;
  if (hasSent(step, "busy")) return phrase`${self} cannot prepare ${name} and votes to abort.`;
  return phrase`${self} has already prepared ${name}.`;
}

function preparedReceived(step: ReplicaStep, id: string, from: NodeId): Phrase {
  const self = step.self;
  const name = transactionRef(id);
  const entry = changedEntry(step);
  if (entry) return phrase`${from} is prepared, so ${self} ${commitProgress(entry, self)}.`;
  if (step.before.task?.id === id && step.after.task === null)
    return phrase`${from} is prepared, but ${self} aborts ${name}.`;
  const reply = step.sent.map(({ message }) => message).find((message) => message.type === "commit");
  if (reply) return phrase`${self} tells ${from} that ${name} has ${reply.at === null ? "aborted" : "committed"}.`;
  return phrase`${self} cannot tell ${from} the outcome of ${name} yet.`;
}

function lockRequested({ self, before, after, sent }: ReplicaStep, owner: string): Phrase {
  const name = transactionRef(owner);
  if (after.queue.some((lock) => lock.id === owner)) return phrase`${self} queues ${name} for the lock on its row.`;
  if (sent.some(({ message }) => message.type === "wounded" && message.id === owner))
    return phrase`${self} refuses ${name} the lock on its row.`;
  if (after.holder?.id !== owner)
    return sent.length > 0
      ? phrase`${self} lets ${name} read its row.`
      : phrase`${self} is not a leader and ignores the lock request from ${name}.`;
  return before.holder
    ? phrase`${self} aborts ${transactionRef(before.holder.id)} and gives the lock to ${name}, which is older.`
    : phrase`${self} locks its row for ${name} and returns the current version.`;
}

function readReceived({ self, after }: ReplicaStep, id: string, at: number, from: NodeId): Phrase {
  if (!after.waiting.some((read) => read.id === id))
    return phrase`${self} returns its row to ${from} as of timestamp ${at}.`;
  const undecided = after.log.entries.filter(({ applied }) => !applied);
  // A write with a later timestamp does not hold the safe time back.
  return undecided.length > 0 && undecided.every((entry) => entry.at > at)
    ? phrase`${self} holds ${from}'s read at timestamp ${at}.`
    : phrase`${self} holds ${from}'s read until its safe time reaches ${at}.`;
}

function resultReceived(step: ReplicaStep, id: string, from: NodeId): Phrase {
  const { self, before, after } = step;
  const name = transactionRef(id);
  if (before.reading?.id !== id && before.open?.id !== id)
    return phrase`${self} no longer needs ${from}'s result for ${name}.`;
  if (after.reading?.id === id || after.open?.id === id)
    return phrase`${self} has ${from}'s result for ${name}, but still needs the other row.`;
  if (before.reading?.id === id)
    return phrase`With ${from}'s result, ${self} completes the read and replies to ${clientOf(self)}.`;
  return after.task?.id === id
    ? phrase`With ${from}'s result, ${name} has read both rows, and ${self} starts to commit it.`
    : phrase`${self} aborts ${name}, which no longer holds its lock.`;
}

function describeDelivery(message: Message, from: NodeId, step: ReplicaStep): Phrase {
  const { self, before, after, sent } = step;
  const forwarded = sent.find(({ to, message: copy }) => copy.type === message.type && to === before.vote.to);
  if (forwarded && ["prepare", "commit", "lock", "schema"].includes(message.type))
    return phrase`${self} forwards the ${termRef(message.type)} message to its leader, ${forwarded.to}.`;
  switch (message.type) {
    case "accept":
      return logReceived(step, from);
    case "accepted":
      return describeAcknowledgement(step, from);
    case "lease request":
      if (!hasSent(step, "lease vote")) return phrase`${self} refuses ${from} its lease vote.`;
      return before.vote.to === from
        ? phrase`${self} extends its lease vote for ${from}.`
        : phrase`${self} grants its lease vote to ${from}.`;
    case "leader down":
      return phrase`${self} notices that ${from} has stopped responding.`;
    case "lease vote":
      return leaseVoteReceived(step, from);
    case "prepare":
      return before.vote.to === self && !before.lease
        ? phrase`${self} knows of no leader and ignores the prepare request.`
        : prepareReceived(step, message.id);
    case "prepared":
      return preparedReceived(step, message.id, from);
    case "busy":
      return before.task?.id === message.id && after.task?.id !== message.id
        ? phrase`${self} aborts ${transactionRef(message.id)} and tells ${clientOf(self)}.`
        : phrase`${self} ignores ${from}'s late vote against ${transactionRef(message.id)}.`;
    case "commit":
      if (after.log.version === before.log.version)
        return phrase`${self} has nothing to do about the outcome of ${transactionRef(message.id)}.`;
      return message.at === null
        ? phrase`${self} aborts ${transactionRef(message.id)} and releases its lock.`
        : phrase`${self} applies ${transactionRef(message.id)} at timestamp ${message.at} and releases its lock.`;
    case "lock":
      return lockRequested(step, message.lock.id);
    case "wounded":
      return before.open?.id === message.id
        ? phrase`${self} learns that ${transactionRef(message.id)} has no lock at ${from}, and aborts it.`
        : phrase`${self} hears that ${transactionRef(message.id)} has lost its lock, but it is no longer reading.`;
    case "release":
      return before.holder?.id === message.id
        ? phrase`${self} releases its lock, because ${transactionRef(message.id)} has aborted.`
        : phrase`${self} learns that ${transactionRef(message.id)} no longer wants its lock.`;
    case "read":
      return readReceived(step, message.id, message.at, from);
    case "found":
      return resultReceived(step, message.id, from);
    case "pass":
      return after.log.version > before.log.version
        ? phrase`${self} advances its followers' safe time to ${message.at}.`
        : phrase`${self} holds no lease that covers ${message.at}, so it cannot advance ${from}'s safe time.`;
    case "schema":
      return phrase`${self} registers the schema change for timestamp ${message.at}.`;
  }
}

function describeSend(message: Message, from: NodeId, receivers: readonly NodeId[]): Phrase {
  const to = nodeList([...new Set(receivers)]);
  switch (message.type) {
    case "accept":
      return phrase`${from} replicates its log to ${receivers.length > 4 ? `its ${receivers.length} followers` : to}.`;
    case "lease request":
      return phrase`${from} asks ${to} for a lease vote.`;
    case "prepare":
      return phrase`${from} asks ${to} to prepare ${transactionRef(message.id)}.`;
    case "prepared":
      return phrase`${from} tells ${to} that it is prepared.`;
    case "commit":
      return phrase`${from} tells ${to} to ${message.at === null ? "abort" : "commit"}.`;
    case "lock":
      return phrase`${from} requests a lock from ${to}.`;
    case "wounded":
      return phrase`${from} tells ${to} to abort ${transactionRef(message.id)}.`;
    case "release":
      return phrase`${from} tells ${to} that ${transactionRef(message.id)} no longer needs its lock.`;
    case "read":
      return phrase`${from} asks ${to} for the row as of timestamp ${message.at}.`;
    case "found":
      return phrase`${from} returns its row to ${to}.`;
    case "pass":
      return phrase`${from} asks ${to} to advance the safe time to ${message.at}.`;
    case "schema":
      return phrase`${from} announces the change to ${to}.`;
    case "accepted":
    case "lease vote":
    case "leader down":
    case "busy":
      return [];
  }
}

const transactionKinds = {
  update: "read-write transaction",
  read: "read-only transaction",
  snapshot: "snapshot read",
} as const;

function requestText(input: Request, self: NodeId): ActionText {
  switch (input.type) {
    case "write": {
      const groups = `${input.groups.length > 1 ? "groups" : "group"} ${input.groups}`;
      return {
        event: phrase`${clientOf(self)} asks ${self} to write to ${groups}.`,
        command: phrase`Write to ${input.groups} from ${self}`,
      };
    }
    case "lead":
      return { event: phrase`${self} tries to become leader.`, command: phrase`Start an election at ${self}` };
    case "schema":
      return {
        event: phrase`${clientOf(self)} asks ${self} to change the schema.`,
        command: phrase`Change the schema at ${self}`,
      };
    case "update":
    case "read":
    case "snapshot": {
      const kind = termRef(transactionKinds[input.type]);
      return {
        event: phrase`${clientOf(self)} starts a ${kind} at ${self}.`,
        command: phrase`Start a ${kind} at ${self}`,
      };
    }
  }
}

function describeRequest(input: Request, step: ReplicaStep): Sentence {
  const entry = changedEntry(step);
  if (input.type === "read" && step.after.log.entries.some(({ applied }) => !applied)) {
    const response =
      step.after.waiting.length > step.before.waiting.length ? "holds it back" : "reads its own row at once";
    return phrase`${clientOf(step.self)} starts a read at ${step.self}, which ${response}.`;
  }
  return input.type === "write" && entry
    ? phrase`${step.self} ${commitProgress(entry, step.self)}.`
    : requestText(input, step.self).event;
}

function timeoutText(timer: string, self: NodeId): ActionText {
  switch (timer) {
    case "commit wait":
      return { event: phrase`${self}'s commit wait ends.`, command: phrase`End ${self}'s commit wait` };
    case "lease":
      return {
        event: phrase`It is time for ${self} to renew its lease.`,
        command: phrase`Let ${self}'s lease run down`,
      };
    case "election":
      return {
        event: phrase`${self} is still waiting for a new leader.`,
        command: phrase`Let ${self} wait out the lease`,
      };
    case "retry":
      return { event: phrase`${self} times out waiting for a reply.`, command: phrase`Let ${self} retry` };
    default:
      return { event: phrase`${self}'s lock timeout expires.`, command: phrase`Let ${self}'s lock timeout expire` };
  }
}

function describeTimeout(timer: string, step: ReplicaStep): Sentence {
  const self = step.self;
  const entry = changedEntry(step);
  const { holder } = step.before;
  if (timer === "commit wait")
    return entry
      ? phrase`After its commit wait, ${self} ${commitProgress(entry, self)}.`
      : phrase`${self}'s commit-wait timer expires, but it cannot commit yet.`;
  if (timer === "election" && step.sent.length > 0)
    return step.before.vote.to === self
      ? phrase`${self} has not won a majority, so it stands for election again.`
      : phrase`${self} gives up on ${step.before.vote.to} and stands for election.`;
  if (timer === "lock" && holder) return phrase`${self} takes the lock away from ${transactionRef(holder.id)}.`;
  if (timer === "retry" && step.sent.length > 0) return phrase`${self} has had no reply and tries again.`;
  return timeoutText(timer, self).event;
}

export const narration: Narration<SpannerTypes> = {
  delivered: describeDelivery,
  sending: describeSend,
  request: requestText,
  requested: describeRequest,
  timeout: timeoutText,
  expired: describeTimeout,
  timer: (timer) => (timer === "lock" || timer === "retry" || timer === "election" ? `${timer} timeout` : timer),
  time: (ms) => `${Math.round(ms * 10) / 10} ms`,
};

// Presents replicas and messages.

/** Describes what a leader is doing while its row is locked. */
function describeTask(task: PendingCommit | RowLock): string {
  if (!("kind" in task) || task.kind === "take part") return `locked for ${transactionName(task.id)}`;
  return task.at === null ? `waits for ${task.participant ?? "its group"}` : `commits ${transactionName(task.id)}`;
}

function latest({ entries }: Log): string | undefined {
  const last = entries.at(-1);
  return last && `timestamp ${last.at}`;
}

const nonBreaking = (text: string): string => text.replaceAll(" ", "\u00a0");

export const describeClock = (ahead: number): string =>
  Math.abs(ahead) < 0.05 ? "accurate" : `${Number(Math.abs(ahead).toFixed(1))} ms ${ahead > 0 ? "fast" : "slow"}`;

function statusText({ ahead, home, lease, vote, log, task, holder, waiting }: SpannerReplica, self: NodeId): string {
  const locked = task ?? holder;
  if (waiting.length > 0) return "holding a read";
  if (locked) return describeTask(locked);
  if (lease === null || vote.to !== self) return home === null ? "" : `in ${home}`;
  const clock = ahead === 0 && log.entries.length > 0 ? [] : [nonBreaking(`clock ${describeClock(ahead)}`)];
  return [latest(log) ?? "leader", ...clock].join(", ");
}

export const presenter: Pick<Definition<SpannerTypes>, "status" | "inspect" | "label"> = {
  status: (state, self) => {
    const transaction = state.task ?? state.holder;
    return { text: statusText(state, self), tint: transaction ? clientOf(transaction.id) : undefined };
  },
  inspect: ({ ahead, home, lease, vote, log }, self) => [
    ...(home === null ? [] : [{ label: "region", value: home }]),
    { label: "clock", value: describeClock(ahead) },
    lease !== null && vote.to === self
      ? { label: "leader until", value: maxTimestamp(lease.to) }
      : { label: `follows ${vote.to} until`, value: maxTimestamp(vote.until) },
    ...log.entries.slice(-3).map(({ id, at, applied }) => ({
      label: applied ? "committed" : "prepared",
      value: `${transactionName(id)} at ${at}`,
      tint: clientOf(id),
    })),
    ...(log.schema === null ? [] : [{ label: "new schema from", value: log.schema }]),
  ],
  label: (message) => {
    switch (message.type) {
      case "accept": {
        const last = message.log.entries.at(-1)?.id;
        return last === undefined ? { detail: "" } : { detail: transactionName(last), tint: clientOf(last) };
      }
      case "accepted":
      case "leader down":
      case "lease request":
      case "lease vote":
        return { detail: "" };
      case "lock":
        return { detail: transactionName(message.lock.id), tint: clientOf(message.lock.id) };
      case "prepare":
      case "busy":
      case "wounded":
      case "release":
        return { detail: transactionName(message.id), tint: clientOf(message.id) };
      case "prepared":
        return {
          detail: `${transactionName(message.id)} at ${message.at}`,
          says: "prepared",
          tint: clientOf(message.id),
        };
      case "commit":
        return message.at === null
          ? { name: "abort", detail: transactionName(message.id), tint: clientOf(message.id) }
          : {
              detail: `${transactionName(message.id)} at ${message.at}`,
              says: `commit at ${message.at}`,
              tint: clientOf(message.id),
            };
      case "read":
        return { detail: `as of ${message.at}` };
      case "found":
        return { detail: `${message.at}` };
      case "pass":
      case "schema":
        return { detail: String(message.at) };
    }
  },
};
