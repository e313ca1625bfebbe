// How each step, node and message is described.
import {
  type ActionText,
  type Definition,
  type MessageLook,
  type Narration,
  type NodeId,
  type NodeStep,
  type Phrase,
  phrase,
  type Sentence,
  type Step,
  type StepSummary,
} from "../lab-kit";
import {
  type ChainNode,
  type ChainTypes,
  master,
  type Message,
  queryResult,
  type Request,
  sequenceOf,
  updateName,
  updatesText,
} from "./state";

const progressText = (last: number): string =>
  last === 0 ? "has no updates" : `has everything up to ${updatesText([last])}`;

const outsideText = ({ joining }: ChainNode): string =>
  joining ? "has yet to receive the history" : "is no longer in the chain";

function describeDelivery(message: Message, from: NodeId, step: NodeStep<ChainTypes>): Phrase {
  const { self, before, after, sent } = step;
  const resent = sent.flatMap((packet) => (packet.message.type === "Update" ? packet.message.updates : []));
  switch (message.type) {
    case "Update": {
      if (after.history.length === before.history.length)
        return phrase`${self} ignores ${updatesText(message.updates)} from ${from}.`;
      const updates = updatesText(after.history.slice(before.history.length));
      if (after.next !== null)
        return phrase`${self} applies ${updates}${sent.length > 0 ? " and acknowledges the receipt" : ""}.`;
      return phrase`${self}, the tail, applies ${updates}${sent.length > 0 ? " and sends an acknowledgement back up the chain" : ""}.`;
    }
    case "Acknowledgement": {
      const cleared = before.sent.filter((update) => !after.sent.includes(update));
      return cleared.length > 0
        ? phrase`${self} removes ${updatesText(cleared)} from its Sent list.`
        : phrase`${self} receives an acknowledgement of ${updatesText([message.update])}.`;
    }
    case "Crashed":
      return before.chain.includes(from)
        ? phrase`The master detects that ${from} has crashed and removes it from the chain.`
        : phrase`The master detects that ${from} has crashed, but had already removed it.`;
    case "NewPredecessor":
      if (!after.member) return phrase`${self} receives the master's instruction, but ${outsideText(after)}.`;
      return message.previous === null
        ? phrase`${self} becomes the head.`
        : phrase`${self} takes ${message.previous} as its predecessor and tells the master which updates it has.`;
    case "Join":
      return sent.length > 0
        ? phrase`The master adds ${from} to the end of the chain.`
        : phrase`The master has no chain that it could add ${from} to.`;
    case "Admit":
      return sent.length > 0
        ? phrase`${self} takes ${message.previous} as its predecessor and asks for a copy of its history.`
        : phrase`${self} ignores an outdated reply from the master.`;
    case "Copy":
      return after.member && !before.member
        ? phrase`${self} receives ${from}'s history, with ${updatesText(message.history)}, and is back in the chain.`
        : phrase`${self} ignores an outdated copy from ${from}.`;
    case "LastUpdate":
      return sent.length > 0
        ? phrase`The master learns that ${from} ${progressText(message.last)}.`
        : phrase`The master ignores ${from}'s report, because the chain has changed again.`;
    case "NewSuccessor":
      if (!after.member) return phrase`${self} receives the master's instruction, but ${outsideText(after)}.`;
      if (message.next !== null && message.copyFor)
        return phrase`${self} takes ${message.next} as its successor and sends it a copy of its history.`;
      return message.next === null
        ? phrase`${self} becomes the tail.`
        : phrase`${self} learns that its new successor, ${message.next}, ${progressText(message.last)}${resent.length > 0 ? `, and resends ${updatesText(resent)}` : ""}.`;
  }
}

function describeSend(message: Message, from: NodeId, [to = ""]: readonly NodeId[]): Phrase {
  switch (message.type) {
    case "Acknowledgement":
      return phrase`${from} acknowledges ${updatesText([message.update])} to ${to}.`;
    case "NewPredecessor":
      return message.previous === null
        ? phrase`The master tells ${to} to take over as head.`
        : phrase`The master tells ${to} that its new predecessor is ${message.previous}.`;
    case "NewSuccessor":
      return message.next === null
        ? phrase`The master tells ${to} to take over as tail.`
        : phrase`The master tells ${to} that its new successor is ${message.next}.`;
    // The step's own sentence covers these.
    case "Update":
    case "Crashed":
    case "Join":
    case "Admit":
    case "Copy":
    case "LastUpdate":
      return [];
  }
}

function actionText(request: Request, self: NodeId): ActionText {
  switch (request.type) {
    case "update":
      return {
        event: phrase`The writer sends the update ${updatesText([request.update])} to ${self}.`,
        command: phrase`Send the update ${updatesText([request.update])} to ${self}`,
      };
    case "read":
      return { event: phrase`The reader queries ${self}.`, command: phrase`Query ${self}` };
    case "rejoin":
      return {
        event: phrase`${self} asks the master to let it rejoin.`,
        command: phrase`Let ${self} rejoin the chain`,
      };
    case "remove":
      return {
        event: phrase`The master wrongly declares ${request.server} dead and removes it from the chain.`,
        command: phrase`Remove ${request.server} although it is still running`,
      };
  }
}

function describeRequest(request: Request, { self, after }: NodeStep<ChainTypes>): Sentence {
  switch (request.type) {
    case "update":
      return phrase`The writer sends the update ${updatesText([request.update])} to the head, ${self}, which applies it.`;
    case "read":
      return phrase`The reader queries ${self} and sees ${updatesText(queryResult(after))}.`;
    case "rejoin":
    case "remove":
      return actionText(request, self).event;
  }
}

/** A design that never resends has no use for a Sent list, so its narration mentions none. */
function withoutSentList({ kind, node, message, previous }: Step<ChainTypes>): StepSummary | undefined {
  if (node === undefined) return undefined;
  const { waiting, next } = previous.stateOf(node);
  if (kind === "timer")
    return { sentence: phrase`${node} forwards ${updatesText(waiting)} to ${next ?? node}.`, usual: true };
  return kind === "deliver" && message?.type === "Acknowledgement"
    ? { sentence: phrase`${node} receives an acknowledgement of ${updatesText([message.update])}.`, usual: true }
    : undefined;
}

const narration: Narration<ChainTypes> = {
  summary: (step, { rules }) => (rules.missing ? undefined : withoutSentList(step)),
  delivered: describeDelivery,
  sending: describeSend,
  request: actionText,
  requested: describeRequest,
  timer: () => "forwarding delay",
  timeout: (_, self) => ({
    event: phrase`${self} forwards the updates that it has applied.`,
    command: phrase`Let ${self} forward its updates`,
  }),
  expired: (_, { self, before }) =>
    phrase`${self} forwards ${updatesText(before.waiting)} to ${before.next ?? self}, keeping a copy in its Sent list in case it has to resend.`,
};

function statusOf({ member, previous, next, history }: ChainNode): string {
  if (!member) return "not in the chain";
  const role = [...(previous === null ? ["head"] : []), ...(next === null ? ["tail"] : [])].join(" and ");
  return `${role === "" ? "" : `${role}: `}${updatesText(history)}`;
}

function label(message: Message): MessageLook {
  switch (message.type) {
    case "Update":
      return {
        name: message.updates.length === 1 ? "Update" : "Updates",
        detail: message.updates.map(sequenceOf).join(", "),
        says:
          message.updates.length > 2 ? `${message.updates.length} updates` : message.updates.map(updateName).join(", "),
        tint: "update",
      };
    case "Acknowledgement":
      return {
        name: "Acknowledgement",
        detail: String(sequenceOf(message.update)),
        says: `${message.isReceipt ? "I have" : "tail has"} “${updateName(message.update)}”`,
      };
    case "Join":
      return { says: "may I rejoin?" };
    case "Admit":
      return { detail: message.previous, says: `follow ${message.previous}` };
    case "Copy":
      return { detail: message.history.map(sequenceOf).join(", "), says: "my history", tint: "update" };
    case "Crashed":
      return { name: "Crash notice", says: "not responding" };
    case "NewPredecessor":
      return message.previous === null
        ? { name: "New head", says: "you are the head" }
        : { name: "New predecessor", detail: message.previous };
    case "LastUpdate":
      return { name: "Last update", detail: String(sequenceOf(message.last) || "none") };
    case "NewSuccessor":
      return message.next === null
        ? { name: "New tail", says: "you are the tail" }
        : {
            name: "New successor",
            detail: `${message.next} (last update: ${sequenceOf(message.last) || "none"})`,
            says: `now send to ${message.next}`,
          };
  }
}

export const presenter = {
  status: (state, self) => (self === master ? `chain: ${state.chain.join(", ") || "empty"}` : statusOf(state)),
  inspect: (state, self) =>
    self === master
      ? [{ label: "chain", value: state.chain.join(", ") }]
      : [
          { label: "applied", value: updatesText(state.history) },
          { label: "not yet forwarded", value: updatesText(state.waiting) },
          { label: "Sent list", value: updatesText(state.sent) },
          { label: "predecessor", value: state.previous ?? "none" },
          { label: "successor", value: state.next ?? "none" },
        ].map((field) => ({ ...field, volatile: true })),
  label,
  tints: ["update"],
  narration,
} satisfies Partial<Definition<ChainTypes>>;
