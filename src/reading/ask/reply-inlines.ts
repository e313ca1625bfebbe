// Turns the tokens of one line of a reply into plain text in a few roles.
import type { Token } from "markdown-it";
import { collapseWhitespace } from "#base/text";
import { literalCode, literalText, withoutInvisibles } from "../model/inert-text";
import type { Dialect } from "./reply-parser";

export interface Inline {
  /** The text of "evidence" is what the model attributes to the paper. It is never shown, only looked up. */
  readonly kind: "text" | "term" | "strong" | "code" | "formula" | "evidence";
  readonly text: string;
}

export const plain = (text: string): Inline => ({ kind: "text", text });

export const wordsOf = (inlines: readonly Inline[]): string =>
  inlines.map(({ kind, text }) => (kind === "evidence" ? "" : text)).join("");

/** Commands with which other programs would link, load or redefine something, and what would end a saved formula. */
const unsafeTex =
  /\\(?:href|url|includegraphics|require|[gex]?def|let|(?:re)?newcommand|html\w+|style|class|cssId)\b|[$`]|\\$/;

export function formulaOf(source: string): Inline {
  const text = collapseWhitespace(source);
  return { kind: unsafeTex.test(text) ? "code" : "formula", text };
}

export function readInlines(tokens: readonly Token[], dialect: Dialect, isHeading: boolean): readonly Inline[] {
  const depths = { em: 0, strong: Number(isHeading) };
  const inlines = tokens.flatMap(({ type, tag, nesting, content }): Inline | [] => {
    if (tag === "em" || tag === "strong") depths[tag] += nesting;
    const literal = dialect === "model" ? content : type === "evidence" ? literalText(content) : literalCode(content);
    const text = type.endsWith("break") ? " " : withoutInvisibles(literal).replaceAll(/\s+/g, " ");
    if (type === "evidence") return { kind: "evidence", text: text.trim() };
    if (text === "") return [];
    if (type.endsWith("formula")) return formulaOf(text);
    if (type === "code_inline") return { kind: "code", text };
    return { kind: depths.strong > 0 ? "strong" : depths.em > 0 ? "term" : "text", text };
  });
  return merged(inlines);
}

const isEmphasis = (inline: Inline | undefined): boolean => inline?.kind === "term" || inline?.kind === "strong";

function merged(inlines: readonly Inline[]): readonly Inline[] {
  const result: Inline[] = [];
  for (const { kind, text } of inlines) {
    const last = result.at(-1);
    if (kind === "evidence" || (kind === "formula" && text !== "")) result.push({ kind, text });
    else if (last?.kind === kind) result.splice(-1, 1, { kind, text: (last.text + text).replaceAll("  ", " ") });
    else if (text !== "") result.push({ kind, text });
  }
  return result;
}

/** Gives a line the form in which Markdown can hold it, so that it reopens as it was shown. */
export function tidied(inlines: readonly Inline[]): readonly Inline[] {
  const trimmed = merged(
    merged(inlines).flatMap((inline) => {
      if (!isEmphasis(inline) && inline.kind !== "code") return inline;
      const edges = inline.kind === "code" ? /^( *)(.*?)( *)$/ : /^( *)(.*?)([ \p{Term}]*)$/u;
      const [, before = "", text = "", after = ""] = edges.exec(inline.text) ?? [];
      return [plain(before), { ...inline, text }, plain(after)];
    }),
  );
  const canEmphasise = (inner: string, outer: Inline | undefined, at: number): boolean =>
    !isEmphasis(outer) && (/[\p{L}\p{N}]/u.test(inner) || /[\s\p{P}]/u.test(outer?.text.at(at) ?? " "));
  const result = merged(
    trimmed.map((inline, at) => {
      const { text } = inline;
      const fits =
        canEmphasise(text.charAt(0), trimmed[at - 1], -1) && canEmphasise(text.slice(-1), trimmed[at + 1], 0);
      return isEmphasis(inline) && !fits ? plain(text) : inline;
    }),
  );
  return merged(
    result.map((inline, at) => {
      if (inline.kind !== "text") return inline;
      const text = at === 0 ? inline.text.trimStart() : inline.text;
      return plain((result[at + 1]?.kind ?? "evidence") === "evidence" ? text.trimEnd() : text);
    }),
  );
}
