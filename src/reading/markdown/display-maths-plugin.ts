// Recognises a formula between `$$` marks on lines of its own. `mathsPlugin` typesets it.
import type { MarkdownIt, StateBlock } from "markdown-it";
import { lineText } from "./container";

export function displayMathsPlugin(md: MarkdownIt): void {
  md.block.ruler.before("fence", "formula", parseDisplayMaths, { alt: ["paragraph", "blockquote", "list"] });
}

function parseDisplayMaths(state: StateBlock, start: number, end: number, silent: boolean): boolean {
  if ((state.sCount[start] ?? 0) - state.blkIndent >= 4 || !lineOf(state, start).startsWith("$$")) return false;
  const first = lineOf(state, start).slice(2);
  let last = start;
  const lines = [first];
  while (!lines.at(-1)?.endsWith("$$")) {
    if (++last >= end || lineOf(state, last) === "") return false;
    lines.push(lineOf(state, last));
  }
  const content = lines.join("\n").slice(0, -2).trim();
  if (content === "") return false;
  if (silent) return true;
  const token = state.push("formula_block", "math", 0);
  token.block = true;
  token.content = content;
  token.map = [start, last + 1];
  state.line = last + 1;
  return true;
}

const lineOf = (state: StateBlock, line: number): string => lineText(state, line).trimEnd();
