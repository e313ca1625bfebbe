// What the user reads: a sentence for each step, and the labels of servers and messages.
import {
  type Definition,
  formatCount,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  valueRef,
} from "../lab-kit";
import {
  balancesPhrase,
  epochTint,
  euros,
  eurosRef,
  formatZxid,
  hasSameZxid,
  type History,
  type Message,
  type Request,
  type Server,
  type Transaction,
  type ZabTypes,
} from "./state";

type Delivery = NodeStep<ZabTypes> & { readonly message: Message; readonly from: NodeId };

const epochName = (epoch: number): Phrase => phrase`${valueRef(`epoch ${epoch}`, epochTint(epoch))}`;
const transactionName = (transaction: Transaction): Phrase =>
  phrase`transaction ${valueRef(formatZxid(transaction), epochTint(transaction.epoch))} (balance ${eurosRef(transaction.balance)})`;

/** Returns ", dropping …" if the step discarded part of the server's history. */
function droppedSuffixPhrase({ before, after }: Delivery): Phrase {
  const dropped = before.history.filter((transaction, at) => !hasSameZxid(transaction, after.history[at]));
  return dropped.length > 0 ? phrase`, dropping ${balancesPhrase(dropped)}` : [];
}

function currentEpochSentence({ self, from, before, after }: Delivery): Phrase {
  const { phase = 0, epoch = 0 } = after.leads ?? {};
  if (phase === 0) return phrase`${self} gains ${from} as a follower, but has no quorum yet.`;
  if (after.promised > before.promised) return phrase`${self} starts discovery by proposing ${epochName(epoch)}.`;
  return phase === 1
    ? phrase`${self} proposes ${epochName(epoch)} to ${from} as well.`
    : phrase`${self} admits ${from} to ${epochName(epoch)} and sends it the current history.`;
}

function epochAckSentence(step: Delivery): Phrase {
  const { self, from, before, after, message } = step;
  if (before.leads?.phase !== 1 || before.leads.epoch !== message.epoch)
    return phrase`${self} no longer needs the history that ${from} reports.`;
  return after.leads?.phase === 1
    ? phrase`${self} records ${from}'s history and waits for a quorum.`
    : phrase`${self} starts ${epochName(message.epoch)} with ${balancesPhrase(after.history)}${droppedSuffixPhrase(step)}.`;
}

/** `subject` is what the follower has acknowledged. */
function ackSentence({ self, from, before, after, message, sent }: Delivery, subject: Phrase): Phrase {
  if (before.leads?.epoch !== message.epoch)
    return phrase`${self} ignores ${from}'s acknowledgement, because it no longer leads ${epochName(message.epoch)}.`;
  if (before.leads.phase === 2 && after.leads?.phase === 3)
    return phrase`${self} becomes the established leader of ${epochName(message.epoch)}.`;
  const committed = after.delivered.slice(before.delivered.length).at(-1);
  if (committed) return phrase`${self} commits ${transactionName(committed)}.`;
  return phrase`${self} learns that ${from} has accepted ${subject}${sent.length > 0 ? ", and tells it what is committed" : ""}.`;
}

function commitSentence({ self, from, before, after, message }: Delivery): Phrase {
  const delivered = after.delivered.slice(before.delivered.length);
  if (delivered.length > 0)
    return phrase`${self} learns that it may deliver ${balancesPhrase(delivered)} to its application.`;
  if (after.accepted !== message.epoch)
    return phrase`${self} ignores ${from}'s commit, because it is not in ${epochName(message.epoch)}.`;
  return message.type === "COMMIT-LD"
    ? phrase`${self} learns that ${epochName(message.epoch)} is established.`
    : phrase`${self} receives ${from}'s commit, but has nothing new to deliver.`;
}

function describeDelivery(step: Delivery): Phrase {
  const { message, self, from, sent } = step;
  const epoch = epochName(message.epoch);
  const replies = sent.length > 0;
  switch (message.type) {
    case "CEPOCH":
      return currentEpochSentence(step);
    case "NEWEPOCH":
      return replies
        ? phrase`${self} promises to follow ${epoch} and reports its history to ${from}.`
        : phrase`${self} makes no new promise, having already promised ${epochName(step.after.promised)}.`;
    case "ACK-E":
      return epochAckSentence(step);
    case "NEWLEADER":
      return replies
        ? phrase`${self} adopts ${from}'s history for ${epoch}${droppedSuffixPhrase(step)}.`
        : phrase`${self} ignores ${from}'s history, because its latest promise is not for ${epoch}.`;
    case "ACK-LD":
      return ackSentence(step, phrase`its history`);
    case "PROPOSE":
      return phrase`${self} ${replies ? "accepts" : "ignores"} ${transactionName(message.transaction)} from ${from}.`;
    case "ACK":
      return ackSentence(step, transactionName(message.transaction));
    case "COMMIT-LD":
    case "COMMIT":
      return commitSentence(step);
    case "PING":
      return step.after === step.before
        ? phrase`${self} ignores ${from}'s heartbeat, because it is not in step with ${epoch}.`
        : phrase`${self} answers ${from}'s heartbeat.`;
    case "PONG":
      return ackSentence(step, phrase`every proposal so far`);
    case "LOOKING":
      return phrase`${self} tells ${from} that it is ${step.after.leads?.phase === 3 ? "the leader" : "alive, but not the leader"}.`;
    case "STATUS":
      return phrase`${self} learns that ${from} ${message.epoch > 0 ? phrase`leads ${epoch}` : "is alive"}.`;
  }
}

function describeRequest(request: Request, { self, before, after }: NodeStep<ZabTypes>): Phrase {
  if (request.type === "follow") return phrase`${self} chooses ${request.leader} as its prospective leader.`;
  return after.history.length > before.history.length
    ? phrase`A client sends ${self} a payment of ${eurosRef(request.amount)}.`
    : phrase`${self} is not an established leader, so it refuses a payment of ${eurosRef(request.amount)}.`;
}

function describeSend(message: Message, from: NodeId, receivers: readonly NodeId[]): Phrase {
  const to = nodeList(receivers);
  switch (message.type) {
    case "NEWEPOCH":
      return phrase`${from} asks ${to} for a promise.`;
    case "NEWLEADER":
      return phrase`${from} sends this history to ${to}.`;
    case "PROPOSE":
      return phrase`${from} proposes ${transactionName(message.transaction)} to ${to}.`;
    case "COMMIT-LD":
    case "COMMIT":
      return phrase`${from} notifies ${to}.`;
    case "CEPOCH":
    case "ACK-E":
    case "ACK-LD":
    case "ACK":
    case "PING":
    case "PONG":
    case "LOOKING":
    case "STATUS":
      return [];
  }
}

function describeTimeout(timer: string, { self, after, sent }: NodeStep<ZabTypes>): Phrase {
  if (timer === "election") return phrase`${self} has not heard from a leader, so it starts an election.`;
  if (timer === "heartbeat")
    return after.leads
      ? phrase`${self} sends heartbeats to its followers.`
      : phrase`${self} steps down and starts an election.`;
  return sent[0]
    ? phrase`${self} elects ${sent[0].to} as its prospective leader.`
    : phrase`${self} finds no other server to follow, and waits.`;
}

const narration: Narration<ZabTypes> = {
  expired: describeTimeout,
  delivered: (message, from, step) => describeDelivery({ ...step, message, from }),
  requested: describeRequest,
  sending: describeSend,
  timer: (timer) =>
    timer === "heartbeat" ? "heartbeat timer" : timer === "answers" ? "wait for answers" : "election timeout",
  request: (request, self) =>
    request.type === "pay"
      ? {
          event: phrase`A client pays in ${eurosRef(request.amount)} at ${self}.`,
          command: phrase`Pay in ${eurosRef(request.amount)} at ${self}`,
        }
      : {
          event: phrase`${self} chooses ${request.leader} as its leader.`,
          command: phrase`Let ${self} follow ${request.leader}`,
        },
};

function statusOf({ leads, promised, accepted }: Server): string {
  switch (leads?.phase) {
    case 0:
      return "awaits a quorum";
    case 1:
      return `proposes epoch ${leads.epoch}`;
    case 2:
      return `synchronises epoch ${leads.epoch}`;
    case 3:
      return `leads epoch ${leads.epoch}`;
    case undefined:
      if (promised > accepted) return `promised epoch ${promised}`;
      return accepted === 0 ? "has no leader" : `in epoch ${accepted}`;
  }
}

const historyText = (history: History): string => history.map(({ balance }) => euros(balance)).join(", ") || "empty";

/** A message's label has room for two balances. */
function adoptLabel(history: History): string {
  if (history.length === 0) return "empty history";
  return `adopt ${history.length > 2 ? `${history.length} balances` : historyText(history)}`;
}

export const presenter = {
  narration,
  status: (server) => ({ text: statusOf(server), tint: epochTint(server.leads?.epoch ?? 0) }),
  inspect: (server) => [
    { label: "promised epoch", value: server.promised },
    { label: "accepted epoch", value: server.accepted },
    { label: "history", value: historyText(server.history) },
    { label: "delivered", value: historyText(server.delivered) },
    ...(server.leads?.followers ?? []).map(({ id, has }) => ({
      label: id,
      value: has === null ? "has not accepted the history" : `has accepted ${formatCount(has, "transaction")}`,
      volatile: true,
    })),
  ],
  tints: ["epoch 1", "epoch 2", "epoch 3"],
  label: (message) => ({ tint: epochTint(message.epoch), ...labelOf(message) }),
} satisfies Partial<Definition<ZabTypes>>;

function labelOf(message: Message): MessageLook {
  const { epoch } = message;
  switch (message.type) {
    case "CEPOCH":
      return { detail: `${epoch}`, says: epoch === 0 ? "no epoch yet" : `promised epoch ${epoch}` };
    case "NEWEPOCH":
      return { detail: `${epoch}`, says: `epoch ${epoch}?` };
    case "ACK-E":
      return {
        detail: `${message.accepted}: ${historyText(message.history)}`,
        says: message.accepted === 0 ? "no history" : "my history",
      };
    case "NEWLEADER":
      return { detail: `${epoch}: ${historyText(message.history)}`, says: adoptLabel(message.history) };
    case "ACK-LD":
      return { detail: `${epoch}`, says: "history accepted" };
    case "COMMIT-LD":
      return { detail: `${epoch}`, says: "history committed" };
    case "PROPOSE":
      return { detail: euros(message.transaction.balance), says: `propose ${euros(message.transaction.balance)}` };
    case "ACK":
      return { detail: euros(message.transaction.balance), says: `accepted ${euros(message.transaction.balance)}` };
    case "PING":
      return { detail: `${epoch}`, says: "heartbeat" };
    case "PONG":
      return { detail: `${epoch}`, says: "still following" };
    case "LOOKING":
      return { says: "who leads?" };
    case "STATUS":
      return { detail: `${epoch}`, says: epoch > 0 ? `I lead epoch ${epoch}` : "not me" };
    case "COMMIT":
      return { detail: euros(message.transaction.balance), says: `commit ${euros(message.transaction.balance)}` };
  }
}
