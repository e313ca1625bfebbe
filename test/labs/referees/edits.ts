// Bugs to plant in copies of the protocols. They fire the referees that no rule can, and show whether an invariant
// trusts the bookkeeping of the code under test.

export interface Edit {
  readonly lab: string;
  /** The invariant that the bug must be seen to violate. */
  readonly breaks: string;
  readonly bug: string;
  readonly replace: readonly [before: string, after: string];
}

export const edits: readonly Edit[] = [
  {
    lab: "paxos",
    breaks: "validity",
    bug: "a leader that invents a value",
    replace: ["(slip.wish ?? latest?.decree)", '"ω"'],
  },
  {
    lab: "fast-paxos",
    breaks: "validity",
    bug: "a coordinator that invents a value",
    replace: ["askForVotes(round, chosen.value, here)", 'askForVotes(round, "ω", here)'],
  },
  {
    lab: "flp",
    breaks: "validity",
    bug: "a process that decides on a third value",
    replace: ["heard: [], decision }", "heard: [], decision: 2 }"],
  },
  {
    lab: "transaction-commit",
    breaks: "stability",
    bug: "a participant that forgets its outcome",
    replace: ['["ready", "reports",', '["participant", "ready", "reports",'],
  },
];
