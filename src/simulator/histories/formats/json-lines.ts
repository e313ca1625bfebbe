// Scans JSON for the line on which each operation starts, or the line of a syntax error. `JSON.parse` reports neither.
//
// It keeps its own stack, because a recursive parser such as jsonc-parser overflows on a deeply nested file.

type JsonLines = { readonly lines: readonly number[] } | { readonly problem: string; readonly line: number };

/** What may come next, with the words for it in an error message. */
const expectations = {
  value: "a value",
  firstValue: "a value or ]",
  name: "a name",
  firstName: "a name or }",
  colon: ":",
  separator: "a comma or the end",
} as const;

type Expected = keyof typeof expectations;

const atom = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.])|(?:true|false|null)(?!\w)/y;

export function scanJsonLines(text: string): JsonLines {
  const stack: { readonly kind: "{" | "["; readonly line: number; readonly name: string }[] = [];
  const lines: number[] = [];
  let at = 0;
  let line = 1;
  let name = "";
  let expected: Expected = "value";
  const syntaxError = (): JsonLines => {
    const found = at < text.length ? JSON.stringify(text.slice(at, at + 20).split("\n")[0] ?? "") : "nothing more";
    return {
      problem: `Line ${line}: this is not JSON: there is ${found} where ${expectations[expected]} should be.`,
      line,
    };
  };
  for (; at < text.length; at++) {
    const character = text[at] as string;
    if (character === "\n") line++;
    if (character === "\n" || character === " " || character === "\t" || character === "\r") continue;
    const isValue: boolean = expected === "value" || expected === "firstValue";
    const isName: boolean = expected === "name" || expected === "firstName";
    const enclosing = stack.at(-1);
    if (isValue && character !== "]" && listsOperations(stack)) lines.push(line);
    if (isValue && (character === "{" || character === "[")) {
      stack.push({ kind: character, line, name });
      expected = character === "{" ? "firstName" : "firstValue";
    } else if ((isValue || isName) && character === '"') {
      const end = endOfString(text, at);
      if (end < 0) return { problem: `Line ${line}: a text that begins here never ends on its line.`, line };
      if (!isValue) name = text.slice(at + 1, end);
      expected = isValue ? "separator" : "colon";
      at = end;
    } else if (expected === "colon" && character === ":") expected = "value";
    else if (expected === "separator" && enclosing && character === ",") {
      expected = enclosing.kind === "{" ? "name" : "value";
    } else if (enclosing && closes(character, enclosing.kind, expected)) {
      stack.pop();
      expected = "separator";
    } else {
      atom.lastIndex = at;
      const match = isValue ? atom.exec(text) : null;
      if (match === null) return syntaxError();
      at += match[0].length - 1;
      expected = "separator";
    }
  }
  const unclosed = stack.at(-1);
  if (unclosed)
    return {
      problem: `Line ${unclosed.line}: the ${unclosed.kind} that opens here is never closed.`,
      line: unclosed.line,
    };
  return expected === "separator" ? { lines } : syntaxError();
}

function closes(character: string, kind: "{" | "[", expected: Expected): boolean {
  if (character === "]") return kind === "[" && (expected === "firstValue" || expected === "separator");
  return character === "}" && kind === "{" && (expected === "firstName" || expected === "separator");
}

/** Whether the next value is an item of the top-level array or of the "operations" array. */
const listsOperations = (stack: readonly { readonly kind: string; readonly name: string }[]): boolean =>
  (stack.length === 1 && stack[0]?.kind === "[") ||
  (stack.length === 2 && stack[0]?.kind === "{" && stack[1]?.kind === "[" && stack[1].name === "operations");

function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at++) {
    const character = text[at];
    if (character === '"') return at;
    if (character === "\n") return -1;
    if (character === "\\") at++;
  }
  return -1;
}
