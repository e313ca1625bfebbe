// Parses the subset of EDN, Clojure's data notation, that Jepsen and Knossos histories use. Syntax errors are returned
// with their line, never thrown. Histories can hold millions of values, so the parser works on character codes and
// builds values directly, without tokens.
import type { JsonValue } from "../history";

/** A map, as parallel arrays of keys and values. `hasNestedForms` is true if a value contains a map or a tag. */
export interface EdnMap {
  readonly type: "map";
  readonly keys: readonly Edn[];
  readonly values: readonly Edn[];
  readonly hasNestedForms: boolean;
}
interface Tagged {
  readonly type: "tagged";
  readonly tag: string;
  readonly value: Edn;
}
/** Keywords are strings that keep their colon. Vectors, lists and sets all become arrays. */
export type Edn = null | boolean | number | string | EdnMap | Tagged | readonly Edn[];

interface EdnProblem {
  readonly problem: string;
  readonly line: number;
}
/** Receives a value and its line. Returning an error message stops the parser. */
type Visit = (value: Edn, line: number) => string | undefined;

/** The nesting limit, which exceeds any real history and prevents a stack overflow. */
const depthMax = 200;

const namedCharacters: Readonly<Record<string, string>> = { newline: "\n", space: " ", tab: "\t", return: "\r" };
const escapes: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  b: "\b",
  f: "\f",
  "\\": "\\",
  '"': '"',
};

const colon = 58;
const newline = 10;
const quote = 34;
const hash = 35;
const apostrophe = 39;
const openParen = 40;
const closeParen = 41;
const comma = 44;
const minus = 45;
const semicolon = 59;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const underscore = 95;
const openBrace = 123;
const closeBrace = 125;
const isBlank = (code: number): boolean => code <= 32 || code === comma || code === 0xa0 || code === 0xfeff;
const isCloser = (code: number): boolean => code === closeParen || code === closeBracket || code === closeBrace;
/** Whether a character ends a token. NaN, which marks the end of the text, also does. */
const isDelimiter = (code: number): boolean =>
  isBlank(code) ||
  isCloser(code) ||
  code === openParen ||
  code === openBracket ||
  code === openBrace ||
  code === quote ||
  code === semicolon ||
  Number.isNaN(code);
const closerOf = (code: number): number =>
  code === openParen ? closeParen : code === openBracket ? closeBracket : closeBrace;

/**
 * Visits each top-level value and returns the first error. If the text is one vector or list, visits its items instead,
 * so that each has its own line number.
 */
export function forEachEdnValue(text: string, visit: Visit): EdnProblem | undefined {
  const parser = new Parser(text);
  parser.forEachValue(visit);
  return parser.problem;
}

/** Returns the first value and the remaining text, or undefined if the text does not start with a value. */
export function parseFirstEdnValue(text: string): { readonly value: Edn; readonly rest: string } | undefined {
  return new Parser(text).parseFirst();
}

/** Converts to a JSON-like value: maps become lists of pairs, and tags are dropped. */
export function ednToValue(form: Edn): JsonValue {
  if (form === null || typeof form !== "object") return form;
  if (!("type" in form)) return form.map(ednToValue);
  return form.type === "tagged"
    ? ednToValue(form.value)
    : form.keys.map((key, at) => [ednToValue(key), ednToValue(form.values[at] ?? null)]);
}

class Parser {
  readonly #text: string;
  #offset = 0;
  #line = 1;
  #depth = 0;
  /** The number of maps and tags parsed so far. */
  #mapAndTagCount = 0;
  /** The previous map's keys. Most maps in a history have the same keys in the same order. */
  #previousKeys: Edn[] = [];
  problem: EdnProblem | undefined;

  constructor(text: string) {
    this.#text = text;
  }

  forEachValue(visit: Visit): void {
    const emit = (value: Edn, line: number): void => {
      const message = this.problem === undefined ? visit(value, line) : undefined;
      if (message !== undefined) this.#fail(message, line);
    };
    for (let isFirst = true; ; isFirst = false) {
      const code = this.#skipBlanks();
      if (Number.isNaN(code) || this.problem !== undefined) return;
      const line = this.#line;
      if (isFirst && (code === openBracket || code === openParen)) {
        this.#offset++;
        this.#parseItems(closerOf(code), line, emit);
      } else emit(this.#parseValue(), line);
    }
  }

  parseFirst(): { readonly value: Edn; readonly rest: string } | undefined {
    const value = this.#parseValue();
    return this.problem === undefined ? { value, rest: this.#text.slice(this.#offset).trim() } : undefined;
  }

  #fail(message: string, line = this.#line): null {
    this.problem ??= { problem: `Line ${line}: ${message}`, line };
    this.#offset = this.#text.length;
    return null;
  }

  /** Skips whitespace, comments and discarded forms, and returns the next character code. */
  #skipBlanks(): number {
    for (;;) {
      const code = this.#text.charCodeAt(this.#offset);
      if (isBlank(code)) {
        if (code === newline) this.#line++;
        this.#offset++;
      } else if (code === semicolon) {
        const end = this.#text.indexOf("\n", this.#offset);
        this.#offset = end < 0 ? this.#text.length : end;
      } else if (code === hash && this.#text.charCodeAt(this.#offset + 1) === underscore) {
        this.#offset += 2;
        this.#nested(() => this.#parseValue());
      } else return code;
    }
  }

  #nested<T>(read: () => T): T | null {
    if (this.#depth >= depthMax) return this.#fail(`More than ${depthMax} nested brackets and tags.`);
    this.#depth++;
    const value = read();
    this.#depth--;
    return value;
  }

  #parseValue(): Edn {
    const code = this.#skipBlanks();
    switch (code) {
      case quote:
        return this.#parseString();
      case openParen:
      case openBracket:
        return this.#parseList(closerOf(code));
      case openBrace:
        return this.#parseMap();
      case hash:
        return this.#parseDispatch();
      case backslash: {
        this.#offset++;
        const name = (this.#text[this.#offset] ?? "") + this.#parseToken(1);
        return Object.hasOwn(namedCharacters, name) ? (namedCharacters[name] ?? name) : name;
      }
      case closeParen:
      case closeBracket:
      case closeBrace:
        return this.#fail(`Unexpected ${String.fromCharCode(code)}.`);
      default:
        return Number.isNaN(code) ? this.#fail("Unexpected end of file; a value is missing.") : this.#parseNumber(code);
    }
  }

  #parseList(end: number): readonly Edn[] {
    const items: Edn[] = [];
    const line = this.#line;
    this.#offset++;
    this.#nested(() => this.#parseItems(end, line, (value) => void items.push(value)));
    return items;
  }

  #parseMap(): Edn {
    const keys: Edn[] = [];
    const values: Edn[] = [];
    const line = this.#line;
    const countBefore = this.#mapAndTagCount;
    this.#offset++;
    const previousKeys = this.#previousKeys;
    this.#nested(() => {
      // Fast path: reuse the key strings of the previous map for as long as they match.
      for (let code = this.#skipBlanks(); code === colon; code = this.#skipBlanks()) {
        const name = previousKeys[keys.length];
        if (
          typeof name !== "string" ||
          !this.#text.startsWith(name, this.#offset) ||
          !isDelimiter(this.#text.charCodeAt(this.#offset + name.length))
        )
          break;
        this.#offset += name.length;
        keys.push(name);
        const next = this.#skipBlanks();
        if (isCloser(next) || Number.isNaN(next)) break;
        values.push(this.#parseValue());
      }
      this.#parseItems(closeBrace, line, (value) => void (keys.length > values.length ? values : keys).push(value));
    });
    this.#previousKeys = keys;
    if (keys.length > values.length && this.problem === undefined) return this.#fail("A map key has no value.", line);
    const hasNestedForms = this.#mapAndTagCount > countBefore;
    this.#mapAndTagCount++;
    return { type: "map", keys, values, hasNestedForms };
  }

  #parseDispatch(): Edn {
    const line = this.#line;
    const code = this.#text.charCodeAt(++this.#offset);
    if (code === openBrace) return this.#parseList(closeBrace);
    // Regular expressions, vars and unreadable objects are not EDN, but Clojure prints them in error values.
    if (code === quote) return this.#parseRegex();
    if (code === apostrophe) return this.#parseToken(0);
    if (this.#text[this.#offset] === "<") return this.#parseUnreadable();
    const tag = this.#parseToken(0);
    if (tag === "") return this.#fail("Missing tag after #.", line);
    if (tag === "#NaN" || tag === "#Inf" || tag === "#-Inf") return tag.slice(1);
    const value = this.#nested(() => this.#parseValue());
    this.#mapAndTagCount++;
    return { type: "tagged", tag, value };
  }

  /** Reads a regular expression, leaving its backslashes uninterpreted. */
  #parseRegex(): Edn {
    const start = this.#offset + 1;
    let at = start;
    while (at < this.#text.length && this.#text.charCodeAt(at) !== quote)
      at += this.#text.charCodeAt(at) === backslash ? 2 : 1;
    if (at >= this.#text.length) return this.#fail("Missing closing quotation mark.");
    this.#offset = at + 1;
    const pattern = this.#text.slice(start, at);
    this.#line += pattern.split("\n").length - 1;
    return pattern;
  }

  #parseUnreadable(): Edn {
    const start = this.#offset;
    while (this.#offset < this.#text.length && this.#text[this.#offset] !== ">" && this.#text[this.#offset] !== "\n")
      this.#offset++;
    if (this.#text[this.#offset] === ">") this.#offset++;
    return this.#text.slice(start, this.#offset);
  }

  #parseItems(end: number, startLine: number, emit: (value: Edn, line: number) => void): void {
    for (;;) {
      const code = this.#skipBlanks();
      if (code === end) {
        this.#offset++;
        return;
      }
      if (Number.isNaN(code)) {
        this.#fail(`Missing ${String.fromCharCode(end)}.`, startLine);
        return;
      }
      if (isCloser(code)) {
        const [found, expected] = [code, end].map((charCode) => String.fromCharCode(charCode));
        this.#fail(`There is a ${found} where ${expected} should be, for what opens on line ${startLine}.`);
        return;
      }
      const line = this.#line;
      emit(this.#parseValue(), line);
    }
  }

  /** Reads up to the next delimiter, after skipping `skipped` characters unconditionally. */
  #parseToken(skipped: number): string {
    const start = this.#offset + skipped;
    let at = start;
    while (!isDelimiter(this.#text.charCodeAt(at))) at++;
    this.#offset = at;
    return this.#text.slice(start, at);
  }

  #parseString(): Edn {
    const line = this.#line;
    let value = "";
    let start = this.#offset + 1;
    for (let at = start; at < this.#text.length; at++) {
      const code = this.#text.charCodeAt(at);
      if (code === quote) {
        this.#offset = at + 1;
        return value + this.#text.slice(start, at);
      }
      if (code === newline) this.#line++;
      if (code !== backslash) continue;
      value += this.#text.slice(start, at);
      const escaped = this.#text[++at] ?? "";
      const digits = this.#text.slice(at + 1, at + 5);
      if (escaped === "u" && /^[0-9a-fA-F]{4}$/.test(digits)) {
        value += String.fromCharCode(Number.parseInt(digits, 16));
        at += 4;
      } else if (Object.hasOwn(escapes, escaped)) value += escapes[escaped];
      else return this.#fail(`Unknown escape sequence \\${escaped}.`);
      start = at + 1;
    }
    return this.#fail("Missing closing quotation mark.", line);
  }

  /** Reads an integer of up to 15 digits on a fast path, and any other token as an atom. */
  #parseNumber(firstCode: number): Edn {
    const start = firstCode === minus ? this.#offset + 1 : this.#offset;
    let at = start;
    let value = 0;
    let code = this.#text.charCodeAt(start);
    for (; code >= 48 && code <= 57; code = this.#text.charCodeAt(++at)) value = value * 10 + code - 48;
    if (at === start || at > start + 15 || !isDelimiter(code)) return this.#parseAtom(this.#parseToken(0));
    this.#offset = at;
    return firstCode === minus && value > 0 ? -value : value;
  }

  #parseAtom(word: string): Edn {
    if (word === "nil") return null;
    if (word === "true" || word === "false") return word === "true";
    if (word === ":") return this.#fail("Missing name after “:”.");
    if (!/^[+-]?\d/.test(word)) return word;
    const number = Number(word.replace(/[NM]$/, ""));
    // Keep unsafe integers as strings so that they stay distinct. Tokens that only start like a number, such as ratios
    // and IP addresses, also stay strings.
    return Number.isFinite(number) && (!Number.isInteger(number) || Number.isSafeInteger(number)) ? number : word;
  }
}
