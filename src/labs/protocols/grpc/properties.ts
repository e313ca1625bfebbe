// The invariants of a gRPC call, and the history that they are judged on.
import {
  clamp,
  formatCount,
  type HistoryVariables,
  type Invariant,
  type LocalStep,
  phrase,
  type Trace,
  valueRef,
} from "../lab-kit";
import { partTwice, paymentInProgressTwice, timesInWords } from "./explanations";
import {
  callsIn,
  clientsIn,
  type GrpcTypes,
  hasEnded,
  requestMessageCount,
  server,
  serversIn,
  tokenRatio,
} from "./state";
import { answeredStream, callSpans, statusOf, workSpans } from "./timeline";

/** Adds the DATA frames that a step sends to each stream's count, and subtracts the window update that it receives. */
function countUnacknowledged(past: Readonly<Record<number, number>>, { message, sent }: LocalStep<GrpcTypes>) {
  const counts = { ...past };
  if (message?.type === "WINDOW_UPDATE" && message.stream in counts)
    counts[message.stream] = (counts[message.stream] ?? 0) - 1;
  for (const { message: frame } of sent)
    if (frame.type === "DATA") counts[frame.stream] = (counts[frame.stream] ?? 0) + 1;
  return counts;
}

/** A failed attempt of an open call costs a token, and a success earns back a fraction of one. */
function tokensEarned({ before, after, message }: LocalStep<GrpcTypes>): number {
  const [was, is] = [callsIn([before]).at(-1), callsIn([after]).at(-1)];
  if (message?.type !== "HEADERS" || !was?.attempts.some(({ stream }) => stream === message.stream)) return 0;
  if (message.says === "UNAVAILABLE") return hasEnded(was) ? 0 : -1;
  return message.says === "OK" && is?.told.length !== was.told.length ? tokenRatio : 0;
}

export const historyVariables: HistoryVariables<GrpcTypes> = {
  unacknowledged: (past, step) => {
    const counts = countUnacknowledged(past, step);
    for (const { message } of step.sent)
      if (message.type === "RST_STREAM" || (message.type === "DATA" && message.last)) delete counts[message.stream];
    return counts;
  },
  overrun: (past, step) => {
    const counts = step.before.role === "client" ? countUnacknowledged(step.before.unacknowledged, step) : {};
    return Math.max(past, ...Object.values(counts).filter((count) => count > step.settings.window));
  },
  allowance: (past, step) => {
    const { message, timer, sent, settings } = step;
    if (settings.tokens === 0) return past;
    const tokens = clamp(Math.round((past.tokens + tokensEarned(step)) * 10) / 10, 0, settings.tokens);
    const repeats =
      (timer !== undefined || message?.type === "HEADERS") && sent.some((frame) => frame.message.type === "HEADERS");
    return { tokens, isExceeded: past.isExceeded || (repeats && tokens <= settings.tokens / 2) };
  },
};

const lastWait = ({ steps }: Trace<GrpcTypes>): readonly string[] =>
  callSpans(steps)
    .slice(-1)
    .map(({ stream }) => `wait ${stream}`);

export const invariants: Readonly<Record<string, Invariant<GrpcTypes>>> = {
  once: {
    title: "No payment is made twice",
    holds: (all) => serversIn(all).every(({ paid }) => paid.every((times) => times <= 1)),
    violated: (all, { steps }) => {
      const paid = serversIn(all)[0]?.paid ?? [];
      const payment = paid.findLastIndex((times) => times > 1);
      const charges = steps.filter(
        (step) =>
          answeredStream(step) !== undefined &&
          step.sent.some(({ message }) => message.type === "HEADERS" && message.payment === payment),
      );
      return {
        sentence: `The customer was charged ${timesInWords(paid[payment] ?? 0)} for the same payment.`,
        callout: { title: "The card is charged twice", text: "Without an ID, a retry looks like a new payment." },
        on: charges.map(({ index }) => `answer ${index}`).toReversed(),
      };
    },
  },
  twice: {
    title: "The application gets each part of a response only once",
    holds: (all) => callsIn(all).every(({ answers }) => new Set(answers).size === answers.length),
    violated: (_, run) => ({
      sentence: phrase`The application got ${valueRef(partTwice(run))} twice.`,
      callout: { title: "Part of the response arrives twice", text: "The client passed both copies on." },
      on: lastWait(run),
    }),
  },
  ends: {
    title: "A call has one outcome",
    holds: (all) => callsIn(all).every(({ told }) => told.length <= 1),
    violated: (all, { steps }) => {
      const statuses = callsIn(all).find(({ told }) => told.length > 1)?.told ?? [];
      const outcomes = steps.filter((step) => statusOf(step) !== undefined).slice(-2);
      return {
        sentence: phrase`The application was told ${valueRef(statuses.join(" and then "))} for the same call.`,
        callout: { title: "One call has two outcomes", text: "The application had already been told the first." },
        on: outcomes.map(({ index }) => `told ${index}`).toReversed(),
      };
    },
  },
  room: {
    title: "No sender exceeds the receiver's window",
    exercised: (settings) => requestMessageCount(settings) > settings.window,
    holds: (all) => clientsIn(all).every(({ overrun }) => overrun === 0),
    violated: (all, { settings }) => {
      const sent = clientsIn(all)[0]?.overrun ?? 0;
      const text = `It sent ${sent} messages into a window of ${settings.window}.`;
      return {
        sentence: phrase`The client sent ${valueRef(sent)} messages, more than the server's window allows.`,
        callout: { title: "The client overruns the server", text },
        on: [server],
      };
    },
  },
  load: {
    title: "A client stops retrying once failures have used up half of its tokens",
    exercised: ({ tokens, attempts }) => tokens > 0 && attempts > 1,
    holds: (all) => clientsIn(all).every(({ allowance }) => !allowance.isExceeded),
    violated: (all, run) => ({
      sentence: `The client retried against a failing server with only ${formatCount(clientsIn(all)[0]?.allowance.tokens ?? 0, "token")} left.`,
      callout: {
        title: "Retries pile onto a failing server",
        text: "Half the client's retry tokens were already gone.",
      },
      on: lastWait(run),
    }),
  },
  work: {
    title: "The server never works on the same payment twice at once",
    // Hedging sends concurrent duplicates on purpose.
    exercised: ({ hedge }) => hedge === 0,
    holds: (all, { settings }) => settings.hedge > 0 || paymentInProgressTwice(all) === undefined,
    violated: (all, { steps }) => {
      const open = workSpans(steps).flatMap(({ stream, last }) => (last ? [] : `work ${stream}`));
      return {
        sentence: phrase`The server is working on payment ${valueRef((paymentInProgressTwice(all) ?? 0) + 1)} twice at the same time.`,
        callout: { title: "One payment runs twice at once", text: "The client resent a call that had started." },
        on: open.length > 0 ? open : [server],
      };
    },
  },
};
