// Finds the sentence in which a paper defines or introduces a term that the reader has selected.
import { readSentences, type Sentence } from "../ideas/sentences";
import { findAcronyms } from "../papers/references/acronyms";
import { readBody } from "../papers/structure/body";
import { piecesOfLine } from "../papers/structure/excerpt";
import { dominantTextStyle } from "../papers/text/lines";
import type { PaperText } from "../papers/text/paper-text";
import { lineAt } from "../papers/text/prose";
import { definitionEvidence, evidenceMin, termPattern } from "./defining-words";

export interface Definition {
  /** One sentence, or two if it cannot stand alone. */
  readonly text: string;
  /** The index of the line that holds the term. */
  readonly line: number;
  /** Unset if nothing marks any sentence as a definition, so that this is only the first use. */
  readonly isMarked: boolean;
}

export function findDefinition(paper: PaperText, selection: string): Definition | undefined {
  const term = termPattern(selection);
  if (!term) return undefined;
  const body = readBody(paper);
  const uses = readSentences(paper).flatMap((sentence) =>
    [...sentence.text.matchAll(term)].map(({ 0: words, index }) => ({
      sentence,
      words,
      index,
      line: body.indexAt(sentence.paragraph, sentence.offset + index),
      isEmphasised: isEmphasised(paper, sentence, index, words),
    })),
  );
  // The name of a function may be in another font wherever it occurs.
  const emphasis = uses.filter((use) => use.isEmphasised).length <= Math.max(2, uses.length / 2) ? 2.5 : 0;
  const acronym = findAcronyms(paper).find(({ letters }) => letters === selection.trim().replace(/s$/, ""));
  const first = uses.find(({ sentence }) => sentence.zone === "body") ?? uses[0];
  const scored = uses.map((use, at) => {
    const [left, right] = [
      use.sentence.text.slice(0, use.index),
      use.sentence.text.slice(use.index + use.words.length),
    ];
    const marks =
      definitionEvidence(left, right) +
      (use.isEmphasised ? emphasis : /["“‘]$/.test(left) && /^[.,]?["”’]/.test(right) ? 2 : 0) +
      (use.line === acronym?.line || /^ \([A-Z]{2,6}s?\)/.test(right) ? 3 : 0);
    // A paper defines a term when it first needs it.
    const earliness = use === first ? 1 : at < 4 ? 0.5 : at < 12 ? 0 : -1;
    return { ...use, score: marks + earliness - Number(use.sentence.zone === "related") };
  });
  const [best] = scored.toSorted((one, other) => other.score - one.score);
  const isMarked = best !== undefined && best.score >= evidenceMin;
  const chosen = isMarked ? best : first;
  return (
    chosen && { text: inContext(readSentences(paper), chosen.sentence, chosen.words), line: chosen.line, isMarked }
  );
}

/** A run-in heading is explained by the sentence after it, and "These are called…" by the one before. */
function inContext(all: readonly Sentence[], sentence: Sentence, term: string): string {
  const at = all.indexOf(sentence);
  if (sentence.text.length <= term.length + 8) return `${sentence.text} ${all[at + 1]?.text ?? ""}`.trim();
  const pointsBack =
    /^(?:This|These|Those|Such|It|They|Otherwise|We (?:\w+ )?(?:call|term|refer to) (?:this|these|it|them|such))\b/;
  return pointsBack.test(sentence.text) && sentence.offset > 0
    ? `${all[at - 1]?.text} ${sentence.text}`
    : sentence.text;
}

/** A PDF does not say which font is italic, so any short stretch in another font than the text's counts. */
function isEmphasised(paper: PaperText, { paragraph, offset }: Sentence, index: number, words: string): boolean {
  const line = lineAt(paragraph, offset + index);
  const { font } = dominantTextStyle(paper.lines);
  const sought = words.toLowerCase();
  return (line ? piecesOfLine(paper, line) : []).some((piece) => {
    const text = piece.text
      .normalize("NFKC")
      .toLowerCase()
      .replaceAll(/^\W+|\W+$/g, "");
    const holdsTerm = text.includes(sought)
      ? text.length <= sought.length + 8
      : text.length > 2 && sought.startsWith(text);
    return piece.font !== font && holdsTerm;
  });
}
