// The invariants of a gRPC call, what their violations say, and how a missing rule causes them.
import {
  type Counterexample,
  formatCount,
  type Invariant,
  type Phrase,
  phrase,
  type Trace,
  valueRef,
  type World,
} from "../lab-kit";
import { describeData, timesInWords } from "./narration";
import { findFalseSuccess, overrunIn } from "./properties";
import {
  answeredStream,
  callsIn,
  callSpans,
  type Client,
  clientsIn,
  type GrpcNode,
  type GrpcTypes,
  requestMessageCount,
  type Rules,
  server,
  serversIn,
  statusOf,
  workSpans,
} from "./state";

type GrpcWorld = World<GrpcTypes>;

const statesIn = (world: GrpcWorld): readonly GrpcNode[] => Object.values(world.states);
const clientIn = (world: GrpcWorld): Client | undefined =>
  statesIn(world).find((state): state is Client => state.role === "client");
const callsOf = (world: GrpcWorld) => clientIn(world)?.calls ?? [];
const firstDuplicate = <T>(all: readonly T[]): T | undefined => all.find((one, at) => all.indexOf(one) !== at);

/** Duplicated headers list a stream twice, but the server works on it only once. */
const paymentInProgressTwice = (states: readonly GrpcNode[]): number | undefined =>
  serversIn(states)
    .flatMap(({ streams }) => streams)
    .find((one, at, all) => all.slice(0, at).some(({ id, payment }) => id !== one.id && payment === one.payment))
    ?.payment;
const partTwice = (world: GrpcWorld): string =>
  describeData(callsOf(world).flatMap(({ answers }) => firstDuplicate(answers) ?? [])[0] ?? "");

export const causes: Readonly<Record<Rules, (run: Counterexample<GrpcTypes>) => Phrase>> = {
  number: (run) => {
    const charged = phrase`The server could not tell that it was the same payment, and charged the customer a second time.`;
    if (hasSentCopy(run)) return phrase`The response was slow, so the client sent a hedged request. ${charged}`;
    const [status] = callsOf(run)[0]?.told ?? [];
    const before =
      status === "DEADLINE_EXCEEDED"
        ? phrase`its response did not reach the client before the deadline`
        : phrase`the client never found out`;
    return phrase`The server made the payment, but ${before}, so the application retried. ${charged}`;
  },
  commit: (last) => {
    const part = valueRef(partTwice(last));
    return phrase`The server failed after it had sent ${part}. The client retried the call anyway, and the new response started from the beginning, so the application got ${part} twice.`;
  },
  first: (run) =>
    hasSentCopy(run)
      ? phrase`The response was slow, so the client sent a hedged request. The server responded to both and the client cancelled neither, so the application got ${valueRef(
          partTwice(run),
        )} twice.`
      : [],
  throttle: (last) => {
    const left = clientIn(last)?.tokens;
    const all = clientIn(last.initial)?.tokens;
    if (typeof left !== "number" || typeof all !== "number") return [];
    return phrase`After a failure the client had ${valueRef(left)} of ${valueRef(
      all,
    )} tokens left, so it should have stopped retrying. If every client carries on like this, the load multiplies just when the server is struggling.`;
  },
  last: (last) => {
    const message = last.missed[0]?.message;
    const payment = paymentInProgressTwice(statesIn(last));
    if (message?.type !== "GOAWAY" || payment === undefined) return [];
    return phrase`The server closed the connection and named stream ${valueRef(
      message.stream,
    )} as the last one it had started. The client resent that call anyway, so the server is working on payment ${valueRef(
      payment + 1,
    )} twice.`;
  },
  status: (last) => {
    const [first, second] = callsOf(last).find((call) => call.told.length > 1)?.told ?? [];
    if (first === undefined || second === undefined) return [];
    const before = {
      DEADLINE_EXCEEDED: phrase`The client's deadline expired`,
      CANCELLED: phrase`The application cancelled the call`,
      UNAVAILABLE: phrase`The call failed`,
      OK: phrase`The call succeeded`,
    }[first];
    return phrase`${before}, and the application was told ${valueRef(
      first,
    )}. Then the server's status arrived, and the application was told ${valueRef(second)} as well.`;
  },
  window: (last) => {
    const sent = clientIn(last)?.overrun ?? 0;
    return phrase`The client sent all ${valueRef(
      sent,
    )} messages at once, instead of waiting for the server to read one and send a window update.`;
  },
  oneDeadline: ({ steps }) =>
    steps.some(
      ({ request, sent }) =>
        !request && sent.some(({ from, message }) => from !== server && message.type === "HEADERS"),
    )
      ? phrase`The client started the countdown again when it sent another attempt, so the application waited for longer than it had asked to.`
      : [],
};

const hasSentCopy = ({ steps }: Trace<GrpcTypes>): boolean => steps.some(({ timer }) => timer === "copy");

const lastWait = ({ steps }: Trace<GrpcTypes>): readonly string[] =>
  callSpans(steps)
    .slice(-1)
    .map(({ stream }) => `wait ${stream}`);

export const invariants: Readonly<Record<string, Invariant<GrpcTypes>>> = {
  once: {
    title: "At most once: no payment is made twice",
    holds: (all) => serversIn(all).every(({ paid }) => paid.every((times) => times <= 1)),
    violated: (all, { steps, rules }) => {
      const paid = serversIn(all)[0]?.paid ?? [];
      const payment = paid.findLastIndex((times) => times > 1);
      const charges = steps.filter(
        (step) =>
          answeredStream(step) !== undefined &&
          step.sent.some(({ message }) => message.type === "HEADERS" && message.payment === payment),
      );
      return {
        sentence: `The customer was charged ${timesInWords(paid[payment] ?? 0)} for the same payment.`,
        callout: {
          title: "The card is charged twice",
          text: `${rules.number ? "Its ID is not on record, so" : "Without an ID,"} a retry looks like a new payment.`,
        },
        on: charges.map(({ index }) => `answer ${index}`).toReversed(),
      };
    },
  },
  confirmed: {
    title: "OK means that the payment was made and the whole response arrived",
    holds: (all, { settings }) => !findFalseSuccess(all, settings),
    violated: (all, run) => ({
      sentence: `The application was told OK for payment ${(findFalseSuccess(all, run.settings)?.payment ?? 0) + 1}, which was not both made and answered in full.`,
      callout: { title: "A false success", text: "The status came before the work was done." },
      on: lastWait(run),
    }),
  },
  twice: {
    title: "A call delivers each part of its response only once",
    holds: (all) => callsIn(all).every(({ answers }) => new Set(answers).size === answers.length),
    violated: (_, run) => ({
      sentence: phrase`The application got ${valueRef(partTwice(run))} twice.`,
      callout: { title: "Part of the response arrives twice", text: "The client passed both copies on." },
      on: ["Ada"],
    }),
  },
  ends: {
    title: "A call has at most one outcome",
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
  punctual: {
    title: "No call outlives its deadline",
    holds: (all) => clientsIn(all).every(({ hasOutlived }) => !hasOutlived),
    violated: (_, run) => {
      const last = run.steps.at(-1);
      const { deadline } = run.settings;
      return {
        sentence: `The application was still waiting after its deadline of ${deadline} ms.`,
        callout: { title: "The call outlives its deadline", text: `It should have ended by ${deadline} ms.` },
        on: last && statusOf(last) !== undefined ? [`told ${last.index}`] : lastWait(run),
      };
    },
  },
  room: {
    title: "No sender exceeds the receiver's window",
    exercised: (settings) => requestMessageCount(settings) > settings.window,
    holds: (all, { settings }) => overrunIn(all, settings) === 0,
    violated: (all, { settings }) => {
      const sent = overrunIn(all, settings);
      const text = `It sent ${sent} messages into a window of ${settings.window}.`;
      return {
        sentence: phrase`The client sent ${valueRef(sent)} messages, more than the server's window allows.`,
        callout: { title: "The client overruns the server", text },
        on: [server],
      };
    },
  },
  // A6 does not count a transparent retry, of a call that the server never started, as a retry.
  load: {
    title: "Retry throttling: no retry or hedge once half the tokens are gone",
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
