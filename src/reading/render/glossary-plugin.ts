// Glossaries: a table of terms and meanings below the line `<!-- key -->`. The first use of a term in each section or
// discussion point gets a hover card, except in exports. `<!-- not key: ledger -->` exempts a section or point that
// uses the term in another sense.
import type { MarkdownIt, StateCore, Token } from "markdown-it";
import { memoize } from "#base/maps";
import { plainText } from "../markdown/blocks-plugin";
import { htmlAttributes, escapeHtml } from "../markdown/escape";
import { asWrittenKey, contextFromEnv } from "./markdown-context";
import { replaceInTextTokens } from "../markdown/replace-words";
import { type TermMatch, wordFinder } from "../markdown/word-finder";
import type { GlossaryEntry } from "../model/session";
import { lineText } from "../markdown/container";

/** The entries of a text's glossaries, and the errors in their tables by line. */
export interface Glossary {
  readonly words: readonly GlossaryEntry[];
  readonly errors: readonly { readonly line: number; readonly message: string }[];
}

const envKey = "key";
const markerPattern = /^<!--[ \t]*(?:key|not key:(.*?))[ \t]*-->[ \t]*$/;

export function glossaryPlugin(md: MarkdownIt): void {
  md.block.ruler.before(
    "comment",
    "key",
    (state, start, _end, silent) => {
      const found = markerPattern.exec(lineText(state, start));
      const others = found?.[1];
      if (!found || (others === undefined && state.level !== 0 && (state.parentType as string) !== "container"))
        return false;
      if (silent) return true;
      Object.assign(state.push(others === undefined ? "key" : "not_key", "", 0), {
        map: [start, start + 1],
        content: others ?? "",
      });
      state.line = start + 1;
      return true;
    },
    { alt: ["paragraph", "blockquote", "list"] },
  );
  md.core.ruler.push("key", markWords);
  md.renderer.rules["key_word"] = (tokens, index, _options, env) => {
    const { content = "", meta } = tokens[index] ?? {};
    if (contextFromEnv(env).paper) return escapeHtml(content);
    return `<a${htmlAttributes({ class: "key-word", href: "#key", "data-card": glossaryCardName(String(meta?.["word"])) })}>${escapeHtml(content)}</a>`;
  };
}

export function glossaryFromEnv(env: Readonly<Record<string | symbol, unknown>>): Glossary {
  return (env[envKey] as Glossary | undefined) ?? { words: [], errors: [] };
}

/** Returns the name of a term's hover card. */
export function glossaryCardName(word: string): string {
  return `key:${word}`;
}

interface Terms {
  /** The terms that the text does not define itself. */
  readonly general: ReadonlySet<string>;
  readonly find: (text: string) => readonly TermMatch[];
}

function termsOf(own: readonly string[], glossary: readonly GlossaryEntry[]): Terms {
  const general = glossary.map(({ word }) => word).filter((word) => !own.includes(word));
  return { general: new Set(general), find: wordFinder([...own, ...general]) };
}

/** A page renders hundreds of short texts with the same glossary. */
const generalTermsOf = memoize((glossary: readonly GlossaryEntry[]) => termsOf([], glossary));

function markWords(state: StateCore): void {
  const words = new Map<string, GlossaryEntry>();
  const errors: { line: number; message: string }[] = [];
  const tables = new Set<Token>();
  state.tokens.forEach((token, index) => {
    if (token.type !== "key") return;
    const end =
      state.tokens[index + 1]?.type === "table_open"
        ? state.tokens.findIndex(({ type }, at) => at > index && type === "table_close")
        : index;
    const table = state.tokens.slice(index + 1, end);
    if (tables.size === 0) table[0]?.attrSet("id", "key");
    for (const part of table) tables.add(part);
    collectTableEntries(table, token.map?.[0] ?? 0, words, errors);
  });
  for (const { type, content, map } of state.tokens) {
    const unknown = type === "not_key" ? splitSynonyms(content).filter((word) => !words.has(word)) : [];
    for (const word of unknown) errors.push({ line: map?.[0] ?? 0, message: `The glossary has no term "${word}".` });
  }
  (state.env as Record<string, unknown>)[envKey] = { words: [...words.values()], errors } satisfies Glossary;
  const { glossary = [] } = contextFromEnv(state.env);
  if (words.size + glossary.length > 0 && !state.env[asWrittenKey])
    linkFirst(state, tables, words.size > 0 ? termsOf([...words.keys()], glossary) : generalTermsOf(glossary));
  state.tokens = state.tokens.filter(({ type }) => type !== "key" && type !== "not_key");
}

function collectTableEntries(
  table: readonly Token[],
  above: number,
  words: Map<string, GlossaryEntry>,
  errors: { line: number; message: string }[],
): void {
  const rows: { readonly line: number; readonly cells: string[] }[] = [];
  for (const { type, map, children } of table) {
    if (type === "tr_open") rows.push({ line: map?.[0] ?? above, cells: [] });
    else if (type === "inline") rows.at(-1)?.cells.push(plainText(children ?? []));
  }
  const [head, ...entries] = rows;
  if (!head || head.cells.length < 2) {
    errors.push({
      line: above,
      message: "A glossary is a table with two columns, term and meaning. Put it directly below this line.",
    });
    return;
  }
  const [from = "", to = ""] = head.cells;
  for (const {
    line,
    cells: [termCell = "", meaning = "", detail = ""],
  } of entries) {
    const synonyms = splitSynonyms(termCell);
    if (synonyms.length === 0 || meaning === "") {
      errors.push({
        line,
        message:
          synonyms.length === 0 ? "This glossary row has no term." : `The glossary gives no meaning for "${termCell}".`,
      });
      continue;
    }
    for (const word of synonyms) {
      if (words.has(word))
        errors.push({
          line,
          message: `The word "${word}" is already in the glossary. Combine its meanings in one row.`,
        });
      else words.set(word, { word, meaning, from, to, ...(detail !== "" && { detail }) });
    }
  }
}

/** Splits a cell into synonyms ("legislator, priest") and drops parentheses ("slip (of paper)"). */
function splitSynonyms(cell: string): readonly string[] {
  return cell
    .replaceAll(/\s*\([^()]*\)/g, "")
    .split(",")
    .map((word) => word.trim())
    .filter((word) => word !== "");
}

/** Links the first use of each term, except in headings, the glossary itself and the opening question of a point. */
function linkFirst(state: StateCore, tables: ReadonlySet<Token>, { general, find }: Terms): void {
  let seen = new Set<string>();
  const outside: Set<string>[] = [];
  state.tokens.forEach((token, index) => {
    // A folded part may never be opened, so a term that is linked inside one is linked again at its first use outside.
    if (token.type === "folded_open") outside.push(new Set(seen));
    if (token.type === "folded_close") seen = outside.pop() ?? seen;
    // A season's term is linked once per session; a session's own term once per section and point.
    if (token.type === "heading_open" || token.type === "point_open")
      seen = new Set([...seen].filter((word) => general.has(word)));
    if (token.type === "not_key") for (const word of splitSynonyms(token.content)) seen.add(word);
    const opened = state.tokens[index - 1];
    if (
      token.type !== "inline" ||
      tables.has(token) ||
      opened?.type === "heading_open" ||
      opened?.attrGet("class") === "claim"
    )
      return;
    token.children = replaceInTextTokens(token.children ?? [], state, (text) =>
      find(text).flatMap(({ start, end, word }) => {
        if (seen.has(word)) return [];
        seen.add(word);
        return [
          {
            start,
            end,
            token: Object.assign(new state.Token("key_word", "a", 0), {
              content: text.slice(start, end),
              meta: { word },
            }),
          },
        ];
      }),
    );
  });
}
