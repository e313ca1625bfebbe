// Finds the notes that are private because of their file. A mark inside a note covers that note. One that may be meant
// for more holds back all the others, which stay where they are.
import { withLineFeeds } from "../lossless";
import { findFrontMatter } from "../markdown/front-matter";
import type { Note } from "../model/note";
import { findComments, withoutComments } from "../publishing/comments";
import { hasCommentMark, hasPrivateTag, withoutPrivateTags } from "../publishing/privacy";
import { mayBePrivateFile } from "../publishing/private-files";
import { opensRange, tagsHeading } from "../publishing/wide-marks";
import { frontMatterIn } from "./front-matter";
import { splitLead } from "./note-line";
import { annotationsHeading, type NoteBlock, noteBlocks, type NotesFile, type Part, rawTextOf } from "./notes-file";

const isMarked = (text: string): boolean => hasPrivateTag(text) || hasCommentMark(text);

const endsInBlankLine = (text: string): boolean => /\n[ \t]*\r?\n$/.test(text);

/** Whether a note's marks may be meant for other notes too. */
function reachesBeyond(note: NoteBlock, next: Part | undefined): boolean {
  const raw = rawTextOf(note);
  if (!isMarked(raw)) return false;
  const { margin, callout } = splitLead(note.title);
  const isNested =
    margin + callout + note.opening.trim() !== "" || (next !== undefined && /^[ \t>]/.test(rawTextOf(next)));
  const runsIntoText = next?.kind === "text" && !endsInBlankLine(raw);
  // A label may be a heading, but it starts no section. Indentation could pass a comment off as code.
  const text = withLineFeeds(raw.replace(/^\s*#+ /, ""));
  const unindented = note.nesting ? text.replaceAll(/^[ \t]+/gm, "") : text;
  return isNested || runsIntoText || tagsHeading(text) || opensRange(unindented);
}

const isTagLine = (line: string): boolean =>
  hasPrivateTag(line) && !/[\p{L}\p{N}]/u.test(withoutPrivateTags(line).replaceAll(/[#^]\S+|^\W*tags?:/gi, ""));

const isTaggedProperty = (line: string): boolean =>
  hasPrivateTag(line) && /^\W*(?:tags?|status|visibility|access|privacy)\W*:/i.test(line);

/**
 * Our heading above the notes ends the summary's sections, except one that a second title starts. Tags that precede
 * the summary's first words, or are written as a property, may be the file's.
 */
function leavesSummary(summary: string): boolean {
  const text = summary.slice(frontMatterIn(summary).length).replace(/^\s*# .*/, "");
  const lines = withoutComments(text).split("\n");
  const first = lines.find((line) => hasPrivateTag(line) || /^[\s*_>-]*[\p{L}\p{N}]/u.test(line)) ?? "";
  const hasSecondTitle = /^ {0,3}(?:#\s|=+\s*$)/m.test(text);
  return (
    opensRange(summary) || isTagLine(first) || lines.some(isTaggedProperty) || (hasSecondTitle && hasPrivateTag(text))
  );
}

/** A comment that contains an arrow may have been meant to end at a later one. */
function closesCommentLate(parts: readonly Part[]): boolean {
  const texts = parts.map(rawTextOf);
  const first = texts.findIndex((text) => text.includes("<!--"));
  return first >= 0 && texts.slice(first + 1).some((text) => text.split("-->").length > text.split("<!--").length);
}

const heldProperty = "held-back: true";

/** Whether a file's notes are held back, because a mark lies outside them or may reach beyond its own. */
export function isHeldBack({ parts }: NotesFile, markdown: string): boolean {
  if (frontMatterIn(markdown).includes(`\n${heldProperty}`)) return true;
  const first = parts.findIndex(({ kind }) => kind === "note");
  if (first < 0 || !isMarked(markdown)) return false;
  const above = withLineFeeds(parts.slice(0, first).map(rawTextOf).join(""));
  return (
    (above.trimEnd().endsWith(`\n\n${annotationsHeading}`) ? leavesSummary(above) : isMarked(above)) ||
    closesCommentLate(parts) ||
    parts.some((part, at) =>
      part.kind === "note" ? reachesBeyond(part, parts[at + 1]) : at > first && isMarked(part.raw),
    )
  );
}

/** Keeps a file's notes held back when the mark that did so leaves it, as it does when its note is moved. */
export function withHeldProperty(markdown: string, eol: string): string {
  const line = `${heldProperty} # A private mark has left this file. Check its notes, then delete this line.${eol}`;
  const { opening = "" } = findFrontMatter(frontMatterIn(markdown)) ?? {};
  return opening === ""
    ? `---${eol}${line}---${eol}${eol}${markdown}`
    : opening + line + markdown.slice(opening.length);
}

interface Covers {
  /** By the note's id. */
  readonly notes: ReadonlyMap<string, Note["coveredBy"]>;
  readonly summary: Note["coveredBy"];
}

export function coversIn(file: NotesFile, markdown: string): Covers {
  const { parts } = file;
  const cover = mayBePrivateFile(markdown) ? "file" : isHeldBack(file, markdown) ? "other mark" : undefined;
  // A note's fields lack the rest of its label and of its attribution.
  const hasHiddenComment = ({ title, passage, cited }: NoteBlock): boolean =>
    findComments(withLineFeeds(title + passage + cited)).some(({ isClosed }) => isClosed);
  // A heading ends a note, though its author may have meant to go on with it.
  const continuesPrivateNote = parts.some(
    (part, at) => part.kind === "note" && parts[at + 1]?.kind === "text" && hasPrivateTag(rawTextOf(part)),
  );
  return {
    notes: new Map(
      noteBlocks(file).map((note) => [note.id, cover ?? (hasHiddenComment(note) ? "comment" : undefined)]),
    ),
    summary: continuesPrivateNote && cover !== "file" ? "note above" : cover,
  };
}

/**
 * Returns the ids of the notes whose tag Git may have dropped. Git writes the lines that end both sides of a conflict
 * only once, so the first side's last note loses them, and runs straight into the next label. Two notes
 * end alike if the tag has a line of its own. A file whose notes mostly run into one another was simply typed that way.
 */
export function notesCutOffFromTag({ parts }: NotesFile): ReadonlySet<string> {
  const lastTagged = parts.findLastIndex(
    (part) => part.kind === "note" && hasPrivateTag(part.rest) && part.rest.split("\n").some(isTagLine),
  );
  if (lastTagged < 0) return new Set();
  const followed = parts.flatMap((part, at) =>
    part.kind === "note" && parts[at + 1]?.kind === "note" ? { note: part, at } : [],
  );
  const runOn = followed.filter(({ note }) => runsIntoNextLine(note));
  const isHabit = runOn.length > Math.max(cutOffsByChance, followed.length / 2);
  return new Set(isHabit ? [] : runOn.filter(({ at }) => at < lastTagged).map(({ note }) => note.id));
}

/** Merging the notes of three devices cuts off two. */
const cutOffsByChance = 2;

/** Whether a note lacks the blank line that we write after it. The notes in a list or a callout need none. */
const runsIntoNextLine = (note: NoteBlock): boolean =>
  !note.nesting && note.rest + note.cited + note.passage !== "" && !endsInBlankLine(rawTextOf(note));
