// What the user reads: a sentence for each step, and the labels of nodes and messages.
import {
  type ActionText,
  type Field,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Sentence,
  type Status,
} from "../lab-kit";
import {
  type Client,
  client,
  clientRequest,
  type Message,
  type Operation,
  operationPhrase,
  operations,
  type PbftNode,
  type PbftTypes,
  type PreparedCertificate,
  type Replica,
  type Request,
  requestName,
  resultName,
  type Vote,
} from "./state";

type Delivery = NodeStep<PbftTypes> & { readonly message: Message; readonly from: NodeId };
type ReplicaStep = Delivery & { readonly before: Replica; readonly after: Replica };
type Of<T extends Message["type"]> = Message & { readonly type: T };

/** The picture's words for the two phases. */
const voteName = { Prepare: "vote", Commit: "confirmation" } as const;

/** Ends a sentence, mentioning whether the step prepared or executed the request. */
function sentenceEnding({ before, after }: ReplicaStep): Phrase {
  if (before.executed === null && after.executed !== null)
    return phrase` and executes ${operationPhrase(after.executed)}.`;
  const { prepared } = after;
  return prepared && (prepared.view !== before.prepared?.view || prepared.operation !== before.prepared.operation)
    ? phrase`, so ${operationPhrase(prepared.operation)} has enough votes: it is prepared.`
    : phrase`.`;
}

const newView = (self: NodeId, { view, accepted }: Replica): Phrase =>
  phrase`${self} becomes the primary of view ${view} and proposes ${operationPhrase(accepted ?? clientRequest)}.`;

function requestPhrase({ self, before, after }: ReplicaStep): Phrase {
  if (before.executed !== null) return phrase`${self} has already executed the request, so it repeats its reply.`;
  if (before.accepted !== after.accepted)
    return phrase`${self}, the primary, assigns a sequence number to ${operationPhrase(clientRequest)}.`;
  return before.pending === after.pending
    ? phrase`${self} is already working on the request.`
    : phrase`${self} receives the client's request and starts its timer.`;
}

function votePhrase(step: ReplicaStep, { type, view, operation }: Of<"Prepare" | "Commit">): Phrase {
  const { self, before, after } = step;
  const vote = phrase`${step.from}'s ${voteName[type]}`;
  if (view < before.view) return phrase`${self} has left view ${view}, so it ignores ${vote}.`;
  if (view > before.view || before.accepted === null)
    return phrase`${self} logs ${vote} for ${operationPhrase(operation)}, but has not been sent that proposal.`;
  if (operation !== before.accepted && after.certificates.length > before.certificates.length)
    return phrase`${self} logs ${vote} for ${operationPhrase(operation)}, which it accepted earlier. That request now has enough votes: it is prepared.`;
  if (operation !== before.accepted)
    return phrase`${self} cannot count ${vote} for ${operationPhrase(operation)}, because it has accepted ${operationPhrase(before.accepted)}.`;
  const isSurplus =
    before.prepared?.view === view &&
    before.prepared.operation === operation &&
    (type === "Prepare" || before.executed !== null);
  return isSurplus ? phrase`${self} no longer needs ${vote}.` : phrase`${self} counts ${vote}${sentenceEnding(step)}`;
}

function viewChangePhrase({ self, from, before, after }: ReplicaStep, view: number): Phrase {
  if (after.active && (!before.active || after.view > before.view)) return newView(self, after);
  if (after.view > before.view) return phrase`${self} joins the change to view ${after.view}.`;
  if (after.reports.length > before.reports.length)
    return phrase`${self} notes that ${from} wants to move to view ${view}.`;
  return view < before.view || (view === before.view && before.active)
    ? phrase`${self} has already moved on, so it ignores ${from}'s view-change message.`
    : phrase`${self} rejects ${from}'s view-change message.`;
}

function proposalPhrase(step: ReplicaStep, { type, view, operation }: Of<"PrePrepare" | "NewView">): Phrase {
  const { self, from, before, after } = step;
  const request = operationPhrase(operation);
  const name = type === "NewView" ? "new-view message" : "proposal";
  if (view < before.view) return phrase`${self} has left view ${view}, so it ignores ${from}'s ${name}.`;
  if (after.view !== view || after.accepted !== operation)
    return phrase`${self} rejects ${from}'s ${name} for ${request}.`;
  return type === "NewView"
    ? phrase`${self} enters view ${view} with ${from}'s proposal of ${request}${sentenceEnding(step)}`
    : phrase`${self} accepts ${from}'s proposal of ${request}${sentenceEnding(step)}`;
}

function atReplica(step: ReplicaStep): Phrase {
  const { message } = step;
  switch (message.type) {
    case "Request":
      return requestPhrase(step);
    case "PrePrepare":
    case "NewView":
      return proposalPhrase(step, message);
    case "Prepare":
    case "Commit":
      return votePhrase(step, message);
    case "ViewChange":
      return viewChangePhrase(step, message.view);
    case "Reply":
      return phrase`${step.self} ignores a reply meant for the client.`;
  }
}

function atClient(from: NodeId, before: Client, after: Client): Phrase {
  if (before.result === null && after.result !== null)
    return after.result === clientRequest
      ? phrase`With ${from}'s reply, the client accepts the result of ${operationPhrase(clientRequest)}.`
      : phrase`With ${from}'s reply, the client accepts a wrong result.`;
  if (after.replies.length > before.replies.length)
    return phrase`The client records ${from}'s reply and waits for a matching one.`;
  return before.result === null
    ? phrase`The client ignores ${from}'s reply, which it was not waiting for.`
    : phrase`The client already has its result, so it ignores ${from}'s reply.`;
}

function describeDelivery(step: Delivery): Phrase {
  const { before, after, from, message } = step;
  if (before.role === "replica" && after.role === "replica") return atReplica({ ...step, before, after });
  if (before.role === "client" && after.role === "client") return atClient(from, before, after);
  const what = message.type === "Request" ? phrase`the client's request` : phrase`${from}'s view-change message`;
  return phrase`${step.self} receives ${what}, but is Byzantine and does only what you tell it to.`;
}

function requestText(input: Request, self: NodeId): ActionText {
  const operation = operationPhrase(clientRequest);
  switch (input.type) {
    case "ask":
      return self === client
        ? {
            event: phrase`The client issues the request ${operation}.`,
            command: phrase`Let the client ask for ${operation}`,
          }
        : {
            event: phrase`A client asks ${self} to execute ${operation}.`,
            command: phrase`Ask ${self} to execute ${operation}`,
          };
    case "tell": {
      const operation = operationPhrase(input.operation);
      return {
        event: phrase`${self} tells ${input.to} that the next request is ${operation}.`,
        command: phrase`Let ${self} propose ${operation} to ${input.to}`,
      };
    }
    case "report": {
      const claim = phrase`${input.operation ? operationPhrase(input.operation) : "nothing"} was prepared`;
      return {
        event: phrase`${self} asks for view ${input.view}, claiming that ${claim}.`,
        command: phrase`Let ${self} claim that ${claim}`,
      };
    }
    case "reply":
      return { event: phrase`${self} makes up a result.`, command: phrase`Let ${self} send a wrong result` };
  }
}

const timeoutText = (timer: string, self: NodeId): ActionText =>
  timer === "view"
    ? { event: phrase`${self}'s view timer expires.`, command: phrase`Let ${self} give up the view` }
    : {
        event: phrase`The client times out waiting for a result.`,
        command: phrase`Let the client retransmit its request`,
      };

function describeTimeout(timer: string, { self, after }: NodeStep<PbftTypes>): Sentence {
  if (after.role !== "replica") return timeoutText(timer, self).event;
  return after.active ? newView(self, after) : phrase`${self} times out and asks to move to view ${after.view}.`;
}

function describeSend(message: Message, from: NodeId, receivers: readonly NodeId[]): Phrase {
  const to = nodeList(receivers);
  switch (message.type) {
    case "Request":
      return from === client ? phrase`The request goes to ${to}.` : phrase`${from} relays the request to ${to}.`;
    case "PrePrepare":
      return phrase`${from} sends this proposal (a pre-prepare) to ${to}.`;
    case "Prepare":
    case "Commit":
      return phrase`${from} sends its ${voteName[message.type]} (a ${message.type.toLowerCase()}) to ${to}.`;
    case "ViewChange":
      return phrase`${from} sends a view-change message to ${to}.`;
    case "NewView":
      return phrase`${from} sends a new-view message to ${to}.`;
    case "Reply":
      return phrase`${from} replies to the client.`;
  }
}

const narration: Narration<PbftTypes> = {
  delivered: (message, from, step) => describeDelivery({ ...step, message, from }),
  expired: describeTimeout,
  sending: describeSend,
  request: requestText,
  requested: (input, { self }) => requestText(input, self).event,
  timer: (timer) => (timer === "view" ? "view timer" : "retransmission timer"),
  timeout: timeoutText,
};

const certificateText = (prepared: PreparedCertificate | null): string =>
  prepared ? `${requestName(prepared.operation)} in view ${prepared.view}` : "nothing";

function statusOf({ executed, prepared, accepted, active, view }: Replica): string {
  if (executed !== null) return resultName(executed);
  if (!active) return `waiting for view ${view}`;
  if (prepared?.view === view) return `prepared “${requestName(prepared.operation)}”`;
  if (accepted !== null) return `accepted “${requestName(accepted)}”`;
  return `idle in view ${view}`;
}

function votesOf({ votes }: Replica, type: Vote["type"], label: string): readonly Field[] {
  const of = votes
    .filter((vote) => vote.type === type)
    .map(({ from, operation }) => `${requestName(operation)} (${from})`);
  return of.length === 0 ? [] : [{ label, value: of.join(", ") }];
}

function status(state: PbftNode): string | Status {
  switch (state.role) {
    case "replica":
      return { text: statusOf(state), tint: state.executed ?? state.accepted ?? undefined };
    case "liar":
      return "Byzantine";
    case "client":
      return state.result !== null
        ? `accepted “${resultName(state.result)}”`
        : state.asked
          ? "waiting for a result"
          : "client";
  }
}

function inspect(state: PbftNode): readonly Field[] {
  switch (state.role) {
    case "replica":
      return [
        { label: "view", value: state.view },
        { label: "prepared", value: certificateText(state.prepared) },
        ...votesOf(state, "Prepare", "prepares"),
        ...votesOf(state, "Commit", "commits"),
      ];
    case "liar":
      return state.told.map(({ to, operation }) => ({ label: `proposed to ${to}`, value: requestName(operation) }));
    case "client":
      return state.replies.map(({ from, result }) => ({ label: `reply from ${from}`, value: resultName(result) }));
  }
}

const about = (phase: string, operation: Operation): MessageLook => ({
  detail: requestName(operation),
  says: `${phase}: ${requestName(operation)}`,
  tint: operation,
});

function label(message: Message): MessageLook {
  switch (message.type) {
    case "Request":
      return about("request", message.operation);
    case "PrePrepare":
      return about("propose", message.operation);
    case "Prepare":
      return about("vote", message.operation);
    case "Commit":
      return about("confirm", message.operation);
    case "ViewChange":
      return {
        detail: `${message.view}, ${message.prepared ? `“${requestName(message.prepared.operation)}”` : "nothing"} prepared`,
        says: "view change",
        ...(message.prepared && { tint: message.prepared.operation }),
      };
    case "NewView":
      return { ...about("new view", message.operation), detail: `${message.view}, ${requestName(message.operation)}` };
    case "Reply":
      return {
        detail: resultName(message.result),
        says: `result: ${resultName(message.result)}`,
        tint: message.result,
      };
  }
}

export const presenter = { status, inspect, label, narration, tints: operations };
