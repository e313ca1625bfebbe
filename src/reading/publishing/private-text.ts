// Removes the private parts of a Markdown text: comments, and whatever a tag "#private" covers.
import { lettersAndDigits } from "../../base/text";
import { allBlocks, type Block, linesOfBlock, readIntendedBlocks, splitIntoLines } from "../markdown/block-model";
import { findFrontMatter } from "../markdown/front-matter";
import { isMinutesTitle } from "../meeting/minutes-title";
import type { DiscussionPoint } from "../session/session";
import {
  findComments,
  lineOffsets,
  mayHaveComment,
  withoutComments,
  withoutOverrunningComments,
  withoutRanges,
  withoutSyntaxComments,
} from "./comments";
import { hasPrivateTag, newPrivateLineTest, type Public, withoutPrivateTags } from "./privacy";
import { coveredRanges, opensWithTags, pointComment, withParagraphsJoined } from "./private-blocks";

export interface AlsoWithheld {
  readonly minutes?: boolean;
  /** Private points, whose minutes go whether a comment or only their heading links them. */
  readonly points?: readonly Pick<DiscussionPoint, "id" | "text">[];
}

interface Rules extends AlsoWithheld {
  readonly isTagged: (line: string) => boolean;
  /** If set, a comment goes only with a block that holds a part of it. */
  readonly keepsComments?: boolean;
}

/** Returns a text that has nothing private unchanged. Otherwise, the result's lines end in "\n". */
export function withoutPrivateText(markdown: string, also: AlsoWithheld = {}): string {
  const mayChange =
    hasPrivateTag(markdown) ||
    mayHaveComment(withoutSyntaxComments(markdown)) ||
    (also.minutes === true && /minutes/i.test(markdown)) ||
    (also.points ?? []).length > 0;
  if (!mayChange) return markdown;
  const text = markdown.replace(/\r\n?/g, "\n");
  const result = redact(withoutOverrunningComments(text), { ...also, isTagged: hasPrivateTag });
  // Removing a block can change the structure of what remains, so that is checked in turn.
  return result === text ? markdown : withoutPrivateText(result, also);
}

/** For text that is shown without a session's syntax, and so keeps no comments at all. */
export const publicText = (markdown: string): Public<string> =>
  withoutComments(withoutPrivateText(markdown)) as Public<string>;

/** Removes only what the tags on lines that `known` lacks cover. */
export function withoutNewPrivateText(markdown: string, known: string): string {
  const isTagged = newPrivateLineTest(known);
  return markdown.split("\n").some(isTagged) ? redact(markdown, { isTagged, keepsComments: true }) : markdown;
}

function redact(markdown: string, rules: Rules): string {
  const lines = splitIntoLines(markdown);
  const text = lines.join("\n");
  const blocks = readIntendedBlocks(text);
  const offsets = lineOffsets(lines);
  const comments = findComments(text, blocks).map((comment) => ({
    ...comment,
    start: lineAt(offsets, comment.from),
    end: lineAt(offsets, comment.to - 1) + 1,
  }));
  const marked = markedLines(lines, blocks, rules);
  const covered = new Set([
    ...marked,
    ...coveredRanges(withParagraphsJoined(blocks, lines), lines.length, { lines, marked }).flatMap(linesOfBlock),
  ]);
  const withheld = withUnusedDefinitions(covered, lines, blocks);
  const isSyntax = (line: number): boolean => !mayHaveComment(withoutSyntaxComments(lines[line] ?? ""));
  const removed = comments.filter(
    (comment) =>
      linesOfBlock(comment).some((line) => withheld.has(line)) || !(rules.keepsComments || isSyntax(comment.start)),
  );
  if (withheld.size === 0 && removed.length === 0) return markdown;
  const ofLines = [...withheld].map((line) => ({ from: offsets[line] ?? 0, to: offsets[line + 1] ?? 0 }));
  const ranges = [...ofLines, ...removed].toSorted((one, other) => one.from - other.from);
  return withoutRanges(`${text}\n`, ranges).replace(/\n$/, "");
}

/** Finds the line of an offset by binary search. */
function lineAt(offsets: readonly number[], offset: number): number {
  let low = 0;
  let high = offsets.length - 1;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if ((offsets[middle] ?? 0) <= offset) low = middle;
    else high = middle;
  }
  return low;
}

function markedLines(
  lines: readonly string[],
  blocks: readonly Block[],
  { isTagged, minutes = false, points = [] }: Rules,
): ReadonlySet<number> {
  const questions = new Set(points.map(({ text }) => lettersAndDigits(withoutPrivateTags(text))));
  const isWithheldTitle = (title: string): boolean =>
    (minutes && isMinutesTitle(title)) || questions.has(lettersAndDigits(title));
  const opensWithheldPart = (block: Block): boolean => {
    if (block.kind === "heading") return isWithheldTitle(block.text);
    if (block.kind === "container") return isWithheldTitle(block.rest);
    const point = block.kind === "comment" ? pointComment.exec(lines[block.start] ?? "")?.[1] : undefined;
    return points.some(({ id }) => id === point);
  };
  return new Set([
    ...lines.flatMap((line, at) => (isTagged(line) ? at : [])),
    ...allBlocks(blocks).flatMap((block) => (opensWithheldPart(block) ? block.start : [])),
  ]);
}

/** Adds the definitions of the footnotes and links that only withheld text refers to. */
function withUnusedDefinitions(
  withheld: ReadonlySet<number>,
  lines: readonly string[],
  blocks: readonly Block[],
): ReadonlySet<number> {
  const definitions = allBlocks(blocks).filter((block) => block.kind === "definition");
  if (definitions.length === 0 || withheld.size === 0) return withheld;
  const openings = new Set(definitions.map(({ start }) => start));
  const labelsIn = (isWithheld: boolean): ReadonlySet<string> => {
    const text = lines.flatMap((line, at) => {
      if (withheld.has(at) !== isWithheld) return [];
      return openings.has(at) ? line.replace(/\[[^\]]*\]:/, "") : line;
    });
    const references = text.join(" ").match(/(?<=\[)[^[\]]+(?=\])/g) ?? [];
    return new Set(references.map(labelKey));
  };
  const hidden = labelsIn(true);
  const shown = labelsIn(false);
  const unused = definitions.filter(
    ({ start, label }) => !withheld.has(start) && hidden.has(labelKey(label)) && !shown.has(labelKey(label)),
  );
  if (unused.length === 0) return withheld;
  return withUnusedDefinitions(new Set([...withheld, ...unused.flatMap(linesOfBlock)]), lines, blocks);
}

const labelKey = (label: string): string => label.trim().replace(/\s+/g, " ").toUpperCase();

/** Enough for a banner, a comment, a title and a line of tags below it. */
const headLines = 40;

const onlyPictures = /^(?:\s*!\[(?:\[[^\]]*\]\]|[^\]]*\]\([^)]*\)))*\s*$/;

/** Any level of a nested tag counts, and so does "private-notes". Only a few common keywords of papers are exempt. */
const privateAmongTags =
  /(?<![\p{L}\p{N}_-])private(?![a-z\d]|[_-](?:information[_-]retrieval|set[_-]intersection|key|cloud|blockchain))/iu;

/** Whether a whole file is private: by its properties, by a tag in its title, or by a line of tags at its top. */
export function isPrivateFile(source: string): boolean {
  if (!/private|publish/i.test(source)) return false;
  const { yaml = "", bodyOffset = 0 } = findFrontMatter(source) ?? {};
  const fieldText = (name: string): string =>
    new RegExp(String.raw`^["']?${name}["']?[ \t]*:.*(?:\r?\n(?:[ \t#-].*)?)*`, "im").exec(yaml)?.[0] ?? "";
  const tags = fieldText("tags?");
  if (privateAmongTags.test(tags) || [tags, fieldText("title")].some(hasPrivateTag)) return true;
  if (/:\s*["']?(?:true|yes)\b/i.test(fieldText("private"))) return true;
  // Obsidian Publish's own switch.
  if (/:\s*["']?false\b/i.test(fieldText("publish"))) return true;
  const lines = source
    .slice(bodyOffset)
    .trimStart()
    .split(/\r\n?|\n/, headLines);
  if (!lines.some(hasPrivateTag)) return false;
  const isDecoration = ({ start, end }: Block): boolean => {
    const text = lines.slice(start, end).join("\n");
    return !hasPrivateTag(text) && onlyPictures.test(withoutComments(text));
  };
  const blocks = readIntendedBlocks(lines.join("\n")).filter((block) => !isDecoration(block));
  const [first, second] = withParagraphsJoined(blocks, lines);
  const isTitle = first?.kind === "heading" && first.level === 1;
  return isTitle ? hasPrivateTag(first.text) || opensWithTags(second, lines) : opensWithTags(first, lines);
}

/** Removes the names from questions. The guide's own label stays. */
export const withoutNames = (markdown: string): string =>
  markdown.replace(/^[\s>]*:{3,}\s*point\b.*$/gm, (header) =>
    header.replace(/\sby=(?!"guide"|guide\b)(?:"[^"]*"|\S*)/g, ""),
  );
