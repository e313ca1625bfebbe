// Scores whole sessions against a query. A question rarely has all its words in one paragraph, so the session that
// uses them most, or that is known by one of them, is a better guide to the answer than any single passage.
import { sum } from "#base/numbers";
import { termsOf } from "./terms";

/** How often each term occurs in a session, with its names counted several times. */
export type TermCounts = ReadonlyMap<string, number>;

/** The number of mentions in the text that one mention in a name is worth. */
const nameWeight = 8;
/** BM25's k1. It is higher than usual because the documents are long. */
const saturation = 3;
/** BM25's b. */
const lengthPenalty = 0.6;

export function countTerms(names: readonly string[], texts: readonly string[]): TermCounts {
  const counts = new Map<string, number>();
  const add = (term: string, weight: number): void => void counts.set(term, (counts.get(term) ?? 0) + weight);
  for (const name of names) for (const term of termsOf(name)) add(term, nameWeight);
  for (const text of texts) for (const term of termsOf(text)) add(term, 1);
  return counts;
}

/** Returns each session's BM25 score as a share of the best one. */
export function scoreTopics<Key>(
  topics: ReadonlyMap<Key, TermCounts>,
  terms: readonly string[],
): ReadonlyMap<Key, number> {
  const all = [...topics.values()];
  const meanSize = sum(all.map(({ size }) => size)) / all.length;
  const weights = terms.map((term) => {
    // For document frequency, a passing mention counts as a fraction of a session. A word is then rare if few sessions
    // discuss it at length.
    const spread = sum(all.map((counts) => Math.min((counts.get(term) ?? 0) / saturation, 1)));
    return [term, Math.log(1 + (all.length - spread + 0.5) / (spread + 0.5))] as const;
  });
  const scores = [...topics].map(([key, counts]) => {
    const half = saturation * (1 - lengthPenalty + (lengthPenalty * counts.size) / meanSize);
    const share = (count = 0): number => count / (count + half);
    return [key, sum(weights.map(([term, weight]) => weight * share(counts.get(term))))] as const;
  });
  const best = Math.max(...scores.map(([, score]) => score), Number.MIN_VALUE);
  return new Map(scores.map(([key, score]) => [key, score / best]));
}
