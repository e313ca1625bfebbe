// “Invent it”: a chain of replicas without its three rules, and the repairs on offer.
import type { Invention } from "../lab-kit";
import type { ChainTypes } from "./state";

export const invention: Invention<ChainTypes> = {
  name: "chain replication",
  naive:
    "Updates enter at the head of a chain, which confirms them at once and passes them along. Any server answers queries. If one crashes, its neighbours link up and carry on.",
  flaws: {
    tailReplies: {
      question: "When is an update confirmed?",
      cards: {
        wholeChain: { title: "Halfway down", text: "The middle server replies, once a majority has the update." },
        tailReplies: { title: "At the far end", text: "The last server replies, once the update has reached it." },
        tailAnswers: {
          title: "After a round trip",
          text: "The head replies, once the last server's acknowledgement is back.",
        },
      },
    },
    tailReads: {
      question: "Which servers may answer a query?",
      cards: {
        tailKnowsFirst: { title: "Any server", text: "Any server answers, and leaves out its unacknowledged updates." },
        tailAlone: { title: "An idle server", text: "A server answers only if it has no unacknowledged update." },
        tailReads: { title: "The last server", text: "The tail answers, with every update that has reached it." },
      },
    },
    missing: {
      question: "What should a server resend to a new successor?",
      cards: {
        missing: { title: "What it lacks", text: "Keep updates until the tail has them. Ask which ones are missing." },
        tailAcknowledges: {
          title: "What was in transit",
          text: "Keep updates until the next server has them, and resend those.",
        },
        onlyMissing: {
          title: "All that is pending",
          text: "Keep updates until the tail has them, and resend them all.",
        },
      },
    },
  },
};
