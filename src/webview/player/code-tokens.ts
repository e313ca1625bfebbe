// Splits a line of TypeScript into tokens to colour. Each comment is on one line, and starts with `//`.

interface CodeToken {
  readonly text: string;
  readonly kind: "comment" | "string" | "keyword" | "literal" | "call" | "plain";
}

const patterns: Readonly<Record<Exclude<CodeToken["kind"], "plain">, RegExp>> = {
  comment: /\/\/.*/,
  string: /"[^"]*"|`[^`]*`/,
  keyword: /(?<![\w.])(?:const|let|function|return|if|else|for|of|in|while|switch|case|default|continue|new)\b(?!:)/,
  literal: /\b(?:\d[\d._]*|true|false|null|undefined|Infinity)\b/,
  call: /\w+(?=\()/,
};
const kinds = Object.keys(patterns) as readonly (keyof typeof patterns)[];
const anyToken = new RegExp(
  `${kinds.map((kind) => `(?<${kind}>${patterns[kind].source})`).join("|")}|\\w+|\\s+|.`,
  "g",
);

/** Returns tokens whose texts add up to the line. */
export const codeTokens = (line: string): readonly CodeToken[] =>
  [...line.matchAll(anyToken)].map(({ 0: text, groups }) => ({
    text,
    kind: kinds.find((kind) => groups?.[kind] !== undefined) ?? "plain",
  }));
