// Finds the comments in a Markdown text. It is more generous than the renderer, because a comment may span paragraphs
// in Obsidian, and one that is never closed hides the rest of the text there.
import { allBlocks, type Block, readIntendedBlocks } from "../markdown/block-model";
import { commentMarks } from "../markdown/comments-plugin";
import { readCodeSpans } from "../markdown/inline-model";
import { diagramComment, isDiagram } from "../markdown/shading-plugin";
import { lineOffsets, type Span } from "../markdown/spans";

export interface Comment extends Span {
  readonly isClosed: boolean;
  /**
   * Where the block in which it opens ends, if it runs on beyond that. The parser has then taken its content for
   * Markdown, and may have misread everything below.
   */
  readonly overruns: number | undefined;
}

const mayHaveComment = (markdown: string): boolean => [...commentMarks.keys()].some((mark) => markdown.includes(mark));

/** The comments that are part of a session's syntax, each on a line of its own. They hold ids and titles. */
const syntaxComment =
  /^[ \t]*<!--[ \t]*(?:key|(?:not key|formerly|renamed from|reading|id):(?:(?!-->|%%).)*|point:[ \t]*[\w.-]+(?: answered)?)[ \t]*-->[ \t]*$/gm;

/** The claim that ends a prediction's answer, which the guide check tests against the run. */
const claimComment =
  /^([ \t]*[-*+] \[[ xX]\] (?:(?!<!--|%%).)*?)[ \t]*<!-- (?:shows|never|value):(?:(?!-->|%%).)*-->[ \t]*$/gm;

/** The directives of linters, formatters and site generators. Each has a fixed wording, so it hides no prose. */
const directive = new RegExp(
  String.raw`<!--\s*(?:${[
    String.raw`/?(?:toc|tocstop|more|truncate|end ?toc|no ?toc|omit (?:in|from) toc|(?:vim-)?markdown-toc(?: GFM)?|mdformat-toc (?:start|end)[ \w=-]*)`,
    String.raw`(?:markdownlint|textlint|markdown-link-check|lint|prettier|oxfmt|dprint|deno-fmt|alex|cspell|spell-?checker|vale|ltex)[ :-]+(?:disable|enable|ignore|restore|capture|on|off)(?:-(?:next|line|file|start|end))*(?: +(?:MD\d+|[a-z\d]+(?:-[a-z\d]+)+),?)*`,
    String.raw`toc(?: \w+[:=]\w+)+|cspell:(?:ignore|words)(?:,? [\w-]+)+|vale [\w.]+ = (?:yes|no)`,
    String.raw`(?:START|END) doctoc generated TOC please keep comment here to allow auto update|DON'T EDIT THIS SECTION, INSTEAD RE-RUN doctoc TO UPDATE`,
    "",
  ].join("|")})\s*-->`,
  "gi",
);

export const withoutDirectives = (markdown: string): string => markdown.replace(directive, "");

export const withoutSyntaxComments = (markdown: string): string =>
  markdown.replace(syntaxComment, "").replace(claimComment, "$1");

/** A `page` fence holds imported prose. */
const isCode = (block: Block): boolean =>
  block.kind === "indented code" || (block.kind === "fence" && block.info !== "page");

/**
 * The lines of `markdown` must end in "\n". Marks that are escaped or in code open no comment, but an indented
 * block that is a single "%%" comment is one. So is a diagram's comment.
 */
export function findComments(markdown: string, blocks?: readonly Block[]): readonly Comment[] {
  if (!mayHaveComment(markdown)) return [];
  const offsets = lineOffsets(markdown.split("\n"));
  const offsetOf = (line: number): number => offsets[line] ?? markdown.length;
  const tree = blocks ?? readIntendedBlocks(markdown);
  const leaves = allBlocks(tree).filter(({ children }) => children.length === 0);
  const codeEnds = new Map(readCodeSpans(markdown, tree).map(({ from, to }) => [from, to]));
  const isIndentedComment = ({ kind, start, end }: Block): boolean =>
    kind === "indented code" && /^\s*%%(?:(?!%%)[^])*%%\s*$/.test(markdown.slice(offsetOf(start), offsetOf(end)));
  // Below a definition, “2.” starts no list, but its author meant the indented lines that follow as the item's text.
  const continuesItem = ({ kind }: Block, previous: Block | undefined): boolean =>
    kind === "indented code" &&
    previous?.kind === "paragraph" &&
    /^ {0,3}\d+[.)]\s/.test(markdown.slice(offsetOf(previous.start), offsetOf(previous.end)));
  const comments: Comment[] = [];
  const marks = /\\[\\<%]|`|<!--|%%/g;
  let next = 0;
  for (let match = marks.exec(markdown); match; match = marks.exec(markdown)) {
    const { 0: mark, index: from } = match;
    while (offsetOf(leaves[next]?.end ?? Infinity) <= from) next++;
    const leaf = leaves[next];
    const isInLeaf = leaf !== undefined && offsetOf(leaf.start) <= from;
    const closing = commentMarks.get(mark);
    if (isInLeaf && isCode(leaf) && !isIndentedComment(leaf) && !continuesItem(leaf, leaves[next - 1])) {
      marks.lastIndex = offsetOf(leaf.end);
      if (leaf.kind === "fence" && isDiagram(leaf.info))
        for (const { 0: text, index } of markdown.slice(from, marks.lastIndex).matchAll(diagramComment))
          comments.push({ from: from + index, to: from + index + text.length, isClosed: true, overruns: undefined });
    } else if (closing !== undefined) {
      const at = markdown.indexOf(closing, marks.lastIndex);
      const end = at < 0 ? Infinity : at + closing.length;
      marks.lastIndex = Math.min(end, markdown.length);
      const to = marks.lastIndex;
      const overruns = isInLeaf && to > offsetOf(leaf.end) ? offsetOf(leaf.end) : undefined;
      comments.push({ from, to, isClosed: end < Infinity, overruns });
    } else if (isInLeaf && leaf.kind !== "fence") marks.lastIndex = codeEnds.get(from) ?? marks.lastIndex;
  }
  return comments;
}

export const withoutCommentMarks = (markdown: string): string => markdown.replace(/<!--|-->|%%/g, "");

/** Returns a test of whether a line starts outside every comment that is closed. */
export function outsideComments(lines: readonly string[]): (line: number) => boolean {
  const comments = findComments(lines.join("\n")).filter(({ isClosed }) => isClosed);
  const offsets = comments.length === 0 ? [] : lineOffsets(lines);
  return (line) => !comments.some(({ from, to }) => from < (offsets[line] ?? 0) && (offsets[line] ?? 0) < to);
}

/** `removed` must be ascending. The space before a gap goes if another follows. */
export function withoutSpans(text: string, removed: readonly Span[]): string {
  let result = "";
  let at = 0;
  for (const { from, to } of removed) {
    const isPadded = /^\S $/.test(text.slice(Math.max(from - 2, at), from)) && /^\s?$/.test(text.charAt(to));
    if (from > at) result += text.slice(at, isPadded ? from - 1 : from);
    at = Math.max(at, to);
  }
  return result + text.slice(at);
}

export function withoutComments(markdown: string): string {
  if (!mayHaveComment(markdown)) return markdown;
  const original = markdown.replace(/\r\n?/g, "\n");
  let text = original;
  // A comment that overruns its block must be removed first, so that the rest parses as it was meant.
  const firstOverrun = (): Comment | undefined => findComments(text).find(({ overruns }) => overruns !== undefined);
  for (let first = firstOverrun(); first; first = firstOverrun()) text = withoutSpans(text, [first]);
  const result = withoutSpans(text, findComments(text));
  return result === original ? markdown : result;
}
