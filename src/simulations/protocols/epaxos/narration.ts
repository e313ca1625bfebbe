// What the user reads: a sentence for each step, and the labels of replicas and messages.
import {
  type Field,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  termRef,
  valueRef,
} from "../lab-kit";
import { nextCommandTimer } from "./protocol";
import { siteOf } from "./settings";
import { commandList, commandPhrase, entryOf, type EPaxos, type Message, type Replica, titleOf } from "./state";

const dependenciesPhrase = (names: readonly string[]): Phrase =>
  names.length === 0
    ? phrase`no dependencies`
    : names.length > 3
      ? phrase`${names.length} dependencies`
      : phrase`${names.length === 1 ? "a dependency" : "dependencies"} on ${commandList(names)}`;

function describeExecutions({ before, after }: NodeStep<EPaxos>, name: string): Phrase {
  const executed = after.done.slice(before.done.length);
  if (executed.length === 0) return phrase`, but cannot execute it yet`;
  return phrase` and executes ${executed.length === 1 && executed[0] === name ? "it" : commandList(executed)}`;
}

/** Describes what a command's leader does with a reply: wait for more, or start the next phase. */
function replySentence(message: Message, from: NodeId, step: NodeStep<EPaxos>): Phrase {
  const { self, before, after } = step;
  const name = commandPhrase(message.name);
  const next = step.sent[0]?.message;
  if (next?.type === "Commit") {
    const path = message.ballot > 0 ? "" : ` on the ${message.type === "PreAcceptOK" ? "fast" : "slow"} path`;
    return phrase`${self} commits ${name}${path}${describeExecutions(step, message.name)}.`;
  }
  if (next?.type === "Accept")
    return next.on === null
      ? phrase`${self} proposes a no-op in place of ${name}.`
      : phrase`${self} takes the slow path and proposes ${name} with ${dependenciesPhrase(next.after)}.`;
  if (next) return phrase`${self} restarts the PreAccept phase for ${name}.`;
  return before === after
    ? phrase`${self} no longer needs ${from}'s reply about ${name}.`
    : phrase`${self} receives ${from}'s reply about ${name}, but does not have a quorum yet.`;
}

function describeDelivery(message: Message, from: NodeId, step: NodeStep<EPaxos>): Phrase {
  const { self, before, after } = step;
  const name = commandPhrase(message.name);
  const entry = entryOf(after, message.name);
  const ignored = phrase`${self} ignores an outdated message about ${name} from ${from}.`;
  switch (message.type) {
    case "PreAccept":
    case "Accept":
      return before === after
        ? ignored
        : message.type === "PreAccept" && entry.after.length === 0
          ? phrase`${self} knows of no conflicting write, so it tells ${from} that ${name} need not wait for any.`
          : phrase`${self} ${message.type === "Accept" ? "accepts" : "pre-accepts"} ${name} with ${dependenciesPhrase(entry.after)}.`;
    case "Commit":
      return before === after
        ? phrase`${self} already knows that ${name} is committed.`
        : phrase`${self} learns that ${name} is committed${describeExecutions(step, message.name)}.`;
    case "Prepare":
      return before === after
        ? ignored
        : phrase`${self} joins ballot ${message.ballot} and tells ${from} that ${
            entry.status === "unseen" ? phrase`it has never seen ${name}` : phrase`it has ${entry.status} ${name}`
          }.`;
    case "PreAcceptOK":
    case "AcceptOK":
    case "PrepareOK":
      return replySentence(message, from, step);
  }
}

/** Describes a step that starts a new command or the recovery of an old one. */
function startSentence({ self, sent }: NodeStep<EPaxos>, lead: string): Phrase {
  const message = sent[0]?.message;
  if (!message) return phrase`${self} ${lead}has no ballot to start.`;
  if (lead !== "" && "on" in message)
    return phrase`${self} ${lead}asks the other replicas about ${commandPhrase(message.name)}.`;
  return "on" in message
    ? phrase`${self} receives a write to ${valueRef(message.on ?? "")} and leads it.`
    : phrase`${self} ${lead}starts to recover ${commandPhrase(message.name)} in ballot ${message.ballot}.`;
}

export const narration: Narration<EPaxos> = {
  delivered: describeDelivery,
  expired: (timer, step) => startSentence(step, timer === nextCommandTimer ? "" : "times out and "),
  sending: ({ type }, from, to) =>
    type === "PreAccept"
      ? phrase`${from} asks ${nodeList(to)} about conflicting writes.`
      : phrase`${from} sends ${termRef(type)} to ${nodeList(to)}.`,
  requested: (_, step) => startSentence(step, ""),
  request: (request, self) =>
    request.type === "write"
      ? {
          event: phrase`A client asks ${self} to write ${valueRef(request.on)}.`,
          command: phrase`Ask ${self} to write ${valueRef(request.on)}`,
        }
      : {
          event: phrase`${self} takes over ${commandPhrase(request.name)}.`,
          command: phrase`Let ${self} take over ${commandPhrase(request.name)}`,
        },
  timer: (name) => (name === nextCommandTimer ? name : `timeout for ${name}`),
  timeout: (name, self) =>
    name === nextCommandTimer
      ? {
          event: phrase`A client of ${self} sends the next command.`,
          command: phrase`Let a client of ${self} send the next command`,
        }
      : {
          event: phrase`${self}'s timeout for ${commandPhrase(name)} expires.`,
          command: phrase`Let ${self}'s timeout for ${commandPhrase(name)} expire`,
        },
};

const names = (all: readonly string[]): string => all.join(" ") || "nothing";

const dependencies = (all: readonly string[]): string =>
  all.length > 1 ? `${all.length} writes` : names(all.map(titleOf));

function wordsOf(message: Message): MessageLook {
  const { name } = message;
  switch (message.type) {
    case "PreAccept":
      return { detail: `${name} after ${names(message.after)}`, says: "any conflict?" };
    case "PreAcceptOK":
      return {
        detail: `${name} after ${names(message.after)}`,
        says: message.after.length > 0 ? `after ${dependencies(message.after)}` : "none seen",
      };
    case "Accept":
      return { detail: `${name} after ${names(message.after)}`, says: `after ${dependencies(message.after)}?` };
    case "AcceptOK":
      return { detail: name, says: "accepted" };
    case "Commit":
      return { detail: `${name} after ${names(message.after)}`, says: "commit" };
    case "Prepare":
      return { detail: `${name} in ballot ${message.ballot}`, says: `status of ${titleOf(name)}?` };
    case "PrepareOK":
      return { detail: `${name} ${message.found.status}`, says: `${titleOf(name)}: ${message.found.status}` };
  }
}

export const label = (message: Message): MessageLook => ({ ...wordsOf(message), tint: message.name });

const waitingIn = ({ log, done }: Replica): readonly string[] =>
  log.filter((entry) => entry.status === "committed" && !done.includes(entry.name)).map(({ name }) => name);

export function status(replica: Replica, self: NodeId): string {
  const [task] = replica.tasks;
  const blocked = waitingIn(replica);
  if (task) return `leads ${task.name}`;
  if (blocked.length > 0) return `${blocked.join(", ")} must wait`;
  // The last few commands are enough to compare the replicas' orders.
  return replica.done.length > 0 ? `executed ${replica.done.slice(-4).join(", ")}` : siteOf(self);
}

export const inspect = (replica: Replica): readonly Field[] => [
  { label: "executed", value: names(replica.done) },
  { label: "waiting", value: names(waitingIn(replica)) },
];
