// Follows a passage through a copy edit. When the quotation itself cannot be found, sentences are compared with it by
// the word stems that they share, weighted by rarity, so that word order and inflection do not matter.
import { memoize } from "#base/maps";
import { type QuoteMatch, findQuote } from "./anchors";
import type { SearchableText, TextSpan } from "./searchable-text";
import type { Quote } from "../model/note";

type Passage = QuoteMatch | { readonly kind: "reworded"; readonly span: TextSpan };

type Stems = ReadonlySet<string>;

interface Sentence extends TextSpan {
  readonly stems: Stems;
}

interface SentenceIndex {
  readonly sentences: readonly Sentence[];
  /** The inverse sentence frequency of a stem. */
  readonly weight: (stem: string) => number;
}

interface Match extends TextSpan {
  readonly score: number;
}

const stemLength = 5;
/** How much the text on either side of a passage counts, relative to the passage itself. */
const contextWeight = 0.35;
/**
 * The thresholds for a match inside the note's own section or discussion point, and for one elsewhere. The minimum
 * similarity prevents context alone from moving a note to unrelated text.
 */
const matchThresholds = {
  home: { bonus: 0.25, score: 0.6, similarity: 0.15, stems: 1 },
  elsewhere: { bonus: 0, score: 0.75, similarity: 0.6, stems: 6 },
};

const sentenceEnd = /[.!?]["”’)]*(?:\s+|(?=\p{Lu}\p{Ll}))|\n\s*/gu;

/**
 * Finds a quotation in a guide, or else its reworded form. `findHomeSpan` returns the span of the note's section or
 * discussion point.
 */
export function findQuoteOrRewording(
  page: SearchableText,
  quote: Quote,
  findHomeSpan: () => TextSpan | undefined,
): Passage {
  const found = findQuote(page, quote, findHomeSpan);
  if (found.kind === "found") return found;
  // Reject headings: a heading shares words with the sentences below it, but cannot be the rewording of one.
  const isPassage = (span: TextSpan): boolean => !isHeading(page.text, span) || !isInSentence(quote);
  const span = quote.gone === true ? undefined : findReworded(page, quote, findHomeSpan(), isPassage);
  if (span) return { kind: "reworded", span };
  return found.candidate && !isPassage(found.candidate) ? { ...found, candidate: undefined } : found;
}

const headingLengthMax = 100;
const isInSentence = ({ exact, suffix }: Quote): boolean => /^[^\n]*[.!?]|^[^\n]{20}/.test(exact.slice(-1) + suffix);

/** Whether a span lies in a short line without final punctuation. */
function isHeading(text: string, { start }: TextSpan): boolean {
  const end = text.indexOf("\n", start);
  const line = text.slice(text.lastIndexOf("\n", start) + 1, end < 0 ? undefined : end).trim();
  return line.length < headingLengthMax && !/[.!?:]\W*\d*$/.test(line);
}

function findReworded(
  page: SearchableText,
  quote: Quote,
  homeSpan: TextSpan | undefined,
  isPassage: (span: TextSpan) => boolean,
): TextSpan | undefined {
  const { sentences, weight } = indexOf(page);
  const total = (stems: Iterable<string>): number => [...stems].reduce((sum, stem) => sum + weight(stem), 0);
  const shared = (one: Stems, other: Stems): number => total([...one].filter((stem) => other.has(stem)));
  const recall = (context: Stems, start: number, end: number): number =>
    context.size === 0 ? 0 : shared(context, stemsOf(page.text.slice(Math.max(0, start), end))) / total(context);
  const quoteStems = stemsOf(enclosingSentences(quote));
  const before = stemsOf(quote.prefix);
  const after = stemsOf(quote.suffix);
  const reach = 2 * Math.max(quote.prefix.length, quote.suffix.length) + 32;
  // An edit may split a sentence in two.
  const lengthMax = sentenceSpans(quote.exact).length + 1;
  let best: Match | undefined;
  for (const [first, { start, stems: opening }] of sentences.entries()) {
    const rule =
      homeSpan && homeSpan.start <= start && start < homeSpan.end ? matchThresholds.home : matchThresholds.elsewhere;
    if (quoteStems.size < rule.stems || shared(quoteStems, opening) === 0) continue;
    const stems = new Set<string>();
    for (const { end, stems: nextStems } of sentences.slice(first, first + lengthMax)) {
      if (!quote.exact.includes("\n") && page.text.slice(start, end).includes("\n")) break;
      for (const stem of nextStems) stems.add(stem);
      // Weighted towards recall, because an edit may also join the passage to another sentence.
      const similarity = shared(quoteStems, stems) / (0.7 * total(quoteStems) + 0.3 * total(stems));
      if (similarity < rule.similarity) continue;
      const context = recall(before, start - reach, start) + recall(after, end, end + reach);
      const score = similarity + contextWeight * context + rule.bonus;
      if (score >= rule.score && score > (best?.score ?? 0) && isPassage({ start, end })) best = { start, end, score };
    }
  }
  return best && { start: best.start, end: best.end };
}

/** Extends a quotation to the ends of its first and last sentence, as far as its stored context reaches. */
function enclosingSentences({ prefix, exact, suffix }: Quote): string {
  const text = prefix + exact + suffix;
  const touched = sentenceSpans(text).filter(
    ({ start, end }) => end > prefix.length && start < prefix.length + exact.length,
  );
  return text.slice(touched[0]?.start ?? 0, touched.at(-1)?.end ?? 0);
}

const indexOf = memoize((page: SearchableText): SentenceIndex => {
  const sentences = sentenceSpans(page.text).map((span) => ({
    ...span,
    stems: stemsOf(page.text.slice(span.start, span.end)),
  }));
  const counts = new Map<string, number>();
  for (const { stems } of sentences) for (const stem of stems) counts.set(stem, (counts.get(stem) ?? 0) + 1);
  // A stem that no longer occurs in the text is weighted like a moderately rare one.
  const weight = (stem: string): number => Math.log(1 + sentences.length / (counts.get(stem) ?? 4));
  return { sentences, weight };
});

function sentenceSpans(text: string): readonly TextSpan[] {
  const ends = [...[...text.matchAll(sentenceEnd)].map((match) => match.index + match[0].length), text.length];
  return ends.flatMap((end, at) => {
    const raw = text.slice(ends[at - 1] ?? 0, end);
    const start = end - raw.trimStart().length;
    return raw.trim() === "" ? [] : [{ start, end: start + raw.trim().length }];
  });
}

function stemsOf(text: string): Stems {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return new Set(words.map((word) => word.replace(/(?<=.{3})(?:ing|ed|es|e|s)$/, "").slice(0, stemLength)));
}
