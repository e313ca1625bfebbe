// “Make it work”: a retry charges Ada twice until it carries her payment's ID. It then mends a late request too.
import { type FirstMoves, type PlayView, repairOf } from "../lab-kit";
import { cost } from "./payment";
import { clientMove, delayReply, isReplyArriving, latestPayment } from "./play";
import { callsIn, client, type GrpcTypes, serversIn } from "./state";

type GrpcView = PlayView<GrpcTypes>;

const amount = (charges: number): string => `€${charges * cost}`;
const SAME = "The same ID";

/** Returns the latest payment, the calls for the earlier ones, and the charges for them all. */
function storyOf(view: GrpcView) {
  const states = Object.values(view.states);
  const payment = latestPayment(view);
  const earlier = callsIn(states).filter((call) => !payment.calls.includes(call));
  return {
    ...payment,
    earlier,
    total: Object.values(serversIn(states)[0]?.paid ?? {}).reduce((sum, charges) => sum + charges, 0),
    isCalm: view.inFlight.length === 0 && !repairOf(view),
    hasFailed: payment.status !== undefined && payment.status !== "OK",
    /** Whether an earlier payment has been charged once although it was sent twice. */
    followsRetry: earlier.length > 1 && earlier.at(-1)?.told[0] === "OK" && earlier.at(-2)?.told[0] !== "OK",
  };
}

export const firstMoves: FirstMoves<GrpcTypes> = [
  (view) =>
    view.isAtRest &&
    !repairOf(view) &&
    latestPayment(view).calls.length === 0 && {
      title: "Ada pays €42 across a network",
      text:
        "To the shop's code, charging her card looks like any other function call. But a local function either returns or throws, and the caller knows which. This one's request and reply both have to cross a network.\n\n" +
        "Nobody can wait for ever, so the call has a *deadline*. Start the payment, and watch it count down.",
      move: clientMove("call"),
      label: "Pay",
    },
  (view) =>
    isReplyArriving(view) &&
    storyOf(view).earlier.length === 0 &&
    view.recent.every(({ kind }) => kind !== "delay") && {
      title: "The card is charged. What if the reply is late?",
      text:
        `The bank statement shows ${amount(1)}, but Ada's phone is still waiting. The good news is in a reply that has only just left the server.\n\n` +
        "You are the network, and networks have bad days. Hold that reply up until the deadline has passed.",
      move: delayReply(view),
      label: "Delay the reply",
    },
  (view, tried) => {
    const { hasFailed, charges, isCalm, earlier } = storyOf(view);
    if (!hasFailed || charges !== 1 || !isCalm || earlier.length > 0) return undefined;
    const retry = { move: clientMove("again"), label: "Retry the payment" };
    if (tried.length === 0)
      return {
        ...retry,
        title: "The call has failed, but the money is gone",
        text:
          "Ada is told that the payment failed, and her statement says otherwise. The client cannot see the statement, so it does the obvious thing, and tries again. Each try is a new call, on its own numbered *stream*.\n\n" +
          "Suppose that the server simply carries out every request that it gets. How much will Ada have paid in all?",
        options: [
          { label: amount(0), reply: "That would take a refund, and a call that fails undoes nothing." },
          { label: amount(1), reply: "She would have, if the server could tell a retry from a new payment." },
          { label: amount(2) },
        ].map((option) => ({ ...option, without: ["number"] })),
      };
    return {
      ...retry,
      title: "Give each payment an ID",
      text:
        tried.length > 1
          ? "Back at the failed call, one ID is left to try."
          : "This time every request carries a *payment ID*, and the server remembers which IDs it has charged. The first call has failed, as before. Which ID should the client put on its second try?",
      options: [{ label: "A fresh ID", move: clientMove("call") }, SAME],
    };
  },
  (view) => {
    const { status, total, earlier, calls } = storyOf(view);
    if (status !== "OK" || total !== 2) return undefined;
    const deadEnd = { isAstray: true, label: "Go back to the failed call" };
    if (!view.rules.number && calls.length > 1)
      return {
        ...deadEnd,
        title: "Ada has paid twice",
        text: `Ada's phone is happy at last, and she has paid ${amount(2)}. A deadline only ends the wait, and undoes nothing at the server. Giving up would be no better, since she would have paid for nothing. The server needs a way to recognise a retry.`,
        answer: amount(total),
      };
    return (
      earlier.length === 1 &&
      earlier[0]?.told[0] !== "OK" && {
        ...deadEnd,
        title: "A fresh ID is a fresh payment",
        text: `The server had never seen that ID, so it charged the card again, and Ada is back at ${amount(2)}. The ID has to name what she meant to do, and not the attempt.`,
      }
    );
  },
  (view) => {
    const { calls, status, charges, earlier, isCalm } = storyOf(view);
    return (
      calls.length > 1 &&
      status === "OK" &&
      charges === 1 &&
      earlier.length === 0 &&
      isCalm && {
        title: "Sent twice, charged once",
        text:
          "The server recognised the ID, and replied without touching the card. A request that is safe to repeat like this is *idempotent*.\n\n" +
          "But replies are not the only things that can be late. Ada is back for a second purchase.",
        move: clientMove("call"),
        label: "Make a second payment",
      }
    );
  },
  (view) => {
    const { followsRetry, calls, status } = storyOf(view);
    const request = view.arriving.find(({ from }) => from === client);
    return (
      followsRetry &&
      calls.length === 1 &&
      status === undefined &&
      view.recent.length === 1 &&
      view.recent[0]?.kind === "request" &&
      request && {
        title: "What if the request is late?",
        text: "This time, hold up the request, so that the server has heard nothing when the deadline passes. Will the client be able to tell this failure from the last one?",
        move: { kind: "delay", id: request.id, by: view.settings.deadline },
        label: "Delay the request",
        options: [
          { label: "Yes", reply: "That would take word from the server, and both times the client hears nothing." },
          "No",
        ],
      }
    );
  },
  (view) => {
    const { followsRetry, hasFailed, status, charges, isCalm, earlier } = storyOf(view);
    const attempt = view.steps.slice(view.steps.findLastIndex(({ request }) => request));
    const wasCancelled = ["DATA", "RST_STREAM"].every((type) =>
      attempt.some(({ kind, message }) => kind === "deliver" && message?.type === type),
    );
    return (
      followsRetry &&
      hasFailed &&
      charges === 0 &&
      isCalm && {
        title: "The same error, and no charge",
        text:
          `The call ends in ${status}, but this time the card has not been charged.${wasCancelled ? " The request did arrive in the end, but with the client's *cancel* right behind it, so the server dropped the work." : ""} The client still cannot see the statement, so it retries with the same ID.\n\n` +
          "How much will this second purchase have cost Ada?",
        answer: status === earlier[0]?.told[0] ? "No" : "Yes",
        move: clientMove("again"),
        label: "Retry the payment",
        options: [
          {
            label: amount(0),
            reply:
              "It would be free only if the server took the retry for a duplicate, but it has never charged this ID.",
          },
          amount(1),
          { label: amount(2), reply: "That would take two charges under one ID, which the server does not allow." },
        ],
      }
    );
  },
  (view) => {
    const { followsRetry, calls, status, charges } = storyOf(view);
    return (
      followsRetry &&
      calls.length > 1 &&
      status === "OK" &&
      charges === 1 && {
        title: "One retry suits both failures",
        text:
          "The server had not charged this ID, so now it did, and the statement has one line for each of the two purchases. The client never learned which failure it had met, and did not need to.\n\n" +
          "A failed call may or may not have run. Retries make it run at least once, and the ID makes it count at most once. gRPC supplies the deadline, but never retries once it has passed, so both the retry and the ID check are up to you.",
        answer: amount(charges),
      }
    );
  },
];
