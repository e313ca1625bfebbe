// Removes the private parts of a Markdown text: comments, and whatever a tag "#private" covers.
import { bisect } from "#base/binary-search";
import { allBlocks, type Block, linesOfBlock, readIntendedBlocks, splitIntoLines } from "#reading/markdown/block-model";
import { usedReferences } from "#reading/markdown/inline-model";
import { referenceKey } from "#reading/markdown/inline-parser";
import { lineOffsets, sliceOf, type Span } from "#reading/markdown/spans";
import { isLoneTag } from "./block-roles";
import { findComments, mayHaveComment, spansOutside, withoutSyntaxComments } from "./comments";
import { hasHeadingLink, headingKeys, unpublishedAnchorTest, withoutHeadingNames } from "./heading-links";
import { hasNoteLink, withoutCopiedLabels } from "#reading/publishing/note-link-labels";
import { findMarks, type MarkRules, minutesWithoutHeading, unfinishedParts } from "./marked-lines";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { coveredRanges, type MarkedText } from "./private-blocks";
import { rangeComments } from "./private-ranges";
import { linesNaming } from "./repeated-questions";
import { withLineFeeds } from "#reading/lossless";

export interface AlsoWithheld extends Omit<MarkRules, "known"> {
  /** The keys of the season's private headings and passages, which links must not name. */
  readonly headings?: readonly string[];
}

export type Rules = AlsoWithheld & MarkRules & Pick<MarkedText, "isRemarks">;

/** What remains of a text whose lines end in "\n". */
interface Remainder {
  readonly text: string;
  /** The offset of each character in the original. */
  readonly origins: readonly number[];
}

const mayWithhold = (markdown: string, { minutes, points = [], readings = [] }: AlsoWithheld): boolean =>
  hasPrivateTag(markdown) ||
  mayHaveComment(withoutSyntaxComments(markdown)) ||
  (minutes === true && /minutes/i.test(markdown)) ||
  points.length > 0 ||
  readings.length > 0;

/** Returns a text that has nothing private unchanged. Otherwise, the result's lines end in "\n". */
export function withoutPrivateText(markdown: string, also: AlsoWithheld = {}): string {
  const { headings = [] } = also;
  const hasLinks = hasNoteLink(markdown) || hasHeadingLink(markdown) || headings.length > 0;
  if (!mayWithhold(markdown, also) && !hasLinks) return markdown;
  const text = withLineFeeds(markdown);
  const rest = withoutCopiedLabels(remainderOf(text, also).text);
  const hidden = [...headings, ...(rest === text ? [] : headingKeys(text))];
  const isUnpublished = rest === text ? undefined : unpublishedAnchorTest([rest]);
  const result = withoutHeadingNames(
    rest,
    (place) => hidden.includes(place.key) || (place.file === "" && isUnpublished?.(place) === true),
    text,
    hidden,
  );
  return result === text ? markdown : result;
}

/** Returns the 0-based lines of which the filter keeps nothing, apart from blank ones. */
export function withheldLines(markdown: string, rules: Rules = {}): ReadonlySet<number> {
  const whole = new Set<number>();
  if (!mayWithhold(markdown, rules)) return whole;
  const text = withLineFeeds(markdown);
  const kept = new Set(remainderOf(text, rules).origins);
  let offset = 0;
  for (const [at, line] of text.split("\n").entries()) {
    const areKept = [...line.matchAll(/\S/g)].map(({ index }) => kept.has(offset + index));
    if (areKept.length > 0 && !areKept.includes(true)) whole.add(at);
    offset += line.length + 1;
  }
  return whole;
}

/** Returns the stretches that the filter removes from a text whose lines end in "\n". White space does not end one. */
export function withheldSpans(text: string, rules: Rules = {}): readonly Span[] {
  if (!mayWithhold(text, rules)) return [];
  const kept = new Set(remainderOf(text, rules).origins);
  const spans: { from: number; to: number }[] = [];
  let open: (typeof spans)[number] | undefined;
  for (const { index } of text.matchAll(/\S/g)) {
    if (kept.has(index)) open = undefined;
    else if (open) open.to = index + 1;
    else spans.push((open = { from: index, to: index + 1 }));
  }
  return spans;
}

function remainderOf(text: string, rules: Rules): Remainder {
  let current: Remainder = { text, origins: Array.from({ length: text.length }, (_, at) => at) };
  // Removing a block can change the structure of what remains, so that is checked in turn.
  for (;;) {
    const redacted = withoutOverrun(current, rules) ?? redact(current, rules);
    const next = redacted.text === current.text ? withoutUnusedDefinitions(current, text) : redacted;
    if (next.text === current.text) return current;
    current = next;
  }
}

function without({ text, origins }: Remainder, removed: readonly Span[]): Remainder {
  const spans = spansOutside(text, removed);
  return {
    text: spans.map(({ from, to }) => text.slice(from, to)).join(""),
    origins: spans.flatMap(({ from, to }) => origins.slice(from, to)),
  };
}

/** A range with no fence in it, whose marks have lines of their own. The text below parses alike without it. */
const plainRange = new RegExp(`^\n?${rangeComments.opening}\n(?:(?!\`\`\`|~~~)[^])*\n${rangeComments.closing}\n?$`);

/**
 * Removes the first comment that overruns its block, if there is one. A tag in that block stays. To spare a parse for
 * each, plain ranges in a row are removed together.
 */
function withoutOverrun(remainder: Remainder, { known }: Rules): Remainder | undefined {
  const { text, origins } = remainder;
  const comments = findComments(text).filter(({ overruns }) => overruns !== undefined);
  const [comment] = comments;
  const isKnown = (span: Span): boolean => known?.includes(sliceOf(text, span)) === true;
  if (!comment || isKnown(comment)) return undefined;
  const other = comments.findIndex(
    (each) => isKnown(each) || !plainRange.test(text.slice(Math.max(each.from - 1, 0), each.to + 1)),
  );
  if (other !== 0) return without(remainder, other < 0 ? comments : comments.slice(0, other));
  const { from, to, overruns } = comment;
  if (!hasPrivateTag(text.slice(from, overruns))) return without(remainder, [comment]);
  const tag = "<!-- #private -->";
  return {
    text: text.slice(0, from) + tag + text.slice(to),
    origins: origins.toSpliced(from, to - from, ...Array.from(tag, () => -1)),
  };
}

function redact(remainder: Remainder, rules: Rules): Remainder {
  const { text } = remainder;
  const lines = splitIntoLines(text);
  const blocks = readIntendedBlocks(text);
  const offsets = lineOffsets(lines);
  const withheld = coveredLines(lines, blocks, rules);
  for (const line of linesOfBlock({ start: 0, end: keptLineCount(text, blocks, rules) })) withheld.delete(line);
  const comments = findComments(text, blocks).filter(({ from, to }) => {
    const start = lineAt(offsets, from);
    const isSyntax = !mayHaveComment(withoutSyntaxComments(lines[start] ?? ""));
    const isCovered = linesOfBlock({ start, end: lineAt(offsets, to - 1) + 1 }).some((line) => withheld.has(line));
    return isCovered || !(isSyntax || rules.known?.includes(text.slice(from, to)));
  });
  return withoutLines(remainder, [...withheld], comments);
}

/** A tagged paragraph that is appended to `known` must not take that text, which is others' work, out of its file. */
function keptLineCount(text: string, blocks: readonly Block[], { known }: Rules): number {
  const earlier = known?.trimEnd();
  if (!earlier || !text.startsWith(`${earlier}\n\n`)) return 0;
  const { length } = splitIntoLines(earlier);
  const next = blocks.find(({ end }) => end > length);
  return next && next.start > length && !isLoneTag(next, splitIntoLines(text)) ? length : 0;
}

function withoutLines(remainder: Remainder, lines: readonly number[], comments: readonly Span[] = []): Remainder {
  if (lines.length === 0 && comments.length === 0) return remainder;
  const { text, origins } = remainder;
  const offsets = lineOffsets(splitIntoLines(text));
  const ofLines = lines.map((line) => ({ from: offsets[line] ?? 0, to: offsets[line + 1] ?? 0 }));
  const removed = [...ofLines, ...comments].toSorted((one, other) => one.from - other.from);
  // The last line gets an ending too, so that removing it leaves no blank line.
  const rest = without({ text: `${text}\n`, origins: [...origins, -1] }, removed);
  return { text: rest.text.slice(0, -1), origins: rest.origins.slice(0, -1) };
}

const lineAt = (offsets: readonly number[], offset: number): number =>
  bisect(1, offsets.length - 1, (line) => (offsets[line] ?? 0) > offset) - 1;

/** A question that is covered marks its follow-ups and its minutes in turn, wherever they stand. */
function coveredLines(lines: readonly string[], blocks: readonly Block[], rules: Rules): Set<number> {
  const { isRemarks, minutes } = rules;
  const points = allBlocks(blocks).flatMap((block) => {
    if (block.kind !== "container" || block.name !== "point") return [];
    return { line: block.start, id: block.rest.split(/\s/)[0], under: /\sunder="?([^\s"]+)/.exec(block.rest)?.[1] };
  });
  const marks = findMarks(lines, blocks, rules);
  const marked = new Set(marks.marked);
  const text = { lines, marked, isRemarks };
  const explicit = [
    ...unfinishedParts(blocks, lines, marks.enclosed),
    ...(minutes ? minutesWithoutHeading(blocks, text) : []),
  ];
  for (;;) {
    const ranges = [...explicit, ...coveredRanges(blocks, text)];
    const covered = new Set([...marked, ...marks.enclosed]);
    for (const { start, end } of ranges) for (let line = start; line < end; line++) covered.add(line);
    const ids = new Set(rules.points?.map(({ id }): string | undefined => id));
    for (const { id, line, under } of points) if (covered.has(line) || (under && ids.has(under))) ids.add(id);
    const added = [
      ...points.flatMap(({ id, line }) => (ids.has(id) && !covered.has(line) ? line : [])),
      ...linesNaming(ids, lines, blocks).filter((line) => !marked.has(line)),
    ];
    if (added.length === 0) return covered;
    for (const line of added) marked.add(line);
  }
}

/** Removes the definitions of the footnotes and links that `original` refers to, but its remainder does not. */
function withoutUnusedDefinitions(remainder: Remainder, original: string): Remainder {
  const { text } = remainder;
  if (text === original || !text.includes("]:")) return remainder;
  const used = usedReferences(original);
  const stillUsed = usedReferences(text);
  const [before = "", after = ""] = [original, text].map(referenceKey);
  // Withheld text may also name a definition where the parser sees no link, as in a caption's fence.
  const isUnused = (key: string): boolean =>
    !stillUsed.has(key) && (used.has(key) || before.split(`[${key}]`).length > after.split(`[${key}]`).length);
  const blocks = allBlocks(readIntendedBlocks(text));
  const unused = blocks.filter((block) => block.kind === "definition" && isUnused(referenceKey(block.label)));
  const lines = splitIntoLines(text);
  // Editors differ on a footnote's label and on where it ends, so it lasts until the next definition or heading.
  const footnotes = lines.flatMap((line, start) => {
    const label = /^\s*\[(\^[^\]]+)\]:/.exec(line)?.[1];
    const key = referenceKey(label ?? "");
    const isCited = stillUsed.has(key) || (/\s/.test(label ?? "") && after.split(`[${key}]`).length > 2);
    if (label === undefined || isCited || !isUnused(key)) return [];
    const next = blocks.find((block) => block.start > start && ["heading", "definition"].includes(block.kind));
    const end = lines.findIndex(
      (each, at) => at > start && (at === next?.start || /^(?:\[\^.*\]:|:::+\s*$)/.test(each)),
    );
    return { start, end: end < 0 ? lines.length : end };
  });
  return withoutLines(remainder, [...new Set([...unused, ...footnotes].flatMap(linesOfBlock))]);
}
