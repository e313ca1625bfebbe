// “Invent it”: a replicated cart without overlapping quorums or sibling versions, and the repairs on offer.
import type { Invention } from "../lab-kit";
import type { DynamoTypes } from "./state";

export const invention: Invention<DynamoTypes> = {
  name: "Dynamo's quorums and versions",
  naive:
    "Three replicas store a shopping cart, and any of them takes requests. A write waits for two of them, and a read asks just one. If two versions conflict, the one with more writes behind it wins.",
  flaws: {
    overlap: {
      question: "How many of the three replicas must answer?",
      cards: {
        writeQuorum: { title: "Fast writes", text: "Writes wait for one replica, reads for two." },
        readTwice: { title: "Fast reads", text: "Writes wait for three replicas, reads for one." },
        overlap: { title: "Meet halfway", text: "Writes wait for two replicas, reads for two." },
        writeTwice: { title: "Slow reads", text: "Writes wait for one replica, reads for three." },
      },
    },
    clocks: {
      question: "Two versions conflict. Which should a replica keep?",
      cards: {
        keepSiblings: { title: "The newer one", text: "Keep the version that arrived last, as most databases do." },
        clocks: { title: "Leave it open", text: "Keep both versions, and make the next reader merge them." },
        keepSmaller: { title: "The fuller one", text: "Keep the version with more items, so that less is lost." },
      },
    },
  },
};
