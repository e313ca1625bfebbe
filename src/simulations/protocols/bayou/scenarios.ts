// Ann, Ben and Cleo all ask for 1:30.
import { type Moment, request, type Scenario, type Snapshot } from "../lab-kit";
import { findDivergence } from "./properties";
import { type BayouTypes, holderOf, isReplaying, primary, type Request, slotOf } from "./state";

const ask = (at: number, server: string, input: Request) => request(at, server, input);
const evening = [
  ask(100, "Ann", { type: "book" }),
  ask(200, "Ben", { type: "book" }),
  ask(300, "Ann", { type: "meet", peer: "Ben" }),
];

const laptops: Readonly<Record<string, Moment<BayouTypes>>> = {
  booked: { title: "Both have booked 1:30", when: ({ stateOf }) => slotOf(stateOf("Ben"), "Ben") !== undefined },
  offered: { title: "The laptops swap Writes", when: ({ message }) => message?.type === "Hello" },
};

const isBenMoved = ({ stateOf }: Snapshot<BayouTypes>): boolean => slotOf(stateOf("Ben"), "Ben") === "3:00";

export const scenarios: Readonly<Record<string, Scenario<BayouTypes>>> = {
  rollback: {
    title: "Rollback and replay",
    question: "Two laptops have booked the same room. Who gets it?",
    premise: "Ann and Ben have each booked 1:30 while offline, and now their laptops meet.",
    watch: "Ben's laptop undoes his booking, to execute Ann's first.",
    settings: { nodes: 2 },
    schedule: evening,
    poster: "booked",
    moments: {
      ...laptops,
      undone: { title: "Ben's laptop rolls back", when: ({ stateOf }) => isReplaying(stateOf("Ben")) },
      redone: { title: "Ben moves to 3:00", when: isBenMoved },
    },
    claim: "Both laptops execute the Writes in timestamp order, so both give Ann 1:30 and Ben 3:00.",
    shows: (run) => isBenMoved(run) && slotOf(run.stateOf("Ann"), "Ben") === "3:00",
    tryNext: { text: "Execute Writes as they arrive", breakRule: "oneOrder" },
  },
  "arrival-order": {
    title: "Executing Writes as they arrive",
    question: "Are checks and merge procedures enough?",
    watch: "On each laptop, the newcomer's check fails.",
    settings: { nodes: 2 },
    without: ["oneOrder"],
    schedule: evening,
    moments: laptops,
    claim: "The laptops hold the same Writes but different calendars, and anti-entropy will never repair that.",
    shows: (run) => findDivergence(run) !== undefined,
  },
  commit: {
    title: "The primary commits",
    question: "Does the earliest booking win?",
    premise: "Ann and Ben booked 1:30 on their laptops. Cleo books it later, but at the primary.",
    watch: "Committed Writes come first, whatever their timestamps.",
    schedule: [...evening, ask(440, primary, { type: "book" }), ask(490, "Ben", { type: "meet", peer: primary })],
    poster: "cleo",
    moments: {
      agreed: {
        title: "The laptops agree",
        meanwhile: "Ann and Ben book 1:30, and their laptops meet.",
        when: isBenMoved,
      },
      cleo: { title: "Cleo books at the primary", when: ({ stateOf }) => stateOf(primary).commits.length > 0 },
      committed: { title: "The office commits the rest", when: ({ stateOf }) => stateOf(primary).commits.length === 3 },
    },
    claim:
      "Cleo asked last, but her Write was committed first. Ann's laptop has not heard, and still shows her at 1:30.",
    shows: ({ stateOf }) => holderOf(stateOf("Ben"), "1:30") === primary && holderOf(stateOf("Ann"), "1:30") === "Ann",
    tryNext: { text: "Order every Write by timestamp", breakRule: "committedFirst" },
  },
};
