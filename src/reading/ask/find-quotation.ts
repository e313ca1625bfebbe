// Finds a model's quotation in a paper, although the model may have respelt it, shortened it or added its page.
import type { TextSpan } from "../anchors/searchable-text";
import type { PassageFinder } from "../papers/quotations/passages";
import { negationPattern } from "../papers/quotations/quotations";
import { occurrencesOf } from "../remarks/locate-remarks";

/** Fewer words would be found in any paper on the subject. */
const wordsMin = 3;
/** With fewer words, one that has been dropped could turn them into another phrase. */
const wordsAroundGapMin = 5;
/** The most characters that an ellipsis may stand for. */
const omissionMax = 300;

/** Chinese and Japanese have no spaces, and about two characters to a word. */
export const countWords = (text: string): number =>
  text.match(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]{1,2}|\S+/gu)?.length ?? 0;

export const isQuotable = (words: string): boolean => countWords(words) >= wordsMin;

const location = String.raw`(?:pp?\.|page|§|sec(?:tion|\.))\s*[\w.:–-]+`;
const addedLocation = new RegExp(
  String.raw`[([]${location}(?:, ?${location})?[)\]]|(?:,| [—–-]) (?:pp?\.|§) ?[\d.–-]+$`,
  "gi",
);

/** Returns the stretches between a quotation's ellipses, without its marks, its references and its page. */
export const quotedParts = (quotation: string): readonly string[] =>
  quotation
    .replaceAll(addedLocation, "")
    .replaceAll(/\[[\d,\s–-]+\]|[{}“”"]|\\[a-z]+/g, "")
    .split(/…|\. ?\. ?\./)
    .map((part) => part.trim())
    .filter((part) => /[\p{L}\p{N}]/u.test(part));

/** British and American spellings, each with what must come before it and after it. */
const spellings = [
  ["...[iy]", "s", "z", "e|ing|a[bt]"],
  ["...", "our", "or", ""],
  ["..[tb]", "re", "er", "s?$"],
  ["..[ae]", "ll", "l", "ed|ing|er"],
  ["...en", "c", "s", "es?$"],
  ["...", "ogue", "og", "s?$"],
  [".dg", "e", "", "ment"],
  ["art", "e", "i", "fact"],
  ["fulfi", "l", "ll", "s?$|ment"],
] as const;

const respellings = spellings.flatMap(([before, british, american, after]) => [
  [new RegExp(`(?<=${before})${british}(?=${after})`, "i"), american] as const,
  [new RegExp(`(?<=${before})${american}(?=${after})`, "i"), british] as const,
]);

const occurrences = (words: string, passages: PassageFinder): readonly TextSpan[] =>
  occurrencesOf([{ words }], passages);

/** Gives each word its other spelling, if the paper has that. */
const respelt = (words: string, passages: PassageFinder): string =>
  words.replaceAll(/[a-z]{5,}/gi, (word) => {
    const others = respellings.map(([pattern, spelling]) => word.replace(pattern, spelling));
    const isPrinted = (other: string): boolean =>
      occurrences(other, passages).some(({ end }) => !/[a-z]/i.test(passages.paper.text.charAt(end)));
    return others.find((other) => other !== word && isPrinted(other)) ?? word;
  });

/** Joins each head to the next tail, if what lies between them may be omitted. A negation never may. */
function joined(
  heads: readonly TextSpan[],
  tails: readonly TextSpan[],
  passages: PassageFinder,
  mayOmit: (gap: string) => boolean,
): readonly TextSpan[] {
  return heads.flatMap((head) => {
    const tail = tails.find(({ start }) => start >= head.end);
    // A figure may lie between them, and does not count.
    if (!tail || tail.start - head.end > 10 * omissionMax) return [];
    const gap = passages.plainText({ start: head.end - 1, end: tail.start + 1 }).slice(1, -1);
    const isNegated = negationPattern.test(gap) || /^n?['’]t\b|\b(?:un|in|im|dis|non-?)$/i.test(gap);
    return !isNegated && mayOmit(gap) ? { start: head.start, end: tail.end } : [];
  });
}

/** The search ignores punctuation, and so would take 16 for 1.6, or "<" for ">". */
const quantitiesIn = (text: string): string =>
  String(text.replaceAll(/\[[\d,\s–-]+\]/g, "").match(/\d|(?<=\d)\.(?=\d)|[<>≤≥]/g) ?? "");

/** The search may match part of a word, and so would find "safe to read" in "unsafe to read". */
const cutsNegation = (text: string, { start, end }: TextSpan): boolean =>
  /\b(?:un|in|im|dis|non-?)$/i.test(text.slice(Math.max(start - 5, 0), start)) ||
  /^(?:not|n?['’]t)\b/.test(text.slice(end, end + 4));

function withWordDropped(part: string, passages: PassageFinder): readonly TextSpan[] {
  const words = part.split(/\s+/);
  if (words.length < wordsAroundGapMin) return [];
  return words.slice(1).flatMap((_, at) => {
    const head = words.slice(0, at + 1).join(" ");
    const tail = words.slice(at + 1).join(" ");
    // A short half has thousands of occurrences, so the long one is tried first.
    if (occurrences(head.length > tail.length ? head : tail, passages).length === 0) return [];
    const isOneWord = (gap: string): boolean => /^\W*\s\W*[\p{L}'’-]+\W*\s\W*$/u.test(gap);
    return joined(occurrences(head, passages), occurrences(tail, passages), passages, isOneWord);
  });
}

function findPart(part: string, passages: PassageFinder): readonly TextSpan[] {
  const exact = occurrences(part, passages);
  const spelt = exact.length > 0 ? [part] : [...new Set([part, respelt(part, passages)])];
  const whole = exact.length > 0 ? exact : spelt.flatMap((words) => occurrences(words, passages));
  const spans = whole.length > 0 ? whole : spelt.flatMap((words) => withWordDropped(words, passages));
  return [...new Map(spans.map((span) => [span.start, span])).values()].filter(
    (span) => quantitiesIn(passages.plainText(span)) === quantitiesIn(part) && !cutsNegation(passages.paper.text, span),
  );
}

/** Returns every occurrence that has the quotation's numbers, and hides no negation. It includes what was omitted. */
export function findQuotation(quotation: string, passages: PassageFinder): readonly TextSpan[] {
  const [first = [], ...later] = quotedParts(quotation).map((part) => findPart(part, passages));
  return later.reduce((heads, tails) => joined(heads, tails, passages, ({ length }) => length <= omissionMax), first);
}
