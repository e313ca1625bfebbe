// Finds the sentence on which a note is written if nothing is selected.
import type { TextSpan } from "#reading/anchors/searchable-text";

/** How far a sentence is looked for, in characters: about a third of a screen. */
const sentenceReach = 600;

/** Returns the first sentence that starts at or after an offset. */
export function sentenceFrom(text: string, offset: number): TextSpan | undefined {
  const sentence = /(?<=^|[.?!]\s)(?<!\bal\.\s)\p{Lu}[^.?!]{12}[^]*?(?<!\bal)[.?!](?=\s\p{Lu}|\n)/gu;
  sentence.lastIndex = offset;
  const match = sentence.exec(text.slice(0, offset + sentenceReach));
  return match ? { start: match.index, end: match.index + match[0].length } : undefined;
}
