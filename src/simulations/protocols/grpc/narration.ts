// How nodes and frames are shown, and one sentence for each frame, request and timeout.
import {
  type ActionText,
  type Definition,
  type Narration,
  type NodeId,
  type NodeStep,
  type Phrase,
  phrase,
  type Sentence,
  valueRef,
} from "../lab-kit";
import { price } from "./payment";
import {
  type Client,
  type GrpcNode,
  type GrpcTypes,
  hasEnded,
  lastCall,
  type Message,
  type Request,
  type Server,
} from "./state";

export const timesInWords = (times: number): string => ["once", "twice"][times - 1] ?? `${times} times`;

/**
 * Returns the display text of a DATA frame. The payloads themselves cannot change, because shared runs depend on them.
 */
export const dataLabel = (text: string): string => text.replace(/^pay (?=\d)/, "payment ").replace(/^line /, "part ");

export const describeData = (text: string): string =>
  text === "paid" ? "the response “paid”" : dataLabel(text).replace(/^part \d+$/, "$& of the response");

export const inspect = (of: GrpcNode) => {
  const line = (label: string, text: string, stream?: number) => ({
    volatile: true,
    label,
    value: text,
    ...(stream !== undefined && { tint: `stream ${stream}` }),
  });
  if (of.role === "server") {
    const payments = of.paid.flatMap((times, at) =>
      times === 0 ? [] : [`payment ${at + 1}${times > 1 ? ` ${timesInWords(times)}` : ""}`],
    );
    return [
      line("payments made", payments.join(", ") || "none"),
      ...of.streams.map(({ id, received }) => line("working on", `stream ${id}, ${received} received`, id)),
    ];
  }
  const last = lastCall(of);
  return [
    ...(last?.attempts.map(({ stream }) => line("stream", String(stream), stream)) ?? []),
    ...(last ? [line("response so far", last.answers.map(dataLabel).join(", ") || "none")] : []),
    ...(of.tokens === null ? [] : [line("tokens left", String(of.tokens))]),
  ];
};

export const status: NonNullable<Definition<GrpcTypes>["status"]> = (state) => {
  const last = state.role === "client" ? state.calls.at(-1) : undefined;
  const waits = last ? (hasEnded(last) ? `got ${last.told.join(", then ")}` : "waiting") : "";
  return state.role === "server" && state.streams.length > 0 ? "working" : waits;
};

export const label: NonNullable<Definition<GrpcTypes>["label"]> = (message) => {
  const tint = `stream ${message.stream}`;
  switch (message.type) {
    case "HEADERS":
      return {
        detail: message.says === "answer" ? "response" : message.says,
        says: message.says === "request" ? "headers" : message.says === "answer" ? "reply" : `status ${message.says}`,
        tint,
      };
    case "DATA":
      return {
        detail: `${dataLabel(message.text)}${message.last ? ", end" : ""}`,
        says: message.text.startsWith("pay ") ? `pay ${price}` : dataLabel(message.text),
        tint,
      };
    case "RST_STREAM":
      return { says: "cancel", tint };
    case "WINDOW_UPDATE":
      return { says: "window update", tint };
    case "GOAWAY":
      return { detail: `last stream ${message.stream}` };
    case "SETTINGS":
      return { detail: "new connection" };
  }
};

type Step = NodeStep<GrpcTypes>;
type Arrival = Step & { readonly message: Message };

const streamOf = ({ stream }: Message): Phrase => phrase`stream ${valueRef(stream, `stream ${stream}`)}`;
/** Most runs have only one stream, so the first goes without saying. */
const onStream = (message: Message): Phrase => (message.stream > 1 ? phrase` on ${streamOf(message)}` : []);

/** Returns the stream that the step opened, if it opened one. */
const openedStream = ({ sent }: Step): Message | undefined =>
  sent.map(({ message }) => message).find((message) => message.type === "HEADERS" && message.says === "request");

function atServer({ self, message, sent }: Arrival, before: Server): Phrase {
  const stream = streamOf(message);
  const isOpen = before.streams.some((other) => other.id === message.stream);
  switch (message.type) {
    case "SETTINGS":
      return phrase`${self} accepts a new connection.`;
    case "HEADERS":
      return before.connection === "closed"
        ? phrase`${self} ignores the request headers on ${stream}.`
        : phrase`${self} receives the request headers and starts a call${onStream(message)}.`;
    case "DATA":
      if (!isOpen) return phrase`${self} discards a message on ${stream}, which is not open.`;
      return sent.length > 0
        ? phrase`${self} reads ${message.text} of the request and sends a window update.`
        : phrase`${self} now has the whole request${onStream(message)}, and starts work.`;
    case "RST_STREAM":
      return isOpen
        ? phrase`${self} abandons the call${onStream(message)}.`
        : phrase`${self} learns that the request${onStream(message)} is cancelled, but has no work left to stop.`;
    case "WINDOW_UPDATE":
    case "GOAWAY":
      return phrase`${self} ignores a frame on ${stream}.`;
  }
}

function describeTrailers(step: Arrival, status: string, before: Client, after: Client): Phrase {
  const { self } = step;
  const retry = openedStream(step);
  if (retry) return phrase`${self} receives the status ${valueRef(status)} and retries on ${streamOf(retry)}.`;
  return lastCall(before)?.told.length === lastCall(after)?.told.length
    ? phrase`${self} receives the status ${valueRef(status)} on ${streamOf(step.message)}, and waits for its other attempt.`
    : phrase`${self} receives the status ${valueRef(status)} and reports it to the application.`;
}

function atClient(step: Arrival, before: Client, after: Client): Phrase {
  const { self, message, sent } = step;
  const stream = streamOf(message);
  if (message.type === "GOAWAY") {
    const resent = openedStream(step);
    return phrase`${self} receives GOAWAY and reconnects${resent ? phrase`, resending its request on ${streamOf(resent)}` : ""}.`;
  }
  const call = lastCall(before);
  const isListening = call?.attempts.some((attempt) => attempt.stream === message.stream) === true;
  if (!call || !isListening || (hasEnded(call) && call.told.length === lastCall(after)?.told.length))
    return phrase`${self} is no longer waiting${onStream(message)}, and ignores ${lateFrame(message)}.`;
  switch (message.type) {
    case "HEADERS":
      return message.says === "answer"
        ? phrase`${self} receives the response headers${onStream(message)}.`
        : describeTrailers(step, message.says, before, after);
    case "DATA":
      return lastCall(after)?.answers.length === call.answers.length
        ? phrase`${self} discards ${describeData(message.text)}, which the application already has.`
        : phrase`${self} passes ${describeData(message.text)} to the application.`;
    case "WINDOW_UPDATE":
      return phrase`${self} receives a window update${sent.length > 0 ? " and sends its next message" : ", but has nothing left to send"}.`;
    case "RST_STREAM":
    case "SETTINGS":
      return phrase`${self} ignores a frame on ${stream}.`;
  }
}

function lateFrame(message: Message): string {
  if (message.type === "HEADERS") return message.says === "answer" ? "the start of the reply" : "the final status";
  return message.type === "DATA" ? describeData(message.text) : "a window update";
}

function describeDelivery(step: Arrival): Phrase {
  const { before, after } = step;
  if (before.role === "server") return atServer(step, before);
  return after.role === "client" ? atClient(step, before, after) : [];
}

function describeSend(message: Message, from: NodeId): Phrase {
  const where = onStream(message);
  switch (message.type) {
    case "HEADERS":
      if (message.says === "request") return phrase`${from} sends its request${where}.`;
      return message.says === "answer"
        ? phrase`${from} starts its response${where}.`
        : phrase`${from} ends its response${where} with the status ${valueRef(message.says)} in the trailers.`;
    case "RST_STREAM":
      return phrase`${from} cancels its request${where}.`;
    case "DATA":
    case "WINDOW_UPDATE":
    case "GOAWAY":
    case "SETTINGS":
      return [];
  }
}

const requests: Readonly<Record<Request["type"], ActionText>> = {
  call: { event: phrase`The client makes a payment.`, command: phrase`Make a payment` },
  again: { event: phrase`The client retries the payment.`, command: phrase`Pay again` },
  cancel: { event: phrase`The client cancels the call.`, command: phrase`Cancel the call` },
  fail: { event: phrase`The server fails the call.`, command: phrase`Make the server fail the call` },
  leave: {
    event: phrase`The server sends GOAWAY to close the connection.`,
    command: phrase`Make the server close the connection`,
  },
};

const timeouts: Readonly<Record<"deadline" | "hedging delay" | "work", ActionText>> = {
  deadline: { event: phrase`The client's deadline expires.`, command: phrase`Let the deadline expire` },
  "hedging delay": { event: phrase`The client's hedging delay expires.`, command: phrase`Let the client hedge` },
  work: { event: phrase`The server finishes its work.`, command: phrase`Let the server finish its work` },
};
const timerOf = (timer: string): keyof typeof timeouts =>
  timer === "deadline" ? timer : timer === "copy" ? "hedging delay" : "work";

function describeTimeout(timer: string, step: Step): Sentence {
  const { self, before, after, sent } = step;
  if (before.role === "server" && after.role === "server") {
    if (before.paid.join() !== after.paid.join()) return phrase`${self} charges the card and responds.`;
    const first = sent[0]?.message;
    if (first?.type === "DATA") return phrase`${self} sends ${describeData(first.text)}.`;
    if (first) return phrase`${self} responds without charging the card again.`;
  }
  return openedStream(step)
    ? phrase`${self} has no response yet, and sends a hedged request.`
    : timeouts[timerOf(timer)].event;
}

export const narration: Narration<GrpcTypes> = {
  delivered: (message, _, step) => describeDelivery({ ...step, message }),
  expired: describeTimeout,
  sending: describeSend,
  request: ({ type }) => requests[type],
  requested: ({ type }) => requests[type].event,
  timer: timerOf,
  timeout: (timer) => timeouts[timerOf(timer)],
};
