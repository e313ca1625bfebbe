// Works out which lines a private mark may cover. If only one answer is plausible, the reach is known. Otherwise the
// organiser chooses, because a wrong guess either publishes private text or withholds public text.
import { allBlocks, type Block, readIntendedBlocks } from "#reading/markdown/block-model";
import { findFrontMatter } from "#reading/markdown/front-matter";
import type { DoubtKind } from "#reading/model/doubt";
import { withoutSyntaxComments } from "#reading/publishing/comments";
import { findDoubts, passesGate } from "#reading/publishing/gate";
import { hasPrivateTag, withoutPrivateTags } from "#reading/publishing/privacy";
import { opensRange, rangeTag } from "#reading/publishing/wide-marks";

/** 0-based lines. `end` is exclusive. */
export type Extent = Pick<Block, "start" | "end">;

export interface Choice extends Extent {
  readonly label: string;
}

export interface Reach {
  /** Exactly one if the reach is known. */
  readonly choices: readonly Choice[];
  readonly isKnown: boolean;
}

const hasText = (line = ""): boolean => line.trim() !== "";
const isSyntax = (line?: string): boolean => hasText(line) && !hasText(withoutSyntaxComments(line ?? ""));

/** A YAML list may start in the same column as its field. */
const depthOf = (line: string): number => line.search(/\S|$/) + (/^\s*-\s/.test(line) ? 0.5 : 0);

/** Returns a line with the lines that are indented below it, however slightly. */
function withNested(lines: readonly string[], start: number, limit = lines.length): Extent {
  const isOutside = (line: string, at: number): boolean =>
    at >= limit || (at > start && hasText(line) && depthOf(line) <= depthOf(lines[start] ?? ""));
  const next = lines.findIndex(isOutside);
  return { start, end: lines.slice(0, next < 0 ? limit : next).findLastIndex(hasText) + 1 };
}

const known = (label: string, extent: Extent): Reach => ({ choices: [{ ...extent, label }], isKnown: true });

/** Omits the extents that are undefined, or that cover the same text as an earlier one. */
function unknown(lines: readonly string[], extents: Readonly<Record<string, Extent | undefined>>): Reach {
  const all = Object.entries(extents).flatMap(([label, each]) => (each ? { ...each, label } : []));
  const texts = all.map(({ start, end }) => lines.slice(start, end).join("\n").trim());
  return { choices: all.filter((_, at) => texts.indexOf(texts[at] ?? "") === at), isKnown: false };
}

/** These fields stand for their whole entry in a list, as a heading does for its section. */
const namingField = /^[\s{-]*["']?(?:id|title|ask|read|reading|private|tags?)\b/;

/** `limit` is the line at which the YAML ends. */
export function reachInYaml(lines: readonly string[], line: number, limit: number): Reach {
  if (/^\s*#/.test(lines[line] ?? "") && line + 1 < limit) {
    const { choices } = reachInYaml(lines, line + 1, limit);
    return { choices: choices.map((each) => ({ ...each, start: Math.min(line, each.start) })), isKnown: false };
  }
  const innermost = (opening: RegExp): Extent | undefined =>
    [...lines.keys()]
      .filter((at) => at <= line && opening.test(lines[at] ?? ""))
      .map((start) => withNested(lines, start, limit))
      .findLast(({ end }) => line < end);
  const entry = innermost(/^\s*- /);
  const field = innermost(/^\s*(?:- |["']?\w+["']?:(?:\s|$))/) ?? { start: line, end: line + 1 };
  const opening = lines[field.start] ?? "";
  if (entry && namingField.test(opening)) return known("This entry", entry);
  // A value in brackets may hold public entries too, and a caption or a table is only part of its evidence.
  const isPlain = field.start !== entry?.start && !/^\s*(?:caption|table|figure|lab):|^[^:]*:\s*[[{]/.test(opening);
  if (isPlain) return known("This field", field);
  const isFlowEntry = /^\s*- (?:\{.*\btitle:[^:]*#private|[^:{[]*$)/i.test(opening);
  return isFlowEntry ? known("This entry", field) : unknown(lines, { "This field": field, "This entry": entry });
}

const rangeMark = new RegExp(`<!--|%%|${rangeTag.source}`, "i");
const rangeEnd =
  /(?:<!--|%%)\W*(?:\/|(?:end|stop)\b)|\b(?:end|stop)\W*(?:-->|%%)|#private[\s/:_-]*(?:end|stop)\b|#(?:\/|(?:end|stop)[/_-]?)private/i;
const rangeStart = /\b(?:start|begin)\b|(?:<!--|%%)\s*private\s*(?:-->|%%)/i;

/** These raise no doubt themselves, but show that the author meant a tag to open a range. */
const informalEnd =
  /(?<![^\s<[({])\/private(?![\w/-])|(?<![\w-])end(?: of)?(?: the)?[ :_-]+private\b|\bprivate[ :_-]+ends?\b|(?<!\S)#(?:end|public)(?![\w-])/i;

/** In a text with a range, no reach is known: a tag may be one end of the range, and a block may hold the other. */
export const mayHaveRange = (source: string): boolean => opensRange(source) || informalEnd.test(source);

/** Returns the line of the mark that may close what `line` opens, or -1. */
function closingLine(lines: readonly string[], line: number): number {
  const text = lines[line] ?? "";
  const find = (test: (each: string) => boolean): number => lines.findIndex((each, at) => at > line && test(each));
  if (text.split("%%").length % 2 === 0) return find((each) => each.includes("%%"));
  if (!(rangeMark.test(text) || hasPrivateTag(text)) || rangeEnd.test(text)) return -1;
  let depth = 1;
  const step = (each: string): number => (rangeEnd.test(each) ? -1 : Number(rangeStart.test(each)));
  const paired = find((each) => rangeMark.test(each) && (depth += step(each)) === 0);
  if (paired >= 0 || !text.includes("<!--")) return paired;
  // A “-->” or an inner comment ends a comment sooner than its author meant.
  const closing = text.includes("-->") ? line : find((each) => each.includes("-->"));
  const next = lines.findIndex((each, at) => at > closing && /<!--|^#+ /.test(each));
  return lines.slice(0, next < 0 ? undefined : next).findLastIndex((each) => each.includes("-->"));
}

/** Words that refer to other text, a lead-in that ends in a colon, or a line in bold or italics. */
const pointsElsewhere =
  /\b(?:below|above|follows|following|from here|here on|onwards?|the rest|everything|anything|whole|entire|(?:this|these|next|last|previous)(?: \w+)? (?:section|page|file|session|part|paragraph|line|item|note|list|point|question)s?)\b|:[*_]*\s*$|^\s*([*_]+)[^*_]+\1\s*$/i;

/** A picture, HTML, a caption, or a line of tags or properties. Each belongs with some other text. */
const isAttachment = (text: string): boolean =>
  /^\s*(?:<|\^|[*_]*(?:table|figure|listing) \d|— |[*_]*(?:tags?|status)\W*:)|!\[/im.test(text) ||
  !/[\p{L}\p{N}]/u.test(text.replace(/[#^]\S+|^\s*\d+[.)]/g, ""));

/** Such a section may be part of the minutes above it. */
const continuesMinutes =
  /^#+ .*\b(?:decisions?|actions?|next steps|attend|present\b|apolog|outcome|to.?do|AOB|business)/i;

/** The blocks of a Markdown text that has line feeds. */
class Outline {
  readonly lines: readonly string[];
  readonly #top: readonly Block[];

  constructor(source: string, bodyLine: number) {
    this.lines = source.split("\n");
    this.#top = readIntendedBlocks(this.lines.map((each, at) => (at < bodyLine ? "" : each)).join("\n"));
  }

  textOf = ({ start, end }: Extent): string => this.lines.slice(start, end).join("\n");

  /** Returns the blocks that hold a line, the outermost first. */
  holding = (line: number): readonly Block[] =>
    allBlocks(this.#top).filter(({ start, end }) => start <= line && line < end);

  /** Returns the smallest block around a line that can be removed without breaking another. */
  blockAt(line: number): Block {
    const holding = this.holding(line);
    const isHead = ({ kind, start, children }: Block): boolean =>
      (kind === "container" && line < (children.find((each) => each.kind !== "comment")?.end ?? Infinity)) ||
      (kind === "table" && line === start);
    const block =
      holding.findLast((each) => each.kind === "table" && isHead(each)) ??
      holding.findLast(({ kind }) => kind === "item" || kind === "row") ??
      holding.findLast((each) => each.kind === "quote" || isHead(each)) ??
      holding.at(-1);
    if (!block) return { kind: "paragraph", start: line, end: line + 1, children: [] };
    if (block.kind !== "item") return block;
    const limit = holding.findLast(({ kind }) => kind === "container" || kind === "quote")?.end;
    return { ...block, end: Math.max(block.end, withNested(this.lines, block.start, limit).end) };
  }

  /** Returns the block at `line`, the blocks beside it within its container, and the line at which they end. */
  around(line: number) {
    const block = this.blockAt(line);
    const parent = this.holding(line).findLast((each) => each.kind === "container" && each.start < block.start);
    const blocks = parent?.children ?? this.#top;
    const end = parent?.kind === "container" ? parent.end - Number(parent.isClosed) : this.lines.length;
    const previous = blocks.findLast((each) => each.end <= block.start);
    return { block, blocks, end, previous, next: blocks.find(({ start }) => start >= block.end) };
  }

  /** Returns the line at which the section around `line` ends. */
  sectionEnd(line: number): number {
    const { blocks, end } = this.around(line);
    const headings = blocks.filter((block) => block.kind === "heading");
    const level = headings.findLast(({ start }) => start <= line)?.level ?? 6;
    const next = headings.find((each) => each.start > line && each.level <= level);
    return next ? this.#withSyntaxAbove(next.start) : end;
  }

  /** Comments such as `<!-- reading: raft -->` belong to the heading below them. */
  #withSyntaxAbove(line: number): number {
    const above = this.lines.findLastIndex((each, at) => at < line && hasText(each));
    return isSyntax(this.lines[above]) ? this.#withSyntaxAbove(above) : line;
  }

  /** Widens an extent to the heading that it would leave bare, and to that heading's syntax. */
  withHeading({ start, end }: Extent): Extent {
    const levelAt = (line: number): number => {
      const block = this.holding(line).at(-1);
      return block?.kind === "heading" ? block.level : Infinity;
    };
    const above = this.lines.findLastIndex((line, at) => at < start && hasText(line) && !isSyntax(line));
    const below = this.lines.findIndex((line, at) => at >= end && hasText(line) && !isSyntax(line));
    const isBare = levelAt(above) < Infinity && (below < 0 || levelAt(below) <= levelAt(above));
    const first = isBare ? (this.holding(above).at(-1)?.start ?? above) : start;
    return { start: levelAt(first) < Infinity ? this.#withSyntaxAbove(first) : first, end };
  }
}

/** Whether the tag or the detail in `block` can only be about that block. */
function standsAlone(outline: Outline, line: number, kind: DoubtKind): boolean {
  const { block, previous, next } = outline.around(line);
  const text = withoutPrivateTags(outline.textOf(block));
  const [first = "", ...others] = text.trim().split("\n");
  const isProse = (other: Block): boolean =>
    other.kind === "paragraph" &&
    !/^(?:\s|\*[^*]|_[^_])/.test(outline.textOf(other)) &&
    !isAttachment(outline.textOf(other));
  const isOwnPart = (other: Block): boolean =>
    other.kind === "container" && (other.name === "point" || block.kind !== "item");
  const endsSection = !next || next.kind === "heading" || next.kind === "rule";
  const isLast = !outline.holding(block.end).some(({ start, kind }) => start <= line && kind !== "container");
  // A list, a picture or a listing may continue the block above it.
  const leadsOn = isLast && !endsSection && !(next.start > block.end && (isProse(next) || isOwnPart(next)));
  if (block.kind === "definition" || outline.holding(line).at(-1)?.kind === "heading")
    return block.kind === "definition";
  if (block.kind === "container") return block.isClosed && (block.name === "point" || line === block.start) && !leadsOn;
  const ownWords = block.kind === "item" ? first : text;
  if (leadsOn || rangeMark.test(outline.textOf(block)) || pointsElsewhere.test(ownWords) || isCue(first)) return false;
  if (block.kind === "quote") return /^>\s*\[!private|\w.*#private/i.test(outline.lines[block.start] ?? "");
  // A tag on a line of its own may be about the text on either side.
  if (isAttachment(ownWords) || /^[\s>]*(?:#\S+\s*)+$/.test(outline.lines[line] ?? "")) return false;
  if (block.kind !== "paragraph") return block.kind === "item" || block.kind === "row";
  if (/<(?:details|div|aside)\b/i.test(outline.textOf({ start: 0, end: block.start }))) return false;
  // A line that starts a sentence may be a separate statement, and a few words without a full stop may be a title.
  if (others.some((each) => !/^\s*(?:\p{Ll}[\p{L}\p{N}'’-]*(?:[\s,.;!?]|$)|$)/u.test(each))) return false;
  if (kind !== "tag") return !/[.!?]\s+\p{Lu}/u.test(text);
  const isTitle = !endsSection && !/[.!?]/.test(text) && text.trim().split(/\s+/).length <= 8;
  const isCaption = previous && !isProse(previous) && !["heading", "list", "container"].includes(previous.kind);
  return !isTitle && !isCaption;
}

/** A label in brackets at the end of a sentence, or a hashtag beside one, is used like a tag. */
const labelsSentence = /(?:\w+\W+){3}.*(?:[([][^)\]]+[)\]]\W*|#[\w-]+\s*)$|^#[\w-]+ \w+ \w+/;

/** A quotation that starts with a link opens a remark, or a scene of a guide. */
export const isCue = (line = ""): boolean => /^ {0,3}> *\[(?!!)/.test(line);

/** `source` is Markdown with line feeds. In a file of remarks, a tag or a detail covers its whole remark. */
export function reachOf(source: string, line: number, kind: DoubtKind, isRemarks = false): Reach {
  const { bodyLine = 0 } = findFrontMatter(source) ?? {};
  const outline = new Outline(source, bodyLine);
  const { lines } = outline;
  if (line < bodyLine) return reachInYaml(lines, line, bodyLine - 1);
  const { block, blocks, previous, next, end: last } = outline.around(line);
  const from = (end: number): Extent => outline.withHeading({ start: block.start, end });
  const endAt = (opens: (each: Block) => boolean): number =>
    blocks.find((each) => each.start > line && opens(each))?.start ?? last;
  const section = from(outline.sectionEnd(line));
  const rest = { "Everything from here down": from(last) };

  if (isSyntax(lines[line])) {
    const end = endAt((each) => each.kind === "heading" || isSyntax(lines[each.start]));
    return known("This section", { start: line, end: next?.kind === "heading" ? outline.sectionEnd(next.start) : end });
  }
  const isContinued = continuesMinutes.test(lines[section.end] ?? "");
  if (block.kind === "heading" && kind === "minutes" && !isContinued) return known("This section", section);
  if (block.kind === "heading") return unknown(lines, { "This section": section, ...rest });

  const opens = (each: Block): boolean => each.kind === "heading" || isCue(lines[each.start]);
  const cue = blocks.findLast((each) => each.start <= line && opens(each));
  // The heading stays, because the remarks below it may belong to its step.
  const scene = cue?.kind === "quote" ? { start: cue.start, end: endAt(opens) } : undefined;
  const remark = isRemarks ? scene : undefined;
  const own = remark ?? from(block.end);
  const holding = outline.holding(line);
  const list = holding.find((each) => each.kind === "list" || each.kind === "table");
  const isWorded =
    kind === "comment" || kind === "minutes" || (kind === "label" && !labelsSentence.test(lines[line] ?? ""));
  // Another mark within the block may reach further, and would leave with it.
  const hasOtherMark = findDoubts(`\n${outline.textOf(own)}`).some(
    (each) => own.start + each.line - 1 !== line && (each.kind === "comment" || each.kind === "label"),
  );
  // A password that the gate has not recognised may be beside a call.
  const nearby = kind === "call" ? lines.slice((previous ?? list ?? own).start, (next ?? list ?? own).end) : [];
  const hasLooseCode = nearby.some((each) => /\b(?:pass(?:word|code)|pin)\b/i.test(each) && passesGate(each));
  const label = ["item", "row", "paragraph"].includes(block.kind) ? `This ${block.kind}` : "This block";
  const isAlone = remark ? !rangeMark.test(lines[line] ?? "") : standsAlone(outline, line, kind);
  if (isAlone && !isWorded && !hasOtherMark && !hasLooseCode && !mayHaveRange(source))
    return known(remark ? "This remark" : label, own);

  const closing = closingLine(lines, line);
  const above = previous?.kind === "heading" ? undefined : previous;
  const leaf = holding.at(-1);
  const isOwnLine = leaf?.kind === "paragraph" || (leaf?.kind === "fence" && leaf.info === "page");
  return unknown(lines, {
    "Up to the closing mark": closing >= block.end ? from(outline.blockAt(closing).end) : undefined,
    ...(block.kind === "comment" ? { "Only the comment": block } : { [label]: from(block.end) }),
    "Only this line": isOwnLine ? withNested(lines, line, leaf.end) : undefined,
    "The whole list or table": list && outline.withHeading(list),
    [isRemarks ? "This remark" : "This scene"]: scene,
    "The whole question or folded part": holding.findLast((each) => each.kind === "container"),
    "With the text above it": above && outline.withHeading({ start: above.start, end: block.end }),
    "With the text below it": next && from(next.kind === "heading" ? outline.sectionEnd(next.start) : next.end),
    "To the end of the section": section,
    ...rest,
    "All of the file's text": { start: bodyLine, end: lines.length },
  });
}
