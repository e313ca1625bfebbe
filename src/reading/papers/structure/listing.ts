// Recognises a tall listing among a paper's figures, and finds the part of it that the text names.
import type { PaperFloat } from "./floats";
import { joinLines, type PaperLine } from "../text/lines";

/** A chart's labels are short, so a figure with many long lines holds code or a protocol's rules. */
const listingMin = { lines: 15, meanLength: 20, height: 280 };

export function isTallListing({ of, content, box }: PaperFloat): boolean {
  const length = content.reduce((total, { text }) => total + text.length, 0);
  const isText = of !== "figure" || length >= listingMin.meanLength * content.length;
  return of !== "table" && isText && content.length >= listingMin.lines && box.top - box.bottom >= listingMin.height;
}

/** The lines on each side of a mention that are searched for a function's name. */
const reach = 2;

/**
 * Returns how far below the listing's first line, in PDF units, the part lies that the text names. `citing` is the
 * index of the line that refers to the listing.
 */
export function offsetOfNamedPart({ name, content }: PaperFloat, lines: readonly PaperLine[], citing: number): number {
  const nearby = lines.slice(Math.max(citing - reach, 0), citing + reach + 1).filter((line) => !content.includes(line));
  const text = joinLines(nearby).toLowerCase().replaceAll("-", "");
  const mention = Math.max(text.indexOf(name.toLowerCase()), 0);
  const margin = Math.min(...content.map(({ left }) => left));
  const named = content.flatMap((line) => {
    const words = headWords(line, margin)?.toLowerCase();
    const at = words === undefined ? -1 : text.indexOf(words);
    return at < 0 ? [] : [{ line, words, distance: Math.abs(at - mention) }];
  });
  const [nearest] = named.toSorted((one, other) => one.distance - other.distance);
  // A function's calls are indented further than its definition.
  const [definition] = named
    .filter(({ words }) => words === nearest?.words)
    .toSorted((one, other) => one.line.left - other.line.left);
  return definition ? Math.max(...content.map(({ top }) => top)) - definition.line.top : 0;
}

/** Returns the function that a line names or, if the line is a heading at the margin, its first two words. */
const headWords = ({ text, left }: PaperLine, margin: number): string | undefined =>
  /\p{L}+(?:\p{Lu}|_)\w+(?= ?\()|\p{Lu}\p{L}{4,}(?=\()/u.exec(text)?.[0] ??
  (left - margin < 1 ? /^\p{L}+ \p{L}{3,}/u.exec(text)?.[0] : undefined);
