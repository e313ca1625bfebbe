// Notes that are list items, and what the reader has nested in them: other notes, and lines of their own between those.
import { indentOf } from "#base/text";
import { commentMarks } from "../markdown/comments-plugin";
import { hasPrivateTag } from "../publishing/privacy";
import { trimBlankLines } from "./note-body";
import { dedent, isBlank, withoutSharedIndent } from "./note-extent";
import { splitLead } from "./note-line";
import { type NoteBlock, type Part, rawTextOf, splitLines, textOfLine } from "./notes-file";

/** Returns the indentation of a note that is a list item, outside any block quote. */
function itemIndentOf({ title }: NoteBlock): number | undefined {
  const { margin, bullet } = splitLead(title);
  return bullet === "" || margin.includes(">") ? undefined : indentOf(margin);
}

/** Returns how many of a text's lines lie in a list item that has this indentation. */
function countLinesInItem(lines: readonly string[], indent: number): number {
  const end = lines.findIndex((line) => !isBlank(line) && indentOf(line) <= indent);
  return end < 0 ? lines.length : end;
}

interface OpenItem {
  /** The note's index among the parts. */
  readonly at: number;
  readonly indent: number;
}

/**
 * Gives each note the lines of its list item that follow a nested note. Lines that may continue private text are left
 * to the summary, which is then withheld, unless a tag of their own makes the note private.
 */
export function withItemTextAssigned(parts: readonly Part[]): readonly Part[] {
  const assigned: Part[] = [];
  let open: readonly OpenItem[] = [];
  const addText = (lines: readonly string[]): void => {
    const item = open.findLast(({ indent }) => lines.slice(0, countLinesInItem(lines, indent)).some(hasText));
    const owner = item && assigned[item.at];
    const inside = item ? lines.slice(0, countLinesInItem(lines, item.indent)) : [];
    const nested = item ? assigned.slice(item.at + 1) : [];
    const followsNote = nested.some(({ kind }) => kind === "note");
    if (!item || owner?.kind !== "note" || !followsNote || mayExpose(owner, nested, inside.join(""))) {
      if (lines.some(hasText)) open = [];
      if (lines.length > 0) assigned.push({ kind: "text", raw: lines.join("") });
      return;
    }
    const text = trimBlankLines(withoutSharedIndent(inside.map(textOfLine)).join("\n"));
    assigned[item.at] = { ...owner, later: owner.later === "" ? text : `${owner.later}\n${text}` };
    assigned.push({ kind: "text", raw: inside.join(""), owner: owner.id });
    open = open.slice(0, open.indexOf(item) + 1);
    addText(lines.slice(inside.length));
  };
  for (const part of parts) {
    if (part.kind === "text") {
      if (open.length === 0) assigned.push(part);
      else addText(splitLines(part.raw));
      continue;
    }
    const indent = itemIndentOf(part);
    const depth = indentOf(part.opening || part.title);
    open = [
      ...open.filter((item) => item.indent < depth),
      ...(indent === undefined ? [] : [{ at: assigned.length, indent }]),
    ];
    assigned.push(part);
  }
  return assigned;
}

const hasText = (line: string): boolean => !isBlank(line);

/** Whether adding `text` to a note's body could publish the continuation of a comment or of a private nested note. */
function mayExpose(owner: NoteBlock, nested: readonly Part[], text: string): boolean {
  const whole = nested.map(rawTextOf).join("") + text;
  if ([...commentMarks.keys()].some((mark) => whole.includes(mark))) return true;
  return hasPrivateTag(whole) && !hasPrivateTag(owner.later + text);
}

export const withoutItemText = (parts: readonly Part[], id: string): readonly Part[] =>
  parts.flatMap((part, at): readonly Part[] => {
    if (part.kind !== "text" || part.owner !== id) return [part];
    // The blank line that ends the list is still needed.
    const gap = /(?<=\n)\s*\n$/.exec(part.raw)?.[0];
    return gap === undefined || at === parts.length - 1 ? [] : [{ kind: "text", raw: gap }];
  });

/** Moves whatever is nested in the note at an index up to that note's level, so that the note can be removed. */
export function withChildrenOutdented(parts: readonly Part[], at: number): readonly Part[] {
  const parent = parts[at];
  const first = parts[at + 1];
  const indent = parent?.kind === "note" ? itemIndentOf(parent) : undefined;
  if (indent === undefined || first?.kind !== "note") return parts;
  const width = indentOf(rawTextOf(first)) - indent;
  let isInItem = width > 0;
  const outdent = (lines: readonly string[], count: number): string =>
    lines
      .map((line, index) => (index < count ? dedent(line, Math.min(width, indentOf(line) - indent)) : line))
      .join("");
  return parts.map((part, index) => {
    if (index <= at || !isInItem) return part;
    const lines = splitLines(rawTextOf(part));
    const count = countLinesInItem(lines, indent);
    // Only a note's label may have been indented, so its other lines do not end the item.
    isInItem = part.kind === "note" ? count > 0 : count === lines.length;
    if (count === 0) return part;
    if (part.kind === "text") return { ...part, raw: outdent(lines, count) };
    const whole = (text: string): string => outdent(splitLines(text), Infinity);
    const nesting = part.nesting && {
      ...part.nesting,
      raw: whole(part.nesting.raw),
      margin: whole(part.nesting.margin),
    };
    return { ...part, opening: whole(part.opening), title: whole(part.title), nesting };
  });
}
