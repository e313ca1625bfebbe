// The saving of Multi-Paxos with three priests, in words that need no introduction.
import { cue, responds, type Scenario } from "../lab-kit";
import type { Parliament } from "./state";

const voters = ["B", "C"];
const roundTrip = (question: "NextBallot" | "BeginBallot", answer: "LastVotes" | "Voted") => [
  ...voters.map((id) => cue.deliver(question, "A", id)),
  ...voters.map((id) => cue.deliver(answer, id, "A")),
];
const addEntry = [
  cue.request("A", { type: "pass" }),
  ...roundTrip("BeginBallot", "Voted"),
  ...voters.map((id) => cue.deliver("Success", "A", id)),
];
const script = [
  cue.request("A", { type: "preside" }),
  ...roundTrip("NextBallot", "LastVotes"),
  ...addEntry,
  ...addEntry,
  ...addEntry,
];

export const openingScenario: Scenario<Parliament> = {
  title: "A shopping list: one election, three entries",
  question: "Does every entry in a list need a new election?",
  premise: "Three servers keep one shopping list. Electing a leader costs a round trip, and so does adding an entry.",
  opens: true,
  poster: "third",
  settings: { names: "plain", priests: 3 },
  steps: script.length,
  watch:
    "Three servers keep the same shopping list, and plain Paxos would spend two round trips on each entry: one to elect a leader, and one to vote. Watch A get by with a single election.",
  script,
  moments: {
    elected: {
      title: "A is elected",
      meanwhile:
        "A asks to lead. B and C promise to refuse all earlier leaders, who might otherwise put something else in the same entries.",
      when: ({ stateOf }) => stateOf("A").reign?.answered === null,
    },
    first: {
      title: "The first entry takes one round trip",
      meanwhile: "The client asks for milk. A sends it to B and C, and their votes come back.",
      when: responds("A.1"),
    },
    second: {
      title: "So does the second",
      meanwhile:
        "Eggs need no new election. Had a rival been elected since, B or C would have backed it, and would now refuse A.",
      when: responds("A.2"),
    },
    third: {
      title: "All three servers have the same list",
      meanwhile: "Nobody refuses, so A is still the leader, and bread takes one round trip too.",
      when: ({ states }) => Object.values(states).every(({ done }) => done.length === 3),
    },
  },
  claim:
    "Three entries took four round trips instead of six. One election lasts until a new leader wins a majority, which then refuses the old one.",
  tryNext: { text: "Replace the leader", scenario: "gap" },
  shows: ({ states }) => Object.values(states).every(({ done, ledger }) => done.length === 3 && ledger.nextBal === 1),
};
