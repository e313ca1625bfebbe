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
        writeQuorum: { title: "Write 1, read 2", text: "Writes wait for one replica, reads for two." },
        readTwice: { title: "Write 3, read 1", text: "Writes wait for three replicas, reads for one." },
        overlap: { title: "Write 2, read 2", text: "Writes wait for two replicas, reads for two." },
        writeTwice: { title: "Write 1, read 3", text: "Writes wait for one replica, reads for three." },
      },
    },
    clocks: {
      question: "Two versions conflict. What should a replica do?",
      cards: {
        keepSiblings: { title: "Let time decide", text: "Keep the version that arrived last, and drop the other." },
        clocks: { title: "Let a reader decide", text: "Keep the versions apart, until a reader merges them." },
        keepSmaller: { title: "Let size decide", text: "Keep the version with more items, and drop the other." },
      },
    },
  },
};
