// One sentence for each step, saying what changed. The handlers supply the reasons.
import {
  type ActionText,
  type Definition,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  valueRef,
} from "../lab-kit";
import { stepHeadline, versionTint } from "./picture";
import {
  type Client,
  type Message,
  type Replica,
  type Request,
  shortText,
  type StoreTypes,
  toDisplayText,
  type Version,
} from "./state";
import { storyCaption } from "./story-captions";

/** The delivery of a message to a node with this kind of state. */
interface Delivery<State> extends Pick<NodeStep<StoreTypes>, "self" | "sent"> {
  readonly message: Message;
  readonly from: NodeId;
  readonly before: State;
  readonly after: State;
}

const versionText = ({ number, value }: Version): string =>
  value === null ? `version ${number}` : `version ${number} (“${shortText(value)}”)`;

function replicaSentence({ self, from, message, before, after, sent }: Delivery<Replica>): Phrase {
  const reply = sent.map((packet) => packet.message).find((one) => one.type === "Answer");
  const duplicate = phrase`${self} recognises ${from}'s request as a retry${reply ? " and repeats its reply" : ""}.`;
  switch (message.type) {
    case "Read":
      if (after.early.length > before.early.length) return phrase`${self} holds back its reply to ${from}.`;
      return reply ? phrase`${self} returns ${versionText(reply.version)} to ${from}.` : duplicate;
    case "Decide":
      if (reply?.refused) return phrase`${self} rejects ${from}'s request, because somebody else was first.`;
      return before.copy === after.copy
        ? duplicate
        : phrase`${self} records ${from}'s ${message.wish.type === "read" ? "read" : "write"} as ${versionText(after.copy)}.`;
    case "Copy":
      return before.copy === after.copy
        ? phrase`${self} acknowledges ${from}'s update but keeps the version it has.`
        : phrase`${self} stores ${versionText(after.copy)} from ${from}.`;
    case "Copied":
      return reply
        ? phrase`${self} learns from ${from} that version ${reply.version.number} is on a majority.`
        : phrase`${self} learns that ${from} has version ${message.number}.`;
    case "Answer":
    case "Told":
      return [];
  }
}

function clientSentence({ self, from, message, before, after }: Delivery<Client>): Phrase {
  if (message.type === "Told") return phrase`${self} hears from ${from} that version ${message.number} exists.`;
  if (before.open && !after.open) return phrase`${self}'s screen says: “${toDisplayText(after.screen)}”`;
  return before === after
    ? phrase`${self} no longer needs ${from}'s reply.`
    : phrase`${self} receives ${from}'s reply and waits for a second one.`;
}

function describeTimeout(timer: string, { self, before, after, sent }: NodeStep<StoreTypes>): Phrase {
  if (timer === "retry")
    return phrase`${self} times out and ${sent.length > 0 ? "retries" : "keeps waiting for its last message to arrive"}.`;
  if (after.role === "replica") return phrase`${self} takes the next update from its replication queue.`;
  return before.role === "person" && before.open
    ? phrase`${self} is still waiting for a reply.`
    : phrase`${self} starts a ${after.open?.kind === "read" ? "read" : "write"}.`;
}

function describeSend(message: Message, from: NodeId, receivers: readonly NodeId[]): Phrase {
  const to = nodeList(receivers);
  switch (message.type) {
    case "Read":
    case "Decide":
      return phrase`The request goes to ${to}.`;
    case "Answer":
      return phrase`${from} replies to ${to}.`;
    case "Copy":
      return phrase`${from} replicates version ${message.version.number} to ${to}.`;
    case "Copied":
    case "Told":
      return [];
  }
}

function requestText(request: Request, self: NodeId): ActionText {
  switch (request.type) {
    case "read":
      return {
        event: phrase`${self} starts a read.`,
        command: phrase`Let ${self} read${request.at ? phrase` from ${request.at}` : ""}`,
      };
    case "write":
      return {
        event: phrase`${self} writes “${valueRef(toDisplayText(request.value))}”.`,
        command: phrase`Let ${self} write “${valueRef(toDisplayText(request.value))}”`,
      };
    case "take":
      return {
        event: phrase`${self} makes a claim, which succeeds only if nobody else has.`,
        command: phrase`Let ${self} make a claim`,
      };
    case "tell":
      return {
        event: phrase`${self} tells ${request.friend} the latest version number.`,
        command: phrase`Let ${self} tell ${request.friend} the latest version number`,
      };
  }
}

export const narration: Narration<StoreTypes> = {
  delivered: (message, from, { before, after, self, sent }) => {
    const step = { message, from, self, sent };
    if (before.role === "replica" && after.role === "replica") return replicaSentence({ ...step, before, after });
    return before.role === "person" && after.role === "person" ? clientSentence({ ...step, before, after }) : [];
  },
  expired: describeTimeout,
  sending: describeSend,
  request: requestText,
  requested: (request, { self }) => requestText(request, self).event,
  summary: (step, run) => stepHeadline(step) ?? storyCaption(step, run),
  timeout: (timer, self) => {
    const task = { retry: "retry", next: "start the next operation" }[timer] ?? "replicate the next update";
    return { event: phrase`${self} is due to ${task}.`, command: phrase`Let ${self} ${task}` };
  },
  timer: (timer) => ({ retry: "retry timeout", next: "next operation" })[timer] ?? "replication delay",
  time: (amount) => (amount < 10_000 ? `${Math.round(amount)} ms` : `${(amount / 1000).toFixed(1)} s`),
};

const versionOf = (message: Message): string => ("version" in message ? `version ${message.version.number}` : "");

function messageLabel(message: Message): string {
  switch (message.type) {
    case "Read":
      return "latest version?";
    case "Decide":
      return message.wish.type === "read" ? "latest version?" : "write this";
    case "Answer":
      return message.refused ? "refused" : `version ${message.version.number}`;
    case "Copy":
      return `store version ${message.version.number}`;
    case "Copied":
      return `stored version ${message.number}`;
    case "Told":
      return `I saw version ${message.number}`;
  }
}

export const label: NonNullable<Definition<StoreTypes>["label"]> = (message) => ({
  detail: versionOf(message),
  says: messageLabel(message),
  tint: "version" in message ? versionTint(message.version) : undefined,
});

export const inspect: NonNullable<Definition<StoreTypes>["inspect"]> = (state) => [
  state.role === "replica" ? { label: "version", value: state.copy.number } : { label: "has seen", value: state.seen },
];
