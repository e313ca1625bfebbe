// Finds the notes that are private because of their place in a notes file. The file is read part by part, so that one
// note's broken Markdown cannot hide a mark in another, and so that most parts need no parse.
import { readIntendedBlocks, splitIntoLines } from "../markdown/block-model";
import { commentMarks } from "../markdown/comments-plugin";
import { linesWithoutCode } from "../markdown/inline-model";
import {
  endsWithTagComment,
  isDashedHeading,
  isOnlyTags,
  isTagComment,
  isTagLine,
  opensWithTags,
} from "../publishing/block-roles";
import { findComments, mayHaveComment } from "../publishing/comments";
import { hasPrivateMarks, hasPrivateTag } from "../publishing/privacy";
import { isPrivateNotesFile } from "../publishing/private-files";
import { endsInMarkingComment, hasRangeEnd, hasRangeMark, rangeDepthAfter } from "../publishing/private-ranges";
import { withheldLines } from "../publishing/private-text";
import type { Note } from "../model/note";
import { withoutCopiedMarks } from "./compat/copied-marks";
import { isBlank, withoutSharedIndent } from "./note-extent";
import { splitLead } from "./note-line";
import { notesInTaggedItems } from "./note-nesting";
import { type NoteBlock, type NotesFile, type Part, rawTextOf, serializeNotesFile } from "./notes-file";

/** What is open between two parts. */
interface Scope {
  /** The outermost private heading, with its text as written. */
  readonly section?: { readonly level: number; readonly raw: string; readonly isDashed: boolean } | undefined;
  /** The opening mark of a comment. */
  readonly comment?: string | undefined;
}

/** What holds at either end of a part. A note starts at its label, below the opening of its list item or callout. */
interface Around<T> {
  readonly before: T;
  readonly after: T;
}

function scopesOf({ parts }: NotesFile): readonly Around<Scope>[] {
  const lastClosings = new Map(
    [...commentMarks.keys()].map((mark) => [mark, parts.findLastIndex((part) => hasSpareClosing(part, mark))]),
  );
  let after: Scope = {};
  return parts.map((part, at) => {
    const isClosedBelow = (mark: string): boolean => (lastClosings.get(mark) ?? 0) > at;
    const before = scopeAfter({ kind: "text", raw: openingOf(part) }, after, isClosedBelow);
    after = scopeAfter(withTagAbove(part, parts[at - 1]), before, isClosedBelow);
    return { before, after };
  });
}

const openingOf = (part: Part): string => (part.kind === "note" ? part.opening : "");

/** Returns the numbers of private ranges that are open around each part. */
function rangesOf({ parts }: NotesFile): readonly Around<number>[] {
  // A note's quotation may repeat a mark from the session.
  const textOf = (part: Part): string => (part.kind === "note" ? part.between + part.typed + part.rest : part.raw);
  const lastEnd = parts.findLastIndex((part) => hasRangeEnd(openingOf(part) + textOf(part)));
  const linesOf = (text: string): readonly string[] =>
    hasRangeMark(text) ? linesWithoutCode(text.trimEnd()).filter(Boolean) : [];
  const depthAfter = (depth: number, lines: readonly string[]): number =>
    Math.max(lines.reduce(rangeDepthAfter, depth), 0);
  let after = 0;
  return parts.map((part, at) => {
    const before = depthAfter(after, linesOf(openingOf(part)));
    // As with a comment, a stray mark covers only its own note, unless it is that note's last line.
    const isStray = part.kind === "note" && before === 0 && lastEnd <= at;
    after = depthAfter(before, linesOf(textOf(part)).slice(isStray ? -1 : 0));
    return { before, after };
  });
}

/** A major heading starts a part, so a line that tags it ends the part above. */
function withTagAbove(part: Part, above: Part | undefined): Part {
  if (part.kind !== "text" || !above || !/^#+ /.test(part.raw)) return part;
  const lines = splitIntoLines(rawTextOf(above));
  const last = lines.findLast((line) => !isBlank(line)) ?? "";
  return isTagComment(last) || isTagLine(lines.at(-2) ?? "") ? { ...part, raw: `${last}\n${part.raw}` } : part;
}

/** Whether a part may close a comment that an earlier one has opened with this mark. */
function hasSpareClosing(part: Part, opening: string): boolean {
  const count = (mark: string): number => rawTextOf(part).split(mark).length - 1;
  const closing = commentMarks.get(opening) ?? opening;
  return closing === opening ? count(closing) % 2 === 1 : count(closing) > count(opening);
}

/** Returns a note's text in a form in which its label is no section's heading, and its indentation makes no code. */
function standingAlone(raw: string, title: string): string {
  const text = `${title.replace(/^#+/, "")}\n${raw.slice(title.length)}`;
  return withoutSharedIndent(splitIntoLines(text)).join("\n").trimStart();
}

function scopeAfter(part: Part, before: Scope, isClosedBelow: (opening: string) => boolean): Scope {
  const raw = rawTextOf(part).slice(openingOf(part).length);
  if (!hasPrivateMarks(raw) && !before.comment && !(before.section && /[#=-]/.test(raw))) return before;
  const own = part.kind === "note" ? standingAlone(raw, part.title) : raw;
  const lines = splitIntoLines(before.comment ? `${before.comment}\n${own}` : own);
  const text = lines.join("\n");
  const blocks = readIntendedBlocks(text);
  const comments = findComments(text);
  const unclosed = comments.find(({ isClosed }) => !isClosed);
  // A heading in a list item or a callout ends no section outside it.
  const isNested = part.kind === "note" && part.nesting !== undefined;
  let { section } = before;
  for (const [at, block] of blocks.entries()) {
    if (block.kind !== "heading") continue;
    const offset = lines.slice(0, block.start).join("\n").length;
    const isCommented = comments.some(({ from, to }) => from < offset && offset < to);
    const isDashed = isDashedHeading(block);
    const isIndented = /^[ \t]/.test(lines[block.start] ?? "");
    const mayEnd = !isNested && !isIndented && !isCommented && (section?.isDashed === true || !isDashed);
    if (section && block.level <= section.level && mayEnd) section = undefined;
    const last = opensWithTags(blocks[at + 1], lines) ? blocks[at + 1] : block;
    const above = blocks[at - 1];
    const isTaggedAbove = endsWithTagComment(above, lines) || isTagLine(lines[block.start - 1] ?? "");
    const first = above && isTaggedAbove ? above.end - 1 : block.start;
    const heading = lines.slice(first, last?.end).join("\n");
    if (!hasPrivateTag(heading)) continue;
    // A heading that is too doubtful to end a section may still outrank it.
    if (!section || block.level < section.level)
      section = { level: block.level, raw: heading, isDashed: isDashed && !section };
  }
  if (!unclosed) return { section };
  // A stray mark hides only the rest of its note. One on a line of its own at the very end is meant for what follows.
  const isLastLine = text.slice(text.lastIndexOf("\n", unclosed.from) + 1).trim() === unclosed.opening;
  const isOpenedAbove = before.comment !== undefined && unclosed.from === 0;
  const isStray = part.kind === "note" && !isOpenedAbove && !isLastLine && !isClosedBelow(unclosed.opening);
  return { section, comment: isStray ? undefined : unclosed.opening };
}

/** Whether a comment starts in a note's label and runs on below it, as when an editor comments out selected lines. */
function isCommentedOut(note: NoteBlock): boolean {
  const label = note.title.trim();
  return mayHaveComment(label) && findComments(label).some(({ isClosed }) => !isClosed);
}

/**
 * Whether a comment touches a note's quotation without lying within one line of its words. The quotation, the
 * attribution and the body are published separately, and none of them would show where such a comment lies.
 */
function hasSplitComment({ between, passage, cited, typed, rest }: NoteBlock): boolean {
  const upToBody = between + passage + cited;
  if (upToBody === between || !mayHaveComment(upToBody)) return false;
  const text = (upToBody + typed + rest).replaceAll("\r", " ");
  const attribution = cited === "" ? upToBody.length : upToBody.trimEnd().lastIndexOf("\n");
  return findComments(text).some(
    ({ from, to }) =>
      from < upToBody.length && to > between.length && (from > attribution || text.slice(from, to).includes("\n")),
  );
}

interface Covers {
  /** By the note's id. */
  readonly notes: ReadonlyMap<string, Note["coveredBy"]>;
  readonly summary: Note["coveredBy"];
}

/** Returns a test of whether a text may close a mark that was defused. One that is escaped or starts code does not. */
function closingTest(file: NotesFile, defused: NotesFile): (raw: string) => boolean {
  const count = (each: NotesFile, mark: string): number => serializeNotesFile(each).split(mark).length;
  const marks = [...commentMarks.keys()].filter((mark) => count(file, mark) > count(defused, mark));
  const closes = (raw: string, mark: string): boolean => hasSpareClosing({ kind: "text", raw }, mark);
  return (raw) =>
    marks.some((mark) => closes(raw, mark) && closes(raw.replaceAll(/\\%%|(?<=^|`)%%(?=\w)/gm, ""), mark));
}

/** A mark in a title or a link may be the reader's if another could close it. Then both readings withhold. */
export function coversIn(file: NotesFile, markdown: string): Covers {
  const defused = mayHaveComment(markdown) ? withoutCopiedMarks(file) : file;
  const covers = coversAsWritten(defused, markdown);
  if (defused === file || !defused.parts.map(rawTextOf).some(closingTest(file, defused))) return covers;
  const { notes, summary } = coversAsWritten(file, markdown);
  return {
    notes: new Map([...notes].map(([id, cover]) => [id, covers.notes.get(id) ?? cover])),
    summary: covers.summary ?? summary,
  };
}

function coversAsWritten(file: NotesFile, markdown: string): Covers {
  const { parts } = file;
  const isFilePrivate = isPrivateNotesFile(markdown);
  const scopes = hasPrivateMarks(markdown) ? scopesOf(file) : [];
  if (!isFilePrivate && scopes.length === 0) return { notes: new Map(), summary: undefined };
  const notes = new Map<string, Note["coveredBy"]>();
  let summary: Note["coveredBy"] = isFilePrivate ? "file" : undefined;
  const inTaggedItems = notesInTaggedItems(parts);
  const ranges = rangesOf(file);
  let isInPrivateItem = false;
  let isIntroduced = false;
  for (const [at, part] of parts.entries()) {
    const { section, comment } = scopes[at]?.before ?? {};
    const isInRange = (ranges[at]?.before ?? 0) > 0;
    const above = parts[at - 1];
    const isBelowTag = above !== undefined && scopes.length > 0 && hasPrivateTag(rawTextOf(above));
    const continuesItem: boolean = /^[ \t>]/.test(rawTextOf(part)) && (isBelowTag || isInPrivateItem);
    isInPrivateItem = continuesItem || (part.kind === "note" && opensPrivately(part.opening, part.title));
    const marker = listedPattern.exec(rawTextOf(part))?.[0];
    isIntroduced = marker !== undefined && (isIntroduced || (isBelowTag && introducesList(above, marker.trimStart())));
    if (part.kind === "text") {
      if (part.owner !== undefined) continue;
      if (comment) summary ??= "comment";
      else if (isInRange) summary ??= "note above";
      // A heading ends a note, though its author may have meant to go on with it.
      else if (above && isNoteText(above) && (isBelowTag || continuesItem || section)) summary ??= "note above";
    } else if (notes.has(part.id)) continue;
    else if (isFilePrivate) notes.set(part.id, "file");
    else if (comment || isCommentedOut(part) || hasSplitComment(part)) notes.set(part.id, "comment");
    else if (section || isInRange || isInPrivateItem || isIntroduced || inTaggedItems.has(at))
      notes.set(part.id, "section");
    else notes.set(part.id, scopes.length > 0 && mayTagNote(parts[at + 1], part) ? "text below" : undefined);
  }
  return { notes, summary };
}

/**
 * Returns the ids of the notes whose tag Git may have dropped. Git writes the lines that end both sides of a conflict
 * only once, so the first side's last note loses them, and runs straight into the next label. Two notes
 * end alike if the tag has a line of its own. A file whose notes mostly run into one another was simply typed that way.
 */
export function notesCutOffFromTag({ parts }: NotesFile): ReadonlySet<string> {
  const lastTagged = parts.findLastIndex(
    (part) => part.kind === "note" && hasPrivateTag(part.rest) && splitIntoLines(part.rest).some(isOnlyTags),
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
  !note.nesting && note.rest + note.cited + note.passage !== "" && !/\n[ \t]*\r?\n$/.test(rawTextOf(note));

const isNoteText = (part: Part): boolean => part.kind === "note" || part.owner !== undefined;

const listedPattern = /^\s*(?:[-*+] |\d+[.)] |>)/;

/** Whether the text between notes has something private that would cover an item below it with this marker. */
function introducesList(part: Part, marker: string): boolean {
  const raw = rawTextOf(part);
  return !isNoteText(part) && withheldLines(`${raw}\n${marker}item`).whole.has(splitIntoLines(raw).length);
}

/** Whether the list item or callout around a label is tagged. */
const opensPrivately = (opening: string, label: string): boolean =>
  hasPrivateTag(opening + splitLead(label).callout) || splitIntoLines(opening).some(endsInMarkingComment);

/**
 * Whether the text that directly follows a note has a tag that may be meant for the note too. A major section is apart,
 * and a heading's tag is about what lies below it, unless the heading may be the note's own.
 */
export function mayTagNote(part: Part | undefined, note: NoteBlock): boolean {
  if (part?.kind !== "text" || !hasPrivateTag(part.raw)) return false;
  const [first] = readIntendedBlocks(part.raw);
  if (first?.kind !== "heading" || isDashedHeading(first) || (note.lostBlocks ?? 0) > 0) return true;
  return first.level > 2 && !(hasPrivateTag(first.text) && note.lostBlocks === 0);
}

/**
 * Returns the marks in a note that decide the privacy of the text below it: a private heading, one end of a comment, or
 * the end of a range. They must outlive the note.
 */
export function marksForTextBelow(file: NotesFile, id: string): string {
  const at = file.parts.findIndex((part) => part.kind === "note" && part.id === id);
  const next = file.parts[at + 1];
  const part = file.parts[at];
  if (!part || !(hasPrivateMarks(rawTextOf(part)) || rawTextOf(part).includes("-->"))) return "";
  const defused = withoutCopiedMarks(file);
  const meant = closingTest(file, defused)(serializeNotesFile(defused)) ? file : defused;
  const { before, after }: Around<Scope> = scopesOf(meant)[at] ?? { before: {}, after: {} };
  const isCommentChanged = before.comment !== after.comment;
  const closing = isCommentChanged && before.comment ? commentMarks.get(before.comment) : undefined;
  const heading = next?.kind === "note" && after.section !== before.section ? after.section?.raw : undefined;
  const opening = isCommentChanged && next ? after.comment : undefined;
  const depths = rangesOf(file)[at] ?? { before: 0, after: 0 };
  const rangeEnds = Array.from({ length: depths.before - depths.after }, () => "#private/end");
  return [closing, ...rangeEnds, heading, opening]
    .flatMap((mark) => (mark ? `${mark}\n\n`.replaceAll("\n", file.eol) : []))
    .join("");
}
