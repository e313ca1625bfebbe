// How far a private mark reaches in a Markdown text: over the block that holds it, and whatever belongs to that block.
// Where that is unclear, it reaches further.
import { indentOf } from "../../base/text";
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
  return isOnlyTags(lines.slice(block.start, block.end).join("\n"));
}

const isOnlyTags = (text: string): boolean =>
  hasPrivateTag(text) && !/[\p{L}\p{N}]/u.test(text.replace(/#[\p{L}\p{N}_/-]+|^\W*tags?::?/giu, ""));

/** Whether a block tags the heading or the file that it opens. Text may follow directly below the line of tags. */
export const opensWithTags = (block: Block | undefined, lines: readonly string[]): boolean =>
  isLoneTag(block, lines) || (block?.kind === "paragraph" && isOnlyTags(lines[block.start] ?? ""));

/** Whether a heading is underlined with dashes. Its author may have meant a paragraph with a rule below it. */
export const isDashedHeading = (block: Block): boolean =>
  block.kind === "heading" && block.level === 2 && block.end - block.start > 1;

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
    const covered = ranges.at(-1);
    if (covered && block.kind !== "container")
      ranges[ranges.length - 1] = withAttachedContainers(covered, { blocks, at, end });
  }
  return ranges;
}

/** Extends a range that ends with the block at `at`, or with a later one, over the containers attached below it. */
function withAttachedContainers(range: LineRange, { blocks, at, end: parentEnd }: Position): LineRange {
  let { end } = range;
  for (let next = at + 1; next < blocks.length; next++) {
    const above = blocks[next - 1];
    const block = blocks[next];
    if (!above || !block || block.start > end) break;
    if (block.start === end && isAttachedContainer(block, above)) end = block.end;
    // The author may have meant the container to go on past the heading that cuts it short.
    if (block.end === end && block.kind === "container" && !block.isClosed)
      return { start: range.start, end: parentEnd };
  }
  return { start: range.start, end };
}

/** Whether a container touches the text above it, and so may continue it. A point below prose starts a new topic. */
function isAttachedContainer(block: Block, above: Block): boolean {
  if (block.kind !== "container" || block.start !== above.end) return false;
  if (["paragraph", "quote", "fence", "formula", "indented code", "container"].includes(above.kind))
    return block.name !== "point";
  return ["list", "table", "definition"].includes(above.kind);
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
      return block.children
        .flatMap((item) => rangesOfItem(item, text))
        .map((range) => (range.end < block.end ? range : { ...range, end: withDependants(block, position, text).end }));
    case "quote":
      return [withDependants(block, position, text)];
    case "container":
      return rangesOfContainer(block, position.end, text);
    case "table":
      return rangesOfTable(block, text);
    case "fence":
      return rangesOfFence(block, position.end, text);
    case "paragraph":
    case "comment":
      if (isLoneTag(block, text.lines)) return withNeighbours(position);
      return [withDependants(block, position, text), ...enclosures(block, position, text)];
    default:
      return [block];
  }
}

/** A line of tags directly below a table is parsed as its last row, but is meant for all of it. */
function rangesOfTable(table: Block, text: MarkedText): readonly LineRange[] {
  const rows = table.children.filter((row) => holdsMark(row, text));
  const isWhole = rows.some(({ start }) => start === table.start || isOnlyTags(text.lines[start] ?? ""));
  return isWhole ? [table] : rows;
}

/** Returns the formula or the HTML disclosure that a paragraph opens or closes. Blank lines split those into blocks. */
function enclosures(block: Block, { blocks, at, end }: Position, { lines }: MarkedText): readonly LineRange[] {
  const textOf = (each: Block): string => lines.slice(each.start, each.end).join("\n");
  const count = (each: Block, mark: RegExp): number => textOf(each).match(mark)?.length ?? 0;
  const depthChange = (each: Block): number => count(each, /<details\b/gi) - count(each, /<\/details>/gi);
  if (depthChange(block) > 0) {
    let depth = 0;
    const last = blocks.slice(at).find((each) => (depth += depthChange(each)) <= 0);
    return [{ start: block.start, end: last?.end ?? end }];
  }
  const hasOneMark = (each: Block): boolean => each.kind === "paragraph" && count(each, /^\s*\$\$\s*$/gm) === 1;
  if (!hasOneMark(block)) return [];
  const halves = blocks.filter(hasOneMark);
  const index = halves.indexOf(block);
  const other = halves[index % 2 === 0 ? index + 1 : index - 1] ?? block;
  return [{ start: Math.min(block.start, other.start), end: Math.max(block.end, other.end) }];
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

/** Extends a block over the blocks that it introduces: those that touch it or are indented below it. */
function withDependants(block: Block, { blocks, at }: Position, { lines }: MarkedText): LineRange {
  const indent = indentOf(lines[block.start] ?? "");
  let { end } = block;
  for (let next = at + 1; next < blocks.length && block.kind !== "comment"; next++) {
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
  if (above?.kind === "heading" && opensWithTags(block, text.lines))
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
  const usesDashes = blocks.slice(0, at + 1).some(isDashedHeading);
  const endsSection = (index: number): boolean => {
    const block = blocks[index];
    const above = blocks[index - 1];
    // The author may have meant the heading to lie inside the container that it cuts short.
    const cutsContainer = above?.kind === "container" && !above.isClosed;
    if (block?.kind !== "heading" || cutsContainer) return false;
    return block.level <= level && (usesDashes || !isDashedHeading(block));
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
