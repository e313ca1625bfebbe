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
  effects: {
    wholeChain: "The writer is not told “saved” until B has the update, so the reader finds it there.",
    tailReplies: "The writer is told “saved” only once every server has the update, so the reader finds it.",
    tailAnswers: "The head holds its reply until the tail has the update, so no reader can miss a saved one.",
    tailKnowsFirst: "A hides “buy tea” until the tail has acknowledged it, so the reader does not see it come and go.",
    tailAlone: "A server with an update in transit does not answer, so the reader sees only what the tail has.",
    tailReads: "Every answer comes from the tail, so an update that the reader has seen cannot vanish.",
    missing: "A still has “buy tea”, and sends it to C ahead of “paid”, so the reader sees them in order.",
    tailAcknowledges: "B crashed before it received “buy tea”, so A still has it, and resends it ahead of “paid”.",
    onlyMissing: "A resends everything that the tail has not acknowledged, so “buy tea” arrives before “paid”.",
  },
};
