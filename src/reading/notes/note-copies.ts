// Tells a member's notes file from its conflict copies, and applies what the copies add without a merge: privacy and
// missing anchors. The editor and the website both follow these rules.
import { stringOrEmpty } from "#base/json";
import { isConflictCopy, isMarkedAsCopyOf, isNamedAsCopyOf } from "../conflict-copies";
import { isPrivateNote } from "../publishing/privacy";
import { mayBePrivateFile } from "../publishing/private-files";
import {
  anchoredNoteIds,
  anchorOf,
  mergeMissingAnchors,
  parseAnchorsFile,
  serializeAnchorsFile,
  withoutAnchor,
} from "./anchors-file";
import { fileIdIn } from "./file-identity";
import { copyKey, isSummary, type Note } from "../model/note";
import type { NoteFileContents } from "./notes";

/** One of the notes files on a session. */
export interface MembersFile {
  readonly name: string;
  readonly member: string;
  readonly markdown: string;
  readonly notes: readonly Note[];
}

/** A member's second file is no copy if it has a name and notes of its own, so its notes are shown too. */
export function isCopyOfNotes(file: MembersFile, original: MembersFile): boolean {
  const isNamedAsCopy = isNamedAsCopyOf(file.name, original.name);
  const hasId = fileIdIn(file.markdown) !== undefined;
  const sharesNotes = (): boolean => {
    const keys = new Set(original.notes.map(copyKey));
    return file.notes.some((note) => keys.has(copyKey(note)));
  };
  // Without an id, a copy of Ada's file seems to belong to "ada 2".
  if (file.member !== original.member) return !hasId && original.member !== "" && isNamedAsCopy && sharesNotes();
  const isInCopiedFolder =
    file.name === original.name && fileIdIn(file.markdown)?.folder === fileIdIn(original.markdown)?.folder;
  return (
    isConflictCopy(file.name) ||
    (hasId && (isMarkedAsCopyOf(file.name, original.name) || isInCopiedFolder || sharesNotes()))
  );
}

/** A summary's id depends on its file. */
export const isVersionOf = (one: Note, other: Note): boolean =>
  isSummary(one) ? isSummary(other) : one.id === other.id;

/** Marks the notes that are private in a copy. */
export function withPrivacyOfCopies(notes: readonly Note[], copies: readonly MembersFile[]): readonly Note[] {
  if (copies.length === 0) return notes;
  const isWhollyPrivate = copies.some(({ markdown }) => mayBePrivateFile(markdown));
  const versions = copies.flatMap((copy) => copy.notes);
  const isCovered = (note: Note): boolean => versions.some((each) => isVersionOf(each, note) && isPrivateNote(each));
  return notes.map((note) =>
    !isPrivateNote(note) && (isWhollyPrivate || isCovered(note)) ? { ...note, coveredBy: "copy" } : note,
  );
}

/** A sync program puts its mark before or after ".anchors". */
export const mayHoldAnchors = (name: string): boolean => /\.anchors.*\.json$/.test(name);

export const idInAnchors = (anchors: string): string => stringOrEmpty(parseAnchorsFile(anchors)?.["id"]);

/**
 * Returns a file's anchors, with those of its notes that only a copy has. A sync program settles each file's conflict
 * separately, so the winning Markdown may belong with the losing anchors.
 */
export function withAnchorsOfCopies({ markdown, anchors }: NoteFileContents, copies: readonly string[]): string {
  return copies.reduce((merged, text) => {
    const own = parseAnchorsFile(merged);
    const copy = parseAnchorsFile(text);
    if (!own || !copy) return merged;
    const ids = anchoredNoteIds(copy);
    const unwanted = ids.filter((id) => anchorOf(own, id) !== undefined || !markdown.includes(id));
    if (unwanted.length === ids.length) return merged;
    return mergeMissingAnchors(
      merged,
      serializeAnchorsFile(unwanted.reduce((file, id) => withoutAnchor(file, id), copy)),
    );
  }, anchors);
}
