// Free play: one sentence about the latest payment, and the challenges.
import {
  type FreePlay,
  type Move,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { timesInWords } from "./narration";
import { ada } from "./payment";
import { rules as allRules } from "./rules";
import { type Call, callsIn, client, type GrpcTypes, hasEnded, type Request, server, serversIn } from "./state";

type GrpcView = PlayView<GrpcTypes>;

export const clientMove = (type: Request["type"]): Move<Request> => requestMove(client, { type });

const chargesFor = ({ payment }: Call, { states }: GrpcView): number =>
  serversIn(Object.values(states))[0]?.paid[payment] ?? 0;

function openCall(call: Call, view: GrpcView): Outlook<Request> {
  const { rules, settings, states, paused } = view;
  const detail = `The call fails if no status arrives within its ${settings.deadline} ms deadline.`;
  if (paused.includes(client))
    return {
      headline: "The client is paused in the middle of a call.",
      detail: "The server can still charge the card.",
      offer: repairOf(view),
    };
  if (!view.connected(client, server))
    return { headline: "The client hears nothing from the server.", detail, tone: "warning", offer: repairOf(view) };
  const isRepeat = call.made > 1 || callsIn(Object.values(states)).at(-2)?.payment === call.payment;
  if (isRepeat)
    return {
      headline: "The same payment has been sent again.",
      detail: rules.number
        ? "It carries the same ID, so the server can recognise it."
        : "It has no ID, so to the server it looks like a new payment.",
    };
  return {
    headline:
      chargesFor(call, view) > 0
        ? "The card has been charged, but the call has not ended yet."
        : "The client is waiting, and nothing is charged for this payment yet.",
    detail,
    offer: { kind: "cut", links: [[client, server]] },
  };
}

function describePayment(view: GrpcView): Outlook<Request> {
  const call = callsIn(Object.values(view.states)).at(-1);
  if (!call)
    return {
      headline: "The client has not made a payment yet.",
      detail: "A call looks like a function call, but its request and reply cross a network.",
      offer: repairOf(view) ?? clientMove("call"),
    };
  const charges = chargesFor(call, view);
  const [status, second] = call.told;
  const offer = repairOf(view) ?? clientMove(status === "OK" ? "call" : "again");
  if (charges > 1)
    return {
      headline: `The card was charged ${timesInWords(charges)} for one payment.`,
      detail: view.rules.number
        ? "More than one request was accepted as new."
        : "Without an ID, the server cannot recognise a repeated request.",
      tone: "bad",
      offer,
    };
  if (status === undefined) return openCall(call, view);
  if (second !== undefined)
    return {
      headline: "One call has ended twice.",
      detail: `The client saw ${status}, and then ${second}.`,
      tone: "bad",
      offer,
    };
  if (status === "OK")
    return {
      headline: `Payment ${call.payment + 1} was charged once, and the client knows it.`,
      detail: "The status OK came in the last frame of the response.",
      tone: "good",
      offer,
    };
  return {
    headline:
      charges > 0
        ? "The card was charged, but the call ended in an error."
        : "This payment has not been charged, but the client cannot know that.",
    detail: `${status} does not say whether the server acted.`,
    tone: "warning",
    offer,
  };
}

export function situation(view: GrpcView): Outlook<Request> {
  const outlook = describePayment(view);
  const running = runningNodes(view).map(([, state]) => state);
  if (!callsIn(running).every(hasEnded)) {
    if (!view.isAtRest || view.paused.includes(client)) return { ...outlook, isUnfinished: true };
    return {
      ...outlook,
      detail: "The client's crash erased the deadline. A real call would have ended with its process.",
      isUnfinished: true,
    };
  }
  if (!view.isAtRest || serversIn(running).every(({ streams }) => streams.length === 0)) return outlook;
  const reason = "The server still has an open stream, because here it enforces no deadline and sends no pings.";
  return { ...outlook, detail: `${outlook.detail ?? ""} ${reason}`.trim(), isUnfinished: true };
}

function holdReply({ inFlight }: GrpcView): Move<Request> | undefined {
  const reply = inFlight.find(({ from }) => from === server);
  return reply && { kind: "hold", id: reply.id };
}

const releaseReply = ({ held: [id], isAtRest }: GrpcView): Move<Request> | undefined =>
  isAtRest && id !== undefined ? { kind: "deliver", id } : undefined;

const describeDoubleCharge = (): WinReport => ({
  title: "The card is charged twice",
  text: "One payment was charged twice.",
  told: [
    { who: ada.name, face: ada.face, text: "meant to pay once" },
    { who: "The card", text: "is charged twice", isWrong: true },
  ],
});

/** Names the missing rule, in place of its longer cause. */
const describeRetriedCharge = (view: GrpcView): WinReport => ({
  ...describeDoubleCharge(),
  ...(!view.rules.number && {
    text: `One payment was charged twice, because the rule “${allRules.number.title}” is off.`,
  }),
});

function describeFalseFailure(view: GrpcView): WinReport | undefined {
  const call = callsIn(Object.values(view.states)).at(-1);
  if (!call) return undefined;
  return {
    title: "Charged, but told it failed",
    text: `The server charged the card for payment ${call.payment + 1}, but the client's call ended in ${call.told[0]}.`,
    told: [
      { who: "The card", text: `is charged ${timesInWords(chargesFor(call, view))}` },
      { who: ada.name, face: ada.face, text: "is told that it failed", isWrong: true },
    ],
  };
}

/** Returns whether the reply to a payment's first call is on its way to a client that is still waiting. */
export function isReplyArriving(view: GrpcView): boolean {
  const calls = callsIn(Object.values(view.states));
  const call = calls.at(-1);
  if (!call || hasEnded(call) || calls.at(-2)?.payment === call.payment) return false;
  return chargesFor(call, view) > 0 && view.arriving.some(({ from }) => from === server);
}

/** Returns the calls that were made for the latest payment, and how often it has been charged. */
export function latestPayment(view: GrpcView) {
  const all = callsIn(Object.values(view.states));
  const call = all.at(-1);
  const calls = all.filter(({ payment }) => payment === call?.payment);
  return { calls, status: call?.told[0], charges: call ? chargesFor(call, view) : 0 };
}

/** Delays the reply until the client's deadline has passed. */
export function delayReply({ arriving, settings }: GrpcView): Move<Request> | undefined {
  const reply = arriving.find(({ from }) => from === server);
  return reply && { kind: "delay", id: reply.id, by: settings.deadline - settings.work };
}

export const play: FreePlay<GrpcTypes> = {
  from: "in-time#0",
  values: { calls: 99 },
  settings: ["deadline", "work", "hedge", "kind"],
  // TCP delays frames but never loses one, and the model has no new connection after a crash.
  faults: ["isolate", "cut", "pause", "delay"],
  countdown: (timer) => (timer === "deadline" ? timer : undefined),
  challenges: {
    unasked: {
      title: "Charge twice, though Ada pays only once",
      premise: "A client that *hedges* does not wait for its deadline, but sends a slow request a second time.",
      hint: "Hold the reply, so that the library sends a second request by itself. Only the payment's ID gives it away.",
      settings: { hedge: 250, deadline: 600, work: 150 },
      guards: ["number"],
      opening: [clientMove("call")],
      pausesAt: isReplyArriving,
      status: (view) =>
        isReplyArriving(view) &&
        view.settings.hedge > 0 &&
        `The card is charged, and the reply is on its way. This client hedges: after ${view.settings.hedge} ms without a reply, it sends the request again.`,
      reached: (view) => latestPayment(view).charges > 1 && latestPayment(view).calls.length === 1,
      won: describeDoubleCharge,
      showMe: [holdReply],
    },
    twice: {
      title: "Charge the card twice for one payment",
      premise: "This server has forgotten how to check payment IDs, so it cannot tell a retry from a new purchase.",
      hint: "Hold the reply until the client gives up. Then let it through, and pay again.",
      // Payment IDs are the application's rule. gRPC itself has none.
      without: ["number"],
      opening: [clientMove("call")],
      pausesAt: isReplyArriving,
      reached: ({ violated }) => violated.includes("once"),
      won: describeRetriedCharge,
      showMe: [holdReply, releaseReply, clientMove("again")],
    },
    falseFailure: {
      title: "Make a successful payment look failed",
      premise: "A payment ID stops a second charge. It does nothing to make the first reply arrive in time.",
      hint: "Press Pay, and hold the reply until the deadline has passed.",
      pausesAt: isReplyArriving,
      reached: (view) => {
        const call = callsIn(Object.values(view.states)).at(-1);
        return call !== undefined && hasEnded(call) && call.told[0] !== "OK" && chargesFor(call, view) > 0;
      },
      won: describeFalseFailure,
      showMe: [clientMove("call"), holdReply],
    },
  },
};
