// How each step, node and message is described.
import {
  type ActionText,
  type Field,
  listPhrase,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Sentence,
  type Status,
  valueRef,
} from "../lab-kit";
import {
  cartPhrase,
  cartsText,
  clientAt,
  clockLabel,
  type DynamoNode,
  type DynamoTypes,
  type Message,
  type Request,
  subsumesAll,
  type Version,
  versionsPhrase,
  versionTintKey,
} from "./state";

type Step = NodeStep<DynamoTypes>;
type Arrival = Step & { readonly message: Message; readonly from: NodeId };

const isWaiting = ({ operation }: DynamoNode): boolean => operation?.done === false;

/** The predicate of a sentence about a replica that has received versions. */
function mergeOutcome({ before, after }: Step, received: readonly Version[]): Phrase {
  if (subsumesAll(before.versions, received)) return phrase`is already up to date`;
  if (after.versions.length > 1) return phrase`has a conflict: ${versionsPhrase(after.versions)}`;
  // A vector clock matters only if there is another to compare it with.
  if (before.versions.length === 0) return phrase`stores ${listPhrase(after.versions.map(cartPhrase))}`;
  return phrase`${subsumesAll(after.versions, received) ? "stores" : "keeps"} ${versionsPhrase(after.versions)}`;
}

const describeReadResult = ({ seen }: DynamoNode, self: NodeId): Phrase =>
  seen.length === 0 ? phrase`finds no cart` : phrase`returns ${listPhrase(seen.map(cartPhrase))} to ${clientAt(self)}`;

function describeReadReply(self: NodeId, to: NodeId, versions: readonly Version[]): Phrase {
  if (versions.length === 0) return phrase`${self} tells ${to} that it has no version of the cart.`;
  const what = versions.length === 1 ? "its version" : "its versions";
  return phrase`${self} returns ${what} to ${to}: ${versionsPhrase(versions)}.`;
}

function quorumPhrase({ self, from, before, after, sent }: Arrival, nth: number): Phrase {
  const { operation } = before;
  if (!operation || nth !== before.nth) return phrase`${self} ignores a late reply from ${from} to an earlier request.`;
  if (isWaiting(after)) return phrase`${self} counts ${from}'s reply, but does not have a quorum yet.`;
  if (operation.kind === "write")
    return operation.done
      ? phrase`${self} receives ${from}'s acknowledgement of the write too.`
      : phrase`With ${from}'s acknowledgement, ${self} has a quorum and the write is complete.`;
  if (!operation.done)
    return phrase`With ${from}'s reply, ${self} has a quorum and ${describeReadResult(after, self)}.`;
  return sent.length === 0
    ? phrase`${self} checks ${from}'s late reply and finds no other replica to repair.`
    : phrase`${from}'s late reply shows ${self} that a replica is stale, so ${self} repairs ${nodeList(sent.map(({ to }) => to))}.`;
}

function describeDelivery(step: Arrival): Phrase {
  const { self, from, message, before, after, sent } = step;
  switch (message.type) {
    case "Store":
      return message.owner === self
        ? phrase`${self} receives ${from}'s write and ${mergeOutcome(step, [message.version])}.`
        : phrase`${self} stores ${cartPhrase(message.version)}, with a hint that it belongs to ${message.owner}.`;
    case "Stored":
    case "Versions":
      return quorumPhrase(step, message.nth);
    case "Ask":
      return describeReadReply(self, from, [...after.versions, ...after.hints.map(({ version }) => version)]);
    case "Repair":
      return phrase`${self} receives a read repair from ${from} and ${mergeOutcome(step, message.versions)}.`;
    case "Handoff":
      return phrase`${self} receives the hinted replica from ${from} and ${mergeOutcome(step, message.versions)}.`;
    case "HandedOff":
      return after.hints.length < before.hints.length
        ? phrase`${from} has confirmed the handoff, so ${self} deletes its hinted replica.`
        : phrase`${from} confirms a handoff that ${self} has already completed.`;
    case "Sync":
      if (!subsumesAll(before.versions, message.versions))
        return phrase`${self} compares its replica with ${from}'s and ${mergeOutcome(step, message.versions)}.`;
      return subsumesAll(message.versions, after.versions)
        ? phrase`${self} compares its replica with ${from}'s and finds no difference.`
        : phrase`${self} finds that ${from}'s replica is stale${sent.length > 0 ? " and sends its own" : ""}.`;
    case "SyncReply":
      return phrase`${self} receives ${from}'s replica through anti-entropy and ${mergeOutcome(step, message.versions)}.`;
  }
}

function requestText(input: Request, self: NodeId): ActionText {
  switch (input.type) {
    case "read":
      return {
        event: phrase`${clientAt(self)} asks ${self} for the cart.`,
        command: phrase`Read the cart from ${self}`,
      };
    case "merge":
      return {
        event: phrase`${clientAt(self)} merges the conflicting carts and writes the result through ${self}.`,
        command: phrase`Save the merged cart at ${self}`,
      };
    case "add":
      return {
        event: phrase`${clientAt(self)} adds the ${valueRef(input.item)} to the cart through ${self}.`,
        command: phrase`Add ${valueRef(input.item)} at ${self}`,
      };
    case "remove":
      return {
        event: phrase`${clientAt(self)} removes the ${valueRef(input.item)} from the cart through ${self}.`,
        command: phrase`Remove ${valueRef(input.item)} at ${self}`,
      };
  }
}

function timeoutText(timer: string, self: NodeId): ActionText {
  if (timer === "handoff")
    return {
      event: phrase`${self} offers each hinted replica to its owner.`,
      command: phrase`Let ${self} try the handoff`,
    };
  return timer === "sync"
    ? { event: phrase`${self} starts a round of anti-entropy.`, command: phrase`Let ${self} start anti-entropy` }
    : { event: phrase`${self} times out waiting for replies.`, command: phrase`Let ${self} stop waiting` };
}

function describeTimeout(timer: string, { self, before: { operation }, sent }: Step): Sentence {
  if (timer !== "answers" || !operation) return timeoutText(timer, self).event;
  const silent = nodeList(operation.asked.filter((id) => !operation.heard.includes(id)));
  return sent.length === 0
    ? phrase`${self} times out waiting for ${silent}, and has no other node to turn to.`
    : phrase`${self} times out waiting for ${silent}, and turns to ${nodeList(sent.map(({ to }) => to))}, next on the ring.`;
}

function describeSend(message: Message, from: NodeId, receivers: readonly NodeId[]): Phrase {
  const to = nodeList([...new Set(receivers)]);
  switch (message.type) {
    case "Store":
      return phrase`${from} replicates ${cartPhrase(message.version)} to ${to}.`;
    case "Ask":
      return phrase`${from} requests the cart from ${to}.`;
    case "Repair":
      return phrase`${from} sends a read repair to ${to}.`;
    case "Handoff":
      return phrase`${from} sends the hinted replica to ${to}.`;
    case "Sync":
      return phrase`${from} asks ${to} to compare replicas.`;
    case "Stored":
    case "Versions":
    case "HandedOff":
    case "SyncReply":
      return [];
  }
}

export const narration: Narration<DynamoTypes> = {
  delivered: (message, from, step) => describeDelivery({ ...step, message, from }),
  expired: describeTimeout,
  sending: describeSend,
  request: requestText,
  // With R = 1, a read completes in the step in which it is requested.
  requested: (input, { self, after }) =>
    input.type === "read" && !isWaiting(after)
      ? phrase`${self} serves a read from its own replica and ${describeReadResult(after, self)}.`
      : requestText(input, self).event,
  timer: (timer) => (timer === "handoff" ? "handoff retry" : timer === "sync" ? "anti-entropy" : "reply timeout"),
  timeout: timeoutText,
};

const withClocks = (versions: readonly Version[]): string =>
  versions.map((version) => `${cartsText([version])} (${clockLabel(version)})`).join(" / ") || "none";

/** A message that carries a single version takes its colour. */
function appearanceWithVersions(versions: readonly Version[]): MessageLook {
  const [first] = versions;
  const tint = first && versions.length === 1 ? { tint: versionTintKey(first) } : {};
  return { detail: withClocks(versions), says: cartsText(versions), ...tint };
}

export function messageLook(message: Message): MessageLook {
  switch (message.type) {
    case "Store":
      return { ...appearanceWithVersions([message.version]), says: `store ${message.version.items.at(-1) ?? "cart"}` };
    case "Stored":
    case "HandedOff":
      return { says: "stored" };
    case "Ask":
      return { says: "your cart?" };
    case "Versions":
      return {
        ...appearanceWithVersions(message.versions),
        says: `I have ${message.versions.length > 1 ? `${message.versions.length} carts` : cartsText(message.versions)}`,
      };
    case "Repair":
      return { ...appearanceWithVersions(message.versions), says: "catch up" };
    case "Handoff":
      return { ...appearanceWithVersions(message.versions), says: "hand over" };
    case "Sync":
    case "SyncReply":
      return appearanceWithVersions(message.versions);
  }
}

export const statusOf = ({ versions, hints }: DynamoNode): Status => ({
  text:
    versions.length > 0 || hints.length === 0
      ? cartsText(versions)
      : `holds a hint for ${[...new Set(hints.map(({ owner }) => owner))].join(", ")}`,
  tint: versions.length > 1 ? "conflict" : undefined,
});

export const fieldsOf = ({ versions, hints, operation }: DynamoNode): readonly Field[] => [
  { label: "cart", value: withClocks(versions) },
  ...hints.map(({ owner, version }) => ({ label: `hint for ${owner}`, value: withClocks([version]) })),
  ...(operation
    ? [{ label: operation.kind, value: `replies from ${operation.heard.join(", ")}`, volatile: true }]
    : []),
];
