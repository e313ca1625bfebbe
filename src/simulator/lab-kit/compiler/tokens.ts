// Tokenises a TypeScript file with Sucrase's parser, and locates syntax errors.
import { parse } from "sucrase/dist/esm/parser";
import { IdentifierRole, isDeclaration, isObjectShorthandDeclaration } from "sucrase/dist/esm/parser/tokenizer";
import State from "sucrase/dist/esm/parser/tokenizer/state";
import { TokenType } from "sucrase/dist/esm/parser/tokenizer/types";
import { SourceError } from "../source-error";

export interface Token {
  /** "key" is the name of a field in an object literal, and "other" covers keywords, numbers and punctuation. */
  readonly kind: "name" | "key" | "string" | "regexp" | "other";
  /** The source text, or "" for the literal text in a template. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
  /** Whether the token is part of a type, and so is erased. */
  readonly isType: boolean;
  /** Set for the name of a variable. */
  readonly role: "declaration" | "import" | "use" | undefined;
  /** Whether the name is also a key, as in `{ name }`. */
  readonly isShorthand: boolean;
  /** For a token that begins a member access or a call, the index of the first token of the object. */
  readonly objectStart: number | undefined;
}

/** A range of tokens, which excludes `to`. */
export interface Scope {
  readonly from: number;
  readonly to: number;
  readonly isFunction: boolean;
}

export interface TokenizedSource {
  readonly text: string;
  readonly tokens: readonly Token[];
  /** The token range of each function from its parameters onwards, with a second entry for its block, if any. */
  readonly functions: readonly Scope[];
  /** The functions, blocks and loops. An inner scope precedes those that contain it. */
  readonly scopes: readonly Scope[];
}

interface ParseError {
  readonly pos: number;
  readonly message: string;
}

/**
 * The parser tries `protocol<A>({ … })` as a call and then backtracks to try it as a comparison. It reports the last
 * failure, which can be many lines from the mistake, so this setter records the failure that got furthest instead.
 */
let furthestError: ParseError | undefined;
Object.defineProperty(State.prototype, "error", {
  get(this: { last?: ParseError | null }) {
    return this.last ?? null;
  },
  set(this: { last?: ParseError | null }, error: ParseError | null) {
    this.last = error;
    if (error && error.pos >= (furthestError?.pos ?? -1)) furthestError = error;
  },
});

/**
 * How many more characters the parser may read again. Its backtracking is exponential in some nested expressions, and
 * it runs in the extension host, on text that anyone may have written.
 */
let rereadsLeft = Infinity;
const restore = State.prototype.restoreFromSnapshot;
State.prototype.restoreFromSnapshot = function (this: State, snapshot): void {
  rereadsLeft -= this.pos - snapshot.pos;
  if (rereadsLeft < 0) {
    furthestError = { pos: this.pos, message: "This expression is nested too deeply" };
    throw new Error(furthestError.message);
  }
  restore.call(this, snapshot);
};

/** Throws a `SourceError` on a syntax error. */
export function tokenizeSource(path: string, text: string): TokenizedSource {
  furthestError = undefined;
  rereadsLeft = 100_000 + 100 * text.length;
  try {
    const { tokens, scopes } = parse(text, false, true, false);
    // The parser takes a curly quotation mark for a letter.
    const odd = tokens.find(({ type, start }) => type === TokenType.name && /[“”„‘’]/.test(text.charAt(start)));
    if (odd) furthestError = { pos: odd.start, message: "" };
    else {
      // The last scope is the file itself.
      const inner = scopes
        .slice(0, -1)
        .map(({ startTokenIndex: from, endTokenIndex: to, isFunctionScope: isFunction }) => ({ from, to, isFunction }));
      const functions = inner.filter(({ isFunction }) => isFunction);
      return { text, tokens: tokens.map((token) => toToken(text, token)), functions, scopes: inner };
    }
  } catch (error) {
    furthestError ??= { pos: 0, message: String(error) };
  } finally {
    rereadsLeft = Infinity;
  }
  const { pos, message } = furthestError;
  const line = lineAt(text, pos);
  throw new SourceError(describeSyntaxError(message, text.split("\n")[line - 1] ?? ""), { path, line });
}

const tokenKinds = new Map<TokenType, Token["kind"]>([
  [TokenType.name, "name"],
  [TokenType.string, "string"],
  [TokenType.regexp, "regexp"],
]);

const roles = new Map<IdentifierRole | null, Token["role"]>([
  [IdentifierRole.Access, "use"],
  [IdentifierRole.ObjectShorthand, "use"],
  [IdentifierRole.ImportDeclaration, "import"],
]);

function toToken(text: string, token: ReturnType<typeof parse>["tokens"][number]): Token {
  const { type, start, end, isType, identifierRole, subscriptStartIndex } = token;
  const kind = identifierRole === IdentifierRole.ObjectKey ? "key" : (tokenKinds.get(type) ?? "other");
  return {
    kind,
    text: type === TokenType.template ? "" : text.slice(start, end),
    start,
    end,
    isType,
    role: isType ? undefined : isDeclaration(token) ? "declaration" : roles.get(identifierRole),
    isShorthand: identifierRole === IdentifierRole.ObjectShorthand || isObjectShorthandDeclaration(token),
    objectStart: subscriptStartIndex ?? undefined,
  };
}

/** Returns the line of an offset, counted from 1. */
export function lineAt(text: string, at: number): number {
  let line = 1;
  for (let end = text.indexOf("\n"); end >= 0 && end < at; end = text.indexOf("\n", end + 1)) line++;
  return line;
}

function describeSyntaxError(message: string, line: string): string {
  const [curly] = /[“”„‘’]/.exec(line.replaceAll(/(["'`])(?:\\.|(?!\1).)*\1/g, "")) ?? [];
  if (curly !== undefined) return `Code takes straight quotation marks (") instead of “${curly}”.`;
  return `${message.replace(/ \(\d+:\d+\)$/, "")}.`;
}
