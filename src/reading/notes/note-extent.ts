// Where a note ends: at a heading, a rule or a definition, or with the list item or callout that holds it. All
// functions take lines without their endings.
import { indentOf, lettersAndDigits } from "#base/text";
import { hashText } from "../hash";
import { type Block, readBlocks, readIntendedBlocks } from "../markdown/block-model";
import { outsideComments } from "../publishing/comments";
import { type Lead, splitLead, startsLikeLabel } from "./note-line";

/** A block that ends a note, unless it was typed into the note's card. */
interface Boundary {
  readonly line: number;
  /** Identifies the block in the note's anchor, however it is reformatted. */
  readonly key: string;
  /** Set for a "#" or "##" heading, which a card always escapes. */
  readonly isMajor: boolean;
}

/** A quick test that spares most notes a parse. */
const mayStartBoundary = (line: string): boolean => /^ {0,3}(?:#+(?:\s|$)|[-*_=][-*_=\s]*$|\[.*\]:)/.test(line);

const gitSeparator = "=======";

const outsideContainers = (blocks: readonly Block[]): readonly Block[] =>
  blocks.flatMap((block) => (block.kind === "container" ? outsideContainers(block.children) : block));

export function boundariesIn(lines: readonly string[]): readonly Boundary[] {
  if (!lines.some(mayStartBoundary)) return [];
  const isUncommented = outsideComments(lines);
  return outsideContainers(readIntendedBlocks(lines.join("\n"))).flatMap((block) => {
    if (!isUncommented(block.start)) return [];
    if (block.kind !== "heading" && block.kind !== "rule" && block.kind !== "definition") return [];
    const first = lines[block.start] ?? "";
    // Git separates the two sides of a conflict with what looks like an underline.
    if (lines[block.end - 1] === gitSeparator && first.length !== gitSeparator.length) return [];
    const name = block.kind === "definition" ? block.label : first;
    const isMajor = block.kind === "heading" && block.level <= 2 && block.end === block.start + 1 && first[0] === "#";
    return { line: block.start, key: hashText(lettersAndDigits(name)).slice(0, 6), isMajor };
  });
}

/** Returns the lines of the "#" and "##" headings. Every file has some, and only an enclosing block could hide one. */
export function majorHeadingsIn(lines: readonly string[]): readonly number[] {
  if (lines.some((line) => /```|~~~|%%|<!--|\$\$|\\\[/.test(line)))
    return boundariesIn(lines).flatMap(({ line, isMajor }) => (isMajor ? line : []));
  return lines.flatMap((line, at) => (/^##?(?:[ \t]|$)/.test(line) ? at : []));
}

/** Returns the first boundary that is not among `own`, which holds the keys of those that the note's card wrote. */
export function firstForeign(boundaries: readonly Boundary[], own: readonly string[]): Boundary | undefined {
  const unused = [...own];
  return boundaries.find(({ key, isMajor }) => {
    const at = isMajor ? -1 : unused.indexOf(key);
    if (at >= 0) unused.splice(at, 1);
    return at < 0;
  });
}

export const isBlank = (line: string): boolean => line.trim() === "";

/** The lines below a label that lie in its list item or callout. */
interface NestedLines {
  /** Without the margin. */
  readonly lines: readonly string[];
  /** The text that must precede each line to keep it there. */
  readonly margin: string;
}

/** Removes up to `width` columns of indentation. */
export function dedent(line: string, width: number): string {
  let at = 0;
  for (let column = 0; column < width && /[ \t]/.test(line.charAt(at)); at++) column += line[at] === "\t" ? 4 : 1;
  return line.slice(at);
}

/** Removes the indentation that all lines share. */
export function withoutSharedIndent(lines: readonly string[]): readonly string[] {
  const width = lines.reduce((least, line) => (isBlank(line) ? least : Math.min(least, indentOf(line))), Infinity);
  return lines.map((line) => dedent(line, width));
}

/** Whether a line is a list item beside or outside the one that has this indentation. */
export function isSiblingItem(line: string, indentation: string): boolean {
  const { margin, bullet } = splitLead(line);
  return bullet !== "" && !margin.includes(">") && indentOf(margin) <= indentOf(indentation);
}

/** Returns the lines at the start of `below` that are nested as the label is. Undefined if none of them has text. */
export function nestedLines({ margin, bullet }: Lead, below: readonly string[]): NestedLines | undefined {
  const hasIndentedText = (): boolean => /^[ \t]/.test(below.find((line) => !isBlank(line)) ?? "");
  if (margin === "" && (bullet === "" || !hasIndentedText())) return undefined;
  const quoteMarks = /^.*> ?/.exec(margin)?.[0] ?? "";
  const indentation = margin.slice(quoteMarks.length);
  const quoted = quoteMarks === "" ? below : linesInQuote(below, quoteMarks.split(">").length - 1);
  // A task in a callout is usually followed by its note's other lines, rather than holding them.
  const firstText = quoted.find((line) => /^\s*>/.test(line)) ?? quoted.findLast((line) => !isBlank(line)) ?? "";
  const isFlush = quoteMarks !== "" && indentation === "" && (bullet === "" || indentOf(firstText) === 0);
  // A note whose text starts inside its item ends with that item. Any other may go on at the level of its label.
  const opening = quoted.find((line) => !isBlank(line)) ?? "";
  const startsInItem = bullet !== "" && indentOf(opening) > indentOf(indentation) && splitLead(opening).bullet === "";
  const leastIndent = Math.max(indentOf(indentation) + Number(startsInItem), 1);
  const isOutside = (line: string): boolean =>
    !isBlank(line) && (indentOf(line) < leastIndent || (bullet !== "" && isSiblingItem(line, indentation)));
  const end = isFlush ? -1 : quoted.findIndex(isOutside);
  const inside = end < 0 ? quoted : quoted.slice(0, end);
  if (inside.every(isBlank)) return undefined;
  const ownQuote = quoteMarks.replace(/>$/, "> ");
  if (isFlush) return { lines: inside, margin: ownQuote };
  const least = inside
    .filter((line) => !isBlank(line))
    .reduce((one, other) => (indentOf(other) < indentOf(one) ? other : one));
  const used = least.slice(0, least.search(/\S/));
  const needed = indentation + " ".repeat(bullet.length);
  return { lines: withoutSharedIndent(inside), margin: ownQuote + (indentOf(used) < indentOf(needed) ? needed : used) };
}

/** Returns the leading lines that lie in a block quote of this depth, without its markers. */
function linesInQuote(lines: readonly string[], depth: number): readonly string[] {
  const markers = new RegExp(String.raw`^(?:[ \t]*>){${depth}} ?`);
  const end = lines.findIndex((line) => !markers.test(line));
  return (end < 0 ? lines : lines.slice(0, end)).map((line) => line.replace(markers, ""));
}

/** Returns how many of the lines `above` a label belong to the callout or the outer list item that holds it. */
export function openingLength(above: readonly string[], label: string): number {
  const { margin } = splitLead(label);
  // The Tasks plugin writes a task's next occurrence above it, without the id.
  const previous = above.at(-1) ?? "";
  if (margin === "") return Number(splitLead(previous).bullet !== "" && startsLikeLabel(previous));
  if (above.every(isBlank)) return 0;
  const last = readBlocks([...above, label].join("\n")).at(-1);
  if (last?.kind === "list") return above.length - (last.children.at(-1)?.start ?? above.length);
  return last?.kind === "quote" && margin.includes(">") ? above.length - last.start : 0;
}

/** Undoing a deletion sends the whole body, although its end may have stayed in the file as part of the summary. */
export function withoutKeptEnd(body: string, summary: string): string {
  const lines = body.split("\n");
  const ends = boundariesIn(lines).map(({ line }) => ({ line, text: lines.slice(line).join("\n") }));
  const kept = ends.find(({ text }) => lettersAndDigits(text) !== "" && `\n${summary}\n`.includes(`\n${text}\n`));
  return kept && kept.line > 0 ? lines.slice(0, kept.line).join("\n").trimEnd() : body;
}
