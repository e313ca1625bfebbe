// Cuts generated text into scraps: from left to right, the longest passage that occurs on one page of the training
// text. A scrap shows where the words can be found; it does not prove which page the model drew them from.
import { getOrInsert } from "../chart-kit";

interface Scrap {
  /** The scrap's offset in the generated text. */
  readonly start: number;
  readonly length: number;
  /** The match in the training text. Missing for a word that smoothing produced, which occurs on no page. */
  readonly match?: {
    readonly page: number;
    readonly offset: number;
    /** How many of the words before the scrap also precede it on this page. */
    readonly overlap: number;
  };
}

/** The positions of every word in a training text. */
export class Concordance {
  readonly #positions = new Map<number, (readonly [page: number, offset: number])[]>();

  constructor(readonly pages: readonly Int32Array[]) {
    for (const [page, words] of pages.entries())
      for (const [offset, word] of words.entries()) getOrInsert(this.#positions, word, () => []).push([page, offset]);
  }

  /** Returns the word after each occurrence of `phrase`. */
  followers(phrase: readonly number[]): readonly number[] {
    return (this.#positions.get(phrase[0] ?? -1) ?? []).flatMap(([page, offset]) => {
      const words = this.pages[page] ?? [];
      return phrase.every((word, at) => words[offset + at] === word) ? (words[offset + phrase.length] ?? []) : [];
    });
  }

  /** Returns the longest match at `start`. Ties go to the larger `overlap`. */
  longestMatch(text: ArrayLike<number>, start: number): Scrap {
    let best: Scrap = { start, length: 1 };
    for (const [page, offset] of this.#positions.get(text[start] ?? -1) ?? []) {
      const words = this.pages[page] ?? [];
      let length = 1;
      let overlap = 0;
      while (start + length < text.length && words[offset + length] === text[start + length]) length++;
      if (length < best.length) continue;
      while (overlap < start && words[offset - overlap - 1] === text[start - overlap - 1]) overlap++;
      if (length > best.length || overlap > (best.match?.overlap ?? -1))
        best = { start, length, match: { page, offset, overlap } };
    }
    return best;
  }

  scraps(text: ArrayLike<number>): readonly Scrap[] {
    const scraps: Scrap[] = [];
    for (let start = 0; start < text.length;) {
      const scrap = this.longestMatch(text, start);
      scraps.push(scrap);
      start += scrap.length;
    }
    return scraps;
  }
}
