// Finds the paper that a simulation is based on among the papers of a reading session.
import { lettersAndDigits } from "#base/text";

/** Returns the paper whose title appears in the citation, ignoring case and punctuation. */
export function findCitedPaper<P extends { readonly title: string }>(
  cited: string,
  papers: readonly P[],
): P | undefined {
  const normalised = lettersAndDigits(cited);
  return papers.find(({ title }) => normalised.includes(lettersAndDigits(title)));
}
