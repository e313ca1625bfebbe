// OCR often puts a space after every letter, as in "t h e s y s t e m". The word breaks are lost too, so they are
// restored from the words that the paper spells normally.

const spacedRun = /(?<!\p{L})[a-zA-Z](?: [a-zA-Z](?!\p{L}))+(?: (?=[.,;:]))?/gu;
/** With fewer spaced words, single letters are more likely to be variables or axis labels. */
const spacedWordsMin = 3;
const wordLengthMax = 20;
/** Relative to the cost of a known word. */
const unknownWordCost = 2;
const unknownLetterCost = 0.4;

/** Returns a function that repairs a text from this paper. It changes nothing if the paper is spaced normally. */
export function letterSpacingRepair(paper: string): (text: string) => string {
  const runs = paper.match(/\b(?:[a-z] ){5,}[a-z]\b/gi) ?? [];
  const vocabulary = new Set(
    runs.length < spacedWordsMin
      ? []
      : [
          "a",
          ...(paper
            .toLowerCase()
            .replaceAll("-\n", "")
            .match(/[a-z]{2,}/g) ?? []),
        ],
  );
  const wordsIn = (run: string): readonly string[] => segment(run.replaceAll(" ", ""), vocabulary);
  const isKnown = (word: string): boolean => vocabulary.has(word.toLowerCase());
  const spaced = runs.filter((run) => wordsIn(run).some((word) => word.length > 4 && isKnown(word)));
  if (spaced.length < spacedWordsMin) return (text) => text;
  return (text) =>
    text.replaceAll(spacedRun, (run) => (run.length > 6 || wordsIn(run).every(isKnown) ? wordsIn(run).join(" ") : run));
}

/** Word segmentation by dynamic programming: the fewest words, with as few letters as possible in unknown ones. */
function segment(letters: string, vocabulary: ReadonlySet<string>): readonly string[] {
  const best = [{ cost: 0, start: 0 }];
  for (let end = 1; end <= letters.length; end++)
    for (let start = Math.max(0, end - wordLengthMax); start < end; start++) {
      const isKnown = vocabulary.has(letters.slice(start, end).toLowerCase());
      const cost = (best[start]?.cost ?? 0) + (isKnown ? 1 : unknownWordCost + unknownLetterCost * (end - start));
      if (cost < (best[end]?.cost ?? Infinity)) best[end] = { cost, start };
    }
  const words: string[] = [];
  for (let end = letters.length; end > 0; end = best[end]?.start ?? 0)
    words.unshift(letters.slice(best[end]?.start, end));
  return words;
}
