// How far a private mark reaches in a Markdown text: over the block that holds it, and whatever belongs to that block.
// Where that is unclear, it reaches further.
import { allBlocks, type Block, type Container, type Fence, linesOfBlock } from "../markdown/block-model";
import { withoutSyntaxComments } from "./comments";
import { hasPrivateTag } from "./privacy";

/** 0-based lines. `end` is exclusive. */
export type LineRange = Pick<Block, "start" | "end">;

export interface MarkedText {
  readonly lines: readonly string[];
  /** The lines that are tagged, or that open a section or a question's minutes which must be withheld. */
  readonly marked: ReadonlySet<number>;
}

export const pointComment = /^\s*<!--\s*point:\s*([\w.-]+?)(\s+answered)?\s*-->\s*$/;

/** Whether a block consists of tags alone, "#private" among them. Such a block is about its surroundings. */
export function isLoneTag(block: Block | undefined, lines: readonly string[]): boolean {
  if (block?.kind !== "paragraph" && block?.kind !== "comment") return false;
  const text = lines.slice(block.start, block.end).join("\n");
  return hasPrivateTag(text) && !/[\p{L}\p{N}]/u.test(text.replace(/#[\p{L}\p{N}_/-]+|^\W*tags?::?/giu, ""));
}

/** Rejoins the paragraphs that a comment has split, as one does when wrapping happens to give it lines of its own. */
export function withParagraphsJoined(blocks: readonly Block[], lines: readonly string[]): readonly Block[] {
  const isProse = ({ kind, start }: Block): boolean =>
    kind === "paragraph" || (kind === "comment" && withoutSyntaxComments(lines[start] ?? "") !== "");
  const joined: Block[] = [];
  for (const block of blocks) {
    const last = joined.at(-1);
    if (last?.end === block.start && isProse(last) && isProse(block))
      joined[joined.length - 1] = { kind: "paragraph", start: last.start, end: block.end, children: [] };
    else joined.push({ ...block, children: withParagraphsJoined(block.children, lines) });
  }
  return joined;
}

/** Returns the ranges that the marks cover among sibling blocks, whose parent's content stops at `end`. */
export function coveredRanges(blocks: readonly Block[], end: number, text: MarkedText): readonly LineRange[] {
  const ranges: LineRange[] = [];
  let sectionEnd = 0;
  for (const [at, block] of blocks.entries()) {
    if (block.end <= sectionEnd || !holdsMark(block, text)) continue;
    const section = sectionOpenedAt({ blocks, at, end }, text);
    if (section) ranges.push(section);
    sectionEnd = section?.end ?? sectionEnd;
    for (const range of rangesOf(block, { blocks, at, end }, text)) ranges.push(range);
  }
  return ranges;
}

/** A block's position among its siblings. */
interface Position {
  readonly blocks: readonly Block[];
  readonly at: number;
  readonly end: number;
}

const holdsMark = (range: LineRange, { marked }: MarkedText): boolean =>
  linesOfBlock(range).some((line) => marked.has(line));

function rangesOf(block: Block, position: Position, text: MarkedText): readonly LineRange[] {
  switch (block.kind) {
    case "list":
      return block.children.flatMap((item) => rangesOfItem(item, text));
    case "container":
      return rangesOfContainer(block, position.end, text);
    case "table":
      return text.marked.has(block.start) ? [block] : block.children.filter((row) => holdsMark(row, text));
    case "fence":
      return rangesOfFence(block, position.end, text);
    case "paragraph":
    case "comment":
      return isLoneTag(block, text.lines) ? withNeighbours(position) : [withDependants(block, position, text)];
    default:
      return [block];
  }
}

/** A mark in a nested item leaves the outer one public. */
function rangesOfItem(item: Block, text: MarkedText): readonly LineRange[] {
  if (item.children.some((child) => child.kind !== "list" && holdsMark(child, text))) return [item];
  return item.children.flatMap(({ kind, children }) =>
    kind === "list" ? children.flatMap((nested) => rangesOfItem(nested, text)) : [],
  );
}

/** A mark on a point's question covers the point. */
function rangesOfContainer(container: Container, parentEnd: number, text: MarkedText): readonly LineRange[] {
  const { start, end, name, children, isClosed } = container;
  const question = name === "point" ? children.find(({ kind }) => kind !== "comment") : undefined;
  const head = { start, end: question?.end ?? start + 1 };
  const isHeadMarked = holdsMark(head, text) || isLoneTag(children[0], text.lines);
  if (isHeadMarked) return [{ start, end: isClosed ? end : parentEnd }];
  const ranges = coveredRanges(children, isClosed ? end - 1 : parentEnd, text);
  return ranges.some((range) => range.start < head.end) ? [container, ...ranges] : ranges;
}

function rangesOfFence(fence: Fence, parentEnd: number, { lines, marked }: MarkedText): readonly LineRange[] {
  if (!fence.isClosed) return [{ start: fence.start, end: parentEnd }];
  if (fence.info !== "page") return [fence];
  // The lines of an imported page are separate entries, apart from those that are indented below one.
  return linesOfBlock(fence).flatMap((start) => {
    if (!marked.has(start)) return [];
    const isNested = (line: string): boolean => line.trim() === "" || indentOf(line) > indentOf(lines[start] ?? "");
    let end = start + 1;
    while (end < fence.end - 1 && isNested(lines[end] ?? "")) end++;
    return { start, end };
  });
}

const indentOf = (line: string): number => line.replaceAll("\t", "    ").search(/\S|$/);

/** Extends a paragraph over the blocks that it introduces: those that touch it or are indented below it. */
function withDependants(block: Block, { blocks, at }: Position, { lines }: MarkedText): LineRange {
  const indent = indentOf(lines[block.start] ?? "");
  let { end } = block;
  for (let next = at + 1; next < blocks.length && block.kind === "paragraph"; next++) {
    const { kind, start, end: nextEnd } = blocks[next] ?? block;
    const touches = start === end && !["heading", "container", "comment", "rule"].includes(kind);
    if (!touches && indentOf(lines[start] ?? "") <= indent) break;
    end = nextEnd;
  }
  return { start: block.start, end };
}

/** A lone tag may be meant for the block above it or for the one below. */
const withNeighbours = ({ blocks, at }: Position): readonly LineRange[] =>
  blocks.slice(Math.max(at - 1, 0), at + 2).filter(({ kind }) => kind !== "heading");

/** Returns the section that a marked block withholds, if it is a heading, holds one, or tags the one above it. */
function sectionOpenedAt(position: Position, text: MarkedText): LineRange | undefined {
  const { blocks, at } = position;
  const block = blocks[at];
  if (!block) return undefined;
  if (block.kind === "heading") return sectionFrom(position, block.level);
  if (block.kind === "list") {
    const heading = allBlocks(block.children).find((each) => each.kind === "heading" && holdsMark(each, text));
    return heading?.kind === "heading"
      ? { start: heading.start, end: sectionFrom(position, heading.level).end }
      : undefined;
  }
  const above = blocks[at - 1];
  if (above?.kind === "heading" && isLoneTag(block, text.lines))
    return sectionFrom({ ...position, at: at - 1 }, above.level);
  return isPointComment(block, text) ? minutesFrom(position, text) : undefined;
}

const isPointComment = ({ kind, start }: Block, { lines }: MarkedText): boolean =>
  kind === "comment" && pointComment.test(lines[start] ?? "");

/** The comments directly above a heading belong to its section. */
function sectionFrom({ blocks, at, end }: Position, level: number): LineRange {
  const startOf = (index: number): number => {
    let first = index;
    while (blocks[first - 1]?.kind === "comment") first--;
    return blocks[first]?.start ?? end;
  };
  const endsSection = (index: number): boolean => {
    const block = blocks[index];
    const above = blocks[index - 1];
    // The author may have meant the heading to lie inside the container that it cuts short.
    const cutsContainer = above?.kind === "container" && !above.isClosed;
    return block?.kind === "heading" && block.level <= level && !cutsContainer;
  };
  let next = at + 1;
  while (next < blocks.length && !endsSection(next)) next++;
  return { start: startOf(at), end: next < blocks.length ? startOf(next) : end };
}

/** Returns the minutes that a point's comment opens. Their heading is optional. */
function minutesFrom(position: Position, text: MarkedText): LineRange {
  const { blocks, at, end } = position;
  const start = blocks[at]?.start ?? end;
  const heading = blocks[at + 1];
  if (heading?.kind === "heading") return { start, end: sectionFrom({ ...position, at: at + 1 }, heading.level).end };
  const next = blocks
    .slice(at + 1)
    .find((block) => (block.kind === "heading" && block.level <= 3) || isPointComment(block, text));
  return { start, end: next?.start ?? end };
}
