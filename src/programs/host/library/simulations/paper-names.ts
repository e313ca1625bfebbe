// The papers that each simulation illustrates, whose titles and nicknames readers look for.
import { knownPapers } from "#reading/papers/identity/known-papers";
import { aliases, unlistedPapers } from "#reading/papers/identity/paper-aliases";

/** A guide's further reading merely inherits the guide's simulations, unless its alias names others. */
const simulatedPapers = knownPapers.filter(
  ({ id, hasGuide, names }) =>
    hasGuide || names.length > 0 || aliases[id]?.labs || unlistedPapers.some((paper) => paper.id === id),
);

/** Returns the papers whose main simulation this is. */
export const papersSimulatedBy = (lab: string): typeof knownPapers =>
  simulatedPapers.filter(({ labs }) => labs[0] === lab);
