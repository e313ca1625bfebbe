// A reader's answers to "Would this work?", as progress stores them.
import { expect, it } from "vitest";
import { pathNotStarted } from "#reading/path/progress";
import { guessOn, withGuess } from "#programs/webview/session/discussion/guesses";

const proposal = { lab: "paxos", id: "skip" };

it.each([
  ["works", 0],
  ["breaks", 1],
  ["stuck", 2],
] as const)("the guess “%s” is stored as %i, beside the other choices", (guess, number) => {
  const progress = withGuess({ ...pathNotStarted, choices: { "see:vote": 1 } }, proposal, guess);
  expect(progress.choices).toEqual({ "see:vote": 1, "proposal:paxos/skip": number });
  expect([guessOn(progress, proposal), guessOn(progress, { ...proposal, lab: "raft" })]).toEqual([guess, undefined]);
});

it("there is no guess before the reader has made one", () => expect(guessOn(pathNotStarted, proposal)).toBeUndefined());
