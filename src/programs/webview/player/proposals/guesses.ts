// The three answers to "Would this work?", and where the reader's guesses are kept.
import { useState } from "preact/hooks";
import * as z from "zod/mini";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import type { ProposalReference } from "#reading/model/session";
import { storedValue } from "../../platform/stored";

export const proposalTitle = "Would this work?";

export type Guess = LabProposal["verdict"];

/** Progress stores a guess as its index here, so the order must not change. */
export const guesses = [
  { verdict: "works", title: "It works", meaning: "safe, and makes progress" },
  { verdict: "breaks", title: "It breaks", meaning: "a guarantee is violated" },
  { verdict: "stuck", title: "It gets stuck", meaning: "safe, but it can stall" },
] as const satisfies readonly { readonly verdict: Guess; readonly title: string; readonly meaning: string }[];

export interface GuessStore {
  readonly get: (proposal: ProposalReference) => Guess | undefined;
  readonly set: (proposal: ProposalReference, guess: Guess) => void;
}

const stored = storedValue("guesses", z.record(z.string(), z.enum(guesses.map(({ verdict }) => verdict))));

/** Keeps the guesses in the browser, for a simulation that is not part of a session. */
export function useBrowserGuesses(): GuessStore {
  const [all, setAll] = useState(stored.get);
  return {
    get: ({ lab, id }) => all?.[`${lab}/${id}`],
    set: ({ lab, id }, guess) => {
      const next = { ...all, ...stored.get(), [`${lab}/${id}`]: guess };
      stored.set(next);
      setAll(next);
    },
  };
}

/** Returns a rule's first proposal that has no guess yet. Once all have one, they take turns, following `current`. */
export function nextProposal(
  lab: Lab,
  rule: string | undefined,
  store: GuessStore,
  current?: LabProposal,
): LabProposal | undefined {
  const all = lab.proposals.filter(({ changes }) => changes === rule);
  const after = current ? all.indexOf(current) + 1 : 0;
  const others = [...all.slice(after), ...all.slice(0, after)].filter((one) => one !== current);
  return others.find(({ id }) => !store.get({ lab: lab.id, id })) ?? others[0];
}
