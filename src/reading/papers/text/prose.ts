// Reassembles a paper's lines into paragraphs and sentences that can be quoted.
import { bisect } from "#base/binary-search";
import { isNextLine, type PaperLine } from "./lines";

export interface Paragraph {
  readonly lines: readonly PaperLine[];
  readonly text: string;
  /** The offset in `text` at which each line starts. */
  readonly offsets: readonly number[];
}

/** Whether the hyphen that ends one line belongs to the word that continues on the next. */
export type CompoundTest = (text: string, next: string) => boolean;

export const listMarker = /^(?:[•◦▪■●∙·⋆∗*–—\uf0b7\uf0a7] ?|- |\(?(?:C?\d|[a-f]|i{1,3}|iv|vi?)\) |\d\. )/u;
export const endsSentence = (text: string): boolean => /[.:?!][”’")\d]?$/.test(text);

export function paragraphsOf(lines: readonly PaperLine[], isCompound: CompoundTest): readonly Paragraph[] {
  const groups: PaperLine[][] = [];
  lines.forEach((line, index) => {
    const group = groups.at(-1);
    if (group && !startsParagraph(group, line, lines[index + 1])) group.push(line);
    else groups.push([line]);
  });
  return groups.map((group) => joinParagraph(group, isCompound));
}

function startsParagraph(before: readonly PaperLine[], line: PaperLine, next: PaperLine | undefined): boolean {
  const last = before.at(-1) ?? line;
  const secondLast = before.at(-2);
  const isBelow = last.page === line.page && last.top > line.top && line.left < last.right;
  const isShort = last.right < (secondLast ?? (isBelow ? line : last)).right - 2 * last.height;
  const isItem = listMarker.test(line.text);
  if (isItem && (/^[^\w(–—-]/.test(line.text) || isShort)) return true;
  if (!endsSentence(last.text) || (/^\p{Ll}/u.test(line.text) && !isItem)) return false;
  if (isShort && line.text.search(/ |$/) * 0.5 * line.height < (secondLast ?? line).right - last.right) return true;
  const indent = line.height / 2;
  if (!isBelow) return isItem || (next !== undefined && isNextLine(line, next) && line.left > next.left + indent);
  return !isNextLine(last, line) || (secondLast !== undefined && Math.abs(line.left - last.left) > indent);
}

export function joinParagraph(lines: readonly PaperLine[], isCompound: CompoundTest): Paragraph {
  const offsets: number[] = [];
  let length = 0;
  const parts = lines.map(({ text }, index) => {
    const part = withLineEnd(text, lines[index + 1]?.text, isCompound);
    offsets.push(length);
    length += part.length;
    return part;
  });
  return { lines, text: parts.join(""), offsets };
}

function withLineEnd(text: string, next: string | undefined, isCompound: CompoundTest): string {
  if (next === undefined) return text;
  if (!/\S[-\u00ad\u2010–—]$/.test(text.slice(-2))) return `${text} `;
  const isBrokenWord = /^(?:\p{L}[^–—]\p{Ll}|\p{Lu}-\p{Lu}{2})/u.test(text.slice(-2) + next);
  // TeX breaks a compound such as "state-of-the-art" only at its own hyphens.
  const isChain = /-\p{L}+-$/u.test(text) || /^\p{L}+-\p{L}/u.test(next);
  return isBrokenWord && !isChain && !isCompound(text, next) ? text.slice(0, -1) : text;
}

export const lineAt = ({ lines, offsets }: Paragraph, offset: number): PaperLine | undefined =>
  lines[bisect(0, offsets.length, (at) => (offsets[at] ?? 0) > offset) - 1];

const sentenceBreak =
  / (?<=[.?!][”’")]? |\p{Ll}{2}\.\d )(?<!\b(?:al|e\.g|i\.e|a\.k\.a|w\.r\.t|viz|cf|vs|Figs?|Secs?|Sect|Eq|Alg|resp|\p{Lu})\. )(?=[“"(]?(?:\p{Lu}|\p{Ll}\p{Lu}))/u;

export const sentencesOf = (text: string): readonly string[] => text.split(sentenceBreak);

/** Returns the offset at which each sentence ends, in a text that may have long runs of spaces. */
export function sentenceEnds(text: string): readonly number[] {
  const words = [...text.matchAll(/\S+/g)];
  let count = 0;
  return sentencesOf(words.map(([word]) => word).join(" ")).map((sentence) => {
    const { 0: word = "", index = 0 } = words[(count += sentence.split(" ").length) - 1] ?? {};
    return index + word.length;
  });
}

export function sentenceAt(text: string, offset: number): string {
  let end = 0;
  return sentencesOf(text).find(({ length }) => (end += length + 1) > offset) ?? "";
}

/** Shortens a text to whole sentences, and marks the omission. The first sentence is always kept. */
export function leadingSentences(text: string, lengthMax: number): string {
  let end = 0;
  const all = sentencesOf(text);
  const kept = all.filter(({ length }, index) => (end += length + 1) <= lengthMax || index === 0);
  return kept.length === all.length ? text : `${kept.join(" ")} […]`;
}
