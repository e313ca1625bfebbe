// Finds the sentence that holds a phrase. It never guesses: a phrase that is missing or ambiguous has no sentence.
import { bisect } from "../../base/binary-search";
import { escapeRegExp } from "../../base/text";
import { QuotationFinder } from "../guide-check/quotations";
import type { TextSpan } from "../notes/searchable-text";
import { isNextLine, type PaperLine } from "./lines";
import type { PaperText } from "./paper-text";
import type { PassageFinder } from "./passages";
import { endsSentence, listMarker, sentencesOf } from "./prose";

export interface FoundSentence {
  /** One span for each line. Whatever interrupts the sentence, such as a footnote or a figure, is not included. */
  readonly spans: readonly TextSpan[];
  readonly firstLine: PaperLine;
}

interface PlacedLine extends TextSpan {
  readonly line: PaperLine;
}

/** How many lines a sentence may extend on either side of its phrase. */
const reach = 8;
/** Anything longer is probably a table or pseudocode. A list item may lack its full stop, but is short. */
const lengthMax = { finished: 420, unfinished: 200 };
/** The share by which the lines of one paragraph may differ in size. */
const sizeTolerance = 0.12;

export class SentenceFinder {
  readonly #paper: PaperText;
  readonly #quotations: QuotationFinder;
  readonly #lines: readonly PlacedLine[];
  readonly #inFloats: ReadonlySet<PaperLine>;

  constructor({ paper, floats }: PassageFinder) {
    this.#paper = paper;
    this.#quotations = new QuotationFinder(paper.text);
    this.#inFloats = new Set(floats.flatMap(({ captionLines, labels }) => [...captionLines, ...labels]));
    const lines = paper.lines.filter(({ isInMargin }) => !isInMargin);
    const startOf = ({ page, pieces: [piece] }: PaperLine): number => paper.offsetOf({ page, piece, offset: 0 });
    this.#lines = lines.map((line, index) => {
      const next = lines[index + 1];
      return { line, start: startOf(line), end: next ? startOf(next) : paper.text.length };
    });
  }

  /** With `clause`, returns only the part of the sentence from those words to the next punctuation, if it has them. */
  find(phrase: string, clause?: string): FoundSentence | undefined {
    const [offset, ...others] = this.#quotations.find(phrase);
    if (offset === undefined || others.length > 0) return undefined;
    const lines = this.#paragraphAround(offset);
    const text = lines.map(({ start, end }) => this.#paper.text.slice(start, end).replaceAll("\n", " ")).join("");
    const starts = lines.map((_, index) => lines.slice(0, index).reduce((sum, { start, end }) => sum + end - start, 0));
    const index = lines.findLastIndex(({ start }) => start <= offset);
    const at = (starts[index] ?? 0) + offset - (lines[index]?.start ?? 0);
    const whole = sentenceSpan(text, at, at + phrase.length);
    const sentence = clause === undefined ? whole : clauseSpan(text, whole, clause);
    const parts = lines.flatMap(({ line, start, end }, each) => {
      const shift = start - (starts[each] ?? 0);
      const span = { start: Math.max(start, sentence.start + shift), end: Math.min(end, sentence.end + shift) };
      return this.#paper.text.slice(span.start, span.end).trim() === "" ? [] : [{ line, span }];
    });
    return parts[0] && { firstLine: parts[0].line, spans: parts.map(({ span }) => span) };
  }

  /** Returns the lines that run on from the one at an offset, in both directions. */
  #paragraphAround(offset: number): readonly PlacedLine[] {
    const all = this.#lines;
    const own = all[bisect(0, all.length, (at) => (all[at]?.start ?? 0) > offset) - 1];
    if (!own) return [];
    const isAlike = ({ line }: PlacedLine): boolean =>
      Math.abs(line.height - own.line.height) <= sizeTolerance * own.line.height &&
      this.#inFloats.has(line) === this.#inFloats.has(own.line);
    const alike = all.filter((each) => Math.abs(each.line.page - own.line.page) <= 2 && isAlike(each));
    const at = alike.indexOf(own);
    const isJoined = (index: number): boolean => runsOn(alike[index - 1]?.line, alike[index]?.line);
    let first = at;
    let last = at;
    while (first > at - reach && isJoined(first)) first--;
    while (last < at + reach && isJoined(last + 1)) last++;
    return alike.slice(first, last + 1);
  }
}

/** Whether `line` continues the paragraph of `previous`: on the same row, below it, or in the next column. */
function runsOn(previous: PaperLine | undefined, line: PaperLine | undefined): boolean {
  if (!previous || !line) return false;
  const { height } = line;
  const isSamePage = previous.page === line.page;
  if (isSamePage && Math.abs(previous.top - line.top) < height / 2)
    return Math.abs(line.left - previous.right) < 3 * height;
  const isShort = previous.right < line.right - 5 * height;
  const startsInLowerCase = /^\p{Ll}/u.test(line.text);
  if (listMarker.test(line.text) && (isShort || endsSentence(previous.text) || /^[^\w(]/.test(line.text))) return false;
  if (isNextLine(previous, line)) return !isShort || startsInLowerCase;
  return startsInLowerCase && !endsSentence(previous.text) && (!isSamePage || line.left > previous.right);
}

/** Returns the sentence that holds `start`, or just the words up to `end` if no sentence can be made out. */
function sentenceSpan(text: string, start: number, end: number): TextSpan {
  let from = 0;
  for (const sentence of sentencesOf(text)) {
    const { length } = sentence;
    const limit = lengthMax[endsSentence(sentence.trim()) ? "finished" : "unfinished"];
    if (from + length >= start && length <= limit) return { start: from, end: from + length };
    if (from + length >= start) break;
    from += length + 1;
  }
  return { start, end: end + Math.max(text.slice(end).search(/\s/), 0) };
}

function clauseSpan(text: string, sentence: TextSpan, opening: string): TextSpan {
  // Extraction may lose the spaces around a symbol.
  const pattern = new RegExp(`${opening.split(" ").map(escapeRegExp).join("\\s*")}[^,;.]*`);
  const found = pattern.exec(text.slice(sentence.start, sentence.end));
  if (!found) return sentence;
  const start = sentence.start + found.index;
  return { start, end: start + found[0].length };
}
