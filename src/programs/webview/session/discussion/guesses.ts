// The reader's guesses on proposals, as a session's progress stores them.
import type { PathProgress } from "#reading/path/progress";
import type { ProposalReference } from "#reading/model/session";
import { type Guess, guesses, type GuessStore } from "../../player/proposals/guesses";

/** The key of the reader's guess, and of the note that brings the proposal to the meeting. */
export const proposalKey = ({ lab, id }: ProposalReference): string => `proposal:${lab}/${id}`;

export const guessOn = ({ choices }: PathProgress, proposal: ProposalReference): Guess | undefined =>
  guesses[choices?.[proposalKey(proposal)] ?? -1]?.verdict;

export const withGuess = (progress: PathProgress, proposal: ProposalReference, guess: Guess): PathProgress => ({
  ...progress,
  choices: { ...progress.choices, [proposalKey(proposal)]: guesses.findIndex(({ verdict }) => verdict === guess) },
});

export const guessStore = (
  progress: PathProgress,
  update: (change: (before: PathProgress) => PathProgress) => void,
): GuessStore => ({
  get: (proposal) => guessOn(progress, proposal),
  set: (proposal, guess) => update((before) => withGuess(before, proposal, guess)),
});
