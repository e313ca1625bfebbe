// Proposes the lines that go with a doubtful one. The organiser sees the proposal before anything is moved.
import { allBlocks, type Block, readIntendedBlocks } from "#reading/markdown/block-model";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { opensMinutes } from "#reading/publishing/minutes-title";

/** 0-based lines. `end` is exclusive. */
export type Extent = Pick<Block, "start" | "end">;

const hasText = (line = ""): boolean => line.trim() !== "";

/** A list may start in the same column as its field. */
const depthOf = (line: string): number => line.search(/\S|$/) + (/^\s*-\s/.test(line) ? 0.5 : 0);

/** Returns a line with the lines that are indented below it, however slightly. */
export function withNested(lines: readonly string[], start: number, limit: number): Extent {
  const isOutside = (line: string, at: number): boolean =>
    at >= limit || (at > start && hasText(line) && depthOf(line) <= depthOf(lines[start] ?? ""));
  const end = lines.findIndex(isOutside);
  return { start, end: end < 0 ? limit : end };
}

/** Returns a field or, within a list, its whole entry. A YAML comment goes with the field below it. */
function fieldExtent(lines: readonly string[], line: number, limit: number): Extent {
  if (/^\s*#/.test(lines[line] ?? "") && line + 1 < limit) {
    const below = fieldExtent(lines, line + 1, limit);
    return { start: Math.min(line, below.start), end: below.end };
  }
  const starts = [...lines.keys()].filter((at) => at <= line && /^\s*- |^\w/.test(lines[at] ?? ""));
  return (
    starts.map((start) => withNested(lines, start, limit)).findLast(({ end }) => line < end) ?? {
      start: line,
      end: line + 1,
    }
  );
}

const rangeMark = /<!--.*(?:private|confidential).*-->|%%.*private.*%%|#private[\s/:_-]+(?:start|begin|end|stop)\b/i;
const rangeEnd = /\/\s*private|\b(?:end|stop)\b/i;

/** Returns the line after the last mark that may close what `line` opens. */
function endOfMark(lines: readonly string[], line: number): number | undefined {
  const text = lines[line] ?? "";
  const find = (test: (each: string) => boolean): number => lines.findIndex((each, at) => at > line && test(each));
  if (rangeMark.test(text) && !rangeEnd.test(text)) {
    let depth = 1;
    const end = find((each) => rangeMark.test(each) && (depth += rangeEnd.test(each) ? -1 : 1) === 0);
    if (end >= 0) return end + 1;
  }
  if (text.split("%%").length % 2 === 0) return find((each) => each.includes("%%")) + 1 || undefined;
  if (!text.includes("<!--")) return undefined;
  const closing = text.includes("-->") ? line : find((each) => each.includes("-->"));
  if (closing < 0) return undefined;
  // An arrow or an inner comment ends a comment sooner than its author meant.
  const next = lines.findIndex((each, at) => at > closing && (each.includes("<!--") || /^#+ /.test(each)));
  return lines.slice(0, next < 0 ? undefined : next).findLastIndex((each) => each.includes("-->")) + 1;
}

/** A mark with no text of its own, or a sentence that introduces something, is about what follows. */
const pointsBelow = (text: string): boolean =>
  /^\W*(?:<!--|%%)(?!\s*\/).*(?:private|confidential|publish|internal|hide)|\b(?:next|below|following)\b.*(?:-->|%%)\s*$|:[*_]*\s*(?:#private)?\s*$|^\W*#?(?:private|confidential)\W*$/i.test(
    text,
  ) && !rangeEnd.test(text);

/** `source` has line feeds. */
export function extentOf(source: string, line: number): Extent {
  const lines = source.split("\n");
  const { bodyLine = 0 } = findFrontMatter(source) ?? {};
  if (line < bodyLine) return fieldExtent(lines, line, bodyLine - 1);
  const blocks = allBlocks(readIntendedBlocks(lines.map((each, at) => (at < bodyLine ? "" : each)).join("\n")));
  const around = (at: number): Extent => {
    const holding = blocks.filter(({ start, end }) => start <= at && at < end);
    const block =
      holding.findLast(({ kind }) => kind === "item" || kind === "row") ??
      holding.find(
        (each) => each.kind === "quote" || (each.kind === "container" && at <= (each.children[0]?.end ?? 0) - 1),
      ) ??
      holding.at(-1);
    if (block?.kind === "item")
      return { start: block.start, end: Math.max(block.end, withNested(lines, block.start, lines.length).end) };
    if (block?.kind === "row" && holding.find(({ kind }) => kind === "table")?.start === at)
      return holding.find(({ kind }) => kind === "table") ?? block;
    if (block?.kind !== "heading") return block ?? { start: at, end: at + 1 };
    // The sections below minutes, such as “Decisions”, may be minutes too.
    const level = opensMinutes(block.text) && block.level <= 2 ? 0 : block.level;
    const next = blocks.find((each) => each.kind === "heading" && each.start > at && each.level <= level);
    const end = next?.start ?? lines.length;
    // A comment directly above a heading is that heading's syntax.
    return { start: block.start, end: next && /^<!--.*-->$/.test(lines[end - 1] ?? "") ? end - 1 : end };
  };
  const own = around(line);
  const marked = endOfMark(lines, line);
  if (marked !== undefined && marked > own.end)
    return { start: own.start, end: Math.max(marked, around(marked - 1).end) };
  const below = lines.findIndex((each, at) => at >= own.end && hasText(each));
  if (below < 0 || (!pointsBelow(lines[own.end - 1] ?? "") && !lines[line]?.startsWith("<!-- point:"))) return own;
  return {
    start: own.start,
    end: blocks.find(({ kind, start }) => kind === "list" && start === below)?.end ?? around(below).end,
  };
}

/** Widens an extent to the heading that it would leave bare. */
export function withBareHeading(source: string, { start, end }: Extent): Extent {
  const lines = source.split("\n");
  const levelOf = (line = ""): number => /^#{1,6}(?= )/.exec(line)?.[0].length ?? Infinity;
  const above = lines.findLastIndex((line, at) => at < start && hasText(line));
  const below = lines.find((line, at) => at >= end && hasText(line));
  const isBare = levelOf(lines[above]) < Infinity && (below === undefined || levelOf(below) <= levelOf(lines[above]));
  return isBare && above >= (findFrontMatter(source)?.bodyLine ?? 0) ? { start: above, end } : { start, end };
}
