// The ledger's scenarios.
import { request, type Scenario } from "../lab-kit";
import type { Ledger } from "./state";

export const scenarios: Readonly<Record<string, Scenario<Ledger>>> = {
  untouched: {
    title: "Nothing was changed",
    question: "Can one short hash stand for a whole history?",
    watch: "R1 asks the others for their last hash. One short hash stands for the whole history.",
    schedule: [request(0, "R1", { type: "compare" })],
    claim: "One short hash from each replica was enough to show R1 that all three hold the same history.",
    tryNext: { text: "Tamper with an old entry", scenario: "one-replica" },
    shows: ({ stateOf }) => stateOf("R1").heard?.length === 2 && stateOf("R1").differs.length === 0,
  },
  "one-replica": {
    title: "An entry is changed at one replica",
    question: "Can an old entry be changed without anyone noticing?",
    premise: "A forger changes a payment from 3 to 300 at R1. The replicas compare only their last hashes.",
    opens: true,
    watch:
      "Each entry's hash also covers the hash before it, and R1's second entry is about to be changed. Watch R2 compare its last hash with those of the others.",
    schedule: [request(0, "R1", { type: "alter" }), request(10, "R2", { type: "compare" })],
    moments: {
      altered: {
        title: "An old entry is changed",
        subjects: { shapes: ["R1 entry 2"] },
        when: (step) => step.request?.type === "alter",
      },
      noticed: { title: "R2 notices", when: ({ stateOf }) => stateOf("R2").differs.length > 0 },
    },
    predictions: {
      who: {
        ask: "R1's second entry was changed. Can R2 tell from R1's last hash?",
        when: ({ envelope }) => envelope?.from === "R1" && envelope.message.type === "Head",
        answers: [
          {
            text: "Yes. The last hash depends on every entry.",
            reason: "Each hash includes the one before it, so changing entry 2 changes the last hash too.",
            holds: ({ stateOf }) => stateOf("R2").differs.includes("R1"),
          },
          {
            text: "No. The last entry is still the same.",
          },
        ],
      },
    },
    claim: "Changing entry 2 changed every hash after it, so R2 detected the tampering from R1's last hash alone.",
    tryNext: { text: "Do the same to a plain log", scenario: "plain-log" },
    shows: ({ stateOf }) => stateOf("R2").differs.join() === "R1",
  },
  "plain-log": {
    title: "The same change in a plain log",
    question: "Can a forgery hide if hashes are not chained?",
    premise:
      "A forger changes a payment from 3 to 300 at R1. The replicas compare only their last hashes, and each hash covers just one entry.",
    spotlight: { on: "R1 entry 2", text: "Forged, yet the last hashes match" },
    without: ["chain"],
    poster: 6,
    watch: "The same entry is changed. Watch R2 compare the last hashes and find no difference.",
    schedule: [request(0, "R1", { type: "alter" }), request(10, "R2", { type: "compare" })],
    claim:
      "R2 noticed nothing. In a plain log, the last hash covers only the last entry, so earlier ones can be rewritten undetected.",
    tryNext: { text: "Tamper with a majority", scenario: "majority" },
    shows: ({ stateOf }) => stateOf("R2").heard?.length === 2 && stateOf("R2").differs.length === 0,
  },
  majority: {
    title: "A majority is changed in the same way",
    question: "What if most of the replicas tell the same lie?",
    premise:
      "A forger has changed a payment from 3 to 300 at three of five replicas, along with the hashes that protect it.",
    poster: 3,
    spotlight: { on: "R5 hash 2", text: "The true payment is outvoted, three to two" },
    settings: { nodes: 5, reach: 3 },
    watch: "Three of five replicas have the same false entry. Watch R5 notice it and be outvoted.",
    schedule: [
      ...["R1", "R2", "R3"].map((id) => request(0, id, { type: "alter" as const })),
      request(10, "R5", { type: "compare" }),
    ],
    moments: {
      outvoted: {
        title: "R5 differs from three replicas",
        when: ({ stateOf }) => stateOf("R5").differs.length === 3,
      },
    },
    claim:
      "R5 detected the tampering, but the forged history has the majority. A hash chain shows that replicas differ, not which of them is right.",
    tryNext: { text: "Try to leave no trace", scenario: "your-turn" },
    shows: ({ stateOf }) => stateOf("R5").differs.join() === "R1,R2,R3",
  },
  "your-turn": {
    title: "Change the past unnoticed",
    settings: { reach: 3 },
    watch: "You can change all three replicas.",
    claim: "Every ledger is still intact. The next step is yours.",
    shows: ({ steps }) => steps.length === 0,
    goal: {
      title: "Change an entry without anybody noticing.",
      property: "evident",
      hint: "In the end all replicas compare their last hashes. Which of them do you have to change before that?",
    },
  },
};
