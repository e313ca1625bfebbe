// Finds a quoted passage in a PDF that may be another version of its paper, and says whether its words have changed.
import { memoize } from "#base/maps";
import { type CompactText, compactText, stripSpacing } from "../../anchors/match-ignoring-spacing";
import type { Quote } from "../../model/note";
import { findQuoteOrRewording } from "../../anchors/reworded";
import { expandToWords, isInsideWord, searchableText, type TextSpan } from "../../anchors/searchable-text";
import { earlierPassages } from "../compat/earlier-passages";
import type { PassageFinder } from "./passages";

export type FollowedPassage =
  | { readonly kind: "kept" | "reworded"; readonly span: TextSpan }
  /** `candidate` is the best guess, which the reader may accept. */
  | { readonly kind: "lost"; readonly candidate: TextSpan | undefined };

/** Context shorter than this, without its spaces, identifies no place. */
const contextMin = 16;
/** How many characters a rewording may add to twice the passage's length. */
const growthMax = 120;

/** Returns the passage if the paper has its very words, looking first on the page that it cites. Fast. */
export function findUnchanged(passages: PassageFinder, quote: Quote, page: number): TextSpan | undefined {
  return findWords(passages, quote, page) ?? findWords(earlierPassages(passages), quote, page);
}

function findWords(passages: PassageFinder, quote: Quote, page: number): TextSpan | undefined {
  const span = passages.findOnPage(quote, page) ?? passages.findAnywhere(quote);
  // A match is extended to whole words, which turns "can" into "cannot". Only a selection is known to be whole.
  const { prefix, exact, suffix } = quote;
  const ends = [prefix.length, prefix.length + exact.length];
  const mayBePartial = prefix + suffix === "" || ends.some((at) => isInsideWord(prefix + exact + suffix, at));
  return span && (mayBePartial || hasWords(passages, span, exact)) ? span : undefined;
}

/**
 * `isSameFile` says that the quotation was taken from this PDF. Any difference is then the reader's own edit to the
 * quotation, and not a rewording.
 */
export function followPassage(
  passages: PassageFinder,
  quote: Quote,
  page: number,
  isSameFile = false,
): FollowedPassage {
  const unchanged = findUnchanged(passages, quote, page);
  if (unchanged) return { kind: "kept", span: unchanged };
  const found = (span: TextSpan): FollowedPassage => ({
    kind: isSameFile || hasWords(passages, span, quote.exact) ? "kept" : "reworded",
    span,
  });
  const { flowing, compact } = textsOf(passages);
  const { start, end } = findContext(compact, quote);
  const between = start !== undefined && end !== undefined && trimmed(flowing.text, { start, end });
  if (between && !isSameFile && between.end - between.start <= 2 * quote.exact.length + growthMax)
    return found(between);
  const { prefix, exact, suffix } = quote;
  const unbrokenQuote = { ...quote, prefix: unbroken(prefix), exact: unbroken(exact), suffix: unbroken(suffix) };
  const similar = findQuoteOrRewording(flowing, unbrokenQuote, () => undefined);
  if (similar.kind !== "lost") {
    // Nothing in this file was reworded, so a sentence that merely resembles the quotation is only a guess.
    if (isSameFile && similar.kind === "reworded") return { kind: "lost", candidate: similar.span };
    const span = trimmed(flowing.text, similar.span) ?? similar.span;
    const result = found(span);
    return result.kind === "kept" ? result : { kind: "reworded", span: toEndOfClause(flowing.text, span, quote) };
  }
  return { kind: "lost", candidate: besideContext(flowing.text, start, end, exact.length) ?? similar.candidate };
}

/** A PDF's line breaks do not end sentences. */
const unbroken = (text: string): string => text.replaceAll("\n", " ");

const textsOf = memoize(({ paper, bodyText }: PassageFinder) => ({
  flowing: searchableText(unbroken(paper.text)),
  compact: [compactText(bodyText), compactText(paper.text)],
}));

/** Ignores spacing, hyphens and the font of mathematical letters, which differ between typesettings. */
function hasWords(passages: PassageFinder, span: TextSpan, words: string): boolean {
  const plain = (text: string): string => stripSpacing(text.normalize("NFKC"));
  const textOf = ({ start, end }: TextSpan): string => passages.paper.text.slice(start, end);
  return [textOf(span), passages.parts(span).map(textOf).join("")].map(plain).includes(plain(words));
}

/** Returns where the text before a passage ends and where the text after it starts, if each occurs exactly once. */
function findContext(texts: readonly CompactText[], { prefix, suffix }: Quote): Partial<TextSpan> {
  const findOnly = (context: string): TextSpan | undefined => {
    const wanted = stripSpacing(context);
    for (const { text, offsets } of wanted.length < contextMin ? [] : texts) {
      const at = text.indexOf(wanted);
      if (at >= 0 && !text.includes(wanted, at + 1))
        return { start: offsets[at] ?? 0, end: (offsets[at + wanted.length - 1] ?? 0) + 1 };
    }
    return undefined;
  };
  const before = findOnly(prefix);
  const after = findOnly(suffix);
  return { ...(before && { start: before.end }), ...(after && { end: after.start }) };
}

/** Returns the whole words in a span; undefined if it has none. */
function trimmed(text: string, { start, end }: TextSpan): TextSpan | undefined {
  const words = text.slice(start, Math.max(start, end));
  if (!/[\p{L}\p{N}]/u.test(words)) return undefined;
  return expandToWords(text, { start: end - words.trimStart().length, end: start + words.trimEnd().length });
}

/** Returns the rest of the sentence that follows `start` or, without one, leads up to `end`. */
function besideContext(
  text: string,
  start: number | undefined,
  end: number | undefined,
  length: number,
): TextSpan | undefined {
  const reach = length + growthMax;
  if (start !== undefined) {
    const [rest = ""] = /^\W*.*?(?:[.!?](?=\s)|$)/u.exec(text.slice(start, start + reach)) ?? [];
    return trimmed(text, { start, end: start + rest.length });
  }
  if (end === undefined) return undefined;
  const lead = text.slice(Math.max(0, end - reach), end).replace(/^.*[.!?]\s(?=.*\w)/u, "");
  return trimmed(text, { start: end - lead.length, end });
}

/** An approximate match stops where the old words do, which may be in the middle of the new phrase. */
function toEndOfClause(text: string, { start, end }: TextSpan, { exact, suffix }: Quote): TextSpan {
  if (!/[.,;:!?]/.test(exact.slice(-1) + suffix.charAt(0)) || /[.,;:!?]/.test(text.charAt(end - 1)))
    return { start, end };
  const [rest = ""] = /^.*?(?=[.,;:!?]\s)/u.exec(text.slice(end, end + growthMax)) ?? [];
  return { start, end: end + rest.length };
}
