// One sentence for each delivery and timeout.
import { type ActionText, type Narration, type NodeId, type NodeStep, phrase, type Phrase } from "../lab-kit";
import { formatSpan, type Message, type PhysicalTypes, type Request } from "./state";

function describeDelivery(message: Message, from: NodeId, step: NodeStep<PhysicalTypes>): Phrase {
  const { self, before, after } = step;
  if (message.type === "call") return phrase`${from}'s call reaches ${self} and causes an event there.`;
  const change = after.ahead - before.ahead;
  if (change === 0) return phrase`${self} receives ${from}'s time and leaves its own clock unchanged.`;
  return phrase`${self} receives ${from}'s time and sets its own clock ${change > 0 ? "forward" : "back"} by ${formatSpan(Math.abs(change))}.`;
}

function describeTimeout(timer: string, { self, before, sent }: NodeStep<PhysicalTypes>): Phrase {
  if (timer === "send") return phrase`${self} sends its clock reading to its neighbours.`;
  return before.calling && sent.length > 0
    ? phrase`${self}'s call has waited long enough and goes through to ${before.calling.to}.`
    : phrase`${self} checks its clock and keeps the call waiting.`;
}

const requestText = (request: Request, self: NodeId): ActionText =>
  request.type === "act"
    ? { event: phrase`An event happens at ${self}.`, command: phrase`Add an event at ${self}` }
    : {
        event: phrase`A user at ${self} telephones a friend at ${request.to}.`,
        command: phrase`Telephone from ${self} to ${request.to}`,
      };

export const narration: Narration<PhysicalTypes> = {
  delivered: describeDelivery,
  expired: describeTimeout,
  sending: () => "",
  request: requestText,
  requested: (request, { self }) => requestText(request, self).event,
  timeout: (timer, self) =>
    timer === "send"
      ? {
          event: phrase`${self} sends its clock reading to its neighbours.`,
          command: phrase`Let ${self} send its time`,
        }
      : {
          event: phrase`${self}'s call has waited long enough.`,
          command: phrase`Let ${self}'s call go through`,
        },
  timer: (timer) => (timer === "send" ? "next clock message" : "call delay"),
  time: (ms) => (ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(2)} s`),
};
