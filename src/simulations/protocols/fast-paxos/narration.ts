// What the user reads: a sentence for each step, and the labels of nodes and messages.
import {
  type Field,
  type MessageLook,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Status,
  termRef,
} from "../lab-kit";
import { type FastPaxos, type FastPaxosNode, type Message, nameOf, valuePhrase } from "./state";

/** Describes the first message that a step sent, which is what the step did. */
function actionOf({ sent }: NodeStep<FastPaxos>): Phrase | undefined {
  const message = sent[0]?.message;
  if (!message) return undefined;
  switch (message.type) {
    case "Propose":
      return phrase`proposes ${valuePhrase(message.value)}`;
    case "Prepare":
      return phrase`starts round ${message.round}`;
    case "Promise":
      return phrase`promises not to vote in any round below ${message.round}`;
    case "Accept":
      return phrase`proposes ${valuePhrase(message.value)} in round ${message.round}`;
    case "Vote":
      return phrase`votes for ${valuePhrase(message.value)} in round ${message.round}`;
    case "Chosen":
      return phrase`replies that ${valuePhrase(message.value)} has been chosen`;
  }
}

function describeDelivery(message: Message, from: NodeId, step: NodeStep<FastPaxos>): Phrase {
  const { self, before, after } = step;
  const action = actionOf(step);
  if (action && !(message.type === "Vote" && step.sent[0]?.message.type === "Chosen"))
    return phrase`${self} ${message.type === "Vote" ? "detects a collision and " : ""}${action}.`;
  switch (message.type) {
    case "Propose":
    case "Accept":
      return phrase`${self} ignores ${from}'s proposal of ${valuePhrase(message.value)}.`;
    case "Prepare":
      return phrase`${self} has already reached round ${message.round} and does not reply.`;
    case "Promise":
      if (before === after) return phrase`${self} no longer needs this promise from ${from}.`;
      return after.role === "coordinator" && after.phase === "open"
        ? phrase`${self} has a quorum of promises but no value, so it waits for a client.`
        : phrase`${self} receives ${from}'s promise, but does not have a quorum yet.`;
    case "Vote":
      if (before === after) return phrase`${self} does not need ${from}'s round-${message.round} vote.`;
      return after.role === "coordinator" && after.learned !== null
        ? phrase`${self} learns that ${valuePhrase(after.learned)} is chosen.`
        : phrase`${self} counts ${from}'s vote for ${valuePhrase(message.value)}.`;
    case "Chosen":
      return phrase`${self} learns that ${valuePhrase(message.value)} was chosen.`;
  }
}

function describeTimeout(timer: string, step: NodeStep<FastPaxos>): Phrase {
  const self = step.self;
  const action = actionOf(step);
  if (!action) return phrase`${self} times out but starts no new round.`;
  return timer === "propose"
    ? phrase`${self} ${action}.`
    : phrase`${self} times out and ${action}${timer === "retry" ? " again" : ""}.`;
}

const describeSend = ({ type }: Message, from: NodeId, to: readonly NodeId[]): Phrase =>
  phrase`${from} sends ${type === "Propose" ? "the value" : type === "Vote" ? "its vote" : type === "Chosen" ? "the outcome" : termRef(type)} to ${nodeList(to)}.`;

export const narration: Narration<FastPaxos> = {
  delivered: describeDelivery,
  expired: describeTimeout,
  requested: (request, step) =>
    phrase`${step.self} ${actionOf(step) ?? phrase`will propose ${valuePhrase(request.value)} after a delay`}.`,
  sending: describeSend,
  request: ({ value: proposal }, self) => ({
    event: phrase`${self} proposes ${valuePhrase(proposal)}.`,
    command: phrase`Let ${self} propose ${valuePhrase(proposal)}`,
  }),
  timer: (timer) => (timer === "propose" ? "proposal delay" : "timeout"),
  timeout: (timer, self) =>
    timer === "propose"
      ? { event: `${self}'s proposal delay ends.`, command: `Let ${self} propose now` }
      : { event: `${self}'s timeout expires.`, command: `Let ${self}'s timeout expire` },
};

export function status(state: FastPaxosNode): string | Status {
  switch (state.role) {
    case "acceptor":
      return state.vote
        ? { text: `voted ${nameOf(state.vote.value)} in ${state.vote.round}`, tint: state.vote.value }
        : "has not voted";
    case "coordinator":
      return state.learned === null ? `counts votes of round ${state.round}` : `knows ${nameOf(state.learned)}`;
    case "client":
      return state.proposed === null ? "" : `proposed ${nameOf(state.proposed)}`;
  }
}

export function inspect(state: FastPaxosNode): readonly Field[] {
  if (state.role === "client") return [];
  const heard = state.heard.map(({ from, vote }) => `${from}${vote ? ` ${nameOf(vote.value)}` : ""}`).join(", ");
  return [
    { label: "round", value: state.round },
    state.role === "acceptor"
      ? { label: "last vote", value: state.vote ? `${nameOf(state.vote.value)} in ${state.vote.round}` : "none" }
      : { label: "heard from", value: heard || "nobody" },
  ];
}

export function label(message: Message): MessageLook {
  switch (message.type) {
    case "Propose":
      return {
        detail: nameOf(message.value),
        says: `${nameOf(message.value)}?`,
        tint: message.value,
      };
    case "Chosen":
      return { detail: nameOf(message.value), says: `${nameOf(message.value)} is chosen`, tint: message.value };
    case "Prepare":
      return { detail: String(message.round), says: `join round ${message.round}?` };
    case "Promise": {
      const { vote } = message;
      const last = vote && `${nameOf(vote.value)} in ${vote.round}`;
      return {
        detail: `${message.round}, ${last ?? "no vote"}`,
        says: last ? `voted ${last}` : "not voted yet",
        ...(vote && { tint: vote.value }),
      };
    }
    case "Accept":
    case "Vote": {
      const detail = `${nameOf(message.value)} in ${message.round}`;
      return {
        detail,
        says: message.type === "Accept" ? `vote for ${nameOf(message.value)}?` : `votes ${nameOf(message.value)}`,
        tint: message.value,
      };
    }
  }
}
