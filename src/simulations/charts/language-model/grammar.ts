// Generates sentences from a textual grammar. `name = one | another` has equally likely alternatives. `name: word,
// word` is a Zipf-like list, in which the nth word has weight 1/(n + 2). `{name}` expands another rule, and an indented
// line continues the previous one.

interface Rule {
  readonly choices: readonly string[];
  readonly equal: boolean;
}
export type Grammar = ReadonlyMap<string, Rule>;

export const parseGrammar = (text: string): Grammar =>
  new Map(
    text
      .trim()
      .replaceAll(/\n +/g, " ")
      .split("\n")
      .map((line) => {
        const [, name = "", operator, rest = ""] = /^([\w-]+) ?([=:]) (.*)$/.exec(line.trim()) ?? [];
        return [
          name,
          operator === "=" ? { choices: rest.split(" | "), equal: true } : { choices: rest.split(", "), equal: false },
        ];
      }),
  );

/** Expands a rule recursively. `random` returns numbers in [0, 1). */
export function expandRule(grammar: Grammar, name: string, random: () => number): string {
  const rule = grammar.get(name);
  if (!rule) throw new Error(`The grammar has no rule “${name}”.`);
  const chosen =
    rule.choices[rule.equal ? Math.floor(random() * rule.choices.length) : zipfIndex(rule.choices.length, random())] ??
    "";
  return chosen.replaceAll(/\{([\w-]+)\}/g, (_, inner: string) => expandRule(grammar, inner, random));
}

/** Maps a uniform number to a Zipf-distributed index below `size`. */
function zipfIndex(size: number, uniform: number): number {
  let rest = uniform * totalWeight(size);
  for (let index = 0; index < size; index++) {
    rest -= 1 / (index + 3);
    if (rest < 0) return index;
  }
  return size - 1;
}

const cumulativeWeights: number[] = [0];
function totalWeight(size: number): number {
  while (cumulativeWeights.length <= size)
    cumulativeWeights.push((cumulativeWeights.at(-1) ?? 0) + 1 / (cumulativeWeights.length + 2));
  return cumulativeWeights[size] ?? 0;
}

/** Returns all of the grammar's terminal words, for building a complete vocabulary. */
export const terminalWords = (grammar: Grammar): string =>
  [...grammar.values()]
    .flatMap(({ choices }) => choices)
    .join(" ")
    .replaceAll(/\{[\w-]+\}/g, " ");
