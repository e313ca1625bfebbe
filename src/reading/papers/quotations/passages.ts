// Maps between quotations and spans of a paper's text. A figure, a footnote or a publisher's stamp may interrupt a
// sentence, and a passage that runs around it omits its words.
import { getOrInsert } from "#base/maps";
import { collapseWhitespace } from "#base/text";
import { quoteOf } from "../../anchors/anchors";
import { type SearchableText, searchableText, type TextSpan, expandToWords } from "../../anchors/searchable-text";
import { findIgnoringSpacing, type CompactText, compactText } from "../../anchors/match-ignoring-spacing";
import type { Quote } from "../../model/note";
import { type PaperFloat, findFloats } from "../structure/floats";
import { findFooterLines, findFootnotes } from "../structure/footnotes";
import { correctedText, type PageFormulas } from "../formulas/formulas";
import { continuesWord, dominantTextStyle, isNextLine, linesByPage, type PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";
import { findStamps } from "../text/stamps";

/** The part of a passage that lies in one text piece, as offsets into the piece's text. */
export interface PieceSpan {
  readonly page: number;
  readonly piece: number;
  readonly from: number;
  readonly to: number;
}

export class PassageFinder {
  readonly searched: SearchableText;
  readonly floats: readonly PaperFloat[];
  /** Filled in on demand, because the glyphs are expensive to read. */
  readonly formulas = new Map<number, PageFormulas>();
  /** The "inserts": the spans of text that are not running text, in order. */
  readonly #inserts: readonly TextSpan[];
  /** The text with its inserts blanked out, so that both have the same offsets. */
  readonly bodyText: string;
  #searchedRunning: SearchableText | undefined;
  readonly #compactCache = new Map<string, CompactText>();

  /** `feet` are the lines under the columns of running text. */
  constructor(
    readonly paper: PaperText,
    feet = [...findFootnotes(paper.lines), ...findFooterLines(paper.lines)],
  ) {
    this.searched = searchableText(paper.text);
    this.floats = findFloats(paper.lines);
    this.#inserts = merged([...insertsOf(paper, this.floats), ...columnBreaksOf(paper, this.floats, feet)]);
    const parts = this.#inserts.map(
      ({ start, end }, index) => paper.text.slice(this.#inserts[index - 1]?.end ?? 0, start) + " ".repeat(end - start),
    );
    this.bodyText = parts.join("") + paper.text.slice(this.#inserts.at(-1)?.end ?? 0);
  }

  /** Returns the quotation of a span, with enough context to find it again. */
  quote(span: TextSpan): Quote {
    if (this.parts(span).length === 1) return quoteOf(this.searched, span);
    return quoteOf((this.#searchedRunning ??= searchableText(this.bodyText)), span);
  }

  /** Returns a span's text on one line. */
  plainText(span: TextSpan): string {
    const parts = this.parts(span).map((part) => correctedText(this.paper.text, part, this.formulas));
    // A word may be hyphenated at the end of a page, or before a figure.
    const joined = parts.join("\n").replaceAll(/(\p{L}+)-\s*\n\s*(\p{Ll}+)/gu, (whole, head: string, tail: string) => {
      if (this.paper.lines[0]?.isInArticle && !continuesWord(`${head}-`, tail)) return whole;
      return this.paper.isCompound(`${head}-`, tail) ? `${head}-${tail}` : head + tail;
    });
    return collapseWhitespace(this.paper.repair(joined));
  }

  /** Finds a quotation that starts on the given page. Fast, because it allows no edits and reads only two pages. */
  findOnPage(quote: Quote, page: number): TextSpan | undefined {
    const { text, pages } = this.paper;
    const start = pages[page - 1];
    const end = pages[page] ?? text.length;
    if (start === undefined) return undefined;
    if (quote.start >= start && quote.start < end && isUnmoved(text, quote))
      return { start: quote.start, end: quote.start + quote.exact.length };
    const hasContext = quote.prefix + quote.suffix !== "";
    const found = this.#findBetween(start, pages[page + 1] ?? text.length, quote, !hasContext);
    return found && found.start < end ? found : undefined;
  }

  /** Finds a quotation on any page, allowing no edits. */
  findAnywhere(quote: Quote): TextSpan | undefined {
    return this.#findBetween(0, this.paper.text.length, quote, false);
  }

  /** Returns the non-empty parts of pieces that a span covers, in order. */
  piecesOf(span: TextSpan, parts = this.parts(span)): readonly PieceSpan[] {
    return parts.flatMap(({ start, end }) => {
      const first = this.paper.characterAt(start);
      const last = this.paper.characterAt(end - 1);
      if (!first || !last) return [];
      const found: PieceSpan[] = [];
      for (let page = first.page; page <= last.page; page++) {
        for (let piece = page === first.page ? first.piece : 0; page < last.page || piece <= last.piece; piece++) {
          const length = this.paper.pieceOf({ page, piece })?.text.length;
          if (length === undefined) break;
          const from = page === first.page && piece === first.piece ? first.offset : 0;
          const to = page === last.page && piece === last.piece ? Math.min(last.offset + 1, length) : length;
          if (to > from) found.push({ page, piece, from, to });
        }
      }
      return found;
    });
  }

  /** Splits a span around the inserts that interrupt it. A span that starts or ends in an insert stays whole. */
  parts({ start, end }: TextSpan): readonly TextSpan[] {
    const inside = this.#inserts.filter((insert) => insert.end > start && insert.start < end);
    if (inside.some((insert) => insert.start <= start || insert.end >= end)) return [{ start, end }];
    return [start, ...inside.map((insert) => insert.end)].map((from, index) => ({
      start: from,
      end: inside[index]?.start ?? end,
    }));
  }

  #findBetween(start: number, end: number, quote: Quote, acceptsFirst: boolean): TextSpan | undefined {
    const texts = this.#inserts.length === 0 ? [this.paper.text] : [this.paper.text, this.bodyText];
    for (const [index, text] of texts.entries()) {
      const key = `${index} ${start} ${end}`;
      const compacted = getOrInsert(this.#compactCache, key, () => compactText(text.slice(start, end)));
      const found = findIgnoringSpacing(compacted, quote, acceptsFirst);
      if (found) return expandToWords(text, { start: start + found.start, end: start + found.end });
    }
    return undefined;
  }
}

/** Stored quotations have spaces where the paper has line breaks. */
function isUnmoved(text: string, { exact, prefix, suffix, start }: Quote): boolean {
  const unbroken = (words: string): string => words.replaceAll("\n", " ");
  const surrounding = text.slice(start - prefix.length, start + exact.length + suffix.length);
  return prefix + suffix !== "" && unbroken(surrounding) === unbroken(prefix + exact + suffix);
}

/**
 * Finds the text of each figure and table. Their areas are only estimates, so only labels that adjoin the caption in
 * content order are included.
 */
function insertsOf(paper: PaperText, floats: readonly PaperFloat[]): readonly TextSpan[] {
  const pages = linesByPage(paper.lines);
  const inserts: TextSpan[] = [];
  for (const { line, captionLines, labels, box } of floats) {
    const page = pages.get(line.page) ?? [];
    const isSymbol = ({ text, left, top }: PaperLine): boolean =>
      !/\p{L}{2}/u.test(text) && left >= box.left && left <= box.right && top <= box.top && top >= box.bottom;
    const isLabel = (other: PaperLine | undefined): boolean =>
      other !== undefined && (labels.includes(other) || isSymbol(other));
    let first = page.indexOf(line);
    let last = first + captionLines.length - 1;
    while (isLabel(page[first - 1])) first--;
    while (isLabel(page[last + 1])) last++;
    const offsetOf = (piece = 0, offset = 0): number => paper.offsetOf({ page: line.page, piece, offset });
    const start = offsetOf(page[first]?.pieces[0]);
    const end = offsetOf(page[last]?.pieces[1], Infinity);
    const from = Math.max(start, inserts.at(-1)?.end ?? 0);
    if (end > from) inserts.push({ start: from, end });
  }
  return inserts;
}

/** Finds the small print and stamps between the end of one column of running text and the start of the next. */
function columnBreaksOf(
  paper: PaperText,
  floats: readonly PaperFloat[],
  feet: readonly PaperLine[],
): readonly TextSpan[] {
  const { lines } = paper;
  const outside = new Set([...findStamps(lines), ...feet]);
  const heightMin = 0.92 * dominantTextStyle(lines).height;
  const inFloats = new Set(floats.flatMap(({ captionLines, labels }) => [...captionLines, ...labels]));
  const running: PaperLine[] = [];
  for (const line of lines) {
    const isText = line.height >= heightMin || isNextLine(running.at(-1), line);
    if (isText && !line.isInMargin && !outside.has(line) && !inFloats.has(line)) running.push(line);
  }
  return running.flatMap((line, index) => {
    const last = running[index - 1];
    if (!last || line.page > last.page + 1 || (line.page === last.page && line.top < last.top + last.height)) return [];
    const start = paper.offsetOf({ page: last.page, piece: last.pieces[1], offset: Infinity });
    const end = paper.offsetOf({ page: line.page, piece: line.pieces[0], offset: 0 });
    return paper.text.slice(start, end).trim() === "" ? [] : [{ start, end }];
  });
}

/** Sorts spans, and joins those that overlap. */
function merged(spans: readonly TextSpan[]): readonly TextSpan[] {
  const joined: TextSpan[] = [];
  for (const span of spans.toSorted((one, other) => one.start - other.start)) {
    const last = joined.at(-1);
    if (last && span.start < last.end) joined.splice(-1, 1, { start: last.start, end: Math.max(last.end, span.end) });
    else joined.push(span);
  }
  return joined;
}
