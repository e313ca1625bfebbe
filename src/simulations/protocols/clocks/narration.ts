// What the reader is told about each process, message and step, and about the relations between events.
import {
  type ActionText,
  type Definition,
  type Field,
  type Layer,
  type NodeId,
  nodeList,
  type NodeStep,
  phrase,
  type Phrase,
  ruleRef,
  type Run,
  type Status,
  type StepSummary,
  termRef,
  valueRef,
  type Vocabulary,
} from "../lab-kit";
import { totalOrderOf } from "./protocol";
import {
  type ClocksEvent,
  type ClocksNode,
  type ClocksStep,
  type ClocksTypes,
  eventsOf,
  findProcess,
  type Message,
  type ObservedProcess,
  paperSections,
  type Process,
  type Request,
  requestPhrase,
  requestTint,
  tieLoser,
} from "./state";
import { precedes, type Stamp, stampText, type TotalOrder } from "./total-order";

function describeDelivery(message: Message, from: NodeId, step: NodeStep<ClocksTypes>): Phrase {
  const { self, before, after, sent } = step;
  if (before.kind === "telephone" || after.kind === "telephone") return phrase`The telephone connects ${from}'s call.`;
  const grant = after.granted && !before.granted ? phrase`. ${self} now takes the ${termRef("resource")}` : [];
  switch (message.type) {
    case "message":
      return phrase`${self} receives a ${termRef("message")} from ${from} with timestamp ${valueRef(message.clock)}${grant}.`;
    case "request": {
      const reply = sent.length > 0 ? ", and acknowledges it" : "";
      return phrase`${self} queues ${from}'s ${termRef("request")}, ${requestPhrase(message)}${reply}${grant}.`;
    }
    case "acknowledgment":
      return phrase`${self} receives ${from}'s ${termRef("acknowledgment")} with timestamp ${valueRef(message.clock)}${grant}.`;
    case "release":
      return phrase`${self} receives ${from}'s ${termRef("release")}${after.queue.length < before.queue.length ? " and dequeues its request" : ""}${grant}.`;
    case "call":
      return after.own && !before.own
        ? phrase`The friend at ${self} answers the call and requests the ${termRef("resource")}${grant}.`
        : phrase`The friend at ${self} answers the call, but makes no new request.`;
  }
}

function describeSend(message: Message, from: NodeId, to: readonly NodeId[]): Phrase {
  if (message.type === "call" || message.type === "message") return [];
  return phrase`${from} sends its ${termRef(message.type)} to ${nodeList(to)}.`;
}

// The headline of each step and its purpose, for readers who do not know the paper.

function stepHeadline(step: ClocksStep, { rules }: Run<ClocksTypes>): StepSummary | undefined {
  const self = step.node ?? "";
  const now = findProcess(step, self);
  const previous = findProcess(step.previous, self);
  if (!now || !previous || step.kind === "crash") return undefined;
  return resourcePoint(self, step, now, previous, rules) ?? clockPoint(self, step, now, previous, rules);
}

/** Describes a step that requests, grants or releases the resource, or makes a call. */
function resourcePoint(
  self: string,
  step: ClocksStep,
  now: ObservedProcess,
  previous: ObservedProcess,
  rules: Run<ClocksTypes>["rules"],
): StepSummary | undefined {
  if (now.granted && !previous.granted) {
    const loser = tieLoser(step, self);
    if (loser !== undefined && now.own) {
      return {
        sentence: phrase`${self} gets the resource before ${loser}, whose request has the same timestamp ${valueRef(now.own.clock)}.`,
        reason: phrase`Every process breaks ties by the same rule, which here favours the ${valueRef(self < loser ? "lower" : "higher")} process number.`,
        section: paperSections.order,
      };
    }
    const off = (["rule-5ii", "fifo", "arrival", "IR1", "IR2"] as const).find((rule) => !rules[rule]);
    return {
      sentence: phrase`${self} gets the resource.`,
      reason: phrase`${self}'s request is first in its queue${off ? phrase`, but ${ruleRef(off)} is off, so there may be an earlier one.` : ", and nothing earlier can still be in flight."}`,
      section: paperSections.order,
    };
  }
  if (previous.granted && !now.granted) {
    return {
      sentence: phrase`${self} releases the resource.`,
      reason: phrase`The release tells ${rules.releaseToAll ? "every other process" : nodeList(step.sent.map(({ to }) => to))} to remove the request from its queue.`,
      section: paperSections.order,
    };
  }
  if (now.own && !previous.own) {
    return {
      sentence: phrase`${self} requests the resource with timestamp ${valueRef(now.own.clock)}.`,
      reason: !rules["rule-5ii"]
        ? phrase`${self} will wait only for the requests that it knows about, because ${ruleRef("rule-5ii")} is off.`
        : phrase`${self} now needs a later message from every other process, to be sure that no earlier request is still in flight.`,
      section: paperSections.order,
    };
  }
  const call = step.sent.find(({ message }) => message.type === "call");
  return (
    call && {
      sentence: phrase`${self} telephones ${call.message.type === "call" ? call.message.friend : "a friend"}, outside the system.`,
      reason: phrase`The call happens outside the system, so no message is sent and no clock advances.`,
      section: paperSections.anomaly,
    }
  );
}

/** Describes a change of the clock. Returns undefined if a rule is off, which the narration explains instead. */
function clockPoint(
  self: string,
  { envelope, sent }: ClocksStep,
  now: ObservedProcess,
  previous: ObservedProcess,
  rules: Run<ClocksTypes>["rules"],
): StepSummary | undefined {
  const sentAt = envelope && envelope.message.type !== "call" ? envelope.message.clock : undefined;
  if (sentAt !== undefined && (!rules.IR2 || sentAt === now.clock)) return undefined;
  const [receiver] = sent.map(({ to }) => to);
  const act = envelope
    ? phrase`receives ${envelope.from}'s ${termRef(envelope.message.type)}`
    : receiver === undefined
      ? phrase`has a local event`
      : phrase`sends a message to ${sent.length > 1 ? "the others" : receiver}`;
  const verb = now.clock > previous.clock + 1 ? "jumps" : "goes";
  const tick = phrase`${self} ${act}, and its clock ${verb} from ${valueRef(previous.clock)} to ${valueRef(now.clock)}.`;
  if (sentAt !== undefined && sentAt >= previous.clock) {
    return {
      sentence: tick,
      reason: phrase`The message was sent at ${valueRef(sentAt)}, so its receipt needs a later timestamp (${ruleRef("IR2")}).`,
      section: paperSections.clocks,
      usual: true,
    };
  }
  return now.clock === previous.clock + 1
    ? {
        sentence: tick,
        reason: phrase`Each event gets a higher timestamp than the previous event of the same process (${ruleRef("IR1")}).`,
        section: paperSections.clocks,
        usual: true,
      }
    : undefined;
}

// Presents processes and messages, in the paper's vocabulary and in today's.

const tintOf = (stamp: Stamp | null): { readonly tint?: string } => (stamp ? { tint: requestTint(stamp) } : {});

function status(state: ClocksNode): string | Status {
  if (state.kind === "telephone") return "outside the system";
  const { clock, own, granted } = state;
  const claim = granted ? ", has the resource" : own ? `, waits with ${stampText(own)}` : "";
  return { text: `clock ${clock}${claim}`, ...tintOf(own) };
}

function fields({ clock, vector, queue, own, granted, heard }: Process): readonly Field[] {
  const latest = heard.flatMap((last, at) => (at === own?.process ? [] : `P${at} ${last < 0 ? "–" : last}`));
  return [
    { label: "clock", value: clock },
    { label: "vector", value: `⟨${vector.join(", ")}⟩` },
    ...(queue[0] ? [{ label: "request queue", value: queue.map(stampText).join(", "), ...tintOf(queue[0]) }] : []),
    ...(own ? [{ label: "own request", value: `${stampText(own)}${granted ? ", granted" : ""}`, ...tintOf(own) }] : []),
    ...(own && !granted ? [{ label: "latest received", value: latest.join(", ") }] : []),
  ];
}

function requestText(request: Request, self: NodeId): ActionText {
  switch (request.type) {
    case "act":
      return { event: phrase`An internal event happens at ${self}.`, command: phrase`Add an event at ${self}` };
    case "write":
      return {
        event: phrase`${self} sends ${request.to} a ${termRef("message")}.`,
        command: phrase`Send a ${termRef("message")} from ${self} to ${request.to}`,
      };
    case "ask":
      return {
        event: phrase`${self} requests the ${termRef("resource")}.`,
        command: phrase`Let ${self} request the ${termRef("resource")}`,
      };
    case "call":
      return {
        event: phrase`A user at ${self} telephones a friend at ${request.to}.`,
        command: phrase`Telephone from ${self} to ${request.to}`,
      };
  }
}

const releaseText = (self: NodeId): ActionText => ({
  event: phrase`${self} releases the ${termRef("resource")}.`,
  command: phrase`Let ${self} release the ${termRef("resource")}`,
});

export const presenter: Pick<Definition<ClocksTypes>, "status" | "inspect" | "label" | "narration" | "stamp"> = {
  status,
  inspect: (state) => (state.kind === "process" ? fields(state) : []),
  stamp: { title: "clock", text: (state) => (state.kind === "process" ? String(state.clock) : "") },
  label: (message) => {
    switch (message.type) {
      case "request": {
        const stamp = { clock: message.clock, process: message.process };
        return { detail: stampText(stamp), says: `P${stamp.process} asks`, ...tintOf(stamp) };
      }
      case "message":
        return { detail: String(message.clock), says: `stamped ${message.clock}` };
      case "acknowledgment":
      case "release":
        return { detail: String(message.clock) };
      case "call":
        return {
          detail: message.named ? stampText(message.request) : "",
          ...tintOf(message.request),
        };
    }
  },
  narration: {
    summary: stepHeadline,
    delivered: describeDelivery,
    sending: describeSend,
    request: requestText,
    requested: (request, { self }) => requestText(request, self).event,
    timer: () => "time to release",
    timeout: (_, self) => releaseText(self),
    expired: (_, { self }) => releaseText(self).event,
  },
};

export const vocabularies: Readonly<Record<string, Vocabulary>> = {
  paper: { title: "The paper's words", words: { disk: "At the process" } },
  today: {
    title: "Today's words",
    words: {
      disk: "At the process",
      resource: "lock",
      request: "lock request",
      acknowledgment: "ack",
      release: "unlock",
      clock: "Lamport clock",
      "request queue": "priority queue",
      call: "out-of-band message",
      "own request": "own lock request",
      vector: "vector clock",
    },
  },
};

// The paper's three relations as layers over the space-time diagram: → (happened before), ⇒ (the total order) and the
// bold arrow, which includes causes outside the system.

type Events = readonly (readonly ClocksEvent[])[];
type Arrow = readonly [ClocksEvent, ClocksEvent];

const stepPairs = (arrows: readonly Arrow[]) => arrows.map(([a, b]) => [a.step, b.step] as const);

const arrowFrom = (cause: ClocksEvent | undefined, event: ClocksEvent): readonly Arrow[] =>
  cause ? [[cause, event]] : [];

/** Links consecutive events of a process, and each send to its receipt. */
const directArrows = (all: Events): readonly Arrow[] =>
  all.flatMap((processEvents) =>
    processEvents.flatMap((event, nth) => [
      ...arrowFrom(processEvents[nth - 1], event),
      ...arrowFrom(findSend(all, event), event),
    ]),
  );

/** Finds the send of a received message: the sender's last event in the message's causal past. */
function findSend(all: Events, { received }: ClocksEvent): ClocksEvent | undefined {
  if (!received || received.message.type === "call") return undefined;
  return all[received.from]?.[(received.message.past.events[received.from] ?? 0) - 1];
}

/** Links each request to the request that its telephone call caused. */
const callArrows = (all: Events): readonly Arrow[] =>
  all.flat().flatMap((event) => {
    if (event.received?.message.type !== "call") return [];
    const { clock, process } = event.received.message.request;
    return arrowFrom(
      all[process]?.findLast(({ asks, stamp, step }) => asks && stamp.clock === clock && step < event.step),
      event,
    );
  });

/** Links consecutive events in the total order. An unbroken tie leaves a gap in the chain. */
const totalOrderArrows = (all: Events, order: TotalOrder): readonly Arrow[] => {
  const sorted = all
    .flat()
    .sort((a, b) => (precedes(order, a.stamp, b.stamp) ? -1 : precedes(order, b.stamp, a.stamp) ? 1 : 0));
  return sorted.slice(1).flatMap((b, at) => {
    const a = sorted[at];
    return a && precedes(order, a.stamp, b.stamp) ? [[a, b] as const] : [];
  });
};

export const relationLayers: Readonly<Record<string, Layer<ClocksTypes>>> = {
  bold: {
    sign: "bold →",
    title: "Including calls",
    line: "thick",
    help: "The bold arrow of “Anomalous Behavior”, which also counts causes outside the system, such as telephone calls.",
    pairs: (trace) => {
      const all = eventsOf(trace);
      return stepPairs([...directArrows(all), ...callArrows(all)]);
    },
  },
  before: {
    sign: "→",
    title: "Happened before",
    line: "thin",
    help:
      "Links consecutive events of a process, and each send to its receipt. One event happened before another if a " +
      "chain of these arrows leads from the first to the second.",
    pairs: (trace) => stepPairs(directArrows(eventsOf(trace))),
  },
  total: {
    sign: "⇒",
    title: "Total order",
    line: "dashed",
    help: "Links the events in timestamp order, with ties broken. Where the line runs backwards, this order differs from real time.",
    pairs: (trace, run) => stepPairs(totalOrderArrows(eventsOf(trace), totalOrderOf(run))),
  },
};
