// Formulas in Markdown: inline `$…$`, display `$$` on separate lines, GitHub's and GitLab's "$`…`$" and `math` fence,
// and TeX's `\(…\)`. A dollar sign is literal if it is escaped or has a space on its inner side.
import type { MarkdownIt, StateInline, Token } from "markdown-it";
import { displayMathsPlugin } from "./display-maths-plugin";
import { htmlAttributes, escapeHtml } from "./escape";
import { renderFormula } from "./formula";
import { isShaded, shadingIf } from "./shading-plugin";

export function mathsPlugin(md: MarkdownIt): void {
  md.inline.ruler.before("escape", "formula", parseInlineMaths);
  md.use(displayMathsPlugin);
  md.core.ruler.push("formula-fences", ({ tokens }) => {
    for (const token of tokens) {
      if (token.type === "fence" && token.info.trim() === "math")
        Object.assign(token, { type: "formula_block", content: token.content.trim() });
    }
  });
  md.renderer.rules["formula"] = (tokens, index) => typeset(tokens[index]?.content ?? "", false);
  md.renderer.rules["formula_block"] = (tokens, index) => {
    const token = tokens[index];
    const block = htmlAttributes({
      class: "formula",
      "data-block": token?.attrGet("data-block") ?? undefined,
      ...shadingIf(isShaded(token)),
    });
    return `<div${block}>${typeset(token?.content ?? "", true)}</div>\n`;
  };
}

export function isFormula({ type }: Token): boolean {
  return type === "formula" || type === "formula_block";
}

/** An invalid formula is shown as its source. */
export function typeset(tex: string, display: boolean): string {
  const formula = renderFormula(tex, display);
  return formula.kind === "formula"
    ? formula.html
    : `<code class="unset" title="${escapeHtml(formula.message)}">${escapeHtml(tex)}</code>`;
}

const dollar = 0x24;
/** Unambiguous opening delimiters, each with its closing delimiter. */
const delimiterPairs = [
  ["$`", "`$"],
  ["\\(", "\\)"],
] as const;

function parseInlineMaths(state: StateInline, silent: boolean): boolean {
  const { src, pos, posMax } = state;
  for (const [open, close] of delimiterPairs) {
    const end = src.startsWith(open, pos) ? src.indexOf(close, pos + open.length) : -1;
    if (end <= pos + open.length || end + close.length > posMax) continue;
    if (!silent) state.push("formula", "math", 0).content = src.slice(pos + open.length, end).trim();
    state.pos = end + close.length;
    return true;
  }
  if (src.charCodeAt(pos) !== dollar || /[\s$]/.test(src[pos + 1] ?? " ")) return false;
  const end = endOf(src, pos + 1, posMax);
  if (end === undefined) return false;
  if (!silent) {
    const token = state.push("formula", "math", 0);
    token.content = src.slice(pos + 1, end);
  }
  state.pos = end + 1;
  return true;
}

/** Finds the closing dollar sign. It must not follow a space or precede a digit, so that "$5 or $6" stays text. */
function endOf(src: string, from: number, max: number): number | undefined {
  for (let at = from; at < max; at++) {
    const code = src.charCodeAt(at);
    if (code === 0x5c) at++;
    else if (code === 0x60) return undefined; // a backtick: do not split a code span
    else if (code === dollar) return /\s/.test(src[at - 1] ?? " ") || /[\d$]/.test(src[at + 1] ?? "") ? undefined : at;
  }
  return undefined;
}
