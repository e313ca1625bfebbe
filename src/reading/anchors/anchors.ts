// Finds a quoted passage again, even after the text has been edited. A match is accepted only if enough of the passage
// and its context agree, and no other match is nearly as good.
import { findWithGaps } from "./match-with-gaps";
import { memoize } from "#base/maps";
import { type Candidate, findCandidates } from "./anchor-candidates";
import { buildQuery, chunkLength, type PassageQuery, scoreMatch, wasInContext } from "./anchor-evidence";
import { type CompactText, compactText, findIgnoringSpacing } from "./match-ignoring-spacing";
import type { Quote } from "../model/note";
import { repetitionDetector } from "./repetitions";
import { expandToWords, isInsideWord, plainOf, type SearchableText, type TextSpan } from "./searchable-text";

export type QuoteMatch =
  | { readonly kind: "found"; readonly span: TextSpan }
  /** `candidate` is the best guess, which the user may accept. */
  | { readonly kind: "lost"; readonly candidate: TextSpan | undefined };

/** The context lengths that are tried. The shortest that identifies the passage is stored. */
const contextLengths = [32, 64, 128];
/** The share of the maximum evidence that another match may have when a passage is quoted. */
const rivalMax = 0.25;
/**
 * The score that a match needs, as a fraction of a perfect match's score. `sameContext` applies to an edited passage
 * whose surrounding text is unchanged.
 */
const minEvidence = { short: 0.55, shortEdited: 0.8, unchanged: 0.33, edited: 0.48, sameContext: 0.45 };
/** How far the best match must be ahead of the runner-up. */
const minLead = 0.15;
/** Below this similarity a passage counts as rewritten. */
const similarityMin = { alone: 0.62, between: 0.5 };
/** Passages shorter than this occur in many places, and little of them survives an edit. */
const shortPassageMax = { same: 16, changed: 24 };

/** Returns the quotation of a span, with its context. */
export function quoteOf(page: SearchableText, span: TextSpan): Quote {
  const { text, plain } = page;
  const spans = findCandidates(plain, plainOf(text.slice(span.start, span.end)).trim(), true);
  const others = spans.filter(
    ({ start, end }) => (page.offsets[start] ?? 0) >= span.end || (page.offsets[end] ?? 0) <= span.start,
  );
  const quotes = contextLengths.map((length) => ({
    exact: text.slice(span.start, span.end),
    prefix: text.slice(Math.max(0, span.start - length), span.start),
    suffix: text.slice(span.end, span.end + length),
    start: span.start,
  }));
  const distinct = quotes.find((quote) => {
    if (quote.suffix.length < reachOfNextLine(text, span)) return false;
    const query = buildQuery(quote);
    return others.every((other) => scoreMatch(page, query, other).evidence <= rivalMax * query.maxScore);
  });
  return distinct ?? (quotes.at(-1) as Quote);
}

/** If the next line opens with the same words, deleting this one moves them here, so the suffix has to include them. */
function reachOfNextLine(text: string, { start, end }: TextSpan): number {
  const next = text.indexOf("\n", end) + 1;
  const isRepeated = next > 0 && text[start - 1] === "\n" && text.startsWith(text.slice(start, end), next);
  return isRepeated ? next - start + chunkLength : 0;
}

const squeezedOf = memoize((page: SearchableText): CompactText => compactText(page.text));

/**
 * `findHomeSpan` returns the current span of the passage's section or discussion point. It breaks ties between
 * matches, and supplies the candidate if there is no match.
 */
export function findQuote(
  page: SearchableText,
  quote: Quote,
  findHomeSpan: () => TextSpan | undefined = () => undefined,
): QuoteMatch {
  const storedSpan = { start: quote.start, end: quote.start + quote.exact.length };
  if (quote.exact.trim() === "") return { kind: "lost", candidate: undefined };
  const same = findExactQuote(page, quote);
  if (same) return { kind: "found", span: same };
  const unspacedMatch = findIgnoringSpacing(squeezedOf(page), quote);
  if (unspacedMatch) return { kind: "found", span: unspacedMatch };
  const gapped = findWithGaps(page.text, quote);
  if (gapped) return { kind: "found", span: gapped };
  const query = buildQuery(quote);
  const exact = rankCandidates(page, query, findCandidates(page.plain, query.exact, false), storedSpan, findHomeSpan());
  if (exact.kind === "found") return exact;
  const approximate = rankCandidates(
    page,
    query,
    findCandidates(page.plain, query.exact, true),
    storedSpan,
    findHomeSpan(),
  );
  if (approximate.kind === "found")
    return quote.gone === true ? { kind: "lost", candidate: approximate.span } : approximate;
  const homeSpan = findHomeSpan();
  return { kind: "lost", candidate: approximate.candidate ?? (homeSpan && openingSpan(page.text, homeSpan)) };
}

const beginningMax = 120;

/** Returns the opening words of a section or discussion point. */
function openingSpan(text: string, { start, end }: TextSpan): TextSpan | undefined {
  const [withContext = "", line = ""] = /^\s*(\S[^\n]*)/.exec(text.slice(start, end)) ?? [];
  if (line === "") return undefined;
  const words = line.length <= beginningMax ? line : line.slice(0, line.lastIndexOf(" ", beginningMax));
  const from = start + withContext.length - line.length;
  return { start: from, end: from + words.trimEnd().length };
}

function rankCandidates(
  page: SearchableText,
  query: PassageQuery,
  spans: readonly Candidate[],
  storedSpan: TextSpan,
  homeSpan: TextSpan | undefined,
): QuoteMatch {
  const isHome = ({ start }: TextSpan): number =>
    Number(homeSpan !== undefined && offsetOf(start) >= homeSpan.start && offsetOf(start) < homeSpan.end);
  const offsetOf = (at: number): number => page.offsets[at] ?? 0;
  const isTwin = repetitionDetector(query, page.plain);
  const scored = spans
    .filter((span) =>
      span.similarity === 1 ? !isTwin(span.start) : !wasInContext(query, page.plain.slice(span.start, span.end)),
    )
    .map((span) => scoreMatch(page, query, span))
    .map((each) => ({ ...each, evidence: each.evidence === 0 ? 0 : each.evidence + 4 * isHome(each) }))
    .toSorted(
      (one, other) =>
        other.evidence - one.evidence ||
        Math.abs(offsetOf(one.start) - storedSpan.start) - Math.abs(offsetOf(other.start) - storedSpan.start),
    );
  const [best] = scored;
  if (!best) return { kind: "lost", candidate: undefined };
  const next = scored.find(({ start, end }) => start >= best.end || end <= best.start);
  const { length } = query.exact;
  // A context longer than the minimum means that the passage resembled another when it was quoted.
  const isShort = length < shortPassageMax.same || query.contextLength > 3 * chunkLength;
  const enough =
    best.similarity === 1
      ? isShort
        ? minEvidence.short
        : minEvidence.unchanged
      : best.between
        ? minEvidence.sameContext
        : length < shortPassageMax.changed
          ? minEvidence.shortEdited
          : minEvidence.edited;
  // A hand-written note stores no context, so accept an exact match in the section that the note's heading names.
  const named = query.contextLength === 0 && best.similarity === 1 && isHome(best) === 1 && best.evidence > 0;
  const isConfident =
    named ||
    (best.similarity >= (best.between ? similarityMin.between : similarityMin.alone) &&
      best.evidence >= enough * query.maxScore &&
      best.evidence - (next?.evidence ?? 0) >= minLead * query.maxScore);
  const span = { start: offsetOf(best.start), end: offsetOf(best.end - 1) + 1 };
  // Round to whole words, unless the original selection itself split a word.
  const torn = isInsideWord(query.joined, query.at) || isInsideWord(query.joined, query.at + query.exact.length);
  return isConfident
    ? { kind: "found", span: torn ? span : expandToWords(page.text, span) }
    : { kind: "lost", candidate: expandToWords(page.text, span) };
}

/** The fast path: finds the passage with its exact context, at its old offset or at exactly one other. */
export function findExactQuote(
  { text }: SearchableText,
  { exact, prefix, suffix, start }: Quote,
): TextSpan | undefined {
  const withContext = prefix + exact + suffix;
  if (exact.trim() === "" || withContext === exact) return undefined;
  let at = start - prefix.length;
  if (!text.startsWith(withContext, at)) {
    at = text.indexOf(withContext);
    if (at < 0 || text.includes(withContext, at + 1)) return undefined;
  }
  return { start: at + prefix.length, end: at + prefix.length + exact.length };
}
