// Finds the notes that are private because of their place in a notes file. The file is read part by part, so that one
// note's broken Markdown cannot hide a mark in another, and so that most parts need no parse.
import { readIntendedBlocks, splitIntoLines } from "../markdown/block-model";
import { commentMarks } from "../markdown/comments-plugin";
import { findComments } from "../publishing/comments";
import { hasPrivateMarks, hasPrivateTag } from "../publishing/privacy";
import { isDashedHeading, opensWithTags, withParagraphsJoined } from "../publishing/private-blocks";
import { isPrivateFile } from "../publishing/private-text";
import type { Note } from "./note";
import { type NotesFile, rawTextOf } from "./notes-file";

type Part = NotesFile["parts"][number];

/** What is open between two parts. */
interface Scope {
  /** The outermost private heading, with its text as written. */
  readonly section?: { readonly level: number; readonly raw: string; readonly isDashed: boolean } | undefined;
  /** The opening mark of a comment. */
  readonly comment?: string | undefined;
}

/** Returns the scope before each part, and after the last. */
function scopesOf({ parts }: NotesFile): readonly Scope[] {
  let scope: Scope = {};
  return [scope, ...parts.map((part) => (scope = scopeAfter(part, scope)))];
}

function scopeAfter(part: Part, before: Scope): Scope {
  const raw = rawTextOf(part);
  if (!hasPrivateMarks(raw) && !before.comment && !(before.section && /[#=-]/.test(raw))) return before;
  // A note's first line is never a section's heading, even where an earlier release wrote it as one.
  const title = part.kind === "note" ? part.title.replace(/^#+/, "") : "";
  const own = part.kind === "note" ? `${title}\n${raw.slice(part.title.length)}` : raw;
  const lines = splitIntoLines(before.comment ? `${before.comment}\n${own}` : own);
  const text = lines.join("\n");
  const blocks = withParagraphsJoined(readIntendedBlocks(text), lines);
  const comments = findComments(text);
  const unclosed = comments.find(({ isClosed }) => !isClosed);
  let { section } = before;
  for (const [at, block] of blocks.entries()) {
    if (block.kind !== "heading") continue;
    const offset = lines.slice(0, block.start).join("\n").length;
    const isCommented = comments.some(({ from, to }) => from < offset && offset < to);
    const isDashed = isDashedHeading(block);
    if (section && block.level <= section.level && !isCommented && (section.isDashed || !isDashed)) section = undefined;
    const last = opensWithTags(blocks[at + 1], lines) ? blocks[at + 1] : block;
    const heading = lines.slice(block.start, last?.end).join("\n");
    if (hasPrivateTag(heading)) section ??= { level: block.level, raw: heading, isDashed };
  }
  return { section, comment: unclosed?.opening };
}

interface Covers {
  /** By the note's id. */
  readonly notes: ReadonlyMap<string, Note["coveredBy"]>;
  readonly summary: Note["coveredBy"];
}

export function coversIn(file: NotesFile, markdown: string): Covers {
  const { parts } = file;
  const isFilePrivate = isPrivateFile(markdown);
  const scopes = hasPrivateMarks(markdown) ? scopesOf(file) : [];
  const notes = new Map<string, Note["coveredBy"]>();
  let summary: Note["coveredBy"] = isFilePrivate ? "file" : undefined;
  for (const [at, part] of parts.entries()) {
    const { section, comment } = scopes[at] ?? {};
    const above = parts[at - 1];
    const isBelowTag = above !== undefined && scopes.length > 0 && hasPrivateTag(rawTextOf(above));
    if (part.kind === "text") {
      if (comment) summary ??= "comment";
      // A heading ends a note, though its author may have meant to go on with it.
      else if (above?.kind === "note" && isBelowTag) summary ??= "note above";
    } else if (notes.has(part.id)) continue;
    else if (isFilePrivate) notes.set(part.id, "file");
    else if (comment) notes.set(part.id, "comment");
    // An indented note may be nested in a private list item.
    else if (section || (isBelowTag && /^\s/.test(part.title))) notes.set(part.id, "section");
    else notes.set(part.id, undefined);
  }
  return { notes, summary };
}

/**
 * Returns the marks in a note that decide the privacy of the text below it: a private heading, or one end of a comment.
 * They must outlive the note.
 */
export function marksForTextBelow(file: NotesFile, id: string): string {
  const at = file.parts.findIndex((part) => part.kind === "note" && part.id === id);
  const next = file.parts[at + 1];
  const part = file.parts[at];
  if (!part || !(hasPrivateMarks(rawTextOf(part)) || rawTextOf(part).includes("-->"))) return "";
  const [before = {}, after = {}] = scopesOf(file).slice(at, at + 2);
  const isCommentChanged = before.comment !== after.comment;
  const closing = isCommentChanged && before.comment ? commentMarks.get(before.comment) : undefined;
  const heading = next?.kind === "note" && after.section !== before.section ? after.section?.raw : undefined;
  const opening = isCommentChanged && next ? after.comment : undefined;
  return [closing, heading, opening].flatMap((mark) => (mark ? `${mark}\n\n`.replaceAll("\n", file.eol) : [])).join("");
}
