// Inserts a counter (see `UserCodeGuard`) into every loop and function, so that an infinite loop or runaway recursion
// becomes an error with a line number.
import { lineAt, type TokenizedSource, type Token } from "./tokens";

export interface Insertion {
  readonly at: number;
  readonly text: string;
}

/** Of two insertions at one offset, the later one comes first in the result. */
export function withInsertions(text: string, insertions: readonly Insertion[]): string {
  const sorted = insertions.toReversed().sort((a, b) => a.at - b.at);
  const parts = sorted.map(({ at, text: put }, nth) => text.slice(sorted[nth - 1]?.at ?? 0, at) + put);
  return parts.join("") + text.slice(sorted.at(-1)?.at ?? 0);
}

/** `file` is the file's index in the compiled script. No insertion adds a line. */
export const counters = ({ text, tokens, functions }: TokenizedSource, file: number): readonly Insertion[] => [
  ...tokens.flatMap(({ kind, text: word, start }, nth) =>
    kind === "other" && (word === "while" || word === "for") && tokens[nth + 1]?.text === "("
      ? loopCounter(lineAt(text, start), tokens, nth + 1)
      : [],
  ),
  ...functions.flatMap(({ from, to }) =>
    // The comment lets `script-guards.ts` locate a function from its text.
    callCounter(`$call(${lineAt(text, (tokens[from] as Token).start)}/*${file}*/)`, tokens.slice(from, to)),
  ),
];

/** After one of these tokens, “of” is a name rather than the keyword. */
const beforeName = ["(", ".", "?.", "const", "let", "var", "in"];

/** `open` is the index of the opening parenthesis of the loop's header. */
function loopCounter(line: number, tokens: readonly Token[], open: number): readonly Insertion[] {
  const count = `$loop(${line})`;
  const semicolons: number[] = [];
  let close = open;
  let of = open;
  for (let depth = 0; close < tokens.length; close++) {
    const { text } = tokens[close] as Token;
    if (text === ";" && depth === 1) semicolons.push(close);
    if (text === "of" && depth === 1 && of === open && !beforeName.includes(tokens[close - 1]?.text ?? "")) of = close;
    depth += bracketDepthChange(text);
    if (depth === 0) break;
  }
  const body = tokens[close + 1];
  if (semicolons.length === 0 && tokens[open - 1]?.text === "for") {
    // for…of and for…in have no condition. They terminate unless their body extends the list.
    if (body?.text === "{") return [{ at: body.end, text: ` ${count};` }];
    return of === open ? [] : wrapInsertions(tokens[of] as Token, tokens[close] as Token, ` $each(${line}, `);
  }
  const [from = open, to = close] = semicolons;
  const before = tokens[from] as Token;
  const after = tokens[to] as Token;
  return to === from + 1 ? [{ at: before.end, text: count }] : wrapInsertions(before, after, `${count} && (`);
}

/** Receives a function's tokens, and separately those of its block, if it has one. */
function callCounter(count: string, tokens: readonly Token[]): readonly Insertion[] {
  const first = tokens[0] as Token;
  const last = tokens.at(-1) as Token;
  if (first.text === "{") return [{ at: first.end, text: ` ${count};` }];
  const arrow = expressionArrow(tokens);
  if (!arrow) return [];
  return [
    { at: arrow.end, text: ` (${count}, ` },
    { at: last.end, text: ")" },
  ];
}

/** Returns the arrow of a function whose body is an expression. */
export function expressionArrow(tokens: readonly Token[]): Token | undefined {
  let depth = 0;
  const arrow = tokens.findIndex(({ text, isType }) => {
    depth += bracketDepthChange(text);
    return text === "=>" && depth === 0 && !isType;
  });
  return tokens[arrow + 1]?.text === "{" ? undefined : tokens[arrow];
}

const wrapInsertions = (before: Token, after: Token, open: string): readonly Insertion[] => [
  { at: before.end, text: open },
  { at: after.start, text: ")" },
];

/** Returns the change in bracket depth that a token causes. */
export function bracketDepthChange(tokenText: string): number {
  if (["(", "[", "{", "${"].includes(tokenText)) return 1;
  return [")", "]", "}"].includes(tokenText) ? -1 : 0;
}
