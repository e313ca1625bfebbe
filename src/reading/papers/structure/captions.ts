// Finds the captions of figures and tables, and the statements of theorems and the like.
import { dominantTextStyle, isNextLine, type PaperLine } from "../text/lines";
import { parsePaperLocation } from "../references/location";

export interface Caption {
  /** The kind of caption: "figure", "table", "theorem" and so on. */
  readonly of: string;
  /** In Arabic numerals. */
  readonly number: string;
  /** The caption's first line. */
  readonly line: PaperLine;
}

const captionLabelPattern =
  /^\p{L}+\.?\s?(?:\d{1,3}|\b[A-H](?=\.\d)|[IVX]{1,6}\b)(?:\.\d{1,2}|-\d{1,2}\b)?\s*(.?)(.?)/u;

/** A row of a table may be headed "Table". */
const rowOfNumbers = /^\p{L}+(?:\s+\d+(?:[.,]\d+)*%?){3,}\s*$/u;

/** OCR takes a bold "i" for an "l". */
const misreadFigure = /^Flg/;

/** Removes "Figure 3:" from the start of a caption. */
export const withoutLabel = (text: string): string =>
  text.replace(/^\p{L}+\.?\s?(?:\d{1,3}|\b[A-H](?=\.\d)|[IVX]{1,6}\b)(?:\.\d{1,2}|-\d{1,2}\b)?[\s.:—–|-]*/u, "");

/** Returns the best candidate for each label, in document order. A sentence may also put "Figure 3" first on a line. */
export function findCaptions(lines: readonly PaperLine[]): readonly Caption[] {
  const body = dominantTextStyle(lines);
  const best = new Map<string, Caption & { readonly score: number; readonly index: number }>();
  lines.forEach((line, index) => {
    const [label = "", next, afterNext = ""] = captionLabelPattern.exec(line.text) ?? [];
    const location = next === undefined ? undefined : parsePaperLocation(line.text.replace(misreadFigure, "Fig"));
    if (next === undefined || location?.kind !== "caption" || rowOfNumbers.test(line.text)) return;
    const previous = lines[index - 1];
    const continuesSentence =
      isNextLine(previous, line) && previous?.font === line.font && /[\p{Ll},(]$/u.test(previous.text);
    const isSeparator = next === "" || (/[.:—–|]/.test(next) && !/[\d)a-z]/.test(afterNext));
    const isStyled = line.font !== body.font || Math.abs(line.height - body.height) > 0.03 * body.height;
    // "Figure 5(a) shows" starts a sentence, whereas an algorithm may have a lower-case name.
    const isSubject =
      location.of === "algorithm" && line.font !== body.font
        ? false
        : /[\p{Ll},);]/u.test(next) || /^[(.]\p{Ll}\b/u.test(line.text.slice(label.length - 2));
    const score =
      (isSeparator ? (next === ":" ? 2.5 : 2) : isSubject ? -2 : 1) +
      (isStyled ? 1 : 0) -
      (continuesSentence ? 2 : 0) -
      // An entry in a list of figures ends in a dotted leader.
      (/(\.\s?){4}/.test(line.text) ? 4 : 0);
    const key = `${location.of} ${location.number}`;
    if (score > (best.get(key)?.score ?? 0))
      best.set(key, { of: location.of, number: location.number, line, score, index });
  });
  return [...best.values()].toSorted((one, other) => one.index - other.index);
}
