// Moves the reader's own notes out of a group's file when they have typed private text into them there, and saved it.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { getOrInsert } from "#base/maps";
import { formatCount } from "#base/text";
import type { Note } from "#reading/model/note";
import { notesOfBothSides } from "#reading/notes/git-conflict";
import { isMarkedPrivate } from "#reading/publishing/privacy";
import { ignoring } from "#programs/wire/failures";
import type { SessionEntry } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import { summaryIdOf } from "../library/note-locations";
import type { FileCache } from "../platform/file-cache";
import { contains, readText } from "../platform/files";
import type { NotesFile } from "./note-index";
import type { NoteStore } from "./note-store";

export function withdrawOnSave(notes: NoteStore, library: SessionLibrary, files: FileCache): vscode.Disposable {
  const isGroupFile = (uri: vscode.Uri): boolean =>
    /\.md$/i.test(uri.path) &&
    library.noteFolders.roots.some((root) => root.kind !== "personal" && contains(root.uri, uri));
  /** The text that each file had on disk before the saves that have not been checked yet. */
  const earlierTexts = new Map<string, Promise<string>>();
  const withdraw = async (uri: vscode.Uri): Promise<void> => {
    if (!isGroupFile(uri)) return;
    const earlierText = earlierTexts.get(String(uri));
    earlierTexts.delete(String(uri));
    await files.update(uri);
    for (const entry of await library.everywhere()) {
      const file = (await notes.index.filesOf(entry)).find(({ markdown }) => String(markdown) === String(uri));
      if (file && notes.index.accessOf(entry, file) === "shared") return moveOut(entry, file, await earlierText);
    }
  };
  const moveOut = async (entry: SessionEntry, file: NotesFile, earlierText: string | undefined): Promise<void> => {
    // Another member's file has no exposed notes, but one without a name may hold anybody's.
    const own = notes.index.fileIdOf(entry, file.markdown)?.member ? file.notes : newlyMarked(file, earlierText);
    const exposed = own.filter(({ isExposed }) => isExposed);
    if (exposed.length === 0) return;
    await notes.moveToPersonalFolder(entry, file, exposed);
    void vscode.window.showInformationMessage(
      vscode.l10n.t("Moved {0} with private text to your personal folder.", formatCount(exposed.length, "note")),
    );
  };
  const start = (uri: vscode.Uri): void =>
    void withdraw(uri).catch((error: unknown) => vscode.window.showErrorMessage(errorMessage(error)));
  // Auto Save fires in mid-sentence, and the rest of the sentence would land in another note.
  const beingTyped = new Map<string, vscode.Uri>();
  return vscode.Disposable.from(
    vscode.workspace.onWillSaveTextDocument((event) => {
      const { uri } = event.document;
      if (!isGroupFile(uri)) return;
      const read = (): Promise<string> => readText(uri).catch(ignoring("a new file has no earlier text", ""));
      event.waitUntil(getOrInsert(earlierTexts, String(uri), read));
      if (event.reason === vscode.TextDocumentSaveReason.AfterDelay) beingTyped.set(String(uri), uri);
      else beingTyped.delete(String(uri));
    }),
    vscode.workspace.onDidSaveTextDocument(({ uri }) => {
      if (!beingTyped.has(String(uri)) && !notes.isSaving) start(uri);
    }),
    vscode.window.onDidChangeActiveTextEditor(() => {
      beingTyped.forEach(start);
      beingTyped.clear();
    }),
  );
}

/** Returns the notes that were not yet marked private in an earlier text of their file. */
function newlyMarked(file: NotesFile, markdown = file.texts.markdown): readonly Note[] {
  const marksOf = (note: Note): string => JSON.stringify([note.id, isMarkedPrivate(note)]);
  const earlier = new Set(notesOfBothSides({ ...file.texts, markdown }, file.session, summaryIdOf(file)).map(marksOf));
  return file.notes.filter((note) => !earlier.has(marksOf(note)));
}
