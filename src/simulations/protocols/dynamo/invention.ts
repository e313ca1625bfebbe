// “Invent it”: a replicated cart without overlapping quorums or sibling versions, and the repairs on offer.
import { type Invention, type Outage, requestMove } from "../lab-kit";
import type { DynamoTypes } from "./state";

const outage: Outage<DynamoTypes> = {
  premise: "B and C go down together. Ann then wants to add a book, and to look at her cart.",
  moves: [
    { kind: "crash", node: "B" },
    { kind: "crash", node: "C" },
    requestMove("A", { type: "add", item: "book" }),
    ({ operations, arriving }) =>
      operations[0]?.returned !== undefined && arriving.length === 0 ? requestMove("A", { type: "read" }) : undefined,
  ],
  verdict({ operations, isAtRest }) {
    const latest = operations.at(-1);
    if (!latest) return undefined;
    if (latest.returned !== undefined)
      return (
        latest.output === "book" && {
          text: "Ann adds the book and sees it, with B and C still down.",
          isHarmful: false,
        }
      );
    const wish = latest.kind === "read" ? "see her cart" : "add her book";
    return isAtRest && { text: `Ann cannot ${wish}: too few replicas are up for a quorum.`, isHarmful: true };
  },
  title: "The shop must stay open. What should A do?",
  remedies: {
    retry: {
      title: "Ask again",
      text: "Send the request to the same replicas once more.",
      reason:
        "A retry makes up for a lost message, but not for a dead server. Ann has to wait for as long as the outage lasts.",
      followUp({ steps }) {
        const request = steps.findLast((step) => step.request)?.request;
        return request && requestMove("A", request);
      },
    },
    sloppy: {
      title: "Ask other nodes",
      text: "Let the next nodes on the ring stand in for silent replicas.",
      reason:
        "The price is that quorums need no longer overlap. A read can miss a saved item for a while, and more versions conflict, but your readers already merge those.",
      without: ["usual"],
    },
    fourth: {
      title: "Add a replica",
      text: "Keep four copies, with quorums that still overlap.",
      reason:
        "For quorums to overlap among four replicas, either reads or writes need at least three. However many you add, losing half of them stops one or the other.",
      settings: { replicas: 4, writeNodes: 3 },
    },
  },
  lesson:
    "This is Dynamo's sloppy quorum, with hinted handoff (§4.6). It stays writeable by giving up the guarantee that every read sees every saved item, and it merges the versions later.",
};

export const invention: Invention<DynamoTypes> = {
  name: "Dynamo's versions and sloppy quorum",
  naive:
    "Three replicas store a shopping cart, and any of them takes requests. A write waits for two of them, and a read asks just one. If two versions conflict, the one with more writes behind it wins.",
  settings: { shows: "ring", nodes: 5 },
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
      question: "Vector clocks show that two versions conflict. Now what?",
      cards: {
        keepSiblings: { title: "Let order decide", text: "Keep the version that arrived last, and drop the other." },
        clocks: { title: "Let a reader decide", text: "Keep the versions apart, until a reader merges them." },
        keepSmaller: { title: "Let size decide", text: "Keep the version with more items, and drop the other." },
      },
    },
  },
  effects: {
    writeQuorum: "Ben's read now asks a second replica, and that one has Ann's book.",
    readTwice: "Ann is told “saved” only once every replica has the book, so Ben finds it wherever he asks.",
    overlap: "At least two of the three replicas have Ann's book, so any two that Ben asks include one of them.",
    writeTwice: "Ben's read waits for all three replicas, so it includes the one that saved Ann's book.",
    keepSiblings: "This time, the cart that arrives last happens to hold the item that was saved.",
    clocks: "Neither cart replaces the other, so the reader gets both, and keeps the book and the pen.",
    keepSmaller: "This time, the cart that is kept happens to hold the item that was saved.",
  },
  outage,
};
