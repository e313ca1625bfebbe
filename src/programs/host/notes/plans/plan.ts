// What the functions in this folder take and return. They decide what goes into which notes file, but never read or
// write one: `NoteStore` gives them the files' contents, and `NoteWriter` carries out their plans.
import type * as vscode from "vscode";
import type { Note } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";
import type { NewNote, NoteFileContents } from "#reading/notes/notes";
import type { RecordedPaper } from "#reading/notes/recorded-papers";
import type { SessionEntry } from "../../library/catalogue";
import type { NoteFiles } from "../../library/note-locations";

/**
 * Who can read a pair of files, as `NoteIndex.accessOf` decides. Only a "shared" pair is a group's. A former personal
 * folder is not shared, but may have been put to another use since, so a note that is added or edited as private goes
 * to a "personal" pair, as do the reader's own details. A move refuses a private note only if its destination is
 * "shared". In a "formerly personal" pair, the note is shown as exposed.
 */
export type Access = "personal" | "formerly personal" | "shared";

/** A pair of files, and the session through which they are read and written. */
export interface NotePlace {
  readonly entry: SessionEntry;
  readonly files: NoteFiles;
}

export interface Place extends NotePlace {
  readonly access: Access;
  /** The path from the Markdown file to its folder of pictures. */
  readonly picturePath: string;
}

/** A pair of files as it was last read. */
export interface Snapshot extends Place {
  readonly texts: NoteFileContents;
  readonly notes: readonly Note[];
}

/** The pictures that a write needs. They are copied first, and leave a group's folder again if the write fails. */
export interface Pictures {
  readonly from: NotePlace;
  readonly names: readonly string[];
}

export type Step =
  | { readonly kind: "change"; readonly place: Place; readonly change: NoteChange; readonly pictures?: Pictures }
  /** Adds notes with their own timestamps. `replaced` are their papers, if the session no longer lists those. */
  | {
      readonly kind: "append";
      readonly place: Place;
      readonly notes: readonly NewNote[];
      readonly replaced?: readonly RecordedPaper[];
      readonly pictures?: Pictures;
    }
  /** Removes a note that has been copied to another file. Fails if its text is no longer `seenBody`. */
  | { readonly kind: "remove original"; readonly place: Place; readonly id: string; readonly seenBody: string }
  | { readonly kind: "remove anchor"; readonly files: NoteFiles; readonly id: string }
  /** Takes the reader's unused pictures out of a group's folder. `before` is the Markdown that may have shown them. */
  | { readonly kind: "withdraw pictures"; readonly place: Place; readonly before: string }
  | { readonly kind: "warn of conflict copy"; readonly file: vscode.Uri };

/** The steps run in order, and stop at the first failure. Text therefore arrives in a file before it leaves another. */
export type Plan = readonly Step[];

/** A failure to save a note. Its message is meant for the user. */
export class NoteNotSavedError extends Error {
  override readonly name = "NoteNotSavedError";
}

export const noteRemovedMessage =
  "The note was saved, but another program removed it. Check the notes file, then save the note again.";

export const isSameFile = (one: NoteFiles, other: NoteFiles): boolean =>
  String(one.markdown) === String(other.markdown);
