// Writes the result of a show of hands into a question's minutes.
import { escapeMarkdown } from "#reading/markdown/text-as-markdown";
import { withMinute } from "#reading/meeting/typed-line";
import { guesses } from "../player/proposals/guesses";

/** The number of hands for each of the `guesses`. */
export type Hands = readonly number[];

/** Returns the count as a sentence, or nothing if nobody counted. */
export function describeHands(hands: Hands): string {
  const counts = guesses.map(({ title }, at) => `${hands[at] ?? 0} for “${title.toLowerCase()}”`);
  return hands.some((count) => count > 0) ? `Hands: ${counts.join(", ")}.` : "";
}

const openingOf = (question: string): string => `“${escapeMarkdown(question)}”`;

export const isInMinutes = (minutes: string, question: string): boolean => minutes.includes(openingOf(question));

/** Nothing is replaced, because the group may have edited an earlier line. */
export function withShowOfHands(minutes: string, question: string, hands: Hands, answer: string): string {
  const line = [openingOf(question), describeHands(hands), escapeMarkdown(answer)].filter(Boolean).join(" ");
  return minutes.includes(line) ? minutes : withMinute(minutes, line);
}
