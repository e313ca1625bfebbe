// “Invent it”: retries and hedging without the rules that make them safe, and the repairs on offer.
import type { Invention } from "../lab-kit";
import type { GrpcTypes } from "./state";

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
      premise: "The response is a receipt of several lines, and a slow call is sent twice.",
      cards: {
        first: { title: "The first to start", text: "Keep the response that begins first, and cancel the other." },
        firstToBegin: { title: "The first to finish", text: "Let both responses run, and stop when either one ends." },
        eitherWins: { title: "The original", text: "Use the second response only until the original one begins." },
      },
    },
  },
};
