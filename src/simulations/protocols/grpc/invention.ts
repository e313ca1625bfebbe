// “Invent it”: retries and hedging without the rules that make them safe, and the repairs on offer.
import type { Invention, Outage } from "../lab-kit";
import { clientMove, delayReply, latestPayment } from "./play";
import type { GrpcTypes } from "./state";

const outage: Outage<GrpcTypes> = {
  premise: "Ada pays, and her card is charged. But the reply is held up until the deadline has passed.",
  settings: { kind: "unary", hedge: 0 },
  moves: [clientMove("call"), delayReply],
  verdict(view) {
    const { status, charges } = latestPayment(view);
    if (status === undefined || charges === 0 || view.inFlight.length > 0) return undefined;
    if (charges > 1) return { text: "Ada is charged twice for one payment.", isHarmful: true };
    return status === "OK"
      ? { text: "Ada is charged once, and is told so.", isHarmful: false }
      : { text: "Ada is charged, but is told that her payment failed.", isHarmful: true };
  },
  title: "The outcome is unknown. What should the shop do?",
  remedies: {
    patience: {
      title: "Wait longer",
      text: "Double the deadline, and report a failure only after that.",
      reason:
        "The network simply held the reply for longer. That is rarer, but a reply can miss any deadline. A client that stops waiting still does not know what the server did.",
      settings: { deadline: 400 },
    },
    afresh: {
      title: "Start afresh",
      text: "Write the failed payment off, and call again without its ID.",
      reason:
        "The call failed, but the payment did not. Without the old ID, the server takes the second call for another purchase.",
      without: ["number"],
      followUp: () => clientMove("again"),
    },
    again: {
      title: "Repeat it",
      text: "Keep the failed payment open, and call again with its ID.",
      reason:
        "If the first call charged the card, the server just says so. If it did not, this one does. Either way, the answer is true.",
      followUp: () => clientMove("again"),
    },
  },
  lesson:
    "A missed deadline means “unknown”, not “failed”. The library's retries end there, so the application has to ask again, with the same ID, until it gets an answer.",
};

export const invention: Invention<GrpcTypes> = {
  name: "safe retries",
  naive:
    "A client sends a call again whenever it fails or seems slow, and passes on every response that comes back. The server treats each request as a new payment.",
  flaws: {
    number: {
      question: "Each payment gets an ID. How should the server use it?",
      cards: {
        checkAtCharge: {
          title: "Check at the door",
          text: "Look the ID up when the request arrives, and record it on charging.",
        },
        number: { title: "Check at the till", text: "Look the ID up, and record it, at the moment of charging." },
        rememberIds: {
          title: "Check the queue",
          text: "Refuse a request while another with the same ID is in progress.",
        },
      },
    },
    commit: {
      question: "What if a response breaks off midway?",
      premise: "This time, the response is a receipt of several lines.",
      cards: {
        commitEarly: {
          title: "Retry until halfway",
          text: "Try again, unless half of the response has already arrived.",
        },
        neverResume: { title: "Retry and skip", text: "Try again, and discard as many lines as you have passed on." },
        commit: { title: "Retry until it starts", text: "Try again, unless some of the response has already arrived." },
      },
    },
    first: {
      question: "Two copies of a call are running. Which one counts?",
      premise: "A slow call is sent twice. Neither copy fails, so your rule for retries does not apply.",
      cards: {
        first: { title: "The first to start", text: "Keep the response that begins first, and cancel the other." },
        firstToBegin: { title: "The first to finish", text: "Let both responses run, and stop when either one ends." },
        eitherWins: { title: "The original", text: "Use the second response only until the original one begins." },
      },
    },
  },
  effects: {
    checkAtCharge: "The first attempt has recorded the ID by the time the retry arrives, so Ada is charged once.",
    number: "Whichever attempt reaches the till second finds the ID already there, so Ada is charged once.",
    rememberIds:
      "The second attempt arrives while the first is in progress, so it is refused, and Ada is charged once.",
    neverResume: "The retry sends line 1 again, but the client discards it, so Ada's receipt has it only once.",
    commit: "Part of the receipt has arrived, so the client reports the failure instead of repeating line 1.",
    first: "The client keeps the response that began first and ignores the other, so no line is repeated.",
    eitherWins: "The original response begins first, so the client ignores the other, and no line is repeated.",
  },
  outage,
};
