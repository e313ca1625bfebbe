// Exposes to `OuterState` the variables that can outlive a call: those of the file, and those that a closure captures.
import { addToGroup } from "#base/maps";
import { bracketDepthChange, expressionArrow, type Insertion } from "./counters";
import { lineAt, type Scope, type Token, type TokenizedSource } from "./tokens";

const assignmentOperator = /^(?:[-+*/%&|^]|\*\*|<<|>>>?|&&|\|\||\?\?)?=$|^\+\+$|^--$/;

export const isAssigned = (tokens: readonly Token[], index: number): boolean =>
  assignmentOperator.test(tokens[index + 1]?.text ?? "") || /^(?:\+\+|--)$/.test(tokens[index - 1]?.text ?? "");

/** Returns the index of the unmatched bracket that precedes a token, or -1. */
export function openingBracket(tokens: readonly Token[], index: number): number {
  for (let at = index - 1, depth = 0; at >= 0; at--) {
    depth += bracketDepthChange((tokens[at] as Token).text);
    if (depth > 0) return at;
  }
  return -1;
}

/** Returns the indices of the tokens on the left of each destructuring assignment, such as `[a, b] = [b, a]`. */
const patternTokens = (tokens: readonly Token[]): readonly number[] =>
  tokens.flatMap(({ text }, close) => {
    if (!"]}".includes(text) || text === "" || tokens[close + 1]?.text !== "=") return [];
    const open = openingBracket(tokens, close);
    return tokens[open]?.objectStart === undefined ? Array.from({ length: close - open }, (_, at) => open + at) : [];
  });

/** Returns each token's innermost scope among `scopes`, which must list inner scopes first. */
export function innermostScopes(scopes: readonly Scope[], length: number): readonly (Scope | undefined)[] {
  const innermost = Array.from<Scope | undefined>({ length });
  for (const scope of scopes.toReversed()) innermost.fill(scope, scope.from, scope.to);
  return innermost;
}

/** `file` is the file's index in the compiled script. */
export function variableRegistrations(source: TokenizedSource, file: number): readonly Insertion[] {
  const { text, tokens, scopes, functions } = source;
  const scopeOf = innermostScopes(scopes, tokens.length);
  const functionOf = innermostScopes(functions, tokens.length);
  const inPatterns = new Set(patternTokens(tokens));
  const uses = new Map<string, number[]>();
  for (const [index, token] of tokens.entries()) if (token.role === "use") addToGroup(uses, token.text, index);
  const registration = (name: string, { start }: Token, isReassigned: boolean, value = name): string =>
    `$outer.add(["${name}", ${file}, ${lineAt(text, start)}], () => ${value}${isReassigned ? `, ($new) => ${value} = $new` : ""})`;

  const byScope = new Map<Scope | undefined, string[]>();
  for (const [index, token] of tokens.entries()) {
    if (token.role !== "declaration" || token.text.includes("\\")) continue;
    const scope = scopeOf[index];
    const { from, to } = scope ?? { from: -1, to: tokens.length };
    const body = scope && bodyOf(source, scope);
    // A use that is really of another variable with the same name only costs a needless registration.
    const captures = (uses.get(token.text) ?? []).filter(
      (use) => use > from && use < to && (functionOf[use]?.from ?? -1) > (body?.from ?? from),
    );
    if (scope && captures.length === 0) continue;
    const isReassigned = captures.some((use) => isAssigned(tokens, use) || inPatterns.has(use));
    addToGroup(byScope, scope, registration(token.text, token, isReassigned));
  }
  const variables = [...byScope].flatMap(([scope, calls]): Insertion | [] => {
    const code = `$outer.isRecording && (${calls.join(", ")})`;
    if (!scope) return { at: text.length, text: `\n;${code};` };
    const arrow = scope.isFunction ? expressionArrow(tokens.slice(scope.from, scope.to)) : undefined;
    // The call counter's parentheses enclose this.
    if (arrow) return { at: arrow.end, text: `${code}, ` };
    const body = bodyOf(source, scope);
    return body ? { at: (tokens[body.from] as Token).end, text: ` ${code};` } : [];
  });

  // Freezing an object has no effect on its private fields.
  const privateFields = tokens.flatMap((token, index): Insertion | [] => {
    const field = tokens[index + 1];
    if (token.text !== "#" || token.isType || field?.kind !== "key") return [];
    const brace = tokens[openingBracket(tokens, index)];
    const isStatic = tokens.slice(Math.max(index - 2, 0), index).some((modifier) => modifier.text === "static");
    const code = registration(`#${field.text}`, field, true, `this.#${field.text}`);
    const member = ` ${isStatic ? "static " : ""}#$${index} = $outer.isRecording && ${code};`;
    return brace && !["(", "<"].includes(tokens[index + 2]?.text ?? "") ? { at: brace.end, text: member } : [];
  });
  return [...variables, ...privateFields];
}

/** Returns the block in which a scope's statements begin, if it has one. */
function bodyOf({ tokens, scopes }: TokenizedSource, scope: Scope): Scope | undefined {
  if (scope.isFunction && expressionArrow(tokens.slice(scope.from, scope.to))) return undefined;
  const isBlock = ({ from }: Scope): boolean => tokens[from]?.text === "{";
  const last = scopes.findLast(({ from, to }) => to === scope.to && from > scope.from);
  const body = isBlock(scope) && tokens[scope.from - 1]?.text !== "(" ? scope : last;
  if (!body || !isBlock(body)) return undefined;
  return ["case", "default"].includes(tokens[body.from + 1]?.text ?? "") ? undefined : body;
}
