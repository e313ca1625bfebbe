// How each step, node and message is described.
import type { ActionText, Definition, MessageLook, Narration, NodeId, NodeStep, Sentence } from "../lab-kit";
import {
  type ChordNode,
  type ChordTypes,
  identifierSpaceSize,
  type Message,
  type Request,
  ringIdOf,
  timers,
} from "./state";

/** Describes what a node did with a lookup, as a verb phrase. */
function describeRouting({ self, before, after, sent }: NodeStep<ChordTypes>, id: number, asker: NodeId): string {
  const query = id === ringIdOf(asker) ? `the lookup for ${asker}'s successor` : `the lookup for key ${id}`;
  for (const { to, message } of sent) {
    if (message.type === "FindSuccessor") return `${asker === self ? "sends" : "forwards"} ${query} to ${to}`;
    if (message.type !== "Successor") continue;
    const subject = id === ringIdOf(to) ? "its successor is" : `key ${id} belongs to`;
    const adoptsAsker = after.successors[0] === to && !before.successors.includes(to);
    return `tells ${to} that ${subject} ${message.successors[0] ?? self}${adoptsAsker ? `, and points to ${to} at once` : ""}`;
  }
  return asker === self && after.lookup?.found
    ? `finds that key ${id} belongs to ${after.lookup.found}`
    : `has nowhere to send ${query}`;
}

function describeDelivery(message: Message, from: NodeId, step: NodeStep<ChordTypes>): string {
  const { self, before, after, sent } = step;
  switch (message.type) {
    case "FindSuccessor":
      return `${self} ${describeRouting(step, message.id, message.asker)}.`;
    case "Ack":
      return `${self} learns that ${from} has received the lookup.`;
    case "Successor": {
      const successor = message.successors[0] ?? self;
      if (message.id !== ringIdOf(self)) return `${self} learns that key ${message.id} belongs to ${successor}.`;
      return before.joined
        ? `${self} has already joined, and ignores this second answer.`
        : `${self} joins the ring with ${successor} as its successor.`;
    }
    case "GetPredecessor":
      if (sent.length === 0) return `${self} is not on the ring, so it ignores ${from}'s request.`;
      return after.predecessor === null
        ? `${self} tells ${from} that it has no predecessor.`
        : `${self} tells ${from} that its predecessor is ${after.predecessor}.`;
    case "Predecessor": {
      if (before.waiting !== from) return `${self} ignores ${from}'s late reply.`;
      const [successor = self] = after.successors;
      return successor === from
        ? `${self} keeps ${from} as its successor and notifies it.`
        : `${self} adopts ${successor} as its successor.`;
    }
    case "Failed":
    case "Changed":
      if (sent.length > 0) return `${self} starts its next round of stabilisation.`;
      return after.predecessor === before.predecessor
        ? `${self} has no pointer to repair yet.`
        : `${self} finds that its predecessor, ${from}, has failed, and clears the pointer.`;
    case "Notify":
      if (!after.joined) return `${self} is not on the ring, so it ignores ${from}'s notification.`;
      return after.predecessor === before.predecessor
        ? `${self} keeps ${after.predecessor ?? from} as its predecessor.`
        : `${self} adopts ${from} as its predecessor.`;
  }
}

function describeSend(message: Message, from: NodeId, [to]: readonly NodeId[]): string {
  if (message.type === "GetPredecessor") return `${from} asks ${to} for its predecessor.`;
  return message.type === "Notify" ? `${from} notifies ${to}.` : "";
}

function actionText(request: Request, self: NodeId): ActionText {
  switch (request.type) {
    case "lookup":
      return {
        event: `A client asks ${self} to look up key ${request.key}.`,
        command: `Look up key ${request.key} from ${self}`,
      };
    case "join":
      return { event: `${self} starts to join the ring.`, command: `Let ${self} join the ring` };
    case "stabilize":
      return { event: `${self} starts a round of stabilisation.`, command: `Run stabilize at ${self}` };
    case "check":
      return {
        event: `${self} presumes that its predecessor has failed and clears the pointer.`,
        command: `Clear ${self}'s predecessor`,
      };
  }
}

function describeRequest(request: Request, step: NodeStep<ChordTypes>): Sentence {
  const self = step.self;
  const [first] = step.sent;
  if (request.type === "lookup") return `${self} ${describeRouting(step, request.key, self)}.`;
  return request.type === "join" && first
    ? `${self} starts to join by asking ${first.to} to find its successor.`
    : actionText(request, self).event;
}

function describeTimeout(timer: string, step: NodeStep<ChordTypes>): string {
  const { forwarded, waiting, lookup } = step.before;
  const { self } = step;
  if (timer === timers.hop && forwarded)
    return `${self} gives up on ${forwarded.tried.at(-1) ?? ""} and ${describeRouting(step, forwarded.id, forwarded.asker)}.`;
  if (timer === timers.lookup)
    return `${self} has had no answer, so it starts again and ${describeRouting(step, lookup?.key ?? ringIdOf(self), self)}.`;
  return waiting === null
    ? `${self}'s timeout expires with no request outstanding.`
    : `${self} times out waiting for ${waiting} and drops it from its successor list.`;
}

const narration: Narration<ChordTypes> = {
  delivered: describeDelivery,
  sending: describeSend,
  request: actionText,
  requested: describeRequest,
  expired: describeTimeout,
  timer: (timer) =>
    timer === timers.hop ? "hop timeout" : timer === timers.lookup ? "lookup timeout" : "successor timeout",
};

/** Describes the node's key range, which runs from just after its predecessor to its own identifier. */
function keysOf({ predecessor, successors }: ChordNode, self: NodeId): string {
  if (predecessor === null) return successors[0] === self ? "all keys" : "no predecessor";
  const first = (ringIdOf(predecessor) + 1) % identifierSpaceSize;
  return first === ringIdOf(self) ? `key ${first}` : `keys ${first} to ${ringIdOf(self)}`;
}

function statusOf(state: ChordNode, self: NodeId): string {
  const { joined, joining, lookup } = state;
  if (!joined) return joining ? "is joining" : "not on the ring";
  if (!lookup) return keysOf(state, self);
  return lookup.found === null ? `looking up key ${lookup.key}` : `${lookup.key} is on ${lookup.found}`;
}

function labelOf(message: Message): MessageLook {
  switch (message.type) {
    case "FindSuccessor":
      return { detail: `${message.id}`, says: `who has ${message.id}?`, tint: "lookup" };
    case "Successor":
      return {
        detail: message.successors.join(", "),
        says: `it is ${message.successors[0]}`,
        tint: "lookup",
      };
    case "Ack":
      return { says: "got it" };
    case "GetPredecessor":
      return { says: "who precedes you?" };
    case "Predecessor":
      return { detail: message.predecessor ?? "none", says: `${message.predecessor ?? "nobody"} precedes me` };
    case "Failed":
      return { says: "has failed" };
    case "Changed":
      return { says: "new successor" };
    case "Notify":
      return { says: "I precede you" };
  }
}

export const presenter: Pick<Definition<ChordTypes>, "status" | "inspect" | "label" | "narration"> = {
  status: (state, self) => ({ text: statusOf(state, self), tint: state.lookup ? "lookup" : undefined }),
  inspect: (state, self) =>
    [
      { label: "responsible for", value: keysOf(state, self) },
      { label: "successors", value: state.successors.join(", ") || "none" },
      { label: "predecessor", value: state.predecessor ?? "none" },
      ...(state.fingers.length > 0 ? [{ label: "fingers", value: state.fingers.join(", ") }] : []),
    ].map((field) => ({ ...field, volatile: true })),
  label: labelOf,
  narration,
};
