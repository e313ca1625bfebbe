// Reads a reply's Markdown as a flat list of blocks, each of which knows the list items that it lies in.
import type { Token } from "markdown-it";
import { addToGroup } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import { literalCode } from "../model/inert-text";
import { isPaperQuotation, type PaperTest, withQuotedWords } from "./quoted-words";
import { formulaOf, type Inline, plain, readInlines, tidied, wordsOf } from "./reply-inlines";
import { type Dialect, parseReply } from "./reply-parser";

/** The blocks of one item share this object. */
export interface ListItem {
  /** Undefined for a bullet. */
  readonly number: number | undefined;
}

type Row = readonly (readonly Inline[])[];

export interface ReplyBlock {
  readonly kind: "paragraph" | "listing" | "formula" | "table";
  /** All of its text. A listing or a displayed formula is one inline. */
  readonly inlines: readonly Inline[];
  /** A table's cells, with the header first. */
  readonly rows?: readonly Row[];
  /** Outermost first. */
  readonly items: readonly ListItem[];
  /** Whether the model knows this from outside the paper. */
  readonly isBeyond: boolean;
}

/** Groups blocks by the list item that they have at a depth, from 0. */
export function byItem(
  blocks: readonly ReplyBlock[],
  depth: number,
): ReadonlyMap<ListItem | undefined, readonly ReplyBlock[]> {
  const groups = new Map<ListItem | undefined, ReplyBlock[]>();
  for (const block of blocks) addToGroup(groups, block.items[depth], block);
  return groups;
}

type Content = Pick<ReplyBlock, "kind" | "inlines" | "rows">;

interface Context {
  readonly dialect: Dialect;
  readonly isBeyond: boolean;
  readonly isInPaper: PaperTest;
  readonly lines: readonly string[];
}

export function readBlocks(source: string, options: Omit<Context, "lines">): readonly ReplyBlock[] {
  const { dialect, isBeyond } = options;
  const context = { ...options, lines: source.split("\n") };
  const tokens = parseReply(source, dialect);
  const blocks: ReplyBlock[] = [];
  let items: readonly ListItem[] = [];
  let tableEnd = 0;
  for (const [at, token] of tokens.entries()) {
    if (at < tableEnd) continue;
    const add = (contents: readonly Content[]): void =>
      void blocks.push(
        ...contents.filter(({ inlines }) => inlines.length > 0).map((each) => ({ ...each, items, isBeyond })),
      );
    if (token.type === "list_item_open") {
      // A number that stands alone is an answer, and not an empty item.
      if (tokens[at + 1]?.nesting === -1 && token.info !== "")
        add([{ kind: "paragraph", inlines: [plain(token.info + token.markup)] }]);
      const sibling = tokens[at - 1]?.type === "list_item_close" ? blocks.at(-1)?.items[items.length] : undefined;
      const number = token.info === "" ? undefined : Math.max(Number(token.info), (sibling?.number ?? -1) + 1);
      items = [...items, { number }];
    } else if (token.type === "list_item_close") items = items.slice(0, -1);
    else if (token.type === "inline") add(paragraphsOf(token, tokens.slice(Math.max(at - 2, 0), at), context));
    else if (token.type === "table_open") {
      tableEnd = tokens.findIndex(({ type }, index) => index > at && type === "table_close");
      add([tableOf(tokens.slice(at, tableEnd), context)]);
    } else if (token.content !== "" || token.info.includes(" ")) add([verbatimOf(token, dialect)]);
  }
  return blocks;
}

function listingOf(code: string): Content {
  const text = code.replaceAll(/[^\S\n]+$/gm, "").replaceAll(/^\n+|\n+$/g, "");
  return { kind: "listing", inlines: text === "" ? [] : [{ kind: "code", text }] };
}

function verbatimOf({ type, info, content }: Token, dialect: Dialect): Content {
  const text = dialect === "saved" ? literalCode(content) : content;
  const formula = type === "formula_block" || info.trim() === "math" ? formulaOf(text) : undefined;
  if (formula?.kind === "formula" && formula.text !== "") return { kind: "formula", inlines: [formula] };
  // Several words after a fence are not a language's name.
  return listingOf(/\S\s+\S/.test(info) ? `${info.trim()}\n${text}` : text);
}

function lineOf(
  tokens: readonly Token[],
  { dialect, isBeyond, isInPaper }: Context,
  isHeading = false,
): readonly Inline[] {
  const inlines = readInlines(tokens, dialect, isHeading);
  return tidied(dialect === "model" ? withQuotedWords(inlines, isBeyond, isInPaper) : inlines);
}

/** Splits a paragraph at its line breaks, except for those that merely wrap a sentence or lie within emphasis. */
function linesOf(tokens: readonly Token[]): readonly (readonly Token[])[] {
  const lines: Token[][] = [[]];
  for (const [at, token] of tokens.entries()) {
    const before = tokens[at - 1]?.content ?? "";
    const wraps =
      /[\p{L}\p{N},]$/u.test(before) && (before.length > 60 || /^\p{Ll}/u.test(tokens[at + 1]?.content ?? ""));
    if (token.level === 0 && (token.type === "hardbreak" || (token.type === "softbreak" && !wraps))) lines.push([]);
    else lines.at(-1)?.push(token);
  }
  return lines;
}

/** `openers` are the two tokens before the inline one. */
function paragraphsOf({ children, content }: Token, openers: readonly Token[], context: Context): readonly Content[] {
  const isIn = (wanted: string): boolean => openers.some(({ type }) => type === wanted);
  const isAlert = content.startsWith("[!");
  return linesOf(children ?? []).map((tokens) => {
    const inlines = lineOf(tokens, context, isIn("heading_open"));
    const isDisplayed = tokens.length === 1 && tokens[0]?.type === "display_formula" && inlines[0]?.kind === "formula";
    const text = wordsOf(inlines);
    const isQuotation =
      isIn("blockquote_open") &&
      !isAlert &&
      context.dialect === "model" &&
      !context.isBeyond &&
      inlines.every(({ kind }) => kind !== "evidence") &&
      isPaperQuotation(text);
    return {
      kind: isDisplayed ? "formula" : "paragraph",
      inlines: isQuotation ? [...inlines, { kind: "evidence", text }] : inlines,
    };
  });
}

/** The parser drops the cells that a row has beyond its header's, so such a table is kept as it was written. */
function tableOf(tokens: readonly Token[], context: Context): Content {
  const source = context.lines.slice(...(tokens[0]?.map ?? [])).join("\n");
  if (
    !lettersAndDigits(tokens.map(({ content }) => content).join("")).includes(
      lettersAndDigits(source.replace(/^\s*\d+[.)]/, "")),
    )
  )
    return listingOf(source);
  const rows: (readonly Inline[])[][] = [];
  for (const { type, children } of tokens)
    if (type === "tr_open") rows.push([]);
    else if (type === "inline") rows.at(-1)?.push(lineOf(children ?? [], context));
  const inlines = rows.flatMap((row) =>
    row.flatMap((cell, at) => [...cell, plain(at < row.length - 1 ? " | " : "\n")]),
  );
  return { kind: "table", rows, inlines };
}
