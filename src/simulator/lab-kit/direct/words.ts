// Compares the words and amounts in a script with the simulator's own. Signs, brackets and operators count as words.

/** A number keeps its sign and its decimals, so that “1” is found neither in “-1” nor in “1.2”. */
const wordPattern = /(?:(?<![\p{L}\p{N}])-)?\d+(?:\.\d+)*(?![\p{L}\p{N}])|[\p{L}\p{N}]+|[^\s,.;:()=_"'`“”‘’]/gu;

export const wordsOf = (text: string): readonly string[] =>
  text.toLowerCase().replaceAll("−", "-").match(wordPattern) ?? [];

export const hasSameWords = (one: string, other: string): boolean =>
  wordsOf(one).join(" ") === wordsOf(other).join(" ");

/** The only words that a script may leave out of a phrase. */
const fillers = "a an the its is has for in of on to at with now".split(" ");
const negations = "no not never cannot without neither nor nobody".split(" ");

/** Returns the index after a phrase that begins at `start`, or undefined if it is not there. */
function phraseEnd(words: readonly string[], phrase: readonly string[], start: number): number | undefined {
  let at = start;
  for (const word of phrase) {
    while (words[at] !== word && fillers.includes(words[at] ?? "")) at++;
    if (words[at++] !== word) return undefined;
  }
  return at;
}

/** Returns the index of the first word of each clause. */
function clauseStarts(text: string): readonly number[] {
  const breaks = [...text.matchAll(/[.:;] |, (?:and |but |so )?| \(| · /g)];
  return [0, ...breaks.map((found) => wordsOf(text.slice(0, found.index + found[0].length)).length)];
}

/**
 * Returns whether a text has a phrase, in which “…” stands for any words. “Has not voted” does not say “voted”. With
 * `isAnchored`, the phrase must begin a clause, so that “waits for a leader” does not say “leader”.
 */
export function says(text: string, phrase: string, isAnchored = false): boolean {
  const words = wordsOf(text);
  const starts = clauseStarts(text);
  const [first = [], ...others] = phrase.split(/…|\.\.\./).map(wordsOf);
  const isNegated = (at: number): boolean =>
    words
      .slice(
        starts.findLast((start) => start <= at),
        at,
      )
      .some((word) => negations.includes(word));
  const matchesFrom = (parts: readonly (readonly string[])[], positions: readonly number[]): boolean => {
    const [part, ...rest] = parts;
    if (!part) return true;
    // The earliest match leaves the most room for the rest.
    const [end] = positions.flatMap((at) => (isNegated(at) ? [] : (phraseEnd(words, part, at) ?? [])));
    return part.length > 0 && end !== undefined && matchesFrom(rest, [...words.keys()].slice(end));
  };
  return matchesFrom([first, ...others], isAnchored ? starts : [...words.keys()]);
}

export interface Amount {
  readonly number: number;
  /** In lower case. Empty for a bare number. */
  readonly unit: string;
}

/** Returns undefined unless the whole text is one number, with or without a unit. */
export function parseAmount(text: string): Amount | undefined {
  const pattern = /^([-+]?(?:[1-9]\d{0,2}(?:,\d{3})+|\d+|(?=\.))(?:\.\d+)?(?:e\d+)?) ?(\p{L}*|%)$/iu;
  const [, digits = "", unit = ""] = pattern.exec(text.trim().replace("−", "-")) ?? [];
  return /\d/.test(digits) ? { number: Number(digits.replaceAll(",", "")), unit: unit.toLowerCase() } : undefined;
}

const unitsInMs: readonly (readonly [name: RegExp, ms: number])[] = [
  [/^(?:[µμu]s|microseconds?)$/, 0.001],
  [/^(?:ms|milliseconds?)$/, 1],
  [/^(?:s|secs?|seconds?)$/, 1000],
  [/^(?:mins?|minutes?)$/, 60_000],
  [/^(?:h|hours?)$/, 3_600_000],
];

const millisecondsIn = (unit: string): number | undefined => unitsInMs.find(([name]) => name.test(unit))?.[1];

/** Converts an amount to a unit, which a bare number is taken to have. Returns undefined if that is impossible. */
export function inUnit({ number, unit }: Amount, wanted: string): number | undefined {
  if (unit === "" || unit === wanted) return number;
  const [from, to] = [millisecondsIn(unit), millisecondsIn(wanted)];
  // Rounding makes 1.1 s exactly 1100 ms.
  return from && to ? Number(((number * from) / to).toPrecision(12)) : undefined;
}
