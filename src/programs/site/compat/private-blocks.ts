// The rule for private text. A tag withholds the list item, table row, question or remark that holds it, and in a
// heading the section. Anywhere else, it withholds everything between the headings around it.
import { indentOf } from "#base/text";
import { allBlocks, type Block, type Container, type Fence, linesOfBlock } from "#reading/markdown/block-model";
import { isInArticle } from "#reading/markdown/text-sections";
import { isMinutesTitle } from "#reading/publishing/minutes-title";
import {
  endsWithTagComment,
  isCaption,
  isCue,
  isDashedHeading,
  isInvisible,
  isLoneTag,
  isOnlyTags,
  isTagLine,
  isPicture,
  isPoint,
  opensPointMinutes,
  opensWithTags,
  textOf,
} from "./block-roles";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { hasRangeMark } from "./private-ranges";

/** 0-based lines. `end` is exclusive. */
export type LineRange = Pick<Block, "start" | "end">;

export interface MarkedText {
  readonly lines: readonly string[];
  /** The lines that are tagged outside a range, or that repeat or name a private question. */
  readonly marked: ReadonlySet<number>;
  /** Set for remarks, each of which runs from its cue to the next, and has no heading of its own. */
  readonly isRemarks?: boolean | undefined;
}

/** A block's position among its siblings, whose parent's content stops at the line `end`. */
export interface Position {
  readonly blocks: readonly Block[];
  readonly at: number;
  readonly end: number;
}

export const holdsMark = (range: LineRange, { marked }: MarkedText): boolean =>
  linesOfBlock(range).some((line) => marked.has(line));

/** Returns the ranges that the marks withhold among top-level blocks. */
export const coveredRanges = (blocks: readonly Block[], text: MarkedText): readonly LineRange[] =>
  blocks.flatMap((block, at) => {
    if (!holdsMark(block, text)) return [];
    const position = { blocks, at, end: text.lines.length };
    return [...titledRanges(position, text), ...(holdersIn(position, text) ?? [betweenHeadings(position, text)])];
  });

/** Returns the section, scene or minutes whose title is in a marked block, or is tagged by it. */
function titledRanges(position: Position, text: MarkedText): readonly LineRange[] {
  const { blocks, at } = position;
  const { lines } = text;
  const block = blocks[at];
  if (!block) return [];
  const above = blocks.findLastIndex((each, index) => index < at && !isInvisible(each, lines));
  const below = blocks.findIndex((each, index) => index > at && !isInvisible(each, lines));
  const isJoinedBelow = blocks[below]?.start === block.end || blocks[above]?.kind === "rule";
  const isTaggedBelow =
    endsWithTagComment(block, lines) ||
    (isLoneTag(block, lines) && isJoinedBelow) ||
    (blocks[below]?.start === block.end && block.kind !== "heading" && isTagLine(lines[block.end - 1] ?? ""));
  const tagged = [...(opensWithTags(block, lines) ? [above] : []), ...(isTaggedBelow ? [below] : [])];
  const titles = (block.kind === "container" ? [] : allBlocks([block])).filter((each) => holdsMark(each, text));
  return [
    ...titles.flatMap((title) => {
      const level = headingLevelOf(title, lines);
      if (level === undefined) return [];
      const { start, end } = sectionFrom(position, level);
      return { start: title === block ? start : title.start, end };
    }),
    ...tagged.flatMap((index) => {
      const heading = blocks[index];
      return heading?.kind === "heading" ? sectionFrom({ ...position, at: index }, heading.level) : [];
    }),
    ...(isLoneTag(block, lines) ? [above, below] : [at]).flatMap((index) =>
      isCue(blocks[index], lines) ? sceneFrom({ ...position, at: index }, text) : [],
    ),
    ...(isPointComment(block, text) ? [minutesFrom(position, text)] : []),
  ];
}

/** A heading may also be written in HTML. */
function headingLevelOf(block: Block, lines: readonly string[]): number | undefined {
  if (block.kind === "heading") return block.level;
  return (block.kind === "paragraph" && Number(/^\s*<h([1-6])\b/i.exec(textOf(block, lines))?.[1])) || undefined;
}

/** Returns the items, rows and questions that hold all of a block's marks. Undefined if a mark is anywhere else. */
function holdersIn(position: Position, text: MarkedText): readonly LineRange[] | undefined {
  const block = position.blocks[position.at];
  const holders = block && markedParts(block, position.end, text);
  if (!block || !holders?.some(({ end }) => end >= block.end) || !mayContinue(position, text)) return holders;
  return [...holders, { start: block.end, end: nextItemLine(position, text) ?? nextHeadingLine(position, text) }];
}

/** A nested list that is indented too little splits a numbered list in two. Returns the line at which that resumes. */
function nextItemLine({ blocks, at }: Position, { lines }: MarkedText): number | undefined {
  const [list, nested, rest] = blocks.slice(at, at + 3).map(({ kind, start }) => (kind === "list" ? start : -1));
  const isNumbered = (line = -1): boolean => /^\d+[.)] /.test(lines[line] ?? "");
  const resumes = isNumbered(list) && /^ +[-*+] /.test(lines[nested ?? -1] ?? "") && isNumbered(rest);
  return resumes && parseInt(lines[rest ?? -1] ?? "") > 1 ? rest : undefined;
}

/** The publisher adds this to a line that gives away a call, whose invitation may fill several items or rows. */
export const callTag = "#private/recognised-call";

function markedParts(block: Block, parentEnd: number, text: MarkedText): readonly LineRange[] | undefined {
  if (!["heading", "container"].includes(block.kind) && textOf(block, text.lines).includes(callTag)) return undefined;
  switch (block.kind) {
    case "heading":
      return [];
    case "comment":
      // A comment that only names a private question has no tag of its own.
      return hasPrivateTag(textOf(block, text.lines)) || hasRangeMark(textOf(block, text.lines)) ? undefined : [block];
    case "list":
      return hasTagItem(block, text) ? undefined : markedItems(block, text);
    case "table": {
      const rows = block.children.filter((row) => holdsMark(row, text));
      // A line of tags directly below a table is parsed as its last row.
      if (rows.some(({ start }) => isOnlyTags(text.lines[start] ?? ""))) return undefined;
      return holdsMark({ start: block.start, end: block.start + 2 }, text) ? [block] : rows;
    }
    case "container":
      return markedContent(block, parentEnd, text);
    case "fence":
      return block.info === "page" && block.isClosed ? markedEntries(block, text) : undefined;
    default:
      return undefined;
  }
}

/**
 * Whether an item, row or question may go on in the block below it, as when a picture or code was not indented. Only
 * an ordinary paragraph or a new topic shows that it has ended.
 */
function mayContinue({ blocks, at }: Position, { lines }: MarkedText): boolean {
  const block = blocks[at];
  const next = blocks.find(
    (each, index) =>
      index > at && (!isInvisible(each, lines) || (each.kind === "definition" && each.start === block?.end)),
  );
  if (!block || !next || !(["list", "table"].includes(block.kind) || isPoint(block))) return false;
  if (next.kind === "heading" || next.kind === "rule") return false;
  const touches = next.start === block.end;
  if (isPoint(next) || isCue(next, lines)) return touches && !isPoint(block);
  if (block.kind === "table") return next.kind === "container" || isCaption(next, lines);
  const isIndented = indentOf(lines[next.start] ?? "") > indentOf(lines[block.start] ?? "");
  return next.kind !== "paragraph" || isPicture(next, lines) || (block.kind === "list" && (touches || isIndented));
}

/** Whether an item consists of tags alone. It then stands for the item that holds its list, if there is one. */
const hasTagItem = (list: Block, text: MarkedText): boolean =>
  list.children.some(
    (item) =>
      item.children.length === 1 &&
      holdsMark(item, text) &&
      isOnlyTags(textOf(item, text.lines).replace(/^\s*\d+/, "")),
  );

/** A mark in a nested item leaves the outer one public. */
const markedItems = (list: Block, text: MarkedText): readonly LineRange[] =>
  list.children.flatMap((item) =>
    item.children.some((child) => (child.kind === "list" ? hasTagItem(child, text) : holdsMark(child, text)))
      ? [item]
      : item.children.flatMap((child) => (child.kind === "list" ? markedItems(child, text) : [])),
  );

/** A question holds any mark that no smaller part of it holds. A folded part holds none. */
function markedContent(container: Container, parentEnd: number, text: MarkedText): readonly LineRange[] | undefined {
  const { children: blocks, isClosed } = container;
  const end = isClosed ? container.end - 1 : parentEnd;
  const parts = blocks.map((block, at) => {
    if (!holdsMark(block, text)) return [];
    const holders = holdersIn({ blocks, at, end }, text);
    return holders && [...holders, ...titledRanges({ blocks, at, end }, text)];
  });
  const whole = isPoint(container) ? [{ start: container.start, end: Math.max(end, container.end) }] : undefined;
  return namesContainer(container, text) || parts.includes(undefined) ? whole : parts.flatMap((each) => each ?? []);
}

/** Whether a mark is on a container's title, in a question's own words, or on a line of tags that ends a question. */
function namesContainer(container: Container, text: MarkedText): boolean {
  const { start, children } = container;
  if (!isPoint(container)) return text.marked.has(start);
  const question = children.find(({ kind }) => kind !== "comment" && kind !== "definition");
  const last = children.findLast((block) => isLoneTag(block, text.lines) || !isInvisible(block, text.lines));
  const lastLine = (last?.end ?? 0) - 1;
  return (
    holdsMark({ start, end: question?.end ?? start + 1 }, text) ||
    (text.marked.has(lastLine) && isOnlyTags(text.lines[lastLine] ?? ""))
  );
}

/** The lines of an imported page are separate entries, apart from those that are indented below one. */
const markedEntries = (fence: Fence, { lines, marked }: MarkedText): readonly LineRange[] =>
  linesOfBlock(fence).flatMap((start) => {
    if (!marked.has(start)) return [];
    const isNested = (line: string): boolean => line.trim() === "" || indentOf(line) > indentOf(lines[start] ?? "");
    let end = start + 1;
    while (end < fence.end - 1 && isNested(lines[end] ?? "")) end++;
    return { start, end };
  });

function betweenHeadings(position: Position, text: MarkedText): LineRange {
  const { blocks, at } = position;
  const above = blocks.findLast((block, index) => index <= at && (block.kind === "heading" || isRemark(block, text)));
  return { start: (above?.kind === "heading" ? above.end : above?.start) ?? 0, end: nextHeadingLine(position, text) };
}

const isRemark = (block: Block, { lines, isRemarks }: MarkedText): boolean => isRemarks === true && isCue(block, lines);

/** Returns the line of the next heading that plainly lies outside whatever is open at a position. */
export function nextHeadingLine(position: Position, text: MarkedText): number {
  const { blocks, at } = position;
  const count = (block: Block, tag: RegExp): number => textOf(block, text.lines).match(tag)?.length ?? 0;
  const first = blocks.findLastIndex((block, index) => index <= at && block.kind === "heading") + 1;
  let openDetails = 0;
  for (let index = first; index < blocks.length; index++) {
    const block = blocks[index] as Block;
    const isIndented = indentOf(text.lines[block.start] ?? "") > indentOf(text.lines[blocks[at]?.start ?? 0] ?? "");
    const isBoundary = (endsSection(position, index, 6) && !isIndented) || isRemark(block, text);
    if (index > at && isBoundary && openDetails === 0) return rangeBetween(position, at, index).end;
    // The author may have meant a block that lacks its closing line to go on past whatever cuts it short.
    if (index >= at && "isClosed" in block && !block.isClosed) break;
    if (block.kind !== "paragraph" && block.kind !== "comment") continue;
    const opened = Math.max(openDetails + count(block, /<details\b/gi), count(block, /<summary\b/gi));
    openDetails = Math.max(opened - count(block, /<\/details>/gi), 0);
  }
  return position.end;
}

/** A scene lasts until the next cue or the end of the article. It starts at the heading, if its cue follows one. */
function sceneFrom(position: Position, { lines, isRemarks = false }: MarkedText): LineRange {
  const { blocks, at } = position;
  const namesStep = (block: Block): boolean => isRemarks && block.kind === "heading" && block.level === 2;
  const openingOf = (cue: number): number => {
    const above = blocks.findLastIndex((block, index) => index < cue && !isInvisible(block, lines));
    const heading = blocks[above];
    return heading?.kind === "heading" && !namesStep(heading) ? above : cue;
  };
  const endsArticle = (block: Block): boolean =>
    isPoint(block) ||
    namesStep(block) ||
    (block.kind === "heading" &&
      block.level <= 2 &&
      (isMinutesTitle(block.text) || !isInArticle({ title: block.text })));
  const next = blocks.findIndex((block, index) => index > at && (isCue(block, lines) || endsArticle(block)));
  return rangeBetween(position, openingOf(at), next < 0 ? blocks.length : openingOf(next));
}

const isPointComment = ({ kind, start }: Block, { lines }: MarkedText): boolean =>
  kind === "comment" && opensPointMinutes(lines[start] ?? "");

/** Returns the lines from one block up to another. The comments directly above a block go with it. */
function rangeBetween({ blocks, end }: Position, first: number, next: number): LineRange {
  const startOf = (index: number): number => {
    let top = index;
    while (blocks[top - 1]?.kind === "comment") top--;
    return blocks[top]?.start ?? end;
  };
  return { start: startOf(first), end: next < blocks.length ? startOf(next) : end };
}

/** Whether the block at `index` is a heading that ends a section of `level`, which is open at a position. */
function endsSection({ blocks, at }: Position, index: number, level: number): boolean {
  const [above, block] = [blocks[index - 1], blocks[index]];
  // The author may have meant the heading to lie inside the container that it cuts short.
  if (index <= at || block?.kind !== "heading" || (above?.kind === "container" && !above.isClosed)) return false;
  return block.level <= level && (!isDashedHeading(block) || blocks.slice(0, at + 1).some(isDashedHeading));
}

export function sectionFrom(position: Position, level: number): LineRange {
  const next = position.blocks.findIndex((_, index) => endsSection(position, index, level));
  return rangeBetween(position, position.at, next < 0 ? position.blocks.length : next);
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
