// Finds the quotations in a guide, and looks them up in a paper. Only letters and digits are compared, because
// extraction garbles spacing, hyphens and punctuation.
import { indexesOf } from "#base/text";

export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Fewer words in quotation marks are usually a term or a value. */
const wordsMin = 4;
/** The most letters that an ellipsis may omit, or that a figure or footnote may put in the middle of a sentence. */
const gapMax = 4000;
/** The fewest letters of such a figure or footnote. */
const interruptionMin = 20;

/** A single mark opens or closes a quotation only at the edge of a word, because elsewhere it is an apostrophe. */
const quotedPattern = /“[^“”]*”|"[^"]*"|(?:(?<!\p{L})‘|(?<![^\s(*'])'(?=[\p{L}[…])).*?['’](?!['\p{L}])/gu;

/** Returns the spans of a passage's quotations. A bold one is a misunderstanding, which the guide then corrects. */
export function findQuotations(text: string): readonly Span[] {
  const marked = [...text.matchAll(quotedPattern)]
    .filter(({ index }) => text.slice(Math.max(0, index - 2), index) !== "**")
    .map(({ 0: quoted, index }) => ({ start: index + 1, end: index + quoted.length - 1 }));
  const isBlock = /^> *[^\s[“"]/.test(text);
  const attribution = text.search(/\((?:§|pp?\.|Fig|Table)[^()]*\)\W*$| [—–] [^—–]*$|$/);
  return (isBlock ? [{ start: 1, end: attribution }] : marked).filter(
    ({ start, end }) => (text.slice(start, end).match(/\p{L}+/gu)?.length ?? 0) >= wordsMin,
  );
}

export const lettersOf = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[^\p{Ll}\p{Lo}\p{N}]/gu, "");

const omissionPattern = /…|\. ?\. ?\.|\[[^\]]*\]/g;
export const negationPattern = /\b(?:not?|cannot|never|neither|nor|none|without)\b|\p{L}+n['’]t\b/iu;

interface Occurrence {
  readonly offset: number;
  /** A negation that the quotation omits or replaces, which may reverse the paper's meaning. */
  readonly hiddenNegation: string | undefined;
}

/** A stretch of a quotation that must appear in the paper. */
interface Part {
  readonly letters: string;
  /** The ellipses and brackets that precede it. */
  readonly before: string;
  /** Set where a bracket changes part of a word, as in "[T]he" and "run[s]". */
  readonly startsInWord: boolean;
  readonly endsInWord: boolean;
}

function partsOf(quotation: string): readonly Part[] {
  const pieces = quotation.split(new RegExp(`((?:(?:${omissionPattern.source})[^\\p{L}\\p{N}[]*)+)`, "u"));
  return pieces.flatMap((text, at) => {
    const letters = lettersOf(text);
    const before = pieces[at - 1] ?? "";
    const after = pieces[at + 1] ?? "";
    const startsInWord = before.endsWith("]");
    const endsInWord = after.startsWith("[") && /\p{L}$/u.test(text);
    return at % 2 === 1 || letters === "" ? [] : [{ letters, before, startsInWord, endsInWord }];
  });
}

/** Only the part of an omission that belongs to the next quoted sentence can negate it. */
function hiddenNegation(mark: string | undefined, omitted: string): string | undefined {
  const governing = omitted.split(/[.?!]\s+(?=\p{Lu}|$)/u).at(-1) ?? "";
  return negationPattern.test(mark ?? "") ? undefined : negationPattern.exec(governing)?.[0];
}

export class QuotationFinder {
  readonly #text: string;
  readonly #letters: string;
  /** The offset in the paper's text of the word that each letter belongs to. */
  readonly #offsets: number[] = [];
  readonly #lineStarts = new Set<number>();

  constructor(text: string) {
    this.#text = text;
    const words: string[] = [];
    // Quotations usually omit citations such as "[12]".
    for (const { 0: word, index } of text.matchAll(/\[[\d,\s–-]+\]|\p{L}+|\p{N}+|\n/gu)) {
      if (word === "\n") this.#lineStarts.add(this.#offsets.length);
      const letters = word.startsWith("[") ? "" : lettersOf(word);
      words.push(letters);
      for (let count = letters.length; count > 0; count--) this.#offsets.push(index);
    }
    this.#letters = words.join("");
  }

  /** Returns the offset of each occurrence of a phrase, which may start or end within a word. */
  find(phrase: string): readonly number[] {
    const letters = lettersOf(phrase.replaceAll(omissionPattern, ""));
    return letters === "" ? [] : this.#matches(letters).map(({ start }) => this.#offsets[start] ?? 0);
  }

  /** Returns each occurrence of a quotation, which may omit words with "…", and change them in brackets. */
  occurrencesOf(quotation: string): readonly Occurrence[] {
    const [first, ...others] = partsOf(quotation).map((part) => ({
      ...part,
      matches: this.#matches(part.letters).filter(
        ({ start, end }) =>
          (part.startsInWord || this.#isBoundary(start)) && (part.endsInWord || this.#isBoundary(end)),
      ),
    }));
    return (first?.matches ?? []).flatMap((match) => {
      const hidden = [hiddenNegation(first?.before, this.#wordsBefore(match, first?.before))];
      let last = match;
      for (const { matches, before } of others) {
        const next = matches.find(({ start }) => start >= last.end && start - last.end <= gapMax);
        if (!next) return [];
        hidden.push(hiddenNegation(before, this.#textBetween(last.end, next.start)));
        last = next;
      }
      return [{ offset: this.#offsets[match.start] ?? 0, hiddenNegation: hidden.find(Boolean) }];
    });
  }

  #isBoundary(at: number): boolean {
    return this.#offsets[at] !== this.#offsets[at - 1];
  }

  /** Returns the words that hold these letters, with the word before them if an apostrophe joins the two. */
  #textBetween(start: number, end: number): string {
    const from = this.#offsets[start] ?? 0;
    const joined = /\p{L}+['’]$/u.exec(this.#text.slice(Math.max(0, from - 12), from))?.[0] ?? "";
    return start === end ? "" : joined + this.#text.slice(from, this.#offsets[end]);
  }

  /** Returns the word that a leading bracket replaces. A leading ellipsis replaces nothing in particular. */
  #wordsBefore({ start }: Span, mark = ""): string {
    const end = this.#offsets[start] ?? 0;
    return mark.includes("[") ? (/\S+\s*$/.exec(this.#text.slice(Math.max(0, end - 20), end))?.[0] ?? "") : "";
  }

  #matches(part: string): readonly Span[] {
    const whole = indexesOf(this.#letters, part).map((start) => ({ start, end: start + part.length }));
    if (whole.length > 0) return whole;
    // The sentence may break off at the end of one line, and resume at the start of a later one.
    for (let cut = 1; cut < part.length; cut++) {
      const heads = indexesOf(this.#letters, part.slice(0, cut));
      if (heads.length === 0) break;
      const tails = indexesOf(this.#letters, part.slice(cut)).filter((at) => this.#lineStarts.has(at));
      for (const start of heads.filter((at) => this.#lineStarts.has(at + cut))) {
        const tail = tails.find((at) => at - start - cut >= interruptionMin && at - start <= gapMax);
        if (tail !== undefined) return [{ start, end: tail + part.length - cut }];
      }
    }
    return [];
  }
}
