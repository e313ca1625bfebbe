// Finds the sentence that holds a phrase. It never guesses: a phrase that is missing or ambiguous has no sentence.
import { bisect } from "#base/binary-search";
import { escapeRegExp } from "#base/text";
import { QuotationFinder } from "./quotations";
import type { TextSpan } from "../../anchors/searchable-text";
import { isNextLine, type PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";
import type { PassageFinder } from "./passages";
import { endsSentence, listMarker, sentencesOf } from "../text/prose";

export interface FoundSentence {
  /** One span for each line. Whatever interrupts the sentence, such as a footnote or a figure, is not included. */
  readonly spans: readonly TextSpan[];
  readonly firstLine: PaperLine;
}

/** Narrows or extends a sentence to the words that matter. `RuleSentence` describes each bound. */
interface SentenceBounds {
  readonly clause?: string | undefined;
  readonly after?: string | undefined;
  readonly before?: string | undefined;
}

/** The text of some lines, with conversions between an index in it and an offset in the paper. */
interface JoinedLines {
  readonly text: string;
  readonly indexOf: (offset: number) => number;
  readonly offsetOf: (index: number) => number;
}

interface PlacedLine extends TextSpan {
  readonly line: PaperLine;
}

/** How many lines a sentence may extend on either side of its phrase. */
const reach = 8;
/** How far away the words of `after` and `before` may be, in characters. */
const boundReach = 1000;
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

  /** Returns undefined if the words of a bound are missing, because the whole sentence may say something else. */
  find(phrase: string, { clause, after, before }: SentenceBounds = {}): FoundSentence | undefined {
    const [offset, ...others] = this.#quotations.find(phrase);
    const own = offset === undefined || others.length > 0 ? undefined : this.#lineAt(offset);
    if (offset === undefined || !own) return undefined;
    const alike = this.#lines.filter(
      (each) => Math.abs(each.line.page - own.line.page) <= 2 && this.#isAlike(each, own),
    );
    const paragraph = this.#join(paragraphAround(own, alike));
    const at = paragraph.indexOf(offset);
    const whole = sentenceSpan(paragraph.text, at, at + phrase.length);
    const sentence = clause === undefined ? whole : clauseSpan(paragraph.text, whole, clause);
    if (!sentence) return undefined;
    const { text } = this.#paper;
    const start = after === undefined ? paragraph.offsetOf(sentence.start) : offsetAfter(text, after, offset);
    if (start === undefined) return undefined;
    const end = before === undefined ? paragraph.offsetOf(sentence.end) : offsetBefore(text, before, start);
    if (end === undefined) return undefined;
    const parts = this.#linesBetween(start, end, alike).flatMap(({ line, ...all }) => {
      const span = { start: Math.max(all.start, start), end: Math.min(all.end, end) };
      return text.slice(span.start, span.end).trim() === "" ? [] : [{ line, span }];
    });
    return parts[0] && { firstLine: parts[0].line, spans: parts.map(({ span }) => span) };
  }

  /** Finds exactly these words, provided that they occur only once. */
  findWords(words: string): TextSpan | undefined {
    const [found, ...others] = this.#paper.text.matchAll(new RegExp(patternOf(words), "g"));
    return found && others.length === 0 ? { start: found.index, end: found.index + found[0].length } : undefined;
  }

  #lineAt(offset: number): PlacedLine | undefined {
    const all = this.#lines;
    return all[bisect(0, all.length, (at) => (all[at]?.start ?? 0) > offset) - 1];
  }

  #isAlike({ line }: PlacedLine, { line: own }: PlacedLine): boolean {
    return (
      Math.abs(line.height - own.height) <= sizeTolerance * own.height &&
      this.#inFloats.has(line) === this.#inFloats.has(own)
    );
  }

  /** Within a column, all lines outside figures count, because a formula or a scanned line may differ in size. */
  #linesBetween(start: number, end: number, alike: readonly PlacedLine[]): readonly PlacedLine[] {
    const lines = this.#lines.filter((each) => each.end > start && each.start < end);
    const isOneColumn = lines.every(({ line }, index) => {
      const previous = lines[index - 1]?.line ?? line;
      return (
        previous.page === line.page && Math.abs(previous.top - line.top) < 3 * Math.max(line.height, previous.height)
      );
    });
    return lines.filter((each) => alike.includes(each) || (isOneColumn && !this.#inFloats.has(each.line)));
  }

  #join(lines: readonly PlacedLine[]): JoinedLines {
    const starts = lines.map((_, index) => lines.slice(0, index).reduce((sum, { start, end }) => sum + end - start, 0));
    const shiftOf = (index: number): number => (lines[index]?.start ?? 0) - (starts[index] ?? 0);
    return {
      text: lines.map(({ start, end }) => this.#paper.text.slice(start, end).replaceAll("\n", " ")).join(""),
      indexOf: (offset) => offset - shiftOf(lines.findLastIndex(({ start }) => start <= offset)),
      offsetOf: (index) => index + shiftOf(starts.findLastIndex((start) => start <= index)),
    };
  }
}

/** Returns the lines that run on from one line, in both directions. */
function paragraphAround(own: PlacedLine, alike: readonly PlacedLine[]): readonly PlacedLine[] {
  const at = alike.indexOf(own);
  const isJoined = (index: number): boolean => runsOn(alike[index - 1]?.line, alike[index]?.line);
  let first = at;
  let last = at;
  while (first > at - reach && isJoined(first)) first--;
  while (last < at + reach && isJoined(last + 1)) last++;
  return alike.slice(first, last + 1);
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

/** Extraction may lose the spaces around a symbol, and a scan may have spaces within a word. */
const patternOf = (words: string): string => (words.match(/\S/gu) ?? []).map(escapeRegExp).join("[\\s-]*");

function clauseSpan(text: string, sentence: TextSpan, opening: string): TextSpan | undefined {
  const found = new RegExp(`${patternOf(opening)}[^,;.]*`).exec(text.slice(sentence.start, sentence.end));
  if (!found) return undefined;
  const start = sentence.start + found.index;
  return { start, end: start + found[0].length };
}

/** Returns the offset that follows the occurrence of `words` nearest to `near`, and any punctuation that closes it. */
function offsetAfter(text: string, words: string, near: number): number | undefined {
  const from = Math.max(0, near - boundReach);
  const matches = text.slice(from, near + boundReach).matchAll(new RegExp(`${patternOf(words)}[.,;:)]*\\s*`, "g"));
  const ends = [...matches].map(({ 0: found, index }) => from + index + found.length);
  return ends.toSorted((one, other) => Math.abs(one - near) - Math.abs(other - near))[0];
}

/** Returns the offset at which the text before the next occurrence of `words` ends. */
function offsetBefore(text: string, words: string, from: number): number | undefined {
  const index = text.slice(from, from + boundReach).search(new RegExp(patternOf(words)));
  return index < 0 ? undefined : from + text.slice(from, from + index).trimEnd().length;
}
