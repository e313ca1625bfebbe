// Edits a parsed notes file, preserving every byte outside the change.
import { collapseWhitespace } from "#base/text";
import { hasPrivateTag } from "../publishing/privacy";
import { blockQuoteLines, formatCitationBlock, toBlockQuote } from "./citation-block";
import type { Citation, Note, NoteContent } from "../model/note";
import { trimBlankLines, trimBody } from "./note-body";
import { boundariesIn, isBlank } from "./note-extent";
import { formatNoteLine, splitLead } from "./note-line";
import { withChildrenOutdented, withoutItemText } from "./note-nesting";
import { escapeBody, escapeOpenComment, hasOpenComment } from "./note-text";
import {
  annotationsHeading,
  isAnnotationsHeading,
  bodyOf,
  type NoteBlock,
  noteBlocks,
  type NotesFile,
  type Part,
  rawTextOf,
  splitLines,
  textAbove,
  textBelow,
  textOfLine,
} from "./notes-file";
import { announcesPassage, formatNoteHeading, type NamedTarget, updateNoteHeading, withoutPage } from "./notes-heading";
import { calloutLine, escapeQuotation } from "./quotation-text";

const indexOfNote = ({ parts }: NotesFile, id: string): number =>
  parts.findIndex((each) => each.kind === "note" && each.id === id);

/** Returns the keys of a body's headings, rules and definitions, which its anchor records. */
export const blockKeysOf = (body: string): readonly string[] =>
  boundariesIn(escapeBody(body).split("\n")).map(({ key }) => key);

/** A comment that the user has opened in the file, to hide the notes below, stays open. */
function serializeBody(body: string, eol: string, before = ""): string {
  const text = escapeBody(body);
  return (hasOpenComment(before.replaceAll("\r\n", "\n")) ? text : escapeOpenComment(text)).replaceAll("\n", eol);
}

/** Replaces a note's body. No other lines change. */
export function withBody(file: NotesFile, id: string, body: string): NotesFile {
  const { eol } = file;
  const whole = trimBody(body);
  const later = noteBlocks(file).find((block) => block.id === id)?.later ?? "";
  // Text below a nested note stays there if it is unchanged, and otherwise joins the note's other text.
  const keepsLater = later !== "" && `\n\n${whole}`.endsWith(`\n\n${later}`);
  const wanted = keepsLater ? trimBlankLines(whole.slice(0, -later.length)) : whole;
  const parts = keepsLater || later === "" ? file.parts : withoutItemText(file.parts, id);
  return updateBlock({ parts, eol }, id, (found) => {
    const block = keepsLater || later === "" ? found : { ...found, later: "" };
    if (wanted === bodyOf({ ...block, later: "" })) return block;
    const above = textAbove(block);
    const keepsAbove = above !== "" && `${wanted}\n\n`.startsWith(`${above}\n\n`);
    const text = serializeBody(keepsAbove ? trimBlankLines(wanted.slice(above.length)) : wanted, eol, block.rest);
    const gap = block === file.parts.at(-1) ? "" : eol;
    const rest = text === "" ? gap : eol + text + eol + gap;
    return { ...block, ...closedHead(block, eol), between: keepsAbove ? block.between : "", typed: "", rest };
  });
}

interface NoteHeader extends Pick<NoteContent, "kind" | "done" | "colour">, NamedTarget {
  /** Undefined keeps the citation as it is written, and null removes it. */
  readonly citation: Citation | null | undefined;
}

/** Replaces a note's kind and, if given, its target and its citation. Only the affected lines change. */
export function withNoteHeader(file: NotesFile, id: string, header: NoteHeader): NotesFile {
  const { eol } = file;
  const { citation, target } = header;
  return updateBlock(file, id, (before) => {
    const moved = before.typed && { typed: "", rest: eol + serializeBody(textBelow(before), eol) + eol + eol };
    const block = { ...before, ...closedHead(before, eol), ...moved };
    const heading = updateNoteHeading(citation === undefined ? block.heading : withoutPage(block.heading), header);
    const title = titleWith(block, heading, eol);
    const words = announcesPassage(heading) ? target?.quote?.exact : undefined;
    const passage = words === undefined ? block.passage : requoted(block.passage, formatPassage(words, eol), eol);
    const nesting = nestingBelow(title, block);
    if (citation === undefined) return { ...block, title, nesting, passage };
    const cited = citation === null ? "" : requoted(block.cited, formatCitationBlock(citation, eol), eol);
    return { ...block, title, nesting, passage, cited };
  });
}

/** An indented label that becomes a task starts a list item, whose lines lie deeper. */
function nestingBelow(newTitle: string, { title, nesting }: NoteBlock): NoteBlock["nesting"] {
  const before = splitLead(title);
  const isDeeper = nesting && before.bullet === "" && splitLead(newTitle).bullet !== "" && !/> ?$/.test(before.margin);
  return isDeeper ? { ...nesting, margin: `${nesting.margin}  `, unnested: "" } : nesting;
}

const formatPassage = (words: string, eol: string): string => toBlockQuote(escapeQuotation(words), eol) + eol;

/** Returns the block quote that replaces `before`. A callout stays a callout. */
function requoted(before: string, quotation: string, eol: string): string {
  const callout = calloutLine.exec(blockQuoteLines(before)[0] ?? "")?.[0];
  return eol + (callout === undefined ? "" : `> ${callout}${eol}`) + quotation;
}

/** Returns a note's label with another text. A heading stays a heading, and a nested label stays where it is. */
export function titleWith({ id, title, heading: before, nesting }: NoteBlock, heading: string, eol: string): string {
  if (heading === before) return title;
  if (title.startsWith("#") && title.includes(before)) return title.replace(before, () => heading);
  const lead = splitLead(title);
  const wasOnlyTask = lead.margin === "" && !nesting && before.startsWith("[") && !heading.startsWith("[");
  return formatNoteLine(heading, id, wasOnlyTask ? undefined : lead) + eol;
}

/** Turns the end of a note that may not be its own into text, and appends `suffix` to that. */
export function withDoubtfulTextDetached(file: NotesFile, id: string, suffix: string): NotesFile {
  const at = indexOfNote(file, id);
  const block = file.parts[at];
  if (block?.kind !== "note" || block.doubtful === undefined) return file;
  const { rest, doubtful, nesting } = block;
  const lines = splitLines(nesting?.raw ?? rest);
  const count = splitLines(nesting?.unnested ?? rest).length - splitLines(doubtful).length;
  const text = lines.slice(count).join("");
  const raw = suffix === "" ? text : [text.trimEnd(), suffix, ""].join(file.eol + file.eol);
  const note = { ...block, rest: rest.slice(0, -doubtful.length), doubtful: undefined };
  return { ...file, parts: file.parts.toSpliced(at, 1, note, { kind: "text", raw }) };
}

/** The notes nested in it move up a level. Also removes the heading above the notes, if it would be left empty. */
export function withoutNote(file: NotesFile, id: string): NotesFile {
  const { eol } = file;
  const at = indexOfNote(file, id);
  const block = file.parts[at];
  if (block?.kind !== "note") return file;
  const parts = withChildrenOutdented(withoutItemText(file.parts, id), at);
  const above = parts[at - 1];
  const next = parts[at + 1];
  const textAboveNote = block.opening || (above ? rawTextOf(above) : "");
  // The blank line that ended the note's list or callout is still needed.
  const gap = next && isNested(block) && !continuesContainer(block, next) ? gapAfter(textAboveNote, eol) : "";
  const kept = block.opening + gap;
  if (kept === "" && isAnnotationsHeading(above) && next?.kind !== "note")
    return keptApart({ eol, parts: parts.toSpliced(at - 1, 2) }, at - 1);
  if (next?.kind === "text") {
    const joined = { eol, parts: parts.toSpliced(at, 2, ...textPart(kept + next.raw)) };
    return next.owner === undefined ? keptApart(joined, at) : joined;
  }
  const removed = { eol, parts: parts.toSpliced(at, 1, ...textPart(kept)) };
  return block.opening === "" || continuesContainer(block, next) ? removed : keptApart(removed, at);
}

const textPart = (raw: string): readonly Part[] => (raw === "" ? [] : [{ kind: "text", raw }]);
const endsInBlankLine = (text: string): boolean => /(^|\n)[ \t]*\r?\n$/.test(text);
const isNested = (part: Part): boolean => part.kind === "note" && splitLead(part.title).margin !== "";

/** Puts a rule above the text at index `at`, if it would otherwise become part of the note above it. */
function keptApart(file: NotesFile, at: number): NotesFile {
  const { parts, eol } = file;
  const above = parts[at - 1];
  const text = parts[at];
  if (above?.kind !== "note" || above.nesting || text?.kind !== "text" || isBlank(text.raw)) return file;
  const lines = splitLines(trimBlankLines(text.raw)).map(textOfLine);
  if (boundariesIn(lines)[0]?.line === 0) return file;
  const raw = `${gapAfter(rawTextOf(above), eol)}---${eol}${eol}${text.raw}`;
  return { eol, parts: parts.with(at, { kind: "text", raw }) };
}

/** Puts a heading between the summary and the first note. */
export function withAnnotationsHeading({ parts, eol }: NotesFile): NotesFile {
  const first = parts.findIndex(({ kind }) => kind === "note");
  if (first < 0 || isAnnotationsHeading(parts[first - 1])) return { parts, eol };
  return { parts: parts.toSpliced(first, 0, ...textPart(annotationsHeading + eol + eol)), eol };
}

/** A new note, and the id of the note to insert it before. Without an id it follows the last note. */
interface AddedNote {
  readonly note: Pick<Note, "id" | "target"> & NoteContent & Pick<NamedTarget, "label">;
  readonly before: string | undefined;
}

/** Inserts notes in order. `title` becomes the heading of an empty file. Returns the file's text. */
export function withNotes(file: NotesFile, added: readonly AddedNote[], title: string): string {
  const { eol } = file;
  let parts = [...file.parts];
  for (const { note, before } of added) {
    const split = insertionPoint(parts, before);
    const end = parts
      .slice(Math.max(0, split - 2), split)
      .map(rawTextOf)
      .join("");
    const gap = parts.length === 0 ? `# ${collapseWhitespace(title)}${eol}${eol}` : gapAfter(end, eol);
    const block = blockOf(note, eol, split === parts.length);
    const isFirst = !parts.some(({ kind }) => kind === "note");
    parts.splice(split, 0, ...(isFirst ? [...textPart(gap), block] : [{ ...block, opening: gap }]));
    if (!isFirst && parts[split + 1]?.kind === "text") parts = [...keptApart({ parts, eol }, split + 1).parts];
  }
  const written = noteBlocks(file).length === 0 ? withAnnotationsHeading({ parts, eol }).parts : parts;
  return written.map(rawTextOf).join("");
}

/** A new note never splits the list or callout that holds others. It follows it instead. */
function insertionPoint(parts: readonly Part[], before: string | undefined): number {
  const next = before === undefined ? -1 : parts.findIndex((each) => each.kind === "note" && each.id === before);
  let at = next < 0 ? parts.findLastIndex(({ kind }) => kind === "note") + 1 || parts.length : next;
  while (continuesContainer(parts[at - 1], parts[at]) || sharesPrivacy(parts[at - 1], parts[at])) at++;
  return at;
}

/** Whether a note and the text below it are withheld together, because the text may continue the note. */
const sharesPrivacy = (note: Part | undefined, text: Part | undefined): boolean =>
  note?.kind === "note" && text?.kind === "text" && hasPrivateTag(rawTextOf(note));

function continuesContainer(above: Part | undefined, part: Part | undefined): boolean {
  if (!above || !part) return false;
  const raw = rawTextOf(part);
  return /^[ \t]/.test(raw) || (raw.startsWith(">") && !endsInBlankLine(rawTextOf(above)));
}

/** Returns the line breaks that must follow a text for it to end in a blank line. */
function gapAfter(text: string, eol: string): string {
  if (text === "" || endsInBlankLine(text)) return "";
  return text.endsWith("\n") ? eol : eol + eol;
}

function blockOf(note: AddedNote["note"], eol: string, isLast: boolean): NoteBlock {
  const { id, kind, done, target, label, citation, body } = note;
  const heading = formatNoteHeading(kind, done, target, label);
  return {
    kind: "note",
    id,
    heading,
    line: 0,
    later: "",
    opening: "",
    title: formatNoteLine(heading, id) + eol,
    between: "",
    passage: target.quote ? eol + formatPassage(target.quote.exact, eol) : "",
    cited: citation ? eol + formatCitationBlock(citation, eol) : "",
    typed: "",
    rest: (isBlank(body) ? "" : eol + serializeBody(body, eol) + eol) + (isLast ? "" : eol),
    nesting: undefined,
    doubtful: undefined,
    quote: undefined,
    citation,
  };
}

function updateBlock(file: NotesFile, id: string, change: (block: NoteBlock) => NoteBlock): NotesFile {
  const at = indexOfNote(file, id);
  const block = file.parts[at];
  if (block?.kind !== "note") return file;
  const changed = change(block);
  const edited = { ...file, parts: file.parts.with(at, changed) };
  const hasSameLines = (["passage", "cited", "rest"] as const).every((field) => changed[field] === block[field]);
  return hasSameLines ? edited : keptApart(edited, at + 1);
}

/** Terminates each part of a block's header with a line break, which the last line of a file may lack. */
function closedHead({ title, passage, cited }: NoteBlock, eol: string): Pick<NoteBlock, "title" | "passage" | "cited"> {
  const closed = (text: string): string => (text === "" || text.endsWith("\n") ? text : text + eol);
  return { title: closed(title), passage: closed(passage), cited: closed(cited) };
}
