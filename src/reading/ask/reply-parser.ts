// The Markdown parser for a model's reply, and for a saved answer. Its rules for links, images, definitions and HTML
// are off, so their syntax stays text. Nothing renders its tokens as HTML.
import Markdown, { type MarkdownIt, type StateInline, type Token } from "markdown-it";
import { displayMathsPlugin } from "../markdown/display-maths-plugin";
import { inlineMathsPlugin } from "../markdown/inline-maths-plugin";

/** Who wrote the Markdown: a model, or `replyMarkdown` of this or an earlier release. */
export type Dialect = "model" | "saved";

/** A sticky pattern, and the type of the token that gets its first matching group. */
type InlineRule = readonly [pattern: RegExp, type: string];

const inlineRules: Readonly<Record<Dialect, readonly InlineRule[]>> = {
  model: [
    [/\{\{([^{}]*)\}(?:\}|(?=[\s.]|$))/y, "evidence"],
    // Braces that are never closed.
    [/\{\{(?=[^}]*?(?:\{\{|$))/y, "text"],
    [/\$\$([^$]+)\$\$|\\\[((?=[^\]]*?[\\=^_+<>])[^]{1,2000}?)\\\]/y, "display_formula"],
    [/\$ ([^$\n]*[\\=^_+][^$\n]*|\w) \$/y, "formula"],
    // A product, as in "2*f*n".
    [/(?<=[a-z\d)])(\*+)(?=[a-z\d(])/iy, "text"],
    [/<br ?\/?>/iy, "hardbreak"],
  ],
  saved: [
    // A page may be "8:12".
    [/\(p\. (?:[^:(*`$]|:\S){1,40}(?<!\\): “((?:\\.|[^\\])*?)”\)/y, "evidence"],
    [/\(_not found in the paper_\)/y, "evidence"],
    [/\(_run, (steps? [\d–]+)_\)/y, "evidence"],
  ],
};

function parseDialect(state: StateInline, silent: boolean): boolean {
  for (const [pattern, type] of inlineRules[state.env["dialect"] as Dialect]) {
    pattern.lastIndex = state.pos;
    const match = pattern.exec(state.src);
    if (!match) continue;
    if (!silent) state.push(type, "", 0).content = match.slice(1).join("");
    state.pos += match[0].length;
    return true;
  }
  return false;
}

/** Replaces markdown-it's rule for plain text, which would run past the parenthesis that opens saved evidence. */
function parseText(state: StateInline, silent: boolean): boolean {
  const pattern = /[^\n\\`*_&<${(]+/y;
  pattern.lastIndex = state.pos;
  const [text = ""] = pattern.exec(state.src) ?? [];
  if (!silent) state.pending += text;
  state.pos += text.length;
  return text !== "";
}

let shared: MarkdownIt | undefined;

function parser(): MarkdownIt {
  if (shared) return shared;
  shared = new Markdown({ html: false })
    .disable(["link", "image", "autolink", "reference", "lheading", "strikethrough"])
    .use(inlineMathsPlugin)
    .use(displayMathsPlugin);
  shared.inline.ruler.at("text", parseText);
  shared.inline.ruler.before("formula", "dialect", parseDialect);
  return shared;
}

export const parseReply = (source: string, dialect: Dialect): readonly Token[] => parser().parse(source, { dialect });

/** Returns the fenced listings. Lines must end in "\n". */
export function fencesIn(source: string): readonly Token[] {
  const tokens: Token[] = [];
  if (/```|~~~/.test(source)) parser().block.parse(source, parser(), {}, tokens);
  return tokens.filter(({ type }) => type === "fence");
}

/** Applies an edit to each stretch of lines outside the fenced listings. */
export function editProse(source: string, edit: (prose: string) => string): string {
  const lines = source.split(/(?<=\n)/);
  const cuts = [0, ...fencesIn(source).flatMap(({ map }) => map ?? [])];
  return cuts
    .map((from, at) => lines.slice(from, cuts[at + 1]).join(""))
    .map((text, at) => (at % 2 === 0 ? edit(text) : text))
    .join("");
}
