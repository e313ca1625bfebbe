// The runs that stand beside the paper's own text, in its names.
import { cue, type Scenario, sends } from "../lab-kit";
import { chosenDecrees, priestViews } from "./properties";
import { chosenMoment, holdsForEveryLedger, passedMoment, proposes } from "./scenarios";
import { openBallot, scriptsFor } from "./scripts";
import { casts, type Synod } from "./state";

const { lateLetter, lostLetter } = scriptsFor(casts.paper);

const lateVote = [...lateLetter, cue.deliver("Voted", "Γ", "B")];

/** A's ballot stops one vote short. Γ then takes a ballot through all six steps, with B and Δ as its quorum. */
const sixSteps = [
  ...openBallot("A", "α", "B", "E"),
  cue.deliver("BeginBallot", "A", "B"),
  cue.request("Γ", { decree: "β" }),
  ...["Δ", "B"].map((priest) => cue.deliver("NextBallot", "Γ", priest)),
  ...["Δ", "B"].map((priest) => cue.deliver("LastVote", priest, "Γ")),
  ...["B", "Δ"].flatMap((priest) => [cue.deliver("BeginBallot", "Γ", priest), cue.deliver("Voted", priest, "Γ")]),
  ...["A", "B", "Δ", "E"].map((priest) => cue.deliver("Success", "Γ", priest)),
];

export const paperScenarios: Readonly<Record<string, Scenario<Synod>>> = {
  "six-steps": {
    title: "The six steps of §2.3",
    question: "What does each step write in a ledger?",
    script: sixSteps,
    steps: sixSteps.length,
    watch: "A's ballot for α stops one vote short. Then Γ, who wants β, takes a ballot through all six steps.",
    moments: {
      opened: { title: "Γ opens ballot 3", when: (step) => step.node === "Γ" && sends("NextBallot")(step) },
      answered: {
        title: "B reports its vote for α",
        when: (step) => step.node === "B" && step.envelope?.from === "Γ" && sends("LastVote")(step),
      },
      begun: { title: "Γ has to propose α", when: proposes("Γ") },
      voted: { title: "B votes again", when: (step) => step.envelope?.from === "Γ" && sends("Voted")(step) },
      chosen: chosenMoment,
      written: { title: "Γ records α", when: sends("Success") },
      passed: passedMoment,
    },
    claim: "Γ wanted β, but B reported a vote for α. Five messages in sequence put α in every ledger.",
    shows: (run) => holdsForEveryLedger(run, (outcome) => outcome === "α"),
  },
  "three-conditions": {
    title: "Three ballots that need B1, B2 and B3",
    question: "What does each of the three conditions prevent?",
    settings: { priests: 3, crashes: 1, drops: 2 },
    script: lostLetter,
    steps: lostLetter.length,
    watch: "A's ballot for α stalls, and B's for β succeeds. Then A tries again, and hears of a vote for each.",
    moments: { chosen: chosenMoment },
    claim: "A's second ballot followed the later vote, so both successful ballots were for β.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "β",
  },
  "late-vote": {
    title: "A promise stops a late vote",
    question: "What if an old ballot's request turns up after a new ballot has begun?",
    settings: { priests: 3 },
    script: lateVote,
    steps: lateVote.length,
    watch: "A's request for a vote is slow, and B gets Γ's promise first.",
    moments: {
      overtaken: { title: "B proposes β", when: proposes("B") },
      refused: { title: "Γ keeps its promise", when: sends("HigherBallot") },
      chosen: chosenMoment,
    },
    claim: "Γ had promised B, so it cast no vote in A's ballot, and only β was chosen.",
    shows: (run) => chosenDecrees(priestViews(run)).join() === "β",
  },
};
