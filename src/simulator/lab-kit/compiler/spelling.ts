// Finds names and values that may be misspelt. Users' files run without type-checking, and an invariant that reads a
// misspelt field gets `undefined`, which usually satisfies it.
import type { Spelling } from "../public/rule-source";
import type { Insertion } from "./counters";
import { innermostScopes, isAssigned, openingBracket } from "./outer-variables";
import { lineAt, type Token, type TokenizedSource } from "./tokens";

/** The fields that a client event, an operation or a step may lack. */
const optionalKitFields = "object kind input output returned request message from timer time".split(" ");
/** The values of `type` that the kit itself makes. Its values of `kind` are too many to tell from an author's. */
const kitTypes = ["call", "answer", "setTimer", "clearTimer"];
const booleans = ["true", "false"];

const isMember = (tokens: readonly Token[], index: number): boolean =>
  tokens[index - 1]?.objectStart !== undefined && /^\??\.$/.test(tokens[index - 1]?.text ?? "");

const isEquality = (token: Token | undefined): boolean => /^[=!]==?$/.test(token?.text ?? "");

function isVolatileField(tokens: readonly Token[], index: number): boolean {
  if (!["[", ","].includes(tokens[index - 1]?.text ?? "")) return false;
  const open = openingBracket(tokens, index);
  return tokens[open]?.text === "[" && tokens[open - 1]?.text === ":" && tokens[open - 2]?.text === "volatile";
}

export class Vocabulary {
  /** The names that may become a field, and the strings that may become a value. */
  readonly #written = new Set<string>();
  readonly #keys = new Set<string>();
  readonly #functionKeys = new Set<string>();
  readonly #read = new Set<string>();
  /** The fields that are given a string literal somewhere. A timer gets its name from `setTimer`. */
  readonly #textFields = new Set(["timer"]);
  /** The fields that are given `true` or `false` somewhere. */
  readonly #booleanFields = new Set<string>();

  /** `data` is the text of the simulation's JSON files. */
  constructor(
    readonly sources: ReadonlyMap<string, TokenizedSource>,
    data: string,
  ) {
    for (const word of data.match(/\w+/g) ?? []) this.#written.add(word);
    for (const source of sources.values()) {
      const functionStarts = new Set(source.functions.map(({ from }) => from));
      for (const index of source.tokens.keys()) this.#note(source, functionStarts, index);
    }
  }

  #note({ text: source, tokens }: TokenizedSource, functionStarts: ReadonlySet<number>, index: number): void {
    const { kind, text, start, end, role, isShorthand, isType } = tokens[index] as Token;
    const [next, afterNext] = [tokens[index + 1], tokens[index + 2]];
    if (kind === "string" || text === "" || /^["']/.test(text)) {
      if (isEquality(tokens[index - 1]) || isVolatileField(tokens, index)) return;
      // A string may be split into names.
      for (const word of source.slice(start, end).match(/\w+/g) ?? [])
        if (!/\s/.test(text) || next?.text === ".") this.#written.add(word);
      this.#read.add(text.slice(1, -1));
    } else if (isType) {
      this.#read.add(text);
      if (next?.text === "?") this.#written.add(text);
    } else if (isMember(tokens, index)) (isAssigned(tokens, index) ? this.#written : this.#read).add(text);
    else if (kind === "key" || (isShorthand && role === "use")) {
      // A state holds no functions, so a key such as the definition's own `holds` does not name one of its fields.
      if (functionStarts.has(index + (next?.text === ":" ? 2 : 1))) return void this.#functionKeys.add(text);
      this.#written.add(text);
      this.#keys.add(text);
      // The key of a pattern such as `{ term: own }` is a read.
      if (afterNext?.role === "declaration") this.#read.add(text);
      if (afterNext?.kind === "string") this.#textFields.add(text);
      if (next?.text === ":" && booleans.includes(afterNext?.text ?? "")) this.#booleanFields.add(text);
    } else if (isShorthand) this.#read.add(text);
  }

  #isSuspect(name: string): boolean {
    // Names with digits, such as those of nodes, are often computed.
    return /^[a-z_]+$/i.test(name) && !this.#written.has(name) && !optionalKitFields.includes(name);
  }

  /** Guards each read of a field that the simulation never writes. Most are the kit's, which only a run can tell. */
  readGuards({ text, tokens, scopes }: TokenizedSource, file: number): readonly Insertion[] {
    const site = (token: Token): string => `"${token.text}", ${file}, ${lineAt(text, token.start)}`;
    const scopeOf = innermostScopes(scopes, tokens.length);
    const declarations = tokens.flatMap((token, index) => (token.role === "declaration" ? { token, index } : []));
    const destructured = declarations.flatMap(({ token, index }): readonly Insertion[] => {
      if (!token.isShorthand || tokens[index + 1]?.text === "=" || !this.#isSuspect(token.text)) return [];
      const { from = 0, to = tokens.length } = scopeOf[index] ?? {};
      const named = tokens.slice(from, to).flatMap((other, at) => (other.text === token.text ? from + at : []));
      const isRebound = (at: number): boolean =>
        at !== index && (tokens[at]?.role === "declaration" || isAssigned(tokens, at));
      const use = named.find((at) => tokens[at]?.role === "use");
      if (use === undefined || named.some(isRebound) || tokens[use - 1]?.text === "new") return [];
      const { start, end } = tokens[use] as Token;
      return [
        { at: start, text: `$defined(${site(token)}, ` },
        { at: end, text: ")" },
      ];
    });
    const members = tokens.flatMap((token, index): readonly Insertion[] => {
      const dot = tokens[index - 1];
      if (!dot || token.isType || !isMember(tokens, index) || !this.#isSuspect(token.text)) return [];
      const first = dot.objectStart as number;
      const object = tokens.slice(first, index - 1).map((part) => part.text);
      // A missing method or rule throws anyway.
      if (tokens[index + 1]?.text === "(" || object.at(-1) === "rules") return [];
      if (object[0] === "super" || tokens[first - 1]?.text === "new") return [];
      const isInChain = dot.text === "." && tokens.slice(first, index).some(isOptionalAccessOf(first));
      return [
        { at: (tokens[first] as Token).start, text: `$owner(${site(token)}, ` },
        { at: dot.start, text: isInChain ? ")?" : ")" },
      ];
    });
    return [...destructured, ...members];
  }

  spelling(): Spelling {
    return {
      unreadFields: [...this.#keys].filter((name) => !this.#read.has(name) && /^\w+$/.test(name) && !(name in {})),
      strayValue: [...this.sources].flatMap(([path, source]) => this.#strayValues(path, source))[0],
    };
  }

  /** Finds strings that are never written, in comparisons such as `role === "Leader"` and in `volatile`. */
  #strayValues(path: string, { text, tokens }: TokenizedSource): readonly NonNullable<Spelling["strayValue"]>[] {
    return tokens.flatMap(({ kind, text: literal, start }, index) => {
      const field = tokens[index - 2]?.text ?? "";
      const value = literal.slice(1, -1);
      const at = (reason: string, advice = "Is that misspelt?") => ({
        reason: `${reason} ${advice}`,
        place: { path, line: lineAt(text, start) },
      });
      if (kind === "string" && this.#isSuspect(value) && isVolatileField(tokens, index))
        return at(`“volatile” names “${value}”, which no state has.`);
      if (kind !== "string" || !isEquality(tokens[index - 1])) return [];
      if (!this.#textFields.has(field))
        return this.#booleanFields.has(field) && booleans.includes(value) && !this.#written.has(value)
          ? at(`“${field}” is a boolean, so it never equals the string ${literal}.`, "Remove the quotation marks.")
          : [];
      const isTypeTest = tokens[(tokens[index - 3]?.objectStart ?? index - 2) - 1]?.text === "typeof";
      const isKits = field === "kind" || (field === "type" && kitTypes.includes(value));
      if (
        !/^[a-z]{4,}$/i.test(value) ||
        this.#written.has(value) ||
        this.#functionKeys.has(value) ||
        isTypeTest ||
        isKits
      )
        return [];
      return at(`“${field}” is compared with “${value}”, which it never is.`);
    });
  }
}

const isOptionalAccessOf =
  (first: number) =>
  ({ text, objectStart }: Token): boolean =>
    text === "?." && objectStart === first;
