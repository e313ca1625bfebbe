// Reads a session's notes from their two files, and computes the files' new contents for each change. The Markdown
// alone defines the notes; the anchors add exact positions and timestamps.
import { lettersAndDigits } from "#base/text";
import { upgradeAnchor } from "./compat/note-upgrades";
import { findMergeConflicts } from "../markdown/conflict";
import { withLabelsOnly } from "../markdown/inline-model";
import { answersPrivateStep } from "../path/private-flags";
import {
  hasPrivateTag,
  isMarkedPrivate,
  isPrivateReading,
  privacyOf,
  privacyOfText,
  privatePoints,
  tagged,
  withoutPrivateTags,
} from "../publishing/privacy";
import { isAmidWithheldText, isOnWithheldText, withheldIn } from "../publishing/withheld-passages";
import {
  type AnchorsFile,
  type NoteAnchor,
  anchoredNoteIds,
  anchorOf,
  citationAnchorOf,
  parseAnchorsFile,
  withAnchors,
  withoutAnchor,
  serializeAnchorsFile,
  summaryAnchorOf,
} from "./anchors-file";
import {
  blockKeysOf,
  withBody,
  withDoubtfulTextDetached,
  withNoteHeader,
  withNotes,
  withoutNote,
} from "./edit-notes-file";
import { mergeNoteBodies } from "../merge-bodies";
import { isSummary, type Note, type NoteTarget, sameCitation, summaryStep } from "../model/note";
import {
  type AddedNote,
  applyNoteChange,
  type NoteBase,
  type NoteChange,
  type NoteFields,
  rebaseFields,
} from "./note-change";
import {
  bodyOf,
  joinParagraphs,
  noteBlocks,
  type NotesFile,
  parseNotesFile,
  rawTextOf,
  serializeNotesFile,
} from "./notes-file";
import { withItemTextAssigned } from "./note-nesting";
import { parseNoteHeading, withoutStrayMarks } from "./notes-heading";
import { recoverCitation, quotesOtherPassage, missingIdProblems, textAfterQuote } from "./notes-repair";
import { coversIn, isHeldBack, notesCutOffFromTag, withHeldProperty } from "./private-notes";
import { quotationWords } from "./quotation-text";
import { headingsAboveNotes, readSummary, withSummary } from "./summary";
import type { Problem } from "../model/problem";
import type { Session } from "../model/session";
import { assertJoinsUp } from "../lossless";

/** The contents of the two files. A missing file is empty. */
export interface NoteFileContents {
  readonly markdown: string;
  readonly anchors: string;
}

export type NoteChangeResult =
  | { readonly kind: "changed"; readonly texts: NoteFileContents; readonly note: Note }
  | { readonly kind: "refused"; readonly reason: string };

export const gitConflictMessage =
  "Unresolved Git conflict in your notes. Keep the lines you want, delete the conflict markers and save the file.";
const unreadableAnchorsMessage =
  "Could not read the anchors file (.anchors.json), which holds the only copy of your marks’ positions. Repair it, or rename it to keep it aside, then save the note again.";
const missingCitationMessage =
  "This note no longer names its paper. Below the words from the paper, add a line such as “> — lamport98, p. 7”.";
const cutOffMessage =
  "This note runs into the next, so a Git merge may have dropped its #private tag. It counts as private until you remove the tag in its card.";
const noteGoneMessage = "This note no longer exists in the notes file.";

/**
 * Returns the reason why the files must not be written, if any. In a merge conflict, a change could end up on the side
 * that is discarded.
 */
export function reasonNotToWrite(
  texts: NoteFileContents,
  anchorsFile = parseAnchorsFile(texts.anchors),
): string | undefined {
  if (findMergeConflicts(texts.markdown).length > 0) return gitConflictMessage;
  return anchorsFile === undefined ? unreadableAnchorsMessage : undefined;
}

interface FoundNotes {
  readonly notes: readonly Note[];
  readonly problems: readonly Problem[];
  /** What makes the summary private, apart from a tag of its own. */
  readonly summaryCover: Note["coveredBy"];
}

/** Cached because one change parses the same texts several times, and they may hold thousands of notes. */
const lastRead = new WeakMap<Session, { readonly texts: NoteFileContents; readonly found: FoundNotes }>();

/** Returns the notes in file order, and the problems in the Markdown. */
export function readNotes(markdown: string, anchors: string, session: Session): FoundNotes {
  const last = lastRead.get(session);
  if (last && last.texts.markdown === markdown && last.texts.anchors === anchors) return last.found;
  const found = parseNotes(markdown, anchors, session);
  lastRead.set(session, { texts: { markdown, anchors }, found });
  return found;
}

function parseNotes(markdown: string, anchors: string, session: Session): FoundNotes {
  const { anchors: anchorsFile, ...file } = parseFiles({ markdown, anchors }, session);
  const conflict = findMergeConflicts(markdown)[0]?.first;
  const refusal = conflict === undefined ? reasonNotToWrite({ markdown, anchors }, anchorsFile) : gitConflictMessage;
  const problems: Problem[] =
    refusal === undefined
      ? []
      : [{ line: conflict ?? 0, message: refusal, severity: refusal === gitConflictMessage ? "error" : "warning" }];
  const notes = new Map<string, Note>();
  const covers = coversIn(file, markdown);
  const cutOff = notesCutOffFromTag(file);
  const headings = headingsAboveNotes(file);
  for (const block of noteBlocks(file)) {
    if (notes.has(block.id)) {
      const message = `Two notes have the id ^${block.id}. Change one of them, for example by adding a letter.`;
      problems.push({ line: block.line, message, severity: "warning" });
      continue;
    }
    const heading = parseNoteHeading(block.heading);
    const storedAnchor = anchorsFile && anchorOf(anchorsFile, block.id);
    const typed = textAfterQuote(block.quote, storedAnchor?.target.quote);
    const isOutdated = ({ target }: NoteAnchor): boolean =>
      typed === "" && quotesOtherPassage(block.quote, target.quote, session.body);
    const anchor: NoteAnchor =
      storedAnchor && !isOutdated(storedAnchor)
        ? storedAnchor
        : { created: "", modified: "", ...storedAnchor, target: inferTarget(block, session) };
    const { citation, body } = recoverCitation(block, anchor.cited);
    if (citation === undefined && anchor.cited !== undefined && body.startsWith(">"))
      problems.push({ line: block.line, message: missingCitationMessage, severity: "warning" });
    // A tag on the first line or in the attribution joins the body, where it survives a rewrite of those lines. A link
    // to a section, "(#private-keys)", is no tag. A tag that left the file is restored, until a card removes it.
    const head = (hasPrivateTag(block.heading) ? withLabelsOnly(block.heading) : "") + block.passage + block.cited;
    const lacksTag =
      (hasPrivateTag(head) || anchor.isPrivate === true || cutOff.has(block.id)) &&
      !hasPrivateTag([typed, body, citation?.quotation, anchor.target.quote?.exact].join());
    if (lacksTag && cutOff.has(block.id))
      problems.push({ line: block.line, message: cutOffMessage, severity: "warning" });
    const colour = heading.colour ?? anchor.colour;
    const underHeading = headings.get(block.id);
    const note: Note = {
      id: block.id,
      kind: heading.kind ?? anchor.kind ?? (heading.done === undefined ? "note" : "todo"),
      done: heading.done ?? false,
      ...(colour ? { colour } : {}),
      ...(anchor.creator ? { creator: anchor.creator } : {}),
      ...(anchor.answers ? { answers: anchor.answers } : {}),
      ...(underHeading ? { underHeading } : {}),
      target: retargetIfRemoved(anchor.target, session),
      ...(isOnDeletedPoint(anchor.target, session) && { isOnGoneText: true }),
      ...(citation ? { citation } : {}),
      body: joinParagraphs(typed, body, lacksTag ? "#private" : ""),
      created: anchor.created,
      modified: anchor.modified,
    };
    const coveredBy = covers.notes.get(block.id) ?? (isOnPrivatePassage(note, session) ? "passage" : undefined);
    notes.set(block.id, coveredBy ? { ...note, coveredBy } : note);
  }
  problems.push(...(anchorsFile ? missingIdProblems(file, anchoredNoteIds(anchorsFile)) : []));
  return { notes: [...notes.values()], problems, summaryCover: covers.summary };
}

/** A note that has a passage is judged by that passage instead. */
function isOnDeletedPoint({ point, quote }: NoteTarget, session: Session): boolean {
  if (point === undefined || quote) return false;
  const sessions = [session, ...(session.borrowed ?? []).map((guide) => guide.session)];
  return !sessions.some(({ points, retired }) => [...points, ...retired].some(({ id }) => id === point));
}

/** Whether a note is on text that its session withholds. */
export function isOnPrivatePassage(
  note: Pick<Note, "body" | "target" | "citation" | "answers">,
  session: Session,
): boolean {
  const { publicVersion } = session;
  if (!publicVersion) return false;
  const { point, section, quote } = note.target;
  // Withholding a heading renumbers the anchors of its namesakes.
  const title = session.sections.find(({ anchor }) => anchor === section)?.title;
  const isInPrivateSection =
    title !== undefined && !publicVersion.sections.some((each) => each.anchor === section || each.title === title);
  const isOnPrivatePoint = point !== undefined && privatePoints(session).some(({ id }) => id === point);
  // A private session may well read a paper that is no secret.
  const isOnPrivatePaper = !session.isPrivate && isPrivateReading(session, note.citation?.reading);
  return (
    isInPrivateSection ||
    isOnPrivatePoint ||
    isOnPrivatePaper ||
    answersPrivateStep(note, session) ||
    isOnWithheldText(note, withheldIn(session)) ||
    (quote !== undefined && isAmidWithheldText(quote, withheldIn(session)))
  );
}

/** Returns a file's summary as a note, or undefined if it has none. The caller supplies an id that names the file. */
export function summaryIn({ markdown, anchors }: NoteFileContents, session: Session, id: string): Note | undefined {
  const body = readSummary(parseFiles({ markdown, anchors }, session)).text;
  if (body === "") return undefined;
  const { modified } = summaryAnchorOf(parseAnchorsFile(anchors) ?? {});
  const target = { session: session.id };
  const summary: Note = { id, kind: "note", done: false, answers: summaryStep, target, body, created: "", modified };
  const coveredBy = readNotes(markdown, anchors, session).summaryCover;
  return coveredBy ? { ...summary, coveredBy } : summary;
}

/** A file has one summary, so one that is added is merged with it. The change's id is ignored. */
export function changeSummary(
  texts: NoteFileContents,
  session: Session,
  change: NoteChange,
  at: string,
): NoteFileContents | { readonly reason: string } {
  const anchorsFile = parseFiles(texts, session).anchors;
  const refusal = reasonNotToWrite(texts, anchorsFile);
  if (!anchorsFile || refusal !== undefined) return { reason: refusal ?? unreadableAnchorsMessage };
  const current = summaryIn(texts, session, "");
  const outcome = applyNoteChange(current, change, at);
  if (outcome.kind === "refused") return outcome;
  const body =
    change.kind === "add" ? mergeNoteBodies("", change.note.body, current?.body ?? "") : (outcome.note?.body ?? "");
  const markdown =
    body === current?.body ? texts.markdown : withSummary(parseForWriting(texts, session), body, titleOf(session));
  if (markdown === texts.markdown) return texts;
  const anchors = serializeAnchorsFile({ ...anchorsFile, summary: { source: session.id, modified: at } });
  const isOnlyUntagged = lettersAndDigits(withoutPrivateTags(current?.body ?? "")) === lettersAndDigits(body);
  if (isOnlyUntagged) return { markdown, anchors };
  return { markdown: withSummaryKeptPrivate(texts, withPrivacyKept(texts, markdown, session), session), anchors };
}

/** Writes back the tags that reading has restored, before a change can remove the evidence for them. */
function withLostTagsRestored(texts: NoteFileContents, session: Session): NoteFileContents {
  const { notes } = readNotes(texts.markdown, texts.anchors, session);
  const taggedIds = new Set(notes.flatMap(({ id, body }) => (hasPrivateTag(body) ? id : [])));
  const file = parseForWriting(texts, session);
  const lost = noteBlocks(file).filter(
    (block) => taggedIds.delete(block.id) && !hasPrivateTag(rawTextOf(block) + block.later),
  );
  if (lost.length === 0) return texts;
  const restored = lost.reduce<NotesFile>((edited, block) => withBody(edited, block.id, tagged(bodyOf(block))), file);
  return { ...texts, markdown: serializeNotesFile(restored) };
}

/** Keeps the notes held back after a change that takes a mark away with its note or with the summary's text. */
function withPrivacyKept(
  before: NoteFileContents,
  markdown: string,
  session: Session,
  anchors = before.anchors,
): string {
  if (!isHeldBack(parseFiles(before, session), before.markdown)) return markdown;
  const file = parseFiles({ markdown, anchors }, session);
  const summary = readSummary(file).text;
  const wouldRelease = noteBlocks(file).length > 0 || (summary !== "" && privacyOfText(summary) === undefined);
  return wouldRelease && !isHeldBack(file, markdown) ? withHeldProperty(markdown, file.eol) : markdown;
}

/** Tags a summary that may continue a private note, once a change has parted the two. */
function withSummaryKeptPrivate(before: NoteFileContents, markdown: string, session: Session): string {
  if (summaryIn(before, session, "")?.coveredBy !== "note above") return markdown;
  const after = { ...before, markdown };
  const summary = summaryIn(after, session, "");
  if (!summary || privacyOf(summary) !== undefined) return markdown;
  return withSummary(parseFiles(after, session), tagged(summary.body), titleOf(session));
}

/** The file of a session on one paper is named after the paper. */
export function titleOf({ title, readings }: Session): string {
  const [paper, ...others] = readings.filter(({ role }) => role !== "related");
  return withoutStrayMarks(`Notes on “${paper && others.length === 0 ? paper.title : title}”`);
}

export type NewNote = AddedNote & Pick<Note, "created" | "modified">;

/** Inserts a note in the order of the text. The caller supplies the time and a unique id. */
export function addNote(
  texts: NoteFileContents,
  session: Session,
  { at, ...note }: AddedNote & { readonly at: string },
): NoteChangeResult {
  const outcome = applyNoteChange(undefined, { kind: "add", note }, at);
  if (outcome.kind === "refused") return outcome;
  const added = addNotes(texts, session, [{ ...note, created: at, modified: at }]);
  return added === undefined
    ? { kind: "refused", reason: reasonNotToWrite(texts) ?? unreadableAnchorsMessage }
    : changeResult(added, session, note.id);
}

/** Skips notes whose ids already exist, since they may have been edited. Undefined if the files must not be written. */
export function addNotes(
  found: NoteFileContents,
  session: Session,
  notes: readonly NewNote[],
): NoteFileContents | undefined {
  const texts = withLostTagsRestored(found, session);
  const summary = notes.find(isSummary);
  if (summary) {
    const merged = changeSummary(texts, session, { kind: "add", note: summary }, summary.modified);
    const others = notes.filter((note) => note !== summary);
    return "reason" in merged ? undefined : addNotes(merged, session, others);
  }
  const anchorsFile = parseFiles(texts, session).anchors;
  if (!anchorsFile || reasonNotToWrite(texts, anchorsFile) !== undefined) return undefined;
  const order = readNotes(texts.markdown, texts.anchors, session).notes.map((note) => ({
    id: note.id,
    place: sortKeyOf(note, session),
  }));
  const existingIds = new Set(order.map(({ id }) => id));
  const added = notes.flatMap((note) => {
    if (existingIds.has(note.id)) return [];
    existingIds.add(note.id);
    const target = { ...note.target, session: session.id };
    const sortKey = sortKeyOf(note, session);
    const later = order.findIndex((other) => sortKey < other.place);
    const before = order[later]?.id;
    order.splice(later < 0 ? order.length : later, 0, { id: note.id, place: sortKey });
    return [
      {
        note: { ...note, target, label: nameOf(target, session) },
        before,
      },
    ];
  });
  const anchors = added.map(({ note, before }) => ({
    id: note.id,
    anchor: {
      ...note,
      cited: citationAnchorOf(note.citation),
      ownBlocks: blockKeysOf(note.body),
      isPrivate: hasPrivateTag(note.body),
    },
    before,
  }));
  return {
    markdown: withNotes(parseFiles(texts, session), added, titleOf(session)),
    anchors: serializeAnchorsFile(withAnchors(anchorsFile, anchors)),
  };
}

export interface NoteEdit extends NoteFields {
  readonly id: string;
  readonly at: string;
  readonly base?: NoteBase | undefined;
}

export function editNote(found: NoteFileContents, session: Session, requested: NoteEdit): NoteChangeResult {
  const texts = withLostTagsRestored(found, session);
  const anchorsFile = parseFiles(texts, session).anchors;
  const refusal = reasonNotToWrite(texts, anchorsFile);
  if (!anchorsFile || refusal !== undefined) return { kind: "refused", reason: refusal ?? unreadableAnchorsMessage };
  const before = readNotes(texts.markdown, texts.anchors, session).notes.find(({ id }) => id === requested.id);
  if (!before) return { kind: "refused", reason: noteGoneMessage };
  const edit = { ...requested, ...rebaseFields(requested, requested.base, before) };
  const target = edit.target ?? anchorOf(anchorsFile, edit.id)?.target ?? before.target;
  const outcome = applyNoteChange(before, { kind: "edit", id: edit.id, fields: { ...edit, target } }, edit.at);
  if (outcome.kind === "refused") return outcome;
  const after = { ...before, ...outcome.note, target: { ...target, session: session.id } };
  const file = parseFiles(texts, session);
  const block = noteBlocks(file).find(({ id }) => id === edit.id);
  const hasLostCitation = after.citation !== undefined && block?.citation === undefined;
  // Text that was typed into the quotation has moved to the body, so the quotation is rewritten.
  const hasNewQuote = edit.target !== undefined || textAfterQuote(block?.quote, target.quote) !== "";
  const asked =
    hasLostCitation ||
    hasNewQuote ||
    [edit.kind, edit.done, edit.colour, edit.citation].some((field) => field !== undefined);
  const hasNewCitation = hasLostCitation || !sameCitation(after.citation, before.citation);
  const header = {
    ...after,
    citation: hasNewCitation ? (after.citation ?? null) : undefined,
    target: hasNewQuote ? after.target : undefined,
    label: nameOf(after.target, session),
  };
  const bodied = withBody(asked ? withNoteHeader(file, edit.id, header) : file, edit.id, after.body);
  const anchor = {
    kind: after.kind,
    colour: after.colour,
    answers: edit.answers,
    target: edit.target ? after.target : target,
    created: before.created,
    modified: edit.at,
    cited: citationAnchorOf(after.citation),
    ownBlocks: block?.doubtful === undefined ? blockKeysOf(after.body) : undefined,
    isPrivate: hasPrivateTag(after.body),
  };
  const anchors = serializeAnchorsFile(withAnchors(anchorsFile, [{ id: edit.id, anchor }]));
  const written = serializeNotesFile(bodied);
  // A reader who removes a note's last mark means to. Any other rewrite may part a mark from what it was meant for.
  const mayUnmark = privacyOfText(before.body) !== undefined && privacyOfText(after.body) === undefined;
  const markdown = mayUnmark ? written : withPrivacyKept(texts, written, session, anchors);
  return changeResult({ markdown, anchors }, session, edit.id);
}

/**
 * Deletes a note and returns it as `note`. Refuses if its text is no longer `seenBody`, which the user last saw. Text
 * that may not be the note's own stays, unless the note `isMoved` to another file with it.
 */
export function deleteNote(
  found: NoteFileContents,
  session: Session,
  id: string,
  seenBody?: string,
  isMoved = false,
): NoteChangeResult {
  // The note above must not take over the text that follows this one.
  const texts = { ...withLostTagsRestored(found, session), anchors: completedAnchors(found, session) };
  const anchorsFile = parseFiles(texts, session).anchors;
  const refusal = reasonNotToWrite(texts, anchorsFile);
  if (!anchorsFile || refusal !== undefined) return { kind: "refused", reason: refusal ?? unreadableAnchorsMessage };
  const note = readNotes(texts.markdown, texts.anchors, session).notes.find((each) => each.id === id);
  if (!note) return { kind: "refused", reason: noteGoneMessage };
  const outcome = applyNoteChange(note, { kind: "delete", id, seenBody }, "");
  if (outcome.kind === "refused") return outcome;
  const whole = parseFiles(texts, session);
  const file = isMoved ? whole : withDoubtfulTextDetached(whole, id, isMarkedPrivate(note) ? "#private" : "");
  const rest = withPrivacyKept(texts, serializeNotesFile(withoutNote(file, id)), session);
  const markdown = isMoved ? rest : withSummaryKeptPrivate(texts, rest, session);
  return { kind: "changed", texts: { markdown, anchors: serializeAnchorsFile(withoutAnchor(anchorsFile, id)) }, note };
}

/**
 * Gives anchors what the Markdown still shows and they lack, such as a tag that was typed into the file.
 * Returns the text of the anchors file, unchanged if they lack nothing.
 */
export function completedAnchors(texts: NoteFileContents, session: Session): string {
  const { anchors, ...file } = parseFiles(texts, session);
  const notes = new Map(readNotes(texts.markdown, texts.anchors, session).notes.map((note) => [note.id, note]));
  const completed = noteBlocks(file).flatMap((block) => {
    const { id } = block;
    const anchor = anchors && anchorOf(anchors, id);
    const note = notes.get(id);
    if (!anchor || !note) return [];
    const isPrivate = anchor.isPrivate ?? hasPrivateTag(note.body);
    const upgraded = upgradeAnchor(anchor, note, block);
    if (upgraded) return { id, anchor: { ...upgraded, isPrivate } };
    return isPrivate && !anchor.isPrivate ? { id, anchor: { ...anchor, isPrivate } } : [];
  });
  return anchors && completed.length > 0 ? serializeAnchorsFile(withAnchors(anchors, completed)) : texts.anchors;
}

/** Returns the 0-based line of a note's heading. */
export function noteHeadingLine(markdown: string, id: string): number | undefined {
  if (!markdown.includes(id)) return undefined;
  return noteBlocks(parseNotesFile(markdown)).find((block) => block.id === id)?.line;
}

/** Cached for the same reason as the notes. */
const lastParsed = new WeakMap<Session, { readonly texts: NoteFileContents; readonly parsed: ParsedFiles }>();

interface ParsedFiles extends NotesFile {
  readonly anchors: AnchorsFile | undefined;
}

export function parseFiles({ markdown, anchors }: NoteFileContents, session: Session): ParsedFiles {
  const last = lastParsed.get(session);
  if (last?.texts.markdown === markdown && last.texts.anchors === anchors) return last.parsed;
  const anchorsFile = parseAnchorsFile(anchors);
  const { parts, eol } = parseNotesFile(markdown, { readings: readingsOf(session), anchors: anchorsFile });
  const file = { parts: withItemTextAssigned(parts), eol };
  lastParsed.set(session, { texts: { markdown, anchors }, parsed: { ...file, anchors: anchorsFile } });
  return { ...file, anchors: anchorsFile };
}

/** Throws if writing the parts back would lose any text. */
function parseForWriting(texts: NoteFileContents, session: Session): ParsedFiles {
  const file = parseFiles(texts, session);
  assertJoinsUp(file.parts.map(rawTextOf), texts.markdown);
  return file;
}

const readingsOf = ({ readings }: Session): ReadonlySet<string> => new Set(readings.map(({ id }) => id));

function changeResult(texts: NoteFileContents, session: Session, id: string): NoteChangeResult {
  const note = readNotes(texts.markdown, texts.anchors, session).notes.find((each) => each.id === id);
  return note ? { kind: "changed", texts, note } : { kind: "refused", reason: noteGoneMessage };
}

/** Returns a sort key: the guide comes first, then the discussion points, each paper by page, and the whole session. */
function sortKeyOf({ target: { point, quote }, citation }: AddedNote, { points, readings }: Session): number {
  const at = points.findIndex(({ id }) => id === point);
  if (at >= 0 || quote) return (at + 1) * partSize + (quote ? quote.start + 1 : 0);
  if (!citation) return Infinity;
  const part = points.length + 2 + readings.findIndex(({ id }) => id === citation.reading);
  const start = citation.area ? citation.landmark?.start : citation.around?.start;
  return part * partSize + (Number.parseInt(citation.page, 10) || 0) * textMax + (start ?? textMax - 1);
}

/** Larger than any offset in a text. */
const textMax = 1e7;
/** Larger than any key within the guide, a point or a paper. */
const partSize = 1e13;

/** Returns the text of a discussion point, or the title of a section. */
function nameOf({ point, section }: NoteTarget, { points, sections }: Session): string | undefined {
  return point === undefined
    ? sections.find(({ anchor }) => anchor === section)?.title
    : points.find(({ id }) => id === point)?.text;
}

/** Derives the target of a note without an anchor from its heading and quotation. */
function inferTarget(
  block: { readonly heading: string; readonly quote: string | undefined },
  session: Session,
): NoteTarget {
  const { point, section } = parseNoteHeading(block.heading);
  const quote =
    block.quote === undefined
      ? undefined
      : { exact: quotationWords(block.quote, undefined), prefix: "", suffix: "", start: 0 };
  const location = point !== undefined ? { point } : section !== undefined ? { section } : {};
  return { session: session.id, ...location, ...(quote ? { quote } : {}) };
}

/**
 * Retargets a note whose discussion point was removed. If the point's text is known it becomes the quotation, so that
 * the note is either found again or listed as unattached. Otherwise the note belongs to the whole session.
 */
function retargetIfRemoved(target: NoteTarget, session: Session): NoteTarget {
  if (target.point === undefined) return target;
  const { point, ...rest } = target;
  if (session.points.some(({ id }) => id === point)) return target;
  const retiredText = session.retired.find(({ id }) => id === point)?.text;
  return retiredText === undefined || rest.quote !== undefined
    ? rest
    : { ...rest, quote: { exact: retiredText, prefix: "", suffix: "", start: 0, gone: true } };
}
