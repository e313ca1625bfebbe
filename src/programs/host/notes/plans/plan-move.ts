// Decides how notes move from one file to another. A move takes several plans: the notes are copied, and their removal
// is planned from what the destination then holds. A failure may leave a note in both files, but never in neither.
import { uniqueBy } from "#base/maps";
import { collapseWhitespace } from "#base/text";
import { mergeNoteBodies } from "#reading/merge-bodies";
import { isSummary, type Note } from "#reading/model/note";
import { isVersionOf } from "#reading/notes/note-copies";
import { isOnPrivatePassage, parseFiles, reasonNotToWrite } from "#reading/notes/notes";
import { splitSummary } from "#reading/notes/summary";
import { isMarkedPrivate, privacyOf, withCoverAsTag } from "#reading/publishing/privacy";
import { isOnGoneText, withoutWithheldContext, withheldIn } from "#reading/publishing/withheld-passages";
import { goneTestOf } from "../../library/known-text";
import type { NoteFiles } from "../../library/note-locations";
import { replacedPapersOf } from "./file-details";
import { picturesIn, withPictureLinks } from "./picture-links";
import { NoteNotSavedError, noteRemovedMessage, type Place, type Plan, type Snapshot, type Step } from "./plan";
import { mustStayPersonal, planPictureWithdrawal } from "./sharing";

/** What the destination's session calls a note's reading and step. */
export type NoteNames = Pick<Note, "citation" | "answers">;

/** One note's move to another audience. */
export interface Move {
  readonly from: Snapshot;
  readonly to: Place;
  readonly note: Note;
  /** The note as it is written to the destination. */
  readonly copy: Note;
  /** The sections of a summary that stay behind. */
  readonly rest: string;
}

const relinked = (note: Note, from: Place, to: Place): Note =>
  withPictureLinks(note, { from: [from.picturePath], to: to.picturePath });

/** Throws if the note is gone, or if it could not be removed from its file after it had been copied. */
export function noteToMove({ notes, texts }: Snapshot, id: string): Note {
  const note = notes.find((each) => each.id === id);
  if (!note) throw new NoteNotSavedError("This note no longer exists in the notes file.");
  const refusal = reasonNotToWrite(texts);
  if (refusal !== undefined) throw new NoteNotSavedError(refusal);
  return note;
}

interface MoveRequest extends Pick<Move, "from" | "to" | "note"> {
  readonly names: NoteNames;
  /** Whether a conflict copy of the note's file makes it private. */
  readonly isPrivateInCopy: boolean;
}

/** Throws if a group would get a private note. A group gets only the first section of a summary. */
export function decideMove({ from, to, note, names, isPrivateInCopy }: MoveRequest): Move {
  const renamed = { ...note, ...names };
  if (to.access !== "shared") return { from, to, note, copy: relinked(withCoverAsTag(renamed), from, to), rest: "" };
  const { first, rest } = isSummary(note)
    ? splitSummary(parseFiles(from.texts, from.entry.session))
    : { first: note.body, rest: "" };
  const { session } = to.entry;
  // Text that has been moved to the members-only folder is simply gone on a computer without that folder.
  const isGone = goneTestOf(from.entry);
  const whole = relinked({ ...renamed, body: first }, from, to);
  const copy = withoutWithheldContext(whole, { isWithheld: withheldIn(session), isGone });
  // Only the context that the copy has lost may show that its words are on private text.
  if (isPrivateInCopy || privacyOf(note) || isOnPrivatePassage(renamed, session) || mustStayPersonal(copy, session))
    throw new NoteNotSavedError("This note stays personal, because it is private, is held back or is on private text.");
  if (isOnGoneText(note, { isGone }))
    throw new NoteNotSavedError("This note stays personal, because the session no longer has the text that it quotes.");
  return { from, to, note, copy, rest };
}

export const planCopy = ({ from, to, copy }: Move): Plan => [
  { kind: "append", place: to, notes: [copy], pictures: { from, names: picturesIn(copy) } },
];

/** A merge keeps each paragraph whole, but may put others between them. */
function hasParagraphsOf(copy: Note, written: Note): boolean {
  const text = collapseWhitespace(written.body);
  return copy.body.split("\n\n").every((paragraph) => text.includes(collapseWhitespace(paragraph)));
}

/**
 * Returns the copy as the destination holds it. Throws if it is not there, which keeps the original in its file. The
 * destination may have had a summary already, so only its text shows that a summary has arrived.
 */
export function writtenCopy(copy: Note, destination: Snapshot): Note {
  const written = destination.notes.find((each) => isVersionOf(copy, each));
  if (!written || (isSummary(copy) && !hasParagraphsOf(copy, written))) throw new NoteNotSavedError(noteRemovedMessage);
  return written;
}

/** Any edit that has reached the file since `base` was read is merged with `body`. */
const rewrite = (place: Place, base: Note, body: string): Step => ({
  kind: "change",
  place,
  change: { kind: "edit", id: base.id, fields: { body }, base },
});

/** An interrupted move may have left a copy, which has since been edited. A summary is merged when it is appended. */
export function planMerge({ to, copy }: Move, written: Note): Plan {
  if (isSummary(copy) || written.body.includes(copy.body)) return [];
  const body = mergeNoteBodies("", copy.body, written.body);
  return body === written.body ? [] : [rewrite(to, written, body)];
}

function removal(place: Place, note: Note, seenBody: string): Step {
  return isSummary(note)
    ? { kind: "change", place, change: { kind: "delete", id: note.id, seenBody } }
    : { kind: "remove original", place, id: note.id, seenBody };
}

export function planRemoval({ from, note, rest }: Move): Plan {
  const step = rest === "" ? removal(from, note, note.body) : rewrite(from, note, rest);
  return [step, ...planPictureWithdrawal(from, from.texts.markdown)];
}

/** Adds to the notes that leave a file a summary that may continue a private one. */
export function withDoubtfulNotes(leaving: readonly Note[], { notes }: Snapshot): readonly Note[] {
  const doubtful = leaving.some(isMarkedPrivate) ? notes.filter(({ coveredBy }) => coveredBy === "note above") : [];
  return uniqueBy([...leaving, ...doubtful], ({ id }) => id);
}

/** A note that was private because of its place in the file gets a tag of its own. */
const personalCopyOf = (note: Note, from: Place, to: Place): Note => relinked(withCoverAsTag(note), from, to);

export function planPersonalCopies(notes: readonly Note[], from: Snapshot, to: Place): Plan {
  const copies = notes.map((note) => personalCopyOf(note, from, to));
  const replaced = replacedPapersOf(notes, from.texts, from.entry);
  return [{ kind: "append", place: to, notes: copies, replaced, pictures: { from, names: notes.flatMap(picturesIn) } }];
}

/** Orders the removal of several notes, so that those which are still in the file stay as private as they were. */
export function inOrderOfRemoval(notes: readonly Note[]): readonly Note[] {
  // A summary would be tagged in the group's file if the note whose tag covers it left first.
  const untagged = notes.filter((note) => privacyOf(note) !== "tag");
  return [...new Set([...untagged.toReversed(), ...notes.toReversed()])];
}

/** Plans the removal of one of the notes that `planPersonalCopies` has copied. */
export function planRemovalOfCopied(note: Note, from: Snapshot, to: Snapshot): Plan {
  const copy = personalCopyOf(note, from, to);
  const written = writtenCopy(copy, to);
  // The personal file may already have held another text under this id. The removal then fails, and both are kept.
  // A summary has been merged with any that was there.
  const isOurs = isSummary(note) || written.body === copy.body;
  const copied = isOurs ? note.body : written.body;
  // Removing a nested note changes the spacing of the outer note's text.
  const current = from.notes.find(({ id }) => id === note.id)?.body ?? copied;
  return [removal(from, note, collapseWhitespace(current) === collapseWhitespace(copied) ? current : copied)];
}

export interface ConflictCopy {
  /** The group's file, of which this is a copy. */
  readonly original: Place;
  readonly place: Place;
  /** Undefined if only the anchors have a copy. */
  readonly contents: Pick<Snapshot, "texts" | "notes"> | undefined;
  /** The copies of the original's anchors. */
  readonly anchors: readonly NoteFiles["anchors"][];
}

/**
 * Plans how a note that leaves a group's file leaves a conflict copy of that file too. Text that only the copy has
 * goes with the note to its `destination`. Without one, the copy keeps the note.
 */
export function planRemovalFromCopy(note: Note, copy: ConflictCopy, destination: Snapshot | undefined): Plan {
  const { original, place, contents, anchors } = copy;
  const { markdown } = place.files;
  const cleanUp: Plan = [
    ...anchors.map((each): Step => ({ kind: "remove anchor", files: { markdown, anchors: each }, id: note.id })),
    ...planPictureWithdrawal(original, contents?.texts.markdown ?? ""),
  ];
  const version = contents?.notes.find((each) => isVersionOf(each, note));
  if (!version) return cleanUp;
  const remove = removal(place, version, version.body);
  if (note.body.includes(version.body)) return [remove, ...cleanUp];
  if (!destination) return [{ kind: "warn of conflict copy", file: markdown }];
  const moved = destination.notes.find((each) => isVersionOf(each, note));
  if (!moved) throw new NoteNotSavedError(noteRemovedMessage);
  const merged = mergeNoteBodies("", relinked(version, place, destination).body, moved.body);
  return [rewrite(destination, moved, merged), remove, ...cleanUp];
}
