// Finds every occurrence of a few words in a paper, with their exact extent. Only letters and digits are compared,
// because extraction garbles spacing, hyphens and punctuation.
import { uniqueBy } from "#base/maps";
import { indexesOf } from "#base/text";
import { lettersOf } from "../papers/quotations/quotations";
import type { TextSpan } from "../anchors/searchable-text";
import type { PassageFinder } from "../papers/quotations/passages";

export interface FragmentMatch extends TextSpan {
  /** One for each of the fragments that were looked up together. */
  readonly parts: readonly TextSpan[];
  /** Whether the match starts in the running text, as opposed to a figure or a footnote. */
  readonly isInBody: boolean;
}

interface Letters {
  readonly letters: string;
  /** The offset in the text of each letter. */
  readonly offsets: readonly number[];
}

interface IndexedText extends Letters {
  readonly text: string;
  readonly asScanned: string;
}

/** Editions number their references differently, so a citation such as "[12]" does not count. */
function lettersIn(text: string): Letters {
  const found: string[] = [];
  const offsets: number[] = [];
  for (const { 0: word, index } of text.matchAll(/\[[\d,\s–-]+\]|[A-Za-z\d]+|[\p{L}\p{N}]/gu)) {
    const letters = word.startsWith("[") ? "" : lettersOf(word);
    found.push(letters);
    for (let at = 0; at < letters.length; at++) offsets.push(index + Math.min(at, word.length - 1));
  }
  return { letters: found.join(""), offsets };
}

/** Merges the characters that text recognition confuses. */
const asScanned = (letters: string): string => letters.replaceAll(/[1i]/g, "l").replaceAll("0", "o");

function indexText(text: string): IndexedText {
  const letters = lettersIn(text);
  return { ...letters, text, asScanned: asScanned(letters.letters) };
}

export class FragmentFinder {
  readonly #bodyText: string;
  /** The whole text, and the running text alone, in which a sentence continues after a figure or a footnote. */
  readonly #texts: readonly IndexedText[];

  constructor({ paper, bodyText }: PassageFinder) {
    this.#bodyText = bodyText;
    this.#texts = [...new Set([paper.text, bodyText])].map(indexText);
  }

  /** Finds fragments that follow each other directly. Loose matches count only if there is no better one. */
  find(fragments: readonly string[]): readonly FragmentMatch[] {
    const parts = fragments.map((words) => lettersIn(words).letters);
    const wanted = parts.join("");
    if (wanted === "") return [];
    const exact = this.#matches(parts, ({ letters }) => indexesOf(letters, wanted));
    const all = exact.length > 0 ? exact : this.#matches(parts, (text) => indexesOf(text.asScanned, asScanned(wanted)));
    const whole = all.filter(({ isWholeWords }) => isWholeWords);
    return whole.length > 0 ? whole : all;
  }

  #matches(parts: readonly string[], startsIn: (text: IndexedText) => readonly number[]) {
    const matches = this.#texts.flatMap((indexed) =>
      startsIn(indexed).map((first) => {
        const { text, offsets } = indexed;
        let next = first;
        const spans = parts.map(({ length }) => ({
          start: offsets[next] ?? text.length,
          end: (offsets[(next += length) - 1] ?? 0) + 1,
        }));
        const start = offsets[first] ?? 0;
        const end = spans.at(-1)?.end ?? start;
        const isWholeWords = !/\p{L}/u.test(text.charAt(start - 1) + text.charAt(end));
        return { start, end, parts: spans, isWholeWords, isInBody: this.#bodyText[start] !== " " };
      }),
    );
    return uniqueBy(matches, ({ start }) => start).toSorted((one, other) => one.start - other.start);
  }
}
