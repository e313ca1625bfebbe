// Hides comments: HTML's `<!-- … -->` and Obsidian's `%% … %%`.
import type { MarkdownIt, StateBlock, StateInline } from "markdown-it";
import { lineStart } from "./container";

/** Each opening mark, with its closing mark. */
export const commentMarks: ReadonlyMap<string, string> = new Map([
  ["<!--", "-->"],
  ["%%", "%%"],
]);

/** Set in the environment to get a token for each comment that occupies whole lines. */
export const commentTokensKey = "comment tokens";

export function commentsPlugin(md: MarkdownIt): void {
  md.block.ruler.before("paragraph", "comment", commentBlock, { alt: ["paragraph", "blockquote", "list"] });
  md.inline.ruler.before("autolink", "comment", skipComment);
}

/** Returns the offset after the comment that starts at `from`, or undefined if none does or it is never closed. */
function commentEnd(source: string, from: number): number | undefined {
  for (const [opening, closing] of commentMarks) {
    const at = source.startsWith(opening, from) ? source.indexOf(closing, from + opening.length) : -1;
    if (at >= 0) return at + closing.length;
  }
  return undefined;
}

/** Parses a comment that occupies whole lines. */
function commentBlock(state: StateBlock, start: number, end: number, silent: boolean): boolean {
  const after = commentEnd(state.src, lineStart(state, start));
  if (after === undefined) return false;
  let last = start;
  while (last < end && (state.eMarks[last] ?? 0) < after) last++;
  // If text follows on the closing line, this is an inline comment.
  if (last >= end || state.src.slice(after, state.eMarks[last]).trim() !== "") return false;
  // Within a paragraph, which starts at `state.line`, "%%" may just as well close a comment from an earlier line.
  if (silent) return state.src.slice(state.bMarks[state.line], state.bMarks[start]).split("%%").length % 2 === 1;
  if (state.env[commentTokensKey]) state.push("comment", "", 0).map = [start, last + 1];
  state.line = last + 1;
  return true;
}

function skipComment(state: StateInline): boolean {
  const after = commentEnd(state.src, state.pos);
  if (after === undefined || after > state.posMax) return false;
  state.pos = after;
  return true;
}
